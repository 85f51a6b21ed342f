// Tickets change hands between two phones: taps and seconds are counted, and the mails are read.

import assert from "node:assert/strict";
import { PHONE, config, createEvent, heading, orderOf, organize, press, shop, signInByMail, visitor } from "./browser.mjs";
import { check, keepPicture } from "./pages.mjs";

const TAPS_MAX = 4;
/** What a person needs to find a button and tap it, beside the time of the pages. */
const TAP_S = 3;
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();

/** A phone that counts its taps. */
async function phone() {
  const page = await visitor(null, PHONE);
  const own = { page, taps: 0 };
  await page.exposeFunction("tapped", () => (own.taps += 1));
  // A tap that Playwright stops and repeats, because the page has moved, gets no further than the window.
  await page.addInitScript(() => document.addEventListener("pointerdown", () => globalThis.tapped(), true));
  return own;
}

async function signedIn(email) {
  const own = await phone();
  await own.page.goto("/signin");
  await signInByMail(own.page, email);
  return own;
}

/** The text of the mail to an address with such a subject, once it is there. */
async function mail(to, subject) {
  for (const end = Date.now() + 60_000; ; ) {
    const { mails } = await (await fetch(`${shop}/dev/mails`)).json();
    const found = mails.find((known) => known.to === to && subject.test(known.subject));
    if (found) {
      console.log(`     mail "${found.subject}": ${found.text.split("\n").filter(Boolean).slice(0, 3).join(" / ")}`);
      return found.text;
    }
    assert.ok(Date.now() < end, `${subject} is not among ${mails.filter((known) => known.to === to).map((known) => known.subject)}`);
    await new Promise((next) => setTimeout(next, 100));
  }
}

async function look(page, name) {
  await check(page, name);
  await keepPicture(page, name.replaceAll(" ", "-"));
}

async function take(page, event, ...seats) {
  await page.goto(`/e/${event}/seats`);
  await page.locator("summary", { hasText: "Stalls" }).click();
  for (const seat of seats) await page.getByLabel(`Stalls, Row 1, Seat ${seat}, €50`).check({ force: true });
  await press(page, "Reserve seats");
  await heading(page, "Checkout");
}

async function buy(page, event, ...seats) {
  await take(page, event, ...seats);
  await press(page, /^Pay €/);
  await heading(page, "Your tickets are confirmed");
}

export const checks = {
  async "a ticket is passed on with four taps on each phone, also to somebody who is not signed in"() {
    const event = await createEvent({ name: "Nosferatu", about: { starts_at: inDays(30) } });
    const [ann, ben] = [await signedIn("ann.holm@example.org"), await phone()];
    await buy(ann.page, event, 3, 4);
    ann.taps = 0;
    await ann.page.getByRole("link", { name: "Transfer tickets" }).click();
    await ann.page.getByRole("checkbox", { name: /Seat 4/ }).click();
    const address = ann.page.getByLabel("Recipient email address");
    await address.click();
    await address.fill("Ben.Holm@example.org");
    await press(ann.page, "Send tickets");
    await ann.page.getByText("Transfer sent. We have emailed the recipient").waitFor();

    assert.match(await mail("Ben.Holm@example.org", /Nosferatu/), /Stalls, Row 1, Seat 4/);
    // The link in the mail.
    ben.taps = 1;
    await ben.page.goto("/offers");
    await signInByMail(ben.page, "ben.holm@example.org");
    await press(ben.page, "Accept");
    await ben.page.getByRole("link", { name: "Show tickets" }).waitFor();
    console.log(`     ${ann.taps} taps to pass it on, ${ben.taps} to accept it`);
    assert.ok(ann.taps <= TAPS_MAX && ben.taps <= TAPS_MAX);
    assert.match(await mail("ann.holm@example.org", /accepted your transfer/), /Stalls, Row 1, Seat 4/);
  },

  async "no link moves under the finger when the phone has saved the tickets"() {
    const event = await createEvent({ name: "Tosca", about: { starts_at: inDays(30) } });
    const { page } = await signedIn("gus.holm@example.org");
    let save;
    const saving = new Promise((resolve) => (save = resolve));
    await page.context().route(/kept=true$/, (route) => saving.then(() => route.continue()));
    await buy(page, event, 7);
    const link = page.getByRole("link", { name: "Transfer tickets" });
    await link.hover();
    const places = () => page.locator("a, button").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top + scrollY));
    await page.evaluate(() => document.fonts.ready);
    const before = await places();
    await page.mouse.down();
    save();
    await page.getByText("Available offline").waitFor();
    assert.deepEqual(await places(), before);
    await page.mouse.up();
    await heading(page, "Transfer tickets");
  },

  async "a ticket is sold on, marked for the next buyer, and bought"() {
    const event = await createEvent({ name: "Faust", about: { starts_at: inDays(30), after_sale: { resale: { kept: 500 } } } });
    const [cleo, dan] = [await signedIn("cleo.holm@example.org"), await signedIn("dan.holm@example.org")];
    await buy(cleo.page, event, 5);
    const start = performance.now();
    [cleo.taps, dan.taps] = [0, 0];
    await cleo.page.getByRole("link", { name: /^Resell/ }).click();
    await press(cleo.page, /^List .* \(you get €47.50\)$/);
    await cleo.page.getByText("Your listing is live. Each ticket stays valid until").waitFor();
    await take(dan.page, event, "5");
    await dan.page.getByText("This order includes resale tickets").waitFor();
    await press(dan.page, "Pay €50");
    await heading(dan.page, "Your tickets are confirmed");
    const [seconds, taps] = [(performance.now() - start) / 1000, cleo.taps + dan.taps];
    console.log(`     sold on and bought with ${taps} taps: ${seconds.toFixed(1)} s, and ${Math.round(seconds + taps * TAP_S)} s at a person's pace`);
    assert.ok(taps <= 2 * TAPS_MAX);
    assert.match(await mail("cleo.holm@example.org", /^Tickets resold/), /Stalls, Row 1, Seat 5.*€47\.50/s);
    assert.match(await mail("dan.holm@example.org", /Faust/), /Stalls, Row 1, Seat 5/);
  },

  async "the map of a hall marks a seat that is sold on"() {
    const { chart_id: chart } = await (await fetch(`${shop}/api/v1/events/${config.theatre}`)).json();
    const { categories } = await (await fetch(`${shop}/api/v1/charts/${chart}`)).json();
    const event = await createEvent({
      sections: undefined, chart, prices: Object.fromEntries(categories.map(({ key }) => [key, 5_000])),
      about: { starts_at: inDays(30), after_sale: { resale: { kept: 0 } } },
    });
    const { page } = await signedIn("eva.holm@example.org");
    await page.goto(`/e/${event}/seats`);
    await press(page, "Find best seats");
    await page.getByRole("link", { name: "Keep these seats" }).click();
    await press(page, /^Pay €/);
    await heading(page, "Your tickets are confirmed");
    await page.goto(`/o/${orderOf(page)}/resell`);
    await page.getByRole("checkbox").first().check();
    await press(page, "Continue");
    await press(page, /^List /);
    await page.getByText("Your listing is live. Each ticket stays valid until").waitFor();
    const guest = await visitor(null);
    await guest.goto(`/e/${event}/seats`);
    await guest.locator("#resold").waitFor();
    for (let step = 0; step < 2; step += 1) await guest.locator("[data-zoom=in]").click();
    await look(guest, "seat for resale");
  },

  async "a ticket is returned for credit, which pays for another event"() {
    const first = await createEvent({ name: "Carmen", about: { starts_at: inDays(30) } });
    await organize("PATCH", `/${first}`, { about: { after_sale: { returns: { kept: 1_000, as_credit: true } } } });
    const second = await createEvent({ name: "Carmen", about: { starts_at: inDays(31) } });
    const { page } = await signedIn("finn.holm@example.org");
    await page.goto(`/e/${first}`);
    await page.getByText("get 90% of the price as credit").waitFor();
    await buy(page, first, 1);
    await page.getByRole("link", { name: "Return tickets" }).click();
    await page.getByRole("checkbox").check();
    await press(page, "Continue");
    await look(page, "return for credit");
    await press(page, "Confirm return (€45 of credit back)");
    await page.getByText("You have €45 of credit with").waitFor();
    await look(page, "credit");
    assert.match(await mail("finn.holm@example.org", /^Returned/), /€45(\.00)? of credit/);

    // The list of events is a second old at most.
    do await page.goto(`/e/${first}`);
    while (!(await page.locator(`main a[href="/e/${second}"]`).count()));
    await take(page, second, 1);
    await press(page, "Use my credit of €45");
    await page.getByText("Your credit covers €45.").waitFor();
    await look(page, "checkout with credit");
    await press(page, "Pay €5");
    await heading(page, "Your tickets are confirmed");
    await page.getByText("€45 was paid with credit.").waitFor();
  },
};
