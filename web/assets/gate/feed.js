// Keeps the phone's data fresh: sends waiting scans, then asks for the event, the tickets and the changes of other doors.

import * as clock from "./clock.js";
import { unpacked } from "./ticket-list.js";

const POLL_MS = 4000;
const ANSWER_TIMEOUT_MS = 5000;
/** The list of a stadium has several megabytes. */
const LIST_TIMEOUT_MS = 180_000;
const EVENT_AGE_MAX_MS = 5 * 60_000;

/** Events: "news" when anything changed that the steward sees, "clash" (detail: the entry and its answer). */
export class Feed extends EventTarget {
  #gate;
  #timer = 0;
  #isRunning = false;
  /** The server has asked for a pause until then. */
  #notBefore = -Infinity;
  #isWanted = false;
  #eventAskedAt = -Infinity;
  /** The pairing to which the event's data belongs. */
  #eventFor = null;

  /** @param {import("./gate-state.js").GateState} gate */
  constructor(gate) {
    super();
    this.#gate = gate;
  }

  /** Starts a round at once. Rounds follow each other until the token has ended. */
  async wake() {
    clearTimeout(this.#timer);
    const pauseLeftMs = this.#notBefore - performance.now();
    if (pauseLeftMs > 0) {
      this.#timer = setTimeout(() => this.wake(), pauseLeftMs);
      return;
    }
    this.#isWanted = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    let pauseMs = 0;
    while (this.#isWanted && !this.#gate.connection.hasEnded) {
      this.#isWanted = false;
      pauseMs = await this.#round();
    }
    this.#isRunning = false;
    // Many phones that lost the same network do not come back in the same moment.
    if (!this.#gate.connection.hasEnded) this.#timer = setTimeout(() => this.wake(), pauseMs + Math.random() * 1000);
  }

  async #round() {
    const { connection, pairing } = this.#gate;
    try {
      await this.#deliver();
      const isOld = performance.now() - this.#eventAskedAt > EVENT_AGE_MAX_MS;
      if (isOld || this.#eventFor !== pairing) await this.#loadEvent(pairing);
      if (!this.#gate.tickets.isLoaded) await this.#loadTickets();
      while (await this.#loadChanges());
      return POLL_MS;
    } catch (error) {
      if (!connection.hasEnded && pairing === this.#gate.pairing) connection.lost();
      this.#eventAskedAt = -Infinity;
      if (error.retryAfterMs) this.#notBefore = performance.now() + error.retryAfterMs;
      return POLL_MS;
    } finally {
      this.dispatchEvent(new Event("news"));
    }
  }

  #deliver() {
    return this.#gate.outbox.deliver(this.#gate.connection, (answered, peopleIn) => {
      if (peopleIn !== undefined) this.#gate.counts.peopleIn = peopleIn;
      for (const [entry, result] of answered) {
        // "undone": the answer to the first attempt was lost, and the undo has overtaken the second.
        const isClash = entry.scan.kind === "entry" && !["admitted", "undone"].includes(result.result);
        if (isClash) this.dispatchEvent(new CustomEvent("clash", { detail: { entry, result } }));
      }
    });
  }

  async #loadEvent(pairing) {
    const sentAt = Date.now();
    const event = await this.#gate.connection.ask("event", { timeoutMs: ANSWER_TIMEOUT_MS });
    await this.#gate.setEvent(event, clock.compare(event.now, sentAt, Date.now()));
    this.#eventAskedAt = performance.now();
    this.#eventFor = pairing;
    this.dispatchEvent(new Event("news"));
  }

  async #loadTickets() {
    const answer = await this.#gate.connection.ask("tickets", { timeoutMs: LIST_TIMEOUT_MS, isLarge: true });
    await this.#gate.setUnpaid(answer.unpaid);
    await this.#gate.setTickets(unpacked(answer, clock.now()));
    this.dispatchEvent(new Event("news"));
  }

  /** Returns whether more changes wait. */
  async #loadChanges() {
    const after = encodeURIComponent(this.#gate.cursor);
    try {
      const answer = await this.#gate.connection.ask(`changes?after=${after}`, { timeoutMs: ANSWER_TIMEOUT_MS });
      await this.#gate.setUnpaid(answer.unpaid);
      await this.#gate.applyChanges(answer);
      // The organizer has changed something, for example when a door opens. The next round asks for it.
      if (answer.event_version !== this.#gate.event?.version) this.#eventAskedAt = -Infinity;
      return answer.more;
    } catch (error) {
      // 410: too much has changed. The others: the cursor means nothing to the server, for example after a restored backup.
      if (![400, 410, 422].includes(error.status)) throw error;
      await this.#loadTickets();
      return false;
    }
  }
}
