// Runs the checks of the file that is named in the second argument. Prints a line for each, and ends with 1 if one fails.

import assert from "node:assert/strict";
import { close, closeWindows, config, foreign } from "./browser.mjs";

const { checks, sharesWindows } = await import(`./${process.argv[3]}.mjs`);
let failed = 0;
for (const [name, check] of Object.entries(checks)) {
  if (config.only && !name.includes(config.only)) continue;
  const start = performance.now();
  try {
    await check();
    assert.deepEqual(foreign.splice(0), [], "requests to other origins, or errors of scripts");
    console.log(`ok   ${name} (${Math.round(performance.now() - start)} ms)`);
  } catch (error) {
    failed += 1;
    console.log(`FAIL ${name}: ${error.stack}`);
  }
  if (!sharesWindows) await closeWindows();
}
await close();
process.exit(failed === 0 ? 0 : 1);
