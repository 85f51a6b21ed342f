// The stand-in of Adyen, and the delivery of its webhooks: in random order and batches, and some again much later,
// also with another date.

import assert from "node:assert/strict";
import { Client, attempt, poll } from "../http.mjs";

const FAILURES = ["CAPTURE_FAILED", "REFUND_FAILED", "REFUNDED_REVERSED"];

/**
 * A duplicate whose date is later than all webhooks of its payment. The failures and repetitions of a movement that Adyen has repeated
 * keep their dates: only a settlement report tells their duplicates from new events, and a season does not wait for one.
 */
function redated(item, webhooks) {
  const isRepetition = (it) => it.pspReference === item.pspReference && /recaptured/i.test(it.reason ?? "");
  if (isRepetition(item) || (FAILURES.includes(item.eventCode) && webhooks.some(isRepetition))) return item;
  const latest = Math.max(...webhooks.map((it) => Date.parse(it.eventDate)));
  return { ...item, eventDate: new Date(latest + 500).toISOString() };
}

export class Adyen {
  /** The settings of the merchant account. */
  account;
  lacksFunds = false;
  #client;
  #cluster;

  constructor(address, cluster) {
    this.#client = new Client([address]);
    this.#cluster = cluster;
  }

  /** The actions are listed in `sim-tests/support/test-adyen/src/control.rs`. */
  act(action, body) {
    return this.#client.send(null, "POST", `/control/${action}`, body);
  }

  /** Replaces the merchant account with an empty one, and returns its keys. */
  openAccount(account) {
    this.account = account;
    return this.act("open_account", account);
  }

  setLacksFunds(lacksFunds) {
    this.lacksFunds = lacksFunds;
    return this.act("lack_funds", { lacks_funds: lacksFunds });
  }

  /** Renews `payment.books`, and delivers the payment's new webhooks. Returns whether there were any. */
  async report(payment, random) {
    payment.books = await this.act("payment", { reference: payment.reference, known_webhooks: payment.webhooks.length });
    const added = payment.books.webhooks;
    if (added.length === 0) return false;
    payment.webhooks.push(...added);
    const again = payment.webhooks.filter(() => random.chance(0.25));
    const items = random.shuffled([...added, ...again.map((item) => (added.includes(item) ? item : redated(item, payment.webhooks)))]);
    let batches = [];
    while (items.length > 0) batches.push(items.splice(0, 1 + random.below(2)));
    const sendAll = async () => {
      const refused = [];
      for (const batch of batches) if (!(await this.#isAccepted(batch))) refused.push(batch);
      return (batches = refused);
    };
    assert.deepEqual(await poll(sendAll, (refused) => refused.length === 0), [], "webhooks that are never accepted");
    return true;
  }

  async #isAccepted(items) {
    const body = JSON.stringify({ live: "false", notificationItems: items.map((item) => ({ NotificationRequestItem: item })) });
    const answer = await attempt(this.#cluster.nodes[0].http, "POST", "/webhooks/payments/adyen", { "content-type": "application/json" }, body);
    return answer?.status < 300;
  }
}
