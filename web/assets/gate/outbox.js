// Scans that this phone has decided itself and that the server has not answered yet. Every scan is stored before it is sent, and
// removed only after its answer, so it can be sent several times; the server counts a `scan_id` once.

import { Refusal, Unreachable } from "./server.js";

const BATCH_MAX = 200;
const TIMEOUT_MS = 20_000;

/** The server has read the scans and will refuse them each time. */
const REFUSED_FOR_GOOD = [400, 413, 422];

/**
 * @typedef {object} Entry
 * @property {string} event id of the event; a phone can hold scans of an earlier one
 * @property {object} scan as the server expects it
 * @property {number} people how the scan changes the number of people inside
 * @property {object} record what the steward saw
 */

export class Outbox {
  #storage;
  /** Keys of the storage to entries, in the order of the scans. */
  #entries;
  #eventId = null;
  #delivery = null;
  #lastKey = 0;

  constructor(storage, entries) {
    this.#storage = storage;
    this.#entries = new Map(entries);
    this.#lastKey = entries.at(-1)?.[0][0] ?? 0;
  }

  use(eventId) {
    this.#eventId = eventId;
  }

  /** Entries of the present event. */
  get entries() {
    return [...this.#entries.values()].filter(({ event }) => event === this.#eventId);
  }
  get count() {
    return this.entries.length;
  }
  get countOfOtherEvents() {
    return this.#entries.size - this.count;
  }
  /** How the waiting scans change the number of people inside, and of those who came in by this door. */
  peopleSince(seconds) {
    return this.entries.reduce((sum, { people, record }) => sum + (record.at / 1000 < seconds ? 0 : people), 0);
  }
  get entered() {
    return this.entries.reduce((sum, { people, record }) => sum + (record.kind === "entry" ? people : 0), 0);
  }

  /** Returns what must be stored, as [key, value]. Keys sort by time; the id keeps scans of two open windows apart. */
  add(entry) {
    this.#lastKey = Math.max(Date.now(), this.#lastKey + 1);
    const added = [[this.#lastKey, entry.scan.scan_id], { event: this.#eventId, ...entry }];
    this.#entries.set(...added);
    return added;
  }

  /**
   * Sends everything, oldest first. Throws if the server cannot be reached; what is not answered stays.
   * @param {import("./connection.js").Connection} connection
   * @param {(answered: [Entry, object][], peopleIn: number|undefined) => void} onAnswers
   */
  deliver(connection, onAnswers) {
    this.#delivery ??= this.#deliver(connection, onAnswers).finally(() => (this.#delivery = null));
    return this.#delivery;
  }

  async #deliver(connection, onAnswers) {
    let batchMax = BATCH_MAX;
    for (;;) {
      const batch = [...this.#entries].filter(([, { event }]) => event === this.#eventId).slice(0, batchMax);
      if (batch.length === 0) return;
      let answer;
      try {
        const scans = batch.map(([, { scan }]) => scan);
        answer = await connection.ask("scans", { body: { scans }, timeoutMs: TIMEOUT_MS, isLarge: true });
      } catch (error) {
        if (!(error instanceof Refusal) || !REFUSED_FOR_GOOD.includes(error.status)) throw error;
        // One scan that the server cannot read must not hold back the others.
        if (batch.length > 1) {
          batchMax = Math.ceil(batch.length / 2);
          continue;
        }
        answer = { results: [{ scan_id: batch[0][1].scan.scan_id, result: "refused", detail: error.message }] };
      }
      await this.#remove(batch, answer, onAnswers);
    }
  }

  async #remove(batch, { results, people_in: peopleIn }, onAnswers) {
    const answers = new Map(results.map((result) => [result.scan_id, result]));
    const answered = batch.filter(([, { scan }]) => answers.has(scan.scan_id));
    if (answered.length === 0) throw new Unreachable("the answer names none of the scans");
    await this.#storage.change(["outbox"], ({ outbox }) => answered.forEach(([key]) => outbox.delete(key)));
    answered.forEach(([key]) => this.#entries.delete(key));
    onAnswers(answered.map(([, entry]) => [entry, answers.get(entry.scan.scan_id)]), peopleIn);
  }
}
