// Runs random seasons, and compares every report about money with `model.mjs`.
//
//     SEASONS=300 SEASONS_SEED=1 node cli/tests/seasons/main.mjs target/debug/usher /usr/lib/postgresql/15/bin
//
// A seed decides a season's steps, its ways to pay, and whether its cluster has killed nodes or a restore. Several seasons share a cluster, each with a house
// of its own. `SEASONS_PATIENCE_S` is how long a difference has to last. Without the folder of PostgreSQL's programs, the export is not checked.
//
// A season is 80 random steps of one house: sales, returns, moves, exchanges, resale, refunds, payouts, chargebacks and
// a cancellation. One season in six has killed nodes, and another has a backup and a restore. Three in four have bank
// transfers, statements and payout files. Three in five pay at one of two accounts, of which one takes over for a
// while. `cargo xtask test --long` runs one season with killed nodes and one with a restore.
//
// At the end, `usher verify` must find nothing, and `usher payments reconcile` must name exactly the payments that the
// test has changed without a webhook. An exporter follows each season: its tables must equal a fresh copy, and the
// manual's queries must give the model's balances and the statement's tax. A failure prints the seed, the steps and the
// differences, and keeps the nodes' logs and data.

import { setTimeout as sleep } from "node:timers/promises";
import { Exporters } from "../postgres/exporter.mjs";
import { Postgres } from "../postgres/postgres.mjs";
import { Outage, firstAccountOf, houseOf } from "./accounts.mjs";
import { changeRate, exceedDay } from "./areas.mjs";
import { importStatement, orderByTransfer, payOutByFile } from "./bank.mjs";
import { forAll, printFailures, printResult, times, weighted } from "./base.mjs";
import { Cluster } from "./cluster.mjs";
import { checkCommands } from "./commands.mjs";
import { agree } from "./differences.mjs";
import { cancelEvent, changeTerms, postpone } from "./events.mjs";
import { bookGroup } from "./groups.mjs";
import { addressInvoice, listForResale, returnTicket, transfer } from "./holders.mjs";
import { openHouse } from "./house.mjs";
import { closeTill, exchange, move, payOutCredit, payOutDebts, refundAmount, refundTickets, splitPaidOrder, withdrawCredit } from "./office.mjs";
import { bounce, chargeBack, expirePayment, refundInDashboard, winDispute } from "./provider.mjs";
import { checkRecord } from "./record.mjs";
import { checkHouse } from "./reports.mjs";
import { backUpAndRestore } from "./restore.mjs";
import { exchangeChangesNoBalance, pathsCostTheSame, typeChangeBuysNoListing } from "./rules.mjs";
import { buyOnline, buyResold, sellAtCounter, splitReservation } from "./sales.mjs";
import { Season } from "./season.mjs";
import { requireVariety, settleArchived } from "./settlement.mjs";

/** By default, one season has killed nodes and one has a restore. */
const COUNT = Number(process.env.SEASONS ?? 2);
const FIRST_SEED = Number(process.env.SEASONS_SEED ?? 2);
const SEASONS_PER_CLUSTER = 15;
/** By seed, so the first three seasons have one of each. */
const FAULTS = ["none", "kills", "restore", "none", "none", "none"];
/** A node is killed or started whenever each season has made about this many steps. */
const STEPS_PER_KILL = 8;

const WEIGHTS = [
  [buyOnline, 10], [sellAtCounter, 5], [splitReservation, 2], [buyResold, 5], [bookGroup, 3],
  [returnTicket, 11], [listForResale, 4], [transfer, 2], [addressInvoice, 2],
  [refundTickets, 6], [refundAmount, 4], [payOutCredit, 2], [withdrawCredit, 2], [move, 10], [splitPaidOrder, 1], [payOutDebts, 4], [closeTill, 2],
  [refundInDashboard, 6], [chargeBack, 3], [winDispute, 3], [bounce, 2], [expirePayment, 2],
  [exchange, 8], [postpone, 1], [changeTerms, 1], [changeRate, 2], [exceedDay, 2],
  [orderByTransfer, 5], [importStatement, 7], [payOutByFile, 4],
];
const ANY = weighted(WEIGHTS);
/** The choices for each step: before, during and after the outage of a provider, and after the time of a restore. */
const PARTS = [times(8, ANY), times(15, ANY), times(19, ANY), [...times(20, ANY), [cancelEvent], ...times(14, ANY)]];

/** Kills and starts the nodes in turn until `work` ends. */
async function withKills(cluster, seasons, work) {
  let isOver = false;
  const progress = async () => {
    const steps = () => seasons.reduce((count, season) => count + season.log.length, 0);
    const goal = steps() + STEPS_PER_KILL * seasons.length;
    while (!isOver && steps() < goal) await sleep(50);
    return !isOver;
  };
  const kill = async () => {
    for (let round = 0; await progress(); round += 1) {
      const node = cluster.nodes[round % cluster.nodes.length];
      await cluster.kill(node);
      seasons[0].count("killed node");
      await progress();
      await cluster.startNode(node);
    }
  };
  await Promise.all([kill(), work().finally(() => (isOver = true))]);
}

async function play(cluster, seasons, fault, checkExport) {
  const part = (index, then) => forAll(seasons, async (season) => {
    for (const steps of PARTS[index]) await season.step(steps);
    await then?.(season);
  });
  const outage = new Outage(cluster, seasons);
  const all = async () => {
    await part(0, (season) => outage.begin(season));
    await part(1, (season) => outage.buyAtOtherAccount(season));
    cluster.unansweredOrder = undefined;
    await part(2, (season) => outage.end(season));
    if (fault === "restore") await backUpAndRestore(cluster, seasons);
    await part(3);
  };
  await forAll(seasons, openHouse);
  await (fault === "kills" ? withKills(cluster, seasons, all) : all());
  await forAll(seasons, (season) => agree((found) => checkHouse(found, season)));
  // The books of a season that has failed are not known.
  if (seasons.some((season) => season.failure)) return;
  await checkExport();
  for (const rule of [pathsCostTheSame, typeChangeBuysNoListing, exchangeChangesNoBalance]) await forAll(seasons, rule);
  await checkCommands(cluster, seasons);
  await forAll(seasons, settleArchived);
}

/** Returns the seasons. An error of the whole cluster is the failure of each. */
async function runCluster(seeds, fault) {
  const cluster = new Cluster(process.argv[2]);
  const seasons = [];
  const postgres = process.argv[3] && new Postgres(process.argv[3]);
  let hasFailed = true;
  let exporter;
  try {
    const houses = seeds.some(firstAccountOf) ? seeds.filter((seed) => firstAccountOf(seed) === "second").map(houseOf) : undefined;
    await Promise.all([cluster.start(fault === "kills" ? 3 : 1, houses), postgres?.create()]);
    const exporters = new Exporters(cluster.program, postgres, cluster.nodes.map((node) => node.admin));
    exporter = postgres && exporters.start();
    const checkExport = () => exporter && checkRecord(exporters, exporter, seasons);
    seasons.push(...seeds.map((seed) => new Season(seed, cluster, { firstAccount: firstAccountOf(seed), offersTransfer: seed % 4 !== 0 })));
    await play(cluster, seasons, fault, checkExport).catch((error) => seasons.forEach((season) => (season.failure ??= error)));
    hasFailed = seasons.some((season) => season.failure);
  } finally {
    await exporter?.end("SIGKILL");
    await Promise.all([cluster.stop({ keepsFiles: hasFailed }), postgres?.remove()]);
    console.log(`seeds ${seeds.join(" ")}, faults: ${fault}: ${hasFailed ? `FAILED, logs and data are in ${cluster.dir}` : "ok"}`);
  }
  printFailures(seasons, "cargo xtask seasons 1");
  return seasons;
}

const seeds = Array.from({ length: COUNT }, (_, index) => FIRST_SEED + index);
const seasons = [];
for (const fault of new Set(FAULTS)) {
  const own = seeds.filter((seed) => FAULTS.at((seed - 1) % FAULTS.length) === fault);
  while (own.length > 0) seasons.push(...(await runCluster(own.splice(0, SEASONS_PER_CLUSTER), fault)));
}
printResult(seasons, "agree with the model");
if (!process.env.SEASONS && !process.env.SEASONS_SEED && !process.exitCode) requireVariety(seasons);
