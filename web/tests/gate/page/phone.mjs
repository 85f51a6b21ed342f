// A phone for the tests: Chromium with a camera that shows chosen QR codes.
//
// The npm packages `playwright-core`, `qrcode` and `axe-core` are searched in NODE_PATH.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const packages = createRequire(import.meta.url);
const { chromium } = packages("playwright-core");
const { create } = packages("qrcode");

const WIDTH = 640, HEIGHT = 480, RATE = 10;
/** For a state, on a machine that is busy with other tests. */
const PATIENCE_MS = 60_000;

export const CAMERA = { width: WIDTH, height: HEIGHT };

/** A code on white paper, or only grey without a text. */
function drawn(text) {
  const light = Buffer.alloc(WIDTH * HEIGHT, text ? 235 : 110);
  if (text) {
    const { modules } = create(text, { errorCorrectionLevel: "M" });
    const scale = Math.floor((HEIGHT - 40) / modules.size);
    const left = Math.floor((WIDTH - modules.size * scale) / 2), top = Math.floor((HEIGHT - modules.size * scale) / 2);
    for (let y = 0; y < modules.size * scale; y++) {
      for (let x = 0; x < modules.size * scale; x++) {
        if (modules.get(Math.floor(y / scale), Math.floor(x / scale))) light[(top + y) * WIDTH + left + x] = 16;
      }
    }
  }
  return light;
}

/** One picture in the format of raw video (YUV4MPEG2, 4:2:0). */
function frame(seen) {
  const light = Buffer.isBuffer(seen) ? seen : drawn(seen);
  return Buffer.concat([Buffer.from("FRAME\n"), light, Buffer.alloc((WIDTH * HEIGHT) / 2, 128)]);
}

/**
 * @param {[string|Buffer|null, number][]} scenes what the camera sees, and for how many seconds; repeated for ever. A buffer has
 *   the brightness of each pixel.
 */
export function video(scenes) {
  const frames = scenes.flatMap(([seen, seconds]) => Array(seconds * RATE).fill(frame(seen)));
  return Buffer.concat([Buffer.from(`YUV4MPEG2 W${WIDTH} H${HEIGHT} F${RATE}:1 Ip A1:1 C420mpeg2\n`), ...frames]);
}

/** A camera that sees only grey. Its picture is small, because the page searches it for a code all the time. */
const NO_CODE = Buffer.concat([Buffer.from(`YUV4MPEG2 W64 H48 F${RATE}:1 Ip A1:1 C420mpeg2\nFRAME\n`), Buffer.alloc(64 * 48 * 1.5, 128)]);

/** @param {{scenes?: [string|Buffer|null, number][], options?: object}} settings `options` are Playwright's for the browser window */
export async function openPhone({ scenes, options = {} } = {}) {
  const folder = mkdtempSync(join(tmpdir(), "usher-gate-"));
  const file = join(folder, "camera.y4m");
  writeFileSync(file, scenes ? video(scenes) : NO_CODE);
  const camera = ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream", `--use-file-for-fake-video-capture=${file}`];
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-proxy-server", ...camera],
  });
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 }, deviceScaleFactor: process.env.SHOTS ? 2 : 1, hasTouch: true, locale: "en-GB", ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  /** Errors of scripts, and refusals of the Content-Security-Policy. */
  const faults = [];
  context.on("weberror", (error) => faults.push(String(error.error().stack)));
  context.on("console", (message) => {
    if (message.type() === "error" && /Security|Uncaught/.test(message.text())) faults.push(message.text());
  });
  const page = await context.newPage();
  const close = async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  };
  /** Opens a setup link, and returns as soon as the page can scan without a connection. */
  const pair = async (server, door) => {
    await page.goto(`${server.origin}/gate#${server.newSetupCode(door)}`);
    await page.locator("#ready .main").click();
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.waitForFunction(() => /\d\d:\d\d/.test(document.querySelector("#status").textContent));
  };
  return { page, context, faults, close, pair };
}

/** Waits for an answer of this colour about this seat. */
export const seatIs = (page, tone, seat) => page.locator(`body[data-tone=${tone}] #seat`, { hasText: seat }).waitFor();

/** Takes a picture if the variable SHOTS names a folder. */
export const picture = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

export async function until(condition, what) {
  for (let i = 0; i < PATIENCE_MS / 100; i++) {
    if (await condition()) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  assert.fail(what);
}
