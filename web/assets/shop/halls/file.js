// Reads and writes a chart (docs/reference/hall-plan-formats.md). What was not edited comes out as it went in.

import { boundsOfAll, boundsOfThing, newId, thingsOf, without } from "./plan.js";
import { chairsOf, describe } from "./chairs.js";
import { transform } from "./move.js";

/** @typedef {import("./plan.js").Plan} Plan */

/** Room between the last chair and the wall, in centimetres. */
export const MARGIN = 60;

/**
 * @param {any} chart
 * @returns {Plan}
 */
export function read(chart) {
  const rest = without(chart, "usher_chart");
  const withSource = (source) => ({ ...source, id: newId(), source });
  const row = (source) => ({ id: newId(), label: source.label, chairs: chairsOf(source), source });
  const block = ({ rows, ...other }) => (rows ? { ...other, id: newId(), rows: rows.map(row) } : { ...withSource(other), rows: [] });
  return { ...rest, blocks: chart.blocks.map(block), marks: (chart.marks ?? []).map(withSource) };
}

/**
 * Moves the hall so that everything that was edited is on its floor, and makes the floor as large as it has to be.
 * @param {Plan} plan
 * @returns {Plan}
 */
export function fit(plan) {
  const edited = thingsOf(plan).filter(({ source }) => !source);
  const [left, top, right, bottom] = boundsOfAll(edited.map(boundsOfThing));
  if (left > right) return plan;
  const [x, y] = [left, top].map((end) => (end < 0 ? Math.ceil(MARGIN - end) : 0));
  const moved = x || y ? transform(plan, null, ([a, b]) => [a + x, b + y]) : plan;
  const side = (size, end) => (end <= size ? size : Math.ceil(end + MARGIN));
  /** @type {import("./plan.js").Point} */
  const size = [side(plan.size[0] + x, right + x), side(plan.size[1] + y, bottom + y)];
  return { ...moved, size };
}

/**
 * @param {Plan} plan
 * @returns {object} The chart.
 */
export function write(plan) {
  const { blocks, marks, ...rest } = fit(plan);
  const thing = (own) => own.source ?? without(own, "id");
  const block = ({ rows, ...other }) => {
    if (rows.length === 0) return thing(other);
    return { ...thing(other), rows: rows.map(({ source, label, chairs }) => source ?? describe(label, chairs)) };
  };
  return { usher_chart: 1, ...rest, blocks: blocks.map(block), ...(marks.length > 0 ? { marks: marks.map(thing) } : {}) };
}
