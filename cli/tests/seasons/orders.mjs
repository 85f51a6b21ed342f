// Comparison of one order with the model: its view, its documents, the buyer's credit and the provider's books.

import { totals } from "./differences.mjs";
import { feesOf, invoicedOf, owedOf, priceOf, sum } from "./model.mjs";
import { paymentsOf } from "./provider.mjs";

export const signed = (receipt, amount) => (receipt.corrects ? -amount : amount);
const amountsOf = (prices = {}) => totals(Object.entries(prices).map(([name, price]) => [name, price.amount]));

async function checkView(found, season, order) {
  const view = await season.readOrder(order);
  const { paid, returned, failed, spent, granted } = order;
  const stuck = sum(order.debts.filter((debt) => debt.hasFailed), (debt) => debt.amount);
  const paid_out = sum(season.model.state.tills.filter((line) => line.order === order.id), (line) => line.returned);
  const money = { paid, returned, failed, stuck, paid_out, owed: owedOf(order), charged_back: order.chargedBack, fees: feesOf(order), exchanged: order.carriedOut };
  // An order that was paid with credit alone has no `money`. Its fees are compared in the statement and in the export.
  found.same(`money of ${order.id}`, amountsOf(view.money), paid + failed > 0 ? totals(Object.entries(money)) : {});
  found.same(`credit of ${order.id}`, amountsOf(view.credit), totals(Object.entries({ spent, granted })));
  const disputes = (view.disputes ?? []).map(({ status, amount }) => ({ status, amount: amount.amount }));
  found.same(`disputes of ${order.id}`, disputes, order.disputes);
  const tickets = view.status === "paid" ? { ids: view.ticket_ids, price: view.price.amount } : { ids: [], price: 0 };
  found.same(`tickets of ${order.id}`, tickets, { ids: order.tickets.map(({ id }) => id), price: priceOf(order) });
}

async function checkProvider(found, season, order) {
  const payments = await paymentsOf(season, order.id);
  found.same(`accounts with payments for ${order.id}`, [...new Set(payments.map(({ account }) => account))], [order.account]);
  const books = ["captured", "refunded", "disputed"].map((name) => sum(payments, (payment) => payment[`${name}_amount`] ?? 0));
  found.same(`captured, refunded and disputed at the provider for ${order.id}`, books, [order.captured - order.failed, order.refunded, order.chargedBack]);
}

/** Documents add up to the money, never change or disappear, and no number is used twice. */
async function checkDocuments(found, season, order) {
  const { receipts } = await season.get(season.manager, `/orders/${order.id}/receipts`);
  found.same(`receipts less corrections of ${order.id}`, sum(receipts, (one) => signed(one, one.price.amount)), invoicedOf(order));
  const gross = totals((receipts[0]?.tax ?? []).map(({ rate, net, tax }) => [rate, net + tax]));
  if (order.firstInvoice) found.same(`rates of the first receipt of ${order.id}`, gross, totals(order.firstInvoice));
  const documents = receipts.map(({ number, issued_at, corrects, price, tax }) => ({ number, issued_at, corrects, price, tax, order: order.id }));
  for (const document of documents) {
    const { number, tax, price } = document;
    if (!season.documents.has(number)) season.documents.set(number, document);
    found.same(`document ${number}`, document, season.documents.get(number));
    found.same(`net and tax of ${number}`, sum(tax, (rate) => rate.net + rate.tax), price.amount);
  }
  const isMissing = (earlier) => documents.every(({ number }) => number !== earlier.number);
  const missing = (order.documents ?? []).filter(isMissing);
  found.same(`documents that ${order.id} has lost`, missing, []);
  if (missing.length === 0) order.documents = documents;
  if (invoicedOf(order) === 0) found.same(`tax that is left of ${order.id}`, taxOf([order]), {});
}

/** Net amounts and tax by rate, of the documents that were last read. */
export function taxOf(orders) {
  const documents = orders.flatMap((order) => order.documents);
  const amounts = (one) => one.tax.flatMap(({ rate, net, tax }) => [[`net ${rate}`, signed(one, net)], [`tax ${rate}`, signed(one, tax)]]);
  return totals(documents.flatMap(amounts));
}

export async function checkCredit(found, season, customer) {
  const { credit } = await season.get(customer, "/credit");
  found.same(`credit of ${customer.name}`, sum(credit, (one) => one.balance.amount), season.model.spendable(customer.name));
}

export async function checkOrder(found, season, order) {
  await checkView(found, season, order);
  // The order is still changing, or the season has failed.
  if (found.lines.length > 0) return;
  await checkDocuments(found, season, order);
  if (order.captured > 0) await checkProvider(found, season, order);
}
