// Decides about a ticket without the server. The answers are the same as the server's, as far as this phone can know them.

/**
 * @param {object} scan
 * @param {import("./codes.js").TicketCode} scan.code
 * @param {"entry"|"exit"} scan.kind
 * @param {boolean} scan.isSigned whether the code has a valid signature
 * @param {boolean} scan.isListed whether the code is in the phone's list
 * @param {object} scan.state the code's state in the phone's list; for a ticket with days, on the current one
 * @param {boolean} scan.isCopied whether the code has to change, and this is an old one
 * @param {boolean} [scan.isUnpaid] whether the ticket's money has gone back to the buyer
 * @param {string[]} scan.parts names of the ticket's section and block, as far as the phone knows them
 * @param {object} [scan.area] the ticket's entry in the event's `areas`
 * @param {boolean} [scan.isOfNewArea] whether its section was added after the phone has loaded the event
 * @param {object} event the event's data from the server
 * @param {number} now in ms
 */
export function decide({ code, kind, isSigned, isListed, state, isCopied, isUnpaid, parts, area, isOfNewArea }, event, now) {
  if (code.signed && !isSigned) return { result: "unknown" };
  if (code.event && code.event !== event.event_id.replaceAll("-", "").slice(0, 16)) return { result: "other_event", event: null };
  if (!code.signed && !isListed) return { result: "unknown" };
  if (state.void) return { result: "void" };
  if (state.renewed) return { result: "renewed" };
  // A person who leaves may have come in by a door that this phone cannot see.
  if (kind === "exit") return { result: "left" };
  const comesBack = state.hasLeft && event.re_entry;
  if (state.used && !comesBack) return { result: "already_in", first_door: state.used.door, first_at: state.used.at };
  if (isCopied) return { result: "copied" };
  if (isUnpaid) return { result: "unpaid" };
  if (isOfNewArea) return { result: "new_area" };
  return refusal(event, parts, area, now) ?? { result: "admitted" };
}

/** The name of the code's section: compact codes contain its number, tokens begin with it, and typed codes have neither. */
export function sectionOf({ section, label }, { sections = [] }) {
  if (section !== null) return sections[section] ?? null;
  const fitting = sections.filter((name) => label?.startsWith(name)).sort((a, b) => b.length - a.length);
  return fitting[0] ?? null;
}

export const areaOf = ({ areas = [] }, section) => areas.find(({ sections }) => sections.includes(section));

export const isExtra = (area) => Boolean(area) && area.kind !== "ticket";

/**
 * The day for which a scan at this time counts, with the period of its scans in seconds since 1970. A time between two days belongs
 * to the closer one. Undefined for an event without days.
 */
export function dayAt({ days = [] }, ms) {
  const middle = (before, after) => Math.floor((Date.parse(before.ends_at) + Date.parse(after.starts_at)) / 2000);
  const periods = days.map((day, at) => ({
    ...day,
    from: at > 0 ? middle(days[at - 1], day) : -Infinity,
    until: at + 1 < days.length ? middle(day, days[at + 1]) : Infinity,
  }));
  return periods.find(({ until }) => Math.floor(ms / 1000) < until);
}

/** `doorRefusal` with the rules for extras and days. Servers decide alike (`app/services/after-sale/src/gate/terms.rs`). */
export function refusal(event, ownParts, area, now) {
  if (!area) return doorRefusal(event, ownParts, now);
  const parts = [...ownParts, area.name];
  const doors = (event.doors ?? []).filter(({ sections = [] }) => !isExtra(area) || sections.some((name) => parts.includes(name)));
  if (isExtra(area) && doors.every(({ name }) => name !== event.door)) return { result: "no_admission", ...named(doors) };
  const { days } = area;
  const day = days.length > 0 && dayAt(event, now);
  if (day && !days.includes(day.name)) return { result: "wrong_day", days };
  if (day && now < Date.parse(day.starts_at)) return { result: "too_early", opens_at: day.starts_at, days };
  if (day && now >= Date.parse(day.ends_at)) return { result: "too_late", closed_at: day.ends_at, days };
  return doorRefusal({ ...event, doors }, parts, now);
}

const named = (doors) => (doors.length > 0 ? { doors: doors.map(({ name }) => name) } : {});

/**
 * Why this door does not admit the holder of a valid ticket, or null if it does. Servers decide alike
 * (`app/catalogue/src/doors.rs`); `web/tests/gate/page/door-rules.json` has examples.
 */
export function doorRefusal({ door, doors: all, doors_at: opensAt, exclusive_doors: exclusive }, parts, now) {
  const timeOf = (text, otherwise) => (text ? Date.parse(text) : otherwise);
  const beginOf = ({ from }) => timeOf(from ?? opensAt, -Infinity);
  const endOf = ({ until }) => timeOf(until, Infinity);
  const isOpen = (rules) => beginOf(rules) <= now && now < endOf(rules);
  const serves = ({ sections = [] }) => sections.length === 0 || sections.some((name) => parts.includes(name));
  const own = all?.find(({ name }) => name === door) ?? {};
  const serving = (all ?? []).filter((rules) => rules !== own && serves(rules));
  const open = serving.filter(isOpen);

  // A door that is not exclusive also admits the sections that no rule names.
  const hasOtherDoor = serving.length > 0 || exclusive?.includes(door);
  if (parts.length > 0 && !serves(own) && hasOtherDoor) return { result: "wrong_door", ...named(open.length > 0 ? open : serving) };
  if (now < beginOf(own)) return { result: "too_early", opens_at: own.from ?? opensAt, ...named(open) };
  if (now >= endOf(own)) return { result: "too_late", closed_at: own.until, ...named(open) };
  return null;
}
