// The two rules. Both are checked for each purchase, which is stricter than for each buyer: a buyer's other orders cover nothing.
//
// First, once everything has settled, the money that Adyen and the bank have really moved equals the journal. Second,
// Usher never starts a refund beyond what it still has. Calls to Adyen, payouts and new credit count as refunds, and a
// debt for which the house has no money stays unpaid.

import assert from "node:assert/strict";
import { SHARDS } from "../cluster.mjs";
import { agree, totals } from "../differences.mjs";
import { Client } from "../http.mjs";

const sum = (items, amountOf = (item) => item) => items.reduce((total, item) => total + amountOf(item), 0);
const creditOf = ({ orders }, name) => sum(orders, ({ view }) => view.credit?.[name].amount ?? 0);
const atBank = ({ lines }) => sum(lines, (line) => line.amount);

/** What the house really has of a purchase. Credit counts as money that the buyer has, and so does a failed refund that Adyen will repeat. */
export function moneyLeft(purchase) {
  const { payment, cash } = purchase;
  const repeated = payment?.books.refunds.filter(({ reference }) => payment.repeating.has(reference)) ?? [];
  const money = (payment?.books.net ?? 0) - sum(repeated, (refund) => refund.value) + atBank(purchase) + sum(cash);
  return money + creditOf(purchase, "spent") - creditOf(purchase, "granted");
}

/** The sums of the refunds that Usher has started so far, whatever has become of them. */
function refundsOf(purchase) {
  const { payment, lines, cash } = purchase;
  const calls = payment?.books.refunds.filter(({ reference }) => !payment.byPeople.has(reference)) ?? [];
  return {
    sent: sum(calls, (call) => call.value) - sum(lines.filter((line) => line.isRefund), (line) => line.amount),
    refused: sum(payment?.books.refused_refunds ?? []),
    cash: -sum(cash.filter((amount) => amount < 0)),
    credit: creditOf(purchase, "granted"),
  };
}

/**
 * Rule 2: Usher never starts a refund beyond what it still has of that buyer.
 *
 * A refund is a call to Adyen, also a refused one, a transfer in a payout file, a payout that Usher lets a clerk make, or new credit.
 */
export function checkRefunds(season, purchase) {
  const { checked } = purchase;
  const [before, now] = [checked.refunds, refundsOf(purchase)];
  checked.refunds = now;
  const added = Object.fromEntries(Object.entries(now).map(([name, amount]) => [name, Math.max(amount - (before[name] ?? 0), 0)]));
  const started = sum(Object.values(added));
  if (started === 0) return;
  season.count("checked refund");
  const had = moneyLeft(purchase) + started - added.refused;
  assert.ok(started <= had, `rule 2: Usher had ${had}, and has started refunds of ${JSON.stringify(totals(Object.entries(added)))} for ${purchase}`);
}

/** The postings of all orders of a cluster, by order. */
async function readJournal(cluster) {
  const [client, journal] = [new Client([cluster.nodes[0].admin]), new Map()];
  for (let shard = 1; shard <= SHARDS; shard += 1) {
    for (let page; page?.more ?? true; ) {
      page = await client.send(null, "GET", `/admin/postings?group=${shard}${page ? `&after=${page.orders.at(-1).order}` : ""}`);
      for (const { order, postings } of page.orders) journal.set(order, postings);
    }
  }
  return journal;
}

/** The accounts of real money, and those that must be empty in the end, apart from debts for which the house has no money. */
const ACCOUNTS = ["pending_refunds", "owed", "exchanges", "paid_otherwise", "provider", "transfer", "cash"];

/** Rule 1: once everything has settled, the money that Adyen, the bank and the clerks have really moved equals the journal. */
export function checkJournal(season, cluster) {
  season.log.push("checkJournal");
  return agree(async (found) => {
    await season.check(season.purchases);
    const journal = await readJournal(cluster);
    for (const purchase of season.purchases) {
      const { id, orders, payment, cash } = purchase;
      const postings = orders.flatMap((order) => journal.get(order.id) ?? []);
      const movements = postings.flatMap(({ debit, credit, amount }) => [[debit, amount], [credit, -amount]]);
      const real = { provider: payment?.books.net ?? 0, transfer: atBank(purchase), cash: sum(cash) };
      const unfunded = orders.map(({ view }) => view.money?.owed?.amount ?? 0).filter((owed) => owed > moneyLeft(purchase));
      real.owed = -sum(unfunded);
      found.same(`rule 1: the journal of ${purchase}`, totals(movements.filter(([account]) => ACCOUNTS.includes(account))), totals(Object.entries(real)));
      found.same(`suspensions of ${id}`, orders.flatMap(({ view }) => view.suspensions ?? []), []);
    }
  });
}
