// The hall that is being drawn, and the things in it. All of them are plain objects that never change: an edit makes new ones and
// shares the rest, so that each step can be undone and an unchanged row is written exactly as it was read.
//
// The model has every chair, and aisles and curves are measured from them, so they can be off by a centimetre. Rows as
// parameters would be a second format, into which imported plans could only be converted by guessing.

/** @typedef {[number, number]} Point In centimetres, from the left and from the top. */
/** @typedef {{flags?: string[], companions?: string[], note?: string}} SeatNote */
/** @typedef {{id: number, x: number, y: number, number: string, category: string, note?: SeatNote}} Chair */
/**
 * `source` is the description of a thing in the file from which it was read, until an edit changes it.
 * @typedef {{id: number, label: string, chairs: Chair[], source?: object}} Row
 */
/**
 * A standing area has a capacity, a category and no rows.
 * @typedef {{
 *   id: number, name: string, floor?: string, entrance?: string, best_row?: string, outline?: Point[], rows: Row[],
 *   capacity?: number, category?: string, source?: object,
 * }} Block
 */
/** @typedef {"stage" | "door" | "aisle" | "area" | "text"} MarkKind */
/** @typedef {{id: number, kind: MarkKind, label?: string, outline?: Point[], at?: Point, source?: object}} Mark */
/** @typedef {[number, number, number, number]} Bounds Left, top, right and bottom. */
/** @typedef {{key: string, name: string}} Category */
/**
 * @typedef {{
 *   name: string, size: Point, focus: Point, categories: Category[], rows_in_order?: boolean, blocks: Block[], marks: Mark[],
 * }} Plan
 */

let lastId = 0;
/** A number that no other thing on this page has. */
export const newId = () => (lastId += 1);

/**
 * A hall with a stage and no seats.
 * @param {string} stage Its label.
 * @param {Category[]} categories
 * @returns {Plan}
 */
export function emptyPlan(stage, categories) {
  /** @type {Point[]} */
  const outline = [[210, 0], [750, 0], [750, 160], [210, 160]];
  return {
    name: "",
    size: [960, 960],
    focus: [480, 80],
    categories,
    blocks: [],
    marks: [{ id: newId(), kind: "stage", label: stage, outline }],
  };
}

/**
 * What is drawn and checked as one: rows, standing areas and marks.
 * @param {Plan} plan
 * @returns {(Row | Block | Mark)[]}
 */
export function thingsOf({ blocks, marks }) {
  return [...marks, ...blocks.flatMap((block) => /** @type {(Row | Block)[]} */ (block.rows.length > 0 ? block.rows : [block]))];
}

/**
 * The thing with other properties. It no longer is as the file describes it.
 * @template {{source?: object}} T
 * @param {T} thing
 * @param {Partial<T>} changes
 * @returns {T}
 */
export function edited(thing, changes) {
  return without({ ...thing, ...changes }, "source");
}

/**
 * The thing without some of its properties.
 * @template T
 * @param {T} thing
 * @param {string[]} names
 * @returns {T}
 */
export function without(thing, ...names) {
  const rest = { ...thing };
  for (const name of names) delete rest[name];
  return rest;
}

/**
 * The middle of some points.
 * @param {Point[]} points
 * @returns {Point}
 */
export function middleOf(points) {
  const [left, top, right, bottom] = boundsOf(points);
  return [(left + right) / 2, (top + bottom) / 2];
}

/**
 * The rectangle round some points.
 * @param {Iterable<Point>} points
 * @returns {Bounds}
 */
export function boundsOf(points) {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    if (x < left) left = x;
    if (x > right) right = x;
    if (y < top) top = y;
    if (y > bottom) bottom = y;
  }
  return [left, top, right, bottom];
}

/** @type {WeakMap<object, Bounds>} */
const knownBounds = new WeakMap();

/**
 * The rectangle round a row, a block or a mark.
 * @param {Row | Block | Mark} thing
 * @returns {Bounds}
 */
export function boundsOfThing(thing) {
  let bounds = knownBounds.get(thing);
  if (bounds) return bounds;
  const points = "chairs" in thing ? thing.chairs.map(({ x, y }) => /** @type {Point} */ ([x, y])) : [...(thing.outline ?? [])];
  if ("at" in thing && thing.at) points.push(thing.at);
  if ("rows" in thing) return boundsOfAll([boundsOf(points), ...thing.rows.map(boundsOfThing)]);
  bounds = boundsOf(points);
  knownBounds.set(thing, bounds);
  return bounds;
}

/**
 * The rectangle round some rectangles, of which empty ones do not count.
 * @param {Bounds[]} all
 */
export function boundsOfAll(all) {
  const full = all.filter(([left, , right]) => left <= right);
  return boundsOf(full.flatMap(([left, top, right, bottom]) => /** @type {Point[]} */ ([[left, top], [right, bottom]])));
}

/**
 * The rectangle round everything in the hall; that of its floor if it is empty.
 * @param {Plan} plan
 * @returns {Bounds}
 */
export function boundsOfPlan(plan) {
  const bounds = boundsOfAll([...plan.blocks, ...plan.marks].map(boundsOfThing));
  return bounds[0] <= bounds[2] ? bounds : [0, 0, ...plan.size];
}

/**
 * Numbers of places by the key of their category, in the order of the categories.
 * @param {Plan} plan
 * @returns {Map<string, number>}
 */
export function countPlaces(plan) {
  const places = new Map(plan.categories.map(({ key }) => [key, 0]));
  const add = (key, count) => places.set(key, (places.get(key) ?? 0) + count);
  for (const block of plan.blocks) {
    if (block.capacity) add(block.category, block.capacity);
    for (const { chairs } of block.rows) for (const { category } of chairs) add(category, 1);
  }
  return places;
}
