// The sum of a sale at the counter before it is made, to say it and to type it into the card terminal.

const form = document.querySelector("form.counter");
const shown = form.querySelector("[data-sum]");
const { currency, decimals } = form.dataset;
const money = new Intl.NumberFormat(document.documentElement.lang, { style: "currency", currency, trailingZeroDisplay: "stripIfInteger" });

/** In minor units; `null` while it is not known. */
function sum() {
  const { amounts, seats } = form.querySelector("[name=rows], [name=zone]:checked")?.dataset ?? {};
  if (!amounts) return null;
  const prices = amounts.split(" ").map(Number);
  const chosen = new FormData(form);
  const counts = prices.map((_, type) => Number(chosen.get(`count-${type}`)));
  if (seats) counts[0] = counts.reduce((rest, count) => rest - count, Number(seats));
  return counts[0] < 0 ? null : counts.reduce((all, count, type) => all + count * prices[type], 0);
}

function show() {
  const amount = sum();
  shown.textContent = amount === null ? "" : money.format(amount / 10 ** Number(decimals));
}

form.addEventListener("change", show);
addEventListener("pageshow", show);
show();
