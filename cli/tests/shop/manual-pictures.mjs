// Renews the pictures of the manual and the README in `docs/images`. This is not a test.
//
//   cargo build && node cli/tests/shop/manual-pictures.mjs target/debug/usher
//
// It starts three nodes and the sandbox payment provider on loopback ports from 18110 (or `FIRST_PORT`) on, follows
// `docs/organizers/first-event.md` in a browser, and sells tickets. It needs npm and Debian's `chromium-headless-shell`, and installs
// playwright-core in `target/manual-pictures`. `CHROMIUM` names another browser, and `PLAYWRIGHT_DIR` another folder.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { brandingPictures } from "./manual-branding.mjs";
import { festivalPicture } from "./manual-festival.mjs";
import { figuresPictures } from "./manual-figures.mjs";
import { tourPictures } from "./manual-tour.mjs";
import { tourLivePicture } from "./manual-tour-live.mjs";

const PROJECT = fileURLToPath(new URL("../../..", import.meta.url));
const IMAGES = join(PROJECT, "docs/images");
const PLAYWRIGHT = "playwright-core@1.66.1";
const FIRST_PORT = Number(process.env.FIRST_PORT ?? 18_110);
const NODES = [1, 2, 3];
const WEBP_QUALITY = 0.8;
const DAY_MS = 86_400_000;
const DESKTOP = { viewport: { width: 1280, height: 900 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const ORGANIZER = "olga@example.org";

assert.ok(process.argv[2], "usage: node manual-pictures.mjs PATH_OF_USHER");
const program = resolve(process.argv[2]);
const provider = `127.0.0.1:${FIRST_PORT}`;
const [http, peer, admin] = [0, 10, 20].map((offset) => (node) => `127.0.0.1:${FIRST_PORT + offset + node}`);
const shop = `http://${http(1)}`;
const folder = mkdtempSync(join(tmpdir(), "usher-pictures-"));
const children = [];

/** Runs a command against the first node, and returns its output. */
const usher = (...words) => execFileSync(program, [...words, "--admin", admin(1)], { encoding: "utf8" });

function start(name, ...words) {
  const log = openSync(join(folder, `${name}.log`), "w");
  children.push(spawn(program, words, { stdio: ["ignore", log, log] }));
}

async function awaitOk(url) {
  for (let attempt = 0; attempt < 300; attempt += 1) {
    // The connection is refused until the node listens.
    if (await fetch(url).then((response) => response.ok, () => false)) return;
    await sleep(200);
  }
  assert.fail(`${url} does not answer; the logs are in ${folder}`);
}

async function startCluster() {
  start("provider", "sandbox-provider", "--listen", provider, "--webhook", `${shop}/webhooks/payments/sandbox`);
  const cluster = randomUUID();
  for (const node of NODES) {
    const settings = join(folder, `node-${node}.toml`);
    writeFileSync(settings, `
      cluster_id = "${cluster}"
      node_id = ${node}
      data_dir = "${join(folder, `node-${node}`)}"
      http = "${http(node)}"
      peer = "${peer(node)}"
      admin = "${admin(node)}"
      peers = [${NODES.map((id) => `{ id = ${id}, addr = "${peer(id)}" }`).join(", ")}]
      shop_name = "Lindhaven Tickets"
      shards = 4
      public_url = "${shop}"
      dev = true
      challenge = "off"
      payments = { gateway = "sandbox", url = "http://${provider}", webhook_secret = "whsec_sandbox" }
    `);
    start(`node-${node}`, "start", "--config", settings);
  }
  for (const node of NODES) await awaitOk(`http://${admin(node)}/livez`);
  usher("init");
  for (const node of NODES) await awaitOk(`http://${http(node)}/readyz`);
}

function launchBrowser() {
  const packages = resolve(process.env.PLAYWRIGHT_DIR ?? join(PROJECT, "target/manual-pictures"));
  if (!existsSync(join(packages, "node_modules/playwright-core"))) {
    mkdirSync(packages, { recursive: true });
    execFileSync("npm", ["install", "--prefix", packages, PLAYWRIGHT], { stdio: "inherit" });
  }
  const { chromium } = createRequire(join(packages, "package.json"))("playwright-core");
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell",
    args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-proxy-server"],
  });
}

async function call(token, method, path, body) {
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(shop + path, { method, headers, body: body && JSON.stringify(body) });
  const answer = await response.json();
  assert.ok(response.ok, `${method} ${path}: ${JSON.stringify(answer)}`);
  return answer;
}

const buyerToken = async (subject) => (await call(null, "POST", "/dev/token", { subject, role: "buyer" })).token;
const press = (page, name) => page.getByRole("button", { name }).click();
const follow = (page, name) => page.getByRole("link", { name }).click();
const heading = (page, name) => page.getByRole("heading", { name, level: 1 }).waitFor();
const inDays = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);

async function openWindow(browser, device) {
  const options = { baseURL: shop, locale: "en-GB", timezoneId: "Europe/Berlin", reducedMotion: "reduce" };
  const context = await browser.newContext({ ...options, ...device });
  context.setDefaultTimeout(60_000);
  return context.newPage();
}

/** Saves the visible part of the page as WebP. */
async function picture(page, name) {
  await page.waitForLoadState("load");
  await page.evaluate(() => document.fonts.ready);
  // Maps are drawn after their data has arrived.
  await sleep(1_500);
  const png = await page.screenshot();
  // An empty page encodes it, because the shop's Content-Security-Policy forbids `data:` requests.
  const encoder = await page.context().browser().newPage();
  const bytes = await encoder.evaluate(async ([source, quality]) => {
    const image = await createImageBitmap(await (await fetch(source)).blob());
    const canvas = new OffscreenCanvas(image.width, image.height);
    canvas.getContext("2d").drawImage(image, 0, 0);
    const blob = await canvas.convertToBlob({ type: "image/webp", quality });
    return [...new Uint8Array(await blob.arrayBuffer())];
  }, [`data:image/png;base64,${png.toString("base64")}`, WEBP_QUALITY]);
  await encoder.close();
  writeFileSync(join(IMAGES, `${name}.webp`), Buffer.from(bytes));
  console.log(`${name}.webp: ${bytes.length} bytes`);
}

async function signIn(page, email) {
  await page.getByLabel("Email address").fill(email);
  await press(page, "Send me a code");
  await heading(page, "Check your email");
  const { mails } = await call(null, "GET", "/dev/mails");
  await page.getByLabel("Sign-in code").fill(mails[0].subject.split(" ")[0]);
  await press(page, "Sign in");
}

/** The steps of `docs/organizers/first-event.md`. Returns the event's id. */
async function publishEvent(page) {
  usher("staff", "add", ORGANIZER, "--role", "organizer");
  await page.goto("/organizer");
  await signIn(page, ORGANIZER);
  await heading(page, "Your events");
  await follow(page, /^One date/);
  await page.getByLabel("Title", { exact: true }).fill("The Tempest");
  await page.locator("[name=venue]").fill("Old Theatre");
  await page.getByLabel("Start with an early-bird price").check();
  const fields = { date: inDays(40), time: "19:30", capacity: "300", price: "24", early_price: "18", early_quantity: "100" };
  for (const [name, value] of Object.entries(fields)) await page.locator(`[name=${name}]`).fill(value);
  await page.locator("[name=early_quantity]").blur();
  await picture(page, "new-event");

  await page.getByLabel("Numbered seats").check();
  await press(page, "Next: prices");
  const buffer = execFileSync(program, ["chart", "example", "theatre"]);
  await page.getByLabel("Seating plan file").setInputFiles({ name: "hall.json", mimeType: "application/json", buffer });
  await press(page, "Use this plan");
  await follow(page, "Next: prices");
  await heading(page, "Prices");
  await page.getByLabel("Ticket type 2").first().fill("Reduced");
  for (const [category, prices] of [[68, 48], [54, 38], [42, 29], [29, 20], [18.5, 12]].entries()) {
    for (const [type, price] of prices.entries()) await page.locator(`[name=price-${category}-${type}]`).fill(String(price));
  }
  await page.evaluate(() => scrollTo(0, 0));
  await picture(page, "prices");
  await press(page, "Next: preview");
  await follow(page, "Edit event details");
  await page.locator("[name=description]").fill("A storm, an island and a duke who has lost his dukedom.");
  await press(page, "Next: preview");
  await page.getByText("The sale starts as soon as you publish.").waitFor();
  await picture(page, "preview");
  await press(page, "Publish");
  await heading(page, "0 sold");
  return new URL(page.url()).pathname.split("/").at(-2);
}

/** Buys two seats in the shop. Returns the order's id. */
async function buyInShop(browser, event) {
  const desktop = await openWindow(browser, DESKTOP);
  await desktop.goto(`/e/${event}/seats`);
  await desktop.waitForFunction(() => performance.getEntriesByName("map drawn").length > 0);
  await desktop.locator("details").first().evaluate((section) => section.setAttribute("open", ""));
  await desktop.locator("[data-zoom=in]").click();
  await desktop.locator("canvas").scrollIntoViewIfNeeded();
  for (const index of [50, 51]) await desktop.locator("[value^='Stalls A-']").nth(index).evaluate((seat) => seat.click());
  await picture(desktop, "seats-chosen-desktop");
  await desktop.context().close();

  const phone = await openWindow(browser, PHONE);
  await phone.goto("/signin");
  await signIn(phone, "ana.duarte@example.org");
  await phone.getByRole("link", { name: "Account" }).waitFor();
  await phone.goto(`/e/${event}`);
  await picture(phone, "event-phone");
  await follow(phone, "Choose seats");
  await press(phone, "Find best seats");
  await follow(phone, "Keep these seats");
  await heading(phone, "Checkout");
  await picture(phone, "checkout-phone");
  await press(phone, /^Pay €/);
  await heading(phone, "Your tickets are confirmed");
  await picture(phone, "tickets-phone");
  const order = new URL(phone.url()).pathname.split("/")[2];
  await phone.context().close();
  return order;
}

/** Places orders of two to four seats over about two minutes, so that the live page has a history. The last ones stay unpaid. */
async function sell(event) {
  for (let number = 0; number < 130; number += 1) {
    const token = await buyerToken(`buyer-${number}`);
    const wanted = { count: 2 + (number % 3), max_price: [6_800, 5_400, 6_800, 4_200, 2_900][number % 5] };
    const { order_id } = await call(token, "POST", "/api/v1/seats/reserve", { event_id: event, best_available: wanted });
    if (number < 120) await call(token, "POST", `/api/v1/orders/${order_id}/pay`, { payment_method: "pm_ok" });
    await sleep(800);
  }
}

/** Opens the sale of an event with 120 people in its waiting room. Returns the event's id. */
async function openWaitingRoom(organizerToken) {
  const { event_id } = await call(organizerToken, "POST", "/api/v1/events", {
    name: "Winterreise", venue: "Old Theatre", currency: "EUR", opens_at: `${inDays(2)}T09:00:00Z`,
    max_per_order: 4, max_per_buyer: 4, queue: { admit_per_minute: 10 },
    sections: [{ name: "Stalls", rows: 30, seats_per_row: 40, price: 4_200 }],
    about: { starts_at: `${inDays(60)}T19:00:00Z`, time_zone: "Europe/Berlin" },
  });
  for (let number = 0; number < 120; number += 1) {
    await call(await buyerToken(`waiting-${number}`), "POST", `/api/v1/queue/join?event_id=${event_id}`);
  }
  await call(organizerToken, "PATCH", `/api/v1/events/${event_id}/sale`, { action: "open" });
  return event_id;
}

async function joinWaitingRoom(browser, event) {
  const phone = await openWindow(browser, PHONE);
  await phone.context().addCookies([{ name: "usher_session", value: await buyerToken("latecomer"), url: shop }]);
  await phone.goto(`/e/${event}/queue`);
  await press(phone, /waiting room/);
  await phone.locator("[data-odds]").getByText(/in 20$/).waitFor();
  await picture(phone, "queue-with-place-phone");
  await phone.context().close();
}

/** Gives a window a camera that sees a PNG picture. */
function fakeCamera(page, png) {
  return page.addInitScript((bytes) => {
    navigator.mediaDevices.getUserMedia = async () => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
      setInterval(() => canvas.getContext("2d").drawImage(image, 0, 0), 200);
      return canvas.captureStream();
    };
  }, [...png]);
}

/** Shows the same ticket at two doors. */
async function scan(browser, organizerToken, event, order) {
  const { ticket_ids } = await call(organizerToken, "GET", `/api/v1/orders/${order}`);
  const qr = await fetch(`${shop}/api/v1/tickets/${ticket_ids[0]}/qr.svg`, { headers: { authorization: `Bearer ${organizerToken}` } });
  assert.ok(qr.ok, "the ticket's QR code");
  const paper = await openWindow(browser, { viewport: { width: 480, height: 480 } });
  await paper.setContent(`<style>body { margin: 40px } svg { width: 400px; height: 400px }</style>${await qr.text()}`);
  const png = await paper.screenshot();
  await paper.context().close();

  const doors = ["Door 2", "Door 3"].map((name) => ({ name, from: `${inDays(-1)}T00:00:00Z` }));
  await call(organizerToken, "PATCH", `/api/v1/events/${event}`, { about: { doors } });
  for (const [name, door, answer] of [["scanner", "Door 2", "Valid"], ["scanner-stop", "Door 3", "Stop"]]) {
    const setup = await call(organizerToken, "POST", `/api/v1/events/${event}/gate/setups`, { door });
    const phone = await openWindow(browser, PHONE);
    await fakeCamera(phone, png);
    await phone.goto(`/gate#${setup.url.split("#")[1]}`);
    await press(phone, "Start scanning");
    await heading(phone, answer);
    await picture(phone, name);
    await phone.context().close();
  }
}

/** Sells two orders for cash, and refunds the second one without paying it out, so that the page has a till and a debt. */
async function showMoney(page, organizerToken, event) {
  const post = (path, body) => call(organizerToken, "POST", `/api/v1${path}`, body);
  const sellForCash = async (name, email, count) => {
    const { order_id } = await post("/organizer/orders", { event_id: event, best_available: { count }, name, email });
    await post(`/organizer/orders/${order_id}/pay`, { method: "cash" });
    return order_id;
  };
  await sellForCash("Jan Lind", "jan.lind@example.org", 4);
  const refunded = await sellForCash("Tilda Berg", "tilda.berg@example.org", 2);
  await post(`/orders/${refunded}/refund`, { pay_out: false });
  await page.goto("/organizer/money");
  await page.getByRole("cell", { name: "The Tempest" }).waitFor();
  // The debts are at the end of the page.
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  await page.setViewportSize({ ...DESKTOP.viewport, height });
  await picture(page, "money");
}

async function takePictures(browser) {
  const page = await openWindow(browser, DESKTOP);
  const event = await publishEvent(page);
  const { value: organizerToken } = (await page.context().cookies()).find(({ name }) => name === "usher_organizer");
  const order = await buyInShop(browser, event);
  const crowded = await openWaitingRoom(organizerToken);
  await sell(event);
  await joinWaitingRoom(browser, crowded);

  await follow(page, "Overview");
  await page.getByText("Last 5 minutes").waitFor();
  await picture(page, "live-sale");
  await page.goto(`http://${admin(1)}/`);
  await page.getByText("The Tempest").first().waitFor();
  await picture(page, "operator-page");
  await page.goto(`/organizer/events/${event}/correct`);
  await picture(page, "organizer-event");
  await follow(page, "Counter");
  await page.locator("[name=zone]").nth(1).click();
  await page.locator(".plate").first().waitFor();
  await picture(page, "counter");
  await page.goto(`/organizer/orders/${order}`);
  await picture(page, "order");
  await follow(page, "Settings");
  await follow(page, "Halls");
  await follow(page, /^Edit/);
  await page.locator("#verdict").getByText("No problems found.").waitFor();
  await picture(page, "hall-editor");
  await scan(browser, organizerToken, event, order);
  await showMoney(page, organizerToken, event);
  await tourLivePicture(page, organizerToken, { call, picture });
  await tourPictures(await openWindow(browser, DESKTOP), await openWindow(browser, PHONE), organizerToken, { call, picture, shop });
  await festivalPicture(await openWindow(browser, DESKTOP), organizerToken, { call, picture });
  await figuresPictures(await openWindow(browser, DESKTOP), { program, folder, port: FIRST_PORT + 30, picture });
  await brandingPictures(page, await openWindow(browser, PHONE), event, { call, picture });
}

async function welcomePicture(browser) {
  const port = FIRST_PORT + 40;
  start("trial", "try", "--port", String(port), "--dir", join(folder, "trial"));
  await awaitOk(`http://127.0.0.1:${port}/try`);
  const page = await openWindow(browser, { viewport: { width: 1280, height: 880 } });
  await page.goto(`http://127.0.0.1:${port}/try`);
  await page.locator(".samples").waitFor({ timeout: 300_000 });
  await picture(page, "welcome");
}

mkdirSync(IMAGES, { recursive: true });
const browser = await launchBrowser();
try {
  await startCluster();
  await takePictures(browser);
  await welcomePicture(browser);
} finally {
  await browser.close();
  await Promise.all(children.filter((child) => child.kill("SIGKILL")).map((child) => once(child, "exit")));
}
// After a failure, the folder with the logs stays.
rmSync(folder, { recursive: true });
