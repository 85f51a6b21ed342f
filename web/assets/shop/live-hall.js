// The hall of a running sale. It is drawn as buyers see it, but with the colours on the seats that are sold.

import { Drawing } from "./hall-drawing.js";
import { Seats } from "./hall-seats.js";

const SOLD = "S";
/** A hall with thousands of seats is drawn again at most so often. */
const PAUSE_MS = 250;
const load = async (path) => (await fetch(path, { cache: "no-cache" })).json();

/** Areas without seats fill by the number of people. */
function countStanding(seats, { name, section = name, sold, available, held, blocked }) {
  const index = seats.sectionOf.get(section);
  if (index === undefined || sold === undefined) return;
  seats.total[index] = sold + available + held + (blocked ?? 0);
  seats.free[index] = sold;
}

/** @param {HTMLElement} hall */
export async function fillHall(hall) {
  const { chart, event } = hall.dataset;
  const path = `/api/v1/events/${event}/seats`;
  const canvas = hall.querySelector("canvas");
  // Changes that come while the hall is loaded are not lost.
  const waiting = [];
  const changes = new EventSource(path);
  let receive = (data) => waiting.push(data);
  changes.addEventListener("seats", ({ data }) => receive(JSON.parse(data)));
  addEventListener("pagehide", () => changes.close());

  const [map, states] = await Promise.all([load(`/api/v1/charts/${chart}/map`), load(path)]);
  const seats = new Seats(map, states, SOLD);
  for (const section of states.sections) countStanding(seats, section);
  const decoding = seats.decode();
  while (!decoding.next().done) await new Promise((next) => setTimeout(next));
  hall.classList.remove("awaited");
  const drawing = new Drawing(canvas, seats);

  let isWaiting = false;
  const paint = () => {
    if (drawing.draw()) requestAnimationFrame(paint);
  };
  const draw = () => {
    if (isWaiting) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      paint();
    }, PAUSE_MS);
  };
  const apply = (data) => {
    countStanding(seats, data);
    const changed = (data.changes ?? []).map(([id, state]) => [seats.find(id), state === SOLD ? 1 : 0]);
    const drawn = changed.filter(([seat, isSold]) => seat >= 0 && seats.isFree[seat] !== isSold);
    for (const [seat, isSold] of drawn) seats.setFree(seat, isSold);
    drawing.redraw(drawn.map(([seat]) => seat));
    draw();
  };
  receive = apply;
  waiting.forEach(apply);
  changes.addEventListener("reload", async () => {
    const now = await load(path);
    seats.setStates(now);
    for (const section of now.sections) countStanding(seats, section);
    drawing.tiles.clear();
    draw();
  });

  new ResizeObserver(() => {
    const { width, height } = canvas.getBoundingClientRect();
    if (width === 0) return;
    canvas.width = Math.round(width * devicePixelRatio);
    canvas.height = Math.round(height * devicePixelRatio);
    drawing.showAll();
    paint();
  }).observe(canvas);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
    drawing.readColours();
    draw();
  });
  hall.dataset.filled = "yes";
}
