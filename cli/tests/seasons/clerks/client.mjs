// The cluster, and requests that the rules may refuse because another person was faster.

import assert from "node:assert/strict";
import { Cluster } from "../cluster.mjs";
import { Client } from "../http.mjs";

export const cluster = new Cluster(process.argv[2]);

/** Number of requests, and of attempts that had no final answer. */
export const traffic = { requests: 0, repetitions: 0 };

/** Refusals that the rules do not explain. They fail the test at its end, so that one run shows all of them, and the books too. */
export const unexplained = [];

/** A change was not made. `mayHaveHappened`: an earlier attempt of the request may have been applied. */
export class Refusal extends Error {
  constructor(code, mayHaveHappened = false) {
    super(code);
    this.mayHaveHappened = mayHaveHappened;
  }
}

/**
 * Sends a request with the token of `person`, and returns the body of the answer. Throws a `Refusal` if it is refused.
 * `refusals` lists those that the rules explain: a code, alone or with a field or a reason as in `FIELD_INVALID seats`. It can be a
 * function, which is called when the answer arrives.
 */
export async function send(person, method, path, body, refusals = []) {
  const nodes = cluster.nodes.map((node) => node.http);
  const answer = await new Client(nodes, traffic.requests++).ask(person, method, path, body);
  const described = `${method} ${path} ${JSON.stringify(body) ?? ""}`;
  assert.ok(answer?.isFinal, `${described} has no final answer: ${JSON.stringify(answer)}`);
  traffic.repetitions += answer.repetitions;
  if (answer.status < 300) return answer.body;
  const { error: code, field, reason, detail } = answer.body;
  const explained = typeof refusals === "function" ? refusals() : refusals;
  const exact = [code, field ?? reason].filter(Boolean).join(" ");
  const isExplained = explained.includes(code) || explained.includes(exact);
  if (!isExplained) unexplained.push(`${exact} for ${described}, repeated ${answer.repetitions} times: ${answer.status} ${detail}`);
  throw new Refusal(code, answer.repetitions > 0 || reason === "refunded");
}

export const get = (person, path, refusals) => send(person, "GET", path, undefined, refusals);
export const post = (person, path, body, refusals) => send(person, "POST", path, body, refusals);

/** Like `Promise.all(items.map(read))`, with at most six calls at a time. */
export async function readAll(items, read) {
  const [results, entries] = [[], items.entries()];
  const work = async () => {
    for (const [index, item] of entries) results[index] = await read(item);
  };
  await Promise.all(Array.from({ length: 6 }, work));
  return results;
}
