// Comparison of the reports of events and of the house with the model.

import { liveCounts } from "./areas.mjs";
import { checkBank } from "./bank.mjs";
import { totals } from "./differences.mjs";
import { inDays } from "./house.mjs";
import { heldOf, incomeOf, invoicedOf, owedOf, revenueOf, sum } from "./model.mjs";
import { checkCredit, checkOrder, taxOf } from "./orders.mjs";
import { checkSettlement } from "./settlement.mjs";

/** An amount such as `-67.50` in cents. */
export const cents = (amount) => Number(amount.replace(".", ""));
/** Lists name an order by the end of its id. */
export const numberOf = (order) => `#${order.id.slice(-6).toUpperCase()}`;

/** What was taken and returned by method, and by clerk if `clerkOf` names one. */
export function tillSums(lines, clerkOf = () => "") {
  return totals(lines.flatMap((line) => ["taken", "returned"].map((name) => [`${clerkOf(line)} ${line.method} ${name}`, line[name]])));
}

export async function checkEvent(found, season, event) {
  const orders = season.ordersOf(event);
  const live = await season.get(season.manager, `/events/${event.id}/live`);
  found.same(`${event.name}: live income`, live.income, sum(orders, incomeOf));
  const days = (live.event_days ?? []).map(({ sold, available }) => [sold, available]);
  const counts = { tickets: live.counts.sold, extras: sum(live.extras ?? [], (extra) => extra.sold), days };
  found.same(`${event.name}: live counts`, counts, liveCounts(season, event));
  const { paid, paid_amount, owed = 0, owed_amount = 0 } = await season.get(season.manager, `/events/${event.id}/refunds`);
  const count = (isCounted) => orders.filter(isCounted).length;
  found.same(`${event.name}: refunds`, { paid, paid_amount, owed, owed_amount }, {
    paid: count((order) => order.tickets.length > 0),
    paid_amount: sum(orders, heldOf),
    owed: count((order) => owedOf(order) > 0),
    owed_amount: sum(orders, owedOf),
  });
  await checkSettlement(found, season, event);
}

async function readList(season, name) {
  const events = season.events.map(({ id }) => id).join(",");
  const { columns, lines } = await season.get(season.manager, `/organizer/lists/${name}?events=${events}&language=en&limit=10000`);
  return lines.map((line) => Object.fromEntries(columns.map(({ id }, index) => [id, line[index]])));
}

async function checkLists(found, season, orders) {
  const byOrder = (lines, column) => totals(lines.map((line) => [line.order, cents(line[column])]));
  const expected = (amountOf) => totals(orders.map((order) => [numberOf(order), amountOf(order)]));
  found.same("list of orders", byOrder(await readList(season, "orders"), "kept"), expected(incomeOf));
  found.same("list of receipts", byOrder(await readList(season, "journal"), "amount"), expected(invoicedOf));
  const sales = await readList(season, "sales");
  found.same("list of sales", sum(sales, (line) => cents(line.amount)), sum(orders, incomeOf));
  for (const column of ["tickets", "extras"]) {
    found.same(`${column} in the list of sales`, sum(sales, (line) => line[column]), sum(season.events, (event) => liveCounts(season, event)[column]));
  }
}

async function checkTills(found, season) {
  const { tills } = season.model.state;
  const { takings } = await season.get(season.manager, "/organizer/takings");
  found.same("takings", tillSums(takings, (line) => line.clerk), tillSums(tills, (line) => line.clerk));
  for (const clerk of season.clerks) {
    const { open } = await season.get(clerk, "/organizer/closings?limit=1");
    const expected = tills.filter((line) => line.clerk === clerk.email && !line.isClosed);
    found.same(`open till of ${clerk.name}`, tillSums(open.flatMap((till) => till.sums)), tillSums(expected));
  }
}

async function checkDebts(found, season, orders) {
  const list = await season.get(season.manager, "/organizer/debts");
  const expected = totals(orders.map((order) => [order.id, owedOf(order)]));
  found.same("debts", totals(list.debts.map((debt) => [debt.order_id, debt.amount.amount])), expected);
  found.same("sum of debts", sum(list.totals, (total) => total.amount), sum(orders, owedOf));
}

async function checkStatement(found, season, orders) {
  // Near the end of a month, the season can be in two of them.
  const months = new Set([inDays(-1), inDays(1)].map((time) => time.slice(0, 7)));
  const statements = [];
  for (const month of months) statements.push(...(await season.get(season.manager, `/organizer/statement?month=${month}`)).currencies);
  const accounts = statements.flatMap((statement) => statement.accounts);
  const movements = totals(accounts.map((line) => [line.account, line.debit - line.credit]));
  found.same("accounts of the statement", movements, totals(Object.entries(season.model.accounts(orders))));
  found.same("closing balances that do not add up", accounts.filter((line) => line.opening + line.debit - line.credit !== line.closing), []);
  const rates = statements.flatMap((statement) => statement.tax);
  found.same("gross amounts of the statement", sum(rates, (line) => line.gross), sum(orders, revenueOf));
  const withRate = rates.filter((line) => line.rate !== undefined);
  const tax = totals(withRate.flatMap(({ rate, net, tax }) => [[`net ${rate}`, net], [`tax ${rate}`, tax]]));
  found.same("tax of the statement, and of the documents", tax, taxOf(orders));
}

export async function checkHouse(found, season) {
  const { orders } = season.model.state;
  for (const order of orders) await checkOrder(found, season, order);
  for (const customer of season.customers) await checkCredit(found, season, customer);
  for (const event of season.events) await checkEvent(found, season, event);
  for (const check of [checkLists, checkTills, checkDebts, checkStatement]) await check(found, season, orders);
  if (season.offersTransfer) await checkBank(found, season);
}
