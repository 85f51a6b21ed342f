// An operator sets up a shop and publishes an event, and a buyer pays for a ticket.
//
// Each line of the input names a step, and is answered with a line. Both windows stay open between the steps, so that later ones
// can check their sessions.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
const SHOP = "Smith & <Jones> Theatre";
const ADMIN = "admin@tickets.test";
const BUYER = "buyer@tickets.test";
const EVENT = "Antigone";
const DAY_MS = 86_400_000;

const browser = await chromium.launch({
  executablePath: process.argv[2],
  args: [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * 127.0.0.1",
    // The Rust side checks the certificate. Playwright's own option does not apply to downloads.
    "--ignore-certificate-errors",
  ],
});
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
/** Errors of scripts, and refusals of the Content-Security-Policy. */
const faults = [];

async function openWindow(options) {
  const context = await browser.newContext({ locale: "en-GB", timezoneId: "Europe/Berlin", ...options });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  page.on("pageerror", (error) => faults.push(error.message));
  page.on("console", (message) => message.text().includes("Security") && faults.push(message.text()));
  return page;
}

const admin = await openWindow({ viewport: { width: 320, height: 700 } });
const buyer = await openWindow();

const press = (page, name) => page.getByRole("button", { name }).click();
const heading = (page, name) => page.getByRole("heading", { name, level: 1 }).waitFor();
const field = (label) => admin.getByLabel(label, { exact: true });

async function fill(values) {
  for (const [label, value] of Object.entries(values)) await field(label).fill(value);
}

async function emailedCode(to) {
  console.log(JSON.stringify({ need: "code", to }));
  return JSON.parse((await lines.next()).value).code;
}

/** Waits for a page of the setup, which has to pass axe and to fit a narrow phone. */
async function look(title, page = admin) {
  await heading(page, title);
  await page.waitForLoadState();
  await page.evaluate(AXE);
  const found = await page.evaluate(async (values) => {
    const { violations } = await window.axe.run({ runOnly: { type: "tag", values }, resultTypes: ["violations"] });
    const isTooWide = document.documentElement.scrollWidth > innerWidth;
    return [...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), ...(isTooWide ? ["too wide"] : [])];
  }, RULES);
  assert.deepEqual(found, [], title);
}

/** Submits a value with Enter, and expects the reason of its refusal beside the field. */
async function refuse(label, value, reason) {
  await field(label).fill(value);
  await field(label).press("Enter");
  await admin.locator(".entry", { has: field(label).and(admin.locator("[aria-invalid]")) }).getByText(reason).waitFor();
}

async function setUpEmail({ host, port }) {
  await look("Mail server");
  await admin.getByLabel("Encryption").selectOption("none");
  await fill({ Port: String(port), "Sender's email address": "tickets@tickets.test" });
  await refuse("Server", `smtp://${host}`, "Enter only the server's name");
  await look("Mail server");
  await fill({ Server: host });
  await press(admin, "Send a test email");
  await look("Check your email");
  await refuse("Setup code", "0", "This is not the code");
  await fill({ "Setup code": await emailedCode(ADMIN) });
  await press(admin, "Continue");
}

async function setUpPayments({ secret, publishable }) {
  await look("Payments");
  await fill({ "Publishable key": publishable });
  await refuse("Secret key", "sk_test_mistyped", /Stripe/);
  assert.doesNotMatch(await admin.content(), /mistyped/);
  await fill({ "Secret key": secret });
  await press(admin, "Connect Stripe");
}

/** Returns the downloaded file. */
async function saveSecret() {
  await look("Save your secret");
  const [download] = await Promise.all([admin.waitForEvent("download"), admin.getByRole("link", { name: "Download the secret" }).click()]);
  const file = readFileSync(await download.path(), "utf8");
  await admin.getByRole("link", { name: "I have saved it" }).click();
  await look("Check your copy");
  await refuse("Last 6 characters of the secret", file.trim().slice(-5), "These are not the last 6");
  await fill({ "Last 6 characters of the secret": file.trim().slice(-6) });
  await press(admin, "Continue");
  return file;
}

/** Lets the stand-in of Stripe.js use the stand-in of Stripe's API. */
async function standInForStripe({ stripeJs, stripe, secret }) {
  await buyer.route("https://js.stripe.com/**", (route) => route.fulfill({ contentType: "text/javascript", body: stripeJs }));
  await buyer.exposeFunction("standInToken", async (method, returnUrl) => {
    const response = await fetch(`${stripe}/v1/test_helpers/confirmation_tokens`, {
      method: "POST",
      headers: { authorization: `Bearer ${secret}`, "stripe-version": "2026-09-30.endive" },
      body: new URLSearchParams({ payment_method: method, ...(returnUrl && { return_url: returnUrl }) }),
    });
    assert.equal(response.status, 200);
    return (await response.json()).id;
  });
}

let hasBought = false;

const steps = {
  async begin({ link }) {
    const at = (path) => new URL(path, link).href;
    assert.equal((await buyer.goto(at("/"))).status(), 503);
    await look("This shop is not open yet", buyer);
    // Like a messenger's preview, this does not use the link up.
    await buyer.goto(link);
    await admin.goto(link);
    await look("Set up your shop");
    await press(admin, "Begin");
    await look("Your shop");

    await press(buyer, "Begin");
    await look("This setup link is already in use", buyer);
    assert.equal((await buyer.goto(at("/setup/shop"))).status(), 403);
    await admin.goto(at("/setup/open"));
    await heading(admin, "Your shop");

    await fill({ "Name of the shop": SHOP });
    await refuse("Your email address", "admin", "Enter one email address");
    await fill({ "Your email address": ADMIN });
    await press(admin, "Continue");
    await heading(admin, "Mail server");
    return {};
  },

  async finish({ smtp, stripe }) {
    await admin.reload();
    await setUpEmail(smtp);
    await setUpPayments(stripe);
    await look("Legal details");
    await admin.getByLabel("Legal notice").fill(`${SHOP}\n\nHarbour Street 4, "Lindhaven"`);
    await admin.getByLabel("Contact").fill("tickets@tickets.test");
    await press(admin, "Continue");
    const secret = await saveSecret();
    await look("A second place");
    await admin.getByLabel("An S3 bucket").check();
    await refuse("Bucket", "no such name", "This does not have the form");
    await look("A second place");
    await admin.getByLabel("No second place").check();
    await press(admin, "Test and continue");
    await look("Ready to open");
    await admin.getByText("This is the same disk").waitFor();
    await admin.getByText(SHOP).waitFor();
    await press(admin, "Open the shop");
    await heading(admin, "New event");
    return { secret };
  },

  async event() {
    const date = new Date(Date.now() + 60 * DAY_MS).toISOString().slice(0, 10);
    for (const [name, value] of Object.entries({ name: EVENT, venue: "Village hall", date, time: "19:30", capacity: "50", price: "20" })) {
      await admin.locator(`[name=${name}]`).fill(value);
    }
    await admin.locator("[name=currency]").selectOption("EUR");
    await press(admin, "Next: preview");
    await press(admin, "Publish");
    const path = await admin.getByRole("link", { name: "View in shop" }).getAttribute("href");
    return { url: new URL(path, admin.url()).href };
  },

  async buy(step) {
    if (!hasBought) await standInForStripe(step);
    await buyer.goto(step.url);
    await press(buyer, "Continue");
    if (!hasBought) {
      await buyer.getByLabel("Email address").fill(BUYER);
      await press(buyer, "Send me a code");
      await buyer.getByLabel("Sign-in code").fill(await emailedCode(BUYER));
      await press(buyer, "Sign in");
    }
    await buyer.getByLabel("Card number").fill("4242424242424242");
    await press(buyer, "Pay €20");
    await heading(buyer, /Your tickets? (is|are) confirmed/);
    // The next step may stop the shop.
    await buyer.getByText("Saved on this phone").waitFor();
    hasBought = true;
    return { order: buyer.url() };
  },

  /** Buyers wait, and the admin signs in with the link of the restore. */
  async restored({ link, order }) {
    await buyer.goto(order);
    await buyer.getByText("Saved on this phone").waitFor();
    assert.equal((await buyer.goto(new URL("/", order).href)).status(), 503);
    await look("The shop will be back soon", buyer);
    await admin.context().clearCookies();
    await admin.goto(link);
    await press(admin, "Yes, sign in");
    await admin.waitForURL((url) => url.pathname.startsWith("/organizer"));
    return {};
  },

  async check({ shop, order }) {
    await admin.goto(`${shop}/organizer`);
    await admin.getByRole("link", { name: EVENT }).first().waitFor();
    await buyer.goto(order);
    await buyer.getByRole("img", { name: "Ticket code" }).waitFor();
    await buyer.getByRole("link", { name: "Legal notice" }).click();
    await buyer.getByText('Harbour Street 4, "Lindhaven"').waitFor();
    return {};
  },
};

try {
  for (let line = await lines.next(); !line.done; line = await lines.next()) {
    const step = JSON.parse(line.value);
    const result = await steps[step.step](step);
    assert.deepEqual(faults, []);
    console.log(JSON.stringify(result));
  }
} catch (error) {
  for (const page of [admin, buyer]) console.error(`${page.url()}\n${await page.locator("body").innerText()}\n`);
  throw error;
} finally {
  await browser.close();
}
