// Runs `usher bench export` with a temporary PostgreSQL in its default configuration, for each number of orders.
//
//     node cli/tests/postgres/measure.mjs target/release/usher /usr/lib/postgresql/15/bin 100000 1000000

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { Postgres } from "./postgres.mjs";

const [program, programs, ...sizes] = process.argv.slice(2);
for (const orders of sizes) {
  const postgres = new Postgres(programs);
  try {
    await postgres.create([]);
    const bench = spawn(program, ["bench", "export", "--orders", orders, "--url", postgres.url], { stdio: "inherit" });
    assert.deepEqual(await once(bench, "exit"), [0, null]);
    const rows = await postgres.rows("SELECT (SELECT count(*) FROM bench.orders) AS orders, (SELECT count(*) FROM bench.tickets) AS tickets");
    assert.deepEqual(rows, [{ orders: Number(orders), tickets: 2 * orders }]);
    console.log(`The database has ${await postgres.value("SELECT pg_size_pretty(pg_database_size('tickets'))")}.`);
  } finally {
    await postgres.remove();
  }
}
