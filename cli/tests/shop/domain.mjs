// Buyers at a house's own domain, and at the operator's. Both are the same nginx, with a front behind it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { allow, config, createEvent, find, heading, orderOf, organize, press, shop, signInByMail, token, visitor } from "./browser.mjs";

const HOUSE = "Harbour Stage";
const OTHERS = /megatix|\brival/i;

allow(config.domain);
allow(config.operator);

async function nameHouse() {
  const headers = { "content-type": "application/json", authorization: `Bearer ${await token("olga", "organizer")}` };
  const { revision } = await (await fetch(`${shop}/api/v1/house`, { headers })).json();
  const body = JSON.stringify({ revision, face: { name: HOUSE } });
  const response = await fetch(`${shop}/api/v1/house`, { method: "PATCH", headers, body });
  assert.equal(response.status, 200, await response.text());
}

/** The page is at the house's domain, and names the house and nobody else. */
async function assertOwn(page) {
  assert.ok(page.url().startsWith(`${config.domain}/`), page.url());
  assert.doesNotMatch(await page.content(), OTHERS, page.url());
  assert.ok((await page.getByRole("banner").innerText()).includes(HOUSE), page.url());
}

/** Status and bytes of a path, as the page gets them. */
async function load(page, path) {
  const [status, bytes] = await page.evaluate(async (url) => {
    const response = await fetch(url);
    return [response.status, [...new Uint8Array(await response.arrayBuffer())]];
  }, path);
  return { status, body: Buffer.from(bytes) };
}

/** Pays with a card whose bank asks the buyer, so that the provider sends the browser back. */
async function payThroughBank(page) {
  await page.getByLabel("Payment that requires authentication").check();
  await press(page, /^Pay /);
  await heading(page, "Test bank");
  await press(page, "Confirm");
  await heading(page, "Your tickets are confirmed");
}

async function mailsTo(address) {
  const { mails } = await (await fetch(`${shop}/dev/mails`)).json();
  return mails.filter((mail) => mail.to === address);
}

export const checks = {
  async "a buyer passes the waiting room and pays at the house's domain, which names nobody else"() {
    await nameHouse();
    const event = await createEvent({ name: "The Night Ferry", about: { seller: HOUSE }, queue: { admit_per_minute: 0 } });
    const page = await visitor(null, { baseURL: config.domain });
    // The front keeps lists for a second, and must not give the operator's to the house.
    await page.goto(`${config.operator}/`);
    await page.getByText("Rival Revue").first().waitFor();
    await page.goto("/");
    await assertOwn(page);
    await page.getByRole("link", { name: "The Night Ferry" }).first().click();
    await heading(page, "The Night Ferry");
    await assertOwn(page);

    await page.goto(`/e/${event}/queue`);
    await heading(page, "Sign in");
    await assertOwn(page);
    await signInByMail(page, "ann@example.org");
    await press(page, "Join the waiting room");
    await page.locator("[data-people]").waitFor();
    await assertOwn(page);
    await organize("PATCH", `/${event}/sale`, { admit_per_minute: 600 });
    await page.waitForURL("**/seats");
    await assertOwn(page);
    await find(page);
    await assertOwn(page);
    await payThroughBank(page);
    await assertOwn(page);

    const order = orderOf(page);
    for (const file of ["tickets.pdf", "receipt.pdf"]) {
      const { status, body } = await load(page, `/o/${order}/${file}`);
      assert.equal(status, 200, file);
      const text = execFileSync(config.pdftotext, ["-", "-"], { input: body, encoding: "utf8" });
      assert.match(text, /Night\s+Ferry/, file);
      assert.doesNotMatch(text, OTHERS, file);
    }
    const mails = await mailsTo("ann@example.org");
    assert.ok(mails.some(({ text }) => text.includes("valid only at harbour.localhost.")), "the code's email names the domain");
    assert.ok(mails.some(({ text }) => text.includes(`${config.domain}/o/${order}`)), "the order's email leads to the domain");
    assert.doesNotMatch(JSON.stringify(mails), OTHERS);
    await page.goto("/my");
    await assertOwn(page);

    // The front has a view of the other house's event by now.
    const other = await visitor(null, { baseURL: config.operator });
    await other.goto(`/e/${config.rival}`);
    await heading(other, "Rival Revue");
    const foreign = [`/e/${config.rival}`, `/e/${config.rival}/seats`, `/api/v1/events/${config.rival}`, `/api/v1/events/${config.rival}/house`];
    for (const path of [...foreign, "/organizer", "/gate", "/account/data", "/docs"]) {
      const { status, body } = await load(page, path);
      assert.equal(status, 404, path);
      assert.doesNotMatch(body.toString(), OTHERS, path);
    }

    // The rights to export and erase the account need the operator's domain.
    await page.goto("/account");
    assert.equal(await page.getByRole("link", { name: "Manage your account" }).getAttribute("href"), `${config.operator}/account`);
    assert.deepEqual(await page.getByRole("main").getByRole("button").allInnerTexts(), ["Sign out"]);
  },

  async "a payment that began at the operator's domain returns there"() {
    const event = await createEvent({ name: "Matinee" });
    const page = await visitor(null, { baseURL: config.operator });
    await page.goto("/signin");
    await signInByMail(page, "ben@example.org");
    await page.goto(`/e/${event}/seats`);
    await find(page);
    await payThroughBank(page);
    assert.ok(page.url().startsWith(`${config.operator}/o/`), page.url());
  },
};
