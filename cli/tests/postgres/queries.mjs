// The results of the manual's queries after `evening.mjs`.

import assert from "node:assert/strict";
import { agree, totals } from "../seasons/differences.mjs";
import { GRETA, PLAY } from "./evening.mjs";
import { QUERIES } from "./manual.mjs";

/** A test can run across the end of an hour, a day or a month, so rows that differ only in their time are added up. */
const summed = (key, ...columns) => (rows) => totals(rows.flatMap((row) => columns.map((column) => [`${row[key]} ${column}`, row[column]])));
const listed = (...columns) => (rows) => rows.map((row) => columns.map((column) => row[column]));

const EXPECTED = {
  "Sales per day": [summed("currency", "sales"), { "EUR sales": 2 * 1_190 + 1_070 + 2_380 }],
  Occupancy: [listed("name", "capacity", "blocked", "sold"), [[PLAY, 35, 1, 4]]],
  // `story.mjs` runs it for a festival.
  "Tickets per day of a festival": [listed("day"), []],
  "Tickets by section and type": [
    listed("section", "type", "tickets", "amount"),
    [["Circle", "Adults", 1, 2_380], ["Circle", "Children", 1, 1_070], ["Stalls", "Adults", 2, 2_380]],
  ],
  "No-shows": [listed("name", "tickets", "absent"), [[PLAY, 6, 4]]],
  "Entries per door and hour": [summed("door", "entries"), { "North 🚪 entries": 2 }],
  "Tax per month": [summed("tax_rate", "net", "tax"), { "700 net": 1_000, "700 tax": 70, "1900 net": 4_000, "1900 tax": 760 }],
  "Balances of the accounts": [
    summed("account", "balance"),
    { "provider balance": 2_380 + 535, "card balance": 535, "cash balance": 4_760, "owed balance": -2_380, "sales balance": -5_830 },
  ],
  "Cash per clerk and day": [summed("currency", "cash"), { "EUR cash": 4_760 }],
  "Refunds that customers have not received": [listed("state", "method", "amount"), [["owed", "cash", 2_380]]],
  "Ticket holders": [
    listed("seat_id", "holder", "email"),
    [
      ["Circle-1-1", "Walter Walk-in", "walter@example.org"],
      ["Circle-1-2", null, "hugo.1@example.org"],
      ["Stalls-1-1", GRETA, "greta.1@example.org"],
      ["Stalls-1-2", null, "hugo.1@example.org"],
    ],
  ],
};

/** `update` brings the database up to date. Refunds take a moment. */
export async function checkQueries(postgres, update) {
  assert.deepEqual([...QUERIES.keys()], Object.keys(EXPECTED));
  await agree(async (found) => {
    await update();
    for (const [heading, [read, expected]] of Object.entries(EXPECTED)) found.same(heading, read(await postgres.rows(QUERIES.get(heading))), expected);
  });
}
