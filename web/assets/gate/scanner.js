// Turns a scanned or typed text into an answer: the server's if it comes in time, otherwise the phone's own.
//
// An answer ("record") has the fields of the server's result, and: scan_id, kind, at (ms), text, hash, form, isOwn (decided by
// the phone), problem (why no code was found), secondsAgo (since this phone admitted the ticket),
// isSoldLater (the loaded list has no details of it), eventPrefix (start of the event's id in the code).

import { randomUuid } from "./bytes.js";
import * as clock from "./clock.js";
import { readFound, readListed, readTypedWithDigits } from "./codes.js";
import { SCAN_TIMEOUT_MS } from "./connection.js";
import { areaOf, dayAt, decide, isExtra, sectionOf } from "./decision.js";
import { hasCurrentDigits } from "./one-time.js";
import { hasValidSignature } from "./signature.js";

const ACCEPTED = ["admitted", "left"];

export class Scanner {
  kind = "entry";
  #gate;
  #feed;
  #onAnswer;

  /**
   * @param {import("./gate-state.js").GateState} gate
   * @param {import("./feed.js").Feed} feed
   * @param {(record: object) => void} onAnswer
   */
  constructor(gate, feed, onAnswer) {
    this.#gate = gate;
    this.#feed = feed;
    this.#onAnswer = onAnswer;
  }

  /**
   * Resolves when the answer is stored.
   * @param {string[]} readings what the text can be, the likeliest first; a hand scanner's keys have several readings
   */
  async scan(readings) {
    const { code, isSigned } = await this.#bestOf(readings);
    return this.#scanCode(readings[0], code, isSigned);
  }

  /** As `scan`, for a ticket that the search has found. */
  scanFound(ticket) {
    const code = readFound(ticket);
    return code ? this.#scanCode(code.text, code, false) : this.scan([ticket.code]);
  }

  async #scanCode(text, code, isSigned) {
    const record = { scan_id: randomUuid(), kind: this.kind, at: clock.now(), text, hash: null, form: null };
    if (!code) return this.#answer({ ...record, result: "unknown", problem: problemOf(text) });
    Object.assign(record, { text: code.text, hash: code.hash, form: code.form, eventPrefix: code.event });

    const asked = await this.#askServer(record);
    if (asked.answer) return this.#answer({ ...record, ...asked.answer }, { change: this.#changeBy(record, asked.answer) });

    const own = { ...record, ...(await this.#decide(code, isSigned, record)), isOwn: true };
    if (ACCEPTED.includes(own.result)) return this.#answerAndSend(own);
    // The server may have admitted the person before the time was over.
    return this.#answer(own, asked.isUncertain ? { entry: undoOf(own, 0) } : {});
  }

  /** The first reading that is signed by the shop, otherwise the first that is a code at all. */
  async #bestOf(readings) {
    const codes = [];
    for (const reading of readings) {
      const code = await this.#read(reading);
      if (!code || (code.form === "other" && (problemOf(reading) || !this.#mayBeListed(code)))) continue;
      const isSigned = await hasValidSignature(code, this.#gate.event.keys);
      if (isSigned) return { code, isSigned };
      codes.push(code);
    }
    return { code: codes[0], isSigned: false };
  }

  /** At events whose codes change, typed ones end with digits. */
  async #read(text) {
    const code = this.#gate.tickets.resolve(await this.#readListed(text));
    if (code?.form !== "other" || !this.#gate.event.code_key || this.#gate.tickets.has(code.hash)) return code;
    return (await readTypedWithDigits(text)) ?? code;
  }

  #readListed(text) {
    return readListed(text, (hash) => this.#gate.tickets.has(hash));
  }

  /** Whether a text is the code of a ticket that this phone knows. Codes of other systems can have any length. */
  async isListed(text) {
    const code = await this.#readListed(text);
    return code !== null && this.#gate.tickets.has(code.hash);
  }

  /** Until the list is loaded, only the server knows. */
  #mayBeListed({ hash }) {
    const { tickets } = this.#gate;
    return !tickets.isLoaded || tickets.has(hash);
  }

  async #askServer(record) {
    const { connection, counts, outbox } = this.#gate;
    // A scan that overtakes the waiting ones could be answered wrongly.
    if (!connection.isQuick || !navigator.onLine || outbox.count > 0) return {};
    try {
      const body = { scans: [wireForm(record, false)] };
      const { results, people_in: peopleIn } = await connection.ask("scans", { body, timeoutMs: SCAN_TIMEOUT_MS });
      const answer = results.find(({ scan_id: id }) => id === record.scan_id);
      if (!answer) return { isUncertain: true };
      counts.peopleIn = peopleIn ?? counts.peopleIn;
      if (answer.result === "admitted" && !answer.extra) counts.entered++;
      return { answer };
    } catch (error) {
      if (error.status === 401) throw error;
      this.#feed.wake();
      return { isUncertain: true };
    }
  }

  /** Keeps the phone's own data right, for the moment when the connection is lost. */
  #changeBy({ at }, { result, first_door: door, first_at: firstAt }) {
    const changes = {
      admitted: () => ["used", this.#gate.door, Math.floor(at / 1000)],
      already_in: () => ["used", door, clock.secondsOf(firstAt)],
      left: () => ["left", this.#gate.door, Math.floor(at / 1000)],
      void: () => ["void"],
      renewed: () => ["renewed"],
    };
    return changes[result]?.();
  }

  async #decide(code, isSigned, { kind, at }) {
    const { event, tickets } = this.#gate;
    const details = code.details ?? (await tickets.detailsOf(code));
    const number = tickets.sectionOf(code.hash) ?? code.section;
    const section = sectionOf({ ...code, section: number }, event);
    const [area, isOfNewArea] = [areaOf(event, section), number !== null && section === null];
    const day = area?.days.length > 0 && dayAt(event, at);
    const isListed = code.form === "found" || tickets.has(code.hash);
    const state = day ? tickets.stateOn(code.hash, day) : tickets.stateOf(code.hash);
    const parts = [section, details?.section, details?.event_section].filter(Boolean);
    // Other systems print their codes, which do not change.
    const mayBeOld = event.code_key && !["other", "found"].includes(code.form);
    const isCopied = mayBeOld && !(await hasCurrentDigits(code, event.code_key, clock.exact()));
    const isUnpaid = this.#gate.unpaid.includes(code.hash);
    const answer = decide({ code, kind, isSigned, isListed, state, isCopied, isUnpaid, parts, area, isOfNewArea }, event, at);
    if (["unknown", "other_event"].includes(answer.result)) return answer;
    if (isExtra(area)) answer.extra = area.name;
    if (details) return { ...details, section: details.section ?? section, ...answer };
    answer.ticket_type = state.ticketType;
    if (area) return { section, ...answer };
    return { seat: code.label?.split(",")[0] ?? null, section, isSoldLater: !code.isLinked, ...answer };
  }

  /** Whether an answer can be taken back: somebody came in or left, and the ticket was not used since. */
  canUndo(record) {
    const { recent } = this.#gate;
    const newest = recent.find(({ hash, result }) => hash === record.hash && ACCEPTED.includes(result));
    return newest === record;
  }

  /** An answer no longer counts, at once; resolves when that is stored. */
  async undo(record) {
    const recent = this.#gate.recent.filter((other) => other !== record);
    const isEntry = record.kind === "entry";
    const change = [isEntry ? "valid" : "used", this.#gate.door, Math.floor(record.at / 1000)];
    await this.#gate.record({ recent, hash: record.hash, change, entry: undoOf(record, -peopleBy(record), change) });
    this.#feed.wake();
  }

  /** The steward lets a person in whom the last answer has sent to another door. */
  letIn() {
    const [record, ...recent] = this.#gate.recent;
    return this.#answerAndSend({ ...record, scan_id: randomUuid(), at: clock.now(), result: "admitted", isOwn: true }, recent);
  }

  async #answerAndSend(record, recent) {
    const change = this.#changeBy(record, record);
    await this.#answer(record, { recent, change, entry: { scan: wireForm(record, true), people: peopleBy(record), record, change } });
    this.#feed.wake();
  }

  /** Shows the answer. @param {object} news what else is stored with it, for `GateState.record` */
  async #answer(record, { recent = this.#gate.recent, ...news } = {}) {
    // A ticket that is held before the camera for a long time is no copy.
    const entry = recent.find(({ hash, result }) => hash === record.hash && result === "admitted");
    if (record.result === "already_in" && entry) record.secondsAgo = Math.round((record.at - entry.at) / 1000);
    const stored = this.#gate.record({ hash: record.hash, ...news, recent: [record, ...recent] });
    // What the server does not know must survive a reload or an empty battery. Other answers do not wait for the storage.
    if (news.entry) return stored.finally(() => this.#onAnswer(record));
    this.#onAnswer(record);
    return stored;
  }
}

/** How a scan changes the number of people inside. */
const peopleBy = ({ kind, extra }) => (extra ? 0 : kind === "entry" ? 1 : -1);

/** @param {number} people how the number of people inside changes @param {any[]} [change] of the ticket's state */
function undoOf(record, people, change) {
  const scan = { ...wireForm(record, true), scan_id: randomUuid(), kind: "undo", at: new Date(clock.now()).toISOString() };
  return { scan: { ...scan, undoes: record.scan_id }, people, record, change };
}

const wireForm = ({ scan_id, kind, text, at }, offline) => ({
  scan_id, kind, code: text, at: new Date(at).toISOString(), offline,
});

/** A reason that the steward can do something about. */
function problemOf(text) {
  if (/\/gate#/i.test(text)) return "setupCode";
  // A scanner that types on a keyboard with another layout: "HTTPSÖ--".
  if (/^https?[^:]/i.test(text) && !/^https?:/i.test(text)) return "keyboardLayout";
  return null;
}
