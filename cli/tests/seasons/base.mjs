// The parts of a season that need no model: the people of its house, their requests, random steps, and the report of failures.

import { totals } from "./differences.mjs";
import { Client } from "./http.mjs";
import { NoChoice, randomOf } from "./random.mjs";

/** A subclass has the method `check`, which gets the result of each step. */
export class BaseSeason {
  manager;
  clerks = [];
  customers = [];
  events = [];
  /** What the house has received at its bank. */
  bankLines = [];
  /** A line for each step. */
  log = [];
  /** How often each kind of step has happened. */
  counts = new Map();
  /** The first error, which ends the season. */
  failure;

  constructor(seed, cluster, offersTransfer) {
    this.seed = seed;
    this.random = randomOf(seed);
    this.client = new Client(cluster.nodes.map((node) => node.http), seed);
    this.offersTransfer = offersTransfer;
  }

  get = (person, path) => this.client.send(person, "GET", `/api/v1${path}`);
  post = (person, path, body) => this.client.send(person, "POST", `/api/v1${path}`, body);
  patch = (person, path, body) => this.client.send(person, "PATCH", `/api/v1${path}`, body);
  readOrder = (order) => this.get(this.manager, `/orders/${order.id}?consistency=linearizable`);

  customer = (name) => this.customers.find((customer) => customer.name === name);
  pickEvent = (isWanted = () => true) => this.random.pick(this.events.filter((event) => !event.isCancelled && isWanted(event)));

  /** Adds to the line of the present step. */
  note(id, text) {
    this.log.push(`${this.log.pop()} [${id.slice(-6)} ${text}]`);
  }

  count(kind) {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  /** Runs `work` unless the season has failed, and keeps its error. */
  async guard(work) {
    try {
      if (!this.failure) await work();
    } catch (error) {
      this.failure = error;
    }
  }

  /** Makes one of `steps`. Each gets the season, and returns what it has changed. */
  async step(steps) {
    for (;;) {
      const step = this.random.pick(steps);
      this.log.push(step.name);
      try {
        await this.check(await step(this));
        return this.count(step.name);
      } catch (error) {
        if (!(error instanceof NoChoice)) throw error;
        this.log.pop();
      }
    }
  }
}

/** The choices of `step`, from pairs of a step and its weight. */
export const weighted = (weights) => weights.flatMap(([step, weight]) => Array(weight).fill(step));
export const times = (count, steps) => Array(count).fill(steps);
export const forAll = (seasons, work) => Promise.all(seasons.map((season) => season.guard(() => work(season))));

/** `command` runs one season of this kind, without the seed. */
export function printFailures(seasons, command) {
  for (const { seed, log, failure } of seasons.filter((season) => season.failure)) {
    console.log(`\nSeason ${seed}:\n${log.map((line, index) => `  ${index + 1}. ${line}`).join("\n")}\n${failure.stack}`);
    console.log(`Repeat it with: ${command} --seed ${seed}\n`);
  }
}

/** Prints how often each step has happened and which seasons have failed, and sets the exit code. */
export function printResult(seasons, success) {
  const counts = Object.entries(totals(seasons.flatMap((season) => [...season.counts]))).sort();
  console.log(counts.map(([kind, count]) => `${kind}: ${count}`).join(", "));
  const failed = seasons.filter((season) => season.failure).map((season) => season.seed);
  console.log(`${seasons.length - failed.length} of ${seasons.length} seasons ${success}. Failed seeds: ${failed.join(" ") || "none"}`);
  process.exitCode = failed.length > 0 ? 1 : 0;
}
