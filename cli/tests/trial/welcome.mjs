// Follows each link of the trial's welcome page to its goal. Usage: node welcome.mjs SHOP CHROMIUM

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { createRequire } from "node:module";
import { chromium } from "playwright-core";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
const SAMPLES_MS_MAX = 600_000;
const FORMS = ["/try/seats", "/try/queue", "/try/office", "/try/pair"];

const shop = new URL(process.argv[2]).origin;
const browser = await chromium.launch({
  executablePath: process.argv[3],
  args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-proxy-server", "--js-flags=--no-opt --no-maglev"],
});
const problems = [];

async function openWindow(options = {}) {
  const context = await browser.newContext({ baseURL: shop, locale: "en-GB", ...options });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  page.on("pageerror", (error) => problems.push(`script error: ${error}`));
  // Chromium reports refusals of the Content-Security-Policy there.
  page.on("console", (message) => message.text().includes("Security") && problems.push(message.text()));
  await page.goto("/try");
  return page;
}

const press = (page, name) => page.getByRole("button", { name }).click();
const follow = (page, name) => page.getByRole("link", { name }).click();
const heading = (page, name) => page.getByRole("heading", { name, level: 1 }).waitFor();

async function backToWelcome(page) {
  await follow(page, "Things to try");
  await heading(page, "Usher is running.");
}

/** Checks the page, or the part with this selector, on a desktop in light colours and on a small phone in dark ones. */
async function checkAccess(page, part = "html") {
  await page.evaluate(AXE);
  for (const [width, colorScheme] of [[320, "dark"], [1280, "light"]]) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(async ([context, values]) => {
      const { violations } = await window.axe.run(context, { runOnly: { type: "tag", values }, resultTypes: ["violations"] });
      return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
    }, [part, RULES]);
    assert.deepEqual(found, [], `${page.url()} at ${width} px`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${page.url()} is wider than ${width} px`);
  }
}

/** Status and cookies of an answer. `fetch` cannot set the header Host. */
function send(method, path, headers) {
  return new Promise((resolve, reject) => {
    const answered = (response) => resolve([response.resume().statusCode, response.headers["set-cookie"]]);
    request(`${shop}${path}`, { method, headers }, answered).on("error", reject).end();
  });
}

async function otherWebsitesAreRefused() {
  for (const path of FORMS) {
    assert.deepEqual(await send("GET", path, { origin: shop }), [405, undefined], path);
    for (const headers of [{}, { origin: "http://other.example" }, { origin: shop, "sec-fetch-site": "same-site" }]) {
      assert.deepEqual(await send("POST", path, headers), [403, undefined], path);
    }
  }
  const rebound = { host: "other.example", origin: "http://other.example", "sec-fetch-site": "same-origin" };
  for (const path of [...FORMS, "/dev/token", "/api/v1/queue/join"]) {
    assert.deepEqual(await send("POST", path, rebound), [421, undefined], path);
  }
}

async function samplesLeadToTheirPages(page) {
  await page.getByText(/^€[\d,.]+ in 30 days$/).waitFor();
  const names = await page.locator(".samples strong").allTextContents();
  assert.equal(names.length, 3);
  for (const name of names) {
    await follow(page, new RegExp(`^${name}.* [1-9]\\d% sold`));
    await heading(page, name);
    await backToWelcome(page);
  }
  await follow(page, "Shop");
  await page.getByRole("link", { name: names[2] }).first().waitFor();
  await backToWelcome(page);
  for (const name of ["API reference", "Operators’ page"]) {
    const response = await page.request.get(await page.getByRole("link", { name }).getAttribute("href"));
    assert.match(`${response.status()} ${response.headers()["content-type"]}`, /^200 text\/html/, name);
  }
}

async function theRehearsalHasAQueue(page) {
  const command = await page.locator("code", { hasText: "usher rehearse" }).textContent();
  const [, , slug, , , , admin] = command.split(" ");
  assert.equal(slug, "homecoming");
  const { nights } = await (await page.request.get(`http://${admin}/admin/events/${slug}/original`)).json();
  assert.equal(nights[0].queue.admit_per_minute, 200);
}

/** Returns the order's page. */
async function buySeats(page) {
  await press(page, "Choose seats");
  await page.locator(".hall canvas").first().waitFor();
  await checkAccess(page, ".trial-bar");
  await press(page, "Find best seats");
  await follow(page, "Keep these seats");
  await press(page, /^Pay €/);
  await heading(page, "Your tickets are confirmed");
  return page.url();
}

async function readEmails(page, order) {
  await press(page, "Read the emails");
  await page.locator(`.mail a[href*="${new URL(order).pathname}"]`).first().waitFor();
  await page.getByRole("link", { name: /^Emails [1-9]/ }).waitFor();
}

async function scanTwice(page) {
  await press(page, "Scan a ticket");
  await press(page, "Scan this ticket");
  await heading(page, "Valid");
  await press(page, "Scan this ticket");
  await page.locator("#reason", { hasText: "Already scanned" }).waitFor();
  await checkAccess(page, ".trial-sample");
  await Promise.all([page.waitForEvent("load"), press(page, "Another ticket")]);
  await press(page, "Scan this ticket");
  await heading(page, "Valid");
}

/** Joins a crowd, and returns its event when the visitor has a position in its middle. */
async function joinCrowd(page) {
  await press(page, "Queue with a crowd");
  await page.getByText(/You are number 401\b/).waitFor();
  return new URL(page.url()).pathname.split("/")[2];
}

async function queueUntilAdmitted(page) {
  const event = await joinCrowd(page);
  const { joined } = await (await page.request.get(`/api/v1/events/${event}/queue`)).json();
  assert.ok(joined > 401, "fans wait behind the visitor");
  await page.waitForURL(`**/e/${event}/seats`);
  await backToWelcome(page);
  assert.notEqual(await joinCrowd(page), event);
}

async function tryTheRest(page) {
  await checkAccess(page);
  await samplesLeadToTheirPages(page);
  await theRehearsalHasAQueue(page);
  const order = await buySeats(page);
  await backToWelcome(page);
  await readEmails(page, order);
  await backToWelcome(page);
  await press(page, "Open the back office");
  await page.locator("#signed-in", { hasText: /mara.holt/i }).waitFor();
  // The browser is still the visitor in the shop.
  await page.goto(order);
  await page.locator(".ticket").first().waitFor();
  await backToWelcome(page);
  await scanTwice(page);
  await otherWebsitesAreRefused();
}

try {
  const page = await openWindow();
  await page.locator(".samples, .message").waitFor({ timeout: SAMPLES_MS_MAX });
  assert.deepEqual(await page.locator(".message").allTextContents(), []);
  // The queue takes a minute, which the other checks use.
  await Promise.all([queueUntilAdmitted(await openWindow()), tryTheRest(page)]);
  assert.deepEqual(problems, []);
} finally {
  await browser.close();
}
