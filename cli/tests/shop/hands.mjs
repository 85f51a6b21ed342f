// What happens with tickets after the sale: a friend gets one, the box office gives the buyer another seat, and money goes back.

import assert from "node:assert/strict";
import { PHONE, config, createEvent, heading, orderOf, organizer, press, reserve, signInByMail, visitor } from "./browser.mjs";
import { check, keepPicture } from "./pages.mjs";

const DAY_MS = 86_400_000;

async function signIn(email) {
  const page = await visitor(null, PHONE);
  await page.goto("/signin");
  await signInByMail(page, email);
  return page;
}

async function look(page, name) {
  await check(page, name);
  await keepPicture(page, name.replaceAll(" ", "-"));
}

const codes = (page) => page.locator(".qr").count();

export const checks = {
  async "a friend gets a ticket, its buyer another seat, and then the money"() {
    const event = await createEvent({
      name: "Nosferatu",
      sections: [
        { name: "Stalls", rows: 4, seats_per_row: 10, price: 5_000 },
        { name: "Box", rows: 1, seats_per_row: 4, price: 8_000 },
      ],
      about: {
        starts_at: new Date(Date.now() + 30 * DAY_MS).toISOString(),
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

    await ann.getByRole("link", { name: "Transfer tickets" }).click();
    await heading(ann, "Transfer tickets");
    await look(ann, "pass on");
    await ann.getByRole("checkbox", { name: /Seat 4/ }).check();
    await ann.getByLabel("Recipient email address").fill("ben@example.org");
    await ann.getByLabel("Message (optional)").fill("See you in the foyer!");
    await press(ann, "Send tickets");
    await ann.getByText("Sent to ben@example.org, expires").waitFor();
    await look(ann, "passed on");

    const ben = await signIn("ben@example.org");
    await ben.goto("/my");
    await ben.getByRole("link", { name: "Tickets for you" }).click();
    await ben.getByText("ann@example.org sent you a ticket.").waitFor();
    await look(ben, "tickets for you");
    await press(ben, "Accept");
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

  async "whoever gives tickets away or sells them reads what became of each, and is offered only what is possible"() {
    const event = await createEvent({
      name: "Faust",
      spread: 1,
      sections: [{ name: "Stalls", rows: 1, seats_per_row: 3, price: 4_000 }],
      about: {
        starts_at: new Date(Date.now() + 30 * DAY_MS).toISOString(),
        after_sale: { returns: { kept: 1_000 }, resale: { kept: 0 } },
      },
    });
    const take = async (page, ...seats) => {
      await page.goto(`/e/${event}/seats`);
      await page.locator("summary", { hasText: "Stalls" }).click();
      for (const seat of seats) await page.getByLabel(`Stalls, Row 1, Seat ${seat}, €40`).check({ force: true });
      await press(page, "Reserve seats");
      await heading(page, "Checkout");
    };
    const [ann, cleo, guest] = [await signIn("ann.berg@example.org"), await signIn("cleo.berg@example.org"), await visitor(null, PHONE)];
    await take(ann, 2, 1);
    await press(ann, "Pay €80");
    await heading(ann, "Your tickets are confirmed");
    const order = orderOf(ann);

    await guest.goto(`/e/${event}/seats`);
    assert.equal(await guest.locator("[name=count]").count(), 1, "one seat is free");
    await take(cleo, 3);
    await guest.goto(`/e/${event}`);
    await guest.getByText("No seats available right now").waitFor();
    await look(guest, "no free seat");
    assert.equal(await guest.getByText("To return a ticket, contact").count(), 0, "people return them on their own");
    await cleo.goto(`/e/${event}`);
    await cleo.getByRole("link", { name: "View your reserved seats" }).click();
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

    await take(cleo, 2);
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
    await dan.reload();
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
};
