// Requests to a cluster whose nodes crash. A request without a final answer is repeated at the next node, with the same idempotency key.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { config } from "./browser.mjs";

/** Only a test that fails waits this long. */
const PATIENCE_MS = 120_000;
const ATTEMPT_MS = 30_000;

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

/** Returns null if the node does not answer. */
async function attempt(url, request) {
  try {
    const response = await fetch(url, { ...request, signal: AbortSignal.timeout(ATTEMPT_MS) });
    const text = await response.text();
    const isJson = response.headers.get("content-type")?.includes("json");
    return { status: response.status, body: isJson ? JSON.parse(text) : text };
  } catch (error) {
    if (error instanceof SyntaxError) throw error;
    return null;
  }
}

function isFinal(answer, path) {
  if (answer === null || [503, 504].includes(answer.status)) return false;
  if (answer.body.error === "ORDER_NOT_HELD_YET") return false;
  return !(path.endsWith("/pay") && answer.body.status === "processing");
}

/**
 * Sends a request with the token of `person`, and returns the body of the answer. Throws a `Refusal` if it is refused.
 * `refusals` lists those that the rules explain: a code, alone or with a field or a reason as in `FIELD_INVALID seats`. It can be a
 * function, which is called when the answer arrives.
 */
export async function send(person, method, path, body, refusals = []) {
  const headers = { "content-type": "application/json" };
  if (person) headers.authorization = `Bearer ${person.token}`;
  if (method === "POST") headers["idempotency-key"] = randomUUID();
  const request = { method, headers, body: JSON.stringify(body) };
  const described = `${method} ${path} ${request.body ?? ""}`;
  const [first, deadline] = [traffic.requests++, Date.now() + PATIENCE_MS];
  for (let repeated = 0; ; repeated += 1) {
    const answer = await attempt(config.nodes[(first + repeated) % config.nodes.length] + path, request);
    if (isFinal(answer, path)) {
      if (answer.status < 300) return answer.body;
      const { error: code, field, reason } = answer.body;
      const explained = typeof refusals === "function" ? refusals() : refusals;
      const exact = [code, field ?? reason].filter(Boolean).join(" ");
      const isExplained = explained.includes(code) || explained.includes(exact);
      if (!isExplained) unexplained.push(`${exact} for ${described}, repeated ${repeated} times: ${answer.status} ${answer.body.detail}`);
      throw new Refusal(code, repeated > 0 || reason === "refunded");
    }
    assert.ok(Date.now() < deadline, `${described} has no final answer: ${JSON.stringify(answer)}`);
    traffic.repetitions += 1;
    await sleep(Math.min(repeated * 20, 500));
  }
}

export const get = (person, path, refusals) => send(person, "GET", path, undefined, refusals);
export const post = (person, path, body, refusals) => send(person, "POST", path, body, refusals);

/** Repeats `read` until `isReached` accepts its result or the patience ends. Returns the last result, which the caller has to check. */
export async function poll(read, isReached) {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    const result = await read();
    if (isReached(result) || Date.now() > deadline) return result;
    await sleep(200);
  }
}

/** Like `Promise.all(items.map(read))`, with at most six calls at a time. */
export async function readAll(items, read) {
  const [results, entries] = [[], items.entries()];
  const work = async () => {
    for (const [index, item] of entries) results[index] = await read(item);
  };
  await Promise.all(Array.from({ length: 6 }, work));
  return results;
}
