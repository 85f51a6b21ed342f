// Connection state: reachability and speed of the server, and validity of the token.
//
// Events: "change" when the server is lost or found again, "ended" when it no longer accepts the token.

import { now } from "./clock.js";
import { Refusal, Unreachable, ask } from "./server.js";

/** A person at the door does not wait longer for the server. */
export const SCAN_TIMEOUT_MS = 800;

export class Connection extends EventTarget {
  #token = null;
  /** Time of the first failure since the last answer, in ms; null while the server answers. */
  lostAt = null;
  /** False as soon as one answer took too long: the next person is not made to wait for the same reason. */
  isQuick = false;
  hasEnded = false;

  /** @param {string|null} token null after the server has refused it */
  use(token, lostAt = null) {
    this.#token = token;
    this.lostAt = lostAt;
    this.isQuick = lostAt === null;
    this.hasEnded = token === null;
  }

  /** Throws `Refusal` or `Unreachable`. The time of a large answer says nothing about the next small one. */
  async ask(path, { body, timeoutMs, isLarge = false }) {
    const token = this.#token;
    const start = performance.now();
    try {
      const answer = await ask(path, { body, timeoutMs, token });
      // Data of another door or event must not replace the present one's.
      if (token !== this.#token) throw new Unreachable("the phone has been paired again");
      this.#answered(isLarge ? 0 : performance.now() - start);
      return answer;
    } catch (error) {
      if (token !== this.#token) throw error;
      if (error.status === 401) {
        this.hasEnded = true;
        this.dispatchEvent(new Event("ended"));
      }
      const isRefusedForGood = error instanceof Refusal && error.status < 500 && error.status !== 429;
      if (isRefusedForGood) this.#answered(performance.now() - start);
      else this.isQuick = false;
      throw error;
    }
  }

  #answered(ms) {
    this.isQuick = ms < SCAN_TIMEOUT_MS;
    if (this.lostAt === null) return;
    this.lostAt = null;
    this.dispatchEvent(new Event("change"));
  }

  /** Called by the feed: a single slow scan does not mean that other doors cannot be seen. */
  lost() {
    this.isQuick = false;
    if (this.lostAt !== null) return;
    this.lostAt = now();
    this.dispatchEvent(new Event("change"));
  }
}
