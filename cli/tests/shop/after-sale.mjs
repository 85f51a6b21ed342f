// Transfers, resale, returns and changes of seats, on phones and at the box office. Taps are counted, and the emails are read.

import assert from "node:assert/strict";
import { PHONE, config, createEvent, heading, orderOf, organize, organizer, press, reserve, shop, signInByMail, visitor } from "./browser.mjs";
import { check, keepPicture } from "./pages.mjs";

const TAPS_MAX = 4;
/** What a person needs to find a button and tap it, beside the time of the pages. */
const TAP_S = 3;
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();

/** A phone that counts its taps. */
async function phone() {
  const page = await visitor(null, PHONE);
  page.taps = 0;
  await page.exposeFunction("tapped", () => (page.taps += 1));
  // A tap that Playwright stops and repeats, because the page has moved, gets no further than the window.
  await page.addInitScript(() => document.addEventListener("pointerdown", () => globalThis.tapped(), true));
  return page;
}

async function signIn(email) {
  const page = await phone();
  await page.goto("/signin");
  await signInByMail(page, email);
  return page;
}

/** Waits for the email with this recipient and subject, and returns its text. */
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

async function take(page, event, seats, euros = 50) {
  await page.goto(`/e/${event}/seats`);
  await page.locator("summary", { hasText: "Stalls" }).click();
  for (const seat of seats) await page.getByLabel(`Stalls, Row 1, Seat ${seat}, €${euros}`).check({ force: true });
  await press(page, "Reserve seats");
  await heading(page, "Checkout");
}

async function buy(page, event, seat) {
  await take(page, event, [seat]);
  await press(page, /^Pay €/);
  await heading(page, "Your tickets are confirmed");
}

const codes = (page) => page.locator(".qr").count();

export const checks = {
  async "a friend without a session gets a ticket with four taps on each phone, its buyer another seat, and then the money"() {
    const event = await createEvent({
      name: "Nosferatu",
      sections: [
        { name: "Stalls", rows: 4, seats_per_row: 10, price: 5_000 },
        { name: "Box", rows: 1, seats_per_row: 4, price: 8_000 },
      ],
      about: {
        starts_at: inDays(30),
        after_sale: { returns: { kept: 1_000 } },
      },
    });
    const ann = await signIn("ann@example.org");
    await ann.goto(`/e/${event}`);
    await ann.getByText("get 90% of the price back").waitFor();
    await ann.goto(`/e/${event}/seats`);
    await ann.locator("summary", { hasText: "Stalls" }).click();
    for (const number of [3, 4]) {
      const seat = ann.getByLabel(`Stalls, Row 2, Seat ${number}, €50`);
      // A forced click does not scroll the seat out from behind the bar with the chosen seats.
      await seat.evaluate((field) => field.scrollIntoView({ block: "center" }));
      await seat.check({ force: true });
    }
    await press(ann, "Reserve seats");
    await heading(ann, "Checkout");
    await press(ann, "Pay €100");
    await heading(ann, "Your tickets are confirmed");
    const order = orderOf(ann);
    assert.equal(await codes(ann), 2);

    ann.taps = 0;
    await ann.getByRole("link", { name: "Transfer tickets" }).click();
    await heading(ann, "Transfer tickets");
    await look(ann, "pass on");
    await ann.getByRole("checkbox", { name: /Seat 4/ }).check();
    await ann.getByLabel("Recipient email address").click();
    await ann.getByLabel("Recipient email address").fill("Ben@example.org");
    await ann.getByLabel("Message (optional)").fill("See you in the foyer!");
    await press(ann, "Send tickets");
    await ann.getByText("Transfer sent. We have emailed the recipient").waitFor();
    await ann.getByText("Sent to ben@example.org, expires").waitFor();
    await look(ann, "passed on");

    assert.match(await mail("Ben@example.org", /Nosferatu/), /Stalls, Row 2, Seat 4/);
    const ben = await phone();
    // The link in the email.
    ben.taps = 1;
    await ben.goto("/offers");
    await signInByMail(ben, "ben@example.org");
    await ben.getByText("ann@example.org sent you a ticket.").waitFor();
    await look(ben, "tickets for you");
    await press(ben, "Accept");
    await ben.getByRole("link", { name: "Show tickets" }).waitFor();
    console.log(`     ${ann.taps} taps to transfer it, ${ben.taps} to accept it`);
    assert.ok(ann.taps <= TAPS_MAX && ben.taps <= TAPS_MAX);
    assert.match(await mail("ann@example.org", /accepted your transfer/), /Stalls, Row 2, Seat 4/);
    await ben.getByRole("link", { name: "Show tickets" }).click();
    await ben.locator(".qr").first().waitFor();
    assert.equal(await codes(ben), 1);
    await look(ben, "received ticket");
    await ann.goto(`/o/${order}`);
    await ann.getByText("This ticket was transferred.").waitFor();
    assert.equal(await codes(ann), 1);
    await look(ann, "ticket of somebody else");

    const olga = await organizer("olga");
    await olga.goto(`/organizer/orders/${order}`);
    await olga.getByRole("checkbox", { name: /Stalls\s2\s3/ }).check();
    await press(olga, "Choose other seats");
    await heading(olga, "Change seats");
    await look(olga, "other seats");
    await olga.getByLabel("Box, Row 1, Seat 2, €80").check({ force: true });
    await press(olga, "Reserve seats");
    await olga.getByText("The new seats cost €30 more.").waitFor();
    await look(olga, "price of other seats");
    await press(olga, "€30 paid in cash");
    await olga.getByText("Seats changed.").first().waitFor();
    await look(olga, "order with other seats");

    await ann.reload();
    await ann.getByText("Box").first().waitFor();
    await ann.getByRole("link", { name: "Return tickets" }).click();
    await heading(ann, "Return tickets");
    await look(ann, "return tickets");
    await ann.getByRole("checkbox").first().check();
    await press(ann, "Continue");
    await look(ann, "refund of a ticket");
    await press(ann, "Confirm return (€72 back)");
    await ann.getByText("You have returned the tickets.").waitFor();
    await ann.getByText("You no longer have these tickets").waitFor();
    await ben.reload();
    assert.equal(await codes(ben), 1, "the friend keeps the ticket");
  },

  async "the holder sees the state of each transferred or listed ticket, and is offered only what is possible"() {
    const event = await createEvent({
      name: "Faust",
      spread: 1,
      sections: [{ name: "Stalls", rows: 1, seats_per_row: 3, price: 4_000 }],
      about: {
        starts_at: inDays(30),
        after_sale: { returns: { kept: 1_000 }, resale: { kept: 0 } },
      },
    });
    const [ann, cleo, guest] = [await signIn("ann.berg@example.org"), await signIn("cleo.berg@example.org"), await visitor(null, PHONE)];
    await take(ann, event, [2, 1], 40);
    await press(ann, "Pay €80");
    await heading(ann, "Your tickets are confirmed");
    const order = orderOf(ann);

    await guest.goto(`/e/${event}/seats`);
    assert.equal(await guest.locator("[name=count]").count(), 1, "one seat is free");
    await take(cleo, event, [3], 40);
    await guest.goto(`/e/${event}`);
    await guest.getByText("No tickets available right now").waitFor();
    await look(guest, "no free seat");
    assert.equal(await guest.getByText("To return a ticket, contact").count(), 0, "people return them on their own");
    await cleo.goto(`/e/${event}`);
    await cleo.getByRole("link", { name: "View your reserved tickets" }).click();
    await press(cleo, "Pay €40");
    await heading(cleo, "Your tickets are confirmed");

    await ann.goto(`/o/${order}/pass-on`);
    assert.match(await ann.locator(".ticket-choice .plate").first().innerText(), /1$/);
    await ann.getByLabel("Recipient email address").fill("dan.berg@example.org");
    await press(ann, "Send tickets");
    await ann.getByText("Choose at least one ticket.").waitFor();
    assert.equal(await ann.getByLabel("Recipient email address").inputValue(), "dan.berg@example.org");
    await ann.getByRole("checkbox").first().check();
    await ann.getByLabel("Recipient email address").fill("ann.berg@example.org");
    await press(ann, "Send tickets");
    await ann.getByText("This is your own email address.").waitFor();

    await ann.goto(`/o/${order}/resell`);
    await ann.getByRole("checkbox").last().check();
    await press(ann, "Continue");
    await press(ann, /^List .* \(you get €40\)$/);
    await ann.getByText("Your listing is live. Each ticket stays valid until").waitFor();
    assert.equal(await ann.getByRole("button", { name: /^List / }).count(), 0, "a second tap sells nothing");
    await look(ann, "ticket for sale");
    await ann.goto(`/o/${order}/pass-on`);
    await ann.getByText("remove their resale listing first").waitFor();

    await take(cleo, event, [2], 40);
    await ann.goto(`/o/${order}/resell`);
    await ann.getByText("A buyer has reserved this ticket until").waitFor();
    assert.equal(await ann.getByRole("button", { name: "Remove listing" }).count(), 0);
    await ann.goto(`/o/${order}/return`);
    await ann.getByText("A buyer has reserved one of your tickets").waitFor();
    await ann.getByText("instead, you get a full refund once").waitFor();
    await look(ann, "return of a ticket for sale");
    await press(cleo, "Pay €40");
    await heading(cleo, "Your tickets are confirmed");

    const dan = await signIn("dan.berg@example.org");
    await dan.goto("/offers");
    await dan.getByText("You are signed in as dan.berg@example.org.").waitFor();
    await ann.goto(`/o/${order}/pass-on`);
    await ann.getByLabel("Recipient email address").fill("dan.berg@example.org");
    await press(ann, "Send tickets");
    await ann.goto(`/o/${order}`);
    await ann.getByText("Sent to dan.berg@example.org, expires").waitFor();
    await dan.goto("/my");
    await dan.getByRole("link", { name: "Tickets for you" }).click();
    await press(dan, "Accept");

    // The history follows a moment after the sale.
    do await ann.goto(`/o/${order}`);
    while (!(await ann.getByText("This ticket was resold.").count()));
    await heading(ann, "You no longer have these tickets");
    await ann.getByText("This ticket was transferred.").waitFor();
    assert.equal(await ann.getByRole("button", { name: "Resend tickets by email" }).count(), 0);
    await look(ann, "tickets of others");
    await ann.goto("/my");
    await ann.getByText("You no longer have these tickets").waitFor();
    assert.equal(await ann.getByRole("link", { name: "Show tickets" }).count(), 0);
  },

  async "the box office chooses other seats in the hall"() {
    const page = await visitor("cleo");
    await reserve(page, config.theatre);
    await press(page, /^Pay €/);
    await heading(page, "Your tickets are confirmed");
    const clerk = await organizer();
    await clerk.goto(`/organizer/orders/${orderOf(page)}`);
    await clerk.getByRole("checkbox").first().check();
    await press(clerk, "Choose other seats");
    await clerk.locator("#hall canvas").waitFor();
    await look(clerk, "other seats in the hall");
  },

  async "the box office clears a block, and gives tickets to a list of guests"() {
    const page = await visitor("dora");
    await reserve(page, config.theatre);
    await press(page, /^Pay €/);
    await heading(page, "Your tickets are confirmed");
    const clerk = await organizer();
    const event = `/organizer/events/${config.theatre}`;
    await clerk.goto(`${event}/seats`);
    await clerk.locator("#hall canvas").waitFor();
    await look(clerk, "seats of the box office");
    await press(clerk, "Enter whole rows");
    await clerk.locator("textarea[name=rows]").fill("Stalls");
    await look(clerk, "rows of the box office");
    await press(clerk, "Next");
    await heading(clerk, /^\d+ seats$/);
    await look(clerk, "chosen seats of the box office");
    await clerk.getByRole("link", { name: "Reseat attendees" }).click();
    await heading(clerk, "Reseat attendees");
    await look(clerk, "people who move");
    await clerk.goto(`${event}/guests`);
    await clerk.locator("textarea[name=names]").fill("Noor Haddad, noor@example.org\nJan Olsen");
    await clerk.locator("[name=zone]").last().check();
    await press(clerk, "Review");
    await look(clerk, "guests");
    await press(clerk, "Issue 2 tickets");
    await clerk.getByRole("heading", { name: "Issued: 2." }).waitFor();
    await look(clerk, "guests with tickets");
  },

  async "no link moves under the finger when the phone has saved the tickets"() {
    const event = await createEvent({ name: "Tosca", about: { starts_at: inDays(30) } });
    const page = await signIn("gus.holm@example.org");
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

  async "a ticket is resold, marked for the next buyer, and bought"() {
    const event = await createEvent({ name: "Faust", about: { starts_at: inDays(30), after_sale: { resale: { kept: 500 } } } });
    const [cleo, dan] = [await signIn("cleo.holm@example.org"), await signIn("dan.holm@example.org")];
    await buy(cleo, event, 5);
    const start = performance.now();
    [cleo.taps, dan.taps] = [0, 0];
    await cleo.getByRole("link", { name: /^Resell/ }).click();
    await press(cleo, /^List .* \(you get €47.50\)$/);
    await cleo.getByText("Your listing is live. Each ticket stays valid until").waitFor();
    await take(dan, event, [5]);
    await dan.getByText("This order includes resale tickets").waitFor();
    await press(dan, "Pay €50");
    await heading(dan, "Your tickets are confirmed");
    const [seconds, taps] = [(performance.now() - start) / 1000, cleo.taps + dan.taps];
    console.log(`     resold and bought with ${taps} taps: ${seconds.toFixed(1)} s, and ${Math.round(seconds + taps * TAP_S)} s at a person's pace`);
    assert.ok(taps <= 2 * TAPS_MAX);
    assert.match(await mail("cleo.holm@example.org", /^Tickets resold/), /Stalls, Row 1, Seat 5.*€47\.50/s);
    assert.match(await mail("dan.holm@example.org", /Faust/), /Stalls, Row 1, Seat 5/);
  },

  async "the map of a hall marks a resale seat"() {
    const { chart_id: chart } = await (await fetch(`${shop}/api/v1/events/${config.theatre}`)).json();
    const { categories } = await (await fetch(`${shop}/api/v1/charts/${chart}`)).json();
    const event = await createEvent({
      sections: undefined, chart, prices: Object.fromEntries(categories.map(({ key }) => [key, 5_000])),
      about: { starts_at: inDays(30), after_sale: { resale: { kept: 0 } } },
    });
    const page = await signIn("eva.holm@example.org");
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
    const page = await signIn("finn.holm@example.org");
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

    const { slug } = await (await page.request.get(`/api/v1/events/${second}`)).json();
    // The list of events is a second old at most.
    do await page.goto(`/e/${first}`);
    while (!(await page.locator(`main a[href="/e/${slug}"]`).count()));
    await take(page, second, [1]);
    await press(page, "Use my credit of €45");
    await page.getByText("Your credit covers €45.").waitFor();
    await look(page, "checkout with credit");
    await press(page, "Pay €5");
    await heading(page, "Your tickets are confirmed");
    await page.getByText("€45 was paid with credit.").waitFor();
  },
};
