// Goal: everything that a steward can do beside scanning works, and each view is accessible.
// Method: as in page.test.mjs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { typeAsScanner } from "./keyboard.mjs";
import { MockServer } from "./mock-server.mjs";
import { openPhone, packages, picture, seatIs, until } from "./phone.mjs";
import { tokenCode, typedCode } from "./tickets.mjs";

const AXE = readFileSync(packages.resolve("axe-core/axe.min.js"), "utf8");
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

let server;
before(async () => (server = await new MockServer({ re_entry: true, special_ticket_types: ["Reduced"], has_imported_tickets: true }).start()));
after(() => server.stop());

async function isAccessible(page) {
  await page.evaluate(AXE);
  const { violations, passes } = await page.evaluate((rules) => window.axe.run({ runOnly: rules }), RULES);
  assert.ok(passes.length > 0);
  assert.deepEqual(violations.map(({ id, nodes }) => [id, nodes.map(({ target }) => target)]), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "no sideways scrolling");
}

test("a phone without a setup code asks for one, and scans it", async (t) => {
  const phone = await openPhone({ scenes: [[`${server.origin}/gate#${server.newSetupCode()}`, 1]] });
  t.after(phone.close);
  const { page } = phone;
  await page.goto(`${server.origin}/gate`);
  await page.getByText("Ask the organizer for a setup code.").waitFor();
  await isAccessible(page);
  await page.getByLabel("Setup code or its link").fill("wrong");
  await page.getByRole("button", { name: "Use this code" }).click();
  await page.getByText("This is not a setup code.").waitFor();
  await page.getByRole("button", { name: "Scan the setup code" }).click();
  await page.getByText(/Loaded .* tickets/).waitFor();
  // The same code as a link of another phone.
  const other = await openPhone();
  t.after(other.close);
  const [used] = server.setupCodes.keys();
  await other.page.goto(`${server.origin}/gate#${used}`);
  await other.page.getByText("Another phone has used this setup code.").waitFor();
  // On the phone that has used it, the link opens the page.
  await page.goto("about:blank");
  await page.goto(`${server.origin}/gate#${used}`);
  await page.locator("#status", { hasText: /Loaded .* tickets|Tap anywhere/ }).waitFor();
  assert.deepEqual([...phone.faults, ...other.faults], []);
});

test("people leave and come back, codes are typed, and old codes are read", async (t) => {
  const ticket = server.sell({ seat: "F 12", name: "<b>Ann</b>", type: "Reduced" });
  const old = server.sell({ seat: "F 13", type: "Full price", seatNumber: 13 });
  const phone = await openPhone({ options: { viewport: { width: 320, height: 640 } } });
  t.after(phone.close);
  const { page } = phone;
  // As on an iPhone: no detector, an audio session, and a wake lock only during a tap.
  await page.addInitScript(() => {
    delete window.BarcodeDetector;
    navigator.audioSession = { type: "auto" };
    navigator.wakeLock.request = async () => {
      if (window.event?.type !== "click") throw new DOMException("", "NotAllowedError");
      return (window.lock = { released: false });
    };
  });
  await phone.pair(server);
  await page.getByText("need a hand scanner").waitFor();
  await page.evaluate(() => {
    window.lock.released = true;
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await isAccessible(page);
  await picture(page, "iphone");
  await page.getByRole("button", { name: "Keep the screen on" }).click();
  assert.deepEqual(await page.evaluate(() => [window.lock.released, navigator.audioSession.type]), [false, "playback"]);

  await page.getByRole("button", { name: "Enter code" }).click();
  await isAccessible(page);
  await page.keyboard.type(typedCode(ticket).toLowerCase().replaceAll("-", " "));
  await page.keyboard.press("Enter");
  await seatIs(page, "green", "F 12");
  await page.locator("#special-type", { hasText: "Reduced" }).waitFor();
  await picture(page, "reduced");
  assert.match(await page.locator("#holder").innerText(), /<b>Ann<\/b>/);
  await isAccessible(page);

  await page.locator("body[data-view=scan]").waitFor();
  await page.getByRole("button", { name: "Out", exact: true }).click();
  await typeAsScanner(page, server.codeOf(ticket));
  await page.getByRole("heading", { name: "Goodbye" }).waitFor();
  // Somebody who looks up for a moment sees that this is the exit.
  assert.equal(await page.locator("body").getAttribute("data-tone"), "blue");
  await isAccessible(page);
  assert.ok(ticket.hasLeft);
  await typeAsScanner(page, server.codeOf(ticket));
  await page.getByText("This ticket is not checked in. The scanner is in exit mode.", { exact: true }).waitFor();
  await isAccessible(page);
  await page.getByRole("button", { name: "Back to camera" }).click();
  await page.getByRole("button", { name: "In", exact: true }).click();
  await typeAsScanner(page, server.codeOf(ticket));
  await seatIs(page, "green", "F 12");
  await typeAsScanner(page, tokenCode(old, server.book.event.event_id, server.book.key));
  await seatIs(page, "green", "F 13");
  assert.ok(await page.locator("#special-type").isHidden());
  await typeAsScanner(page, "https://example.org/menu");
  await page.getByText("This is not a ticket from Old Theatre.", { exact: true }).waitFor();
  await isAccessible(page);
  await page.getByRole("button", { name: "Back to camera" }).click();
  await page.getByRole("button", { name: "Recent scans" }).click();
  assert.equal(await page.locator("#recent li").count(), 6);
  await isAccessible(page);
  assert.deepEqual(phone.faults, []);
});

test("the browser's own detector is used where there is one, and a new setup link changes the door", async (t) => {
  const [near, far] = ["H 1", "H 2"].map((seat) => server.sell({ seat }));
  // The positions below are those in a picture of the usual size.
  const phone = await openPhone({ scenes: [[null, 1]] });
  t.after(phone.close);
  const { page } = phone;
  await page.addInitScript((texts) => {
    // The first code is at the edge of the picture.
    const boundingBox = (x) => ({ x, y: 200, width: 80, height: 80 });
    window.BarcodeDetector = class {
      static getSupportedFormats = async () => ["qr_code", "code_128", "ean_13", "pdf417", "aztec", "unknown"];
      constructor({ formats }) {
        window.formats = formats;
      }
      detect = async () => texts.map((rawValue, i) => ({ rawValue, boundingBox: boundingBox(i * 280) }));
    };
  }, [server.codeOf(far), server.codeOf(near)]);
  await phone.pair(server);
  await seatIs(page, "green", "H 1");
  await seatIs(page, "green", "H 2");
  assert.deepEqual(await page.evaluate(() => window.formats), ["qr_code", "code_128", "ean_13", "pdf417", "aztec"]);
  assert.equal(await page.locator("#notice-barcodes").count(), 0);
  assert.ok(Date.parse(near.used.at) < Date.parse(far.used.at));
  await page.evaluate((code) => (location.hash = code), server.newSetupCode("Door 4"));
  await page.locator("#door", { hasText: "Door 4" }).waitFor();
  assert.equal(new URL(page.url()).hash, "");
  assert.deepEqual(phone.faults, []);
});

test("somebody without a ticket at hand is found by name", async (t) => {
  for (const [seatNumber, seat] of ["R 7", "R 8"].entries()) server.sell({ seat, name: "Rui Duarte", seatNumber });
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  await page.getByRole("button", { name: "Find a ticket" }).click();
  await page.getByText("At least 2 characters").waitFor();
  await page.keyboard.type("duar");
  await page.getByText("2 tickets", { exact: true }).waitFor();
  await isAccessible(page);
  await picture(page, "search");
  await page.getByRole("button", { name: "Admit: R 7" }).click();
  await seatIs(page, "green", "R 7");
  await page.locator("body[data-view=scan]").waitFor();
  await page.getByRole("button", { name: "Find a ticket" }).click();
  await page.keyboard.type("duar");
  await page.getByText(/Checked in \d/).waitFor();
  assert.equal(await page.getByRole("button", { name: /Admit/ }).count(), 1);
  // Somebody has gone for a smoke without a phone.
  server.book.tickets.find(({ seat }) => seat === "R 7").hasLeft = true;
  await page.keyboard.press("Enter");
  await page.getByText("Checked out", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Admit: R 7" }).waitFor();
  // The connection fails between the search and the admission.
  await server.stop();
  await page.getByRole("button", { name: "Admit: R 8" }).click();
  await seatIs(page, "green", "R 8");
  await page.getByRole("button", { name: "Find a ticket" }).click();
  await page.getByText("Search is not available offline.").waitFor();
  await server.start();
  await until(() => server.book.tickets.find(({ seat }) => seat === "R 8").used, "the scan arrives");
  assert.deepEqual(phone.faults, []);
});

test("a phone that has missed too much loads the list again", async (t) => {
  const phone = await openPhone();
  t.after(phone.close);
  await phone.pair(server);
  const before = server.book.tickets.length;
  server.book.changes = [];
  server.sell({ seat: "Z 1" });
  await phone.page.getByText(new RegExp(`, ${before + 1} tickets`)).waitFor();
  assert.deepEqual(phone.faults, []);
});
