// Node processes and sandbox providers on loopback. Webhooks pass through a relay, which can lose them. With two accounts, the nodes' calls
// pass through proxies, which can drop those about one order.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request as send } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { attempt, poll } from "./http.mjs";

export const SHARDS = 3;
const SECRET = "whsec_seasons";
/** Below the ports of outgoing connections, which could otherwise take that of a stopped node. */
const PORTS = { first: 10_000, count: 10_000 };

/** The UDP port with the same number reserves a port until this process ends, also while its server is not listening. */
async function listen(server) {
  for (;;) {
    const port = PORTS.first + Math.floor(Math.random() * PORTS.count);
    const reservation = createSocket("udp4").unref();
    try {
      await once(reservation.bind(port, "127.0.0.1"), "listening");
      await once(server.listen(port, "127.0.0.1"), "listening");
      return `127.0.0.1:${port}`;
    } catch (error) {
      reservation.close();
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
  /** Addresses by account. */
  providers = {};
  losesWebhooks = false;
  unansweredOrder;
  #proxies = [];
  #payments;
  #lineage = randomUUID();
  #running = new Map();
  /** It keeps idle connections, because the provider pauses after each one that it finds closed. */
  #relay = createServer({ keepAliveTimeout: 0 }, (request, response) => this.#forward(request, response));
  #forwarded = 0;

  constructor(program) {
    this.program = program;
  }

  /** With `houses`, a second account is the first one of these, and each account takes over from the other. */
  async start(size, houses) {
    const relay = await listen(this.#relay);
    const addresses = await freeAddresses(2 + 3 * size);
    const settings = {};
    for (const account of houses ? ["default", "second"] : ["default"]) {
      const address = (this.providers[account] = addresses.pop());
      const webhook = `http://${relay}/webhooks/payments/${account === "default" ? "sandbox" : account}`;
      this.#spawn(`provider-${account}`, ["sandbox-provider", "--listen", address, "--secret", SECRET, "--webhook", webhook]);
      settings[account] = `gateway = "sandbox", url = "http://${houses ? await this.#startProxy(address) : address}"`;
    }
    this.provider = this.providers.default;
    this.#payments = `${settings.default}, webhook_secret = "${SECRET}"`;
    if (houses) {
      const file = join(this.dir, "webhook-secret");
      writeFileSync(file, SECRET);
      const second = `name = "second", ${settings.second}, webhook_secret_file = "${file}", houses = ${JSON.stringify(houses)}, fallback = "default"`;
      this.#payments += `, fallback = "second", accounts = [{ ${second} }]`;
    }
    await this.#found(size, addresses);
  }

  /** Starts one node whose only account is at a stand-in of Adyen. `keys` are those of the merchant account. */
  async startWithAdyen(address, merchantAccount, keys) {
    const file = (name) => {
      writeFileSync(join(this.dir, name), keys[name], { mode: 0o600 });
      return join(this.dir, name);
    };
    const url = `http://${address}`;
    const settings = { gateway: "adyen", url, report_url: url, merchant_account: merchantAccount, methods: ["scheme", "ideal"], report_delay_hours: 0 };
    Object.assign(settings, { secret_key_file: file("api_key"), webhook_secret_file: file("hmac_key") });
    this.#payments = Object.entries(settings).map(([name, value]) => `${name} = ${JSON.stringify(value)}`).join(", ");
    await this.#found(1, await freeAddresses(3));
  }

  /** Starts and initializes the nodes. Each takes three of `addresses`. */
  async #found(size, addresses) {
    for (let id = 1; id <= size; id += 1) {
      const [http, admin, peer] = addresses.splice(0, 3);
      this.nodes.push({ id, http, admin, peer, config: join(this.dir, `node-${id}.toml`) });
    }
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
    await this.restoreFiles();
    await this.succeed("backup", "reconcile", "--config", this.nodes[0].config, "--apply");
    await this.#startNodes("/readyz");
  }

  /** Stops the nodes, and writes the data directories of a new cluster from the backup. */
  async restoreFiles() {
    await Promise.all(this.nodes.map((node) => this.kill(node)));
    this.#configure(randomUUID());
    const configs = this.nodes.map((node) => node.config);
    await this.succeed("backup", "restore", "--from", join(this.dir, "backup"), "--erased", "none", "--config", ...configs);
  }

  async stop({ keepsFiles }) {
    await Promise.all([...this.#running.keys()].map((name) => this.#end(name)));
    for (const server of [this.#relay, ...this.#proxies]) server.close();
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
        `payments = { ${this.#payments} }`,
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

  #startProxy(provider) {
    const proxy = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
      const { method, headers, url } = request;
      const body = await buffer(request).catch(() => undefined);
      if (!body || (this.unansweredOrder && body.includes(this.unansweredOrder))) return response.destroy();
      const forward = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      send(`http://${provider}${url}`, { method, headers }, forward).on("error", () => response.destroy()).end(body);
    });
    this.#proxies.push(proxy);
    return listen(proxy);
  }

  async #forward(request, response) {
    const node = this.nodes[this.#forwarded++ % this.nodes.length];
    const body = await buffer(request);
    const answer = this.losesWebhooks ? { status: 200 } : await attempt(node.http, "POST", request.url, request.headers, body);
    response.writeHead(answer?.status ?? 502).end();
  }
}
