// A buyer pays on the checkout page with the provider's form. A stand-in of Stripe.js uses the stand-in of Stripe's API.

import assert from "node:assert/strict";
import { chromium } from "playwright-core";

const config = JSON.parse(process.argv[2]);
const GOOD = "4242424242424242";
const CONFIRMED = "4000002500003155";

async function stripe(method, path, fields) {
  const response = await fetch(`${config.stripe}${path}`, {
    method,
    headers: { authorization: "Bearer sk_test_planted", "stripe-version": "2026-09-30.endive" },
    body: fields && new URLSearchParams(fields),
  });
  const answer = await response.json();
  assert.equal(response.status, 200, `${path}: ${JSON.stringify(answer)}`);
  return answer;
}

const browser = await chromium.launch({
  executablePath: config.chromium,
  args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-proxy-server"],
});
const context = await browser.newContext({ baseURL: config.shop, locale: "en-GB" });
context.setDefaultTimeout(20_000);
await context.addCookies([{ name: "usher_session", value: config.token, url: config.shop, httpOnly: true }]);
await context.route("https://js.stripe.com/**", (route) =>
  route.fulfill({ contentType: "text/javascript", body: config.stripeJs }),
);
await context.exposeFunction("standInToken", async (method, returnUrl) => {
  const fields = { payment_method: method, ...(returnUrl && { return_url: returnUrl }) };
  return (await stripe("POST", "/v1/test_helpers/confirmation_tokens", fields)).id;
});
await context.exposeFunction("standInBank", (secret) =>
  stripe("POST", "/stand-in/bank", { client_secret: secret, agrees: true }),
);
const page = await context.newPage();
const refused = [];
page.on("pageerror", (error) => refused.push(error.message));
page.on("console", (message) => message.text().includes("Security") && refused.push(message.text()));
page.on("request", (request) => {
  const sent = `${request.url()} ${request.postData() ?? ""}`;
  if (request.url().startsWith(config.shop)) assert.ok(!sent.includes(GOOD), "card data reaches the shop");
  if (request.url().startsWith(config.shop)) assert.ok(!sent.includes("_secret_"), "a payment's secret reaches the shop");
});

// The last one confirms the payment at a bank that takes the money at once.
for (const method of [GOOD, CONFIRMED, "ideal"]) {
  await page.goto(`/e/${config.event}/seats`);
  await page.getByRole("button", { name: "Find best seats" }).click();
  await page.getByRole("link", { name: "Keep these seats" }).click();
  const number = page.getByLabel("Card number");
  const problem = page.getByRole("alert");
  await number.or(problem).first().waitFor();
  assert.ok(await number.isVisible(), `no form: ${await problem.allTextContents()}`);
  const options = await page.evaluate(() => window.standInElements);
  const pay = page.getByRole("button", { name: "Pay €20" });
  await pay.click();
  await page.getByText("Your card number is incomplete.").waitFor();
  await number.fill(method);
  await pay.click();
  await page.getByRole("heading", { name: "Your tickets are confirmed", level: 1 }).waitFor();

  // Stripe refuses a payment that differs from what the form was made for.
  const [payment] = (await stripe("GET", "/v1/payment_intents?limit=1")).data;
  assert.deepEqual([options.amount, options.currency], [payment.amount, payment.currency]);
  assert.deepEqual(options.allowedPaymentMethodTypes, payment.allowed_payment_method_types);
  assert.equal(options.captureMethod ?? "automatic_async", payment.capture_method);
}
// The bank's page names the event, but only to the buyer.
const bank = `${page.url().split(/[?#]/)[0]}/bank`;
assert.match(await (await page.request.get(bank)).text(), /class="venue"/);
const anonymous = await fetch(bank);
assert.equal(anonymous.status, 200);
assert.doesNotMatch(await anonymous.text(), /class="venue"/);
assert.deepEqual(refused, []);
await browser.close();
