// People sign in at a shop with HTTPS, a mail server and an identity provider, and buy.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { chromium } from "playwright-core";

const config = JSON.parse(process.argv[2]);
const browser = await chromium.launch({
  executablePath: config.chromium,
  args: ["--no-sandbox", "--disable-gpu", "--no-proxy-server"],
});

async function visitor() {
  const context = await browser.newContext({ baseURL: config.shop, ignoreHTTPSErrors: true, locale: "en-GB" });
  context.setDefaultTimeout(20_000);
  return context.newPage();
}

const press = (page, name) => page.getByRole("button", { name }).click();

/** Chooses seats without being signed in, which leads to the sign-in page. */
async function choose(page) {
  await page.goto(`/e/${config.event}/seats`);
  await press(page, "Find best seats");
  await page.getByRole("heading", { name: "Sign in", exact: true }).waitFor();
}

/** After signing in, which continues with the chosen seats. */
async function buy(page) {
  await page.getByRole("link", { name: "Keep these seats" }).click();
  await press(page, "Pay €");
  await page.getByRole("heading", { name: "Your tickets are confirmed" }).waitFor();
}

/** The code in the mail to this address. */
async function codeFor(address) {
  for (let tries = 0; tries < 200; tries += 1) {
    for (const name of await readdir(`${config.mails}/new`)) {
      const mail = await readFile(`${config.mails}/new/${name}`, "utf8");
      if (mail.includes(`To: ${address}`)) return /^Subject: (\d{6}) /m.exec(mail)[1];
    }
    await pause(100);
  }
  throw new Error(`no mail to ${address}`);
}

async function signInAtProvider(page, name, provider = "Club account") {
  await page.getByRole("link", { name: provider }).click();
  await page.getByPlaceholder("Enter any login").fill(name);
  await page.getByPlaceholder("and password").fill("any");
  await press(page, "Sign-in");
  await press(page, "Continue");
}

async function check(name, test) {
  await test();
  console.log(`ok   ${name}`);
}

await check("a buyer signs in with a code", async () => {
  const page = await visitor();
  await choose(page);
  await page.getByLabel("Email address").fill("ann@example.org");
  await press(page, "Send me a code");
  const code = await codeFor("ann@example.org");
  await page.getByLabel("Sign-in code").fill(`${code.slice(0, 3)} ${code.slice(3)}`);
  await press(page, "Sign in");
  await buy(page);
  const cookies = await page.context().cookies();
  const session = cookies.filter((cookie) => cookie.name.startsWith("__Host-usher_"));
  assert.ok(session.length >= 2 && session.every((cookie) => cookie.secure && cookie.httpOnly));
});

await check("a buyer signs in at an identity provider", async () => {
  const page = await visitor();
  await choose(page);
  await signInAtProvider(page, "bea");
  await buy(page);
  await page.goto("/account");
  await page.getByText("bea@example.org").waitFor();
});

await check("a buyer signs in where the answer is a form, and the secret a signature", async () => {
  const page = await visitor();
  await choose(page);
  await signInAtProvider(page, "dan", "Apple");
  await buy(page);
  await page.goto("/account");
  await page.getByText("dan@example.org").waitFor();
});

await check("an account without a verified address is refused", async () => {
  const page = await visitor();
  await choose(page);
  await signInAtProvider(page, "mallory");
  await page.getByText("This account has no confirmed email address").waitFor();
});

await check("new keys of the provider are used, also for its tokens at the API", async () => {
  const orders = async () => {
    const token = await (await fetch(`${config.provider}/test/token?name=bea`)).text();
    const headers = { authorization: `Bearer ${token}` };
    return fetch(`${config.shop}/api/v1/orders`, { headers });
  };
  const before = await orders();
  assert.equal(before.status, 200);
  assert.equal((await before.json()).orders.length, 1, "the same person as in the browser");
  await fetch(`${config.provider}/test/keys`, { method: "POST" });
  // Keys are fetched at most every 30 seconds.
  let status = 0;
  for (let tries = 0; tries < 60 && status !== 200; tries += 1) {
    ({ status } = await orders());
    if (status !== 200) await pause(1_000);
  }
  assert.equal(status, 200);
  const page = await visitor();
  await choose(page);
  await signInAtProvider(page, "cid");
  await buy(page);
});

await browser.close();
