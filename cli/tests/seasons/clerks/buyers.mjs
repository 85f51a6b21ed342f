// What customers do online while the clerks work. The actions have the same form as those of `office.mjs`.

import assert from "node:assert/strict";
import { sum } from "../model.mjs";
import { Refusal, get, post } from "./client.mjs";
import { TYPES, seatsOf } from "./house.mjs";
import { NO_SEATS, ifCancelled, ifSellerEntered } from "./office.mjs";

/** A clerk has changed the ticket since its holder has read it. */
const TICKET_CHANGED = ["TICKET_UNKNOWN", "TICKET_PASSED_ON", "TICKET_USED", "PRICE_CHANGED", "RETURNS_ENDED", "NOT_PAID"];

/** Reserves and pays at the provider, with the customer's credit as far as it goes. */
async function checkOut({ season, person, random }, event, wish, kind) {
  const refusals = () => ifCancelled(event);
  let view = await post(person, "/api/v1/seats/reserve", wish, () => [...NO_SEATS, ...refusals()]);
  const order = season.add(view.order_id, event, person, "opening");
  const path = `/api/v1/orders/${order.id}`;
  if (random.chance(0.5)) {
    const types = Array.from({ length: sum(view.seats, (seat) => seat.count ?? 1) }, () => random.pick(TYPES));
    view = await post(person, `${path}/ticket-types`, { types }, refusals);
  }
  if (random.chance(0.5)) view = await post(person, `${path}/credit`, { spend: true }, refusals);
  order.onlinePrice = view.price.amount;
  const unpaid = () => [...refusals(), ...ifSellerEntered(season, event, view.seats, view.price.amount)];
  const paid = await post(person, `${path}/pay`, { payment_method: "pm_ok", price: { amount: view.price.amount } }, unpaid);
  assert.equal(paid.status, "paid");
  order.state = "paid";
  const credit = view.credit?.spent.amount ?? 0;
  season.count(credit > 0 && kind === "buy online" ? "pay with credit" : kind, order, `${view.price.amount} and credit ${credit}`);
}

async function buy(work) {
  const event = work.season.pickEvent(work.random);
  await checkOut(work, event, await work.season.wish(work.random, event, 1 + work.random.below(4)), "buy online");
}

async function buyResold(work) {
  const event = work.season.events.find((event) => event.rules.resale);
  const { sections } = await get(null, `/api/v1/events/${event.id}/seats`);
  const seats = sections.flatMap((section) => seatsOf(section, (state, isResold) => state === "A" && isResold));
  await checkOut(work, event, { event_id: event.id, seat_ids: work.random.some(seats, 1) }, "buy a resold seat");
}

/** Chooses a ticket of one of the customer's orders, at an event with this rule. */
async function ownTicket(work, rule) {
  const { order, view } = await work.season.pickOrder(work, "paid", (order) => order.customer === work.person && order.event.rules[rule]);
  const ticket = await get(work.person, `/api/v1/tickets/${work.random.pick(view.ticket_ids)}`, ["TICKET_UNKNOWN"]);
  return { order, ticket };
}

async function giveBack(work) {
  const { order, ticket } = await ownTicket(work, "returns");
  if (!ticket.refund) throw new Refusal("the ticket cannot be returned");
  const [money, credit] = [ticket.refund.amount, ticket.refund_credit?.amount];
  const request = { ticket_ids: [ticket.ticket_id], refund: { amount: money }, refund_credit: credit && { amount: credit } };
  await post(work.person, "/api/v1/returns", request, TICKET_CHANGED);
  work.season.count(order.event.rules.returns.as_credit ? "return for credit" : "return for money", order, `${money} and credit ${credit ?? 0}`);
}

async function resell(work) {
  const { order, ticket } = await ownTicket(work, "resale");
  if (!ticket.resale_refund) throw new Refusal("the ticket cannot be sold on");
  work.season.listed.add(ticket.ticket_id);
  await post(work.person, "/api/v1/resales", { ticket_ids: [ticket.ticket_id], refund: { amount: ticket.resale_refund.amount } }, TICKET_CHANGED);
  work.season.count("offer for resale", order, ticket.resale_refund.amount);
}

/** Each action with its weight. */
export const BUYER_ACTIONS = [[buy, 5], [buyResold, 2], [giveBack, 5], [resell, 3]];

export const BUYER_KINDS = ["buy online", "pay with credit", "return for money", "return for credit", "offer for resale", "buy a resold seat"];
