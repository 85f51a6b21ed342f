// Organizers draw halls with mouse and keys. The editor's script exports its state, so that the checks know where to click.

import assert from "node:assert/strict";
import { ask, heading, newestCode, press, visitor } from "./browser.mjs";
import { check } from "./pages.mjs";

/** A browser with the session of an organizer. */
async function organizer(name) {
  const email = `${name}@example.org`;
  const page = await visitor(null, { viewport: { width: 1280, height: 900 } });
  await ask({ make_organizer: email });
  await page.goto("/organizer/halls");
  await page.getByLabel("Email address").fill(email);
  await press(page, "Send me a code");
  await heading(page, "Check your email");
  await page.getByLabel("Sign-in code").fill(await newestCode());
  await press(page, "Sign in");
  await heading(page, "Halls");
  return page;
}

/** Opens the editor, and returns what its module exports. */
async function editor(page) {
  await page.locator("#editor canvas").waitFor();
  await page.locator("#verdict:not(:empty)").waitFor();
  return page.evaluateHandle(() => import(document.querySelector("script[src$='/editor.js']").src));
}

/** The place on the page of a chair, for example `F 12`. */
const placeOf = (hall, name) => hall.evaluate(({ studio, floor }, wanted) => {
  const { left, top } = floor.canvas.getBoundingClientRect();
  const rows = studio.plan.blocks.flatMap((block) => block.rows);
  const chairs = rows.flatMap((row) => row.chairs.map((chair) => [`${row.label} ${chair.number}`, chair]));
  const [, chair] = chairs.find(([known]) => known === wanted);
  const [x, y] = floor.view.toCanvas([chair.x, chair.y]);
  return { x: left + x / floor.view.ratio, y: top + y / floor.view.ratio };
}, name);

async function tap(page, hall, name) {
  const { x, y } = await placeOf(hall, name);
  await page.mouse.click(x, y);
}

/** Drags between two places on the page. */
async function drag(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 4 });
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await page.mouse.up();
}

async function addRows(page, rows) {
  const form = page.locator("#add");
  for (const [label, value] of Object.entries(rows)) await form.getByLabel(label).fill(value);
  await form.getByRole("button", { name: "Add rows" }).click();
}

const verdict = (page, text) => page.locator("#verdict").getByText(text).waitFor();

export const checks = {
  async "a village hall is drawn, with a fault that is repaired at its place"() {
    const page = await organizer("mara");
    await page.getByRole("link", { name: "Draw a hall" }).click();
    const hall = await editor(page);
    await page.getByLabel("Hall name").first().fill("Sandby village hall");
    await addRows(page, { "Rows from": "A", to: "C", "Seats per row": "12", "Aisle after seat": "6", Category: "Front" });
    await addRows(page, { "Rows from": "D", to: "G", Category: "Middle" });
    await addRows(page, { "Rows from": "H", to: "K", Category: "Back" });
    await page.getByRole("heading", { name: "120 seats" }).waitFor();
    await verdict(page, "No problems found.");

    // The front rows are bent, and one chair gets the number of its neighbour.
    await drag(page, await placeOf(hall, "A 1").then(({ x, y }) => ({ x: x - 12, y: y - 12 })), await placeOf(hall, "C 12"));
    await page.getByRole("heading", { name: "Rows A to C" }).waitFor();
    await page.getByText("Names, curve and spacing").click();
    await page.getByLabel("Curve").fill("60");
    await page.keyboard.press("Enter");
    await tap(page, hall, "G 7");
    await tap(page, hall, "G 7");
    await page.getByRole("heading", { name: "Seat G 7" }).waitFor();
    await page.locator("#chosen").getByLabel("Number", { exact: true }).fill("6");
    await page.keyboard.press("Enter");
    await verdict(page, "You can sell seats once G 6 is fixed.");
    for (const size of [{ width: 390, height: 844 }, { width: 1280, height: 900 }]) {
      await page.setViewportSize(size);
      await check(page, `editor, ${size.width} px`);
    }
    await page.getByRole("button", { name: "Renumber" }).click();
    await verdict(page, "No problems found.");

    // The last two places of the back row are for a wheelchair and a companion.
    for (const [seat, feature] of [["K 11", "Wheelchair space"], ["K 12", "Companion seat"]]) {
      await page.keyboard.press("Escape");
      await tap(page, hall, seat);
      await tap(page, hall, seat);
      await page.getByLabel(feature).check();
    }
    // A reload loses nothing.
    page.once("dialog", (dialog) => dialog.accept());
    await page.reload();
    await page.getByText("Your unfinished work was restored.").waitFor();
    await page.getByRole("heading", { name: "120 seats" }).waitFor();
    await verdict(page, "No problems found.");
    await press(page, "Save the hall");
    await page.getByText("The hall is saved.").waitFor();
    await page.getByRole("heading", { name: "Sandby village hall" }).waitFor();
    await page.getByRole("link", { name: "Edit: Sandby village hall" }).click();
    const again = await editor(page);
    const special = await again.evaluate(({ studio }) => studio.plan.blocks[0].rows.at(-1).chairs.slice(-2).map(({ note }) => note));
    assert.deepEqual(special, [{ flags: ["wheelchair"], companions: ["12"] }, { flags: ["companion"], companions: ["11"] }]);
  },

  async "a theatre gets stalls, a circle and boxes"() {
    const page = await organizer("tess");
    await page.goto("/organizer/halls/draw");
    const hall = await editor(page);
    await page.getByLabel("Hall name").first().fill("Harbour Theatre");
    await addRows(page, { "Rows from": "A", to: "P", "Seats per row": "20", "Aisle after seat": "10", Category: "Stalls" });
    await addRows(page, { "Block": "Circle", "Rows from": "A", to: "D", "Seats per row": "24", "Aisle after seat": "", Category: "Circle" });
    const things = page.locator("#things");
    await things.getByText("Everything in the hall").click();
    await things.getByRole("button", { name: "Circle: 96 seats" }).click();
    await page.getByText("Names, curve and spacing").click();
    await page.getByLabel("Curve").fill("120");
    await page.keyboard.press("Enter");
    await things.getByRole("button", { name: "Stalls: 280 seats" }).click();
    await page.getByRole("radio", { name: "5 3 1 2 4" }).check();

    // Three boxes at the side: one is drawn, turned towards the stage and copied.
    const at = (place) => hall.evaluate(({ floor }, point) => {
      const { left, top } = floor.canvas.getBoundingClientRect();
      const [x, y] = floor.view.toCanvas(point);
      return { x: left + x / floor.view.ratio, y: top + y / floor.view.ratio };
    }, place);
    await page.getByRole("button", { name: "Zoom out" }).click();
    await page.getByRole("button", { name: "Line" }).click();
    await drag(page, await at([-500, 500]), await at([-380, 520]));
    await page.getByRole("button", { name: "Select" }).click();
    const chosen = page.locator("#chosen");
    await chosen.locator("summary").getByText("Block").click();
    await chosen.getByLabel("Block").fill("Box 1");
    await page.keyboard.press("Enter");
    for (let turn = 0; turn < 6; turn += 1) await chosen.getByRole("button", { name: "Rotate left" }).click();
    for (let box = 2; box <= 3; box += 1) {
      await chosen.getByRole("button", { name: "Copy" }).click();
      await page.locator("#editor canvas").focus();
      for (let step = 0; step < 4; step += 1) await page.keyboard.press("Shift+ArrowDown");
    }
    await page.getByRole("heading", { name: "385 seats" }).waitFor();
    await verdict(page, "No problems found.");
    const blocks = await hall.evaluate(({ studio }) => studio.plan.blocks.map(({ name }) => name));
    assert.deepEqual(blocks, ["Stalls", "Circle", "Box 1", "Box 2", "Box 3"]);
    await press(page, "Save the hall");
    await page.getByRole("heading", { name: "Harbour Theatre" }).waitFor();
  },

  async "everything is done with keys as well"() {
    const page = await organizer("keys");
    await page.goto("/organizer/halls/draw");
    const hall = await editor(page);
    await addRows(page, { "Rows from": "A", to: "B", "Seats per row": "4" });
    await page.getByText("Everything in the hall").focus();
    await page.keyboard.press("Enter");
    await page.locator("#things summary").getByText("Stalls").focus();
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Row B: 4 seats" }).focus();
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "Row B" }).waitFor();
    const top = () => hall.evaluate(({ studio }) => studio.plan.blocks[0].rows[1].chairs[0].y);
    const before = await top();
    await page.locator("#editor canvas").focus();
    await page.keyboard.press("ArrowDown");
    assert.equal(await top(), before + 5);
    await page.keyboard.press("Control+z");
    assert.equal(await top(), before);
    await page.keyboard.press("Delete");
    await page.getByRole("heading", { name: "4 seats" }).waitFor();
    await page.getByRole("button", { name: "Door" }).press("Enter");
    await page.locator("#editor canvas").press("Enter");
    await page.getByRole("heading", { name: "Door 1" }).waitFor();
  },

  async "a hall with 20,000 seats is moved and edited without stutter"() {
    const page = await organizer("large");
    await page.goto("/organizer/halls/draw");
    const hall = await editor(page);
    for (let block = 0; block < 4; block += 1) {
      await addRows(page, { "Rows from": "1", to: "100", "Seats per row": "50", "Block": `Block ${block + 1}` });
    }
    await page.getByRole("heading", { name: "20,000 seats" }).waitFor();
    const times = await hall.evaluate(async ({ floor, studio }) => {
      const measured = { pan: [], edit: [] };
      const frame = () => new Promise((next) => requestAnimationFrame(next));
      const paint = (kind, change) => {
        const start = performance.now();
        change();
        floor.paint();
        measured[kind].push(performance.now() - start);
      };
      for (let step = 0; step < 40; step += 1) {
        await frame();
        paint("pan", () => floor.view.pan(12, 8));
      }
      for (let step = 0; step < 20; step += 1) {
        await frame();
        paint("edit", () => studio.choose([studio.plan.blocks[1].rows[step].id]));
      }
      return measured;
    });
    const middle = (all) => all.sort((a, b) => a - b)[Math.floor(all.length / 2)];
    console.log(`     20,000 seats: ${middle(times.pan).toFixed(1)} ms to move, ${middle(times.edit).toFixed(1)} ms to choose`);
    assert.ok(middle(times.pan) < 16 && middle(times.edit) < 100, JSON.stringify(times));
  },
};
