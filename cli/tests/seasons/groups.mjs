// Steps of groups: one reservation with complimentary tickets, which is invoiced, extended, changed and moved before it is paid.

import assert from "node:assert/strict";
import { SECTIONS, TYPES, inDays, newSeat } from "./house.mjs";
import { priceOf } from "./model.mjs";
import { pay } from "./sales.mjs";

const SCHOOL = { company: "Harbour School", address: "Mill Lane 1", postcode: "54321", town: "Lindhaven", country: "DE" };

/** Tickets in one section, on the seats of `before` as far as they go. */
function newGroup({ random }, event, section, before = []) {
  const counts = [random.below(2), random.pick([2, 3, 17, 26]), random.below(3)];
  const kinds = [{ type: 0 }, { type: 1 }, { type: 0, isFree: true }];
  const prices = event.prices[section];
  const ticket = ({ type, isFree }) => ({ prices, type, credit: 0, discount: isFree ? prices[type] : 0, price: isFree ? 0 : prices[type] });
  const tickets = kinds.flatMap((kind, index) => Array.from({ length: counts[index] }, () => ticket(kind)));
  const request = {
    tickets: kinds.map(({ type, isFree }, index) => ({ ticket_type: TYPES[type], count: counts[index], complimentary: isFree })),
    seat_ids: tickets.map((_, index) => before[index] ?? newSeat(event, section).seat),
  };
  return { event, section, tickets, request };
}

/** The product chooses which ticket has which seat. The prices are the model's. */
async function seated(season, id, { tickets, request }) {
  const { seats } = await season.readOrder({ id });
  assert.deepEqual(seats.map(({ seat_id }) => seat_id), request.seat_ids);
  const left = [...tickets];
  return seats.map(({ seat_id, ticket_type, price }) => {
    const index = left.findIndex((ticket) => TYPES[ticket.type] === ticket_type && ticket.price === price);
    assert.ok(index >= 0, `${id} has a ticket that was not ordered: ${ticket_type} for ${price}`);
    return { ...left.splice(index, 1)[0], seat: seat_id };
  });
}

export async function bookGroup(season) {
  const { random } = season;
  const [clerk, customer] = [random.pick(season.clerks), random.pick(season.customers)];
  let group = newGroup(season, season.pickEvent((event) => !event.dates), random.pick(SECTIONS));
  const first = await season.post(clerk, `/events/${group.event.id}/reservations`, { ...group.request, name: "Class 7b", email: customer.email, until: inDays(5) });
  let view = first;
  const post = (route, body) => season.post(clerk, `/organizer/orders/${view.order_id}/${route}`, body);
  const invoiced = [];
  for (let round = 0; random.chance(0.6) && round < 3; round += 1) {
    if (random.chance(0.5)) {
      await post("pro-forma-invoices", { address: SCHOOL, bank_details: "Account 123" });
      invoiced.push(priceOf(group));
      season.count("issue a pro forma invoice");
    }
    const kind = random.pick(["extend", "change", "move"]);
    if (kind === "change") group = newGroup(season, group.event, group.section, group.request.seat_ids);
    if (kind === "move") group = newGroup(season, season.pickEvent((event) => !event.dates), random.pick(SECTIONS));
    view = await post("reservation", kind === "extend" ? { until: inDays(6 + round) } : { ...group.request, event_id: group.event.id });
    assert.deepEqual([view.number, view.price.amount, view.invoices.map(({ price }) => price.amount)], [first.number, priceOf(group), invoiced]);
    season.count(`${kind} a reservation`);
  }
  const reserved = { id: view.order_id, event: group.event, customer: customer.name, tickets: await seated(season, view.order_id, group) };
  return [await pay(season, reserved, random.chance(0.7) ? clerk : undefined)];
}
