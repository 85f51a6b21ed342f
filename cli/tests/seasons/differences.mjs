// Comparisons of reports with the model.

import { isDeepStrictEqual } from "node:util";
import { poll } from "./http.mjs";

/** Collects all differences, because together they show which report is wrong. */
export class Differences {
  lines = [];

  same(what, found, expected) {
    const [shown, wanted] = [found, expected].map((value) => JSON.stringify(value ?? null));
    // Through JSON, so that -0 equals 0 and undefined members are absent.
    if (!isDeepStrictEqual(JSON.parse(shown), JSON.parse(wanted))) this.lines.push(`${what}:\n    found    ${shown}\n    expected ${wanted}`);
  }

  /** Both lists have the same items equally often, in any order. */
  sameItems(what, found, expected) {
    const surplus = totals([...found.map((item) => [item, 1]), ...expected.map((item) => [item, -1])]);
    this.same(what, found.filter((item) => item in surplus), expected.filter((item) => item in surplus));
  }
}

/** Repeats `compare` until it finds no difference, because refunds and webhooks take a moment. Throws those that last. */
export async function agree(compare) {
  const once = async () => {
    const found = new Differences();
    await compare(found);
    return found.lines;
  };
  const lines = await poll(once, (lines) => lines.length === 0);
  if (lines.length > 0) throw new Error(lines.join("\n"));
}

/** Adds up pairs of a key and an amount, and leaves out sums of 0. */
export function totals(pairs) {
  const sums = new Map();
  for (const [key, amount] of pairs) sums.set(key, (sums.get(key) ?? 0) + amount);
  return Object.fromEntries([...sums].filter(([, amount]) => amount !== 0));
}
