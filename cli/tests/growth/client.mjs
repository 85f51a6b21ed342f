// @ts-check
// Client for the requests of `requests.json`.
//
// A request has the name of its route, or the path of its page. A word after the name makes a variant. In its texts,
// `{order.ticket_ids.0}` is a part of the answer that was kept as `order`, `{sent}` is the latest body, `{serial}` is
// unique, and `{in60}` is the time in 60 seconds. `{"times": 4}` is 4 at the usual size. With a field `of`, it stands
// for as many items of a list, which `{line}` counts.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * @typedef {object} Entry
 * @property {string[]} [ids] Parameters of the path, in place of the first defaults.
 * @property {string} [query]
 * @property {unknown} [body] JSON, or the lines of a file.
 * @property {string} [as] The kept answer whose token is sent. By default `organizer`, or `buyer` for the shop's pages.
 * @property {string[]} [after] Steps that precede it, and are not timed.
 * @property {string} [keep] The name under which the fields of its answer's first line are kept.
 * @property {string} [until] It is repeated until the answer matches this pattern. The match is kept as `match`.
 * @property {boolean} [once] Whether it is timed in one round only.
 * @property {boolean} [parallel] Whether the repetitions of a step can be sent at once.
 * @property {boolean} [stream] Whether it opens an event stream, and ends with the first data.
 *
 * @typedef {Record<string, any>} Values
 * @typedef {{ method: string, path: string }} Route
 * @typedef {{ defaults: Record<string, string>, requests: Record<string, Entry> }} Requests
 */

const PATIENCE_MS = 120_000;
const CONCURRENCY = 16;

export class Client {
  /** @type {Values} */
  values = {};
  #serial = 0;

  /**
   * @param {string} address @param {Map<string, Route>} routes @param {Requests} file
   * @param {number} size 1 is the usual size.
   */
  constructor(address, routes, file, size) {
    this.address = address;
    this.routes = routes;
    this.file = file;
    this.size = size;
  }

  /**
   * Sends a request after its steps, and returns its time in milliseconds. The step `NAME *40` sends it 40 times at the
   * usual size, and `.index.` in a placeholder is the number of the repetition.
   * @param {string} step @param {Values} values
   * @returns {Promise<number>}
   */
  async run(step, values = this.values) {
    const [name, times] = step.split(" *");
    if (times) return this.#runMany(name, Number(times), values);
    const entry = this.file.requests[name] ?? {};
    for (const earlier of entry.after ?? []) await this.run(earlier, values);
    const [key, began] = [randomUUID(), performance.now()];
    for (;;) {
      const { answer, ended } = await this.#send(name, entry, values, key);
      if (entry.keep) values[entry.keep] = { ...values[entry.keep], ...JSON.parse(answer.split("\n", 1)[0]) };
      if (!entry.until) return ended - began;
      values.match = answer.match(this.expand(entry.until, values));
      if (values.match) return ended - began;
      assert.ok(ended - began < PATIENCE_MS, `${name} does not match ${entry.until}: ${answer.slice(0, 500)}`);
      await sleep((ended - began) / 10);
    }
  }

  /**
   * Replaces placeholders and repetitions.
   * @param {any} template @param {Values} values
   * @returns {any}
   */
  expand(template, values = this.values) {
    if (Array.isArray(template)) {
      const repeat = (/** @type {any} */ { times, of }) => this.#count(times).map((at) => this.expand(of, { ...values, line: at + 1 }));
      return template.flatMap((item) => (item?.of ? repeat(item) : [this.expand(item, values)]));
    }
    if (template?.times) return this.#count(template.times).length;
    if (template instanceof Object) return Object.fromEntries(Object.entries(template).map(([key, item]) => [key, this.expand(item, values)]));
    if (typeof template !== "string") return template;
    const find = (/** @type {string} */ path) => {
      if (/^in\d+$/.test(path)) return new Date(Date.now() + Number(path.slice(2)) * 1_000).toISOString();
      const keys = path.replace(".index.", `.${values.index}.`).split(".");
      return keys.reduce((value, key) => value?.[key], values) ?? assert.fail(`no answer has ${path}`);
    };
    // A placeholder that stands alone keeps its type.
    if (/^\{[\w.]+\}$/.test(template)) return find(template.slice(1, -1));
    return template.replaceAll(/\{([\w.]+)\}/g, (_, path) => String(find(path)));
  }

  /** @param {number} usual */
  #count(usual) {
    return [...Array(Math.ceil(usual * this.size)).keys()];
  }

  /** Keeps the answers of the last repetition. @param {string} name @param {number} times @param {Values} values */
  async #runMany(name, times, values) {
    const began = performance.now();
    const all = this.#count(times).map((index) => ({ ...values, index }));
    const waiting = all.values();
    const work = async () => {
      for (const own of waiting) await this.run(name, own);
    };
    await Promise.all(Array.from({ length: this.file.requests[name]?.parallel ? CONCURRENCY : 1 }, work));
    Object.assign(values, all.at(-1));
    return performance.now() - began;
  }

  /** @param {string} name @param {Entry} entry @param {Values} values @param {string} key For idempotency. */
  async #send(name, entry, values, key) {
    const [target] = name.split(" ");
    const route = target.startsWith("/") ? { method: "GET", path: target } : (this.routes.get(target) ?? assert.fail(`no route ${target}`));
    const ids = [...(entry.ids ?? [])];
    const template = route.path.replaceAll(/([\w-]+)\/\{\w+\}/g, (_, kind) => `${kind}/${ids.shift() ?? this.file.defaults[kind]}`);
    values.serial = String((this.#serial += 1)).padStart(12, "0");
    const [path, body] = this.expand([entry.query ? `${template}?${entry.query}` : template, entry.body], values);
    if (body) values.sent = body;
    const sender = values[entry.as ?? (/^\/(?!organizer)/.test(target) ? "buyer" : "organizer")];
    const token = sender?.queue_token ?? sender?.token;
    const headers = {
      ...(token && { authorization: `Bearer ${token}`, cookie: `usher_session=${token}; usher_organizer=${token}` }),
      ...(route.method === "POST" && { "idempotency-key": key }),
      ...(body && { "content-type": Array.isArray(body) ? "text/csv" : "application/json" }),
      ...(entry.stream && { accept: "text/event-stream" }),
    };
    const open = async (/** @type {string} */ path) => {
      const options = { method: route.method, headers, signal: AbortSignal.timeout(PATIENCE_MS) };
      const sent = request(`http://${this.address}${path}`, options).end(Array.isArray(body) ? body.join("\n") : JSON.stringify(body));
      return (await once(sent, "response"))[0];
    };
    let response = await open(path);
    // Some pages first add an idempotency key to their address. Any other redirection is a refusal.
    if (response.headers.location?.startsWith(`${path}?key=`)) response = await open(response.resume().headers.location);
    const answer = entry.stream ? String(await once(response, "data")) : await text(response);
    const ended = performance.now();
    if (entry.stream) response.destroy();
    assert.ok(response.statusCode < 300, `${name}: ${response.statusCode} ${response.headers.location ?? answer.slice(0, 500)}`);
    return { answer, ended };
  }
}

/** The routes of a running program, by name. @param {string} address */
export async function routesOf(address) {
  const { paths } = /** @type {{ paths: Record<string, Record<string, { operationId: string }>> }} */ (
    await (await fetch(`http://${address}/openapi.json`)).json()
  );
  /** @type {Map<string, Route>} */
  const routes = new Map();
  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, { operationId }] of Object.entries(operations)) routes.set(operationId, { method: method.toUpperCase(), path });
  }
  return routes;
}
