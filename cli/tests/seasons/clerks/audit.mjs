// Compares the books of the season to the cent, and the seats with their tickets. No model predicts concurrent changes, so the
// books are compared with each other.

import { Differences } from "../differences.mjs";
import { poll } from "../http.mjs";
import { sum } from "../model.mjs";
import { signed } from "../orders.mjs";
import { cents, numberOf } from "../reports.mjs";
import { readCredit, readEvent, readOrders, readPayments, readTickets, readTills } from "./books.mjs";
import { readAll } from "./client.mjs";
import { STANDING, seatsOf } from "./house.mjs";

const net = (order) => order.paid - order.returned;
const isPaid = (order) => order.view.status === "paid";
const ticketsOf = (orders) => orders.filter(isPaid).flatMap((order) => order.view.ticket_ids);
const story = (order) => `${order.id} (${order.log.join("; ")})`;
const euros = (amount) => (amount / 100).toFixed(2);
const oneTo = (count) => Array.from({ length: count }, (_, index) => index + 1);

function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

function checkReceipts(audit, event, orders) {
  for (const order of orders) {
    audit.same(`receipts less corrections of ${story(order)}`, sum(order.receipts, (one) => signed(one, one.price.amount)), net(order));
    for (const receipt of order.receipts) {
      audit.same(`net and tax of ${receipt.number}`, sum(receipt.tax, (rate) => rate.net + rate.tax), receipt.price.amount);
    }
    const tax = sum(order.receipts, (one) => signed(one, sum(one.tax, (rate) => rate.tax)));
    if (net(order) === 0) audit.same(`tax that is left of ${story(order)}`, tax, 0);
  }
  const numbers = orders.flatMap((order) => order.receipts.map((receipt) => receipt.number));
  for (const [series, own] of groupBy(numbers, (number) => number.replace(/\d+$/, ""))) {
    audit.sameItems(`${event.name}: numbers of ${series}`, own.map((number) => Number(number.slice(series.length))), oneTo(own.length));
  }
}

function checkExports(audit, event, orders, { orderList, salesList }) {
  const lines = groupBy(orderList, (line) => line.order);
  // Lists name an order by the end of its id, which two orders can share.
  for (const [name, own] of groupBy(orders, numberOf)) {
    audit.same(`list of orders, kept of ${own.map(story)}`, sum(lines.get(name) ?? [], (line) => cents(line.kept)), sum(own, net));
  }
  const sold = orders.filter(({ view }) => ["paid", "refunded"].includes(view.status));
  audit.same(`${event.name}: lines in the list of orders`, orderList.length, sold.length);
  audit.same(`${event.name}: list of orders`, sum(orderList, (line) => cents(line.kept)), sum(orders, net));
  audit.same(`${event.name}: list of sales`, sum(salesList, (line) => cents(line.amount)), sum(orders, net));
  audit.same(`${event.name}: tickets in the list of sales`, sum(salesList, (line) => line.tickets), ticketsOf(orders).length);
}

function checkFigures(audit, event, orders, { live, refunds }) {
  const price = sum(orders.filter(isPaid), (order) => order.view.price.amount);
  audit.same(`${event.name}: live income`, live.income, sum(orders, net));
  audit.same(`${event.name}: live tickets by day`, sum(live.days, (day) => day.sold), ticketsOf(orders).length);
  audit.same(`${event.name}: live prices by day`, sum(live.days, (day) => day.price), price);
  audit.same(`${event.name}: paid orders and their price`, [refunds.paid, refunds.paid_amount], [orders.filter(isPaid).length, price]);
  if (event.isCancelled) audit.same(`${event.name}: valid tickets`, ticketsOf(orders), []);
}

function checkSeats(audit, event, orders, { sections, doors, attendeeList }) {
  const standing = (count) => Array(count).fill(STANDING);
  // A seat that its holder sells on is shown as free, and its ticket is valid.
  const sold = sections.flatMap((section) =>
    section.kind === "standing"
      ? standing(section.sold + (section.resold_places ?? 0))
      : seatsOf(section, (state, isResold) => state === "S" || isResold),
  );
  const ordered = orders.filter(isPaid).flatMap(({ view }) => view.seats.flatMap((seat) => seat.seat_id ?? standing(seat.count)));
  const listed = attendeeList.map((line) => (line.block === STANDING ? STANDING : `${line.block}-${line.row}-${line.seat}`));
  audit.sameItems(`${event.name}: seats of paid orders, and sold ones of the map`, ordered, sold);
  audit.sameItems(`${event.name}: seats of attendees, and sold ones of the map`, listed, sold);
  audit.sameItems(`${event.name}: tickets at the doors, and of paid orders`, doors.map((one) => one.ticket_id), ticketsOf(orders));
  audit.same(`${event.name}: valid tickets and sold seats`, ticketsOf(orders).length, sold.length);
}

/** No ticket is valid in two accounts, and one that a customer has bought is valid in one. Accounts list their tickets with a delay. */
async function checkHolders(audit, { customers }, orders) {
  const [valid, bought] = [new Set(ticketsOf(orders)), ticketsOf(orders.filter((order) => order.customer))];
  const compare = async () => {
    const tickets = (await readAll(customers, readTickets)).flat();
    const held = tickets.filter(({ status }) => ["valid", "used"].includes(status)).map((ticket) => ticket.ticket_id);
    const own = new Differences();
    own.sameItems("tickets in accounts", held, [...new Set([...bought, ...held.filter((id) => valid.has(id))])]);
    return own.lines;
  };
  audit.lines.push(...(await poll(compare, (differences) => differences.length === 0)));
}

function checkTills(audit, { drawers }, { closings, open, takings }) {
  audit.sameItems("numbers of closings", closings.map((closing) => closing.number), oneTo(closings.length));
  audit.same("open after the last closings", open.flatMap((till) => till.sums), []);
  const keyOf = (line) => `${line.clerk} ${line.method}`;
  const closed = groupBy(closings.flatMap(({ clerk, sums }) => sums.map((line) => ({ clerk, ...line }))), keyOf);
  const recorded = groupBy(takings, keyOf);
  const totals = (lines = []) => ["taken", "returned", "payments"].map((member) => sum(lines, (line) => line[member]));
  for (const key of new Set([...closed.keys(), ...recorded.keys(), ...drawers.keys()])) {
    audit.same(`closings of ${key}`, totals(closed.get(key)), totals(recorded.get(key)));
    const [[taken], { certain, possible }] = [totals(recorded.get(key)), drawers.get(key) ?? { certain: 0, possible: 0 }];
    if (taken < certain || taken > certain + possible) audit.same(`takings of ${key}, and what was handed over`, taken, certain);
  }
}

function checkMoney(audit, orders, payments, takings) {
  const byOrder = groupBy(payments, (payment) => payment.order);
  for (const order of orders) {
    const own = byOrder.get(order.id) ?? [];
    const [captured, refunded] = [sum(own, (one) => one.captured_amount), sum(own, (one) => one.refunded_amount)];
    audit.same(`charged by the provider for ${story(order)}`, captured, order.paid > 0 ? (order.onlinePrice ?? 0) : 0);
    // Only the box office adds money to a payment of the provider.
    if (captured === order.paid) audit.same(`refunded by the provider for ${story(order)}`, refunded, order.returned);
  }
  const taken = sum(payments, (one) => one.captured_amount) + sum(takings, (line) => line.taken);
  audit.same("provider and tills, taken", taken, sum(orders, (order) => order.paid));
  audit.same("provider and tills, returned", returnedBy(payments, takings), sum(orders, (order) => order.returned));
}

/** The money that the provider and the tills have paid back. */
export const returnedBy = (payments, takings) => sum(payments, (one) => one.refunded_amount) + sum(takings, (line) => line.returned);

/** Prints the sums, and returns the differences. */
export async function compareBooks(season) {
  const audit = new Differences();
  const [orders, payments, tills] = [await readOrders(season), await readPayments(), await readTills(season)];
  for (const event of season.events) {
    const [own, books] = [orders.filter((order) => order.event === event), await readEvent(season, event)];
    for (const check of [checkReceipts, checkExports, checkFigures, checkSeats]) check(audit, event, own, books);
    const [paid, returned] = ["paid", "returned"].map((member) => euros(sum(own, (order) => order[member])));
    const documents = sum(own, (order) => order.receipts.length);
    const counts = `${own.length} orders, ${ticketsOf(own).length} valid tickets, ${documents} receipts and corrections`;
    console.log(`  ${event.name}: ${counts}, paid ${paid}, returned ${returned}`);
  }
  checkMoney(audit, orders, payments, tills.takings);
  checkTills(audit, season, tills);
  await checkHolders(audit, season, orders);
  const [granted, spent] = ["granted", "spent"].map((member) => sum(orders, (order) => order.view.credit?.[member].amount ?? 0));
  audit.same("credit of all customers", sum((await readCredit(season)).flat(), (one) => one.balance.amount), granted - spent);
  const total = (items, member) => euros(sum(items, (item) => item[member]));
  console.log(`  ledger: paid ${total(orders, "paid")}, returned ${total(orders, "returned")}; credit granted ${euros(granted)}, spent ${euros(spent)}`);
  console.log(`  provider: captured ${total(payments, "captured_amount")}, refunded ${total(payments, "refunded_amount")}`);
  console.log(`  ${tills.closings.length} closings: taken ${total(tills.takings, "taken")}, returned ${total(tills.takings, "returned")}`);
  return audit.lines;
}
