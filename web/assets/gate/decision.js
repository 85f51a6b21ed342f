// Decides about a ticket without the server. The answers are the same as the server's, as far as this phone can know them.

/**
 * @param {object} scan
 * @param {import("./codes.js").TicketCode} scan.code
 * @param {"entry"|"exit"} scan.kind
 * @param {boolean} scan.isSigned whether the code has a valid signature
 * @param {boolean} scan.isListed whether the code is in the phone's list
 * @param {object} scan.state the code's state in the phone's list
 * @param {boolean} scan.isCopied whether the code has to change, and this is an old one
 * @param {string[]} scan.parts names of the ticket's section and block, as far as the phone knows them
 * @param {object} event the event's data from the server
 * @param {number} now in ms
 */
export function decide({ code, kind, isSigned, isListed, state, isCopied, parts }, event, now) {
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
  return doorRefusal(event, parts, now) ?? { result: "admitted" };
}

/** The name of the code's section: compact codes contain its number, tokens begin with it, and typed codes have neither. */
export function sectionOf({ section, label }, { sections = [] }) {
  if (section !== null) return sections[section] ?? null;
  const fitting = sections.filter((name) => label?.startsWith(name)).sort((a, b) => b.length - a.length);
  return fitting[0] ?? null;
}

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
  const named = (doors) => (doors.length > 0 ? { doors: doors.map(({ name }) => name) } : {});

  // A door that is not exclusive also admits the sections that no rule names.
  const hasOtherDoor = serving.length > 0 || exclusive?.includes(door);
  if (parts.length > 0 && !serves(own) && hasOtherDoor) return { result: "wrong_door", ...named(open.length > 0 ? open : serving) };
  if (now < beginOf(own)) return { result: "too_early", opens_at: own.from ?? opensAt, ...named(open) };
  if (now >= endOf(own)) return { result: "too_late", closed_at: own.until, ...named(open) };
  return null;
}
