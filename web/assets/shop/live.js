// A running sale: what has changed is replaced twice a second, and the hall fills as seats are sold.

import { localizeTimes } from "./page.js";

const stale = document.getElementById("stale");
/** The pages of doors and tours ask less often. */
const PAUSE_MS = Number(stale.dataset.pauseMs ?? 500);
/** Without an answer for so long, the figures are called old. */
const STALE_MS = PAUSE_MS + 2_500;
/** Between the requests for parts that cost the server more. It leaves them out of the other answers. */
const SLOW_MS = 5_000;

/** The parts that change, and what the server has sent for each. Scripts change it, for example times. */
const parts = new Map([...document.querySelectorAll("[data-live]")].map((part) => [part, null]));
let answeredAt = performance.now();
let slowAt = answeredAt;

/** @param {Document} page */
function show(page) {
  for (const [part, before] of parts) {
    const next = page.querySelector(`[data-live="${part.dataset.live}"]`);
    if (part.querySelector(":is(:popover-open, dialog[open], [aria-invalid])")) continue;
    if ([...part.querySelectorAll("input, textarea")].some((input) => input.value !== input.defaultValue)) continue;
    // A part that is used with the keyboard stays as it is for a moment.
    if (!next || next.innerHTML === before || (part.contains(document.activeElement) && part !== document.activeElement)) continue;
    parts.set(part, next.innerHTML);
    const scrolled = [...part.querySelectorAll(".wide")].map((table) => table.scrollLeft);
    part.replaceChildren(...next.childNodes);
    localizeTimes(part);
    part.querySelectorAll(".wide").forEach((table, at) => table.scrollTo({ left: scrolled[at] }));
  }
}

async function refresh() {
  const query = new URLSearchParams(location.search);
  query.set("refresh", "true");
  if (performance.now() - slowAt >= SLOW_MS) {
    slowAt = performance.now();
    query.set("slow", "true");
  }
  const answer = await fetch(`${location.pathname}?${query}`, { cache: "no-store" }).catch(() => null);
  // The session has ended.
  if (answer?.redirected) location.reload();
  else if (answer?.ok) {
    show(new DOMParser().parseFromString(await answer.text(), "text/html"));
    answeredAt = performance.now();
  }
  stale.hidden = performance.now() - answeredAt < STALE_MS;
}

async function follow() {
  if (!document.hidden) await refresh();
  setTimeout(follow, PAUSE_MS);
}
follow();

// A control loads the page again. Text in the other controls is kept, and so is the position, at which the result is shown.
const controls = document.getElementById("controls");
if (controls) {
  const key = `usher-controls-${location.pathname}`;
  document.addEventListener("submit", ({ target }) => {
    const others = [...controls.querySelectorAll("input, textarea")].filter((it) => it.form !== target && it.value !== it.defaultValue);
    const typed = others.map(({ id, value }) => [id, value]);
    sessionStorage.setItem(key, JSON.stringify({ typed, top: controls.contains(target) ? controls.getBoundingClientRect().top : null }));
  });
  const { typed = [], top = null } = JSON.parse(sessionStorage.getItem(key) ?? "{}");
  sessionStorage.removeItem(key);
  for (const [id, value] of typed) {
    const field = document.getElementById(id);
    if (field) field.value = value;
  }
  if (top !== null) scrollBy(0, controls.getBoundingClientRect().top - top);
}

const hall = document.querySelector("[data-chart]");
const showHall = () => import("./live-hall.js").then(({ fillHall }) => fillHall(hall));
const fold = hall?.closest("details");
if (fold?.open) showHall();
else fold?.addEventListener("toggle", showHall, { once: true });
