// Steps that sell tickets: online and at the counter, with vouchers and credit, from split reservations and from resale listings.

import assert from "node:assert/strict";
import { newAdmissions, someExtras, wishFor } from "./areas.mjs";
import { METHODS, SECTIONS, TYPES, VOUCHER, euros, inDays, newSeat } from "./house.mjs";
import { priceOf } from "./model.mjs";

/** `count` tickets, and perhaps some extras. */
export function newSeats(season, event, count) {
  const { random } = season;
  const section = random.pick(SECTIONS);
  const seat = () => newSeat(event, event.isSpread || random.chance(0.3) ? random.pick(SECTIONS) : section);
  return [...(event.dates ? newAdmissions(season, event, count) : Array.from({ length: count }, seat)), ...someExtras(season, event)];
}

/** Reserves seats online, or by `clerk`, and chooses ticket types. Unless it `isPlain`, it may use the voucher. */
export async function reserve(season, event, seats, customer, clerk, { isPlain } = {}) {
  const { random } = season;
  const wish = { event_id: event.id, ...wishFor(seats) };
  const view = clerk
    ? await season.post(clerk, "/organizer/orders", { ...wish, email: customer?.email, until: inDays(5) })
    : await season.post(customer, "/seats/reserve", wish);
  const id = view.order_id;
  const hasTypes = random.chance(0.4);
  const discount = customer && !isPlain && !event.isSpread && random.chance(0.3) ? event.discount : 0;
  const tickets = view.seats.flatMap((shown) => Array(shown.count ?? 1).fill(shown)).map((shown) => {
    const { seat, section, area, kind, days, prices } = seats.find(({ seat, section }) => (seat ? seat === shown.seat_id : section === shown.section));
    const [type, promo] = kind ? [0, 0] : [hasTypes ? random.below(TYPES.length) : 0, discount];
    const reduction = Math.min(promo, prices[type]);
    return { seat, section, area, kind, days, prices, type, promo, discount: reduction, price: prices[type] - reduction, credit: 0 };
  });
  if (hasTypes) await season.post(clerk ?? customer, `/orders/${id}/ticket-types`, { types: tickets.map(({ type }) => TYPES[type]) });
  if (discount > 0) await season.post(customer, `/orders/${id}/voucher`, { code: VOUCHER });
  return { id, event, customer: customer?.name, tickets };
}

/** Pays at the account that the order states, and notes that in `reserved`. */
export async function payOnline(season, reserved) {
  const [customer, path] = [season.customer(reserved.customer), `/orders/${reserved.id}`];
  const request = { payment_method: "pm_ok", price: euros(priceOf(reserved)) };
  if (season.firstAccount) request.account = (await season.get(customer, path)).payment_account;
  const answer = await season.client.ask(customer, "POST", `/api/v1${path}/pay`, request);
  if (answer?.body.error === "PAYMENT_ACCOUNT_UNAVAILABLE") return payOnline(season, reserved);
  assert.equal(answer?.status, 200, `${path}/pay ${JSON.stringify(request)}: ${JSON.stringify(answer)}`);
  reserved.account = request.account ?? "default";
  season.count(`pay at the account ${reserved.account}`);
  return answer.body;
}

/** Adds an order to the model, after the answer `paid`. */
export function sold(season, reserved, paid, method = "online", clerk) {
  assert.equal(paid.status, "paid");
  reserved.tickets.forEach((ticket, index) => (ticket.id = paid.ticket_ids[index]));
  return season.model.sell(reserved, method, clerk?.email);
}

/** Pays a reservation online, or to `clerk`. The product refuses a price that is not its own. */
export async function pay(season, reserved, clerk) {
  const { model, random } = season;
  const { id, tickets } = reserved;
  const customer = season.customer(reserved.customer);
  if (model.spendable(reserved.customer) > 0 && random.chance(0.6)) {
    await season.post(customer, `/orders/${id}/credit`, { spend: true });
    model.spendCredit(customer.name, tickets);
    season.count("pay with credit");
  }
  const [price, method] = [euros(priceOf(reserved)), clerk ? random.pick(METHODS) : "online"];
  const described = tickets.map((ticket) => `${ticket.price} (credit ${ticket.credit}, discount ${ticket.discount})`);
  season.note(id, `${reserved.event.name}, ${reserved.customer ?? "no account"}, ${method}: ${described.join(", ")}`);
  const paid = clerk ? await season.post(clerk, `/organizer/orders/${id}/pay`, { method, price }) : await payOnline(season, reserved);
  if (tickets.some((ticket) => ticket.discount > 0)) season.count("pay with a voucher");
  for (const area of new Set(tickets.flatMap(({ section }) => section ?? []))) season.count(`buy ${area}`);
  if (reserved.event.isSpread) season.count("buy on several shards");
  return sold(season, reserved, paid, method, clerk);
}

export async function buyOnline(season) {
  const { random } = season;
  const event = season.pickEvent();
  const seats = newSeats(season, event, 1 + random.below(4));
  return [await pay(season, await reserve(season, event, seats, random.pick(season.customers)))];
}

export async function sellAtCounter(season) {
  const { random } = season;
  const [event, clerk] = [season.pickEvent((event) => !event.isSpread), random.pick(season.clerks)];
  const customer = random.chance(0.8) ? random.pick(season.customers) : undefined;
  return [await pay(season, await reserve(season, event, newSeats(season, event, 1 + random.below(4)), customer, clerk), clerk)];
}

/** Both parts keep their prices, and each is paid online or at the counter. */
export async function splitReservation(season) {
  const { random } = season;
  const [event, clerk] = [season.pickEvent((event) => !event.isSpread), random.pick(season.clerks)];
  const customer = random.pick(season.customers);
  const friend = random.pick(season.customers.filter((other) => other !== customer));
  const whole = await reserve(season, event, newSeats(season, event, 2 + random.below(3)), customer, clerk);
  const seats = whole.tickets.map((_, index) => index === 1 || (index > 1 && random.chance(0.5)));
  const { order_id } = await season.post(clerk, `/organizer/orders/${whole.id}/split`, { seats, email: friend.email });
  const rest = { ...whole, tickets: whole.tickets.filter((_, index) => !seats[index]) };
  const part = { id: order_id, event, customer: friend.name, tickets: whole.tickets.filter((_, index) => seats[index]) };
  const anyClerk = () => random.pick([undefined, ...season.clerks]);
  return [await pay(season, rest, anyClerk()), await pay(season, part, anyClerk())];
}

export async function buyResold(season) {
  const { order, ticket, event } = season.pickTicket((ticket) => ticket.isListed);
  const customer = season.random.pick(season.customers.filter(({ name }) => name !== order.customer));
  season.note(order.id, `resells ${ticket.price} (credit ${ticket.credit}), fee ${event.rules.resale.kept}`);
  const bought = await pay(season, await reserve(season, event, [ticket], customer));
  season.model.refundTickets(order, [ticket], { terms: event.rules.resale });
  return [order, bought];
}
