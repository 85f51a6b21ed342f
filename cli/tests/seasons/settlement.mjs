// Comparison of an event's settlement for the artist with the model, and with itself after the event is archived.

import assert from "node:assert/strict";
import { onDay, ticketsOf } from "./areas.mjs";
import { agree, totals } from "./differences.mjs";
import { HOLDS, SEATS_PER_SECTION, SECTIONS, TYPES } from "./house.mjs";
import { poll } from "./http.mjs";
import { isComplimentary, owedOf, sum } from "./model.mjs";
import { payOutDebts } from "./office.mjs";

/** The journal's account of each payment method. */
const ACCOUNTS = { online: "provider", exchange: "exchanges" };

const read = (season, event) => season.get(season.manager, `/events/${event.id}/settlement`);
const valueOf = (ticket) => ticket.price + ticket.credit;
const isGiven = (ticket) => isComplimentary(ticket) && valueOf(ticket) === 0;
const groupOf = (ticket) => ticket.area ?? ticket.seat.split("-")[0];

function checkMoney(same, view, accounts, tickets, fee) {
  const { sales, fees, chargebacks, ...money } = accounts;
  const received = view.methods.map((line) => [ACCOUNTS[line.method] ?? line.method, line.sales + line.refunds + line.chargebacks]);
  same("payment methods", totals(received), totals(Object.entries(money)));
  same("gross", [view.total.gross, sum(view.methods, (line) => line.sales + line.refunds)], [-sales - fees, -sales - fees]);
  same("chargebacks", sum(view.methods, (line) => line.chargebacks), -chargebacks);
  const rowsOf = (groups) => groups.flatMap(({ name, rows }) => rows.map((row) => ({ ...row, name })));
  const rows = rowsOf([...view.groups, ...view.extras]);
  const sold = tickets.filter((ticket) => !isGiven(ticket));
  same("rows", totals(rows.map((row) => [`${row.name} ${row.ticket_type} ${row.price}`, row.sold])),
    totals(sold.map((ticket) => [`${groupOf(ticket)} ${ticket.kind ? "" : TYPES[ticket.type]} ${valueOf(ticket)}`, 1])));
  same("rows whose gross amount is not that of their tickets", rows.filter((row) => row.amounts.gross !== row.sold * row.price), []);
  same("fees", sum(rows, (row) => row.amounts.fees), sum(sold, (ticket) => (ticket.kind ? 0 : Math.min(fee, valueOf(ticket)))));
  const amounts = [...rows.map((row) => row.amounts), view.retained, view.charged_back, view.other_refunds];
  same("total", view.total, Object.fromEntries(Object.keys(view.total).map((name) => [name, sum(amounts, (line) => line[name])])));
  same("amounts whose net is wrong", amounts.filter(({ gross, fees, tax, net }) => net !== gross - fees - tax), []);
}

function checkPlaces(same, view, event, tickets) {
  const counts = ({ capacity, holds, complimentary, sold, unsold }) => ({ capacity, holds, complimentary, sold, unsold });
  const expected = (capacity, own, holds = []) => {
    const complimentary = own.filter(isGiven).length;
    return { capacity, holds, complimentary, sold: own.length - complimentary, unsold: capacity - own.length - sum(holds, (hold) => hold.seats) };
  };
  const admissions = tickets.filter((ticket) => !ticket.kind);
  const holds = (factor) => Object.entries(HOLDS).map(([name, seats]) => ({ name, seats: seats.length * factor }));
  if (event.dates) {
    const left = (days) => Math.min(...event.dates.filter(({ name }) => days.includes(name)).map((day) => day.capacity - onDay(admissions, day)));
    const areas = event.areas.filter((area) => !area.kind).map((area) => [admissions.filter((ticket) => ticket.area === area.name), left(area.days)]);
    same("areas", view.groups.map((group) => counts(group.places)), areas.map(([own, unsold]) => expected(own.length + unsold, own)));
    const days = event.dates.map((day) => expected(day.capacity, admissions.filter((ticket) => ticket.days.includes(day.name))));
    same("days", view.days.map((day) => counts(day.places)), days);
    // Day tickets can fill every place that is left.
    same("admissions", counts(view.admissions), expected(admissions.length + sum(days, (day) => day.unsold), admissions));
    return;
  }
  const ofSection = (name) => [name, expected(SEATS_PER_SECTION, admissions.filter((ticket) => groupOf(ticket) === name), holds(1))];
  same("categories", Object.fromEntries(view.groups.map((group) => [group.name, counts(group.places)])), Object.fromEntries(SECTIONS.map(ofSection)));
  same("admissions", counts(view.admissions), expected(SECTIONS.length * SEATS_PER_SECTION, admissions, holds(SECTIONS.length)));
}

export async function checkSettlement(found, season, event) {
  const [view, tickets] = [await read(season, event), ticketsOf(season, event)];
  const same = (what, shown, wanted) => found.same(`${event.name}: settlement, ${what}`, shown, wanted);
  checkMoney(same, view, season.model.accounts(season.ordersOf(event)), tickets, event.tax.fee.amount);
  checkPlaces(same, view, event, tickets);
  const shown = {
    "complimentary tickets": view.admissions.complimentary > 0,
    "a chargeback": view.chargeback_orders > 0,
    "a refund": view.refunded_tickets > 0,
    "a second tier": view.groups.some((group) => group.rows.some((row) => row.tier === "Late" && row.sold > 0)),
    "an exchange": view.methods.some((line) => line.method === "exchange"),
    "credit": view.methods.some((line) => line.method === "credit"),
  };
  for (const [kind, isShown] of Object.entries(shown)) if (isShown) season.count(`settle ${kind}`);
}

/** Ends the events without days, and archives those that have no open reservation or debt. */
export async function settleArchived(season) {
  while (season.model.state.orders.some((order) => owedOf(order) > 0)) await payOutDebts(season);
  const events = season.events.filter((event) => !event.dates || event.isCancelled);
  const [starts_at, ends_at] = [2, 3].map((seconds) => new Date(Date.now() + seconds * 1_000).toISOString());
  for (const { id } of events.filter((event) => !event.isCancelled)) await season.patch(season.manager, `/events/${id}`, { about: { starts_at, ends_at } });
  for (const event of events) {
    const before = await read(season, event);
    const archive = () => season.client.ask(season.manager, "POST", `/api/v1/events/${event.id}/archive`);
    const isOpen = (answer) => ["reservation", "debt"].includes(answer?.body.obstacle);
    const answer = await poll(archive, (answer) => answer?.body.status === "archived" || isOpen(answer));
    if (isOpen(answer)) continue;
    assert.equal(answer?.body.status, "archived", JSON.stringify(answer));
    await agree(async (found) => found.same(`${event.name}: archived settlement`, { ...(await read(season, event)), at: before.at }, before));
    season.count("settle an archived event");
  }
}

/** The default seasons must have settled each of these, or the comparison says little. */
export function requireVariety(seasons) {
  const kinds = ["a refund", "an exchange", "a chargeback", "a second tier", "complimentary tickets", "credit", "an archived event"];
  const steps = [...kinds.map((kind) => `settle ${kind}`), "buyResold", "pay with a voucher"];
  assert.deepEqual(steps.filter((step) => !seasons.some((season) => season.counts.has(step))), []);
}
