// The waiting room: polls the position and shows it.
//
// The polls go to the API, not through a page: far from the turn to the public document, otherwise with the queue token. The parts
// that may be shown next are already in the page as templates, so that a draw with 100,000 people does not load 100,000 pages.

import { ring } from "./alarm.js";
import { countDown, minutesAndSeconds } from "./clock.js";
import { draw } from "./crowd.js";
import { fill, localizeTimes, number } from "./page.js";
import { follow, isDistant } from "./queue-position.js";
import { announceOpening, pausedTitle, showSale } from "./queue-sale.js";

const { event, queueToken, position: first, quietUntil } = document.querySelector("[data-queue-token]").dataset;
const view = document.querySelector("[data-view]");
const notice = document.querySelector("[data-lost]");
/** The address and the forms for its code, while the position is unverified. */
const joined = document.querySelector("[data-joined]");
const title = document.title.replace(`${pausedTitle} · `, "");
const HOUR_MS = 3_600_000;
const ANSWER_MS_MAX = 15_000;
const RETRY_MS_MIN = 3_000;
const RETRY_MS_MAX = 30_000;
/** Between the polls of a ballot, whose organizer can close or open it earlier than announced. */
const QUIET_MS = 600_000;
/** How long the page announces the turn before it shows the seats. */
const ANNOUNCED_MS = 3_000;
/** Then comes a personal poll, before half of the wait has passed: a cache that keeps the document too long costs nobody their turn. */
const PUBLIC_POLLS_MAX = 15;
let retryMs = RETRY_MS_MIN;
let latest = JSON.parse(first);
/** The number of people in the room. It is not known if the page was made before the draw, until the public document is read. */
let people = view.dataset.view === "place" ? Number(document.querySelector("[data-crowd]").dataset.crowd) : 0;
let publicPollsLeft = PUBLIC_POLLS_MAX;
/** What the tab's title says before the page's own title. */
let state = "";

// The draw's page compares the published line with the group that the join has named (`draw.js`).
try {
  const isKept = JSON.parse(localStorage.getItem(`group-${event}`) ?? "null")?.token === queueToken;
  if (!isKept) localStorage.setItem(`group-${event}`, JSON.stringify({ token: queueToken, group: latest.group }));
} catch {
  // Without storage, that page asks the server for the group in the token.
}

/** The time of the opening as the server has written it, before a countdown replaces its clock. */
const plannedOpening = view.querySelector("[data-opening]")?.cloneNode(true);

/** Shows the last hour before the opening as a countdown, for as long as `opening` is in the page. */
function countDownTo(opening) {
  const [label, clock] = [opening.querySelector("[data-draw-in]"), opening.querySelector("[data-countdown]")];
  countDown(Number(clock.dataset.countdown), (left) => {
    if (!opening.isConnected || left === 0 || left >= HOUR_MS) return;
    label.textContent = label.dataset.drawIn;
    clock.textContent = minutesAndSeconds(left);
    // The title is read from afar, so it changes once a minute only.
    if (left > 60_000) say(fill(label.dataset.minutes, Math.ceil(left / 60_000)));
    else say(label.dataset.drawIn);
  });
}

function moveOpening(at) {
  const shown = view.querySelector("[data-opening]");
  if (!shown) return;
  const opening = /** @type {HTMLElement} */ (plannedOpening.cloneNode(true));
  for (const time of opening.querySelectorAll("time")) time.dateTime = at;
  opening.querySelector("[data-countdown]").dataset.countdown = String(Date.parse(at));
  localizeTimes(opening);
  shown.replaceWith(opening);
  announceOpening(at);
  say("");
  countDownTo(opening);
}

/** Puts the state in front of the tab's title, unless the connection is lost or the sale is paused. */
function say(text) {
  state = text;
  const known = latest.sale?.is_paused ? pausedTitle : state;
  const shown = notice.textContent === "" ? known : notice.dataset.title;
  document.title = shown ? `${shown} · ${title}` : title;
}

/** Shows the template with this name, unless it is shown already. `complete` adds what the template lacks. */
function show(name, complete) {
  if (view.dataset.view !== name) {
    const content = document.getElementById(name).content.cloneNode(true);
    complete?.(content);
    view.replaceChildren(content);
    view.dataset.view = name;
    localizeTimes(view);
  }
}

/** A range, as `pages/queue_place.rs` computes it. */
function wait({ wait, soon, unknown }, minutes) {
  if (minutes === null) return unknown;
  if (minutes < 2) return soon;
  return fill(wait, Math.floor(minutes * 0.85), Math.ceil(minutes * 1.2));
}

function showPlace(position) {
  show("place");
  const set = (selector, text) => {
    const element = document.querySelector(selector);
    // Unchanged text is not announced again.
    if (element.textContent !== text) element.textContent = text;
  };
  const { people_ahead: ahead, estimated_wait_minutes: minutes } = position;
  const isNext = !joined && !position.sale?.is_paused && (ahead === 0 || (minutes !== null && minutes < 2));
  const { people: pattern, next } = view.querySelector("[data-people]").dataset;
  set("[data-ahead]", isNext ? "" : number(ahead));
  set("[data-people]", isNext ? next : fill(pattern, ahead));
  const waiting = view.querySelector("[data-wait]");
  set("[data-wait]", wait(waiting.dataset, minutes));
  const { odds, ...words } = view.querySelector("[data-odds]").dataset;
  const word = words[position.odds] ?? "";
  set("[data-odds]", position.chance_in_20 ? fill(odds, word, position.chance_in_20) : word);
  view.querySelector("[data-too-late]").hidden = position.odds !== "poor";
  const { number: alone, numberOf } = document.querySelector("[data-number]").dataset;
  set("[data-number]", fill(people >= position.queue_position ? numberOf : alone, number(position.queue_position), number(people)));
  draw({ ahead, place: position.queue_position, isNext, people });
  if (isNext && !document.body.classList.contains("soon")) ring(next);
  document.body.classList.toggle("soon", isNext);
  say(isNext ? next : number(ahead));
}

/**
 * The roster is closed, and its draw is awaited. The browser keeps the roster's fingerprint: later it shows that nobody
 * changed the roster when the random value was known (`draw.js`).
 */
function showDrawing({ roster_root: root, draw_at: at }) {
  const key = `draw-${event}`;
  if (!localStorage.getItem(key)) localStorage.setItem(key, JSON.stringify({ root, at: Date.now() }));
  show("drawing", (content) => {
    content.querySelector("time").dateTime = at;
    content.querySelector("[data-fingerprint]").textContent = root.slice(0, 16);
  });
  say(view.querySelector("h1").textContent);
}

/**
 * Announces the turn, then opens the seats. Whoever looks at another tab finds the announcement, and the seats as soon as the page
 * is visible. Without an alarm, a visible page shows the seats at once.
 */
function beginTurn() {
  const seats = document.getElementById("turn").content.querySelector("a").getAttribute("href");
  const go = () => location.assign(seats);
  const announce = () => ring(view.querySelector("h1").textContent);
  if (!document.hidden && !ring.isOn()) {
    go();
    return;
  }
  show("turn");
  document.body.classList.add("soon");
  document.querySelector(".crowd").hidden = true;
  say(view.querySelector("h1").textContent);
  announce();
  if (document.hidden) {
    document.addEventListener("visibilitychange", go, { once: true });
    pause(10 * ANNOUNCED_MS).then(() => document.hidden && announce());
  } else {
    pause(ANNOUNCED_MS).then(go);
  }
}

/** The turn of an unverified position is near. The code is requested without a tap, but only once: that of a second tab would replace it. */
async function requestCode() {
  const isShown = view.dataset.view === "verify";
  const code = joined.querySelector("[name=code]");
  say(joined.dataset.due);
  if (isShown ? code : code?.value) return;
  if (localStorage.getItem("code-requested") === queueToken) {
    if (!isShown) location.reload();
    return;
  }
  localStorage.setItem("code-requested", queueToken);
  ring(joined.dataset.due);
  // The sound would end with the page.
  if (ring.isOn()) await pause(ANNOUNCED_MS);
  const form = joined.querySelector("[data-send]");
  form.elements.turn.value = "near";
  form.submit();
}

/** The shop cannot be reached: the page says so, and that nothing is lost. */
function lose() {
  if (notice.textContent === "") {
    notice.textContent = notice.dataset.lost;
    say(state);
  }
}

function find() {
  retryMs = RETRY_MS_MIN;
  if (notice.textContent !== "") {
    notice.textContent = "";
    say(state);
  }
}

/** The status according to the public document; `null` if the personal one is needed. */
async function publicStatus() {
  if (!isDistant(latest) || publicPollsLeft === 0) return null;
  // A page can say "Sold out" for days, and asks only the cache in that time.
  if (latest.status !== "sold_out") publicPollsLeft -= 1;
  // Without cookies, with which a CDN would pass the request on.
  const response = await fetch(`/api/v1/events/${event}/queue`, { credentials: "omit", signal: AbortSignal.timeout(ANSWER_MS_MAX) });
  if (!response.ok) return null;
  const room = await response.json();
  people = room.joined ?? people;
  const position = follow(joined ? { ...latest, verification: "later" } : latest, room);
  return position && isDistant(position) ? position : null;
}

/** `null` if the token is refused. */
async function personalStatus() {
  const response = await fetch("/api/v1/queue/status", {
    headers: { authorization: `Bearer ${queueToken}` },
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  });
  if (response.status === 401 || response.status === 403) return null;
  if (!response.ok) throw new Error(`status ${response.status}`);
  publicPollsLeft = PUBLIC_POLLS_MAX;
  return response.json();
}

/** Returns when to ask again, in milliseconds; `null` if nothing will change any more. */
async function poll() {
  const position = (await publicStatus()) ?? (await personalStatus());
  // The server renders the result of a ballot, and the queue of its winners.
  const hasResult = quietUntil && position?.queue_position && position.status !== "admitted";
  if (position === null || position.status === "lapsed" || hasResult) {
    location.reload();
    return RETRY_MS_MAX;
  }
  const opensAt = position.sale?.opens_at;
  if (opensAt && opensAt !== latest.sale?.opens_at) moveOpening(opensAt);
  latest = position;
  find();
  showSale(position.status === "closed" ? {} : position.sale);
  say(state);
  if (position.status !== "waiting") document.body.classList.remove("soon");
  if (joined) joined.hidden = position.status !== "waiting";
  switch (position.status) {
    case "waiting":
      if (position.verification === "due") {
        await requestCode();
        return RETRY_MS_MAX;
      }
      if (position.queue_position !== null) showPlace(position);
      else if (position.roster_root) showDrawing(position);
      return position.poll_after_ms;
    case "admitted":
      if (position.sale?.is_paused) {
        show("kept");
        return position.poll_after_ms;
      }
      beginTurn();
      return null;
    case "expired":
    case "sold_out":
      // The turn begins again when nobody waits, and sold tickets can come back.
      show(position.status);
      say(view.querySelector("h1").textContent);
      return position.poll_after_ms;
    default:
      show(position.status);
      say(view.querySelector("h1").textContent);
      return null;
  }
}

/** Browsers slow the timers of hidden pages down to one a minute, but not those of workers. */
const timer = new Worker(new URL("queue-timer.js", import.meta.url), { type: "module" });
let wake = () => {};
timer.onmessage = () => wake();

/** Ends after `ms`, or when the network has returned. */
function pause(ms) {
  return new Promise((resolve) => {
    wake = resolve;
    timer.postMessage(ms);
  });
}

addEventListener("offline", lose);
addEventListener("online", () => {
  publicPollsLeft = 0;
  wake();
});

/** Spreads the polls of people who came at the same time. */
function jitter(ms) {
  return ms * (0.9 + Math.random() * 0.3);
}

// What the server has written into the page.
showSale(latest.sale);
if (plannedOpening) countDownTo(view.querySelector("[data-opening]"));
if (view.dataset.view === "place") showPlace(latest);
else if (view.dataset.view !== "verify") draw(null);
let next = latest.poll_after_ms;
if (view.dataset.view === "verify") {
  // The link in the email signs in on another tab.
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden && !joined.querySelector("[name=code]")?.value) location.reload();
  });
  await requestCode();
  next = RETRY_MS_MAX;
}
// A ballot usually does not change for days, until its draw or its opening.
let isQuiet = Boolean(quietUntil);
if (isQuiet) {
  countDown(Number(quietUntil), (left) => {
    if (left > 0 || !isQuiet) return;
    isQuiet = false;
    wake();
  });
}
while (next !== null) {
  if (isQuiet) await pause(jitter(QUIET_MS));
  await pause(jitter(next));
  try {
    next = await poll();
    if (latest.roster_root) isQuiet = false;
  } catch {
    // The node is busy or was restarted, or this device has no network. The position is kept.
    lose();
    publicPollsLeft = 0;
    next = retryMs;
    retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
  }
}
