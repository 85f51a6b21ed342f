// Steward's display of each scan result. Colour, shape, word, sound and vibration always say the same.

import { secondsOf } from "./clock.js";
import { clockTime, dateAndTime, text, timeOf } from "./texts.js";

/** How the shop begins the ticket type of a ticket that test money has paid for. */
const TEST_TICKET = /^Test ticket(?=$|, )/;

/**
 * @typedef {object} Answer
 * @property {"green"|"blue"|"amber"|"red"} tone blue is for people who leave, and for extras
 * @property {string} word
 * @property {string} reason
 * @property {string} [specialType] name of a ticket type that may need proof, such as a reduced price, or the label of a test ticket
 * @property {"undo"|"letIn"|"letInAnyway"|"correct"|"camera"} action what the button does
 */

/** @returns {Answer} */
export function answerTo(record, event, tickets) {
  const time = (at) => clockTime(secondsOf(at) * 1000, event?.time_zone);
  const stop = (reason) => ({ tone: "red", word: text("stop"), reason, action: "camera" });
  const wait = (reason) => ({ tone: "amber", word: text("wait"), reason, action: "camera" });

  switch (record.result) {
    case "admitted": {
      const testLabel = TEST_TICKET.test(record.ticket_type) ? record.ticket_type.replace(TEST_TICKET, text("testTicket")) : undefined;
      if (record.extra) {
        const reason = text("extraValid", { extra: record.extra });
        return { tone: "blue", word: text("extra"), reason, specialType: testLabel, action: "undo" };
      }
      const specialType = testLabel ?? event?.special_ticket_types?.find((name) => name === record.ticket_type);
      const idCheck = event?.checks_id ? text(record.name ? "checkId" : "checkIdNoName") : "";
      const details = admittedReason(specialType ? { ...record, ticket_type: null } : record, event, tickets);
      const reason = [idCheck, details].filter(Boolean).join(" ");
      return { tone: "green", word: text("comeIn"), reason, specialType, action: "undo" };
    }
    case "left":
      return { tone: "blue", word: text("goodbye"), reason: "", action: "undo" };
    case "too_early":
      return { tone: "amber", word: text("tooEarly"), reason: doorReason("opensAt", record.opens_at, record, event), action: "letInAnyway" };
    case "too_late":
      return { tone: "amber", word: text("tooLate"), reason: doorReason("closedAt", record.closed_at, record, event), action: "letInAnyway" };
    case "wrong_door": {
      const doors = listed(record.doors);
      const reason = doors ? text("wrongDoor", { doors }) : text("wrongDoorUnknown");
      return { tone: "amber", word: text("otherDoor"), reason, action: "letIn" };
    }
    case "wrong_day": {
      // The hours after a day's end still count for it, although the next day's date has begun.
      const next = event?.days?.find((day) => Date.parse(day.ends_at) > record.at);
      const reason = record.days.includes(next?.name)
        ? doorReason("opensAt", next.starts_at, record, event)
        : text("validOn", { days: record.days.join(", ") });
      return { ...stop(reason), word: text("wrongDay") };
    }
    case "no_admission": {
      const where = record.doors?.length ? ` ${text("extraDoors", { doors: listed(record.doors) })}` : "";
      return stop(text("noAdmission", { extra: record.extra }) + where);
    }
    case "new_area":
      return { ...wait(text("newArea")), action: "letInAnyway" };
    case "already_in":
    case "clash":
      if (record.secondsAgo !== null && record.secondsAgo < 60) return stop(text("alreadyInJustNow", { seconds: record.secondsAgo }));
      if (!record.first_at || !record.first_door) return stop(text("alreadyInUnknown"));
      return stop(text("alreadyIn", { time: time(record.first_at), door: record.first_door }));
    case "void":
      return stop(text("void"));
    case "renewed":
      return stop(text("renewed"));
    case "copied":
      return { ...wait(text("copied")), action: "letInAnyway" };
    case "unpaid":
      return { tone: "amber", word: text("unpaid"), reason: text("moneyGone"), action: "letInAnyway" };
    case "not_inside":
      return wait(text("notInside"));
    case "other_event":
      return stop(otherEventReason(record, event));
    default:
      if (record.problem) return wait(text(record.problem));
      // A slip of the steward's finger must not stop the person.
      if (record.form === "typed") return { ...wait(text("unknownTyped")), action: "correct" };
      return stop(text("unknown", { shop: event?.shop ?? location.host }));
  }
}

/** The shop's answer has the date. Offline and behind a relay, it comes from the event's `other_dates`. */
function otherEventReason(record, event) {
  const known = event?.other_dates?.find(({ id_prefix: prefix }) => prefix === record.eventPrefix);
  const startsAt = record.event_starts_at ?? known?.starts_at;
  const date = startsAt && dateAndTime(Date.parse(startsAt), record.event_time_zone ?? known?.time_zone);
  if (date && record.event === event?.name) return text("otherDate", { date });
  const other = [record.event, date].filter(Boolean).join(", ");
  return other ? text("otherEventNamed", { event: other }) : text("otherEvent");
}

const listed = (doors = []) => doors.join(` ${text("or")} `);

/** When the door opens or has closed, and which ones are open. */
function doorReason(key, time, { at, doors, days }, event) {
  const reason = text(key, { time: timeOf(Date.parse(time), at, event?.time_zone) });
  if (days?.length) return `${text("validOn", { days: days.join(", ") })} ${reason}`;
  return doors?.length ? `${reason} ${text("openNow", { doors: listed(doors) })}` : reason;
}

/** The way, the kind of ticket, because reduced prices may need a card, and what the phone could not check. */
function admittedReason({ entrance, ticket_type: ticketType, isSoldLater }, event, tickets) {
  if (!isSoldLater) {
    const way = entrance && entrance !== event?.door ? text("entrance", { entrance }) : "";
    return [way, ticketType].filter(Boolean).join(". ");
  }
  if (!tickets.isLoaded) return text("listMissing");
  return [ticketType, text("soldLater", { time: clockTime(tickets.loadedAt, event?.time_zone) })].filter(Boolean).join(". ");
}
