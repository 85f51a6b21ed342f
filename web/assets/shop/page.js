// Every page: times in the visitor's own zone, and forms that are sent once.

const root = document.documentElement;
// "de-AT" is better than "de" if the browser prefers it. American English is a language of its own here.
const regional = navigator.languages.find((code) => code.startsWith(`${root.lang}-`) && code !== "en-US");
const locale = regional ?? (root.lang === "en" ? "en-GB" : root.lang);
// From `for_scripts` in libs/locale/src/format.rs.
const [GROUP, DECIMAL, PRICE, PRICE_WITH_CODE, FREE, HAS_LAKHS] = JSON.parse(root.dataset.formats);

const HOUR_MS = 3_600_000;
const FORMATS = {
  day: { weekday: "long", day: "numeric", month: "long" },
  clock: { hour: "2-digit", minute: "2-digit", timeZoneName: "short" },
  minute: { hour: "2-digit", minute: "2-digit" },
  second: { hour: "2-digit", minute: "2-digit", second: "2-digit" },
  full: {
    weekday: "long", day: "numeric", month: "long", hour: "2-digit", minute: "2-digit", timeZoneName: "short",
  },
  short: { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" },
};

/** Hours, minutes and seconds. Where clocks go back and show a time twice, its zone follows. */
export function clockWithSeconds(ms) {
  const shown = (at, options) => new Intl.DateTimeFormat(locale, { ...FORMATS.second, ...options }).format(at);
  const isTwice = [-HOUR_MS, HOUR_MS].some((other) => shown(ms + other) === shown(ms));
  return shown(ms, isTwice && { timeZoneName: "short" });
}

/** Shows the `<time>` elements below `parent` in the visitor's time zone, which is named. */
export function localizeTimes(parent) {
  for (const time of parent.querySelectorAll("time[datetime][data-show]")) {
    if (time.dataset.show === "second") {
      time.textContent = clockWithSeconds(Date.parse(time.dateTime));
      continue;
    }
    const format = new Intl.DateTimeFormat(locale, FORMATS[time.dataset.show]);
    const parts = format.formatToParts(new Date(time.dateTime));
    const zone = parts.find((part) => part.type === "timeZoneName");
    const rest = parts.filter((part) => part !== zone).map((part) => part.value);
    time.textContent = rest.join("").trim();
    if (zone) {
      const small = document.createElement("small");
      small.textContent = zone.value;
      time.append(" ", small);
    }
  }
}

/** The form with the value among its sample numbers, or else the one with the largest sample of the same plural category. */
function pluralForm({ at, forms }, values) {
  const count = Number(String(values[at]).replace(/\D/g, ""));
  const rules = new Intl.PluralRules(root.lang);
  const rank = (sample) => (sample === count ? 2000 : sample + (rules.select(sample) === rules.select(count) ? 1000 : 0));
  const best = (form) => Math.max(...forms[form].map(rank));
  return Object.keys(forms).sort((a, b) => best(b) - best(a))[0];
}

/** Formats a template of the server (`Message::template` in libs/locale/src/message.rs). */
export function fill(template, ...values) {
  const text = template.startsWith('{"at":') ? pluralForm(JSON.parse(template), values) : template;
  return text.replace(/\{(\d)\}/g, (_, at) => values[at] ?? "");
}

/** A number with the separators of the visitor's language and region, as the server writes it. */
export function number(value, options) {
  return new Intl.NumberFormat(HAS_LAKHS ? "en-IN" : "en", options).format(value).replace(/[,.]/g, (sign) => (sign === "," ? GROUP : DECIMAL));
}

/**
 * A price as the server writes it (`price` in libs/locale/src/format.rs). Amounts are in minor units of ISO 4217, and browsers show many
 * currencies with fewer decimals than that.
 */
export function price(amount, currency) {
  const none = "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF";
  const three = "BHD IQD JOD KWD LYD OMR TND";
  const digits = none.includes(currency) ? 0 : three.includes(currency) ? 3 : "CLF UYW".includes(currency) ? 4 : 2;
  const unit = 10 ** digits;
  const shown = amount % unit === 0 ? 0 : digits;
  const text = number(amount / unit, { minimumFractionDigits: shown, maximumFractionDigits: shown });
  const symbol = { EUR: "€", GBP: "£", USD: "$", JPY: "¥" }[currency];
  return symbol ? fill(PRICE, text, symbol) : fill(PRICE_WITH_CODE, text, currency);
}

/** The price of a ticket, as `ticket_price` in libs/locale/src/format.rs writes it. */
export function ticketPrice(amount, currency) {
  return amount === 0 ? FREE : price(amount, currency);
}

localizeTimes(document);
document.querySelector("[data-no-cookies]")?.toggleAttribute("hidden", navigator.cookieEnabled);

const KEPT = "usher-tickets-";

/** The name under which this browser keeps the visitor's tickets (kept.js); `null` if nobody is signed in, or if it cannot. */
export function keptTickets() {
  const { person } = document.body.dataset;
  return person && "caches" in globalThis ? `${KEPT}${person}` : null;
}

/** Deletes the tickets that this browser keeps, except those with the name `own`. */
async function forgetTickets(own) {
  for (const name of await caches.keys()) {
    if (name.startsWith(KEPT) && name !== own) await caches.delete(name);
  }
}

// Whoever signs in next does not find the tickets of the person before. Without `person` the server does not know who it is.
// Browsers refuse in some private windows, where nothing is kept.
if ("caches" in globalThis && document.body.dataset.person !== undefined) forgetTickets(keptTickets()).catch(() => {});

// A second click would repeat the request. That is harmless, because forms have idempotency keys, and confusing.
document.addEventListener("submit", (event) => {
  const form = event.target;
  // A preview opens in another tab, and the form stays in use.
  if (event.submitter?.hasAttribute("formtarget")) return;
  if (form.dataset.sent) {
    event.preventDefault();
    return;
  }
  form.dataset.sent = "yes";
  const button = event.submitter;
  if ("caches" in globalThis && /^(sign_out|erase)/.test(button?.value)) forgetTickets(null).catch(() => {});
  if (button?.classList.contains("main")) {
    button.setAttribute("aria-disabled", "true");
    button.textContent = button.dataset.waiting ?? button.textContent;
  }
});

// The back button shows the page as it was left.
addEventListener("pageshow", (event) => {
  if (event.persisted) {
    document.querySelectorAll("form[data-sent]").forEach((form) => delete form.dataset.sent);
    document.querySelectorAll("[aria-disabled]").forEach((button) => button.removeAttribute("aria-disabled"));
  }
});

// The server was busy: the same form is sent again by itself.
const again = document.querySelector("form[data-again]");
if (again) {
  const seconds = Number(again.dataset.again);
  setTimeout(() => again.requestSubmit(), seconds && (seconds + Math.random()) * 1000);
}
