// The online sale: early access, single codes, a discount, and the standby list of the second date.

import assert from "node:assert/strict";
import { charged, find, heading, orderOf, press, reserve, visitor } from "./browser.mjs";
import { buyer, chooseRows, confirm, dayIn, download, fill, follow, mailTo, openEvent, reloadUntil, shows, unfold } from "./season-steps.mjs";
import { picture, task } from "./season-tasks.mjs";

async function pay(page, amount) {
  await press(page, `Pay ${amount}`);
  await heading(page, "Your tickets are confirmed");
}

async function openSale(page) {
  await confirm(page, "Open the sale now");
  await page.getByRole("button", { name: "Pause the sale" }).waitFor();
}

async function createVoucher(page) {
  await press(page, "Create promo code");
  await shows(page, "The promo code is ready to use.");
}

/** Ann buys before the sale opens: a full and a reduced ticket, with names and an answer. */
async function buyEarly(page, event) {
  await page.goto(`/e/${event}`);
  assert.equal(await page.getByRole("link", { name: "Choose seats" }).count(), 0, "the sale has not opened");
  await follow(page, "Enter promo code");
  await page.getByLabel("Promo code").fill("members");
  await press(page, "Continue");
  await follow(page, "Choose seats");
  await find(page);
  await page.locator("select[name=type]").last().selectOption("Reduced");
  await page.getByRole("button", { name: "Pay €44" }).waitFor();
  await page.getByLabel(/^Name/).first().fill("Ann Berg");
  await page.getByLabel(/^Name/).last().fill("Tom Berg");
  await page.getByLabel("Drink in the interval").first().fill("Elderflower");
  await pay(page, "€44");
}

export async function sellWithVouchers(season) {
  const { manager: page, premiere } = season;
  for (const name of ["ann", "ben", "cleo", "eva"]) season[name] = await buyer(`${name}@example.org`);
  const { ann, ben, eva } = season;

  await task("early access", async () => {
    await openEvent(page, premiere, "Prices", "Promo codes");
    await heading(page, "Promo codes");
    await page.locator("[name=gives]").selectOption("No discount");
    await unfold(page, "Tickets and times");
    await fill(page, { code: "MEMBERS", from: `${dayIn(-1)}T10:00` });
    await createVoucher(page);
    await buyEarly(ann, premiere);
    assert.equal(await charged(ann), 4_400);
  });

  await task("vouchers with single codes", async () => {
    await page.getByLabel("Single-use codes").check();
    await page.locator("[name=gives]").selectOption("Amount off");
    await fill(page, { count: "20", value: "10" });
    await press(page, "Create promo code");
    const lines = String(await download(page, "Download codes")).trim().split(/\r?\n/);
    assert.equal(new Set(lines.slice(1)).size, 20, lines.join("\n"));
    season.singleCode = lines[1].split(/[,;]/)[0];
  });

  await task("open the sale", async () => {
    await openEvent(page, premiere);
    await openSale(page);
  });
  await buyWithCode(eva, premiere, season.singleCode, "€42");

  await task("discount", async () => {
    await openEvent(page, premiere, "Prices", "Promo codes");
    await heading(page, "Promo codes");
    await fill(page, { code: "FRIENDS", value: "25", tickets: "30" });
    await createVoucher(page);
    await buyWithCode(ben, premiere, "friends", "€39");
    await reloadUntil(page, /FRIENDS 25% off.*? 2 used 28 left/);
    await picture(page, "organizer-vouchers");
  });
  season.orders = { ann: orderOf(ann), ben: orderOf(ben), eva: orderOf(eva) };
}

async function buyWithCode(page, event, code, amount) {
  await reserve(page, event);
  await unfold(page, "Enter promo code");
  await page.getByLabel("Promo code").fill(code);
  await press(page, "Apply");
  await pay(page, amount);
}

export async function offerStandbyList(season) {
  const { manager: page, cleo } = season;
  await openEvent(page, season.secondDate);
  await openSale(page);
  const dora = await visitor("dora");
  await reserve(dora, season.secondDate);
  await pay(dora, "€52");
  await cleo.goto(`/e/${season.secondDate}`);

  // A school has asked for all other seats of the second date, which is sold out then.
  await task("block the whole hall", async () => {
    await chooseRows(page, season.secondDate, [..."ABCDEFGH"].join("\n"));
    await press(page, "Block");
    await shows(page, "These seats are no longer for sale.");
    await reloadUntil(cleo, /Join the waiting list/);
  });

  await follow(cleo, "Join the waiting list");
  await cleo.locator("[name=count]").selectOption("2");
  await press(cleo, "Join the list");
  await heading(cleo, "You are on the waiting list");
  await task("standby list: see who waits, set the time to pay", async () => {
    await openEvent(page, season.secondDate, "Guests", "Waiting list");
    await heading(page, "Waiting list");
    await reloadUntil(page, /1 waiting for 2 tickets/, /cleo@example\.org/);
    await page.getByLabel("Time to pay").selectOption("3 hours");
    await press(page, "Save");
    await shows(page, "Saved.");
  });

  await task("release seats to the standby list", async () => {
    await chooseRows(page, season.secondDate, "A: 1-2");
    await press(page, "Put on sale");
    await shows(page, "These seats are for sale.");
    await reloadUntil(cleo, /Tickets are reserved for you/);
    await mailTo("cleo@example.org", /We have reserved 2 tickets for you/);
  });
  await follow(cleo, "View your reservation");
  await pay(cleo, "€52");
  season.orders.cleo = orderOf(cleo);
}
