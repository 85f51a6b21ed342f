// Rules that need no model: two ways to the same result must end with the same money. They run in houses of their own.

import assert from "node:assert/strict";
import { agree, totals } from "./differences.mjs";
import { TAX, TYPES, euros, inDays } from "./house.mjs";
import { sum } from "./model.mjs";
import { actAtProvider, paymentsOf } from "./provider.mjs";

const AREAS = ["Stalls", "Circle", "Gallery"];

/** A house with a manager, and requests in that person's name. */
async function openHouse(season, name) {
  const token = (role) => season.client.send(null, "POST", "/dev/token", { subject: `${role} of ${name} ${season.seed}`, role });
  const [manager, buyer] = [await token("organizer"), await token("buyer")];
  const post = (path, body) => season.post(manager, path, body);
  const read = (id) => season.get(manager, `/orders/${id}?consistency=linearizable`);
  const createEvent = async (sections, after_sale) => (await post("/events", {
    name, venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, sections, max_per_order: 6, max_per_buyer: 100,
    ticket_types: TYPES.map((name) => ({ name })), about: { starts_at: inDays(40), tax: TAX, after_sale },
  })).event_id;
  const buy = async (event_id, section, count, voucher) => {
    const { order_id: id } = await season.post(buyer, "/seats/reserve", { event_id, general_admission: [{ section, count }], voucher });
    await season.post(buyer, `/orders/${id}/pay`, { payment_method: "pm_ok" });
    return id;
  };
  return { manager, buyer, post, read, createEvent, buy };
}

/** Gives the first ticket of an order another area and type, at their price. */
async function change({ post, read }, id, [section, ticket_type]) {
  const [path, tickets] = [`/organizer/orders/${id}/move`, [{ ticket_id: (await read(id)).ticket_ids[0], section, ticket_type }]];
  await post(path, { tickets, method: "cash", price: (await post(`${path}?check=true`, { tickets })).after });
}

/** A path of moves and type changes costs what the direct change costs, with any kind of promo code. */
export async function pathsCostTheSame(season) {
  const { random } = season;
  const house = await openHouse(season, "Paths");
  const areas = AREAS.map((name) => ({ name, capacity: 9, price: 1_000 + random.below(9_000), type_prices: [random.below(3) * 700] }));
  const event = await house.createEvent(areas);
  const discount = random.pick([{ share: 1 + random.below(10_000) }, { amount: 1 + random.below(6_000) }, { price: random.below(4_000) }]);
  await house.post(`/events/${event}/vouchers`, { name: "Code", code: "PATHS", discount, categories: AREAS.slice(0, 1 + random.below(3)) });
  const path = Array.from({ length: 2 + random.below(3) }, () => [random.pick(AREAS), random.pick(TYPES)]);
  season.log.push(`paths: ${JSON.stringify({ areas, discount, path })}`);
  const costs = [];
  for (const steps of [path, path.slice(-1)]) {
    const id = await house.buy(event, AREAS[0], 1, "PATHS");
    for (const step of steps) await change(house, id, step);
    const { price, money } = await house.read(id);
    costs.push([price.amount, (money?.paid?.amount ?? 0) - (money?.returned?.amount ?? 0)]);
  }
  assert.deepEqual(costs[0], costs[1], "price and money after the path, and after the direct change");
  season.count("compare two paths");
}

/** A change of type in a sold-out area leaves another ticket's listing alone. */
export async function typeChangeBuysNoListing(season) {
  const { random } = season;
  const [house, count] = [await openHouse(season, "Listings"), 1 + random.below(3)];
  const event = await house.createEvent([{ name: "Floor", capacity: count + 1, price: 5_000, type_prices: [3_000] }], { resale: { kept: 0 } });
  const [listed, other] = [await house.buy(event, "Floor", count), await house.buy(event, "Floor", 1)];
  const { ticket_ids: all } = await house.read(listed);
  const ticket_ids = all.slice(0, 1 + random.below(count));
  await season.post(house.buyer, "/resales", { ticket_ids, refund: euros(5_000 * ticket_ids.length) });
  for (const type of TYPES.toReversed()) await change(house, other, ["Floor", type]);
  assert.deepEqual((await house.read(listed)).ticket_ids, all, "the listed tickets are valid");
  season.count("change a type beside a listing");
}

/** What happens to a purchase of `fates.length` tickets: to each ticket, then at the provider. */
function drawStory({ random }) {
  const price = 1_000 + random.below(9_000);
  const fates = Array.from({ length: 1 + random.below(3) }, () => random.pick(["keep", "keep", "refund", "credit"]));
  const left = price * fates.filter((fate) => fate !== "refund").length;
  const amount = left > 0 ? random.pick([left, price, 1 + random.below(left)]) : 0;
  const [dispute, win] = [["dispute", { amount }], ["dispute/win", { amount: 1 + random.below(amount || 1) }]];
  const stories = [[["bounce"]], [["refund", { amount }]], [dispute], [dispute, win], [dispute, ["cancel"], win], [dispute, ["cancel"], ["dispute/win"]]];
  return { price, fates, reports: amount > 0 ? random.pick(stories) : [] };
}

/** Plays a story in a house of its own. `exchanges[index]`: how often that ticket is exchanged first. Returns the final balances. */
async function play(season, name, { price, fates, reports }, exchanges) {
  const house = await openHouse(season, name);
  const events = [];
  for (let date = 0; date <= Math.max(...exchanges); date += 1) {
    events.push(await house.createEvent([{ name: "Floor", capacity: 9, price, type_prices: [price] }], { returns: { kept: 0, as_credit: true } }));
  }
  const first = await house.buy(events[0], "Floor", fates.length);
  const tickets = (await house.read(first)).ticket_ids.map((id) => ({ id, order: first }));
  const orders = [first];
  for (const [index, ticket] of tickets.entries()) {
    for (const event_id of events.slice(1, 1 + exchanges[index])) {
      ticket.order = (await house.post(`/organizer/orders/${ticket.order}/move`, { event_id, tickets: [{ ticket_id: ticket.id, section: "Floor" }] })).order_id;
      [ticket.id] = (await house.read(ticket.order)).ticket_ids;
      orders.push(ticket.order);
    }
  }
  let books;
  const settle = () => agree(async (found) => {
    const months = new Set([inDays(-1), inDays(1)].map((time) => time.slice(0, 7)));
    const statements = [];
    for (const month of months) statements.push(...(await season.get(house.manager, `/organizer/statement?month=${month}`)).currencies);
    books = totals(statements.flatMap(({ accounts, tax }) => [
      ...accounts.map((line) => [line.account, line.debit - line.credit]),
      ...tax.map((line) => [`gross at ${line.rate}`, line.gross]),
    ]));
    const held = sum(await paymentsOf(season, first), (it) => it.captured_amount - it.refunded_amount - (it.disputed_amount ?? 0));
    found.same(`${name}: provider, exchanges and pending refunds`, [books.provider ?? 0, books.exchanges ?? 0, books.pending_refunds ?? 0], [held, 0, 0]);
  });
  const payOut = async () => {
    await settle();
    for (const { order_id, amount } of (await season.get(house.manager, "/organizer/debts")).debts) {
      await house.post(`/organizer/orders/${order_id}/payout`, { amount, method: "transfer" });
    }
  };
  const refundAll = async () => {
    for (const id of orders) if ((await house.read(id)).status === "paid") await house.post(`/orders/${id}/refund`, {});
  };
  for (const [index, { id, order }] of tickets.entries()) {
    if (fates[index] === "refund") await house.post(`/orders/${order}/refund`, { ticket_ids: [id] });
    if (fates[index] === "credit") await season.post(house.buyer, "/returns", { ticket_ids: [id], refund: euros(0), refund_credit: euros(price) });
  }
  // A bounce takes whatever the provider has not refunded, so a debt that was paid out before it is a loss of its own.
  await (reports[0]?.[0] === "bounce" ? settle() : payOut());
  for (const [action, body] of reports) {
    await (action === "cancel" ? refundAll() : actAtProvider(season, { id: first }, action, body));
    await settle();
  }
  await refundAll();
  await payOut();
  await settle();
  const { provider = 0, transfer = 0, ...others } = books;
  const { credit } = await season.get(house.buyer, "/credit");
  return { ...others, money: provider + transfer, balance: sum(credit, (one) => one.balance.amount) };
}

/** An exchange at the same price changes neither the buyer's nor the house's final balance, nor the tax. */
export async function exchangeChangesNoBalance(season) {
  const story = drawStory(season);
  const exchanges = story.fates.map((_, index) => (index === 0 ? 1 + season.random.below(2) : season.random.below(3)));
  season.log.push(`twins: ${JSON.stringify({ story, exchanges })}`);
  const [plain, exchanged] = [await play(season, "Plain", story, [0]), await play(season, "Exchanged", story, exchanges)];
  assert.deepEqual(exchanged, plain, "balances with and without exchanges");
  season.count("compare with and without an exchange");
}
