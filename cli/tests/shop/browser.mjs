// Chromium for the checks: people who are signed in, and a record of everything that a page loads.

import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";

/** Given by the test: addresses of the nodes and of the payment provider, events, the browser's program. */
export const config = JSON.parse(process.argv[2]);
export const shop = config.nodes[0];

/** These scripts load axe into page after page, where V8's optimizing compilers need more CPU time than they save. */
const UNOPTIMIZED = ["pages", "letters", "organizer-pages", "season"];

const browser = await chromium.launch({
  executablePath: config.chromium,
  args: [
    "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-proxy-server", "--host-resolver-rules=MAP *.localhost 127.0.0.1",
    ...(UNOPTIMIZED.includes(process.argv[3]) ? ["--js-flags=--no-opt --no-maglev"] : []),
  ],
});
export const close = () => browser.close();
/** Closes all windows, whose pages would go on asking the nodes and drawing. */
export const closeWindows = () => Promise.all(browser.contexts().map((context) => context.close()));

/** A node's address with a host name: browsers keep passkeys for no other. */
export function atLocalhost(node) {
  return node.replace("127.0.0.1", "localhost");
}

/** The shop's nodes and the payment provider, whose bank asks buyers. */
const known = [...config.nodes, ...config.nodes.map(atLocalhost), config.provider];

/** Lets pages load files from another website of the test. */
export const allow = (origin) => known.push(origin);

/** Requests to other origins. */
export const foreign = [];

/** A browser window of somebody who is signed in; with the name `null` of a guest. `options` are Playwright's. */
export async function visitor(name, options = {}) {
  const context = await browser.newContext({ baseURL: shop, locale: "en-GB", timezoneId: "Europe/Berlin", ...options });
  context.setDefaultTimeout(60_000);
  if (name !== null) {
    await context.addCookies([{ name: "usher_session", value: await token(name), url: shop, httpOnly: true }]);
  }
  context.on("request", (request) => {
    const url = request.url();
    if (!known.some((origin) => url.startsWith(`${origin}/`)) && !url.startsWith("data:")) foreign.push(url);
  });
  const page = await context.newPage();
  page.on("pageerror", (error) => foreign.push(`script error: ${error}`));
  page.on("console", (message) => {
    // Chromium reports refusals of the Content-Security-Policy there.
    if (message.type() === "error" && message.text().includes("Security")) foreign.push(message.text());
  });
  return page;
}

/** A window of somebody who runs events: those that the test has prepared, unless another name is given. */
export async function organizer(name = "demo-organizer", options = {}) {
  const page = await visitor(null, options);
  await page.context().addCookies([{ name: "usher_organizer", value: await token(name, "organizer"), url: shop, httpOnly: true }]);
  return page;
}

/** Reserves seats without a browser. The function that is returned cancels the order. */
export async function reserveByApi(name, event, seats) {
  const headers = { "content-type": "application/json", authorization: `Bearer ${await token(name)}` };
  const body = JSON.stringify({ event_id: event, seat_ids: seats });
  const response = await fetch(`${shop}/api/v1/seats/reserve`, { method: "POST", headers, body });
  assert.equal(response.status, 201, seats.join());
  const { order_id } = await response.json();
  return async () => {
    const cancelled = await fetch(`${shop}/api/v1/orders/${order_id}/hold`, { method: "DELETE", headers });
    assert.equal(cancelled.status, 200);
  };
}

/**
 * Creates an event with a waiting room, and lets all visitors join it before it opens. If a busy machine was too slow for
 * that, another event gives them twice the time.
 */
export async function joinBeforeOpening(pages) {
  for (let opensIn = 12_000; ; opensIn *= 2) {
    const opening = Date.now() + opensIn;
    const event = await eventThatOpensAt(opening);
    try {
      for (const page of pages) {
        await page.goto(`/e/${event}`);
        const timeout = Math.max(1, opening - Date.now());
        await page.getByRole("button", { name: "Join the waiting room" }).click({ timeout });
        await page.getByRole("heading", { name: "You are in the waiting room" }).waitFor({ timeout });
      }
      if (Date.now() < opening) return event;
    } catch (error) {
      if (Date.now() < opening || opensIn > 60_000) throw error;
    }
  }
}

/** Sends a request of the organizer, and returns the answer. */
export async function organize(method, path, body, by = "olga") {
  const headers = { "content-type": "application/json", authorization: `Bearer ${await token(by, "organizer")}` };
  const response = await fetch(`${shop}/api/v1/events${path}`, { method, headers, body: JSON.stringify(body) });
  const answer = response.status === 204 ? null : await response.json();
  assert.ok(response.ok, JSON.stringify(answer));
  return answer;
}

/** Creates an event with seats at €50, and returns its id. */
export async function createEvent(change, by) {
  const event = {
    name: "Metropolis", venue: "Old Theatre", opens_at: new Date().toISOString(), currency: "EUR",
    hold_seconds: 600, max_per_order: 6, max_per_buyer: 6, queue: null,
    sections: [{ name: "Stalls", rows: 10, seats_per_row: 20, price: 5_000 }], ...change,
  };
  return (await organize("POST", "", event, by)).event_id;
}

const eventThatOpensAt = (time) => createEvent({ opens_at: new Date(time).toISOString(), queue: { admit_per_minute: 600 } });

export async function token(subject, role = "buyer") {
  const response = await fetch(`${shop}/dev/token`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ subject, role }),
  });
  return (await response.json()).token;
}

/** The sign-in code in the newest mail. That of staff is longer. */
export async function newestCode() {
  const { mails } = await (await fetch(`${shop}/dev/mails`)).json();
  return mails[0].subject.split(" ")[0];
}

/** The id of the order that a page is about. */
export const orderOf = (page) => new URL(page.url()).pathname.split("/")[2];

/** What the provider charged for an order, in minor units. */
export async function charged(page) {
  const response = await fetch(`${config.provider}/v1/payments?order=${orderOf(page)}`);
  return (await response.json()).payments.reduce((sum, payment) => sum + payment.captured_amount, 0);
}

/** The provider's payments of an order, by state. */
export async function payments(page) {
  const response = await fetch(`${config.provider}/v1/payments?order=${orderOf(page)}`);
  return (await response.json()).payments.map((payment) => payment.status).sort();
}

/** Changes the faults of the payment provider. */
export async function faults(changes) {
  const response = await fetch(`${config.provider}/v1/faults`, { method: "PUT", body: JSON.stringify(changes) });
  assert.equal(response.status, 200);
}

const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** Asks the test to do something to the cluster, and waits until it is done. */
export async function ask(request) {
  console.log(JSON.stringify(request));
  await answers.next();
}

/** What a visitor has done to a page, and what no update may change: scrolling, focus, input, and open details. */
export const visitorsState = (page) =>
  page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    return {
      loadedAt: performance.timeOrigin,
      scrolled: all("*").filter((it) => it.scrollTop || it.scrollLeft).map((it) => [it.localName, it.scrollLeft, it.scrollTop]),
      focus: document.activeElement.localName + (document.activeElement.value ?? document.activeElement.href ?? ""),
      input: all("form").map((form) => [...new FormData(form)].join()),
      open: all("details").map(({ open }) => open),
    };
  });

export const press = (page, name) => page.getByRole("button", { name }).click();
export const heading = (page, name) => page.getByRole("heading", { name, level: 1 }).waitFor();

/** Lets the shop find seats, and keeps them. */
export async function find(page) {
  await press(page, "Find best seats");
  await heading(page, "We found these seats for you");
  await page.getByRole("link", { name: "Keep these seats" }).click();
  await heading(page, "Checkout");
}

/** Opens the seats of an event and reserves the best ones. */
export async function reserve(page, event = config.play) {
  await page.goto(`/e/${event}/seats`);
  await find(page);
}

export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Signs in with a code by mail, on a page that asks for the address. */
export async function signInByMail(page, email) {
  await page.getByLabel("Email address").fill(email);
  await press(page, "Send me a code");
  await heading(page, "Check your email");
  await page.getByLabel("Sign-in code").fill(await newestCode());
  await press(page, "Sign in");
  await page.getByRole("link", { name: "Account" }).waitFor();
}
