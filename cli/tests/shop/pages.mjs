// Opens every page in every size, light and dark. Checks accessibility and width, and takes pictures if asked to.
// With `SHOP_LANGUAGES=en,de,fr,es` it opens them at 320 pixels in each of these languages instead.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { config, createEvent, faults, newestCode, orderOf, organize, organizer, shop, token, visitor } from "./browser.mjs";
import { eventually } from "./season-steps.mjs";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** Page by page, in the order of a purchase. Each function leaves the browser on its page. */
const pages = {
  events: (page) => page.goto("/"),
  "events-found": (page) => page.goto("/?search=the"),
  "events-not-found": (page) => page.goto("/?search=nothing"),
  imprint: (page) => page.goto("/imprint"),
  event: (page) => page.goto(`/e/${config.theatre}`),
  "event-before-opening": (page) => page.goto(`/e/${config.later}`),
  async "event-simple"(page) {
    simple ??= await createEvent({ sections: [{ name: "General admission", capacity: 50, price: 1_200 }], max_per_order: 2 });
    await page.goto(`/e/${simple}`);
    // The stepper stops at 1 and at the limit.
    for (const [step, total] of [["less", /12/], ["more", /24/], ["more", /24/]]) {
      await page.locator(`.step-${step}`).press("Enter");
      assert.match(await page.locator(".running-total b").textContent(), total);
    }
  },
  signin: (page) => page.goto("/signin"),
  async "signin-code"(page) {
    // Each address gets only a few codes.
    await page.locator("[name=email]").fill(`ana.duarte+${Date.now() % 10_000}@example.org`);
    await page.locator("[value=address]").click();
    await page.locator("[name=code]").fill("000000");
    await page.locator("[value=code]").click();
    await page.locator("#wrong").waitFor();
  },
  async account(page) {
    await page.locator("[name=code]").fill(await newestCode());
    await page.locator("[value=code]").click();
    await page.waitForURL("**/");
    await page.goto("/account");
  },
  async "account-news"(page) {
    const session = (await page.context().cookies()).find(({ name }) => name === "usher_session");
    const [path, headers] = [`/api/v1/events/${config.theatre}/news-consent`, { authorization: `Bearer ${session.value}` }];
    const { request } = await (await page.request.get(path, { headers })).json();
    assert.equal((await page.request.post(path, { headers, data: request })).status(), 204);
    await page.goto("/account");
    await page.locator("[value=unsubscribe]").waitFor();
  },
  async "account-unsubscribe"(page) {
    const house = await organizer();
    const file = await (await house.request.get("/organizer/subscribers/file?format=en")).text();
    await house.context().close();
    await page.goto(file.match(/\/unsubscribe\/[\w-]+/)[0]);
    await page.locator("main button").waitFor();
  },
  mailbox: (page) => page.goto("/dev/mail"),
  async challenge(page) {
    // Without its script, the page waits.
    await page.route("**/challenge.js", (route) => route.abort());
    await page.goto(`/e/${config.later}`);
    await page.locator("[value=join]").click();
    await page.locator("[data-challenge]").waitFor();
    await page.unroute("**/challenge.js");
  },
  async "queue-before-draw"(page) {
    await page.goto(`/e/${config.later}`);
    await page.locator("[value=join]").click();
    // The browser solves a challenge first.
    await page.locator("[data-view=lobby]").waitFor();
  },
  "queue-join": (page) => page.goto(`/e/${config.crowded}/queue`),
  async "queue-with-place"(page) {
    await page.locator("[value=join]").click();
    await page.locator("[data-people]").waitFor();
    // The chance in words and as a number.
    await page.locator("[data-odds]").getByText(/^[A-Z][a-zè ]+\s?: 1?\d (in|von|chances? sur|de cada) 20$/).waitFor();
  },
  "queue-too-late": (page) => answered(page, { odds: "poor", chance_in_20: 1 }, "[data-too-late]:not([hidden])"),
  "queue-next": (page) => answered(page, { people_ahead: 0, estimated_wait_minutes: 0.5 }, ".soon"),
  "queue-paused"(page) {
    const message = { text: "We are fixing a problem with payments, and expect to continue at 10:20.", posted_at: new Date().toISOString() };
    return answered(page, { sale: { is_paused: true, has_tickets: true, message }, poll_after_ms: 30_000 }, "[data-paused]:not([hidden])");
  },
  "queue-sold-out": (page) => answered(page, { status: "sold_out", poll_after_ms: 30_000 }, "[data-view=sold_out]"),
  draw: (page) => page.goto(`/e/${config.crowded}/draw`),
  async seats(page) {
    await page.goto(`/e/${config.theatre}/seats`);
    await mapDrawn(page);
    // A wide screen shows the first section open.
    await page.locator("details").first().evaluate((section) => section.setAttribute("open", ""));
  },
  async "seats-chosen"(page) {
    // On phones, this opens the full-screen map.
    await page.locator("[data-zoom=all]").click();
    await page.locator("[data-zoom=in]").click();
    await page.locator("canvas").scrollIntoViewIfNeeded();
    // The map moves to seats that are chosen in the list.
    const free = page.locator("[value^='Stalls A-']");
    await free.nth(50).evaluate((seat) => seat.click());
    await free.nth(51).evaluate((seat) => seat.click());
    // The way to the seats arrives a moment later.
    await page.waitForTimeout(700);
  },
  async "seats-found"(page) {
    if (page.viewportSize().width < 900) await page.locator(".map-bar button").click();
    await page.locator("[value=find]").click();
    await page.locator(".keep").waitFor();
  },
  checkout: (page) => page.locator(".keep .main").click(),
  async declined(page) {
    await page.locator("[value=pm_decline]").check();
    await page.locator(".main[value=pay]").click();
    await page.locator(".message").waitFor();
  },
  async confirm(page) {
    await page.locator("[value=pm_3ds]").check();
    await page.locator(".main[value=pay]").click();
    await page.waitForURL("**/bank/**");
    await page.goBack();
    await page.locator("[data-forward]").waitFor();
  },
  async "asking-the-bank"(page) {
    await page.locator("[value=abandon]").click();
    await page.locator(".main[value=pay]").waitFor();
    await faults({ delay_ms: 14_000 });
    await page.locator(".main[value=pay]").click({ timeout: 30_000 });
    await page.locator("[data-order-poll]").waitFor({ timeout: 30_000 });
    await faults({ delay_ms: 0 });
  },
  tickets: (page) => page.locator(".wallet").waitFor({ timeout: 60_000 }),
  my: (page) => page.goto("/my"),
  async "time-over"(page) {
    await page.goto(`/e/${config.short}/seats`);
    await page.locator("[value=find]").click();
    await page.locator("main.over .close-up").waitFor();
  },
  "not-found": (page) => page.goto("/nothing"),
  async tour(page) {
    tour ??= await createTour();
    await page.goto(`/e/${tour.night}`);
  },
  async "tour-night-choice"(page) {
    await page.locator("[name=code]").fill("FANCLUB");
    await page.locator("[value=join]").click();
    await page.locator(".turn").waitFor();
  },
  async "ballot-result"(page) {
    // Until the closing, another browser than the one that has registered gets the form.
    await eventually(async () => {
      const { phases } = await organize("GET", `/${tour.night}/tour`);
      assert.equal(phases.find((phase) => phase.phase_id === tour.ballot).state, "registration_closed");
    });
    await page.context().addCookies([{ name: "usher_session", value: await token("ballot-winner"), url: shop, httpOnly: true }]);
    await page.goto(`/e/${tour.ballot}/queue`);
    await page.locator(".verdict.won").waitFor();
  },
};

/** Shared by all sizes. */
let tour;
let simple;

/** Creates a tour with an open presale, and a ballot whose only participant wins. Returns the ids of its first night and the ballot. */
async function createTour() {
  const inSeconds = (seconds) => new Date(Date.now() + seconds * 1_000).toISOString();
  const about = (day) => ({ starts_at: `2040-06-${day}T18:00:00Z`, time_zone: "Europe/Berlin", town: "Obermühlenbach" });
  const night = await createEvent({ name: "Paper Moons", about: about(18) });
  await createEvent({ name: "Paper Moons", venue: "Flussschifffahrtshalle", night_of: night, about: about(29) });
  const addPhase = (phase) => organize("POST", `/${night}/phases`, { admit_per_minute: 600, share_percent: 50, ...phase });
  await addPhase({ name: "Fan club presale", opens_at: inSeconds(0), ends_at: inSeconds(86_400), access: "shared_code", code: "FANCLUB" });
  const ballot = await addPhase({ name: "Fan ballot", opens_at: inSeconds(90_000), ballot: { closes_at: inSeconds(3_600), winners: 1 } });
  const winner = await visitor("ballot-winner");
  await winner.goto(`/e/${ballot.phase_id}/queue`);
  await winner.locator("[value=join]").click();
  await winner.locator("[data-view=ballot]").waitFor();
  await winner.context().close();
  await organize("PATCH", `/${night}/phases/${ballot.number}`, { closes_at: inSeconds(2) });
  return { night, ballot: ballot.phase_id };
}

/** Lets the waiting room read this position, which only some people have, and waits for what the page makes of it. */
async function answered(page, changes, shown) {
  const url = "**/api/v1/queue/status";
  await page.route(url, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), ...changes } });
  });
  // The page asks at once when the network returns.
  await page.evaluate(() => dispatchEvent(new Event("online")));
  await page.locator(shown).waitFor();
  await page.unroute(url);
}

const mapDrawn = (page) => page.waitForFunction(() => performance.getEntriesByName("map drawn").length > 0);

const SIZES = {
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  desktop: { viewport: { width: 1280, height: 900 } },
  small: { viewport: { width: 320, height: 640 }, locale: "de-DE" },
  "large-letters": { viewport: { width: 320, height: 640 }, locale: "de-DE" },
  // What remains of a small screen at 200 %.
  zoomed: { viewport: { width: 640, height: 450 }, locale: "de-DE" },
};

/** The browser's own setting for the size of text, in pixels. 16 is usual. */
const LETTERS = { "large-letters": 24, zoomed: 32 };

async function setLetters(page, size) {
  const browser = await page.context().newCDPSession(page);
  await browser.send("Page.setFontSizes", { fontSizes: { standard: size, fixed: size } });
}

/** Whether a ticket shows its whole seat. */
async function checkSeats(page, name) {
  const cut = await page.locator(".ticket .label > *").evaluateAll((parts) => {
    const isWhole = (part) => {
      // Tickets are side by side, and each has to fit after it is swiped into view.
      part.closest(".wallet").scrollLeft = part.closest(".ticket").offsetLeft;
      const { left, right } = part.getBoundingClientRect();
      return left >= 0 && right <= document.documentElement.clientWidth && part.scrollWidth <= Math.ceil(right - left);
    };
    return parts.reverse().filter((part) => !isWhole(part)).map((part) => part.textContent);
  });
  assert.deepEqual(cut, [], `${name}: seats that are cut off`);
}

/** Checks that no text is wider than its button, label or heading. */
async function checkTexts(page, name) {
  const cut = await page.locator("button, .main, .second, .plate, h1, h2").evaluateAll((all) =>
    all.filter((one) => one.clientWidth > 1 && one.scrollWidth > one.clientWidth + 1).map((one) => one.textContent),
  );
  assert.deepEqual(cut, [], `${name}: texts that are cut off`);
}

export async function check(page, name) {
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  assert.ok(wide <= 0, `${name} scrolls ${wide} px sideways`);
  // The page's own policy forbids injected scripts; the browser's debugging protocol is not subject to it.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  const found = await page.evaluate(async (values) => {
    // To describe every element that passes would take longer than the checks.
    const { violations } = await window.axe.run({ runOnly: { type: "tag", values }, resultTypes: ["violations"] });
    return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
  }, RULES);
  assert.deepEqual(found, [], name);
}

const BYTES_MAX = 60_000;

/** Keeps a picture of the page, if the test was asked to. */
export async function keepPicture(page, picture) {
  if (config.screenshots) await save(await page.screenshot(), `${config.screenshots}/${picture}.webp`);
}

/** Writes a picture as WebP, as well as its size allows. Chromium encodes it. */
async function save(png, path) {
  const page = await visitor(null);
  let file;
  for (let quality = 0.9; !file || file.length > BYTES_MAX; quality -= 0.15) {
    const url = await page.evaluate(async ([source, level]) => {
      const image = await createImageBitmap(await (await fetch(source)).blob());
      const canvas = new OffscreenCanvas(image.width, image.height);
      canvas.getContext("2d").drawImage(image, 0, 0);
      const blob = await canvas.convertToBlob({ type: "image/webp", quality: level });
      return [...new Uint8Array(await blob.arrayBuffer())];
    }, [`data:image/png;base64,${png.toString("base64")}`, quality]);
    file = Buffer.from(url);
  }
  await page.context().close();
  mkdirSync(config.screenshots, { recursive: true });
  writeFileSync(path, file);
}

/** Opens each page once, and checks it in each of the colour `schemes`. */
export async function everyPage(size, schemes, language) {
  const isGuest = (name) => /^(signin|account)/.test(name);
  const options = { ...SIZES[size], reducedMotion: "reduce" };
  if (language) options.locale = language === "en" ? "en-GB" : language;
  const variant = language ? `${size}-${language}` : size;
  const person = await visitor(variant, options);
  const guest = await visitor(null, options);
  if (LETTERS[size]) for (const page of [person, guest]) await setLetters(page, LETTERS[size]);
  for (const [name, open] of Object.entries(pages)) {
    const page = isGuest(name) ? guest : person;
    await open(page);
    await page.waitForLoadState("load");
    for (const colorScheme of schemes) {
      await page.emulateMedia({ colorScheme });
      const picture = `${name}-${variant}${colorScheme === "dark" ? "-dark" : ""}`;
      if (language || /phone|desktop/.test(size)) await keepPicture(page, picture);
      await check(page, picture);
      if (name === "tickets") await checkSeats(page, picture);
      if (language) await checkTexts(page, picture);
    }
    if (name === "seats" && size === "small") {
      await page.evaluate(() => scrollTo(0, 0));
      const button = await page.locator("[value=find]").boundingBox();
      assert.ok(button.y + button.height <= 640, "the button is not visible without scrolling");
    }
  }
}

/** The pages of a purchase that differ at an event without seats, in one size only. */
async function festivalPages(locale) {
  const tiers = [{ name: "Early bird", price: 9_900, quantity: 50, type_prices: { Child: 0 } }, { name: "Regular", price: 12_900 }];
  const event = await createEvent({
    sections: [],
    about: { questions: [{ kind: "name" }, { kind: "choice", text: "Size", options: ["S", "M", "L", "XL"], ticket_types: ["Adult"] }] },
    ticket_types: [{ name: "Adult" }, { name: "Child", needs_adult: true }],
    days: [{ name: "Day 1", starts_at: "2040-07-06T12:00:00Z", ends_at: "2040-07-07T01:00:00Z", capacity: 100 }],
    areas: [{ name: "Festival pass with backstage tour", days: ["Day 1"], tiers }, { name: "Donation", kind: "donation", tiers: [{ price: 500 }] }],
  });
  const page = await visitor(`festival-${locale}`, { ...SIZES.small, locale });
  for (const [name, open] of Object.entries({
    event: () => page.goto(`/e/${event}`),
    async steppers() {
      const [adult, , donation] = await page.locator(".step-more").all();
      for (const button of [adult, adult, donation, donation]) await button.click();
      assert.match(await page.locator(".running-total b").textContent(), /208/);
    },
    checkout: () => page.locator("[value=order]").click().then(() => page.waitForURL("**/o/**")),
    extras: () => page.goto(`/e/${event}/extras`),
  })) {
    await open();
    await page.waitForLoadState("load");
    await keepPicture(page, `festival-${name}-small-${locale}`);
    await check(page, `festival ${name}`);
    if (name !== "steppers" && name !== "checkout") continue;
    await page.emulateMedia({ colorScheme: "dark" });
    await check(page, `festival ${name} in the dark`);
    await page.emulateMedia({ colorScheme: "light" });
  }
}

/** The organizer offers bank transfer, and a buyer chooses it and gets the tickets when a clerk has booked the money. */
async function bankTransferPages() {
  const event = await createEvent({ about: { starts_at: "2040-07-06T18:00:00Z" } });
  const [office, page] = [await organizer("olga", SIZES.phone), await visitor("by-transfer", { ...SIZES.phone, viewport: SIZES.small.viewport })];
  await office.goto("/organizer/house");
  await office.locator("[name=holder]").fill("Old Theatre");
  await office.locator("[name=iban]").fill("de89 3704 0044 0532 0130 00");
  await office.locator("[name=iban]").press("Enter");
  await office.locator(".message.good").waitFor();
  await office.goto(`/organizer/events/${event}/bank-transfer`);
  await office.locator("[name=days_to_pay]").press("Enter");
  await office.getByText("Bank transfer is on.").waitFor();
  await check(office, "terms of bank transfer");

  await page.goto(`/e/${event}/seats`);
  await page.locator("[value=find]").click();
  await page.waitForURL("**/o/**");
  const order = orderOf(page);
  await page.goto(`/o/${order}`);
  await check(page, "checkout with bank transfer");
  await page.locator("[value=transfer]").click();
  await page.locator(".bank-code svg").waitFor();
  await keepPicture(page, "bank-transfer-small");
  await check(page, "bank transfer");
  const details = await page.locator(".bank-details dd > span").allTextContents();
  assert.deepEqual(details.slice(0, 2), ["Old Theatre", "DE89 3704 0044 0532 0130 00"]);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: /^Copy ?: IBAN/ }).click();
  await page.getByRole("button", { name: /^Copied/ }).waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "DE89370400440532013000");
  await page.goto("/my");
  assert.deepEqual(await page.locator(".bank-details dd > span").allTextContents(), details);

  await office.goto(`/organizer/orders?text=${encodeURIComponent(details[3])}`);
  await office.locator(`a[href^="/organizer/orders/${order}"]`).first().click();
  await office.locator("[popovertarget*=transfer]").first().click();
  await office.locator("[value=transfer]").click();
  await office.locator(".message.good").waitFor();
  await page.goto(`/o/${order}`);
  await page.locator(".wallet").waitFor();
}

const bySize = {
  "a purchase by bank transfer is accessible on a phone": bankTransferPages,
  "the pages of a festival fit 320 pixels, in German": () => festivalPages("de"),
  "all pages are accessible on a phone, light and dark": () => everyPage("phone", ["light", "dark"]),
  "all pages are accessible on a desktop, light and dark": () => everyPage("desktop", ["light", "dark"]),
  "all pages fit 320 pixels, in German, light and dark": () => everyPage("small", ["light", "dark"]),
};

const languages = process.env.SHOP_LANGUAGES?.match(/[\w-]+/g);
const inLanguage = (language) => [`all pages fit 320 pixels, in ${language}`, () => everyPage("small", ["light"], language)];

export const checks = languages ? Object.fromEntries(languages.map(inLanguage)) : bySize;
