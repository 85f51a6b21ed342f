// Keeps the sections in view current: by a stream that begins with their states, or by polling the whole map.

const POLL_MS = 10_000;
/** Moving the map opens one stream, not one for each frame. */
const PAUSE_MS = 200;
/** Limits of the API and of proxies. Above them the stream has all sections. */
const NAMES_MAX = 100;
const QUERY_MAX = 4_000;

const path = `/api/v1/events/${document.getElementById("list").dataset.event}/seats`;
const listeners = [];
/** Names of the sections in view, and of those that are current. `null` is the whole map, which has just been loaded at first. */
let wanted;
let current = null;
/** The stream that is used, the one that will replace it, and the running poll. */
let stream, opening, request, timer;

export const isCurrent = (name) => current?.includes(name) ?? true;

/** Calls `listener` with whole sections and with changes of seats. Both can be empty, if only `isCurrent` has changed. */
export const onUpdate = (listener) => listeners.push(listener);
const notify = (sections, changes = []) => listeners.forEach((listener) => listener(sections, changes));

/** Follows the sections with these names, or polls the whole map for `null`. */
export function follow(names) {
  if (names && wanted ? names.every((name) => wanted.includes(name)) : names === wanted) return;
  const isFirst = wanted === undefined;
  wanted = names;
  if (isFirst) return refreshAfter(names || document.hidden ? 0 : POLL_MS);
  if (!current) replace([]);
  refreshAfter(PAUSE_MS);
}

function replace(names, sections = [], source = undefined) {
  stream?.close();
  [stream, current] = [source, names];
  notify(sections);
}

/** Ends what is still being loaded, so that it cannot overwrite newer states. */
function cancel() {
  clearTimeout(timer);
  opening?.close();
  request?.abort();
}

function refreshAfter(ms) {
  cancel();
  timer = setTimeout(refresh, ms);
}

function fail(retryMs) {
  replace([]);
  refreshAfter(retryMs);
}

function refresh() {
  if (wanted === undefined) return;
  cancel();
  if (document.hidden || wanted?.length === 0) replace([]);
  else if (wanted) subscribe(wanted);
  else poll();
}

function subscribe(names) {
  const query = `&sections=${encodeURIComponent(JSON.stringify(names))}`;
  const source = new EventSource(`${path}?snapshot=true${names.length > NAMES_MAX || query.length > QUERY_MAX ? "" : query}`);
  opening = source;
  // Without a stream the page polls, and tries again.
  timer = setTimeout(poll, POLL_MS);
  source.addEventListener("snapshot", ({ data }) => {
    opening = undefined;
    cancel();
    replace(names, data.split("\n").map((line) => JSON.parse(line)), source);
  });
  source.addEventListener("seats", ({ data }) => notify([], JSON.parse(data).changes));
  // The pages of a node that has stopped do not all come back at once.
  const end = () => (source === opening ? poll() : fail(1_000 + 2_000 * Math.random()));
  for (const type of ["error", "reload"]) source.addEventListener(type, end);
}

async function poll() {
  cancel();
  request = new AbortController();
  const { signal } = request;
  timer = setTimeout(fail, POLL_MS, 0);
  const map = await fetch(path, { cache: "no-cache", signal }).then((answer) => answer.ok && answer.json()).catch(() => null);
  if (signal.aborted) return;
  if (!map) return fail(POLL_MS);
  replace(null, map.sections);
  refreshAfter(POLL_MS);
}

document.addEventListener("visibilitychange", refresh);
addEventListener("online", refresh);
for (const type of ["offline", "pagehide"]) addEventListener(type, () => fail(POLL_MS));
