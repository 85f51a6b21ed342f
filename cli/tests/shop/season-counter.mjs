// The counter: sales for cash and by card, reservations, free tickets, blocked seats, and the closing of the till.

import assert from "node:assert/strict";
import { heading, press, visitor } from "./browser.mjs";
import { check } from "./pages.mjs";
import {
  chooseRows, confirm, dayIn, download, eventually, fill, follow, mailTo, mapDrawn, openEvent, openMenu, openOrder, reloadUntil, shows,
  textOfPdf, unfold,
} from "./season-steps.mjs";
import { DESKTOP, picture, task, untimed } from "./season-tasks.mjs";

const TABLET = { width: 1024, height: 768 };
const MM_PER_POINT = 25.4 / 72;

/** Does something that sends the counter's form, and waits for the next screen. */
async function send(page, action) {
  await page.waitForLoadState("load");
  await Promise.all([page.waitForEvent("load"), action()]);
}

const chooseCount = (page, count) => page.getByRole("radio", { name: String(count), exact: true }).click();
const chooseCategory = (page, name) => send(page, () => page.getByRole("radio", { name }).click());
const tap = (page, name) => send(page, () => page.getByRole("button", { name, exact: true }).click());
const seatsOn = (page) => page.locator(".plate").allInnerTexts();
const amountOn = (page) => page.getByRole("status").locator("strong").innerText();

/** Sells the best seats of a category on the counter's empty screen. `pay` is the label of a button. */
export async function sell(page, { count, category, pay }) {
  await chooseCount(page, count);
  await chooseCategory(page, category);
  await tap(page, pay);
  await page.getByRole("heading", { name: "Sold", exact: true }).waitFor();
}

/** Checks that neither the page nor a part of it scrolls. */
async function assertOneScreen(page) {
  const scrolling = await page.evaluate(() => {
    const scrolls = (it) => it === document.documentElement || getComputedStyle(it).overflowY === "auto";
    const overflows = (it) => it.scrollHeight > it.clientHeight || it.scrollWidth > it.clientWidth;
    return [...document.querySelectorAll("*")].filter(scrolls).filter(overflows).map((it) => it.className || it.tagName);
  });
  assert.deepEqual(scrolling, []);
}

/** Prints the page, and checks that it has two roll tickets at this price. */
async function assertRoll(page, price) {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  const boxes = [...pdf.toString("latin1").matchAll(/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g)];
  assert.deepEqual(boxes.map((box) => box.slice(1).map((points) => Math.round(points * MM_PER_POINT))), [[80, 130], [80, 130]]);
  const number = page.url().match(/(?:sold=|orders\/).{30}(.{6})/)[1].toUpperCase();
  assert.match(textOfPdf(pdf).trim(), new RegExp(`^(Antigone.*?${price} .*?Order ${number} ?){2}$`));
}

export async function sellAtCounter({ clerk: page, premiere }) {
  await openEvent(page, premiere, "Counter");
  await page.setViewportSize(TABLET);
  await page.addInitScript(() => (window.print = () => (window.hasPrinted = true)));
  await page.getByLabel("Print roll tickets after each sale").check();
  await assertOneScreen(page);
  const taps = await task("sell two tickets for cash, and print them", async () => {
    await chooseCount(page, 2);
    await chooseCategory(page, "Front");
    const proposed = await seatsOn(page);
    assert.deepEqual([proposed.length, await amountOn(page)], [2, "€52"]);
    await assertOneScreen(page);
    await picture(page, "office-counter-sum");
    await tap(page, "€60");
    assert.deepEqual([await seatsOn(page), await amountOn(page)], [proposed, "€8"]);
    await page.waitForFunction(() => window.hasPrinted);
    await assertOneScreen(page);
    await picture(page, "office-counter");
    await untimed(() => assertRoll(page, "€26"));
    await send(page, () => follow(page, "Next customer"));
  });
  assert.equal(taps, 4, "taps for two printed tickets");
  await page.getByLabel("Print roll tickets after each sale").uncheck();

  await task("sell two more by card terminal, and print them", async () => {
    await sell(page, { count: 2, category: "Back", pay: "Card" });
    assert.equal(await amountOn(page), "€36", "the amount for the terminal");
    assert.match(textOfPdf(await download(page, "Print")), /Antigone.*Antigone/);
    await page.goto(await page.getByRole("link", { name: "Print on a ticket roll" }).getAttribute("href"));
    assert.equal(await page.locator("article svg").count(), 2);
    await untimed(() => assertRoll(page, "€18"));
  });
  await page.setViewportSize(DESKTOP);
  await page.goto("/organizer");
}

/** A family changes its mind, has a reduced ticket and a promo code, and then returns everything. The next customer walks away. */
export async function undoSaleInGerman({ clerk, premiere }) {
  const page = await visitor(null, { viewport: TABLET, locale: "de-DE" });
  await page.context().addCookies((await clerk.context().cookies()).filter(({ name }) => name === "usher_organizer"));
  await page.goto(`/organizer/events/${premiere}/counter`);
  await assertOneScreen(page);
  await chooseCategory(page, "Back");
  await send(page, () => chooseCount(page, 3));
  const proposed = await seatsOn(page);
  await send(page, () => page.getByLabel("Reduced").selectOption("1"));
  await page.locator("details:has([name=code]) summary").click();
  await fill(page, { code: "friends" });
  await assertOneScreen(page);
  await page.locator("details:has(.question) summary").click();
  const [folds, code] = await Promise.all([".sale-details", "[name=code]"].map((part) => page.locator(part).boundingBox()));
  assert.ok(code.y + code.height <= folds.y + folds.height, "the promo code is in view below the answers");
  await page.locator("[name=code]").focus();
  await send(page, () => page.keyboard.press("Enter"));
  await shows(page, "FRIENDS:");
  const total = await amountOn(page);
  await assertOneScreen(page);
  await check(page, "the counter's proposal");
  await fill(page, { given: "200,50" });
  await tap(page, "Bar");
  assert.deepEqual([proposed.length, await seatsOn(page)], [3, proposed]);
  await assertOneScreen(page);
  await check(page, "the counter's change");
  await send(page, () => confirm(page, "Stornieren"));
  await shows(page, "Bar zurückgeben");
  assert.equal(await amountOn(page), total);

  // Leaving the counter for another date keeps the seats.
  await follow(page, "Nächster Verkauf");
  await chooseCategory(page, "Back");
  await tap(page, "Weiterer Termin");
  await page.locator("[name=event]").selectOption(premiere);
  await tap(page, "Tickets wählen");
  await chooseCategory(page, "Back");
  await assertOneScreen(page);
  await tap(page, "Zum Verkauf hinzufügen");
  assert.equal(await page.getByText("Nicht bezahlt.").count(), 2);
  await check(page, "a sale with several dates");
  await tap(page, "Neu beginnen");

  await chooseCategory(page, "Back");
  const order = await page.locator("[name=order]").inputValue();
  await page.goto("/organizer");
  const [{ value: token }] = (await page.context().cookies()).filter(({ name }) => name === "usher_organizer");
  await eventually(async () => {
    const answer = await page.request.get(`/api/v1/orders/${order}`, { headers: { authorization: `Bearer ${token}` } });
    assert.equal((await answer.json()).status, "cancelled");
  });
}

/** Clara calls for four seats. The clerk mistypes her address, which is corrected later. */
export async function reserveByPhone({ clerk: page, premiere }) {
  await task("reserve until a date", async () => {
    await openEvent(page, premiere, "Counter");
    await chooseCount(page, 4);
    await chooseCategory(page, "Back");
    await unfold(page, "Customer, credit, pay later");
    await fill(page, { email: "clara@exmaple.example", name: "Clara Voss", until: dayIn(10) });
    await press(page, "Reserve, pay later");
    await heading(page, "Clara Voss");
    await reloadUntil(page, /€72, reserved, not paid/, /The tickets are reserved until/);
  });

  await task("split a reservation", async () => {
    for (const seat of [2, 3]) await page.locator("[name=ticket]").nth(seat).check();
    await press(page, "Split order");
    await heading(page, "Split order");
    await fill(page, { name: "Dirk Olsen" });
    await press(page, "Split the order");
    await heading(page, "Dirk Olsen");
    await reloadUntil(page, /This is the new reservation/, /€36, reserved, not paid/);
  });

  await task("take cash for a reservation", async () => {
    await press(page, "Cash");
    await shows(page, "Paid.");
    await reloadUntil(page, /€36 paid in cash/);
  });

  await task("find a reservation, and note its transfer", async () => {
    await openOrder(page, "Clara Voss");
    await reloadUntil(page, /€36, reserved, not paid/, /Order split/);
    await confirm(page, "Bank transfer");
    await reloadUntil(page, /€36 paid by bank transfer/);
  });
}

export async function giveAndBlockSeats({ clerk: page, premiere }) {
  await task("complimentary tickets for two guests", async () => {
    await chooseRows(page, premiere, "H: 1-2");
    await follow(page, "Complimentary tickets");
    await heading(page, "Complimentary tickets");
    await fill(page, { names: "Noor Haddad, noor@example.org\nJan Lind" });
    await press(page, "Review");
    await press(page, "Issue 2 tickets");
    await shows(page, "Issued: 2.");
    assert.ok((await mailTo("noor@example.org", /Antigone/)).files.some((file) => file.endsWith(".pdf")));
  });

  await task("reserve a row for a school", async () => {
    await chooseRows(page, premiere, "G");
    await follow(page, "Reserve until a date");
    await fill(page, { until: dayIn(14), name: "Lindhaven School" });
    await page.getByRole("button", { name: "Reserve", exact: true }).click();
    await reloadUntil(page, /12 reserved|reserved, not paid/);
  });

  await task("free a reservation", async () => {
    await openOrder(page, "Lindhaven School");
    await confirm(page, "Cancel reservation");
    await shows(page, "The seats were released.");
  });

  await task("block seats", async () => {
    await chooseRows(page, premiere, "G: 9-12");
    await press(page, "Block");
    await reloadUntil(page, /These seats are no longer for sale/, /4 not for sale/);
  });

  await task("release seats that were kept back", async () => {
    await chooseRows(page, premiere, "C: 1-4");
    await shows(page, "4 not for sale");
    await press(page, "Put on sale");
    await reloadUntil(page, /These seats are for sale/, /4 available/);
  });
  await follow(page, "Choose other seats");
  await mapDrawn(page);
  await picture(page, "office-seats");
  await assertNextInView(page);
}

/** Checks that a tablet shows the button that follows a choice on the map, without scrolling. */
async function assertNextInView(page) {
  await page.setViewportSize(TABLET);
  const bottom = await page.locator("#list").evaluate((list) => {
    // What a tap on a seat does to the form.
    list.append(Object.assign(document.createElement("input"), { type: "checkbox", checked: true, hidden: true }));
    list.dataset.count = 1;
    scrollTo(0, 0);
    return list.querySelector("[value=take]").getBoundingClientRect().bottom;
  });
  assert.ok(bottom > 0 && bottom <= TABLET.height, `"Next" ends at ${bottom} px`);
  await page.setViewportSize(DESKTOP);
}

/** Cash: €100 before, €52 at the counter, €36 from Dirk, and €8 for Clara's better seat. */
export async function closeTill({ clerk: page }) {
  await task("close the till", async () => {
    await openMenu(page, "Money", "Till closing");
    await heading(page, "Close the till");
    await reloadUntil(page, /Cash \d+ €96/);
    await fill(page, { till: "Foyer", opening: "100", counted: "196", terminal: "36" });
    await press(page, "Close the till");
    await heading(page, "The till is balanced");
    await picture(page, "office-closing");
  });
}
