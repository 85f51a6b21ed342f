// Node processes and a sandbox provider on loopback. Webhooks pass through a relay, which can lose them.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { attempt, poll } from "./http.mjs";

const SHARDS = 3;
const SECRET = "whsec_seasons";
/** Below the ports of outgoing connections, which could otherwise take that of a stopped node. */
const PORTS = { first: 10_000, count: 10_000 };

async function listen(server) {
  for (;;) {
    const port = PORTS.first + Math.floor(Math.random() * PORTS.count);
    try {
      await once(server.listen(port, "127.0.0.1"), "listening");
      return `127.0.0.1:${port}`;
    } catch (error) {
      if (error.code !== "EADDRINUSE") throw error;
    }
  }
}

export async function freeAddresses(count) {
  const servers = Array.from({ length: count }, () => createServer());
  const addresses = await Promise.all(servers.map(listen));
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return addresses;
}

export class Cluster {
  dir = mkdtempSync(join(tmpdir(), "usher-seasons-"));
  nodes = [];
  losesWebhooks = false;
  #lineage = randomUUID();
  #running = new Map();
  /** It keeps idle connections, because the provider pauses after each one that it finds closed. */
  #relay = createServer({ keepAliveTimeout: 0 }, (request, response) => this.#forward(request, response));
  #forwarded = 0;

  constructor(program) {
    this.program = program;
  }

  async start(size) {
    const webhook = `http://${await listen(this.#relay)}/webhooks/payments/sandbox`;
    const [provider, ...addresses] = await freeAddresses(1 + 3 * size);
    this.provider = provider;
    for (let id = 1; id <= size; id += 1) {
      const [http, admin, peer] = addresses.splice(0, 3);
      this.nodes.push({ id, http, admin, peer, config: join(this.dir, `node-${id}.toml`) });
    }
    this.#spawn("provider", ["sandbox-provider", "--listen", provider, "--secret", SECRET, "--webhook", webhook]);
    this.#configure(this.#lineage);
    await this.#startNodes("/livez");
    await this.succeed("init", ...this.admin);
    await Promise.all(this.nodes.map((node) => this.#await(node, "/readyz")));
  }

  /** The arguments that direct a command to this cluster. */
  get admin() {
    return ["--admin", this.nodes[0].admin];
  }

  /** Runs a command, and returns its exit code and its output. */
  run(...words) {
    return new Promise((resolve) => {
      const done = (error, output, errors) => resolve({ code: error ? error.code : 0, output, errors });
      execFile(this.program, words, { maxBuffer: 2 ** 28 }, done);
    });
  }

  async succeed(...words) {
    const { code, output, errors } = await this.run(...words);
    assert.equal(code, 0, `usher ${words.join(" ")}\n${output}${errors}`);
    return output;
  }

  kill(node) {
    return this.#end(`node-${node.id}`);
  }

  async startNode(node, path = "/readyz") {
    this.#spawn(`node-${node.id}`, ["start", "--config", node.config]);
    await this.#await(node, path);
  }

  backUp() {
    return this.succeed("backup", "create", "--to", join(this.dir, "backup"), ...this.admin);
  }

  /** Replaces the cluster with its backup, as `docs/operators/restore.md` describes. */
  async restore() {
    await Promise.all(this.nodes.map((node) => this.kill(node)));
    this.#configure(randomUUID());
    const configs = this.nodes.map((node) => node.config);
    await this.succeed("backup", "restore", "--from", join(this.dir, "backup"), "--erased", "none", "--config", ...configs);
    // The second run must return nothing more. Payments for review make the exit code 1.
    for (let run = 0; run < 2; run += 1) {
      const { code, output, errors } = await this.run("backup", "reconcile", "--config", configs[0], "--apply");
      assert.ok([0, 1].includes(code), output + errors);
      writeFileSync(join(this.dir, `reconcile-${run}.log`), output + errors);
    }
    await this.#startNodes("/readyz");
  }

  async stop({ keepsFiles }) {
    await Promise.all([...this.#running.keys()].map((name) => this.#end(name)));
    this.#relay.close();
    if (!keepsFiles) rmSync(this.dir, { recursive: true });
  }

  #configure(cluster) {
    const peers = this.nodes.map(({ id, peer }) => `{ id = ${id}, addr = "${peer}" }`);
    for (const { id, http, admin, peer, config } of this.nodes) {
      const settings = { cluster_id: cluster, node_id: id, data_dir: join(this.dir, `${cluster}-${id}`), http, admin, peer };
      Object.assign(settings, { shards: SHARDS, dev: true, challenge: "off" }, cluster !== this.#lineage && { lineage: this.#lineage });
      const lines = [
        ...Object.entries(settings).map(([name, value]) => `${name} = ${JSON.stringify(value)}`),
        `peers = [${peers.join(", ")}]`,
        `payments = { gateway = "sandbox", url = "http://${this.provider}", webhook_secret = "${SECRET}" }`,
        "clients = { person_per_second = 1000000, program_per_second = 1000000 }",
      ];
      writeFileSync(config, lines.join("\n"));
    }
  }

  #startNodes(path) {
    return Promise.all(this.nodes.map((node) => this.startNode(node, path)));
  }

  async #await(node, path) {
    const answer = await poll(() => attempt(node.http, "GET", path), (answer) => answer?.status === 200);
    assert.equal(answer?.status, 200, `${path} of node ${node.id}`);
  }

  #spawn(name, words) {
    const log = openSync(join(this.dir, `${name}.log`), "a");
    const child = spawn(this.program, words, { stdio: ["ignore", log, log] });
    closeSync(log);
    this.#running.set(name, { child, ended: once(child, "exit") });
  }

  async #end(name) {
    const { child, ended } = this.#running.get(name);
    this.#running.delete(name);
    child.kill("SIGKILL");
    await ended;
  }

  async #forward(request, response) {
    const node = this.nodes[this.#forwarded++ % this.nodes.length];
    const body = await buffer(request);
    const answer = this.losesWebhooks ? { status: 200 } : await attempt(node.http, "POST", request.url, request.headers, body);
    response.writeHead(answer?.status ?? 502).end();
  }
}
