// The chairs of a row as a chart describes them, and the shortest description of given chairs (docs/reference/hall-plan-formats.md).
// `charts/src/row.rs` calculates the same positions.

import { newId } from "./plan.js";

/** @typedef {import("./plan.js").Chair} Chair */
/** @typedef {import("./plan.js").Point} Point */

/** Rounds halves away from zero, as the server does. */
const round = (value) => Math.sign(value) * Math.round(Math.abs(value));

/**
 * The share of the way from the first to the last chair at which each one stands. Each chair and each gap has a slot.
 * @param {number} count
 * @param {number[]} gaps
 */
function sharesOf(count, gaps) {
  const slots = count + gaps.length;
  const shares = [];
  for (let chair = 0; chair < count; chair += 1) {
    const before = gaps.filter((after) => after <= chair).length;
    shares.push(slots > 1 ? (chair + before) / (slots - 1) : 0);
  }
  return shares;
}

/**
 * @param {{from: Point, to: Point}} line
 * @param {number} share
 * @returns {Point}
 */
const onLine = ({ from, to }, share) => [round(from[0] + (to[0] - from[0]) * share), round(from[1] + (to[1] - from[1]) * share)];

/**
 * @param {{center: Point, radius: number, from: number, to: number}} arc
 * @param {number} share
 * @returns {Point}
 */
function onArc({ center, radius, from, to }, share) {
  const angle = ((from + (to - from) * share) * Math.PI) / 180;
  return [round(center[0] + radius * Math.cos(angle)), round(center[1] + radius * Math.sin(angle))];
}

/** @returns {Point[]} */
function positionsOf(row) {
  if (row.at?.length) return row.at;
  const shares = sharesOf(row.count ?? 0, row.gaps_after ?? []);
  if (row.line) return shares.map((share) => onLine(row.line, share));
  return row.arc ? shares.map((share) => onArc(row.arc, share)) : [];
}

/** @returns {string[]} */
function numbersOf(numbers, count) {
  if (Array.isArray(numbers)) return numbers.map(String);
  const { start = 1, step = 1, skip = [] } = numbers ?? {};
  const painted = [];
  for (let number = start; painted.length < count && step !== 0; number += step) {
    if (!skip.includes(number)) painted.push(String(number));
  }
  return painted;
}

/** @returns {string[]} */
function categoriesOf(category, count) {
  if (!Array.isArray(category)) return new Array(count).fill(category);
  return category.flatMap((run) => new Array(Math.min(run.count, count)).fill(run.category));
}

/**
 * The chairs of a row in a chart. In a row with faults, what is missing is empty.
 * @param {object} row
 * @returns {Chair[]}
 */
export function chairsOf(row) {
  const positions = positionsOf(row);
  const numbers = numbersOf(row.numbers, positions.length);
  const categories = categoriesOf(row.category, positions.length);
  return positions.map(([x, y], at) => {
    const chair = { id: newId(), x, y, number: numbers[at] ?? "", category: categories[at] ?? "" };
    const note = row.seats?.[chair.number];
    return note ? { ...chair, note } : chair;
  });
}

/** @param {Chair[]} chairs */
function describeNumbers(chairs) {
  const all = chairs.map(({ number }) => number);
  const numbers = all.map(Number);
  const step = numbers.length > 1 ? numbers[1] - numbers[0] : 1;
  const isSeries = step !== 0 && all.every((text, at) => text === String(numbers[0] + at * step) && Number.isSafeInteger(numbers[at]));
  if (!isSeries || Math.max(...numbers.map(Math.abs)) > 1e9) return { numbers: all };
  return numbers[0] === 1 && step === 1 ? {} : { numbers: { start: numbers[0], step } };
}

/** @param {Chair[]} chairs */
function describeCategories(chairs) {
  const runs = [];
  for (const { category } of chairs) {
    if (runs.at(-1)?.category === category) runs.at(-1).count += 1;
    else runs.push({ category, count: 1 });
  }
  return runs.length === 1 ? runs[0].category : runs;
}

/**
 * A line with gaps if it gives exactly these positions; otherwise each position.
 * @param {Chair[]} chairs
 */
function describePositions(chairs) {
  /** @type {Point[]} */
  const at = chairs.map(({ x, y }) => [x, y]);
  const count = at.length;
  if (count < 2) return { at };
  const [from, to] = [at[0], at[count - 1]];
  const distance = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);
  const steps = at.slice(1).map((point, before) => distance(point, at[before]));
  const usual = [...steps].sort((a, b) => a - b)[Math.floor(steps.length / 4)] || 1;
  const gaps = steps.flatMap((step, before) => new Array(Math.min(Math.max(Math.round(step / usual) - 1, 0), 50)).fill(before + 1));
  const line = { from, to };
  const isLine = sharesOf(count, gaps).every((share, chair) => distance(onLine(line, share), at[chair]) === 0);
  if (!isLine) return { at };
  return gaps.length > 0 ? { line, count, gaps_after: gaps } : { line, count };
}

/**
 * A row of a chart.
 * @param {string} label
 * @param {Chair[]} chairs
 */
export function describe(label, chairs) {
  const notes = chairs.filter(({ note }) => note).map(({ number, note }) => [number, note]);
  const seats = notes.length > 0 ? { seats: Object.fromEntries(notes) } : {};
  return { label, ...describePositions(chairs), ...describeNumbers(chairs), category: describeCategories(chairs), ...seats };
}
