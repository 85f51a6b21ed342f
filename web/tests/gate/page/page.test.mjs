// Goal: a steward can admit people with nothing but the page, and each scan is counted once, whatever the network does.
// Method: Chromium with a camera that sees real codes, and a server that keeps the contract.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { afterEach, beforeEach, test } from "node:test";
import { onGermanKeyboard, typeAsScanner } from "./keyboard.mjs";
import { MockServer } from "./mock-server.mjs";
import { openPhone, picture, seatIs, until } from "./phone.mjs";

let server;
beforeEach(async () => (server = await new MockServer().start()));
afterEach(() => server.stop());

test("the camera admits a ticket once and refuses it the second time", async (t) => {
  const ticket = server.sell({ seat: "F 12", name: "Ann Example", type: "Reduced" });
  const phone = await openPhone({ scenes: [[server.codeOf(ticket), 2], [null, 3]] });
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  assert.equal(new URL(page.url()).hash, "");
  await seatIs(page, "green", "F 12");
  await picture(page, "green");
  await page.locator("body[data-tone=red]").waitFor();
  assert.match(await page.locator("#reason").innerText(), /Already scanned here \d s ago/);
  await picture(page, "red");
  assert.equal(await page.locator(".notice").count(), 0);
  assert.deepEqual(phone.faults, []);
});

test("scans without a connection survive a reload and are delivered exactly once", async (t) => {
  const seats = Array.from({ length: 6 }, (_, i) => server.sell({ seat: `G ${i + 1}`, name: "Ben Example", seatNumber: i }));
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  await page.getByText(/Loaded \d\d:\d\d, 6 tickets/).waitFor();
  await page.evaluate(() => navigator.serviceWorker.ready);

  await typeAsScanner(page, server.codeOf(seats[0]));
  await seatIs(page, "green", "G 1");
  await typeAsScanner(page, server.codeOf(seats[1]), onGermanKeyboard);
  await seatIs(page, "green", "G 2");

  await server.stop();
  await typeAsScanner(page, server.codeOf(seats[2]));
  await seatIs(page, "green", "G 3");
  await page.reload();
  await page.getByText("No sync with other doors", { exact: true }).waitFor();
  await picture(page, "offline");
  await typeAsScanner(page, server.codeOf(seats[3]));
  await seatIs(page, "green", "G 4");
  await typeAsScanner(page, server.codeOf(seats[2]));
  await seatIs(page, "red", "G 3");

  await server.start();
  await until(() => [2, 3].every((i) => seats[i].used), "the scans arrive");
  const counted = server.book.changes.filter(([, change]) => change === "used").length;
  assert.equal(counted, 4);
  await page.getByText("No sync with other doors", { exact: true }).waitFor({ state: "hidden" });
  assert.match(await page.locator("#people").innerText(), /^4 inside$/);
  assert.deepEqual(phone.faults, []);
});

test("what only this phone knows is stored before the steward sees green or \"Undone\"", async (t) => {
  const ticket = server.sell({ seat: "G 7" });
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  await server.stop();
  await page.evaluate(() => {
    const { transaction } = IDBDatabase.prototype;
    window.steps = [];
    IDBDatabase.prototype.transaction = function (stores, ...rest) {
      const begun = transaction.call(this, stores, ...rest);
      if (stores.includes("outbox")) begun.addEventListener("complete", () => window.steps.push("stored"));
      return begun;
    };
    new MutationObserver(() => window.steps.push("shown")).observe(document.querySelector("#seat"), { childList: true });
  });
  await typeAsScanner(page, server.codeOf(ticket));
  await page.waitForFunction(() => window.steps.length >= 2);
  assert.deepEqual(await page.evaluate(() => window.steps), ["stored", "shown"]);

  await page.evaluate(() => {
    window.steps = [];
    const status = document.querySelector("#status");
    new MutationObserver(() => status.textContent.startsWith("Undone") && window.steps.push("shown")).observe(status, { childList: true });
    // On a slow machine, the green screen can be gone before a real tap.
    Object.assign(document.querySelector("#action"), { disabled: false }).click();
  });
  await page.waitForFunction(() => window.steps.includes("shown"));
  assert.equal(await page.evaluate(() => window.steps[0]), "stored");
});

const PAGE = new URL("../../../assets/gate/", import.meta.url);

test("the phone keeps every file of the page", () => {
  const kept = readFileSync(new URL("service-worker.js", PAGE), "utf8").match(/(?<="\/gate\/)[^"]+/g);
  const served = readdirSync(PAGE).filter((name) => !["index.html", "service-worker.js"].includes(name));
  assert.deepEqual(kept.sort(), [...served, "archivo-latin.woff2", "archivo-latin-ext.woff2"].sort());
});

test("after an upgrade of the server, the next start has all new files", async (t) => {
  const phone = await openPhone();
  t.after(phone.close);
  const { page } = phone;
  await phone.pair(server);
  await page.reload();
  const texts = readFileSync(new URL("texts.js", PAGE), "utf8");
  server.upgraded.set("texts.js", texts.replace('"Recent scans"', '"Last 10"'));
  await page.reload();
  await page.getByRole("button", { name: "Recent scans" }).waitFor();
  await page.evaluate(() => navigator.serviceWorker.controller.postMessage("refresh"));
  await until(async () => {
    await page.reload();
    return (await page.getByRole("button", { name: /Recent scans|Last 10/ }).innerText()).includes("Last 10");
  }, "the new text is there");
  assert.deepEqual(phone.faults, []);
});
