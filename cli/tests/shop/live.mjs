// An organizer watches a sale while people buy, and other websites say what is on sale.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import {
  allow, config, createEvent, find, foreign, heading, newestCode, organize, organizer, press, reserveByApi, visitor, visitorsState,
} from "./browser.mjs";
import { check, keepPicture } from "./pages.mjs";

const HOUR_MS = 3_600_000;

/** A website with this text in its page, which is forbidden everything but its own files at `/strict`. */
async function website(text) {
  const server = createServer((request, response) => {
    const strict = request.url === "/strict" && { "content-security-policy": "default-src 'self'" };
    response.writeHead(200, { "content-type": "text/html; charset=utf-8", ...strict });
    response.end(`<!doctype html><title>Village hall</title><body><p>Come and see: ${text}</p>`);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const address = `http://127.0.0.1:${server.address().port}`;
  allow(address);
  return { address, close: () => server.close() };
}

/** The line that organizers copy from a page. */
async function snippet(page, path) {
  await page.goto(path);
  for (const fold of await page.locator("summary").all()) await fold.click();
  return page.getByLabel("HTML").inputValue();
}

export const checks = {
  async "an organizer sees every sale within a second, and the hall fills"() {
    const page = await organizer();
    await page.goto(`/organizer/events/${config.theatre}/live`);
    await heading(page, "0 sold");
    await page.getByText("Seat map", { exact: true }).click();
    const hall = page.locator("[data-filled]");
    await hall.waitFor();
    const drawn = () => hall.locator("canvas").evaluate((canvas) => canvas.toDataURL());
    const empty = await drawn();
    for (const [colorScheme, width, height] of [["light", 390, 844], ["dark", 390, 844], ["light", 1280, 900], ["dark", 1280, 900]]) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height });
      await check(page, `live sale, ${width} px, ${colorScheme}`);
    }
    await page.emulateMedia({ colorScheme: "light" });
    await page.evaluate(() => Object.assign(window, { isSamePage: true }));
    const buy = async (name) => {
      const buyer = await visitor(name);
      await buyer.goto(`/e/${config.theatre}/seats`);
      await find(buyer);
      await press(buyer, /^Pay €/);
      await heading(buyer, "Your tickets are confirmed");
    };
    await buy("watched-buyer");
    await heading(page, "2 sold");
    assert.ok(await page.evaluate(() => window.isSamePage), "the page was not loaded again");
    await page.waitForFunction(
      ([before]) => document.querySelector("[data-filled] canvas").toDataURL() !== before, [empty],
    );

    await page.setViewportSize({ width: 160, height: 500 });
    await page.getByText("Sales by day").click();
    const table = page.locator("[data-live=days]");
    await table.evaluate((it) => it.scrollTo(10, 0));
    assert.ok(await table.evaluate((it) => it.scrollLeft), "the table is wider than the page");
    // The browser scrolls the page itself when the figures above the table need another line.
    const state = async () => ({ ...(await visitorsState(page)), scrolled: await table.evaluate((it) => it.scrollLeft) });
    const before = await state();
    await buy("second-buyer");
    await table.getByText("€272").waitFor();
    assert.deepEqual(await state(), before);

    await press(page, "Pause the sale");
    await page.getByRole("button", { name: "Resume the sale" }).click();
    await page.getByRole("button", { name: "Pause the sale" }).waitFor();
  },

  async "the live page of a tour keeps a typed rate and message while people buy, and fits the smallest phone"() {
    const event = await createEvent({});
    const cancel = await reserveByApi("early", event, ["Stalls-1-1"]);
    await organize("POST", `/${event}/phases`, { name: "Presale", opens_at: new Date().toISOString(), admit_per_minute: 600 });
    const post = (text) => organize("PATCH", `/${event}/queue/message`, { text, whole_tour: true });
    await post("An earlier message");
    const page = await organizer("olga", { viewport: { width: 320, height: 640 } });
    await page.goto(`/organizer/events/${event}/tour`);
    await page.getByText("199 available, 1 reserved.").waitFor();
    await page.getByLabel("People admitted per minute").fill("45");
    await page.getByLabel("Message to everyone in the queue").fill("The stalls");
    await page.getByLabel("Message to everyone in the queue").blur();
    const before = await visitorsState(page);
    await organize("PATCH", `/${event}/phases/1`, { admit_per_minute: 500 });
    await post("A colleague's message");
    await cancel();
    await page.getByText("200 available, 0 reserved.").waitFor();
    await page.getByText("A colleague's message").waitFor();
    assert.deepEqual(await visitorsState(page), before);
    await check(page, "the tour");
    await page.emulateMedia({ colorScheme: "dark" });
    await check(page, "the tour in the dark");

    await Promise.all([page.waitForEvent("load"), press(page, "Apply")]);
    assert.equal(await page.getByLabel("Message to everyone in the queue").inputValue(), "The stalls");
    const { y } = await page.getByRole("button", { name: "Apply" }).boundingBox();
    assert.ok(y >= 0 && y < 640, "the page returns to the controls");
  },

  async "another website has a button that knows when the sale begins, and a list of events"() {
    const opens = new Date(Date.now() + HOUR_MS);
    const event = await createEvent({ name: "Later <b>tonight</b>", opens_at: opens.toISOString() });
    await createEvent({ name: "Encore", opens_at: new Date(opens.getTime() + HOUR_MS).toISOString(), date_of: event });
    const page = await organizer("olga");
    const button = await snippet(page, `/organizer/events/${event}/website`);
    const list = await snippet(page, "/organizer");
    const site = await website(`${button} ${list}`);
    const guest = await visitor(null, { locale: "de-DE" });
    await guest.goto(site.address);
    const clock = new Intl.DateTimeFormat("de", { hour: "2-digit", minute: "2-digit", timeZone: "Europe/Berlin" }).format(opens);
    await guest.locator(".usher-state").getByText(new RegExp(`^ab .*${clock}$`)).waitFor();
    const item = guest.locator(".usher-events li").filter({ hasText: "Later <b>tonight</b>" });
    await item.getByText(clock).first().waitFor();
    await item.getByText("Weitere Termine (1)").click();
    await item.getByText("Encore").waitFor();
    const fonts = await guest.locator("p, p > a, .usher-events a").evaluateAll((all) => all.map((it) => getComputedStyle(it).fontFamily));
    assert.equal(new Set(fonts).size, 1, "the site's own font");
    assert.deepEqual(await guest.context().cookies(), []);

    // Where scripts of others are forbidden, the links work.
    await guest.goto(`${site.address}/strict`);
    assert.equal(await guest.locator(".usher-events").count(), 0);
    const refused = foreign.splice(0);
    assert.ok(refused.every((message) => message.includes("Security")), refused.join("\n"));
    await guest.getByRole("link", { name: "Tickets" }).first().click();
    await heading(guest, "Later <b>tonight</b>");
    site.close();
  },

  async "a large domain appears while the organizer types, and the person whom the draw moves can verify it"() {
    const event = await createEvent({ opens_at: new Date(Date.now() + HOUR_MS).toISOString(), queue: { admit_per_minute: 0 } });
    const phone = { viewport: { width: 320, height: 900 } };
    const domain = "a-company-with-a-very-long-name-and-no-end.example";
    const inspect = async (page, name) => {
      await check(page, name);
      await keepPicture(page, name);
    };
    const olga = await organizer("olga", phone);
    await olga.goto(`/organizer/events/${event}/live`);
    const field = olga.getByLabel("Another domain");
    await field.fill("school.exa");
    await field.blur();
    const people = [];
    for (let number = 0; number < 7; number++) {
      const page = await visitor(null, phone);
      await page.goto(`/signin?return_to=${encodeURIComponent(`/e/${event}/queue?join=1`)}`);
      await page.getByLabel("Email address").fill(`p${number}@${domain}`);
      await press(page, "Send me a code");
      await heading(page, "Check your email");
      await page.getByLabel("Sign-in code").fill(await newestCode());
      await press(page, "Sign in");
      await heading(page, "You are in the waiting room");
      people.push(page);
    }
    await olga.getByText("7 entries: 6 in the ordinary order, 1 at the back.").waitFor();
    assert.equal(await field.inputValue(), "school.exa");
    await field.fill("school.example");
    await press(olga, "Exempt this domain");
    await olga.getByText("school.example is exempt").waitFor();
    await inspect(olga, "groups-live");
    await inspect(people[0], "groups-calm");
    for (const page of people) {
      await page.reload();
      await page.getByText("only 6 of them get an ordinary place").waitFor();
    }
    await inspect(people[0], "groups-affected");

    await organize("PATCH", `/${event}/sale`, { action: "open" });
    const learns = (page) => page.getByText("The draw has put you at the back.").waitFor({ timeout: 120_000 }).then(() => page);
    const moved = await Promise.any(people.map(learns));
    await inspect(moved, "groups-moved");
    await olga.getByText("1 moved to the back.").waitFor();
    await moved.goto(`/e/${event}/draw`);
    await press(moved, "Check my place");
    await moved.getByText("The draw makes you number 7 of 7. Your entry was moved to the back.").waitFor();
    await moved.getByText(/Your line has the domain tag [0-9a-f]{8}, as when you joined/).waitFor();
    assert.equal(await moved.locator(".steps .bad").count(), 0);
    await inspect(moved, "groups-draw");
  },
};
