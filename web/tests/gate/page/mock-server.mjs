// A server that keeps the contract between the gate page and Usher, for the tests of the page.
//
// `node mock-server.mjs [port]` starts it alone, with a few tickets, and prints a setup link.

import { createServer } from "node:http";
import { randomBytes, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { DoorBook } from "./door-book.mjs";
import { compactCode, handleOf, newKey, newTicket, sealedList, typedCode } from "./tickets.mjs";

const ASSETS = new URL("../../../assets/", import.meta.url);
const TYPES = {
  html: "text/html; charset=utf-8", js: "text/javascript; charset=utf-8", css: "text/css; charset=utf-8",
  svg: "image/svg+xml", webmanifest: "application/manifest+json", woff2: "font/woff2",
};
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self' data: blob:; connect-src 'self'; " +
  "worker-src 'self'; manifest-src 'self'; media-src 'self' blob:";

class Problem extends Error {
  constructor(status, error, detail = error) {
    super(detail);
    Object.assign(this, { status, error });
  }
}

export class MockServer {
  /** Hashes of the unpaid tickets, as the changes name them. */
  unpaid;
  setupCodes = new Map();
  tokens = new Map();
  /** Every scan of every request, repeated ones too. */
  received = [];
  /** Contents of files that an upgrade of the server has changed, by their names. */
  upgraded = new Map();
  /** Answers wait for this promise. */
  held = null;
  /** What the server's clock shows beyond the computer's. */
  clockOffsetMs = 0;
  #http = null;
  #isDown = false;
  #port = 0;
  #sockets = new Set();

  constructor(event = {}) {
    const key = newKey();
    const now = Date.now();
    this.book = new DoorBook({
      key,
      event: {
        event_id: randomUUID(), version: 1, name: "Hamlet", starts_at: new Date(now + 3_600_000).toISOString(), doors_at: null, ends_at: null,
        time_zone: "Europe/Berlin", re_entry: false, sections: ["Stalls", "Circle"], shop: "Old Theatre",
        doors: [{ name: "Door 2", sections: ["Stalls"] }, { name: "Door 3", sections: [] }, { name: "Door 4", sections: ["Circle"] }],
        keys: [{ key_id: key.id, alg: "Ed25519", public_key: key.publicText }],
        ...event,
      },
    });
  }

  /** Sells a ticket. Phones that have loaded the list before learn it from the changes. */
  sell(fields) {
    const ticket = newTicket(fields);
    this.book.tickets.push(ticket);
    this.book.note(ticket, "sold");
    return ticket;
  }

  /** The organizer changes the event. */
  change(fields) {
    Object.assign(this.book.event, fields, { version: this.book.event.version + 1 });
  }

  codeOf(ticket) {
    return compactCode(ticket, this.book.event.event_id, this.book.key);
  }

  newSetupCode(door = "Door 2") {
    const code = randomBytes(12).toString("base64url");
    this.setupCodes.set(code, { door, device: null });
    return code;
  }

  get origin() {
    return `http://127.0.0.1:${this.#port}`;
  }

  async start(port = 0) {
    this.#isDown = false;
    if (this.#http?.ref()) return this;
    this.#http = createServer((request, response) => this.#answer(request, response));
    this.#http.on("connection", (socket) => {
      if (this.#isDown) return void socket.destroy();
      this.#sockets.add(socket);
      socket.on("close", () => this.#sockets.delete(socket));
    });
    await new Promise((resolve) => this.#http.listen(port, "127.0.0.1", resolve));
    this.#port = this.#http.address().port;
    return this;
  }

  /** Connections break until the next `start`. The port is kept, because another test could take it meanwhile. */
  async stop() {
    this.#isDown = true;
    this.#http.unref();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #answer(request, response) {
    const { pathname, searchParams } = new URL(request.url, this.origin);
    try {
      if (!pathname.startsWith("/api/")) return this.#sendFile(pathname, response);
      let text = "";
      for await (const part of request) text += part;
      const body = text ? JSON.parse(text) : null;
      const answer = this.#route(request, pathname, searchParams, body);
      await this.held;
      const status = pathname.endsWith("/devices") ? 201 : 200;
      response.writeHead(status, { "content-type": "application/json", "content-encoding": "gzip" });
      response.end(gzipSync(JSON.stringify(answer)));
    } catch (error) {
      const { status = 500, error: code = "INTERNAL", message } = error;
      response.writeHead(status, { "content-type": "application/problem+json" });
      response.end(JSON.stringify({ error: code, detail: message, status }));
    }
  }

  #sendFile(pathname, response) {
    const name = pathname === "/gate" ? "index.html" : pathname.replace(/^\/gate\//, "");
    const folder = name.endsWith(".woff2") ? "shop/" : "gate/";
    let content;
    try {
      if (!/^[\w.-]+$/.test(name)) throw new Error("no file of the page");
      content = this.upgraded.get(name) ?? readFileSync(new URL(folder + name, ASSETS));
    } catch {
      response.writeHead(404).end();
      return;
    }
    const headers = { "content-type": TYPES[name.split(".").at(-1)], "content-security-policy": POLICY, "x-content-type-options": "nosniff" };
    if (name === "service-worker.js") headers["service-worker-allowed"] = "/gate";
    response.writeHead(200, headers).end(content);
  }

  #route(request, pathname, query, body) {
    const { book } = this;
    const route = `${request.method} ${pathname.replace("/api/v1/gate/", "")}`;
    if (route === "POST devices") return this.#pair(body);
    const door = this.tokens.get(request.headers.authorization?.replace("Bearer ", ""));
    if (!door) throw new Problem(401, "TOKEN_INVALID");
    if (route === "GET event") {
      const now = new Date(this.#now()).toISOString();
      return { ...book.event, now, until: this.#until(), door, places: book.tickets.length };
    }
    if (route === "GET tickets") {
      const { codes, states } = book.list();
      const sections = book.event.areas && Buffer.from(codes.flatMap(({ section }) => [section >> 8, section & 255])).toString("base64url");
      return { cursor: `c${book.changes.length}`, ...sealedList(codes, book.event.sections), sections, states };
    }
    if (route === "GET search") return this.#search(query.get("text"));
    if (route === "GET changes") return this.#changes(query.get("after"));
    if (route === "POST scans") {
      if (!(body?.scans?.length >= 1 && body.scans.length <= 500)) throw new Problem(422, "SCANS_INVALID");
      this.received.push(...body.scans);
      return { results: body.scans.map((scan) => book.answer(scan, door, this.#now())), people_in: book.peopleIn };
    }
    throw new Problem(404, "NOT_FOUND");
  }

  #search(text) {
    const { tickets } = this.book;
    const found = tickets.filter(({ name }) => name?.toLowerCase().includes(text.toLowerCase()));
    const view = (ticket) => ({
      name: ticket.name, seat: ticket.seat, section: null, ticket_type: ticket.type, code: handleOf(ticket),
      first_at: ticket.used?.at ?? null, first_door: ticket.used?.door ?? null, has_left: Boolean(ticket.hasLeft),
    });
    return { tickets: found.slice(0, 20).map(view), more: found.length > 20 };
  }

  #now() {
    return Date.now() + this.clockOffsetMs;
  }

  #until() {
    return new Date(Date.now() + 8 * 3_600_000).toISOString();
  }

  #pair({ setup_code: code, device }) {
    const setup = this.setupCodes.get(code);
    if (!setup || !/^[0-9a-f]{64}$/.test(device)) throw new Problem(422, "SETUP_CODE_INVALID");
    if (setup.device && setup.device !== device) throw new Problem(409, "SETUP_CODE_USED");
    if (!setup.device) {
      const token = `usher_${randomBytes(16).toString("hex")}`;
      Object.assign(setup, { device, answer: { token, event_id: this.book.event.event_id, door: setup.door, until: this.#until() } });
      this.tokens.set(token, setup.door);
    }
    return setup.answer;
  }

  #changes(cursor) {
    const after = /^c\d+$/.test(cursor) ? Number(cursor.slice(1)) : Infinity;
    const { changes, event, tickets } = this.book;
    if (after > changes.length) throw new Problem(410, "FEED_GONE");
    // Small answers, so that the page has to ask for more.
    const next = Math.min(after + 50, changes.length);
    const doors = event.doors.map(({ name }) => ({ name, entered: tickets.filter(({ used }) => used?.door === name).length }));
    return { cursor: `c${next}`, more: next < changes.length, event_version: event.version, people_in: this.book.peopleIn, doors, changes: changes.slice(after, next), unpaid: this.unpaid };
  }
}

if (process.argv[1] === new URL(import.meta.url).pathname) {
  const server = new MockServer({ re_entry: true });
  const seats = Array.from({ length: 20 }, (_, i) => server.sell({ seat: `F ${i + 1}`, name: "Ann", type: "Reduced", seatNumber: i }));
  await server.start(Number(process.argv[2] ?? 8080));
  console.log(`${server.origin}/gate#${server.newSetupCode()}`);
  for (const ticket of seats) console.log(ticket.seat, typedCode(ticket), server.codeOf(ticket));
}
