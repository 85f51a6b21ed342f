// The map of a hall: it agrees with the list, needs no colours, and is light and fast, also for 70,000 seats without a graphics
// card. Prints the figures that docs/internals/benchmarks.md quotes.

import assert from "node:assert/strict";
import { config, createEvent, reserveByApi, shop, visitor, visitorsState } from "./browser.mjs";

/** Opens the seats of an event, and returns what the map's module exports. */
async function open(page, event, go = () => page.goto(`/e/${event}/seats`)) {
  await go();
  await page.waitForURL("**/seats");
  await page.waitForFunction(() => performance.getEntriesByName("map drawn").length > 0);
  return page.evaluateHandle(() => import(document.querySelector("script[src$='/hall.js']").src));
}

const freeSeats = async (event) => {
  const { sections } = await (await fetch(`${shop}/api/v1/events/${event}/seats?consistency=linearizable`)).json();
  return sections.flatMap(({ name, states, seats_per_row: width }) =>
    [...(states ?? "")].flatMap((state, cell) => (state === "A" ? [`${name}-${Math.floor(cell / width) + 1}-${(cell % width) + 1}`] : [])),
  );
};

/** Milliseconds as text. */
const ms = (time) => `${Math.round(time)} ms`;

export const checks = {
  async "list and map show the same free seats after 200 changes"() {
    const page = await visitor("watches");
    const hall = await open(page, config.theatre);
    const free = await freeSeats(config.theatre);
    for (let change = 0; change < 100; change += 1) {
      const [seat] = free.splice((change * 7919) % free.length, 1);
      const cancel = await reserveByApi(`busy-${change % 10}`, config.theatre, [seat]);
      if (change % 4 > 0) await cancel();
    }
    for (let change = 0; change < 25; change += 1) {
      await reserveByApi(`late-${change}`, config.theatre, [free[change * 5]]);
    }
    const known = (await freeSeats(config.theatre)).sort();
    assert.equal(known.length, 1_251 - 50);
    const shown = async () => ({
      map: await hall.evaluate(({ seats }) => [...seats.isFree].flatMap((isFree, seat) => (isFree ? [seats.id(seat)] : [])).sort()),
      list: await page.$$eval("input[name=seat]", (list) => list.filter(({ dataset }) => dataset.state !== "gone").map(({ value }) => value).sort()),
    });
    // Changes arrive a moment later.
    for (let wait = 0; wait < 50 && (await shown()).map.length !== known.length; wait += 1) await page.waitForTimeout(100);
    assert.deepEqual(await shown(), { map: known, list: known });

    // Both catch up with a change that happens while the page has no connection.
    await page.context().setOffline(true);
    await page.waitForFunction(() => !document.querySelector("input[name=seat]:not(.stale)"));
    const missed = known.pop();
    const cancel = await reserveByApi("unseen", config.theatre, [missed]);
    await page.context().setOffline(false);
    await page.locator(`[value="${missed}"][data-state=gone]:not(.stale)`).waitFor({ state: "attached" });
    assert.deepEqual(await shown(), { map: known, list: known });

    // The map offers seats that a promo code unlocks, although they are gone for others. Their fields have to be sent.
    const sent = await page.$eval(`[value="${missed}"]`, (field) => {
      field.checked = true;
      field.form.dispatchEvent(new Event("change"));
      return new FormData(field.form).getAll("seat");
    });
    assert.deepEqual(sent, [missed]);
    await cancel();

    // The list is also kept current if a busy node refuses the map, which ends the map's script.
    page.removeAllListeners("pageerror");
    const isMap = (url) => url.pathname === `/api/v1/events/${config.theatre}/seats` && !url.search;
    await page.route(isMap, (route) => route.fulfill({ status: 503, json: { error: "OVERLOADED" } }));
    await page.goto(`/e/${config.theatre}/seats`);
    await page.locator(`[value="${known[0]}"][data-state=free]`).waitFor({ state: "attached" });
  },

  async "every seat in the list has its name, its price and what is special about it"() {
    const page = await visitor("listens");
    await page.goto(`/e/${config.theatre}/seats`);
    const names = await page.$$eval("input[name=seat]", (list) => list.map((seat) => seat.ariaLabel));
    const wrong = names.filter((name) => !/^[A-Z][\w ]* [A-Z]+\s\d+, €[\d.]+(, (restricted view|wheelchair space|companion seat))*$/.test(name));
    assert.deepEqual(wrong, []);
    for (const special of ["restricted view", "wheelchair space"]) assert.ok(names.some((name) => name.endsWith(special)), special);
  },

  async "a seat is chosen on the map and paid, and the way to it is shown"() {
    const page = await visitor("points");
    await reserveByApi("points", await createEvent({ name: "Nosferatu" }), ["Stalls-1-1"]);
    const hall = await open(page, config.theatre);
    const canvas = page.locator("canvas");
    const tap = async () => {
      const { x, y, width, height } = await canvas.boundingBox();
      await page.mouse.click(x + width / 2, y + height / 3);
    };
    await tap();
    const at = await hall.evaluate(({ seats, drawing }) => {
      const seat = seats.isFree.findIndex((isFree, seat) => isFree && Math.abs(drawing.place(seat)[0] - drawing.canvas.width / 2) < 60 && Math.abs(drawing.place(seat)[1] - drawing.canvas.height / 2) < 60);
      return drawing.place(seat).map((pixels) => pixels / devicePixelRatio);
    });
    // A busy node refuses the first request for the way.
    await page.route(/\/way\?seat=/, (route) => route.fulfill({ status: 503 }), { times: 1 });
    await canvas.click({ position: { x: at[0], y: at[1] } });
    await page.locator(".sum").getByText("1 ticket").waitFor();
    await hall.evaluate(async ({ drawing }) => {
      while (drawing.way.length < 2) await new Promise(requestAnimationFrame);
    });
    await page.getByRole("button", { name: "Reserve seats" }).click();
    await page.getByRole("heading", { name: "Checkout" }).waitFor();
    await page.getByText("You have another unpaid reservation: Nosferatu").waitFor();
  },

  async "the map stays where it is when a seat on it is tapped, although others are chosen elsewhere, and while others buy"() {
    const page = await visitor("taps");
    const hall = await open(page, config.theatre);
    const free = await freeSeats(config.theatre);
    await page.locator(`[value="${free.at(-1)}"]`).evaluate((seat) => seat.click());
    const [x, y, ...before] = await hall.evaluate(({ seats, drawing, draw }, id) => {
      const seat = seats.find(id);
      [drawing.x, drawing.y] = [seats.x[seat], seats.y[seat]];
      drawing.setScale(0.6);
      drawing.keepInside();
      draw();
      return [...drawing.place(seat).map((pixels) => pixels / devicePixelRatio), drawing.x, drawing.y];
    }, free.find((seat) => seat.startsWith("Stalls A-6-")));
    await page.locator("canvas").click({ position: { x, y } });
    await page.locator(".sum").getByText("2 tickets").waitFor();
    assert.deepEqual(await hall.evaluate(({ drawing }) => [drawing.x, drawing.y]), before);

    // The buyer looks at another block, from which the chosen seats cannot be seen.
    const other = free.find((seat) => !seat.startsWith("Stalls"));
    await hall.evaluate(async ({ seats, drawing, move }, id) => {
      while (drawing.way.length < 2) await new Promise(requestAnimationFrame);
      move(seats.x[seats.find(id)] - drawing.x, seats.y[seats.find(id)] - drawing.y);
    }, other);
    await page.locator("canvas").press("+");
    const state = async () => [await hall.evaluate(({ drawing }) => [drawing.x, drawing.y, drawing.scale]), await visitorsState(page)];
    const moved = await state();
    const requests = [];
    page.on("request", (request) => requests.push(request.url()));
    const sum = await page.locator(".sum").evaluateHandle(({ firstChild }) => firstChild);
    const cancel = await reserveByApi("passer-by", config.theatre, [other]);
    await page.waitForFunction(([{ seats }, id]) => !seats.isFree[seats.find(id)], [hall, other]);
    assert.deepEqual(await state(), moved);
    await cancel();
    await page.waitForFunction(([{ seats }, id]) => seats.isFree[seats.find(id)], [hall, other]);
    assert.deepEqual(await state(), moved);
    assert.deepEqual(requests.filter((url) => url.includes("/way")), [], "the way to the seat is not loaded again");
    assert.ok(await sum.evaluate(({ isConnected }) => isConnected), "the sum is not announced again");
  },

  async "on a phone, chosen seats survive a look at the sign-in page, and the whole hall is one tap away"() {
    const page = await visitor(null, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
    await page.goto(`/e/${config.theatre}/seats#choose`);
    await page.waitForFunction(() => performance.getEntriesByName("map drawn").length > 0);
    // Whoever wants to choose seats sees the map, and not the form above it.
    const top = await page.locator("#hall").evaluate((section) => section.getBoundingClientRect().top);
    assert.ok(Math.abs(top) < 20, `the map begins at ${top}`);
    const prices = await page.locator(".legend [data-price]").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right));
    assert.ok(prices.length === 5 && prices.every((right) => right <= 390), `prices end at ${prices}`);
    for (const seat of (await freeSeats(config.theatre)).slice(300, 302)) {
      await page.locator(`[value="${seat}"]`).evaluate((field) => field.click());
    }
    const chosen = () => page.locator("[name=seat]:checked").evaluateAll((seats) => seats.map(({ value }) => value));
    const before = await chosen();
    assert.equal(before.length, 2);
    assert.match(await page.locator(".taking .plate").first().textContent(), /^[A-Z][\w ]+ [A-Z]+\s\d+$/);
    const [floor, taking] = [await page.locator("canvas").boundingBox(), await page.locator(".taking").boundingBox()];
    assert.ok(Math.abs(floor.y + floor.height - taking.y) < 2, "the map does not fill the screen");
    await page.locator("[data-zoom=in]").tap();
    await page.locator(".block-name").waitFor();
    await page.locator("[data-zoom=all]").tap();
    const hall = await page.evaluateHandle(() => import(document.querySelector("script[src$='/hall.js']").src));
    const { left, right, bottom } = await hall.evaluate(({ drawing }) => {
      const { canvas, scale, x, y } = drawing;
      const place = (at, middle, size) => ((at - middle) * scale + size / 2) / devicePixelRatio;
      const box = canvas.getBoundingClientRect();
      return {
        left: box.left + place(drawing.left, x, canvas.width),
        right: box.left + place(drawing.right, x, canvas.width),
        bottom: box.top + place(drawing.bottom, y, canvas.height),
      };
    });
    const { y: covered } = await page.locator(".taking").boundingBox();
    assert.ok(left >= -1 && right <= 391 && bottom <= covered + 1, `from ${left} to ${right}, down to ${bottom} of ${covered}`);
    await page.getByRole("button", { name: "Reserve seats" }).click();
    await page.getByRole("heading", { name: "Sign in" }).waitFor();
    await page.goBack();
    await page.locator(".sum").getByText("2 tickets").waitFor();
    assert.deepEqual(await chosen(), before);
  },

  async "free, chosen and taken seats differ without colours"() {
    const page = await visitor("grey");
    const hall = await open(page, config.theatre);
    const [taken, chosen, free] = (await freeSeats(config.theatre)).filter((seat) => seat.startsWith("Stalls A-5-")).slice(2, 5);
    await reserveByApi("quick", config.theatre, [taken]);
    await page.locator(`[value="${chosen}"]`).evaluate((seat) => seat.click());
    // Pixels that differ in brightness from the floor.
    const sizes = await hall.evaluate(async ({ seats, drawing, draw }, ids) => {
      const found = ids.map((id) => seats.find(id));
      while (seats.isFree[found[0]]) await new Promise(requestAnimationFrame);
      [drawing.x, drawing.y] = [seats.x[found[1]], seats.y[found[1]]];
      drawing.setScale(0.6);
      draw();
      for (let frame = 0; frame < 30; frame += 1) await new Promise(requestAnimationFrame);
      const reach = Math.round(drawing.pitch / 2);
      return found.map((seat) => {
        const [x, y] = drawing.place(seat).map(Math.round);
        const { data } = drawing.context.getImageData(x - reach, y - reach, 2 * reach, 2 * reach);
        const grey = (at) => 0.3 * data[at] + 0.59 * data[at + 1] + 0.11 * data[at + 2];
        return Array.from({ length: data.length / 4 }, (_, at) => Math.abs(grey(4 * at) - grey(0)) > 25).filter(Boolean).length;
      });
    }, [taken, chosen, free]);
    assert.ok(sizes[1] > 1.15 * sizes[2] && sizes[2] > 2 * sizes[0], `taken, chosen, free: ${sizes} pixels`);
  },

  async "a map of 70,000 seats needs at most 150 kB before the first choice"() {
    const page = await visitor("stadium");
    const network = await page.context().newCDPSession(page);
    await network.send("Network.enable");
    let bytes = 0;
    network.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
    const hall = await open(page, config.stadium);
    const drawn = await page.evaluate(() => performance.getEntriesByName("map drawn")[0].startTime);
    assert.ok(bytes > 50_000 && bytes <= 150_000, `${bytes} bytes`);
    const { frames, longest, redrawn } = await hall.evaluate(async ({ seats, drawing, move }) => {
      const frame = () => new Promise(requestAnimationFrame);
      drawing.setScale(0.08);
      [drawing.x, drawing.y] = [seats.x[0], seats.y[0]];
      const times = [];
      for (const start = performance.now(); performance.now() - start < 2_000; ) {
        move(40, 15);
        times.push(await frame());
      }
      const steps = times.slice(1).map((time, at) => time - times[at]);
      const changed = Array.from({ length: 2_000 }, (_, at) => at * 35);
      for (const seat of changed) seats.setFree(seat, 0);
      const start = performance.now();
      drawing.redraw(changed);
      drawing.draw();
      drawing.context.getImageData(0, 0, 1, 1);
      return { frames: times.length / 2, longest: Math.max(...steps), redrawn: performance.now() - start };
    });
    console.log(`stadium: ${bytes} bytes, drawn after ${ms(drawn)}; panning ${frames} frames/s, longest ${ms(longest)}; 2,000 changes ${ms(redrawn)}`);
  },

  async "a stadium streams the sections in view, polls its overview, and shows no stale section as current"() {
    const page = await visitor("pans");
    const isStream = (url) => url.searchParams.has("snapshot");
    const streams = [];
    page.on("request", (request) => {
      const url = new URL(request.url());
      if (isStream(url)) streams.push(JSON.parse(url.searchParams.get("sections")));
    });
    const hall = await open(page, config.stadium);
    const [west, east] = await hall.evaluate(async ({ seats, decoded }) => {
      await decoded;
      const free = [...seats.isFree.keys()].filter((seat) => seats.isFree[seat]).sort((a, b) => seats.x[a] - seats.x[b]);
      return [free[0], free.at(-1)].map((seat) => ({ seat, id: seats.id(seat), name: seats.map.sections[seats.section[seat]].name }));
    });
    /** Moves the map to a seat, and returns whether its section counts as current in the first frame. */
    const look = (at, scale) =>
      hall.evaluate(async ({ seats, drawing, draw }, [{ seat, name }, scale]) => {
        [drawing.x, drawing.y] = [seats.x[seat], seats.y[seat]];
        drawing.setScale(scale);
        draw();
        await new Promise(requestAnimationFrame);
        return drawing.isCurrent(name);
      }, [at, scale]);
    const shows = (at, isFree) =>
      page.waitForFunction(([{ seats, drawing }, { seat, name }, isFree]) => drawing.isCurrent(name) && seats.isFree[seat] === isFree, [hall, at, isFree]);

    const releaseWest = await reserveByApi("west", config.stadium, [west.id]);
    await shows(west, 0);
    assert.deepEqual(streams, [], "the overview has no stream");

    assert.equal(await look(west, 0.6), false);
    await shows(west, 0);
    assert.ok(streams.at(-1).includes(west.name) && !streams.at(-1).includes(east.name) && streams.at(-1).length < 12, streams.join(" / "));
    const releaseEast = await reserveByApi("east", config.stadium, [east.id]);
    await releaseWest();
    await shows(west, 1);
    assert.equal(await hall.evaluate(({ seats }, { seat }) => seats.isFree[seat], east), 1, "changes out of view are not sent");

    assert.equal(await look(east, 0.6), false);
    await shows(east, 0);
    assert.ok(!streams.at(-1).includes(west.name));

    // A page whose stream is refused polls instead.
    await page.route(isStream, (route) => route.fulfill({ status: 503 }));
    const releaseAgain = await reserveByApi("west again", config.stadium, [west.id]);
    assert.equal(await look(west, 0.6), false);
    await shows(west, 0);

    await Promise.all([releaseEast(), releaseAgain()]);
    assert.equal(await look(east, 0.001), false);
    await shows(east, 1);
  },

  async "a stadium answers the first tap on a slow phone"() {
    const page = await visitor("slow phone", { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 });
    // The profile "Fast 4G" of Chromium's developer tools, and a processor of a quarter of the speed.
    const tools = await page.context().newCDPSession(page);
    await tools.send("Network.enable");
    await tools.send("Network.emulateNetworkConditions", { offline: false, latency: 165, downloadThroughput: 1_012_500, uploadThroughput: 168_750 });
    await tools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    await page.addInitScript(() => {
      const next = (then) => requestAnimationFrame(then);
      addEventListener("pointerup", (tap) => next(() => next((time) => (globalThis.answered = time - tap.timeStamp))), true);
    });
    // Buyers come from the event's page, which has loaded what both pages need.
    await page.goto(`/e/${config.stadium}`, { waitUntil: "networkidle" });
    const hall = await open(page, config.stadium, () => page.getByRole("link", { name: "Choose seats" }).click());
    const before = await hall.evaluate(({ drawing }) => drawing.pitch);
    const touch = (type, touchPoints) => tools.send("Input.dispatchTouchEvent", { type, touchPoints });
    const { x, y } = await page.locator("canvas").boundingBox();
    await touch("touchStart", [{ x: x + 60, y: y + 300 }]);
    await touch("touchEnd", []);
    await page.waitForFunction(() => globalThis.answered);
    assert.ok((await hall.evaluate(({ drawing }) => drawing.pitch)) > 2 * before);
    const [drawn, answered] = await page.evaluate(() => [performance.getEntriesByName("map drawn")[0].startTime, globalThis.answered]);
    console.log(`slow phone: map drawn after ${ms(drawn)}; a tap is answered after ${ms(answered)} more`);
  },
};
