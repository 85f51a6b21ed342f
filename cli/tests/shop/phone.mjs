// What a phone keeps of its owner's tickets, without a connection and without the shop.

import assert from "node:assert/strict";
import { PHONE, ask, config, heading, press, reserve, signInByMail, visitor } from "./browser.mjs";

const saved = (page) => page.getByText("Available offline").waitFor();
const codes = (page) => page.locator(".qr").evaluateAll((all) => all.map((code) => code.innerHTML));
const stores = (page, prefix) => page.evaluate(async (start) => (await caches.keys()).filter((name) => name.startsWith(start)), prefix);

/** Polls an asynchronous condition. `waitForFunction` takes any promise for true, and `evaluate` has no timeout. */
async function until(condition) {
  const deadline = Date.now() + 60_000;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `never true: ${condition}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Buys two tickets, and waits until the phone keeps them. Returns their codes. */
async function buy(page, event) {
  await reserve(page, event);
  await press(page, "Pay €136");
  await heading(page, "Your tickets are confirmed");
  await saved(page);
  return codes(page);
}

/** Opens the tickets from the list, as somebody at the entrance does. */
async function openKept(page) {
  await page.goto("/my");
  await page.getByText("Later changes are not shown").waitFor();
  await page.getByRole("link", { name: "Show tickets" }).click();
  await page.getByText("Later changes are not shown").waitFor();
  return codes(page);
}

async function signIn(page, email) {
  await page.goto("/signin");
  await signInByMail(page, email);
}

export const checks = {
  async "tickets open without a connection, and nothing about money does"() {
    const page = await visitor("underground", PHONE);
    const bought = await buy(page);
    assert.equal(bought.length, 2);
    await reserve(page);
    const unpaid = page.url();
    await page.goto("/my");
    await page.getByRole("link", { name: "Continue to payment" }).waitFor();
    await saved(page);
    await page.context().setOffline(true);
    assert.deepEqual(await openKept(page), bought);
    for (const path of ["/my", page.url()]) {
      await page.goto(path);
      assert.doesNotMatch(await page.locator("body").innerText(), /€|payment|PDF/);
    }
    // The font and the colours are kept as well.
    assert.equal(await page.evaluate(() => document.fonts.check("17px Archivo") && document.styleSheets.length), 2);
    for (const path of ["/", unpaid, `/e/${config.play}`, `/e/${config.play}/seats`]) await assert.rejects(page.goto(path), path);
    await page.context().setOffline(false);
    await page.goto("/my");
    await page.getByRole("link", { name: "Continue to payment" }).waitFor();
    assert.equal(await page.getByText("Later changes are not shown").count(), 0);
  },

  async "a code that changes goes on changing without a connection"() {
    const page = await visitor("copied", PHONE);
    await buy(page, config.changing);
    await page.context().setOffline(true);
    await openKept(page);
    const typed = page.locator(".short-code").first();
    const before = await typed.innerText();
    assert.match(before, /^([0-9A-Z]{4}-){4}\d{6}$/);
    await page.waitForFunction((text) => document.querySelector(".short-code").textContent !== text, before, { timeout: 60_000 });
  },

  async "the code is on the first screen, on white in the dark too, and the screen stays on"() {
    const page = await visitor("evening", { ...PHONE, colorScheme: "dark" });
    await page.addInitScript(() => {
      navigator.wakeLock.request = async (kind) => {
        document.documentElement.dataset.lock = kind;
      };
    });
    await buy(page);
    await page.locator("[data-lock=screen]").waitFor();
    const code = page.locator(".code").first();
    const { y, height } = await code.boundingBox();
    assert.ok(y + height < 844, `the code ends at ${y + height}`);
    assert.equal(await code.evaluate((element) => getComputedStyle(element).backgroundColor), "rgb(255, 255, 255)");
  },

  async "signing out deletes the kept tickets, and leaves the door's page alone"() {
    const page = await visitor(null, PHONE);
    await page.goto("/gate");
    await until(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state === "activated"));
    const door = await stores(page, "usher-gate-");
    await signIn(page, "gone@example.org");
    await buy(page);
    assert.equal((await stores(page, "usher-tickets-")).length, 1);
    await page.goto("/account");
    await page.getByRole("button", { name: "Sign out", exact: true }).click();
    await page.getByRole("link", { name: "Sign in" }).waitFor();
    await until(async () => (await stores(page, "usher-tickets-")).length === 0);
    assert.deepEqual(await stores(page, "usher-gate-"), door);
    await page.context().setOffline(true);
    await assert.rejects(page.goto("/my"));
    const steward = await page.context().newPage();
    await steward.goto("/gate");
    await steward.locator("main :visible").first().waitFor();
  },

  async "whoever signs in next does not find the tickets of the person before"() {
    const page = await visitor("before", PHONE);
    await buy(page);
    const [before] = await stores(page, "usher-tickets-");
    const next = await visitor("next", PHONE);
    await page.context().addCookies(await next.context().cookies());
    await page.goto("/");
    await until(async () => (await stores(page, before)).length === 0);
    await page.context().setOffline(true);
    await assert.rejects(page.goto("/my"));
  },

  // The last one: it ends a node.
  async "tickets open after the server has ended"() {
    const page = await visitor("late", PHONE);
    const bought = await buy(page);
    await ask({ kill_node: 0 });
    assert.deepEqual(await openKept(page), bought);
  },
};
