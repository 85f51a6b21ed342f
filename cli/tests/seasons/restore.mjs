// A backup in the middle of the seasons, steps that are lost, and a restore. Only the providers and the bank remember those steps.

import assert from "node:assert/strict";
import { dismissNotices, importLines, importStatement, orderByTransfer } from "./bank.mjs";
import { forAll } from "./base.mjs";
import { agree } from "./differences.mjs";
import { returnTicket } from "./holders.mjs";
import { keptOf, sum } from "./model.mjs";
import { refundAmount, refundTickets } from "./office.mjs";
import { paymentsOf } from "./provider.mjs";
import { checkHouse } from "./reports.mjs";
import { buyOnline, sellAtCounter } from "./sales.mjs";

const LOST_STEPS = 6;
const LOSABLE = [buyOnline, sellAtCounter, refundTickets, refundAmount, returnTicket, orderByTransfer, importStatement];

/** Makes steps that the restore loses. Returns their refunds at a provider. */
async function lose(season) {
  season.log.push("backup");
  const refunds = [];
  for (let step = 0; step < LOST_STEPS; step += 1) {
    const earlier = structuredClone(season.model.state.orders);
    await season.step(LOSABLE);
    for (const before of earlier) {
      const after = season.model.state.orders.find(({ id }) => id === before.id);
      const voided = before.tickets.map(({ id }) => id).filter((id) => !after.tickets.some((ticket) => ticket.id === id));
      const amount = after.refunded - before.refunded;
      if (amount > 0) refunds.push({ id: before.id, amount, voided, fee: keptOf(after) - keptOf(before) });
    }
  }
  return refunds;
}

/** No lost step pays a debt, so each debt of the backup is still owed, and is sent to the provider again. */
async function confirmDebts(season, orders) {
  const operator = await season.client.send(null, "POST", "/dev/token", { subject: "operator", role: "operator" });
  for (const { order_id, question } of (await season.get(operator, "/organizer/restore")).decisions) {
    assert.equal(question.kind, "paid_otherwise", `every lost refund of ${order_id} names its tickets`);
    await season.post(operator, `/organizer/restore/decisions/${order_id}`, { answer: "still_owed" });
    const order = orders.find(({ id }) => id === order_id);
    const sent = order.debts.filter(({ method }) => method === "online");
    for (const debt of sent) debt.hasFailed = true;
    if (order.isExpired) continue;
    order.refunded += sum(sent, ({ amount }) => amount);
    order.debts = order.debts.filter((debt) => !sent.includes(debt));
  }
}

/** Lost orders are refunded in full. A lost refund of another order returns with its tickets and its fee, and is not paid again. */
async function resume(season, backup, refunds) {
  season.log.push("restore");
  const { model } = season;
  const lost = model.state.orders.filter(({ id }) => !backup.orders.some((order) => order.id === id));
  model.state = backup;
  for (const { id, amount, voided, fee } of refunds) {
    const order = backup.orders.find((order) => order.id === id);
    if (!order) continue;
    if (voided.length > 0) model.refundTickets(order, order.tickets.filter((ticket) => voided.includes(ticket.id)), { fee });
    else model.refundAmount(order, amount);
  }
  for (const { id, captured } of lost) {
    await agree(async (found) => {
      found.same(`refunded for the lost order ${id}`, sum(await paymentsOf(season, id), (payment) => payment.refunded_amount), captured);
    });
  }
  await agree((found) => checkHouse(found, season));
  // Lost bookings are made again, and the money of lost orders is listed.
  if (season.bankLines.length > 0) await season.step([importLines]);
  await dismissNotices(season, season.clerks[0]);
  season.count("restore");
}

export async function backUpAndRestore(cluster, seasons) {
  await cluster.backUp();
  const backups = seasons.map((season) => structuredClone(season.model.state));
  const refunds = new Map();
  await forAll(seasons, async (season) => refunds.set(season, await lose(season)));
  await cluster.restore();
  await confirmDebts(seasons[0], backups.flatMap(({ orders }) => orders));
  await forAll(seasons, (season) => resume(season, backups[seasons.indexOf(season)], refunds.get(season)));
}
