// Lookup of the things at a point of the floor, or in a fault from the server.

import { boundsOfThing, thingsOf } from "./plan.js";

/** @typedef {import("./plan.js").Plan} Plan */
/** @typedef {import("./plan.js").Point} Point */
/** @typedef {{row: import("./plan.js").Row, block: import("./plan.js").Block, chair: import("./plan.js").Chair, index: number}} FoundChair */

/** @param {import("./plan.js").Bounds} bounds */
const isInside = ([left, top, right, bottom], [x, y], reach) => x >= left - reach && x <= right + reach && y >= top - reach && y <= bottom + reach;

/**
 * The chair nearest to a point.
 * @param {Plan} plan
 * @param {Point} point
 * @param {number} reach
 * @returns {FoundChair | null}
 */
export function chairAt(plan, point, reach) {
  let found = null;
  let distance = reach;
  for (const block of plan.blocks) {
    for (const row of block.rows) {
      if (!isInside(boundsOfThing(row), point, reach)) continue;
      row.chairs.forEach((chair, index) => {
        const away = Math.hypot(chair.x - point[0], chair.y - point[1]);
        if (away > distance) return;
        [found, distance] = [{ row, block, chair, index }, away];
      });
    }
  }
  return found;
}

/** Whether a point is inside an outline: a line from it to the right crosses the edge an odd number of times. */
function isIn(outline, [x, y]) {
  let inside = false;
  outline.forEach(([ax, ay], at) => {
    const [bx, by] = outline[(at + 1) % outline.length];
    if (ay > y !== by > y && x < ((bx - ax) * (y - ay)) / (by - ay) + ax) inside = !inside;
  });
  return inside;
}

/**
 * The standing area, the stage or another mark at a point. Small things lie on large ones, so the last one counts.
 * @param {Plan} plan
 * @param {Point} point
 * @param {number} reach For doors and texts, which have no outline.
 */
export function areaAt(plan, point, reach) {
  const doors = plan.marks.filter(({ at }) => at && Math.hypot(at[0] - point[0], at[1] - point[1]) < reach + 40);
  if (doors.length > 0) return doors[doors.length - 1];
  const areas = [...plan.blocks.filter(({ rows }) => rows.length === 0), ...plan.marks];
  return areas.reverse().find(({ outline }) => outline && outline.length > 2 && isIn(outline, point)) ?? null;
}

/**
 * Rows and areas that a rectangle touches.
 * @param {Plan} plan
 * @param {Point} from
 * @param {Point} to
 * @returns {Set<number>}
 */
export function within(plan, from, to) {
  const [left, right] = [from[0], to[0]].sort((a, b) => a - b);
  const [top, bottom] = [from[1], to[1]].sort((a, b) => a - b);
  const isChair = ({ x, y }) => x >= left && x <= right && y >= top && y <= bottom;
  const isTouched = (thing) => {
    if ("chairs" in thing) return thing.chairs.some(isChair);
    const [a, b, c, d] = boundsOfThing(thing);
    return a >= left && c <= right && b >= top && d <= bottom;
  };
  return new Set(thingsOf(plan).filter(isTouched).map(({ id }) => id));
}

/** @typedef {{block?: string, row?: string, seat?: string, place?: string, text: string, language: string, is_twice?: boolean}} Fault */

/**
 * The chairs, rows or blocks that a fault means, and the points at which they are.
 * @param {Plan} plan
 * @param {Fault} fault
 * @returns {{ids: Set<number>, points: Point[]}}
 */
export function placesOf(plan, { block, row, seat }) {
  const ids = new Set();
  /** @type {Point[]} */
  const points = [];
  for (const other of plan.blocks.filter(({ name }) => name === block)) {
    if (row === undefined) {
      const [left, top, right, bottom] = boundsOfThing(other);
      if (left <= right) points.push([(left + right) / 2, (top + bottom) / 2]);
      for (const { id } of other.rows.length > 0 ? other.rows : [other]) ids.add(id);
    }
    for (const { id, label, chairs } of other.rows) {
      if (label !== row) continue;
      const faulty = seat === undefined ? chairs : chairs.filter(({ number }) => number === seat);
      for (const chair of faulty) points.push([chair.x, chair.y]);
      if (seat === undefined) ids.add(id);
      else for (const chair of faulty) ids.add(chair.id);
    }
  }
  return { ids, points };
}
