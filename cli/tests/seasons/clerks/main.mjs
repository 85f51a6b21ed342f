// Goal: after a season with random changes by six clerks and crashes of nodes, ledger, provider, tills, invoices and exports agree to the
// cent, and every seat has one holder.
//
// Method: clerks (`office.mjs`) and customers (`buyers.mjs`) work at the same time through the HTTP API of all nodes, which
// are killed in turn. `CLERK_CHANGES` is the least number of successful changes. `CLERK_SEED` decides each person's choices, but not the
// order in which their requests arrive.
//
//     CLERK_CHANGES=5000 node cli/tests/seasons/clerks/main.mjs target/debug/usher

import { setTimeout as sleep } from "node:timers/promises";
import { poll } from "../http.mjs";
import { sum } from "../model.mjs";
import { NoChoice, randomOf } from "../random.mjs";
import { compareBooks, returnedBy } from "./audit.mjs";
import { readOrders, readPayments, readTakings } from "./books.mjs";
import { BUYER_ACTIONS, BUYER_KINDS } from "./buyers.mjs";
import { Refusal, cluster, get, send, traffic, unexplained } from "./client.mjs";
import { catchUp, openHouse } from "./house.mjs";
import { OFFICE_ACTIONS, OFFICE_KINDS, closeTill, payOutDebts } from "./office.mjs";
import { Season } from "./season.mjs";

/** A whole season has 5,000, which take minutes in a debug build. */
const CHANGES = Number(process.env.CLERK_CHANGES ?? 1_000);
const SEED = Number(process.env.CLERK_SEED ?? 1);
const CRASHES = Math.max(3, Math.round(CHANGES / 800));
/** Changes that succeed while a node is down. */
const CHANGES_PER_CRASH = Math.ceil(CHANGES / CRASHES / 5);
/** A kind of change that has not succeeded by then fails the test. */
const CHANGES_MAX = 2 * CHANGES + 2_000;
const FAULTS_SHOWN = 200;

const missingKinds = (season) => [...OFFICE_KINDS, ...BUYER_KINDS].filter((kind) => !season.counts.has(kind));

/** Runs random actions as one of `people` until the season ends. */
async function work(season, run, people, actions, seed) {
  const random = randomOf(seed);
  const weighted = actions.flatMap(([action, weight]) => Array(weight).fill(action));
  while (!run.isOver) {
    try {
      await random.pick(weighted)({ season, person: random.pick(people), random });
    } catch (error) {
      if (!(error instanceof Refusal || error instanceof NoChoice)) throw error;
      run.isOver ||= unexplained.length >= FAULTS_SHOWN;
      run.refusals.set(error.message, (run.refusals.get(error.message) ?? 0) + 1);
    }
  }
}

async function cancelEvent({ manager, events }) {
  const event = events.at(-1);
  event.isCancelled = true;
  const cancel = () => send(manager, "PATCH", `/api/v1/events/${event.id}/sale`, { action: "cancel" }, ["VERSION_CONFLICT"]);
  for (;;) {
    try {
      return await cancel();
    } catch (error) {
      if (error.message !== "VERSION_CONFLICT") throw error;
    }
  }
}

/** Kills and starts the nodes in turn, cancels an event just before the last crash, and ends the season. */
async function disturb(season, run) {
  const until = async (isReached) => {
    while (!run.isOver && !isReached()) await sleep(10);
  };
  for (let crash = 1; crash <= CRASHES && !run.isOver; crash += 1) {
    await until(() => season.changes >= (0.85 * CHANGES * crash) / CRASHES);
    if (crash === CRASHES) await cancelEvent(season);
    const node = cluster.nodes[(SEED + crash) % cluster.nodes.length];
    await cluster.kill(node);
    const before = season.changes;
    await until(() => season.changes >= before + CHANGES_PER_CRASH);
    await cluster.startNode(node);
  }
  await until(() => season.changes >= (missingKinds(season).length === 0 ? CHANGES : CHANGES_MAX));
}

async function playSeason(season) {
  const run = { isOver: false, refusals: new Map() };
  const { clerks, customers } = season;
  // A customer has one order in the checkout at a time.
  const groups = [customers.slice(0, 3), customers.slice(3)];
  const tasks = [
    ...clerks.map((clerk, index) => work(season, run, [clerk], OFFICE_ACTIONS, SEED * 100 + index)),
    ...groups.map((group, index) => work(season, run, group, BUYER_ACTIONS, SEED * 100 + clerks.length + index)),
    disturb(season, run),
  ];
  const results = await Promise.allSettled(tasks.map((task) => task.finally(() => (run.isOver = true))));
  const failure = results.find((result) => result.status === "rejected");
  if (failure) throw failure.reason;
  return run.refusals;
}

/** Pays out debts, waits until all refunds have arrived, and closes the tills. What never arrives is a difference in the books. */
async function settle(season) {
  await catchUp(season.manager);
  for (const event of season.events) {
    const read = async () => {
      await payOutDebts(season.clerks[0]);
      return get(season.manager, `/api/v1/events/${event.id}/refunds`);
    };
    await poll(read, ({ paid, refunding, owed }) => refunding === 0 && !owed && (paid === 0 || !event.isCancelled));
  }
  const returned = sum(await readOrders(season), (order) => order.returned);
  await poll(async () => returnedBy(await readPayments(), await readTakings(season)), (arrived) => arrived >= returned);
  for (const person of season.clerks) await closeTill({ season, person });
  await catchUp(season.manager);
}

const listed = (counts) => [...counts].sort().map(([name, count]) => `${name} ${count}`).join(", ");

/** Returns the differences in the books, between the replicas, and from the provider. */
async function playAndCompare() {
  console.log(`  CLERK_SEED=${SEED} CLERK_CHANGES=${CHANGES}`);
  await cluster.start(3);
  const season = new Season(await openHouse(SEED, CHANGES));
  const start = performance.now();
  const refusals = await playSeason(season);
  const seconds = Math.round((performance.now() - start) / 1_000);
  console.log(`  ${season.changes} changes and ${CRASHES} crashes in ${seconds} s: ${listed(season.counts)}`);
  console.log(`  ${traffic.requests} requests, ${traffic.repetitions} repetitions; not done: ${listed(refusals)}`);
  await settle(season);
  const differences = [...missingKinds(season).map((kind) => `never succeeded: ${kind}`), ...(await compareBooks(season))];
  const admins = cluster.nodes.map((node) => node.admin);
  const { code, output, errors } = await cluster.run("verify", "--provider", cluster.provider, "--patience", "120", ...admins);
  return code === 0 ? differences : [...differences, `usher verify: ${output}${errors}`];
}

const differences = await playAndCompare().catch((error) => [error.stack]);
const faults = [...unexplained, ...differences];
await cluster.stop({ keepsFiles: faults.length > 0 });
if (faults.length > 0) {
  console.log([`${faults.length} faults; logs and data are in ${cluster.dir}`, ...faults.slice(0, FAULTS_SHOWN)].join("\n"));
  process.exitCode = 1;
}
