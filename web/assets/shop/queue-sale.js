// The news of a sale in the waiting room: its pause, the organizer's message, and a new opening time. They are in a live region, so
// only what has changed is written, and screen readers announce it once.

import { localizeTimes } from "./page.js";

const news = document.querySelector("[data-sale]");
const paused = news.querySelector("[data-paused]");
const card = news.querySelector("[data-message]");

/** The word for the tab's title during a pause. */
export const pausedTitle = paused.dataset.paused;

function setShown(element, isShown) {
  if (element.hidden === isShown) element.hidden = !isShown;
}

function setTime(parent, at, format) {
  const time = parent.querySelector("time");
  if (time.dateTime === at && time.dataset.show === format) return;
  time.dateTime = at;
  time.dataset.show = format;
  localizeTimes(parent);
}

/** Shows the `sale` of a status or of the public document. */
export function showSale({ is_paused: isPaused = false, has_tickets: hasTickets = false, message = null } = {}) {
  setShown(paused.querySelector("[data-has-tickets]"), hasTickets);
  setShown(paused, isPaused);
  if (message) {
    const text = card.querySelector("[data-text]");
    if (text.textContent !== message.text) text.textContent = message.text;
    const isToday = new Date(message.posted_at).toDateString() === new Date().toDateString();
    setTime(card, message.posted_at, isToday ? "minute" : "short");
  }
  setShown(card, message !== null);
}

export function announceOpening(at) {
  const moved = news.querySelector("[data-moved]");
  setTime(moved, at, "short");
  setShown(moved, true);
}
