// Processes of `usher export postgres`, and the comparison of a followed schema with a fresh copy.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { poll } from "../seasons/http.mjs";
import { PASSWORD } from "./postgres.mjs";

const TABLES = ["events", "phases", "ticket_types", "days", "area_days", "sections", "seats", "orders", "order_items", "payments", "postings", "receipts", "tickets", "scans"];
const running = new Set();
process.on("exit", () => running.forEach((child) => child.kill("SIGKILL")));

class Exporter {
  log = "";
  #seen = 0;

  constructor(program, words, url, variables) {
    const env = { ...process.env, ...variables, USHER_POSTGRES_URL: url, RUST_LOG: "info" };
    this.child = spawn(program, ["export", "postgres", ...words], { env, stdio: ["ignore", "ignore", "pipe"] });
    this.child.stderr.setEncoding("utf8").on("data", (text) => (this.log += text));
    running.add(this.child);
    this.closed = once(this.child, "close").finally(() => running.delete(this.child));
  }

  /** Waits for a text that was logged after the one that was last waited for. */
  async logs(text) {
    const at = await poll(() => this.log.indexOf(text, this.#seen), (at) => at >= 0 || !running.has(this.child));
    assert.ok(at >= 0, `"${text}" is not in the log:\n${this.log}`);
    this.#seen = at + text.length;
  }

  /** Returns the exit code. */
  async end(signal) {
    if (signal) this.child.kill(signal);
    const [code] = await this.closed;
    assert.ok(!this.log.includes(PASSWORD), `the password is in the log:\n${this.log}`);
    return code;
  }
}

/** The exporters of one cluster. */
export class Exporters {
  constructor(program, postgres, admins) {
    Object.assign(this, { program, postgres, admins });
  }

  start(words = [], url = this.postgres.url, variables = {}) {
    return new Exporter(this.program, ["--admin", this.admins.join(","), ...words], url, variables);
  }

  /** Runs with `--once`, and checks the exit code and a text of the log. */
  async once(words = [], { code = 0, text = "", url, variables } = {}) {
    const exporter = this.start(["--once", ...words], url, variables);
    assert.equal(await exporter.end(), code, exporter.log);
    assert.ok(exporter.log.includes(text), `"${text}" is not in the log:\n${exporter.log}`);
  }

  /** The rows that only one of the schema `usher` and a fresh copy has. */
  async differences() {
    await this.postgres.run("DROP SCHEMA IF EXISTS fresh CASCADE");
    await this.once(["--schema", "fresh"]);
    const only = (table, one, other) =>
      `SELECT 'only in ${one}.${table}: ' || found::text AS line FROM (TABLE ${one}.${table} EXCEPT TABLE ${other}.${table}) found`;
    const queries = TABLES.flatMap((table) => [only(table, "usher", "fresh"), only(table, "fresh", "usher")]);
    return (await this.postgres.rows(`${queries.join(" UNION ALL ")} LIMIT 20`)).map(({ line }) => line);
  }

  /** Waits until `exporter` has made the schema `usher` equal to a fresh copy. */
  async agree(exporter) {
    await poll(() => this.postgres.value("SELECT cursor FROM export_state").catch(() => null), (cursor) => cursor || !running.has(exporter.child));
    const lines = await poll(() => this.differences(), (lines) => lines.length === 0 || !running.has(exporter.child));
    assert.deepEqual(lines, [], `${lines.join("\n")}\n${exporter.log}`);
  }
}
