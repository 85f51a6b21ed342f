// A waiting buyer's status, calculated from the queue's public document, which a CDN can cache.
//
// The rules are those of `GET /api/v1/queue/status` (`app/services/sale/src/queue`); `api/tests/queue_document.rs` compares the two.

/** Buyers with fewer people ahead, or a shorter wait, poll their personal status. */
const DISTANT_PEOPLE = 100;
const DISTANT_MINUTES = 2;
/** Before the draw: with shorter pauses, a cached document could hide the closed roster until its draw. */
const DISTANT_POLL_MS = 5_000;
const POLL_MS_MAX = 30_000;
const BUYERS_PER_SEAT = 2;
/** Seats for each person ahead, in percent, and the chance in 20. It changes evenly between two steps. */
const CHANCES = [[0, 1], [100, 3], [200, 17], [300, 19]];

/** Whether a buyer with this status cannot be admitted soon, so that a document of a few seconds ago is good enough. */
export function isDistant(position) {
  if (position.status === "sold_out") return true;
  if (position.verification === "due") return false;
  if (position.sale?.is_paused && position.queue_position !== null) return ["waiting", "admitted"].includes(position.status);
  if (position.status !== "waiting") return false;
  if (position.queue_position === null) return !position.roster_root && position.poll_after_ms >= DISTANT_POLL_MS;
  return position.people_ahead >= DISTANT_PEOPLE && (position.estimated_wait_minutes ?? Infinity) >= DISTANT_MINUTES;
}

/** The status that follows `previous` according to the document; `null` if only the personal status can tell. */
export function follow(previous, room) {
  const { state, sale, admitted, admit_per_minute: rate, available, called = 0, late = 0, verified_percent: share = 100 } = room;
  const unchanged = { ...previous, sale };
  if (previous.status === "admitted") return state === "paused" ? unchanged : null;
  if (previous.queue_position === null) {
    if (previous.status === "sold_out") return state === "sold_out" ? unchanged : null;
    return state === "lobby" || (state === "paused" && !room.draw?.root) ? unchanged : null;
  }
  const people = previous.queue_position - 1 - admitted;
  if (!["open", "paused", "sold_out"].includes(state) || people < 0) return null;
  if (state === "sold_out") return { ...unchanged, status: "sold_out", poll_after_ms: POLL_MS_MAX };
  if (previous.verification && previous.queue_position <= called) return null;
  const ahead = late + Math.ceil((people * share) / 100);
  const admits = state === "open" && rate > 0 && ahead < available * BUYERS_PER_SEAT;
  const percent = Math.floor((available * 100) / Math.max(ahead, 1));
  return {
    ...unchanged,
    status: "waiting",
    people_ahead: late + people,
    estimated_wait_minutes: admits ? Math.ceil((ahead * 10) / rate) / 10 : null,
    odds: percent >= 200 ? "good" : percent >= 100 ? "fair" : "poor",
    chance_in_20: chance(percent),
    poll_after_ms: rate > 0 ? Math.min(Math.max(Math.floor((ahead * 1_500) / rate), 1_000), POLL_MS_MAX) : 2_000,
  };
}

function chance(percent) {
  const above = CHANCES.findIndex(([limit]) => percent < limit);
  if (above === -1) return CHANCES.at(-1)[1];
  const [[from, least], [to, most]] = CHANCES.slice(above - 1);
  return least + Math.floor(((percent - from) * (most - least)) / (to - from));
}
