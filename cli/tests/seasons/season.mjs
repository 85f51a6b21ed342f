// One season: a house, its model, and random steps. After each step, the orders that it has changed are compared with the model.

import assert from "node:assert/strict";
import { BaseSeason } from "./base.mjs";
import { agree } from "./differences.mjs";
import { Client } from "./http.mjs";
import { Model } from "./model.mjs";
import { checkCredit, checkOrder } from "./orders.mjs";

/** Most steps go to the orders that were changed last, so that features meet in one order. */
const RECENT_ORDERS = 3;

export class Season extends BaseSeason {
  model = new Model();
  /** Every receipt and correction as it was first seen, by number. A restore does not remove any. */
  documents = new Map();
  #recent = [];

  constructor(seed, cluster, { firstAccount, offersTransfer } = {}) {
    super(seed, cluster, offersTransfer);
    this.providers = Object.fromEntries(Object.entries(cluster.providers).map(([account, address]) => [account, new Client([address])]));
    this.firstAccount = firstAccount;
  }

  async refused(person, path, body, error) {
    const answer = await this.client.ask(person, "POST", `/api/v1${path}`, body);
    assert.ok([409, 410, 422].includes(answer?.status), `${path} ${JSON.stringify(body)} must be refused: ${JSON.stringify(answer)}`);
    if (error) assert.equal(answer.body.error, error);
  }

  ordersOf = (event) => this.model.state.orders.filter((order) => order.event === event.id);

  pickOrder(isWanted) {
    const orders = this.model.state.orders.filter(isWanted);
    const recent = orders.filter((order) => this.#recent.includes(order.id));
    return this.random.pick(recent.length > 0 && this.random.chance(0.6) ? recent : orders);
  }

  /** A valid ticket that `isWanted(ticket, order, event)` accepts. */
  pickTicket(isWanted = () => true) {
    const eventOf = (order) => this.events.find((event) => event.id === order.event);
    const ticketsOf = (order) => order.tickets.filter((ticket) => isWanted(ticket, order, eventOf(order)));
    const order = this.pickOrder((order) => ticketsOf(order).length > 0);
    return { order, ticket: this.random.pick(ticketsOf(order)), event: eventOf(order) };
  }

  /** A step changes the product and the model, and returns the orders that it has changed. */
  check(orders) {
    this.#recent = [...new Set([...orders.map(({ id }) => id), ...this.#recent])].slice(0, RECENT_ORDERS);
    const withCredit = new Set(orders.filter((order) => order.spent + order.granted > 0).map((order) => order.customer));
    return agree(async (found) => {
      for (const order of orders) await checkOrder(found, this, order);
      for (const name of withCredit) await checkCredit(found, this, this.customer(name));
    });
  }
}
