// Kills PostgreSQL and the exporter at random during `usher demo --chaos`, and then compares the tables with a fresh copy, with the
// verifier's view of the ledgers, and with the payment provider's books.
//
//     EXPORT_KILLS=50 node cli/tests/postgres/chaos.mjs target/release/usher /usr/lib/postgresql/15/bin
//
// `cargo xtask test --long` runs it with six kills.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agree, totals } from "../seasons/differences.mjs";
import { Client } from "../seasons/http.mjs";
import { Exporters } from "./exporter.mjs";
import { Postgres } from "./postgres.mjs";

const KILLS = Number(process.env.EXPORT_KILLS ?? 6);
const SHARDS = 3;
const [program, programs] = process.argv.slice(2);
const dir = mkdtempSync(join(tmpdir(), "usher-export-"));
const postgres = new Postgres(programs);

function startDemo() {
  // The demo needs about eight seconds for each leader that it kills, and then kills all nodes. Faults of the provider delay its end.
  const kills = Math.max(1, Math.floor(KILLS / 4));
  const options = { shards: SHARDS, seats: 200 * KILLS, buyers: 30, kills, seconds: 8 * (kills + 1), "hold-seconds": 5, "provider-faults": kills > 1 ? "heavy" : "none" };
  const words = Object.entries({ ...options, dir: join(dir, "demo"), json: join(dir, "report.json") }).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const demo = { child: spawn(program, ["demo", "--chaos", "--keep", ...words]), log: "", hasExited: false };
  for (const stream of [demo.child.stdout, demo.child.stderr]) stream.setEncoding("utf8").on("data", (text) => (demo.log += text));
  demo.closed = once(demo.child, "close").then(() => (demo.hasExited = true));
  demo.logs = async (text) => {
    while (!demo.log.includes(text) && !demo.hasExited) await sleep(100);
    assert.ok(demo.log.includes(text), demo.log);
  };
  return demo;
}

/** Returns the exporter that is running in the end, and how many kills happened during the sale. */
async function killAtRandom(exporters, demo) {
  let [exporter, duringSale] = [exporters.start(), 0];
  for (let kill = 0; kill < KILLS; kill += 1) {
    await sleep(200 + Math.random() * 2_000);
    duringSale += Number(!demo.log.includes("the sale is over"));
    if (kill % 2 === 0) {
      assert.equal(await exporter.end("SIGKILL"), null, `the exporter has exited by itself:\n${exporter.log}`);
      exporters.admins.push(exporters.admins.shift());
      exporter = exporters.start();
    } else {
      await postgres.kill();
      await postgres.start();
    }
  }
  return [exporter, duringSale];
}

/** Rows of tables as the verifier's and the accountant's routes give them, which share no code with the export. */
async function readLedgers(admins) {
  const client = new Client(admins);
  const expected = { orders: [], tickets: [], seats: [], postings: [] };
  for (let group = 1; group <= SHARDS; group += 1) {
    const { orders, sections } = await client.send(null, "GET", `/admin/audit?group=${group}`);
    for (const order of orders.filter((order) => order.at_provider !== null)) {
      expected.orders.push([order.order_id, order.event_id, order.phase, order.phase === "paid" ? order.amount : 0]);
    }
    for (const { section, sold_seats } of sections) {
      expected.tickets.push(...sold_seats.map(({ ticket_id, order_id, seat }) => [ticket_id, order_id, seat]));
      expected.seats.push(...sold_seats.filter(({ seat }) => seat !== section).map(({ seat }) => [seat]));
    }
    const posted = await client.send(null, "GET", `/admin/postings?group=${group}`);
    assert.equal(posted.more, false);
    for (const { order, postings } of posted.orders) {
      expected.postings.push(...postings.map((it, index) => [order, index + 1, it.at_ms, it.kind, it.debit, it.credit, it.amount]));
    }
  }
  return expected;
}

const QUERIES = {
  orders: "SELECT id, event_id, status, amount FROM orders",
  tickets: `SELECT id, order_id, coalesce(seat_id, name) AS seat FROM tickets JOIN sections USING (event_id, section_no)
    LEFT JOIN seats USING (event_id, section_no, seat_no) WHERE is_valid`,
  seats: "SELECT seat_id FROM seats WHERE status = 'sold'",
  postings: "SELECT order_id, position, round(extract(epoch FROM posted_at) * 1000) AS at, kind, debit, credit, amount FROM postings",
};

function compare(found, what, rows, expected) {
  const [have, want] = [rows, expected].map((all) => new Set(all.map((row) => JSON.stringify(row))));
  const without = (one, other) => [...one].filter((row) => !other.has(row)).slice(0, 10);
  found.same(`${what} that differ`, without(have, want), without(want, have));
}

async function compareWithLedgersAndProvider(admins, provider) {
  let summary;
  await agree(async (found) => {
    const expected = await readLedgers(admins);
    for (const [table, query] of Object.entries(QUERIES)) compare(found, table, (await postgres.rows(query)).map(Object.values), expected[table]);
    const { payments } = await new Client([provider]).send(null, "GET", "/v1/ledger");
    const kept = totals(payments.map((it) => [it.order, it.captured_amount - it.refunded_amount - (it.disputed_amount ?? 0)]));
    const posted = await postgres.rows(`SELECT order_id, CASE debit WHEN 'provider' THEN amount ELSE -amount END AS amount
      FROM postings WHERE 'provider' IN (debit, credit)`);
    compare(found, "balances at the provider", Object.entries(totals(posted.map(Object.values))), Object.entries(kept));
    assert.ok(expected.orders.length > 0, "nothing was sold");
    summary = Object.entries(expected).map(([table, rows]) => `${rows.length} ${table}`).join(", ");
  });
  return summary;
}

let demo, exporter, duringSale;
try {
  await postgres.create();
  demo = startDemo();
  await demo.logs("its waiting room accepts joins");
  const { nodes, provider } = JSON.parse(readFileSync(join(dir, "report.json")));
  const hostOf = (url) => new URL(url).host;
  const exporters = new Exporters(program, postgres, nodes.map((node) => hostOf(node.admin)));
  [exporter, duringSale] = await killAtRandom(exporters, demo);
  await demo.logs("running until Ctrl-C");
  await exporters.agree(exporter);
  const summary = await compareWithLedgersAndProvider(exporters.admins, hostOf(provider.url));
  console.log(`After ${KILLS} kills, ${duringSale} of them during the sale, the tables equal the ledger and the provider's books: ${summary}.`);
} finally {
  demo?.child.kill("SIGINT");
  await Promise.all([demo?.closed, exporter?.end("SIGTERM"), postgres.remove()]);
}
rmSync(dir, { recursive: true });
