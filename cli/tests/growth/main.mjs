// @ts-check
// Benchmark: the time of routes, pages and commands with the usual amount of data, and with ten times as much.
//
//     node cli/tests/growth/main.mjs target/dist/usher /usr/lib/postgresql/15/bin [FACTOR]
//
// Method: for each size, one node is filled through its API, and gets each request three times. The first time shows
// the work that a cache hides afterwards. Forms are not sent, because they call the API's routes. A refusal ends
// the run. FACTOR multiplies both sizes. Below 0.3 the seats run out, and above 1.3 a house's limits are exceeded.

import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Postgres } from "../postgres/postgres.mjs";
import { Cluster, SHARDS, freeAddresses } from "../seasons/cluster.mjs";
import { attempt, poll } from "../seasons/http.mjs";
import { Client, routesOf } from "./client.mjs";

/** @typedef {Map<string, number[]>} Times Milliseconds of each round, by name. */

const SCALE = 10;
const GROWTH_MAX = 15;
const ROUNDS = 3;
/** Shorter times count as this one, because they are mostly noise. */
const NOISE_MS = 1;

const [program, postgresPrograms, factor = "1"] = process.argv.slice(2);
if (!postgresPrograms || !(Number(factor) > 0)) throw new Error("usage: main.mjs PROGRAM FOLDER_OF_POSTGRES [FACTOR]");
/** @type {import("./client.mjs").Requests & { fill: string[], timed: Record<string, string[]> }} */
const file = JSON.parse(readFileSync(join(import.meta.dirname, "requests.json"), "utf8"));

/**
 * Waits until emails and other background work have ended, so that the logs grow only by the entries of their clocks.
 * @param {string} admin
 */
async function settle(admin) {
  const entries = async () => {
    const metrics = await (await fetch(`http://${admin}/metrics`)).text();
    return metrics.matchAll(/^usher_raft_applied_index\S* (\d+)/gm).reduce((sum, [, index]) => sum + Number(index), 0);
  };
  const added = async () => {
    const before = await entries();
    await sleep(400);
    return (await entries()) - before;
  };
  const isIdle = (/** @type {number} */ count) => count <= SHARDS + 1;
  assert.ok(isIdle(await poll(added, isIdle)), "the node's background work does not end");
}

/** @param {Cluster} cluster @param {number} size @param {{ receiver: string, database: string }} values */
async function measure(cluster, size, values) {
  const [node] = cluster.nodes;
  const client = new Client(node.http, await routesOf(node.http), file, size);
  const began = new Date().toISOString();
  client.values = { ...values, began, today: began.slice(0, 10) };
  /** @type {Times} */
  const times = new Map();
  const time = async (/** @type {string} */ name, /** @type {() => Promise<unknown>} */ work) => {
    const began = performance.now();
    await work();
    times.set(name, [performance.now() - began]);
  };
  const command = (/** @type {string} */ name, /** @type {string[]} */ ...words) =>
    time(`usher ${name}`, () => cluster.succeed(...name.replace(/,.*/, "").split(" "), ...words));
  const stage = async (/** @type {string} */ stage) => {
    await settle(node.admin);
    for (const name of file.timed[stage]) {
      const rounds = [];
      while (rounds.length < (file.requests[name]?.once ? 1 : ROUNDS)) rounds.push(await client.run(name));
      times.set(name, rounds);
    }
  };
  // The pauses of `startNode` grow, and would distort the time.
  const start = (/** @type {string} */ name) => {
    let isStarting = true;
    const probe = async () => {
      while (isStarting && (await attempt(node.http, "GET", "/readyz"))?.status !== 200) await sleep(10);
    };
    return Promise.all([time(name, probe), cluster.startNode(node).finally(() => (isStarting = false))]);
  };

  for (const step of file.fill) times.set(`fill: ${step}`, [await client.run(step)]);
  for (const name of ["reads", "pages", "changes"]) await stage(name);

  await settle(node.admin);
  await command("verify", node.admin, "--provider", `http://${cluster.provider}`);
  for (const name of ["audit-log", "cluster check", "cluster scrub", "payments export", "payments reconcile"]) await command(name, ...cluster.admin);
  await command("debug bundle", "--out", join(cluster.dir, "bundle.tar.gz"), ...cluster.admin);
  await command("export postgres", "--once", "--url", values.database, "--schema", `size_${size}`.replace(".", "_"), ...cluster.admin);
  await cluster.kill(node);
  await command("verify, of a directory", ...globSync(join(cluster.dir, `*-${node.id}`)));
  await start("usher start");

  // The restore loses the draw of a ballot, and some payments.
  await client.run("phase_change closing");
  const closesAt = Date.parse(client.values.sent.closes_at);
  await time("usher backup create", () => cluster.backUp());
  await command("backup verify", join(cluster.dir, "backup"));
  await client.run("order_pay *10");
  await sleep(Math.max(0, closesAt - Date.now()));
  await time("usher backup restore", () => cluster.restoreFiles());
  await time("usher backup reconcile", async () => {
    // Its exit code is 1 whenever it finds losses.
    const { output, errors } = await cluster.run("backup", "reconcile", "--config", node.config);
    assert.match(output + errors, /payments of lost orders/);
  });
  await start("usher start, after a restore");
  await stage("restored");
  await command("verify-draw", `http://${node.http}/api/v1/events/${client.values.phase.phase_id}/queue/draw`);
  return times;
}

/** Prints the worst growth first. @param {Times} usual @param {Times} large */
function print(usual, large) {
  const rows = [...usual].map(([name, rounds]) => {
    const compare = (/** @type {(rounds: number[]) => number} */ pick) => {
      const [before, after] = [pick(rounds), pick(large.get(name) ?? [])];
      return [before, after, Math.max(after, NOISE_MS) / Math.max(before, NOISE_MS)];
    };
    const [first, best] = [compare((rounds) => rounds[0]), compare((rounds) => Math.min(...rounds))];
    return { name, cells: [...first, ...best], growth: Math.max(first[2], best[2]) };
  });
  const line = (/** @type {string[]} */ cells) => cells.map((cell) => cell.padStart(9)).join("");
  console.log(line(["first ms", "large", "growth", "best ms", "large", "growth"]));
  for (const { name, cells } of rows.toSorted((a, b) => b.growth - a.growth)) console.log(line(cells.map((cell) => cell.toFixed(1))), name);
  console.log(`${rows.filter((row) => row.growth > GROWTH_MAX).length} of ${rows.length} grow more than ${GROWTH_MAX} times.`);
}

Object.assign(process.env, {
  USHER_BEACON_URLS: "[]",
  USHER_CLIENTS__NETWORK_PER_SECOND: "1000000",
  USHER_WEBHOOKS__ALLOW: '["127.0.0.1/32"]',
  USHER_WEBHOOKS__ALLOW_HTTP: "true",
});
await using resources = new AsyncDisposableStack();
const postgres = resources.adopt(new Postgres(postgresPrograms), (postgres) => postgres.remove());
await postgres.create();
const [receiver] = await freeAddresses(1);
const webhooks = resources.use(createServer((_, response) => response.end()));
await once(webhooks.listen(Number(receiver.split(":")[1]), "127.0.0.1"), "listening");

const results = [];
for (const size of [Number(factor), Number(factor) * SCALE]) {
  const cluster = new Cluster(program);
  try {
    await cluster.start(1);
    results.push(await measure(cluster, size, { receiver: `http://${receiver}/`, database: postgres.url }));
  } finally {
    await cluster.stop({ keepsFiles: false });
  }
}
print(results[0], results[1]);
