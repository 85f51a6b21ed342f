// Measures the tasks of the season: what the staff click and type, and how long a task takes.
//
// A task begins on the page where the person's last one has ended, so its clicks include the way to its page. Its seconds include
// the check of its outcome, and are only printed. What buyers do is not counted.

import { visitor } from "./browser.mjs";
import { check, keepPicture } from "./pages.mjs";

export const DESKTOP = { width: 1280, height: 900 };
export const PHONE = { width: 390, height: 844 };

const tally = { clicks: 0, fields: 0, untimedMs: 0 };

/** A window of a member of staff, whose clicks and fields count. A menu or a chosen file counts as a field. */
export async function countedWindow(viewport) {
  const page = await visitor(null, { viewport, reducedMotion: "reduce" });
  await page.exposeFunction("countStep", (kind) => (tally[kind] += 1));
  await page.addInitScript(() => {
    const typed = new WeakSet();
    // A press on a label causes two click events, and only one of these.
    addEventListener("pointerdown", (event) => event.isTrusted && window.countStep("clicks"), true);
    const countField = ({ target }) => {
      if (typed.has(target) || target.matches("[type=checkbox], [type=radio]")) return;
      typed.add(target);
      window.countStep("fields");
    };
    addEventListener("input", countField, true);
  });
  return page;
}

/** Does a task, prints its line, and returns the number of its clicks. */
export async function task(name, steps) {
  Object.assign(tally, { clicks: 0, fields: 0, untimedMs: 0 });
  const start = performance.now();
  await steps();
  const seconds = (performance.now() - start - tally.untimedMs) / 1_000;
  console.log(`${name} | ${tally.clicks} | ${tally.fields} | ${seconds.toFixed(1)}`);
  return tally.clicks;
}

/** Runs steps within a task that do not belong to its seconds. */
export async function untimed(steps) {
  const start = performance.now();
  await steps();
  tally.untimedMs += performance.now() - start;
}

/** Keeps a picture of the page from its top. */
export function picture(page, name) {
  return untimed(async () => {
    await page.waitForLoadState("load");
    await page.evaluate(() => scrollTo(0, 0));
    await keepPicture(page, name);
  });
}

/** Checks the accessibility and the width of the page, on a phone and on a desktop. */
export function checkBothSizes(page, name) {
  return untimed(async () => {
    await page.waitForLoadState("load");
    for (const size of [PHONE, DESKTOP]) {
      await page.setViewportSize(size);
      await check(page, `${name}, ${size.width} px`);
    }
  });
}
