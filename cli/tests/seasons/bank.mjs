// Steps of bank transfers: buyers choose one, a clerk imports the house's statement, and a payout file returns money.
//
// The bank's lines outlast a restore, and each statement has all of them. The model's state has the orders that wait for money, the number
// of lines that were imported, and the amounts that need a clerk.

import assert from "node:assert/strict";
import { agree } from "./differences.mjs";
import { euros, inDays } from "./house.mjs";
import { poll } from "./http.mjs";
import { owedOf, priceOf, sum } from "./model.mjs";
import { NoChoice } from "./random.mjs";
import { newSeats, pay, reserve } from "./sales.mjs";

const BANK = "/organizer/bank";

const eventOf = (season, awaited) => season.events.find(({ id }) => id === awaited.event);

export async function orderByTransfer(season) {
  const { model, random } = season;
  const event = season.pickEvent((event) => event.offersTransfer);
  const customer = random.pick(season.customers);
  const reserved = await reserve(season, event, newSeats(season, event, 1 + random.below(4)), customer);
  const price = euros(priceOf(reserved));
  if (price.amount === 0) return [await pay(season, reserved)];
  const { bank_transfer } = await season.post(customer, `/orders/${reserved.id}/bank-transfer`, { price });
  season.note(reserved.id, `${event.name}, ${customer.name}: ${price.amount}`);
  model.state.awaited.push({ ...reserved, event: event.id, terms: event.rules.returns, reference: bank_transfer.reference });
  return [];
}

/** Most buyers send the price. Some send a cent less first, send it twice, or forget the reference. */
function sendMoney(season) {
  const { random, bankLines } = season;
  for (const awaited of season.model.state.awaited.filter(() => random.chance(0.8))) {
    const exact = { date: inDays(0).slice(0, 10), amount: priceOf(awaited), reference: awaited.reference };
    const mistakes = [{ ...exact, amount: Math.max(exact.amount - 1, 1) }, exact, { ...exact, reference: "tickets" }];
    bankLines.push(...(random.chance(0.4) ? [random.pick(mistakes)] : []), exact);
  }
}

/** Imports all lines, of which only the new ones may have an effect. */
export async function importLines(season) {
  const { bankLines, model } = season;
  const clerk = season.random.pick(season.clerks);
  const row = ({ date, amount, reference }) => `${date};${(amount / 100).toFixed(2)};EUR;A Payer;DE02120300000000202051;${reference}\n`;
  const file = `Date;Amount;Currency;Name;IBAN;Reference\n${bankLines.map(row).join("")}`;
  const send = () => season.client.ask(clerk, "POST", `/api/v1${BANK}/statements?dry_run=false`, file);
  const answer = await poll(send, (answer) => answer?.body.error !== "BANK_ENTRY_CHANGED" && !answer?.body.unfinished);
  assert.equal(answer?.body.booked + answer?.body.listed + answer?.body.known, bankLines.length, JSON.stringify(answer));
  const orders = [];
  for (const { amount, reference } of bankLines.slice(model.state.imported)) {
    const isPaid = (awaited) => awaited.reference === reference && priceOf(awaited) === amount && !eventOf(season, awaited).isCancelled;
    const awaited = model.state.awaited.find(isPaid);
    season.count(awaited ? "book a line of a statement" : "list a line of a statement");
    season.note(awaited?.id ?? "listed", amount);
    if (!awaited) {
      model.state.listed.push(amount);
      continue;
    }
    model.state.awaited = model.state.awaited.filter((other) => other !== awaited);
    const { ticket_ids } = await poll(() => season.readOrder(awaited), (view) => view.status === "paid");
    awaited.tickets.forEach((ticket, index) => (ticket.id = ticket_ids[index]));
    orders.push(Object.assign(model.sell({ ...awaited, event: eventOf(season, awaited) }, "transfer", clerk.email), { isFromStatement: true }));
  }
  model.state.imported = bankLines.length;
  await agree((found) => checkBank(found, season));
  return orders;
}

export function importStatement(season) {
  sendMoney(season);
  if (season.bankLines.length === season.model.state.imported) throw new NoChoice();
  return importLines(season);
}

/** The notice of a restore blocks payout files, and payouts of the debts that a lost file may have had. */
export async function dismissNotices(season, clerk) {
  const { notices = [] } = await season.get(clerk, BANK);
  for (const { entry_id } of notices) await season.post(clerk, `${BANK}/entries/${entry_id}`, { action: "dismiss" });
}

/** The file has the listed lines, and the debts of orders that a statement has paid. */
export async function payOutByFile(season) {
  const { model } = season;
  const isInFile = (order) => order.isFromStatement && owedOf(order) > 0 && order.debts.every(({ method }) => method === "transfer");
  const orders = model.state.orders.filter((order) => isInFile(order) && !model.isOverdrawn(order));
  const total = sum(orders, owedOf) + sum(model.state.listed);
  if (total === 0) throw new NoChoice();
  const clerk = season.random.pick(season.clerks);
  season.note("", `${clerk.name}: ${total}`);
  // A repeated request can be refused, so the results are read afterwards.
  const ask = (method, path, body) => season.client.ask(clerk, method, `/api/v1${BANK}${path}`, body);
  const { entries } = await season.get(clerk, BANK);
  for (const { entry_id } of entries) await ask("POST", `/entries/${entry_id}`, { action: "return" });
  await dismissNotices(season, clerk);
  await ask("POST", "/files");
  const { files } = await season.get(clerk, BANK);
  assert.equal(sum(files, (file) => file.total.amount), total, "the total of the payout files");
  for (const { file_id, total } of files) {
    const amounts = [...(await season.get(clerk, `${BANK}/files/${file_id}`)).matchAll(/<InstdAmt Ccy="EUR">(\d+)\.(\d\d)</g)];
    assert.equal(sum(amounts, ([, whole, cents]) => Number(whole + cents)), total.amount, "the transfers in the file");
    await ask("DELETE", `/files/${file_id}`);
  }
  model.state.listed = [];
  for (const order of orders) model.payOutDebts(order, clerk.email);
  if (orders.length > 0) season.count("pay out a debt with a file");
  return orders;
}

export async function checkBank(found, season) {
  const { entries, files } = await season.get(season.manager, BANK);
  found.sameItems("lines that need a clerk", entries.map((entry) => entry.amount.amount), season.model.state.listed);
  found.same("open payout files", files, []);
  for (const event of season.events.filter((event) => event.offersTransfer && !event.isCancelled)) {
    const tickets = season.model.state.awaited.filter((awaited) => awaited.event === event.id).flatMap((awaited) => awaited.tickets);
    const { unpaid_seats } = await season.get(season.manager, `/events/${event.id}/bank-transfer`);
    found.same(`${event.name}: unpaid seats`, unpaid_seats, tickets.filter(({ kind }) => !kind).length);
  }
}
