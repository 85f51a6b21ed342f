// Areas of a season: day tickets and a pass in two tiers that share the days' capacities, an extra and a donation. The model of an area is
// its request. Taken places follow from the valid tickets, so a restore needs nothing else.

import { sum } from "./model.mjs";
import { NoChoice } from "./random.mjs";

const ORDER_MAX = 6;
const RATES = [undefined, { rate: 550 }, { rate: 1_000 }];

export function randomAdmissions(random) {
  const tier = (price, more) => ({ price, type_prices: { Children: Math.floor(price * 0.61) }, ...more });
  const from = (price) => price + random.below(2_000);
  const tiers = [tier(from(6_000), { name: "Early", quantity: 2 + random.below(3) }), tier(from(8_000), { name: "Late" })];
  return [
    { name: "Friday", days: ["Friday"], tiers: [tier(from(2_000))] },
    { name: "Saturday", days: ["Saturday"], tiers: [tier(from(4_000))], tax_rate: random.pick(RATES) },
    { name: "Weekend", days: ["Friday", "Saturday"], tiers, tax_rate: random.pick(RATES) },
  ];
}

export function randomExtras(random) {
  return [
    { name: "Parking", kind: "extra", tiers: [{ price: 100 + random.below(1_500) }], tax_rate: random.pick(RATES) },
    { name: "Donation", kind: "donation", tiers: [{ price: 500 }], tax_rate: { rate: 0, exemption: "Donation" } },
  ];
}

const sectionOf = (area, index) => (index === 0 ? area.name : `${area.name} – ${area.tiers[index].name}`);
export const ticketsOf = (season, event) => season.ordersOf(event).flatMap((order) => order.tickets);
export const onDay = (tickets, day) => tickets.filter((ticket) => ticket.days?.includes(day.name)).length;

function placesIn(area, index, count) {
  const { price, type_prices } = area.tiers[index];
  const place = { section: sectionOf(area, index), area: area.name, kind: area.kind, days: area.days, prices: [price, type_prices?.Children] };
  return Array.from({ length: count }, () => ({ ...place }));
}

/** What the days of an area allow beside `tickets`. */
function leftIn(event, area, tickets) {
  return Math.min(...event.dates.filter((day) => area.days.includes(day.name)).map((day) => day.capacity - onDay(tickets, day)));
}

/** Admissions in the first tier of one area that has them all. `moved` is a ticket that leaves another area for one of them. */
export function newAdmissions(season, event, count, moved) {
  const tickets = ticketsOf(season, event).filter((ticket) => ticket !== moved);
  const area = season.random.pick(event.areas.filter((area) => !area.kind && area.name !== moved?.area && leftIn(event, area, tickets) >= count));
  const taken = (index) => tickets.filter((ticket) => ticket.section === sectionOf(area, index)).length;
  return placesIn(area, area.tiers.findIndex(({ quantity = Infinity }, index) => taken(index) + count <= quantity), count);
}

export function someExtras({ random }, event) {
  return event.areas.filter((area) => area.kind).flatMap((area) => placesIn(area, 0, random.chance(0.4) ? 1 : 0));
}

/** The fields of a reservation that name these seats and places. */
export function wishFor(places) {
  const sections = [...new Set(places.filter(({ seat }) => !seat).map(({ section }) => section))];
  return {
    seat_ids: places.flatMap(({ seat }) => seat ?? []),
    general_admission: sections.map((section) => ({ section, count: places.filter((place) => place.section === section).length })),
  };
}

/** One place more than the days have must be refused, also for the box office. */
export async function exceedDay(season) {
  const event = season.pickEvent((event) => event.dates);
  const area = season.random.pick(event.areas.filter((area) => !area.kind));
  const count = leftIn(event, area, ticketsOf(season, event)) + 1;
  if (count > ORDER_MAX) throw new NoChoice();
  season.note(event.id, `${count} × ${area.name}`);
  const wish = { event_id: event.id, ...wishFor(placesIn(area, area.tiers.length - 1, count)) };
  for (const [person, path] of [[season.customers[0], "/seats/reserve"], [season.clerks[0], "/organizer/orders"]]) {
    await season.refused(person, path, wish, "NOT_ENOUGH_SEATS");
  }
  return [];
}

/** Later invoices have the new rate. The event's latest orders are compared, because their documents must stay as they are. */
export async function changeRate(season) {
  const event = season.pickEvent((event) => event.areas.length > 0);
  const area = season.random.pick(event.areas.filter((area) => area.kind !== "donation"));
  area.tax_rate = season.random.pick(RATES.filter((rate) => rate !== area.tax_rate));
  season.note(event.id, `${area.name}: ${area.tax_rate?.rate}`);
  await season.patch(season.manager, `/events/${event.id}`, { areas: [area] });
  return season.ordersOf(event).slice(-2);
}

/** Valid tickets, extras and the places of each day, as the live page has to state them. */
export function liveCounts(season, event) {
  const tickets = ticketsOf(season, event);
  const days = (event.dates ?? []).map((day) => [onDay(tickets, day), day.capacity - onDay(tickets, day)]);
  return { tickets: sum(tickets, (ticket) => (ticket.kind ? 0 : 1)), extras: sum(tickets, (ticket) => (ticket.kind ? 1 : 0)), days };
}
