// The ticket codes of the event on this phone: hashes, encrypted details, and what is known about the use of each.
//
// A code's state is {void?: true, renewed?: true, used?: {door, at}, hasLeft?: true, sold?: true}. `at` counts seconds since 1970;
// `renewed` means that the ticket has a newer code, with a row of its own; `sold` marks codes that are newer than the list. A
// code without a state is valid and unused. The link of a code that is newer than the list has the state {row: hash}.
// `scans` lists the changes by scans, from which the state of one day follows. `section` is the number of a sold code's area,
// and `ticketType` the name of its type.

import { fromBase64Url, sha256, toBase64Url, utf8 } from "./bytes.js";

const HASH_LENGTH = 8;
const NO_SECTION = 0xffff;

/** What the server's list becomes before it is stored: one value, because a stadium's states as single entries take a minute. */
export function unpacked({ cursor, nonce, count, hashes, links = "", sections = "", details, states }, loadedAt) {
  const list = { cursor, count, loadedAt, nonce: fromBase64Url(nonce), hashes: fromBase64Url(hashes), links: fromBase64Url(links) };
  const changes = states.map(([row, ...change]) => [hashOfRow(list, row), ...change]);
  const ticketCount = count - changes.filter(([, change]) => change === "renewed" || change === "void").length;
  return { ...list, ticketCount, changes, details: fromBase64Url(details), sections: fromBase64Url(sections) };
}

/** The server's changes, and one more for each link among them. */
export const withLinks = (changes) =>
  changes.flatMap((change) => (change[4] ? [change, [change[4], "link", change[0]]] : [change]));

const hashOfRow = ({ hashes }, row) => toBase64Url(hashes.subarray(row * HASH_LENGTH, (row + 1) * HASH_LENGTH));

export class TicketList {
  #list = null;
  /** Open addressing by the first 4 bytes of a hash: 70,000 tickets are found without 70,000 objects. -1 is free. */
  #slots = new Int32Array(1).fill(-1);
  #detailsAt = new Uint32Array(0);
  #states = new Map();

  /** @param {object|null} list as `unpacked` returns it @param {[string, object][]} newer states by the codes' hashes */
  constructor(list = null, newer = []) {
    list?.changes.forEach((change) => this.apply(change));
    for (const [hash, state] of newer) this.#states.set(hash, state);
    if (!list) return;
    this.#list = list;
    let size = 1024;
    while (size < list.count * 2) size *= 2;
    this.#slots = new Int32Array(size).fill(-1);
    this.#detailsAt = new Uint32Array(list.count);
    for (let row = 0, at = 0; row < list.count; row++) {
      let slot = this.#firstSlot(list.hashes, row * HASH_LENGTH);
      while (this.#slots[slot] >= 0) slot = (slot + 1) % size;
      this.#slots[slot] = row;
      this.#detailsAt[row] = at;
      at += 1 + list.details[at];
    }
  }

  get isLoaded() {
    return this.#list !== null;
  }
  get ticketCount() {
    return this.#list?.ticketCount ?? 0;
  }
  get loadedAt() {
    return this.#list?.loadedAt ?? null;
  }

  #firstSlot(hashes, at) {
    const start = hashes[at] | (hashes[at + 1] << 8) | (hashes[at + 2] << 16) | (hashes[at + 3] << 24);
    return (start >>> 0) % this.#slots.length;
  }

  #rowOf(hashText) {
    if (!this.#list) return -1;
    const hash = fromBase64Url(hashText);
    for (let slot = this.#firstSlot(hash, 0); this.#slots[slot] >= 0; slot = (slot + 1) % this.#slots.length) {
      const row = this.#slots[slot];
      if (hash.every((byte, i) => byte === this.#list.hashes[row * HASH_LENGTH + i])) return row;
    }
    return -1;
  }

  /** Whether the ticket was sold, as far as this phone has heard. */
  has(hash) {
    return this.#rowOf(hash) >= 0 || Boolean(this.#states.get(hash)?.sold);
  }

  /** A token or an earlier QR code with the hash of its ticket's row, so that all forms of a code admit once. Other codes stay. */
  resolve(code) {
    const hash = code?.link && !this.has(code.hash) && (this.stateOf(code.link).row ?? this.#hashOfLink(code.link));
    return hash ? { ...code, hash, isLinked: true } : code;
  }

  /** Few codes need this, so the links have no index. Lists that an earlier release has stored have none. */
  #hashOfLink(linkText) {
    const [links, link] = [this.#list?.links ?? [], fromBase64Url(linkText)];
    for (let at = 0; at < links.length; at += HASH_LENGTH) {
      if (links[at] === link[0] && link.every((byte, i) => byte === links[at + i])) return hashOfRow(this.#list, at / HASH_LENGTH);
    }
    return null;
  }

  stateOf(hash) {
    return this.#states.get(hash) ?? {};
  }

  /** The state by the scans of one day. @param {{from: number, until: number}} day as `dayAt` returns it */
  stateOn(hash, { from, until }) {
    const { scans = [], ...state } = this.stateOf(hash);
    delete state.used;
    delete state.hasLeft;
    // An undone entry without a time is meant for all days.
    for (const scan of scans) if (!scan[2] || (from <= scan[2] && scan[2] < until)) applyScan(state, scan);
    return state;
  }

  /** The number of a code's section, which the list has at events with areas. Otherwise null. */
  sectionOf(hash) {
    const at = this.#rowOf(hash) * 2;
    const [high, low] = at < 0 ? [] : (this.#list.sections?.subarray(at, at + 2) ?? []);
    const listed = low === undefined ? NO_SECTION : high * 256 + low;
    return this.stateOf(hash).section ?? (listed === NO_SECTION ? null : listed);
  }

  /**
   * Seat, name, ticket type and section, which only the ticket's own code can decrypt. Null if the list does not have them.
   * `event_section` is there if the hall plan calls the section otherwise.
   */
  async detailsOf({ hash, short }) {
    const row = this.#rowOf(hash);
    if (row < 0) return null;
    const { details, nonce } = this.#list;
    const at = this.#detailsAt[row];
    const hashed = await sha256(utf8("usher gate key 1"), short);
    try {
      const key = await crypto.subtle.importKey("raw", hashed.subarray(0, 16), "AES-GCM", false, ["decrypt"]);
      const sealed = details.subarray(at + 1, at + 1 + details[at]);
      const plain = await crypto.subtle.decrypt({ name: "AES-GCM", iv: nonce }, key, sealed);
      const [seat, name, ticketType, section, eventSection] = new TextDecoder().decode(plain).split("\n");
      return { seat, name, ticket_type: ticketType, section: section || null, event_section: eventSection || null };
    } catch {
      // Damaged details do not make the ticket invalid.
      return null;
    }
  }

  /** Applies one change of the server or of this phone, and returns the new state. */
  apply([hash, change, ...values]) {
    const state = { ...this.stateOf(hash) };
    if (["used", "left", "valid"].includes(change)) {
      const scan = [change, values[0], values[1]];
      // Scans that wait for the server are applied again after each of its answers.
      state.scans = [...(state.scans ?? []).filter((known) => known.some((value, at) => value !== scan[at])), scan];
      applyScan(state, scan);
    }
    if (change === "void") state.void = true;
    else if (change === "link") state.row = values[0];
    else if (change === "renewed") state.renewed = true;
    else if (change === "sold") {
      state.sold = true;
      if (values.length > 3) state.section = values[3];
      state.ticketType = values[4];
      delete state.void;
    }
    else if (change === "valid") delete state.void;
    this.#states.set(hash, state);
    return state;
  }
}

function applyScan(state, [change, door, at]) {
  if (change === "valid") {
    delete state.used;
    delete state.hasLeft;
    return;
  }
  // An entry after an exit does not change when the ticket was used first.
  state.used ??= { door, at };
  state.hasLeft = change === "left";
}
