// Goal: a phone without a connection opens and closes its door as the server does.
// Method: examples that the tests of the relay read as well, and a phone whose event is changed.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { areaOf, dayAt, decide, refusal } from "../../../assets/gate/decision.js";
import { TicketList } from "../../../assets/gate/ticket-list.js";
import { typeAsScanner } from "./keyboard.mjs";
import { MockServer } from "./mock-server.mjs";
import { openPhone, picture, seatIs, until } from "./phone.mjs";
import { hashOf, typedCode } from "./tickets.mjs";

const { event, cases, festival, festival_cases: festivalCases } = JSON.parse(readFileSync(new URL("door-rules.json", import.meta.url)));

test("doors decide as in the examples", () => {
  for (const { event: own = event, door, parts, now, answer } of [...cases, ...festivalCases.map((it) => ({ event: festival, ...it }))]) {
    const found = refusal({ ...own, door }, parts, areaOf(own, parts[0]), Date.parse(now)) ?? { result: "admitted" };
    assert.deepEqual(found, answer, `${door}, ${parts}, ${now}`);
  }
});

test("people who leave are never refused, and whoever is in already is not sent to another door", () => {
  const code = { signed: null, event: null };
  const early = { ...event, event_id: "0b3f2a44-9c1e-4a55-8d21-5ad0c3c0ffee", door: "Door 1" };
  const at = (kind, state) => decide({ code, kind, isSigned: false, isListed: true, state, parts: ["Stalls"] }, early, Date.parse("2026-12-22T12:00:00Z")).result;
  assert.equal(at("entry", {}), "too_early");
  assert.equal(at("exit", {}), "left");
  assert.equal(at("entry", { void: true }), "void");
  assert.equal(at("entry", { used: { door: "Door 2", at: 1 } }), "already_in");
});

const HOUR_MS = 3_600_000;
const inHours = (hours) => new Date(Date.now() + hours * HOUR_MS).toISOString();

let server;
before(async () => (server = await new MockServer({ doors_at: inHours(1) }).start()));
after(() => server.stop());

test("a ticket that is tried before the doors open stays unused, with and without a connection", async (t) => {
  const [first, second] = ["F 12", "F 13"].map((seat, seatNumber) => server.sell({ seat, name: "Ann Example", seatNumber }));
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  await typeAsScanner(page, server.codeOf(first));
  await seatIs(page, "amber", "F 12");
  await page.getByRole("heading", { name: "Too early" }).waitFor();
  assert.match(await page.locator("#reason").innerText(), /^This door opens at \d\d:\d\d( on .+)?\.$/);
  await picture(page, "too-early");
  assert.ok(!first.used);
  await page.getByRole("button", { name: "Admit anyway" }).click();
  await seatIs(page, "green", "F 12");
  await until(() => first.used, "the entry arrives");

  await server.stop();
  await typeAsScanner(page, server.codeOf(second));
  await seatIs(page, "amber", "F 13");
  await page.getByRole("heading", { name: "Too early" }).waitFor();
  await server.start();

  // The organizer opens the door now, and the phone hears of it.
  await page.getByText("No sync with other doors", { exact: true }).waitFor({ state: "hidden" });
  const [door, ...others] = server.book.event.doors;
  const isNew = async (response) => response.url().endsWith("/gate/event") && (await response.json()).version === 2;
  const loaded = page.waitForResponse(isNew);
  server.change({ doors: [{ ...door, from: inHours(-1) }, ...others] });
  await loaded;
  await page.waitForRequest((request) => request.url().includes("/gate/changes"));
  assert.ok(!second.used);
  await server.stop();
  await typeAsScanner(page, server.codeOf(second));
  await seatIs(page, "green", "F 13");
  await server.start();
  await until(() => second.used, "the entry arrives");
  assert.deepEqual(phone.faults, []);
});

test("a phone whose clock is a day off opens its door by the server's clock", async (t) => {
  const day = 24;
  const other = await new MockServer({ doors_at: inHours(day - 1) }).start();
  t.after(() => other.stop());
  other.clockOffsetMs = day * HOUR_MS;
  const ticket = other.sell({ seat: "G 1" });
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(other);
  await page.getByText("The clock on this phone is off by 1,440 minutes.").waitFor();
  await other.stop();
  await typeAsScanner(page, other.codeOf(ticket));
  await seatIs(page, "green", "G 1");
  await other.start();
  await until(() => ticket.used, "the entry arrives");
  assert.ok(Math.abs(Date.parse(ticket.used.at) - Date.now() - day * HOUR_MS) < HOUR_MS);
  assert.deepEqual(phone.faults, []);
});

test("without a connection, a pass admits once on each of three days, and an extra on none", async (t) => {
  const [friday, saturday, sunday] = festival.days.map((day) => Date.parse(day.starts_at));
  const shop = await new MockServer(festival).start();
  t.after(() => shop.stop());
  shop.clockOffsetMs = friday + HOUR_MS - Date.now();
  const sell = (name) => shop.sell({ section: festival.sections.indexOf(name), name: "Ann Example" });
  const [pass, single, parking] = ["Weekend – Late", "Saturday", "Parking"].map(sell);
  const phone = await openPhone({ options: { viewport: { width: 320, height: 568 } } });
  t.after(phone.close);
  const { page } = phone;
  await page.clock.setSystemTime(friday + HOUR_MS);
  await phone.pair(shop, "Main");
  await shop.stop();
  const answer = async (code, tone, word, reason) => {
    await typeAsScanner(page, code);
    await page.locator(`body[data-tone=${tone}] #answer`, { hasText: reason }).getByRole("heading", { name: word }).waitFor();
  };
  const goTo = async (at) => {
    await page.clock.setSystemTime(at);
    await page.reload();
    await page.locator("#scan").waitFor();
  };

  await answer(shop.codeOf(pass), "green", "Valid", "Weekend");
  await answer(typedCode(parking), "red", "Stop", "Parking is not an admission ticket. It is checked at Car park.");
  await picture(page, "no-admission");
  await answer(typedCode(single), "red", "Wrong day", "Valid on: Saturday.");
  await picture(page, "wrong-day");
  await goTo(friday + 15 * HOUR_MS);
  await answer(typedCode(pass), "red", "Stop", /Already scanned at \d\d:\d\d, Main/);

  await goTo(saturday);
  await answer(shop.codeOf(pass), "green", "Valid", "Weekend");
  await answer(shop.codeOf(single), "green", "Valid", "Saturday");
  await answer(typedCode(pass), "red", "Stop", "Already scanned");
  assert.equal(await page.locator("#people").innerText(), "2 inside");

  await goTo(sunday);
  await answer(shop.codeOf(pass), "green", "Valid", "Weekend");
  await answer(shop.codeOf(single), "red", "Wrong day", "Valid on: Saturday.");
  shop.clockOffsetMs = sunday - Date.now();
  await shop.start();
  await until(() => shop.received.length >= 4, "the entries arrive");
  const entries = shop.received.filter(({ kind }) => kind === "entry");
  assert.deepEqual(entries.map(({ at }) => at.slice(0, 10)), ["2027-07-02", "2027-07-03", "2027-07-03", "2027-07-04"]);
  assert.deepEqual(phone.faults, []);
});

test("an entry that is undone later frees only its own day", () => {
  const [friday, saturday] = festival.days.map((day) => Date.parse(day.starts_at));
  const list = new TicketList();
  const isUsed = () => [friday, saturday].map((at) => Boolean(list.stateOn("hash", dayAt(festival, at)).used));
  list.apply(["hash", "sold", null, null, null, 1]);
  list.apply(["hash", "used", "Main", saturday / 1000]);
  assert.deepEqual(isUsed(), [false, true]);
  list.apply(["hash", "used", "Passes", friday / 1000]);
  assert.deepEqual(isUsed(), [true, true]);
  list.apply(["hash", "valid", "Passes", friday / 1000]);
  assert.deepEqual(isUsed(), [false, true]);
  assert.equal(list.sectionOf("hash"), 1);
});

test("a phone without a connection knows an unpaid ticket, also after a reload", async (t) => {
  const shop = await new MockServer().start();
  t.after(() => shop.stop());
  const ticket = shop.sell({ seat: "F 12", name: "Ann Example", seatNumber: 1 });
  shop.unpaid = [hashOf(ticket).toString("base64url")];
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  const polled = () => page.waitForRequest((request) => request.url().includes("/gate/changes"));
  await phone.pair(shop);
  await polled();
  await polled();
  await page.route("**/api/**", (route) => route.abort());
  await page.reload();
  await page.getByText("No sync with other doors", { exact: true }).waitFor();
  await typeAsScanner(page, shop.codeOf(ticket));
  await seatIs(page, "amber", "F 12");
  await page.getByRole("heading", { name: "Unpaid" }).waitFor();
  await picture(page, "unpaid");
  await page.getByRole("button", { name: "Admit anyway" }).click();
  await seatIs(page, "green", "F 12");
});
