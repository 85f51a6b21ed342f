// What a clerk does. Each action gets `{season, person, random}`, counts its change, and names the refusals that the rules explain.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { METHODS, inDays } from "../house.mjs";
import { sum } from "../model.mjs";
import { Refusal, get, post, send } from "./client.mjs";
import { PRICES, STANDING, TYPES, seatsOf } from "./house.mjs";
import { readOrder } from "./season.mjs";

const ORDERS = "/api/v1/organizer/orders";
const NAMES = ["Noor Haddad", "Jan Östberg", 'Meike "Mo" Lind, Dr.', "=Ola; Berg"];

/** Another person was faster. */
export const NO_SEATS = ["SEAT_TAKEN", "NOT_ENOUGH_SEATS"];
/** A colleague has refunded the order, or has refunded or moved the ticket. */
const TICKET_GONE = ["NOT_PAID", "TICKET_UNKNOWN"];
/** Only a cancelled event refuses sales. */
export const ifCancelled = (event) => (event.isCancelled ? ["SALE_CLOSED", "ORDER_OVER"] : []);
/** A resale ticket admits until its seat is sold. The order that holds the seat then ends when it is paid, and nothing is charged (ADR 0068). */
export const ifSellerEntered = (season, event, seats, amount) =>
  season.hasSellerEntered(event, seats) ? [`ORDER_OVER ${amount > 0 ? "payment_cancelled" : "hold_lost"}`] : [];

async function reserve({ season, person, random }, count, until) {
  const event = season.pickEvent(random);
  const customer = random.chance(0.4) ? random.pick(season.customers) : undefined;
  const wish = { ...(await season.wish(random, event, count)), email: customer?.email, until };
  let view = await post(person, ORDERS, wish, () => [...NO_SEATS, ...ifCancelled(event)]);
  const order = season.add(view.order_id, event, customer, "opening");
  if (random.chance(0.5)) {
    const types = Array.from({ length: sum(view.seats, (seat) => seat.count ?? 1) }, () => random.pick(TYPES));
    view = await post(person, `/api/v1/orders/${order.id}/ticket-types`, { types }, () => ifCancelled(event));
  }
  return { order, view };
}

async function pay({ season, person }, { order, view }, method, refusals) {
  const amount = method === "free" ? 0 : view.price.amount;
  const request = { method, price: { amount: view.price.amount } };
  const explained = () => [...refusals, ...ifCancelled(order.event), ...ifSellerEntered(season, order.event, view.seats, amount)];
  await season.takeMoney({ clerk: person, method, amount, ids: [order.id] }, async () => {
    const paid = await post(person, `${ORDERS}/${order.id}/pay`, request, explained);
    assert.equal(paid.status, "paid");
  });
  order.state = "paid";
  return amount;
}

async function sell(work) {
  const method = work.random.pick([...METHODS, ...METHODS, "free"]);
  const reserved = await reserve(work, 1 + work.random.below(4));
  work.season.count(`sell: ${method}`, reserved.order, await pay(work, reserved, method, []));
}

async function reserveByPhone(work) {
  const { order } = await reserve(work, 2 + work.random.below(5), inDays(20));
  order.state = "pending";
  work.season.count("reserve", order);
}

async function payLater(work) {
  const reserved = await work.season.pickOrder(work, "pending");
  const method = work.random.pick(METHODS);
  const amount = await pay(work, reserved, method, ["ORDER_OVER", "ORDER_IN_PAYMENT", "PRICE_CHANGED"]);
  work.season.count("pay a reservation", reserved.order, `${method} ${amount}`);
}

async function release(work) {
  const { order } = await work.season.pickOrder(work, "pending");
  await send(work.person, "DELETE", `${ORDERS}/${order.id}`, undefined, ["ORDER_IN_PAYMENT", "ORDER_OVER"]);
  work.season.count("release a reservation", order);
}

async function splitReservation(work) {
  const { season, person, random } = work;
  const { order, view } = await season.pickOrder(work, "pending");
  const count = sum(view.seats, (seat) => seat.count ?? 1);
  const seats = Array.from({ length: count }, () => random.chance(0.5));
  if (!seats.includes(true) || !seats.includes(false)) throw new Refusal("nothing to choose");
  const customer = random.chance(0.5) ? random.pick(season.customers) : undefined;
  const refusals = () => ["ORDER_OVER", "ORDER_IN_PAYMENT", "ORDER_INVALID", "FIELD_INVALID seats", ...ifCancelled(order.event)];
  const part = await post(person, `${ORDERS}/${order.id}/split`, { seats, email: customer?.email }, refusals);
  season.add(part.order_id, order.event, customer, "pending");
  season.count("split a reservation", order);
}

async function giveAway(work) {
  const { season, person, random } = work;
  const { order, view } = await season.pickOrder(work, "paid");
  const request = { ticket_ids: random.some(view.ticket_ids, 1), email: random.pick(season.customers).email, name: random.pick(NAMES) };
  const ifOnSale = order.event.rules.resale ? ["TICKET_OFFERED"] : [];
  await post(person, `${ORDERS}/${order.id}/split`, request, [...TICKET_GONE, "TICKET_USED", "TICKET_PASSED_ON", ...ifOnSale]);
  season.count("give a ticket away", order);
}

async function rename(work) {
  const { order, view } = await work.season.pickOrder(work, "paid");
  const names = view.ticket_ids.map(() => work.random.pick([...NAMES, null, ""]));
  await send(work.person, "PATCH", `${ORDERS}/${order.id}/names`, { names }, ["ORDER_OVER", "FIELD_INVALID names"]);
  work.season.count("change names", order);
}

async function move(work) {
  const { season, person, random } = work;
  const { order, view } = await season.pickOrder(work, "paid");
  const ids = random.some(view.ticket_ids, 1 + random.below(2));
  const section = random.pick([...Object.keys(PRICES), STANDING]);
  const seats = section === STANDING ? ids.map(() => undefined) : await season.freeSeats(random, order.event, section, ids.length);
  const tickets = seats.map((seat_id, index) => ({ ticket_id: ids[index], ...(seat_id ? { seat_id } : { section }) }));
  const path = `${ORDERS}/${order.id}/move`;
  const refusals = () => [...NO_SEATS, ...TICKET_GONE, "TICKET_USED", "PRICE_CHANGED", "TOO_MANY_SEATS", ...ifCancelled(order.event)];
  const { before, after } = await post(person, `${path}?check=true`, { tickets }, refusals);
  if (after === null) throw new Refusal("TICKET_UNKNOWN");
  // The node reads the two prices one after the other, so their difference is wrong if a colleague has changed the order between them.
  if ((await readOrder(person, order)).price.amount !== before.amount) throw new Refusal("the order has changed");
  const isKept = random.chance(0.15);
  const [difference, method] = [isKept ? 0 : after.amount - before.amount, random.pick(METHODS)];
  const request = isKept ? { tickets } : { tickets, price: { amount: after.amount }, method };
  await season.takeMoney({ clerk: person, method, amount: Math.max(difference, 0), ids }, () => post(person, path, request, refusals));
  const kind = isKept ? "keep the price" : ["cheaper", "same price", "dearer"][Math.sign(difference) + 1];
  season.count(`move: ${kind}`, order, difference);
}

async function refundTicket(work) {
  const { order, view } = await work.season.pickOrder(work, "paid");
  await post(work.person, `/api/v1/orders/${order.id}/refund`, { ticket_ids: work.random.some(view.ticket_ids, 1) });
  work.season.count("refund a ticket", order);
}

async function refundOrder(work) {
  const { order } = await work.season.pickOrder(work, "paid");
  await post(work.person, `/api/v1/orders/${order.id}/refund`, {});
  work.season.count("refund an order", order);
}

/** Blocks seats in any state, or releases blocked ones. */
const changeSeats = (field) => async ({ season, person, random }) => {
  const path = `/api/v1/events/${season.pickEvent(random).id}/seats`;
  const { sections } = await get(null, path);
  const seats = sections.flatMap((section) => seatsOf(section, (state) => (state === "B") === (field === "release")).slice(0, 40));
  await send(person, "PATCH", path, { [field]: random.some(seats, 3) }, ["VERSION_CONFLICT"]);
  season.count(`${field} seats`);
};

async function note(work) {
  const { order } = await work.season.pickOrder(work, "paid");
  await post(work.person, `${ORDERS}/${order.id}/notes`, { text: `Called ${work.person.name}.` }, ["NOTES_MAX"]);
  work.season.count("note", order);
}

async function resend(work) {
  const { order } = await work.season.pickOrder(work, "paid", (order) => order.customer);
  await post(work.person, `/api/v1/orders/${order.id}/mail`, undefined, ["NOT_PAID"]);
  work.season.count("send tickets again", order);
}

/** The box office has no right to scan, so the manager's token does it. */
async function scan(work) {
  const { season, person, random } = work;
  const { order, view } = await season.pickOrder(work, "paid");
  const ticket = await get(person, `/api/v1/tickets/${random.pick(view.ticket_ids)}`, ["TICKET_UNKNOWN"]);
  const scans = [{ scan_id: randomUUID(), code: ticket.code, at: inDays(0) }];
  const sent = { ticket, mayBeIn: true };
  season.scans.push(sent);
  const { results } = await post(season.manager, "/api/v1/gate/scans", { event_id: order.event.id, door: "North", scans });
  assert.ok(["admitted", "already_in", "void", "renewed", "unpaid"].includes(results[0].result), JSON.stringify(results));
  sent.mayBeIn = ["admitted", "already_in"].includes(results[0].result);
  if (results[0].result !== "admitted") throw new Refusal(results[0].result);
  season.count("scan", order);
}

/** Pays out the debts that returns, resales and cancellations have left. */
export async function payOutDebts(person) {
  const { debts } = await get(person, "/api/v1/organizer/debts");
  for (const { order_id, amount } of debts) await post(person, `${ORDERS}/${order_id}/payout`, { amount }, ["NOTHING_OWED", "PRICE_CHANGED"]);
}

export async function closeTill({ season, person }) {
  const [till] = (await get(person, "/api/v1/organizer/closings?limit=1")).open;
  const cash = till.sums.find(({ method }) => method === "cash") ?? { taken: 0, returned: 0 };
  // The float is large enough for refunds of earlier sales.
  const opening = 10_000_000;
  const request = { till: person.name, currency: "EUR", opening, counted: opening + cash.taken - cash.returned, seen: till.seen };
  const closing = await post(person, "/api/v1/organizer/closings", request, ["TAKINGS_CHANGED"]);
  assert.equal(closing.sums.find(({ method }) => method === "cash").difference, 0, "a closing contains what the clerk has seen");
  season.count("close a till");
}

/** Each action with its weight. */
export const OFFICE_ACTIONS = [
  [sell, 20], [reserveByPhone, 8], [payLater, 7], [release, 3], [splitReservation, 6], [giveAway, 5], [rename, 4], [move, 22],
  [refundTicket, 7], [refundOrder, 3], [changeSeats("block"), 2], [changeSeats("release"), 2], [note, 3], [resend, 3], [scan, 3],
  [closeTill, 2],
];

export const OFFICE_KINDS = [
  ...[...METHODS, "free"].map((method) => `sell: ${method}`),
  ...["dearer", "cheaper", "same price", "keep the price"].map((kind) => `move: ${kind}`),
  "reserve", "pay a reservation", "release a reservation", "split a reservation", "give a ticket away", "change names",
  "refund a ticket", "refund an order", "block seats", "release seats", "note", "send tickets again", "scan", "close a till",
];
