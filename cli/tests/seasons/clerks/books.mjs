// Reads the books of the season from all places that keep them. `audit.mjs` compares them.

import { Client } from "../http.mjs";
import { cluster, get, readAll } from "./client.mjs";
import { readOrder } from "./season.mjs";

/** The lines of a CSV file (RFC 4180) as objects, with the cells of the first line as keys. */
function parseCsv(text) {
  const lines = [[]];
  for (const [, quoted, plain, end] of text.trim().matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n|$)/g)) {
    lines.at(-1).push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === "") break;
    if (end !== ",") lines.push([]);
  }
  const [names, ...rest] = lines;
  return rest.map((cells) => Object.fromEntries(names.map((name, index) => [name, cells[index]])));
}

/** The lines of a list as objects, with the ids of the columns as keys. `format` is `json`, or `en` for CSV. */
async function readList(manager, event, name, format) {
  const path = `/api/v1/organizer/lists/${name}?events=${event.id}&language=en`;
  const { columns, lines } = await get(manager, `${path}&limit=${format === "json" ? 10_000 : 0}`);
  const byId = (cellOf) => Object.fromEntries(columns.map((column, index) => [column.id, cellOf(column, index)]));
  if (format === "json") return lines.map((line) => byId((_, index) => line[index]));
  const file = parseCsv(await get(manager, `${path}&format=${format}`));
  return file.filter((line) => line[columns[0].name] !== "Sum").map((line) => byId((column) => line[column.name]));
}

/** All pages of a list that continues `after` its member `next`. */
async function readPages(read, member) {
  const items = [];
  for (let after = ""; ; ) {
    const page = await read(after);
    items.push(...page[member]);
    if (!page.next) return items;
    after = `&after=${page.next}`;
  }
}

/** The provider's payments for the season's orders. The provider serves no other sale during this test. */
export const readPayments = () => readPages((after) => new Client([cluster.provider]).send(null, "GET", `/v1/payments?since=0${after}`), "payments");

export const readTakings = async ({ manager }) => (await get(manager, "/api/v1/organizer/takings")).takings;

export const readTickets = (customer) => readPages((after) => get(customer, `/api/v1/tickets?limit=1000${after}`), "tickets");

/** Every order with what the ledger shows (`view`), and its receipts. */
export function readOrders({ manager, orders }) {
  return readAll([...orders.values()], async (order) => {
    const view = await readOrder(manager, order);
    const { receipts } = await get(manager, `/api/v1/orders/${order.id}/receipts`);
    return { ...order, view, receipts, paid: view.money?.paid.amount ?? 0, returned: view.money?.returned.amount ?? 0 };
  });
}

export async function readEvent({ manager }, event) {
  const path = `/api/v1/events/${event.id}`;
  return {
    live: await get(manager, `${path}/live`),
    refunds: await get(manager, `${path}/refunds`),
    sections: (await get(null, `${path}/seats?consistency=linearizable`)).sections,
    doors: (await get(manager, `${path}/attendees`)).attendees,
    orderList: await readList(manager, event, "orders", "en"),
    salesList: await readList(manager, event, "sales", "json"),
    attendeeList: await readList(manager, event, "attendees", "en"),
  };
}

export async function readTills(season) {
  const { closings } = await get(season.manager, "/api/v1/organizer/closings?limit=1000");
  const open = await readAll(season.clerks, async (clerk) => (await get(clerk, "/api/v1/organizer/closings?limit=1")).open);
  return { closings, open: open.flat(), takings: await readTakings(season) };
}

export const readCredit = async ({ customers }) => (await readAll(customers, (customer) => get(customer, "/api/v1/credit"))).map(({ credit }) => credit);
