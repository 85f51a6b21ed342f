// A PostgreSQL server on loopback, with a database `tickets` that belongs to the user `exporter`.

import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, chmodSync, chownSync, closeSync, copyFileSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freeAddresses } from "../seasons/cluster.mjs";
import { poll } from "../seasons/http.mjs";

export const PASSWORD = "s3cret-of-the-database";
const run = promisify(execFile);

/** PostgreSQL refuses to run as root. */
const idOf = (kind) => Number(execFileSync("id", [kind, "nobody"]));
const OWNER = process.getuid() === 0 ? { uid: idOf("-u"), gid: idOf("-g") } : {};

export class Postgres {
  dir = mkdtempSync(join(tmpdir(), "usher-postgres-"));
  #data = join(this.dir, "data");
  #server;

  /** `programs`: the folder with `initdb`, `postgres` and `psql`. */
  constructor(programs) {
    this.program = (name) => join(programs, name);
  }

  get url() {
    return `postgres://exporter:${PASSWORD}@127.0.0.1:${this.port}/tickets`;
  }

  async create(settings = ["fsync = off"]) {
    this.port = (await freeAddresses(1))[0].split(":")[1];
    this.#own(this.dir);
    const options = ["--username=admin", "--encoding=UTF8", "--locale=C", "--auth=trust", "--no-sync"];
    await run(this.program("initdb"), [...options, this.#data], { ...OWNER, cwd: this.dir });
    this.#configure([`port = ${this.port}`, "listen_addresses = '127.0.0.1'", "unix_socket_directories = ''", ...settings]);
    this.#allow("host");
    await this.start();
    await this.run(`CREATE USER exporter PASSWORD '${PASSWORD}'`, "postgres");
    await this.run("CREATE DATABASE tickets OWNER exporter", "postgres");
  }

  /** After a kill, the server refuses to start until all of its earlier processes are gone. */
  async start() {
    const isReady = await poll(async () => {
      if (!this.#isRunning()) {
        const log = openSync(join(this.dir, "log"), "a");
        this.#server = spawn(this.program("postgres"), ["-D", this.#data], { ...OWNER, cwd: this.dir, stdio: ["ignore", log, log] });
        closeSync(log);
      }
      return this.run("SELECT 1", "postgres").then(() => true, () => false);
    }, Boolean);
    if (!isReady) throw new Error(`PostgreSQL does not start:\n${readFileSync(join(this.dir, "log"))}`);
  }

  /** Kills the server and its child processes, which have process groups of their own. */
  async kill() {
    const { pid } = this.#server;
    this.#server.kill("SIGSTOP");
    // The stopped server does not reap them, so their ids cannot be used again.
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean);
    for (const child of children) process.kill(Number(child), "SIGKILL");
    await this.#end("SIGKILL");
  }

  async remove() {
    await this.#end("SIGQUIT");
    rmSync(this.dir, { recursive: true, force: true });
  }

  /** Runs `use` with the URL of a PgBouncer in this mode. */
  async withPooler(program, mode, use) {
    const port = (await freeAddresses(1))[0].split(":")[1];
    writeFileSync(join(this.dir, "users"), `"exporter" "${PASSWORD}"\n`);
    const settings = ["listen_addr = 127.0.0.1", `listen_port = ${port}`, "unix_socket_dir =", "auth_type = trust", "auth_file = users", `pool_mode = ${mode}`];
    writeFileSync(join(this.dir, "pooler.ini"), ["[databases]", `tickets = host=127.0.0.1 port=${this.port}`, "[pgbouncer]", ...settings].join("\n"));
    const pooler = spawn(program, ["pooler.ini"], { ...OWNER, cwd: this.dir, stdio: "ignore" });
    const [url, ended] = [this.url.replace(`:${this.port}/`, `:${port}/`), once(pooler, "exit")];
    const query = async (text) => (await run(this.program("psql"), ["--no-psqlrc", "-Atc", text, url])).stdout.trim();
    try {
      await poll(() => query("SELECT 1").catch(() => false), Boolean);
      await use(url, query);
    } finally {
      pooler.kill("SIGKILL");
      await ended;
    }
  }

  /** Turns TLS on. With the `kind` "hostssl" the exporter can only connect with it, and with "hostnossl" only without. */
  async useTls(certificate, key, kind) {
    for (const [from, name] of [[certificate, "server.crt"], [key, "server.key"]]) {
      copyFileSync(from, join(this.#data, name));
      chmodSync(join(this.#data, name), 0o600);
      this.#own(join(this.#data, name));
    }
    this.#configure(["ssl = on"]);
    this.#allow(kind);
    await this.#end("SIGINT");
    await this.start();
  }

  /** Runs statements as the superuser, and returns the output. */
  async run(statements, database = "tickets") {
    const url = `postgres://admin@127.0.0.1:${this.port}/${database}?sslmode=disable`;
    const env = { PGOPTIONS: "-c search_path=usher -c default_transaction_read_only=off", PGCLIENTENCODING: "UTF8" };
    const words = ["--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--command", statements, url];
    return (await run(this.program("psql"), words, { env, maxBuffer: 2 ** 30 })).stdout;
  }

  /** The rows of a query, as objects. */
  async rows(query) {
    return JSON.parse(await this.run(`SELECT coalesce(json_agg(found), '[]') FROM (${query}) found`));
  }

  async value(query) {
    return Object.values((await this.rows(query))[0])[0];
  }

  #isRunning = () => this.#server?.exitCode === null && this.#server.signalCode === null;
  #configure = (lines) => appendFileSync(join(this.#data, "postgresql.conf"), `${lines.join("\n")}\n`);
  #own = (path) => OWNER.uid && chownSync(path, OWNER.uid, OWNER.gid);

  #allow(kind) {
    writeFileSync(join(this.#data, "pg_hba.conf"), `host all admin 127.0.0.1/32 trust\n${kind} all exporter 127.0.0.1/32 scram-sha-256\n`);
  }

  async #end(signal) {
    if (!this.#isRunning()) return;
    this.#server.kill(signal);
    await once(this.#server, "exit");
  }
}
