// What a buyer can rely on, in a real browser. Each check is a sentence and its proof.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  ask, atLocalhost, charged, config, createEvent, faults, find, heading, joinBeforeOpening, newestCode, organize, orderOf, payments,
  press, reserve, reserveByApi, visitor, visitorsState,
} from "./browser.mjs";

export const checks = {
  async "somebody buys two seats with the keyboard only, with at most 30 keys from the seats to the payment"() {
    const page = await visitor("keyboard");
    const focused = () => page.evaluate(() => document.activeElement.textContent.trim() || document.activeElement.name);
    let keys = 0;
    const type = (key) => {
      keys += 1;
      return page.keyboard.press(key);
    };
    const tabTo = async (text) => {
      for (let count = 0; count < 60; count += 1) {
        await type("Tab");
        if ((await focused()).includes(text)) return type("Enter");
      }
      throw new Error(`${text} cannot be reached with Tab`);
    };
    await page.goto("/");
    await tabTo("The Night Ferry");
    await heading(page, "The Night Ferry");
    await tabTo("Choose seats");
    await page.waitForURL("**/seats");
    keys = 0;
    await tabTo("Find best seats");
    await heading(page, "We found these seats for you");
    await tabTo("Keep these seats");
    await heading(page, "Checkout");
    await tabTo("Pay €136");
    await heading(page, "Your tickets are confirmed");
    assert.ok(keys <= 30, `${keys} keys`);
    assert.equal(await page.getByRole("img", { name: "Ticket code" }).count(), 2);
  },

  async "somebody adds a passkey, and signs in with it without a mail"() {
    const page = await visitor(null, { baseURL: atLocalhost(config.nodes[0]) });
    const device = await page.context().newCDPSession(page);
    await device.send("WebAuthn.enable");
    await device.send("WebAuthn.addVirtualAuthenticator", {
      options: {
        protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true,
        automaticPresenceSimulation: true,
      },
    });
    await page.goto("/signin");
    await page.getByLabel("Email address").fill("kim@example.org");
    await press(page, "Send me a code");
    await heading(page, "Check your email");
    await page.getByLabel("Sign-in code").fill(await newestCode());
    await press(page, "Sign in");
    await page.getByRole("link", { name: "Account" }).click();
    await page.getByLabel("Name, such as My phone").fill("Kim's phone");
    await press(page, "Add a passkey");
    await page.getByText("Kim's phone").waitFor();
    await page.getByRole("button", { name: "Sign out", exact: true }).click();
    await page.getByRole("link", { name: "Sign in" }).click();
    await press(page, "Sign in with a passkey");
    await page.getByRole("link", { name: "Account" }).click();
    await page.getByText("kim@example.org").waitFor();
    await press(page, "Remove");
    await page.getByText("Kim's phone").waitFor({ state: "detached" });
  },

  async "somebody signs in with a pasted code, after wrong ones"() {
    const page = await visitor(null);
    const requestCode = async () => {
      await page.goto("/signin?change=1");
      await page.getByLabel("Email address").fill("eva@example.org");
      await press(page, "Send me a code");
      await heading(page, "Check your email");
      return newestCode();
    };
    const code = await requestCode();
    const field = page.getByLabel("Sign-in code");
    assert.equal(await field.getAttribute("autocomplete"), "one-time-code");
    const wrong = code === "000000" ? "000001" : "000000";
    // After the last try even the right code is refused.
    do {
      await field.fill(wrong);
      await press(page, "Sign in");
      await page.getByRole("alert").waitFor();
    } while (await page.getByText("Attempts left").isVisible());
    await field.fill(code);
    await press(page, "Sign in");
    await page.getByText("This sign-in code is no longer valid.").waitFor();
    const next = await requestCode();
    await field.focus();
    // As a paste does: all at once, without keys.
    await page.keyboard.insertText(` ${next.slice(0, 3)} ${next.slice(3)}`);
    await press(page, "Sign in");
    await page.getByRole("link", { name: "Account" }).click();
    await page.getByText("eva@example.org").waitFor();
  },

  async "somebody buys without scripts"() {
    const page = await visitor("plain", { javaScriptEnabled: false });
    await page.goto("/");
    await page.getByRole("link", { name: "The Night Ferry" }).click();
    await page.getByRole("link", { name: "Choose seats" }).click();
    await find(page);
    await press(page, "Pay €136");
    await heading(page, "Your tickets are confirmed");
    assert.deepEqual(await payments(page), ["captured"]);
  },

  async "of two people who take the same seats, the second gets others with one more click"() {
    const [ann, ben] = [await visitor("ann"), await visitor("ben", { javaScriptEnabled: false })];
    for (const page of [ann, ben]) {
      await page.goto(`/e/${config.play}/seats`);
      await page.getByText("Gallery", { exact: false }).first().click();
      await page.getByLabel("Gallery, Row 3, Seat 10, €18.50").check({ force: true });
      await page.getByLabel("Gallery, Row 3, Seat 11, €18.50").check({ force: true });
    }
    assert.equal(await ann.locator(".sum").textContent(), "2 tickets, €37");
    await press(ann, "Reserve seats");
    await heading(ann, "Checkout");
    await ben.getByRole("button", { name: "Reserve seats" }).last().click();
    await ben.getByText("Those seats are no longer available.").waitFor();
    await ben.getByText("Available nearby: Gallery, Row 3, Seat").waitFor();
    await ben.getByRole("button", { name: "Reserve seats" }).first().click();
    await heading(ben, "Checkout");
  },

  async "the list names every free seat, and a seat that is taken disappears from it"() {
    const [ann, ben] = [await visitor("carla"), await visitor("david")];
    await ann.goto(`/e/${config.play}/seats`);
    await ann.getByText("Circle", { exact: false }).first().click();
    const seat = ann.getByRole("checkbox", { name: "Circle, Row 2, Seat 5, €42", exact: true });
    assert.equal(await seat.count(), 1);
    const names = await ann.locator("input[name=seat]").evaluateAll((seats) => seats.map((one) => one.ariaLabel));
    assert.ok(names.length > 500 && names.every((name) => /^[A-Z][a-z ]+, Row\s\d+, Seat\s\d+, €[\d.]+$/.test(name)));
    await ann.getByLabel("Circle, Row 6, Seat 1, €42", { exact: true }).check({ force: true });
    await seat.focus();
    const before = await visitorsState(ann);
    await ben.goto(`/e/${config.play}/seats`);
    await ben.getByText("Circle", { exact: false }).first().click();
    await ben.getByLabel("Circle, Row 2, Seat 5, €42", { exact: true }).check({ force: true });
    await press(ben, "Reserve seats");
    await heading(ben, "Checkout");
    // The seat keeps the focus until the visitor moves on, but cannot be chosen.
    await ann.waitForFunction(() => document.querySelector("[value=Circle-2-5]").ariaDisabled);
    await ann.keyboard.press("Space");
    assert.deepEqual(await visitorsState(ann), before);
    await ann.keyboard.press("Tab");
    await ann.waitForFunction(() => document.querySelector("[value=Circle-2-5]").disabled);
    await ann.reload();
    assert.equal(await ann.locator("[value=Circle-2-5]").count(), 0);
  },

  async "the countdown is right although the browser's clock is ten minutes wrong"() {
    const page = await visitor("late");
    await page.addInitScript(() => {
      const now = Date.now;
      Date.now = () => now() + 600_000;
    });
    await reserve(page);
    const { until, shown } = await page.evaluate(() => {
      const time = document.querySelector("[data-countdown]");
      return { until: Number(time.dataset.countdown), shown: time.querySelector("progress").value };
    });
    const left = (until - Date.now()) / 1000;
    // Far less than the error of the clock, and more than a busy machine is late.
    assert.ok(Math.abs(left - shown) < 60, `${left} s are left, ${shown} s are shown`);
  },

  async "reload, back button and second tab lead to one order with one clock and one charge"() {
    const page = await visitor("tabs");
    await reserve(page);
    const order = page.url();
    const until = () => page.locator("[data-countdown]").getAttribute("data-countdown");
    const first = await until();
    await page.reload();
    assert.equal(await until(), first);
    await page.goBack();
    await page.goBack();
    await find(page);
    assert.equal(page.url(), order);
    const tab = await page.context().newPage();
    await tab.goto(order);
    await Promise.all([press(page, "Pay €136"), press(tab, "Pay €136")]);
    await heading(page, "Your tickets are confirmed");
    await heading(tab, "Your tickets are confirmed");
    assert.deepEqual(await payments(page), ["captured"]);
  },

  async "after a declined card another one pays, and only that one is charged"() {
    const page = await visitor("declined");
    await reserve(page);
    await page.getByLabel("Declined payment").check();
    await press(page, "Pay €136");
    await page.getByText("your tickets are still reserved").waitFor();
    await press(page, "Pay €136");
    await heading(page, "Your tickets are confirmed");
    assert.deepEqual(await payments(page), ["captured", "declined"]);
  },

  async "the bank asks the buyer, who confirms, refuses or comes back to pay in another way"() {
    const pay = async (name) => {
      const page = await visitor(name);
      await reserve(page);
      await page.getByLabel("Payment that requires authentication").check();
      await press(page, "Pay €136");
      await heading(page, "Test bank");
      return page;
    };
    const confirms = await pay("confirms");
    await press(confirms, "Confirm");
    await heading(confirms, "Your tickets are confirmed");
    assert.deepEqual(await payments(confirms), ["captured"]);

    const refuses = await pay("refuses");
    await press(refuses, "Refuse");
    await refuses.getByText("The payment did not go through.").waitFor();
    await press(refuses, "Pay €136");
    await heading(refuses, "Your tickets are confirmed");
    assert.deepEqual(await payments(refuses), ["captured", "declined"]);

    const returns = await pay("returns");
    await returns.goBack();
    await heading(returns, "Confirm the payment with your bank");
    await press(returns, "Change payment method");
    await heading(returns, "Checkout");
    assert.deepEqual(await payments(returns), ["cancelled"]);
    await press(returns, "Pay €136");
    await heading(returns, "Your tickets are confirmed");
    assert.deepEqual(await payments(returns), ["cancelled", "captured"]);
  },

  async "the price is the same on every page, at the provider and on the printed tickets"() {
    const page = await visitor("prices");
    await page.goto(`/e/${config.play}`);
    await page.getByText("€68", { exact: false }).first().waitFor();
    await reserve(page);
    await page.getByText("€136", { exact: true }).waitFor();
    await press(page, "Pay €136");
    await heading(page, "Your tickets are confirmed");
    await page.getByText("€136 was paid.", { exact: false }).waitFor();
    assert.equal(await charged(page), 13_600);
    const pdf = await page.request.get(`${page.url()}/tickets.pdf`);
    const text = execFileSync(config.pdftotext, ["-", "-"], { input: await pdf.body(), encoding: "utf8" });
    assert.equal(text.match(/€68\b/g).length, 2, text);
  },

  async "a reduced ticket is paid at the reduced price, after the page has shown it"() {
    const page = await visitor("reduced", { javaScriptEnabled: false });
    await reserve(page, config.types);
    await page.locator("[name=type]").first().selectOption("Reduced");
    // A browser that translates the page changes the labels, and the form still has to send the ticket types.
    await page.locator("[name=type] option").evaluateAll((all) => all.forEach((option) => (option.firstChild.data = "Tarif traduit")));
    await press(page, "Pay €100");
    await page.getByText("The total has changed").waitFor();
    assert.deepEqual(await payments(page), []);
    await press(page, "Pay €80");
    await heading(page, "Your tickets are confirmed");
    assert.equal(await charged(page), 8_000);
  },

  async "tickets that cost nothing are got without a card, and an adult beside a child still pays"() {
    const page = await visitor("family");
    const choose = async (seat, type) => page.locator("[name=type]").nth(seat).selectOption(type);
    const button = (name) => page.getByRole("button", { name, exact: true });
    await reserve(page, config.types);
    await choose(0, "Child");
    await button("Pay €50").waitFor();
    await choose(1, "Child");
    await button("Get free tickets").waitFor();
    assert.equal(await page.getByText("card", { exact: false }).count(), 0);
    await choose(1, "Full price");
    await press(page, "Pay €50");
    await heading(page, "Your tickets are confirmed");
    assert.equal(await charged(page), 5_000);

    await reserve(page, config.types);
    await choose(0, "Child");
    await button("Pay €50").waitFor();
    await choose(1, "Child");
    await press(page, "Get free tickets");
    await heading(page, "Your tickets are confirmed");
    assert.deepEqual(await payments(page), []);
  },

  async "my tickets begin with what is unpaid and with the next event, and say where the money of a cancelled one goes"() {
    const page = await visitor("regular");
    const day = (count) => new Date(Date.now() + count * 86_400_000).toISOString();
    const create = (name, days) => createEvent({ name, about: { starts_at: day(days), time_zone: "Europe/Berlin" } });
    const [later, next, cancelled, unpaid] = [await create("Later", 9), await create("Next", 3), await create("Off", 2), await create("Unpaid", 5)];
    for (const event of [later, next, cancelled]) {
      await reserve(page, event);
      await press(page, "Pay €100");
      await heading(page, "Your tickets are confirmed");
    }
    const tickets = page.url();
    await reserve(page, unpaid);
    const order = orderOf(page);
    await organize("PATCH", `/${cancelled}/sale`, { action: "cancel" });
    await organize("PATCH", `/${next}`, { venue: "New Hall" });
    await page.goto(tickets);
    await heading(page, "The event is cancelled.");
    assert.equal(await page.locator(".qr").count(), 0);

    await page.goto("/my");
    const titles = await page.locator("main h2").allInnerTexts();
    assert.deepEqual(titles, ["Unpaid", "Next", "Later", "Cancelled, returned and transferred"]);
    await page.getByText("New Hall (instead of Old Theatre)").waitFor();
    await page.getByText("Cancelled: Off").waitFor();
    await page.getByText("€100 is being refunded to your original payment method.").waitFor();
    await page.getByText("Reserved until").waitFor();
    await page.getByRole("link", { name: "Continue to payment" }).click();
    await heading(page, "Checkout");
    assert.equal(orderOf(page), order);
  },

  async "where all places are alike, people are asked once how many tickets they want"() {
    const floor = await createEvent({ sections: [{ name: "Floor", capacity: 5, price: 1_200 }] });
    const page = await visitor("dancer");
    await page.goto(`/e/${floor}/seats`);
    assert.equal(await page.getByText("How many tickets?").count(), 1);
    assert.deepEqual(await page.getByRole("option").allTextContents(), ["0", "1", "2", "3", "4", "5"], "no more than are free");
    await page.getByLabel("Floor, €12").selectOption("3");
    await press(page, "Continue");
    await heading(page, "Checkout");
    await page.getByRole("button", { name: "Change tickets" }).click();
    await page.getByLabel("Floor, €12").selectOption("4");
    await press(page, "Continue");
    await press(page, "Pay €48");
    await heading(page, "Your tickets are confirmed");
  },

  async "an address that is pasted with what stands around it is the same person"() {
    const page = await visitor(null);
    await page.goto("/signin");
    const field = page.getByLabel("Email address");
    await field.fill("eva@example,org");
    await press(page, "Send me a code");
    await page.getByText("Please replace “,”").waitFor();
    await field.fill("Eva Sand <\u200beva.sand@example.org>, ");
    await press(page, "Send me a code");
    await page.getByText("eva.sand@example.org", { exact: true }).waitFor();
  },

  async "a shared link has a picture of the size that the page states"() {
    const page = await visitor(null);
    await page.goto(`/e/${config.play}`);
    const sizes = await page.evaluate(async () => {
      const stated = (name) => document.querySelector(`[property="og:image${name}"]`).content;
      const image = new Image();
      image.src = new URL(stated(""), location).pathname;
      await image.decode();
      return [image.naturalWidth, image.naturalHeight, Number(stated(":width")), Number(stated(":height"))];
    });
    assert.deepEqual(sizes, [1_200, 630, 1_200, 630]);
  },

  async "when the time is over, the page says that nothing was charged, and the provider agrees"() {
    const page = await visitor("slow");
    // The seats are held for seconds, so on a busy machine the time is over when the order's page appears.
    await page.goto(`/e/${config.short}/seats`);
    await press(page, "Find best seats");
    await heading(page, "Your reservation has expired");
    await page.getByText("Nothing was charged.").waitFor();
    assert.deepEqual(await payments(page), []);
    const first = page.url();
    await press(page, "Try the same seats");
    await page.waitForURL((url) => url.pathname.startsWith("/o/") && url.href !== first);
  },

  async "the waiting room says that the connection is lost, and goes on when it is back"() {
    const page = await visitor("offline");
    await page.goto(`/e/${config.later}`);
    await press(page, "Join the waiting room");
    await heading(page, "You are in the waiting room");
    const title = await page.title();
    for (let time = 0; time < 2; time += 1) {
      await page.context().setOffline(true);
      await page.getByText("Connection lost. You keep your place").waitFor();
      assert.match(await page.title(), /^No connection · /);
      await page.context().setOffline(false);
      await page.getByText("Connection lost.").waitFor({ state: "detached" });
      assert.equal(await page.title(), title);
    }

    // The answer after that has a new opening time.
    const opensAt = new Date(Date.now() + 1_800_000).toISOString();
    await page.route("**/api/v1/queue/status", async (route) => {
      const json = await (await route.fetch()).json();
      await route.fulfill({ json: { ...json, sale: { ...json.sale, opens_at: opensAt } } });
    });
    await page.evaluate(() => dispatchEvent(new Event("online")));
    await page.getByText("The opening time has changed").waitFor();
    await page.locator("[data-countdown]").getByText(/^(30|2\d):\d\d$/).waitFor();
  },

  async "after the back button the page shows the present seats, and another number changes the order"() {
    const page = await visitor("changes");
    await page.goto(`/e/${config.theatre}/seats`);
    const taken = await page.locator("[name=seat]").nth(300).getAttribute("value");
    await page.locator("[value=find]").click();
    await heading(page, "We found these seats for you");
    const earlier = page.url();
    const labels = () => page.locator(".plate").allTextContents();
    const first = await labels();
    assert.equal(first.length, 2);
    assert.match(first[0], /^[A-Z]+\s\d+$/);
    await press(page, "Show other seats");
    await page.waitForURL((url) => url.href !== earlier);
    const second = await labels();
    assert.ok(second.every((label) => !first.includes(label)), `${second} after ${first}`);

    // Somebody else takes a seat while the page is not open.
    await reserveByApi("changes meanwhile", config.theatre, [taken]);
    await page.goBack();
    await page.goBack();
    await page.locator(".held").getByText(second[0]).waitFor();
    assert.equal(await page.locator(`[value="${taken}"]`).count(), 0);
    assert.equal(await page.locator("[name=seat]:checked").count(), 2);
    await page.getByRole("radio", { name: "3", exact: true }).check({ force: true });
    await find(page);
    assert.equal((await labels()).length, 3);
    const order = page.url();
    await page.goto(earlier);
    assert.equal(page.url(), order, "the first order is now this one");
  },

  async "an order that another browser has reserved is changed, and not refused as too many tickets"() {
    const [phone, laptop] = [await visitor("two browsers"), await visitor("two browsers")];
    for (const page of [phone, laptop]) {
      await page.goto(`/e/${config.types}/seats`);
      await page.getByRole("radio", { name: "4", exact: true }).check({ force: true });
    }
    await find(phone);
    // The list of a person's orders follows a moment later.
    do {
      await laptop.locator("[value=find]").click();
      await laptop.locator(".keep").or(laptop.getByRole("alert")).first().waitFor();
    } while ((await laptop.locator(".keep").count()) === 0);
    await phone.reload();
    await heading(phone, "Your reservation was cancelled");
  },

  async "the waiting room leads to the seats by itself, and announces the turn to people who want a sound"() {
    const page = await visitor("patient");
    const other = await visitor("impatient");
    await other.addInitScript(() => {
      const create = AudioContext.prototype.createOscillator;
      AudioContext.prototype.createOscillator = function count() {
        document.documentElement.dataset.tones = Number(document.documentElement.dataset.tones ?? 0) + 1;
        return create.call(this);
      };
    });
    const event = await joinBeforeOpening([other, page]);
    await press(other, "Play a sound when it is my turn");
    assert.equal(await other.locator("html").getAttribute("data-tones"), "3", "people hear what they will hear");
    await heading(other, "It is your turn");
    assert.match(await other.title(), /^It is your turn · /);
    assert.ok(Number(await other.locator("html").getAttribute("data-tones")) > 10);
    await other.waitForURL("**/seats");
    await page.waitForURL("**/seats", { timeout: 60_000 });
    await page.getByText("Select tickets by").waitFor();
    await find(page);

    // Both took part in the draw, and can repeat it.
    await page.goto(`/e/${event}/draw`);
    await press(page, "Check my place");
    await page.getByText(/The draw makes you number [12] of 2/).waitFor();
    await page.getByText(/this browser saved at/).waitFor();
    await press(page, "Check the whole draw");
    await page.locator("#whole").getByText("All 2 people took part once").waitFor();
    await page.locator("#whole").getByText(/The draw makes you number [12] of 2/).waitFor();
    assert.equal(await page.locator(".steps .bad").count(), 0);

    // The published line has to have the tag of the join.
    await page.evaluate((key) => localStorage.setItem(key, JSON.stringify({ ...JSON.parse(localStorage.getItem(key)), group: "ab".repeat(16) })), `group-${event}`);
    await press(page, "Check my place");
    await page.locator(".steps .bad").getByText("a different domain tag").waitFor();
  },

  async "far from their turn, buyers poll the public document, and a stale one does not keep them waiting"() {
    const page = await visitor("distant", { viewport: { width: 390, height: 400 } });
    await page.goto(`/e/${config.crowded}/queue`);
    await press(page, "Join the waiting room");
    await page.locator("[data-people]").waitFor();
    const polls = [];
    const room = { state: "open", admitted: 3_000, admit_per_minute: 500, available: 9_000 };
    const status = { status: "waiting", queue_position: 5_001, people_ahead: 4_000, estimated_wait_minutes: null, poll_after_ms: 10 };
    await page.route("**/api/v1/queue/status", (route) => {
      polls.push("personal");
      return route.fulfill({ json: status });
    });
    await page.route("**/api/v1/events/*/queue", async (route) => {
      const { cookie, authorization } = await route.request().allHeaders();
      polls.push(cookie ?? authorization ?? "public");
      return route.fulfill({ json: room });
    });
    // The page's timer is replaced by one that does not wait.
    await page.evaluate(() => {
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function soon() {
        post.call(this, 50);
      };
      dispatchEvent(new Event("online"));
    });
    await page.locator("[data-ahead]").getByText("2,000").waitFor();
    await page.locator(".position a").focus();
    const before = await visitorsState(page);
    room.admitted = 3_100;
    status.people_ahead = 1_900;
    await page.locator("[data-ahead]").getByText("1,900").waitFor();
    assert.deepEqual(await visitorsState(page), before);
    while (polls.length < 17) await page.waitForTimeout(50);
    assert.deepEqual(polls.slice(0, 17), ["personal", ...Array(15).fill("public"), "personal"]);

    // A pause and its message arrive as text, also for the person who is next.
    const sale = { is_paused: true, has_tickets: true, message: { text: "<b>Soon</b>", posted_at: new Date().toISOString() } };
    Object.assign(status, { sale, people_ahead: 0 });
    Object.assign(room, { sale, state: "paused", admitted: 5_000 });
    await page.getByText("<b>Soon</b>").waitFor();
    assert.match(await page.title(), /^Paused · /);
    assert.doesNotMatch(await page.locator("main").innerText(), /You are next|Your turn|Ahead of you/);

    // A page that says "Sold out" asks only the cache, and continues when tickets come back.
    Object.assign(status, { sale: {}, status: "sold_out" });
    Object.assign(room, { sale: {}, state: "sold_out", admitted: 3_200 });
    await page.locator("[data-view=sold_out]").waitFor();
    const since = polls.length + 1;
    while (polls.length < since + 20) await page.waitForTimeout(50);
    assert.ok(!polls.slice(since).includes("personal"));
    Object.assign(status, { status: "waiting", people_ahead: 1_800 });
    room.state = "open";
    await page.locator("[data-ahead]").getByText("1,800").waitFor();
  },

  async "a payment whose leader is killed ends in tickets without a click"() {
    const page = await visitor("leader");
    await reserve(page);
    const order = new URL(page.url()).pathname.split("/")[2];
    await faults({ delay_ms: 3_000 });
    await press(page, "Pay €136");
    await ask({ kill_leader_of: order });
    await faults({ delay_ms: 0 });
    await page.getByRole("heading", { name: "Your tickets are confirmed" }).waitFor({ timeout: 60_000 });
    assert.deepEqual(await payments(page), ["captured"]);
  },
};
