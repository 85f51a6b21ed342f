// Decides about scans as the manual describes the server's results. The state is kept in memory.

import { compactCode, handleOf, hashOf, revisionsOf, typedCode } from "./tickets.mjs";

const normalized = (code) => code.toUpperCase().replace(/[ -]/g, "").replace(/[IL]/g, "1").replace(/O/g, "0");

export class DoorBook {
  tickets = [];
  /** Answers by scan_id: a repeated scan gets the same. */
  answers = new Map();
  /** [hash, ...change] in the order in which they happened; the cursor is an index. */
  changes = [];
  /** What a scan has replaced, for its undo. */
  #before = new Map();

  /** @param {{event: object, key: object}} options the event as the server describes it */
  constructor({ event, key }) {
    this.event = event;
    this.key = key;
  }

  get peopleIn() {
    return this.tickets.filter(({ used, hasLeft }) => used && !hasLeft).length;
  }

  note(ticket, ...change) {
    this.changes.push([hashOf(ticket).toString("base64url"), ...change]);
  }

  /** The comparison with all valid codes is slow, and cannot share a mistake with the page's decoder. */
  find(code) {
    for (const ticket of this.tickets) {
      for (const issued of revisionsOf(ticket)) {
        const isThis = code.includes("/T/")
          ? compactCode(issued, this.event.event_id, this.key) === code.replace(/\/\d{6}$/, "")
          : normalized(code) === normalized(typedCode(issued));
        if (isThis || code === handleOf(issued)) return { ticket, revision: issued.revision };
      }
      if (code.startsWith("ey")) {
        const { t } = JSON.parse(Buffer.from(code.split(".")[0], "base64url"));
        if (t === ticket.id) return { ticket, revision: 0 };
      }
    }
    return null;
  }

  answer(scan, door, now) {
    if (!this.answers.has(scan.scan_id)) {
      const result = this.#decide(scan, door, now);
      // A refusal records nothing, so the same scan can come again when the door has decided otherwise.
      if (["admitted", "left", "undone", "clash"].includes(result.result)) this.answers.set(scan.scan_id, result);
      return { scan_id: scan.scan_id, ...result };
    }
    return { scan_id: scan.scan_id, ...this.answers.get(scan.scan_id) };
  }

  #decide(scan, door, now) {
    if (scan.kind === "undo") return this.#undo(scan);
    const found = this.find(scan.code);
    if (!found) return { result: "unknown" };
    const { ticket, revision } = found;
    const section = this.event.sections[ticket.section] ?? null;
    const details = { seat: ticket.seat, name: ticket.name, ticket_type: ticket.type, section };
    const isRecordedAnyway = scan.offline;
    if (ticket.isVoid && !isRecordedAnyway) return { result: "void", ...details };
    if (revision < ticket.revision && !isRecordedAnyway) return { result: "renewed", ...details };
    if (scan.kind === "exit") {
      if ((!ticket.used || ticket.hasLeft) && !isRecordedAnyway) return { result: "not_inside", ...details };
      this.#before.set(scan.scan_id, { ticket, used: ticket.used, hasLeft: ticket.hasLeft });
      ticket.hasLeft = true;
      this.note(ticket, "left", door, Math.floor(Date.parse(scan.at) / 1000));
      return { result: "left", ...details };
    }
    if (ticket.used && !(ticket.hasLeft && this.event.re_entry)) {
      const first = { first_door: ticket.used.door, first_at: ticket.used.at };
      return { result: isRecordedAnyway ? "clash" : "already_in", ...first, ...details };
    }
    const doors = this.event.doors.filter(({ sections }) => sections.length === 0 || sections.includes(section)).map(({ name }) => name);
    if (!doors.includes(door) && !isRecordedAnyway) return { result: "wrong_door", doors, ...details };
    const { from = this.event.doors_at, until } = this.event.doors.find(({ name }) => name === door);
    if (from && now < Date.parse(from) && !isRecordedAnyway) return { result: "too_early", opens_at: from, ...details };
    if (until && now >= Date.parse(until) && !isRecordedAnyway) return { result: "too_late", closed_at: until, ...details };
    this.#before.set(scan.scan_id, { ticket, used: ticket.used, hasLeft: ticket.hasLeft });
    ticket.used ??= { door, at: scan.at };
    ticket.hasLeft = false;
    this.note(ticket, "used", door, Math.floor(Date.parse(scan.at) / 1000));
    return { result: "admitted", ...details };
  }

  #undo(scan) {
    if (!this.#before.has(scan.undoes)) {
      // The scan is still on its way.
      this.answers.set(scan.undoes, { result: "undone" });
      return { result: "undone" };
    }
    const { ticket, used, hasLeft } = this.#before.get(scan.undoes);
    this.#before.delete(scan.undoes);
    Object.assign(ticket, { used, hasLeft });
    this.note(ticket, ...(used ? ["used", used.door, Math.floor(Date.parse(used.at) / 1000)] : ["valid"]));
    return { result: "undone" };
  }

  /** The ticket has a new holder, and with it a new code. */
  renew(ticket) {
    this.note(ticket, "renewed");
    ticket.revision++;
    this.note(ticket, "sold");
  }

  /** All codes, and the states of those that are not simply valid. */
  list() {
    const rows = this.tickets.flatMap((ticket) => revisionsOf(ticket).map((code) => ({ ticket, code })));
    const codes = rows.map(({ code }) => code);
    const states = rows.flatMap(({ ticket, code }, row) => {
      if (code.revision < ticket.revision) return [[row, "renewed"]];
      return [
        ...(ticket.used ? [[row, ticket.hasLeft ? "left" : "used", ticket.used.door, Math.floor(Date.parse(ticket.used.at) / 1000)]] : []),
        ...(ticket.isVoid ? [[row, "void"]] : []),
      ];
    });
    return { codes, states };
  }
}
