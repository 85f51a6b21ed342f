// The map of the hall: moving, zooming and choosing seats. It chooses the same fields as the list, so both always agree.

import { chairName, followList, promo, remember, takesAny, update } from "./seats.js";
import { Drawing, letterOf, STEP } from "./hall-drawing.js";
import { localizeTimes } from "./page.js";
import { Seats } from "./hall-seats.js";
import { follow, isCurrent, onUpdate } from "./seat-updates.js";

const hall = document.getElementById("hall");
const list = document.getElementById("list");
const canvas = hall.querySelector("canvas");
/** Below this distance of two seats in pixels a tap zooms in, so that nobody chooses a seat by accident. */
const TAP_FROM = 15;
const MOVED = 8;
const SMALL_HALL = 5_000;
/** The least height of the map in pixels. */
const FLOOR_MIN = 280;
/** The pause before each request for the way to a seat. */
const WAY_PAUSES_MS = [0, 2_000, 8_000];

const { chart, event } = hall.dataset;
// After the back button browsers would use what they have stored, however old it is.
const isBack = performance.getEntriesByType("navigation")[0]?.type === "back_forward";
async function load(path) {
  const answer = await fetch(path, isBack ? { cache: "no-cache" } : {});
  if (!answer.ok) throw new Error(`${path}: status ${answer.status}`, { cause: answer.status });
  return answer.json();
}
const loading = Promise.all([load(`/api/v1/charts/${chart}/map`), load(`/api/v1/events/${event}/seats`)]);
// Without the map the page still has its list.
loading.catch(followList);
export const [map, states] = await loading;
export const seats = new Seats(map, states);
document.body.classList.add("has-map");
// The legend is complete before the map appears. A later line would move the seats under a finger.
const specials = map.sections.flatMap(({ rows }) => rows ?? []).flatMap(({ special = {} }) => Object.values(special));
hall.querySelector(".restricted").hidden = !specials.some(([features]) => features.includes("restricted_view"));
hall.querySelector("#resold")?.toggleAttribute("hidden", !states.sections.some(({ resold }) => resold?.length));
hall.hidden = false;
export const drawing = new Drawing(canvas, seats);
drawing.showsBlocked = takesAny;
drawing.isCurrent = isCurrent;
drawing.showAll();
const canTap = () => drawing.pitch >= TAP_FROM * devicePixelRatio;
const prices = new Map([...hall.querySelectorAll("[data-zone]")].map(({ dataset }) => [Number(dataset.zone), dataset.price]));

/** Larger halls are drawn first, from far away, and answer while the rest is calculated: a phone needs half a second for that. */
const DECODED_AT_ONCE = 5_000;
const PAUSE_AFTER = 10;
export const decoded = (async () => {
  if (seats.x.length > DECODED_AT_ONCE) await new Promise(requestAnimationFrame);
  let start = performance.now();
  const decoding = seats.decode();
  while (!decoding.next().done) {
    if (performance.now() - start < PAUSE_AFTER) continue;
    await new Promise((next) => setTimeout(next));
    start = performance.now();
  }
})();

const unlocked = JSON.parse(promo?.seats ?? "[]");

/** Seats that are reserved for the visitor, or unlocked by their promo code, can be chosen. */
function freeOwn() {
  const own = [...list.querySelectorAll("[data-own]")].map(({ value }) => value);
  for (const id of [...own, ...unlocked]) {
    const seat = seats.find(id);
    if (seat >= 0) seats.setFree(seat, 1);
  }
}
decoded.then(freeOwn);

const blockName = hall.querySelector(".block-name");
/** Distance from the middle of the map within which a block is named, in centimetres. */
const BLOCK_REACH = 500;

/** Names the block in the middle of a zoomed map, where the block's own label is usually out of view. */
function nameBlock() {
  const seat = drawing.scale > drawing.smallest ? seats.nearest(drawing.x, drawing.y, BLOCK_REACH) : -1;
  const name = seat < 0 ? "" : seats.block(seat);
  if (name === blockName.textContent) return;
  blockName.textContent = name;
  blockName.hidden = !name;
}

function paint() {
  followView();
  nameBlock();
  if (drawing.draw()) draw();
  else if (performance.getEntriesByName("map drawn").length === 0) performance.mark("map drawn");
}

let isWaiting = false;
export function draw() {
  if (isWaiting) return;
  isWaiting = true;
  requestAnimationFrame(() => {
    isWaiting = false;
    paint();
  });
}

function resize() {
  const { width, height } = canvas.getBoundingClientRect();
  if (width === 0) return;
  const isWhole = drawing.scale <= drawing.smallest || canvas.width === 300;
  const old = [canvas.width, canvas.height];
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  // The next seat stays under the finger when the sum appears.
  if (drawing.chosen.size && canvas.width === old[0]) drawing.y += (canvas.height - old[1]) / 2 / drawing.scale;
  else if (isWhole) drawing.showAll();
  else drawing.setScale(drawing.scale);
  // At once, because a canvas is empty after its size has changed.
  paint();
}
new ResizeObserver(resize).observe(canvas);

// Choosing

const fieldOf = (seat) => list.querySelector(`input[name=seat][value="${CSS.escape(seats.id(seat))}"]`);

/** The seat that is being chosen on the map. The map must not move to another one: the next tap follows at once. */
let tapped;

function choose(seat) {
  const isChosen = drawing.chosen.has(seat);
  const canBeChosen = takesAny || seats.isFree[seat];
  if (!isChosen && (!canBeChosen || list.dataset.count >= Number(list.dataset.max))) return;
  let field = fieldOf(seat);
  if (!field) {
    // In large halls the list contains only the seats of one section.
    field = document.createElement("input");
    Object.assign(field, { type: "checkbox", name: "seat", value: seats.id(seat), hidden: true });
    const { category } = map.sections[seats.section[seat]];
    Object.assign(field.dataset, { price: prices.get(category), letter: letterOf(category), label: chairName(seats.row(seat), seats.numbers[seat]) });
    field.dataset.block = seats.block(seat);
    list.append(field);
  }
  field.checked = !isChosen;
  tapped = seat;
  update();
  tapped = undefined;
  remember();
}

const taking = list.querySelector(".taking");
/** On phones, the chosen seats stand at the lower edge of the screen, over the page. */
const isOver = () => getComputedStyle(taking).position === "fixed";

/** Makes the page longer by what covers its end. */
function makeRoom() {
  list.style.paddingBottom = isOver() ? `${taking.offsetHeight}px` : "";
  hall.style.setProperty("--covered", `${taking.offsetHeight}px`);
}

const phone = matchMedia("(max-width: 56.1875em)");
/** Title bar of the full-screen map. The box office's pages have none. */
const bar = document.getElementById("map-bar")?.content.firstElementChild;

/** Enters or leaves the full-screen map of phones. Returns whether it is shown. */
function setFullScreen(isWanted) {
  if (!bar) return false;
  const isFull = isWanted && phone.matches;
  document.body.classList.toggle("full-map", isFull);
  if (isFull) hall.prepend(bar);
  else bar.remove();
  makeRoom();
  return isFull;
}
if (bar) localizeTimes(bar);
const deadline = document.querySelector(".deadline");
if (deadline) bar?.append(deadline.cloneNode(true));
bar?.querySelector("button").addEventListener("click", () => {
  setFullScreen(false);
  document.querySelector(".choice a").focus();
});
phone.addEventListener("change", () => setFullScreen(false));

/** Shows the whole hall, on phones as large as the screen allows. */
function showHall() {
  const isFull = setFullScreen(true);
  const floor = hall.querySelector(".floor");
  const above = floor.getBoundingClientRect().top - hall.getBoundingClientRect().top;
  const room = innerHeight - above - taking.offsetHeight;
  floor.style.minHeight = isOver() && !isFull ? `${Math.max(room, FLOOR_MIN)}px` : "";
  resize();
  drawing.showAll();
  draw();
  hall.scrollIntoView({ block: "start" });
}

/** The way to the seat of a field. Not every seat has one, and the choice goes on if a busy node keeps refusing. */
async function loadWay(field) {
  for (const pauseMs of WAY_PAUSES_MS) {
    if (pauseMs) await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (!field.checked) break;
    try {
      return await load(`/api/v1/charts/${chart}/way?seat=${encodeURIComponent(field.value)}`);
    } catch (error) {
      if (error.cause === 422) break;
      console.warn(error);
    }
  }
  return [];
}

async function showChosen() {
  makeRoom();
  const fields = [...list.querySelectorAll("input[name=seat]:checked")];
  drawing.chosen = new Set(fields.map((field) => seats.find(field.value)).filter((seat) => seat >= 0));
  drawing.show(tapped ?? [...drawing.chosen].at(-1));
  draw();
  const [first] = fields;
  drawing.way = [];
  if (first && map.marks.some(({ kind }) => kind === "door")) {
    const way = await loadWay(first);
    if (first.value === list.querySelector("input[name=seat]:checked")?.value) drawing.way = way;
  }
  draw();
}
list.addEventListener("chosen", showChosen);

onUpdate(async (sections, changes) => {
  // The warning about a single seat can have appeared below the map.
  makeRoom();
  await decoded;
  const drawn = seats.setStates({ sections });
  for (const [id, state] of changes) {
    const seat = seats.find(id);
    if (seat < 0) continue;
    seats.setFree(seat, state === "A" ? 1 : 0);
    seats.isBlocked[seat] = state === "B" ? 1 : 0;
    drawn.push(seat);
  }
  freeOwn();
  drawing.redraw(drawn);
  draw();
});

/** Follows all of a small hall. Of a large one it follows what is in view, and polls while seats are too small for a tap. */
function followView() {
  if (seats.x.length <= SMALL_HALL) follow(map.sections.map(({ name }) => name));
  else if (document.body.classList.contains("as-list")) followList();
  else follow(canTap() ? drawing.sectionsInView() : null);
}
followView();

// Moving and zooming

function zoom(factor, x = canvas.width / 2, y = canvas.height / 2) {
  const [floorX, floorY] = drawing.floorAt(x, y);
  drawing.setScale(drawing.scale * factor);
  const [nowX, nowY] = drawing.floorAt(x, y);
  move(floorX - nowX, floorY - nowY);
}

export function move(x, y) {
  drawing.x += x;
  drawing.y += y;
  drawing.keepInside();
  draw();
}

const pointers = new Map();
let moved = 0;
let pinched = 1;
const at = ({ offsetX, offsetY }) => [offsetX * devicePixelRatio, offsetY * devicePixelRatio];
const spread = () => {
  const [[ax, ay], [bx, by]] = pointers.values();
  return Math.hypot(ax - bx, ay - by);
};
canvas.addEventListener("pointerdown", (press) => {
  canvas.setPointerCapture(press.pointerId);
  pointers.set(press.pointerId, at(press));
  if (pointers.size === 1) moved = 0;
  if (pointers.size === 2) pinched = spread();
});
canvas.addEventListener("pointermove", (press) => {
  const before = pointers.get(press.pointerId);
  if (!before) return;
  const now = at(press);
  pointers.set(press.pointerId, now);
  moved += Math.hypot(now[0] - before[0], now[1] - before[1]);
  if (pointers.size === 2) {
    const factor = spread() / pinched;
    if (factor > STEP || factor < 1 / STEP) {
      const [[ax, ay], [bx, by]] = pointers.values();
      zoom(factor, (ax + bx) / 2, (ay + by) / 2);
      pinched = spread();
    }
  }
  move((before[0] - now[0]) / drawing.scale / pointers.size, (before[1] - now[1]) / drawing.scale / pointers.size);
});
canvas.addEventListener("pointercancel", (press) => pointers.delete(press.pointerId));
canvas.addEventListener("pointerup", (press) => {
  const place = at(press);
  const isTap = pointers.size === 1 && moved < MOVED * devicePixelRatio;
  pointers.delete(press.pointerId);
  if (!isTap) return;
  if (!canTap()) {
    // Steps of zooming are rounded, and the numbers should be readable.
    zoom((1.8 * TAP_FROM * devicePixelRatio) / drawing.pitch, ...place);
    setFullScreen(true);
    hall.scrollIntoView({ behavior: "smooth", block: "start" });
    return;
  }
  const seat = seats.nearest(...drawing.floorAt(...place), 45);
  if (seat >= 0) choose(seat);
});
// The click that follows a tap would press a button that the tap has brought under the finger.
canvas.addEventListener("touchend", (touch) => {
  if (touch.cancelable && moved < MOVED * devicePixelRatio) touch.preventDefault();
});
let wheeled = 0;
canvas.addEventListener("wheel", (turn) => {
  turn.preventDefault();
  wheeled += turn.deltaY;
  if (Math.abs(wheeled) < 60) return;
  zoom(wheeled < 0 ? STEP : 1 / STEP, ...at(turn));
  wheeled = 0;
}, { passive: false });
canvas.addEventListener("keydown", (press) => {
  const step = canvas.height / drawing.scale / 6;
  const moves = { ArrowLeft: [-step, 0], ArrowRight: [step, 0], ArrowUp: [0, -step], ArrowDown: [0, step] };
  if (moves[press.key]) move(...moves[press.key]);
  else if (press.key === "+") zoom(STEP);
  else if (press.key === "-") zoom(1 / STEP);
  else return;
  press.preventDefault();
});

// Buttons

const ZOOMS = { in: STEP * STEP, out: 1 / STEP / STEP };
for (const button of hall.querySelectorAll("[data-zoom]")) {
  button.addEventListener("click", () => {
    if (button.dataset.zoom === "all") showHall();
    else zoom(ZOOMS[button.dataset.zoom]);
  });
}
for (const button of hall.querySelectorAll("[aria-pressed]")) {
  button.addEventListener("click", () => {
    const isPressed = button.getAttribute("aria-pressed") !== "true";
    hall.querySelectorAll("[aria-pressed]").forEach((other) => other.setAttribute("aria-pressed", String(other === button && isPressed)));
    const { zone, need } = button.dataset;
    drawing.isShown = (category, seat) => {
      if (!isPressed) return true;
      return need ? seat < 0 || seats.isWheelchair(seat) : category === Number(zone);
    };
    drawing.tiles.clear();
    draw();
  });
}
for (const button of document.querySelectorAll("[data-view]")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    const isMap = button.dataset.view === "map";
    document.body.classList.toggle("as-list", !isMap);
    followView();
    setFullScreen(isMap);
    makeRoom();
    (isMap ? hall : list).scrollIntoView({ block: "start" });
  });
}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  drawing.readColours();
  draw();
});
for (const ready of [decoded, document.fonts.ready]) {
  ready.then(() => {
    drawing.tiles.clear();
    draw();
  });
}
decoded.then(() => {
  showChosen();
  // Links to `#choose` are for visitors who want to choose seats themselves.
  if (location.hash === "#choose") showHall();
});
