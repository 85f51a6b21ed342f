// The house of a season: its manager, clerks and customers, and its events with random prices and terms.

import { randomAdmissions, randomExtras } from "./areas.mjs";
import { poll } from "./http.mjs";

const DAY_MS = 86_400_000;
const SEATS_PER_ROW = 50;
const ROWS = 7;
export const SEATS_PER_SECTION = ROWS * SEATS_PER_ROW;
/** Named blocks, with their seats in the last row of each section. */
export const HOLDS = { Artist: [1, 2], Press: [3, 4, 5] };
export const SECTIONS = ["Stalls", "Circle", "Gallery"];
export const TYPES = ["Adults", "Children"];
export const METHODS = ["cash", "card", "transfer"];
export const VOUCHER = "FRIENDS";

export const BANK_ACCOUNT = { holder: "Old Theatre", iban: "DE89370400440532013000" };

export const TAX = {
  seller: { name: "Old Theatre", address: "Harbour Street 4", postcode: "12345", town: "Lindhaven", country: "DE", vat_id: "DE123456789" },
  rates: [{ rate: 1_900 }, { rate: 700 }],
  fee: { amount: 149, tax: { rate: 1_900 } },
};

export const inDays = (days) => new Date(Date.now() + days * DAY_MS).toISOString();
export const euros = (amount) => ({ amount, currency: "EUR" });
export const randomTerms = (random, as_credit) => ({ kept: random.pick([0, 700, 1_250, 3_333]), as_credit });

/** A seat that was never sold, with the full price of each ticket type. */
export function newSeat(event, section) {
  const index = event.sold[section]++;
  return { seat: `${section}-${Math.floor(index / SEATS_PER_ROW) + 1}-${(index % SEATS_PER_ROW) + 1}`, prices: event.prices[section] };
}

export async function signIn({ client, seed }, name, role) {
  const email = `${name}.${seed}@example.org`;
  const { sign_in_id } = await client.send(null, "POST", "/api/v1/signin/codes", { email });
  const isCode = (mail) => mail.to === email && /^\S*\d/.test(mail.subject);
  const mail = await poll(async () => (await client.send(null, "GET", "/dev/mails")).mails.find(isCode), Boolean);
  const { token } = await client.send(null, "POST", "/api/v1/signin/sessions", { sign_in_id, code: mail.subject.split(" ")[0], role });
  return { name, email, token };
}

/** An event with `dates` has no seats. */
async function createEvent(season, name, rules, { spread = 1, areas = [], dates } = {}) {
  const { random, manager } = season;
  const pricesFrom = (price) => [price, Math.floor(price * 0.61)];
  const prices = Object.fromEntries(SECTIONS.map((section, index) => [section, pricesFrom(7_000 - 2_700 * index + random.below(2_000))]));
  const sections = SECTIONS.map((name) => ({ name, rows: ROWS, seats_per_row: SEATS_PER_ROW, price: prices[name][0], type_prices: [prices[name][1]] }));
  const { event_id: id } = await season.post(manager, "/events", {
    name, venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, spread, areas, days: dates, sections: dates ? undefined : sections,
    max_per_order: 6, max_per_buyer: 1_000, ticket_types: TYPES.map((name) => ({ name })),
    about: { starts_at: inDays(40), time_zone: "Europe/Berlin", tax: TAX, after_sale: rules },
  });
  const event = { id, name, rules, prices, areas, dates, tax: TAX, days: 40, isSpread: spread > 1, sold: Object.fromEntries(SECTIONS.map((name) => [name, 0])) };
  for (const [hold, seats] of Object.entries(dates ? {} : HOLDS)) {
    const block = SECTIONS.flatMap((section) => seats.map((seat) => `${section}-${ROWS}-${seat}`));
    await season.patch(manager, `/events/${id}/seats`, { block, name: hold });
  }
  if (!event.isSpread) {
    event.discount = 300 + random.below(1_500);
    await season.post(manager, `/events/${id}/vouchers`, { name: "Friends", code: VOUCHER, discount: { amount: event.discount } });
  }
  event.offersTransfer = season.offersTransfer && !dates;
  if (event.offersTransfer) await season.post(manager, `/events/${id}/bank-transfer`, { days_to_pay: 7, ends_days_before: 2, unpaid_seats_max: 1_000 });
  return event;
}

export async function openHouse(season) {
  const { client, random, seed } = season;
  season.manager = await client.send(null, "POST", "/dev/token", { subject: `manager ${seed}`, role: "organizer" });
  await season.patch(season.manager, "/house", { revision: 0, face: { name: `Theatre ${seed}`, bank_account: season.offersTransfer ? BANK_ACCOUNT : undefined } });
  for (const name of ["ada", "bruno"]) {
    await season.post(season.manager, "/house/members", { email: `${name}.${seed}@example.org`, role: "box_office" });
    season.clerks.push(await signIn(season, name, "organizer"));
  }
  for (const name of ["greta", "hugo", "ines"]) season.customers.push(await signIn(season, name, "buyer"));
  const resale = () => ({ kept: random.pick([0, 1_000]) });
  const day = (name, days) => ({ name, starts_at: inDays(days), ends_at: inDays(days + 0.5), capacity: 6 + random.below(8) });
  const openAir = { areas: [...randomAdmissions(random), ...randomExtras(random)], dates: [day("Friday", 40), day("Saturday", 41)] };
  season.events.push(
    await createEvent(season, "Play", { returns: randomTerms(random, false), resale: resale() }),
    await createEvent(season, "Concert", { returns: randomTerms(random, true), resale: resale() }),
    await createEvent(season, "Festival", { returns: randomTerms(random, random.chance(0.5)) }, { spread: SECTIONS.length, areas: randomExtras(random) }),
    await createEvent(season, "Open Air", { returns: randomTerms(random, random.chance(0.5)) }, openAir),
  );
}
