// Around the evening: a letter, figures and lists, the doors, and a date that is cancelled.
//
// The premiere has 12 tickets by now. Front: Ann, Finn, Clara and two for cash. Back: Clara, and two each for Dirk, by card and for
// the guests.

import assert from "node:assert/strict";
import { heading, press } from "./browser.mjs";
import { download, eventually, fill, mailTo, openEvent, refunded, reloadUntil, shows } from "./season-steps.mjs";
import { PHONE, countedWindow, picture, task } from "./season-tasks.mjs";

export async function writeToHolders({ manager: page, premiere }) {
  await task("write to all ticket holders", async () => {
    await openEvent(page, premiere, "Guests", "Announcements");
    await heading(page, "Email ticket holders");
    await fill(page, { subject: "Bring a coat", text: "The last act is played in the yard." });
    await press(page, "Next: preview");
    await press(page, "Send now");
    await heading(page, /^Your announcement/);
    // Ann, Clara, Noor, and Finn with a ticket of Ann's order.
    assert.match(await page.getByRole("status").innerText(), /\bof 4 sent/);
    await page.getByRole("link", { name: /dev\/mail/ }).click();
    await page.getByRole("heading", { name: /^Bring a coat/ }).nth(3).waitFor();
    await page.goBack();
  });
}

const openList = (page, name) => page.getByRole("navigation", { name: "Reports" }).getByRole("link", { name }).click();

export async function readLists({ manager, accountant, clerk, premiere }) {
  await task("sold by category and day", async () => {
    await openEvent(accountant, premiere);
    await accountant.locator("#categories").waitFor();
    await reloadUntil(accountant, /Front \S+ 0 5 of 36 31/, /Back \S+ 0 7 of \d+/);
    await accountant.getByText("Sales by day").click();
    const days = await accountant.locator("[data-live=days] tbody td:first-of-type").allInnerTexts();
    assert.equal(days.reduce((sum, count) => sum + Number(count), 0), 12);
  });
  // An open overview would be rendered twice a second for the rest of the season.
  await accountant.close();
  await openEvent(manager, premiere);
  await manager.locator("#categories").waitFor();
  await manager.getByText("Seat map", { exact: true }).click();
  await manager.locator(".filling canvas").waitFor();
  await picture(manager, "organizer-live");

  await task("attendees for the door", async () => {
    await openEvent(clerk, premiere, "Doors", "Check-in list");
    await heading(clerk, "Check-in list");
    await reloadUntil(clerk, /Ann Berg|Berg, Ann/, /Finn/, /Noor/);
    assert.equal(await clerk.locator("tbody tr").count(), 12);
  });

  await task("read the answers", async () => {
    await openEvent(manager, premiere, "Guests");
    await openList(manager, "Answers");
    await reloadUntil(manager, /Drink in the interval Elderflower/);
  });

  await task("journal for the accountant", async () => {
    await openList(manager, "Journal");
    await manager.locator("[aria-current=page]", { hasText: "Journal" }).waitFor();
    await picture(manager, "organizer-journal");
    assert.match(String(await download(manager, "CSV")), /,cash,19%,43\.70,8\.30,52\.00,EUR/);
  });

  await task("orders and refunds as a file", async () => {
    await openList(manager, "Orders");
    await manager.locator("[aria-current=page]", { hasText: "Orders" }).waitFor();
    const file = String(await download(manager, "CSV"));
    assert.match(file, /eva@example\.org,refunded,2,52\.00,10\.00,42\.00,42\.00,0\.00/);
  });
}

export async function checkPeopleIn({ steward, clerk, ann, orders, premiere }) {
  const phone = await countedWindow(PHONE);
  await task("set up a phone for the door", async () => {
    await openEvent(steward, premiere, "Doors");
    await press(steward, "Show setup code");
    await shows(steward, "0 checked in, 12 still expected");
    await picture(steward, "organizer-doors");
    await phone.goto(await steward.getByRole("link", { name: "Scan tickets with this device" }).getAttribute("href"));
    await phone.locator("#ready button").click();
    await shows(phone, /Loaded .* 12 tickets/);
  });

  await task("check in by name", async () => {
    await press(phone, "Find a ticket");
    await phone.locator("#searched").fill("Noor");
    await press(phone, /^Admit:/);
    // The premiere is in a month.
    await shows(phone, "Too early");
    await press(phone, "Admit anyway");
    await shows(phone, "1 inside");
  });

  // The green answer goes away by itself.
  await phone.getByRole("button", { name: "Enter code" }).waitFor();
  await task("check in with a ticket's code", async () => {
    await press(phone, "Enter code");
    await phone.locator("#typed").fill(await ann.locator(".short-code").innerText());
    await press(phone, "Check");
    await shows(phone, "Too early");
    await press(phone, "Admit anyway");
    await shows(phone, "2 inside");
  });
  await clerk.goto(`/organizer/orders/${orders.ann}`);
  await reloadUntil(clerk, /checked in at Main door/);
}

export async function cancelSecondDate({ manager: page, secondDate, orders }) {
  await task("cancel and refund an event", async () => {
    await openEvent(page, secondDate, "Setup", "Close or cancel");
    await shows(page, "Total to refund: €104");
    await page.getByLabel("Yes, cancel it permanently").check();
    await press(page, "Cancel the event");
    await reloadUntil(page, /Cancelled/, /2 orders refunded/);
    await eventually(async () => assert.equal(await refunded(orders.cleo), 5_200));
    await mailTo("cleo@example.org", /cancelled/i);
  });
}
