// Steps of the box office: refunds, moves, exchanges, payouts and closings.

import { newAdmissions } from "./areas.mjs";
import { dismissNotices } from "./bank.mjs";
import { agree } from "./differences.mjs";
import { METHODS, SECTIONS, TYPES, euros, newSeat } from "./house.mjs";
import { advanceOf, bearsLoss, feesOf, heldOf, isComplimentary, isDisputed, keptOf, owedOf, priceOf, repriced, sum, worthOf } from "./model.mjs";
import { NoChoice } from "./random.mjs";
import { tillSums } from "./reports.mjs";

const EXCHANGES_MAX = 16;

/** Sends a refund. Returns the clerk if that person pays out at once. */
async function refund(season, order, request) {
  const [clerk, pay_out] = [season.random.pick(season.clerks), season.random.chance(0.7)];
  season.note(order.id, `${clerk.name}: ${JSON.stringify({ ...request, ticket_ids: request.ticket_ids?.length, pay_out })}`);
  await season.post(clerk, `/orders/${order.id}/refund`, { ...request, pay_out });
  return pay_out && !season.model.isOverdrawn(order) ? clerk.email : undefined;
}

export async function refundTickets(season) {
  const { random } = season;
  const { order, ticket } = season.pickTicket();
  const isAll = random.chance(0.2);
  const tickets = isAll ? order.tickets : order.tickets.filter((other) => other === ticket || random.chance(0.2));
  const feeMax = priceOf({ tickets }) - advanceOf(order);
  const fee = feeMax > 0 && random.chance(0.3) ? random.upTo(feeMax) : 0;
  season.note(order.id, tickets.map(({ price, credit }) => `${price} (credit ${credit})`).join(", "));
  const clerk = await refund(season, order, { ticket_ids: isAll ? undefined : tickets.map(({ id }) => id), fee: fee > 0 ? euros(fee) : undefined });
  season.model.refundTickets(order, tickets, { fee, clerk });
  return [order];
}

/** One cent more than is left must be refused, and any amount after a chargeback. */
export async function refundAmount(season) {
  const order = season.pickOrder((order) => order.paid > 0);
  const max = isDisputed(order) ? 0 : heldOf(order) + Math.min(feesOf(order), keptOf(order));
  season.note(order.id, `at most ${max}`);
  await season.refused(season.clerks[0], `/orders/${order.id}/refund`, { amount: euros(max + 1) });
  if (max > 0) {
    const amount = season.random.upTo(season.random.chance(0.7) ? Math.min(max, 1_500) : max);
    season.model.refundAmount(order, amount, await refund(season, order, { amount: euros(amount) }));
  }
  return [order];
}

const creditLeft = ({ model }, order) => Math.min(order.granted, model.spendable(order.customer, order));

export async function payOutCredit(season) {
  const max = (order) => (isDisputed(order) ? 0 : Math.min(order.granted, season.model.spendable(order.customer), keptOf(order)));
  const order = season.pickOrder((order) => max(order) > 0);
  const amount = season.random.upTo(max(order));
  season.model.payOutCredit(order, amount, await refund(season, order, { credit: { action: "pay_out", amount: euros(amount) } }));
  return [order];
}

export async function withdrawCredit(season) {
  const order = season.pickOrder((order) => creditLeft(season, order) > 0);
  const amount = season.random.upTo(creditLeft(season, order));
  await refund(season, order, { credit: { action: "withdraw", amount: euros(amount) } });
  season.model.withdrawCredit(order, amount);
  return [order];
}

export async function move(season) {
  const { random } = season;
  const { order, ticket, event } = season.pickTicket((ticket, _, event) => !event.isSpread && !ticket.isListed && !ticket.kind);
  const [clerk, keepsPrice, changesType] = [random.pick(season.clerks), random.chance(0.1), random.chance(0.25)];
  const other = () => (event.dates ? newAdmissions(season, event, 1, ticket)[0] : newSeat(event, random.pick(SECTIONS)));
  const seat = changesType ? { seat: ticket.seat, section: ticket.section, prices: ticket.prices } : other();
  const type = changesType ? 1 - ticket.type : ticket.type;
  const moved = { ...(keepsPrice ? ticket : repriced(ticket, seat.prices[type])), ...seat, type };
  if (changesType) season.count("change a ticket type");
  const method = (order.surchargeMethod ??= random.pick(METHODS));
  season.note(order.id, `${clerk.name}, ${method}: ${ticket.price} (credit ${ticket.credit}) to ${moved.price} (credit ${moved.credit})`);
  const priced = keepsPrice ? {} : { price: euros(priceOf(order) - ticket.price + moved.price), method };
  const tickets = [{ ticket_id: ticket.id, seat_id: seat.seat, section: seat.section, ticket_type: changesType ? TYPES[type] : undefined }];
  const paysOut = !season.model.isOverdrawn(order);
  await season.post(clerk, `/organizer/orders/${order.id}/move`, { tickets, ...priced, pay_out: paysOut ? undefined : false });
  moved.id = (await season.readOrder(order)).ticket_ids.at(-1);
  season.model.move(order, ticket, moved, method, clerk.email, paysOut);
  return [order];
}

/** New tickets in one section of `event`. The credit of the old ones pays for one after the other. */
function replacements(season, order, tickets, event, keepsPrice) {
  const { random } = season;
  const section = random.pick(SECTIONS);
  const seats = event.dates ? newAdmissions(season, event, tickets.length) : tickets.map(() => newSeat(event, section));
  let [money, credit] = [worthOf(order, tickets), sum(tickets, (ticket) => ticket.credit)];
  return tickets.map((old, index) => {
    const [seat, type, kept] = [seats[index], random.below(TYPES.length), Math.min(old.price, money)];
    const isFree = isComplimentary(old) && old.price + old.credit === 0;
    const full = keepsPrice || isFree ? kept + old.credit : seat.prices[type];
    const spent = Math.min(full, credit);
    [money, credit] = [money - kept, credit - spent];
    return { ...seat, type, isWaived: !isFree, discount: Math.max(seat.prices[type] - full, 0), credit: spent, price: full - spent };
  });
}

/** Transferred tickets and disputed orders must be refused. */
export async function exchange(season) {
  const { random } = season;
  const { order, ticket } = season.pickTicket(({ kind }) => !kind);
  const old = order.tickets.filter((other) => other === ticket || (!other.kind && random.chance(0.3)));
  const event = season.pickEvent(({ id }) => id !== order.event);
  const [clerk, method, keepsPrice] = [random.pick(season.clerks), random.pick(METHODS), random.chance(0.2)];
  const paysOut = random.chance(0.7) && !season.model.isOverdrawn(order);
  const tickets = replacements(season, order, old, event, keepsPrice);
  const path = `/organizer/orders/${order.id}/move`;
  const request = {
    event_id: event.id, method, pay_out: paysOut,
    tickets: tickets.map(({ seat, section, type }, index) => ({ ticket_id: old[index].id, seat_id: seat, section, ticket_type: TYPES[type] })),
    price: keepsPrice ? undefined : euros(priceOf(order) - worthOf(order, old) + priceOf({ tickets })),
  };
  season.note(order.id, `${clerk.name}, ${method}: ${worthOf(order, old)} for ${priceOf({ tickets })} at ${event.name}`);
  if (bearsLoss(order) || order.origins?.length === EXCHANGES_MAX || old.some(({ holder }) => holder !== order.customer)) {
    await season.refused(clerk, path, request);
    return [order];
  }
  const { order_id: id } = await season.post(clerk, path, request);
  season.note(id, "is new");
  const { ticket_ids } = await season.readOrder({ id });
  tickets.forEach((one, index) => (one.id = ticket_ids[index]));
  const made = season.model.exchange(order, old, { id, event, customer: order.customer, tickets }, { method, clerk: clerk.email, paysOut });
  made.surchargeMethod = method;
  made.origins = [order.id, ...(order.origins ?? [])];
  return [order, made];
}

export async function splitPaidOrder(season) {
  const { order, ticket } = season.pickTicket((ticket, order) => ticket.holder === order.customer && !ticket.isListed && ticket.kind !== "donation");
  const recipient = season.random.pick(season.customers.filter(({ name }) => name !== order.customer));
  season.note(order.id, `to ${recipient.name}`);
  await season.post(season.clerks[0], `/organizer/orders/${order.id}/split`, { ticket_ids: [ticket.id], email: recipient.email });
  ticket.holder = recipient.name;
  return [order];
}

export async function payOutDebts(season) {
  const { random } = season;
  const order = season.pickOrder((order) => owedOf(order) > 0);
  const [clerk, method] = [random.pick(season.clerks), random.chance(0.3) ? random.pick(METHODS) : undefined];
  season.note(order.id, `${clerk.name}: ${owedOf(order)} by ${method ?? "the methods of the payments"}`);
  await dismissNotices(season, clerk);
  const [path, request] = [`/organizer/orders/${order.id}/payout`, { amount: euros(owedOf(order)), method }];
  await season.post(clerk, path, { ...request, despite_dispute: season.model.hasDoubtfulOrigin(order) || season.model.isOverdrawn(order) });
  season.model.payOutDebts(order, clerk.email, method);
  return [order];
}

/** The clerk counts the cash that the model has in the till. */
export async function closeTill(season) {
  const clerk = season.random.pick(season.clerks);
  const open = season.model.state.tills.filter((line) => line.clerk === clerk.email && !line.isClosed);
  if (open.length === 0) throw new NoChoice();
  const opening = 10_000_000;
  const counted = opening + sum(open.filter((line) => line.method === "cash"), (line) => line.taken - line.returned);
  const { sums } = await season.post(clerk, "/organizer/closings", { till: clerk.name, currency: "EUR", opening, counted });
  await agree((found) => {
    found.same(`closing of ${clerk.name}`, tillSums(sums), tillSums(open));
    found.same("difference of the cash", sums.find((line) => line.method === "cash").difference, 0);
  });
  open.forEach((line) => (line.isClosed = true));
  return [];
}
