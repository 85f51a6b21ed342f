// Steps of the box office. Clerks do whatever Usher lets them do, and never pay out together with a refund, so that each payout has a
// known amount.

import assert from "node:assert/strict";
import { SECTIONS, euros, newSeat } from "../house.mjs";
import { poll } from "../http.mjs";
import { transferByHand } from "./bank.mjs";
import { moneyLeft } from "./rules.mjs";

async function refund(season, { purchase, order }, request) {
  season.note(order.id, JSON.stringify({ ...request, ticket_ids: request.ticket_ids?.length }));
  await season.request(season.random.pick(season.clerks), `/orders/${order.id}/refund`, { ...request, pay_out: false });
  return [purchase];
}

export function refundTickets(season) {
  const picked = season.pickTicket();
  return refund(season, picked, season.random.chance(0.25) ? {} : { ticket_ids: [picked.ticket] });
}

export function refundAmount(season) {
  const picked = season.pickOrder(({ view }) => view.money?.paid.amount > view.money?.returned.amount);
  const { paid, returned } = picked.order.view.money;
  return refund(season, picked, { amount: euros(season.random.upTo(paid.amount - returned.amount)) });
}

export function payOutCredit(season) {
  const picked = season.pickOrder(({ view }) => view.credit?.granted.amount > 0);
  return refund(season, picked, { credit: { action: "pay_out", amount: euros(season.random.upTo(picked.order.view.credit.granted.amount)) } });
}

/** Gives a ticket another seat at its own price, in its event or in `event`. The buyer pays a higher price in cash. */
async function reseat(season, { purchase, order, ticket }, event) {
  const { random } = season;
  const [clerk, path] = [random.pick(season.clerks), `/organizer/orders/${order.id}/move`];
  const { seat } = newSeat(event ?? order.event, random.pick(SECTIONS));
  const request = { event_id: event?.id, tickets: [{ ticket_id: ticket, seat_id: seat }] };
  const { before, after } = await season.begin(clerk, `${path}?check=true`, request);
  season.note(order.id, `${before.amount} to ${after.amount}`);
  const moved = await season.request(clerk, path, { ...request, price: after, method: "cash", pay_out: false });
  if (moved && after.amount > before.amount) purchase.cash.push(after.amount - before.amount);
  if (moved && event) {
    season.note(moved.order_id, `is new at ${event.name}`);
    purchase.orders.push({ id: moved.order_id, event });
  }
  return [purchase];
}

export function move(season) {
  return reseat(season, season.pickTicket(({ event }) => !event.isSpread));
}

export function exchange(season) {
  const picked = season.pickTicket();
  return reseat(season, picked, season.pickSeatedEvent((event) => event !== picked.order.event));
}

/** The clerk pays in cash or by a transfer, if Usher accepts the payout. */
async function payOut(season, purchase, order, more = {}) {
  const { random } = season;
  const [{ amount }, method] = [order.view.money.owed, random.pick(["cash", "transfer"])];
  season.note(order.id, `${amount} by ${method}`);
  if (!(await season.request(random.pick(season.clerks), `/organizer/orders/${order.id}/payout`, { amount: euros(amount), method, ...more }))) return;
  if (method === "cash") purchase.cash.push(-amount);
  else await transferByHand(season, purchase, order, amount);
}

export async function payOutDebt(season) {
  const { purchase, order } = season.pickOrder(({ view }) => view.money?.owed);
  await payOut(season, purchase, order);
  return [purchase];
}

/** Asks for the payout of all debts. The clerk confirms a disputed origin if the house really has the money. */
export async function payOutDebts(season) {
  for (const purchase of season.purchases) {
    for (const order of purchase.orders.filter(({ view }) => view.money?.owed)) {
      await payOut(season, purchase, order, { despite_dispute: order.view.money.owed.amount <= moneyLeft(purchase) });
    }
  }
  return season.purchases;
}

const purchasesAt = (season, event) => season.purchases.filter(({ orders }) => orders.some((order) => order.event === event));

export async function cancelEvent(season) {
  const event = season.pickSeatedEvent();
  season.note(event.id, event.name);
  await season.patch(season.manager, `/events/${event.id}/sale`, { action: "cancel" });
  event.isCancelled = true;
  const purchases = purchasesAt(season, event);
  for (const purchase of purchases) await season.settle(purchase, (order) => order.event !== event || order.view.status !== "paid");
  return purchases;
}

/** After a top-up, a second cancellation repeats the refunds that have failed for lack of funds. */
export async function repeatRefunds(season) {
  const event = season.events.find(({ isCancelled }) => isCancelled);
  await season.request(season.manager, `/events/${event.id}/sale`, { action: "cancel" }, "PATCH");
  const { unfunded } = await poll(() => season.get(season.manager, `/events/${event.id}/refunds`), (refunds) => !refunds.unfunded);
  assert.ok(!unfunded, `${unfunded} refunds are not repeated`);
  return purchasesAt(season, event);
}
