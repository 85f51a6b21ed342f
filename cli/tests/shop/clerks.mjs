// Goal: after a season with random changes by six clerks and crashes of nodes, ledger, provider, tills, invoices and exports agree to the
// cent, and every seat has one holder.
//
// Method: clerks (`clerks-office.mjs`) and customers (`clerks-buyers.mjs`) work at the same time through the HTTP API of all nodes, which
// are killed in turn. `CLERK_CHANGES` is the least number of successful changes. `CLERK_SEED` decides each person's choices, but not the
// order in which their requests arrive.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { ask, config } from "./browser.mjs";
import { compareBooks, returnedBy } from "./clerks-audit.mjs";
import { readOrders, readPayments, readTakings } from "./clerks-books.mjs";
import { BUYER_ACTIONS, BUYER_KINDS } from "./clerks-buyers.mjs";
import { Refusal, get, poll, send, traffic, unexplained } from "./clerks-client.mjs";
import { catchUp, openHouse } from "./clerks-house.mjs";
import { OFFICE_ACTIONS, OFFICE_KINDS, closeTill, payOutDebts } from "./clerks-office.mjs";
import { Season, randomOf, sum } from "./clerks-season.mjs";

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
      if (!(error instanceof Refusal)) throw error;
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
    const node = (SEED + crash) % config.nodes.length;
    await ask({ kill_node: node });
    const before = season.changes;
    await until(() => season.changes >= before + CHANGES_PER_CRASH);
    await ask({ start_node: node });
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

/** Returns the differences in the books. */
async function playAndCompare() {
  console.log(`  CLERK_SEED=${SEED} CLERK_CHANGES=${CHANGES}`);
  const season = new Season(await openHouse(CHANGES));
  const start = performance.now();
  const refusals = await playSeason(season);
  const seconds = Math.round((performance.now() - start) / 1_000);
  console.log(`  ${season.changes} changes and ${CRASHES} crashes in ${seconds} s: ${listed(season.counts)}`);
  console.log(`  ${traffic.requests} requests, ${traffic.repetitions} repetitions; not done: ${listed(refusals)}`);
  await settle(season);
  return [...missingKinds(season).map((kind) => `never succeeded: ${kind}`), ...(await compareBooks(season))];
}

export const checks = {
  async "the books agree after random changes by six clerks and crashes of nodes"() {
    const differences = await playAndCompare().catch((error) => [error.stack]);
    const faults = [...unexplained, ...differences];
    assert.ok(faults.length === 0, [`${faults.length} faults`, ...faults.slice(0, FAULTS_SHOWN)].join("\n"));
    // This comes last, because a violation ends the test at once.
    await ask({ verify: true });
  },
};
