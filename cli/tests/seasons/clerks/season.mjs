// What clerks and buyers share during the season: the orders that were opened, and the money that was handed over.

import { Refusal, get } from "./client.mjs";
import { PRICES, STANDING, seatsOf } from "./house.mjs";

/** Most changes go to the newest orders, so that several people work on the same one. */
const RECENT_ORDERS = 5;
/** Seats are chosen among the first free ones, so that several people want the same one. */
const FRONT_SEATS = 12;

export const readOrder = (person, order) => get(person, `/api/v1/orders/${order.id}?consistency=linearizable`);

export class Season {
  /**
   * By id: `{id, event, customer, state, log, onlinePrice}`. `state` is the status that was last seen, `log` lists the changes for reports,
   * and `onlinePrice` is what the customer has agreed to pay at the provider.
   */
  orders = new Map();
  /** What the clerks were handed, by `email method`: `{certain, possible}`. The answers leave open whether `possible` was recorded. */
  drawers = new Map();
  /** Successful changes by kind. */
  counts = new Map();
  changes = 0;
  /** Ids of the tickets for which a resale was requested. */
  listed = new Set();
  /** `{ticket, mayBeIn}` for each scan that was sent. `mayBeIn` is true unless the door has refused the ticket. */
  scans = [];
  #claimed = new Set();

  constructor(house) {
    Object.assign(this, house);
  }

  add(id, event, customer, state) {
    const order = { id, event, customer, state, log: [] };
    this.orders.set(id, order);
    return order;
  }

  count(kind, order, detail = "") {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    this.changes += 1;
    order?.log.push(`${kind} ${detail}`.trim());
  }

  /** Whether the holder of a resale ticket for one of these seats may have come in. Standing places of a section are all alike. */
  hasSellerEntered(event, seats) {
    const placeOf = ({ seat_id, section }) => seat_id ?? section;
    const entered = this.scans.filter(({ ticket, mayBeIn }) => mayBeIn && ticket.event_id === event.id && this.listed.has(ticket.ticket_id));
    return entered.some(({ ticket }) => seats.map(placeOf).includes(placeOf(ticket)));
  }

  pickEvent(random) {
    return random.pick(this.events.filter((event) => !event.isCancelled || random.chance(0.1)));
  }

  /** Chooses an order with this status, and returns it with its present view. */
  async pickOrder({ person, random }, status, isWanted = () => true) {
    const known = [...this.orders.values()].filter((order) => order.state === status && isWanted(order));
    const order = random.pick(random.chance(0.6) ? known.slice(-RECENT_ORDERS) : known);
    const view = await readOrder(person, order);
    if (view.status === status) return { order, view };
    if (view.status !== "processing") order.state = view.status;
    throw new Refusal("the order has changed");
  }

  async freeSeats(random, event, section, count) {
    const map = await get(null, `/api/v1/events/${event.id}/seats?section=${section}`);
    return random.some(seatsOf(map.sections[0], (state) => state === "A").slice(0, FRONT_SEATS), count);
  }

  /** The members of a request for `count` seats: numbered ones, standing places, or the best ones. */
  async wish(random, event, count) {
    const section = random.pick([...Object.keys(PRICES), STANDING]);
    if (section === STANDING) return { event_id: event.id, general_admission: [{ section, count }] };
    if (random.chance(0.2)) return { event_id: event.id, best_available: { count, sections: [section] } };
    return { event_id: event.id, seat_ids: await this.freeSeats(random, event, section, count) };
  }

  /**
   * Runs a request for which a clerk is handed `amount`. A payment or a move that a colleague has made already is answered with success,
   * so only one clerk at a time takes money for the order or the tickets `ids`.
   */
  async takeMoney({ clerk, method, amount, ids }, request) {
    if (ids.some((id) => this.#claimed.has(id))) throw new Refusal("a colleague takes the money");
    ids.forEach((id) => this.#claimed.add(id));
    const key = `${clerk.email} ${method}`;
    if (!this.drawers.has(key)) this.drawers.set(key, { certain: 0, possible: 0 });
    try {
      await request();
      this.drawers.get(key).certain += amount;
    } catch (error) {
      if (error.mayHaveHappened) this.drawers.get(key).possible += amount;
      else ids.forEach((id) => this.#claimed.delete(id));
      throw error;
    }
  }
}
