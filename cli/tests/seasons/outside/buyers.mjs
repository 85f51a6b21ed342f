// Steps of buyers: purchases on Adyen's page, returns and resale. Each step returns the purchases that it may have changed.

import assert from "node:assert/strict";
import { SECTIONS, newSeat } from "../house.mjs";
import { poll } from "../http.mjs";
import { NoChoice } from "../random.mjs";

/** Reserves one to four seats. */
export async function reserve(season, customer, event) {
  const { random } = season;
  const seat_ids = Array.from({ length: 1 + random.below(4) }, () => newSeat(event, random.pick(SECTIONS)).seat);
  const { order_id: id } = await season.post(customer, "/seats/reserve", { event_id: event.id, seat_ids });
  return { id, event };
}

async function payAtAdyen(season, customer, order) {
  const { random, adyen } = season;
  const [purchase, path] = [season.newPurchase(customer), `/orders/${order.id}`];
  purchase.orders.push(order);
  const { credit } = await season.get(customer, "/credit");
  if (credit.some(({ balance }) => balance.amount > 0) && random.chance(0.5)) await season.request(customer, `${path}/credit`, { spend: true });
  await season.post(customer, `${path}/pay`, {});
  const { action, status, price } = await poll(() => season.get(customer, path), (view) => view.action || view.status === "paid");
  const method = random.chance(0.7) ? "visa" : "ideal";
  season.note(order.id, `${order.event.name}, ${customer.name}: ${price.amount} by ${method}`);
  if (status !== "paid") {
    assert.ok(action, `${order.id} gets no page, and is ${status}`);
    const { reference } = await adyen.act("pay", { reference: action.url, method });
    purchase.payment = { reference, method, webhooks: [], repeating: new Set(), byPeople: new Set() };
  }
  await season.settle(purchase, ({ view }) => view.status === "paid");
  return purchase;
}

export async function buyAtAdyen(season) {
  const customer = season.random.pick(season.customers);
  return [await payAtAdyen(season, customer, await reserve(season, customer, season.pickSeatedEvent()))];
}

/** The buyer accepts the amounts that the ticket states. If it states none, the buyer tries anyway. */
async function giveUp(season, { purchase, order, ticket }, path, [field, creditField]) {
  const view = await season.get(purchase.customer, `/tickets/${ticket}`);
  season.note(order.id, `${view[field]?.amount}, credit ${view[creditField]?.amount}`);
  const request = { ticket_ids: [ticket], refund: view[field] ?? order.view.price, refund_credit: view[creditField] };
  return (await season.request(purchase.customer, path, request)) && view;
}

export async function returnTicket(season) {
  const picked = season.pickTicket();
  await giveUp(season, picked, "/returns", ["refund", "refund_credit"]);
  return [picked.purchase];
}

export async function listForResale(season) {
  const picked = season.pickTicket(({ event }) => event.rules.resale);
  const view = await giveUp(season, picked, "/resales", ["resale_refund"]);
  if (view) season.listings.push({ ...picked, seat: view.seat_id });
  return [picked.purchase];
}

/** The listing may have ended, for example with a dispute. */
export async function buyResold(season) {
  const listing = season.random.pick(season.listings);
  const { purchase: seller, order, ticket, seat } = listing;
  season.listings = season.listings.filter((other) => other !== listing);
  if (order.event.isCancelled) throw new NoChoice();
  const customer = season.random.pick(season.customers.filter((other) => other !== seller.customer));
  const { order_id: id } = await season.begin(customer, "/seats/reserve", { event_id: order.event.id, seat_ids: [seat] });
  season.note(order.id, "resells");
  const bought = await payAtAdyen(season, customer, { id, event: order.event });
  await season.settle(seller, ({ view }) => view.status !== "paid" || !view.ticket_ids.includes(ticket));
  return [bought, seller];
}
