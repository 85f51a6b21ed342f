// Finds the tickets of people who have none at hand. Only the server knows names: a lost phone must not tell them.

import { secondsOf } from "./clock.js";
import { element } from "./screen.js";
import { byLastName, clockTime, number, placeName, text } from "./texts.js";

const LETTERS_MIN = 2;
/** People type several letters a second. */
const PAUSE_MS = 250;
const TIMEOUT_MS = 5000;
const SEAT_LENGTH_MAX = 7;

export class Search {
  #gate;
  #onLetIn;
  #timer = 0;
  /** Only the answer to the newest request is shown. */
  #latest = 0;

  /**
   * @param {import("./gate-state.js").GateState} gate
   * @param {(ticket: object) => void} onLetIn the steward lets the holder of this search result in
   */
  constructor(gate, onLetIn) {
    this.#gate = gate;
    this.#onLetIn = onLetIn;
    const input = element("#searched");
    input.addEventListener("input", () => this.#findSoon(input.value));
    element("#search form").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#find(input.value);
    });
  }

  /** The last search stays, because people come in groups. */
  open() {
    const input = element("#searched");
    input.focus();
    input.select();
    this.#find(input.value);
  }

  #findSoon(words) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#find(words), PAUSE_MS);
  }

  async #find(words) {
    clearTimeout(this.#timer);
    const request = ++this.#latest;
    if (words.trim().length < LETTERS_MIN) {
      this.#show([], text("searchHint"));
      return;
    }
    const path = `search?text=${encodeURIComponent(words)}`;
    const asked = this.#gate.connection.ask(path, { timeoutMs: TIMEOUT_MS });
    const [tickets, hint] = await asked.then(
      (answer) => [answer.tickets.sort(byLastName), hintFor(answer.tickets.length, answer.more, words)],
      (error) => [[], text(error.status === 422 ? "searchHint" : "searchOffline")],
    );
    if (request === this.#latest) this.#show(tickets, hint);
  }

  #show(tickets, hint) {
    element("#search-hint").textContent = hint;
    element("#search .tickets").replaceChildren(...tickets.map((ticket) => this.#row(ticket)));
  }

  #row(ticket) {
    const { name, buyer, seat, section, first_at: firstAt, has_left: hasLeft } = ticket;
    const row = document.createElement("li");
    const label = document.createElement("span");
    label.className = "seat";
    label.textContent = placeName({ seat, section });
    label.classList.toggle("long", label.textContent.length > SEAT_LENGTH_MAX);
    const words = document.createElement("div");
    const small = document.createElement("small");
    const time = firstAt && clockTime(secondsOf(firstAt) * 1000, this.#gate.event?.time_zone);
    if (hasLeft) small.textContent = text("hasLeft");
    else small.textContent = time ? text("inSince", { time }) : text("notHere");
    const mayComeIn = !firstAt || (hasLeft && this.#gate.event?.re_entry);
    const details = document.createElement("small");
    details.textContent = [seat && section, buyer && text("buyer", { name: buyer })].filter(Boolean).join(", ");
    words.append(name ?? "", details, small);
    row.append(label, words, mayComeIn ? this.#letInButton(ticket, label.textContent) : signOf(hasLeft ? "blue" : "green"));
    return row;
  }

  #letInButton(ticket, seat) {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = text("searchLetIn");
    // Several tickets can have the same name.
    button.ariaLabel = `${text("searchLetIn")}: ${seat}`;
    button.addEventListener("click", () => this.#onLetIn(ticket));
    return button;
  }
}

function hintFor(count, more, words) {
  if (count === 0) return text(words.trim().length > LETTERS_MIN ? "searchNone" : "searchShort");
  if (more) return text("searchMore", { count: number(count) });
  return count === 1 ? text("searchOne") : text("searchCount", { count: number(count) });
}

function signOf(tone) {
  const sign = element(".sign.amber").cloneNode(true);
  sign.setAttribute("class", `sign ${tone}`);
  sign.firstChild.setAttribute("href", `#sign-${tone}`);
  return sign;
}
