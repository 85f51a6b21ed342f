// The list of seats: the price of the chosen ones, the limit of an order, and changes while the visitor looks.

import { fill, ticketPrice } from "./page.js";
import { follow, isCurrent, onUpdate } from "./seat-updates.js";

const list = document.getElementById("list");
const sum = list.querySelector(".sum");
const max = Number(list.dataset.max);
/** Whether seats can be chosen that somebody has, as the box office does to block them. */
export const takesAny = "any" in list.dataset;
/** The quantities of standing sections and of areas. Those of areas are outside the list. */
const quantities = [...list.elements].filter((field) => field.matches("select[data-price]"));
/** The form for the best seats. The box office has none, and keeps no choice in the address. */
const find = document.querySelector(".find");
/** Terms of the visitor's promo code (`seats/promo.rs`). */
export const promo = document.getElementById("promo")?.dataset;

function chosen() {
  const seats = [...list.querySelectorAll("input[name=seat]:checked")].map((seat) => Number(seat.dataset.price));
  for (const places of quantities) {
    seats.push(...Array(Number(places.value)).fill(Number(places.dataset.price)));
  }
  return seats;
}

/** A seat as the server names it (`chair_name` in libs/locale/src/format.rs). */
export function chairName(row, number) {
  return /^\p{N}*$/u.test(row) ? `${list.dataset.row}\u00a0${row}, ${list.dataset.seat}\u00a0${number}` : `${row}\u00a0${number}`;
}

/** Block and chair of a seat's field. Seats that were chosen on the map of a large hall are not in the list. */
function seatName(seat) {
  const row = () => seat.closest("fieldset").querySelector("legend").lastChild.textContent.trim();
  const chair = seat.dataset.label ?? chairName(row(), seat.nextElementSibling.textContent);
  // The accessible name begins with the block, followed by the chair.
  if (!seat.dataset.block) return seat.ariaLabel.split(chair)[0] + chair;
  return `${seat.dataset.block}${chair.includes(", ") ? "," : ""} ${chair}`;
}

/** A chosen seat as it is painted in the hall. */
function plate(seat) {
  const sign = document.createElement("span");
  sign.className = `plate ${seat.dataset.letter ?? seat.closest("details").classList[1]}`;
  sign.textContent = seatName(seat);
  return sign;
}

/**
 * A free seat without free neighbours beside a chosen one. At some events the server refuses such a choice, unless there is no
 * better one (`orphan_rule.rs`).
 */
function leftAlone() {
  for (const row of list.querySelectorAll(".row:has(:checked)")) {
    const labels = [...row.querySelectorAll("label")];
    const fields = labels.map((label) => label.querySelector("input"));
    const isFree = (at) => fields[at] && !fields[at].checked && fields[at].dataset.state !== "gone";
    const beside = (at) => [labels[at].classList.contains("gap") ? -1 : at - 1, labels[at + 1]?.classList.contains("gap") ? -1 : at + 1];
    const alone = fields.find((_, at) =>
      isFree(at) && !labels[at].classList.contains("accessible") && !beside(at).some(isFree) && beside(at).some((next) => fields[next]?.checked),
    );
    if (alone) return alone;
  }
  return null;
}

/** Shows which seats can be chosen. This is all that the purchases of others change: the choice, the focus and the map stay. */
function showAvailable() {
  const rule = list.querySelector(".alone");
  if (rule) {
    const seat = leftAlone();
    const text = seat ? fill(rule.dataset.text, seatName(seat)) : "";
    rule.hidden = !seat;
    // Unchanged text is not announced again.
    if (rule.textContent !== text) rule.textContent = text;
  }
  const isFull = Number(list.dataset.count) >= max;
  // The map can choose a disabled field, which the form would not send.
  for (const seat of list.querySelectorAll("input[name=seat]")) {
    setDisabled(seat, !seat.checked && (isFull || (seat.dataset.state === "gone" && !takesAny)));
  }
}

/** A disabled field loses the focus, so the focused one is only marked until the focus leaves it. */
function setDisabled(seat, isDisabled) {
  const isMarked = isDisabled && seat === document.activeElement;
  seat.disabled = isDisabled && !isMarked;
  seat.ariaDisabled = isMarked ? "true" : null;
}
const MARKED = "input[name=seat][aria-disabled]";
list.addEventListener("click", (click) => click.target.matches(MARKED) && click.preventDefault());
list.addEventListener("focusout", ({ target }) => target.matches(MARKED) && setDisabled(target, true));

/** Shows what the visitor has chosen. */
export function update() {
  list.querySelector(".plates").replaceChildren(...[...list.querySelectorAll("input[name=seat]:checked")].map(plate));
  const prices = chosen();
  sum.textContent = "";
  if (prices.length > 0) {
    const total = ticketPrice(prices.reduce((all, one) => all + one, 0), sum.dataset.currency);
    sum.textContent = fill(sum.dataset.many, prices.length, total);
  }
  list.dataset.count = prices.length;
  list.querySelector("[value=take]").disabled = prices.length === 0;
  if (prices.length >= max) sum.textContent += `. ${fill(sum.dataset.full, max)}`;
  if (promo && prices.length > Number(promo.max)) sum.textContent = promo.overLimit;
  showAvailable();
  list.dispatchEvent(new Event("chosen"));
}

// A wide screen has room for the seats of the first section.
if (matchMedia("(min-width: 56.25em)").matches && !list.querySelector("details[open]")) {
  list.querySelector("details")?.setAttribute("open", "");
}

/** What is chosen, as the page's address contains it (`seats/choice.rs`). */
function choice() {
  const chosen = (selector) => [...list.querySelectorAll(selector)];
  const standing = chosen("select[data-price]").filter((places) => places.value !== "0");
  const wish = new FormData(find);
  return {
    seats: chosen("input[name=seat]:checked").map((seat) => seat.value).join(),
    standing: standing.map((places) => `${places.value} ${places.name.replace("standing-", "")}`).join(),
    count: wish.get("count"),
    max_price: wish.get("max_price"),
    accessible: wish.get("accessible") ?? "0",
  };
}

/**
 * Keeps the choice in the address, so that the seats are still chosen when the visitor comes back to the page, for example from
 * signing in.
 */
export function remember() {
  if (!find) return;
  const address = new URL(location.href);
  for (const [name, value] of Object.entries(choice())) address.searchParams.set(name, value);
  history.replaceState(history.state, "", address);
}

list.addEventListener("change", () => {
  update();
  remember();
});
for (const places of quantities.filter((field) => !list.contains(field))) places.addEventListener("change", update);
update();
find?.addEventListener("change", remember);

/** The section of a seat's id, with row and number counted from 0. */
function parseSeat(id) {
  const [, name, row, number] = /^(.*)-(\d+)-(\d+)$/.exec(id);
  return [name, row - 1, number - 1];
}
const seatFields = () => [...list.querySelectorAll("input[name=seat]")];

// A seat that somebody else takes disappears. One that the visitor has chosen is only marked: sending the form then offers
// others instead.
onUpdate((sections, changes) => {
  const changed = new Map(changes);
  const loaded = new Map(sections.map((section) => [section.name, section]));
  for (const seat of seatFields()) {
    const [name, row, number] = parseSeat(seat.value);
    const section = loaded.get(name);
    const state = changed.get(seat.value) ?? section?.states[row * section.seats_per_row + number];
    // Seats that are reserved for the visitor are gone for all others.
    if (state && !("own" in seat.dataset)) seat.dataset.state = state === "A" ? "free" : "gone";
    seat.classList.toggle("stale", !isCurrent(name));
  }
  showAvailable();
});
// A page that the browser has kept does not know what has changed since.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

/** Follows the sections whose seats are in the list. */
export const followList = () => follow([...new Set(seatFields().map(({ value }) => parseSeat(value)[0]))]);
if (!document.getElementById("hall")) followList();
