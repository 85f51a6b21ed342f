// People call about their orders: the clerk finds them, sends tickets again, changes names and seats, and returns money.

import assert from "node:assert/strict";
import { heading, press } from "./browser.mjs";
import {
  chooseRows, download, eventually, fill, follow, mailTo, mapDrawn, openOrder, refunded, reloadUntil, search, shows, textOfPdf, unfold,
} from "./season-steps.mjs";
import { checkBothSizes, picture, task } from "./season-tasks.mjs";

const ANN = "ann@example.org";

const codesOf = (page) => page.locator(".short-code").allInnerTexts();
const tickets = (page) => page.locator("#tickets [name=ticket]");

export async function answerCallers({ clerk: page, ann, orders }) {
  const opensAnnsOrder = async (text) => {
    await openOrder(page, text, ANN);
    assert.ok(page.url().endsWith(orders.ann), page.url());
  };
  const seat = await ann.locator(".ticket .label > span").first().innerText();
  const [code] = await codesOf(ann);
  await task("find an order by seat", () => opensAnnsOrder(seat));
  await task("find an order by ticket code", () => opensAnnsOrder(code));
  await task("find an order by e-mail address", () => opensAnnsOrder(ANN));

  await task("send tickets again", async () => {
    await press(page, "Resend tickets");
    await reloadUntil(page, /The tickets are on their way/, /Tickets resent/);
    await mailTo(ANN, /Antigone/);
  });

  await task("receipt with the tax of each ticket type", async () => {
    await reloadUntil(page, /Receipt \S+ .*€44/);
    const receipt = textOfPdf(await download(page, /^Receipt /));
    // €26 contain €4.15 at 19 %, and €18 contain €1.18 at 7 %.
    for (const pattern of [/Harbour Theatre Ltd/, /19\s?%.*4\.15/, /7\s?%.*1\.18/]) assert.match(receipt, pattern);
  });

  await task("invoice for a company", async () => {
    await follow(page, "Company invoice");
    await heading(page, "Receipt and invoice");
    await fill(page, { company: "Berg Boats", address: "Quay 1", postcode: "24103", town: "Lindhaven", country: "DE" });
    await press(page, "Save address");
    await shows(page, "Billing address saved.");
    await reloadUntil(page, /Invoice \S+ .*€44/);
    assert.match(textOfPdf(await download(page, /^Invoice /)), /Berg Boats/);
  });
  await ann.goto(`/o/${orders.ann}/receipts`);
  await reloadUntil(ann, /Invoice \S+ .*€44/);

  await task("find an order by name", async () => {
    const link = await search(page, "voss", "Clara Voss");
    await picture(page, "office-find");
    await link.click();
    await heading(page, "Clara Voss");
  });

  await task("send tickets to a corrected address", async () => {
    await unfold(page, "Change email");
    await fill(page, { email: "clara@example.org" });
    await press(page, "Use this address");
    await shows(page, "Saved. Now resend the tickets.");
    await press(page, "Resend tickets");
    await shows(page, "The tickets are on their way.");
    assert.ok((await mailTo("clara@example.org", /Antigone/)).files.some((file) => file.endsWith(".pdf")));
  });
}

export async function checkSearchPage({ clerk: page }) {
  await search(page, "voss", "Clara Voss");
  await checkBothSizes(page, "search");
}

/** Continues on the page of Clara's order. */
export async function changeOrders({ clerk: page, ann, orders, premiere }) {
  await task("move to another seat", async () => {
    await tickets(page).first().check();
    await press(page, "Choose other seats");
    await heading(page, "Change seats");
    await mapDrawn(page);
    await picture(page, "office-move");
    await page.locator("[data-view=list]").click();
    const row = page.locator("#list .row", { has: page.locator("legend", { hasText: /\bC$/ }) });
    await row.locator("label").first().click();
    await press(page, "Reserve seats");
    await press(page, "€8 paid in cash");
    await shows(page, "The seats were changed.");
    await reloadUntil(page, /Stalls C 1 /);
  });

  await task("see what happened to an order", async () => {
    const history = [/Reserved at the box office/, /Order split/, /€36 paid by bank transfer/, /Email address changed/, /Seats changed\./];
    await reloadUntil(page, ...history, /bea@example\.org/);
    await checkBothSizes(page, "order");
    await picture(page, "office-order");
  });

  await openOrder(page, ANN);
  await task("change a name", async () => {
    await unfold(page, "Change names");
    await page.locator('#names [type=text][value="Tom Berg"]').fill("Finn Berg");
    await press(page, "Save the names");
    await shows(page, "The names are saved.");
    await ann.goto(`/o/${orders.ann}`);
    await reloadUntil(ann, /Ann Berg/, /Finn Berg/);
  });

  await task("split paid tickets", async () => {
    await page.getByRole("checkbox", { name: "Finn Berg" }).check();
    await press(page, "Split order");
    await heading(page, "Split order");
    await fill(page, { name: "Finn Berg", email: "finn@example.org" });
    await checkBothSizes(page, "split");
    await picture(page, "office-split");
    await press(page, "Split the order");
    await shows(page, "The tickets are on their way to their new holder.");
    await mailTo("finn@example.org", /Antigone/);
    await reloadUntil(ann, /This ticket was transferred/);
    assert.equal((await codesOf(ann)).length, 1);
  });

  await task("reseat a row", async () => {
    await chooseRows(page, premiere, "H");
    await follow(page, "Reseat attendees");
    await heading(page, "Reseat attendees");
    await reloadUntil(page, /Noor Haddad/, /Jan Lind/);
    await press(page, "Move them now");
    await shows(page, "Orders with new seats: 2.");
    await mailTo("noor@example.org", /\b[D-G]\W+(Seat )?\d/);
  });
}

async function refund(page, amount) {
  await page.getByRole("button", { name: "Refund", exact: true }).click();
  await press(page, `Refund ${amount}`);
  await shows(page, "The refund has started.");
}

export async function refundOrders({ clerk: page, ben, eva, orders }) {
  await openOrder(page, "ben@example.org");
  await task("refund a ticket", async () => {
    await tickets(page).first().check();
    await refund(page, "€19.50");
    await eventually(async () => assert.equal(await refunded(orders.ben), 1_950));
  });

  await openOrder(page, "eva@example.org");
  await task("refund an order", async () => {
    for (const ticket of [0, 1]) await tickets(page).nth(ticket).check();
    await refund(page, "€42");
    await eventually(async () => assert.equal(await refunded(orders.eva), 4_200));
    await eva.reload();
    assert.deepEqual(await codesOf(eva), []);
  });

  // Ben returns his other ticket himself, and gets credit as the event's rules say.
  await ben.reload();
  await follow(ben, "Return tickets");
  await ben.getByRole("checkbox").check();
  await press(ben, "Continue");
  await shows(ben, "You get €19.50 as credit");
  await press(ben, /^Confirm return/);
  await shows(ben, "You have returned the tickets.");
  await ben.goto("/my");
  await reloadUntil(ben, /You have €19\.50 of credit with Harbour Theatre/);
  assert.equal(await refunded(orders.ben), 1_950, "credit is no refund");
}
