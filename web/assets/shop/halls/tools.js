// The tools' actions on the floor. A press returns what happens while the pointer moves and when it is released; without that, the
// view moves.

import { addArea, addDoor, addRows, addStanding } from "./add.js";
import { areaAt, chairAt, within } from "./find.js";
import { editChairs, move } from "./move.js";
import { rowNames } from "./numbers.js";
import { edited } from "./plan.js";
import { pull } from "./pull.js";
import { aisleThrough, ROW_DISTANCE } from "./rows.js";
import { CHAIR, PITCH } from "./shape.js";
import { snap } from "./snap.js";
import { addTable } from "./tables.js";

/** @typedef {import("./plan.js").Point} Point */
/** @typedef {import("./floor.js").Floor} Floor */
/** @typedef {{floor: Floor, studio: import("./studio.js").Studio, words: Record<string, string>, isMore: boolean, isTouch: boolean}} Hand */
/** @typedef {{move?(at: Point): void, drop?(at: Point): void, tap?(at: Point): void}} Drag Without `move`, dragging moves the view. */
/** @typedef {(at: Point, hand: Hand) => Drag | null} Tool */

/** Rows are at most as many as one drag is meant for. */
const ROWS_MAX = 200;
const TABLE_CHAIRS = 8;

/** The name that follows the last one of the block to which new rows belong. */
export function nextLabel(plan, name) {
  const block = plan.blocks.find((other) => other.name === name && other.rows.length > 0);
  if (!block) return "A";
  return rowNames(block.rows[block.rows.length - 1].label, 2, { skipsConfused: true })[1];
}

/** Shows an edit while the pointer moves, and makes it when it is released. */
const previewed = ({ floor, studio }, edit) => ({
  move(at) {
    floor.preview = edit(at);
    floor.draw();
  },
  drop(at) {
    const { plan, ids } = edit(at);
    floor.preview = null;
    floor.guides = {};
    studio.change(plan, { ids });
  },
});

/** @type {Tool} */
function choose(from, hand) {
  const { floor, studio, isMore, isTouch } = hand;
  const { plan } = studio;
  // A chair under the pointer is meant, also if the frame is so small that its handles are near.
  const handle = chairAt(plan, from, CHAIR / 2) ? null : floor.handleAt(from);
  if (handle) return { ...previewed(hand, (at) => pull(plan, studio.ids, handle, from, at)), tap() {} };
  const found = chairAt(plan, from, floor.reach(28));
  const thing = found?.row ?? areaAt(plan, from, floor.reach(8));
  if (!thing) return isTouch ? null : select(from, hand);
  const isChosen = studio.ids.has(thing.id) || (found !== null && studio.ids.has(found.chair.id));
  const take = () => studio.choose(isMore ? [...studio.ids, thing.id] : [thing.id]);
  // Fingers move the view more often than a row.
  if (!isChosen && isTouch) return { tap: take };
  if (!isChosen) take();
  const { ids } = studio;
  const edit = ([x, y]) => {
    const snapped = snap(plan, ids, x - from[0], y - from[1], floor.reach(8));
    floor.guides = snapped.guides;
    return { plan: move(plan, ids, snapped.x, snapped.y), ids };
  };
  const tap = () => {
    if (!isChosen || !found) return;
    // A second tap means the chair itself.
    if (isMore) studio.choose([...ids].filter((id) => id !== thing.id && id !== found.chair.id));
    else studio.choose([found.chair.id]);
  };
  return { ...previewed(hand, edit), tap };
}

/** Chooses everything in a rectangle. */
function select(from, { floor, studio, isMore }) {
  const before = isMore ? studio.ids : new Set();
  return {
    move(at) {
      floor.rectangle = [from, at];
      floor.draw();
    },
    drop(at) {
      floor.rectangle = null;
      studio.choose([...before, ...within(studio.plan, from, at)]);
    },
    tap: () => studio.choose(before),
  };
}

/** Rows fill the rectangle. */
const rows = (isCurved) => /** @type {Tool} */ (from, hand) => {
  const { studio, words } = hand;
  const { plan } = studio;
  const block = studio.block || words.block;
  const edit = (at) => {
    const [width, height] = [Math.abs(at[0] - from[0]), Math.abs(at[1] - from[1])];
    const count = Math.floor(width / PITCH) + 1;
    const labels = rowNames(nextLabel(plan, block), Math.min(Math.floor(height / ROW_DISTANCE) + 1, ROWS_MAX), { skipsConfused: true });
    const bow = isCurved ? Math.round(width / 50) * 5 : 0;
    /** @type {Point} */
    const middle = [(at[0] + from[0]) / 2, Math.min(at[1], from[1])];
    return addRows(plan, { block, labels, count, category: studio.category, bow, at: middle });
  };
  return previewed(hand, edit);
};

/** A rectangle that becomes an area. A tap makes one of a usual size. */
const area = (add) => /** @type {Tool} */ (from, hand) => {
  const edit = (at) => {
    const isSmall = Math.abs(at[0] - from[0]) < 50 || Math.abs(at[1] - from[1]) < 50;
    const end = isSmall ? [from[0] + 400, from[1] + 200] : at;
    const low = from.map((side, axis) => Math.round(Math.min(side, end[axis])));
    const high = from.map((side, axis) => Math.round(Math.max(side, end[axis])));
    return add(hand, low, high);
  };
  return previewed(hand, edit);
};

/** Something that is put down with a tap, and can be moved before the pointer is released. */
const put = (add) => /** @type {Tool} */ (_, hand) => previewed(hand, (at) => add(hand, at.map(Math.round)));

let strokes = 0;
/** @type {Tool} */
function paint(from, { floor, studio }) {
  strokes += 1;
  const merge = `paint ${strokes}`;
  const brush = (at) => {
    const found = chairAt(studio.plan, at, floor.reach(30));
    const standing = found ? null : areaAt(studio.plan, at, 0);
    const { category } = studio;
    if (found && found.chair.category !== category) {
      studio.change(editChairs(studio.plan, new Set([found.chair.id]), () => ({ category })), { merge });
    } else if (standing && "capacity" in standing && standing.category !== category) {
      const blocks = studio.plan.blocks.map((block) => (block === standing ? edited(block, { category }) : block));
      studio.change({ ...studio.plan, blocks }, { merge });
    }
  };
  brush(from);
  return { move: brush, drop: brush };
}

/** @type {Tool} */
function aisle(from, { floor, studio }) {
  const tap = () => {
    const found = chairAt(studio.plan, from, floor.reach(110));
    if (!found) return;
    const rows = studio.ids.has(found.row.id) ? studio.ids : new Set(found.block.rows.map(({ id }) => id));
    studio.change(aisleThrough(studio.plan, rows, found.row, from), { ids: rows });
  };
  return { tap };
}

/** @type {Tool} */
function number(from, { floor, studio }) {
  const tap = () => {
    const found = chairAt(studio.plan, from, floor.reach(28));
    studio.choose(found ? [found.chair.id] : []);
    if (found) studio.dispatchEvent(new Event("number"));
  };
  return { tap };
}

/** @type {Record<string, Tool>} */
export const tools = {
  choose,
  line: rows(false),
  arc: rows(true),
  aisle,
  number,
  paint,
  table: put(({ studio, words }, at) => {
    const label = nextLabel(studio.plan, words.tables);
    const table = { at, count: TABLE_CHAIRS, isLong: false, block: words.tables, label: label === "A" ? "T1" : label, category: studio.category };
    return addTable(studio.plan, table);
  }),
  standing: area(({ studio, words }, from, to) => {
    // Two people stand on each square metre.
    const capacity = Math.max(Math.round(((to[0] - from[0]) * (to[1] - from[1])) / 5_000), 1);
    return addStanding(studio.plan, { name: words.standing, capacity, category: studio.category, from, to });
  }),
  stage: area(({ studio, words }, from, to) => addArea(studio.plan, { kind: "stage", label: words.stage, from, to })),
  door: put(({ studio, words }, at) => addDoor(studio.plan, { label: words.door, at })),
};
