// The stand-in of Adyen, and the delivery of its webhooks: in random order and batches, and some again much later,
// also with another date. Settlement reports appear when a season needs one.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, attempt, poll } from "../http.mjs";

const isRepetition = (item) => /recaptured/i.test(item.reason ?? "");
const latestDate = (webhooks) => Math.max(...webhooks.map((it) => Date.parse(it.eventDate)));

/** A duplicate whose date is later than all webhooks of its payment. Real dates are whole seconds, so it has a date of its own. */
const redated = (item, webhooks) => ({ ...item, eventDate: new Date(latestDate(webhooks) + 500).toISOString() });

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

  /** The actions are listed in `testing/test-adyen/src/control.rs`. */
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
    const again = payment.webhooks.filter((item) => random.chance(isRepetition(item) ? 0.6 : 0.25));
    const keepsDate = (item) => added.includes(item) && !isRepetition(item);
    const items = random.shuffled([...added, ...again.map((item) => (keepsDate(item) ? item : redated(item, payment.webhooks)))]);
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

  /**
   * Publishes a settlement report that is later than all webhooks of a payment, whose dates run ahead of the clock. Returns false if
   * there is one already.
   */
  async publishReport(payment) {
    const due = latestDate(payment.webhooks) + 1_100;
    if (payment.reportedUntil === due) return false;
    await sleep(Math.max(due - Date.now(), 0));
    await this.act("pay_out", {});
    payment.reportedUntil = due;
    return true;
  }

  async #isAccepted(items) {
    const body = JSON.stringify({ live: "false", notificationItems: items.map((item) => ({ NotificationRequestItem: item })) });
    const answer = await attempt(this.#cluster.nodes[0].http, "POST", "/webhooks/payments/adyen", { "content-type": "application/json" }, body);
    return answer?.status < 300;
  }
}
