// One cluster and one database through a season, outages of the database, a second exporter, an erasure and a restore.
//
//     node cli/tests/postgres/story.mjs target/debug/usher /usr/lib/postgresql/15/bin /usr/sbin/pgbouncer

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, freeAddresses } from "../seasons/cluster.mjs";
import { euros, inDays } from "../seasons/house.mjs";
import { attempt, poll } from "../seasons/http.mjs";
import { Season } from "../seasons/season.mjs";
import { buy, createEvent, playEvening } from "./evening.mjs";
import { Exporters } from "./exporter.mjs";
import { QUERIES } from "./manual.mjs";
import { PASSWORD, Postgres } from "./postgres.mjs";
import { checkQueries } from "./queries.mjs";

const [program, programs, pooler] = process.argv.slice(2);
const [cluster, postgres] = [new Cluster(program), new Postgres(programs)];
let season, exporters, evening;

/** Every transaction of the exporter ends with this table, so all of its rows are written before it fails. */
const FILL_DISK = `
  CREATE OR REPLACE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS
    $$ BEGIN RAISE 'No space left on device' USING ERRCODE = 'disk_full'; END $$;
  CREATE TRIGGER is_full BEFORE INSERT ON export_state EXECUTE FUNCTION refuse()`;
const FREE_DISK = "DROP TRIGGER is_full ON export_state";

const count = (rows) => postgres.value(`SELECT count(*) FROM ${rows}`);
const buySeat = (seat) => buy(season, evening.greta, evening.event, [seat]);
const ofOrder = (order) => `orders WHERE id = '${order.id}'`;
const awaitCount = async (rows, expected) => assert.equal(await poll(() => count(rows), (found) => found === expected), expected, rows);

async function followsASeason() {
  const exporter = exporters.start();
  await exporter.logs("the copy is complete");
  evening = await playEvening(season);
  const other = await createEvent(season, "Mistake");
  await season.post(season.manager, `/events/${other}/imported-tickets?accept_seats=true`, { tickets: [{ code: "TK-0001" }] });
  await awaitCount(`tickets WHERE event_id = '${other}'`, 1);
  await season.patch(season.manager, `/events/${other}/sale`, { action: "close" });
  await season.client.send(season.manager, "DELETE", `/api/v1/events/${other}`);
  await exporters.agree(exporter);
  assert.equal(await exporter.end("SIGTERM"), 0, exporter.log);
  assert.equal(await count("customers"), 0);
  await checkQueries(postgres, () => exporters.once(["--personal-data"]));
  const tickets = await postgres.rows(`SELECT revision, t.is_valid, holder_id = buyer_id AS with_buyer FROM tickets t
    JOIN orders o ON o.id = order_id WHERE o.id = '${evening.family.id}' ORDER BY seat_no`);
  assert.deepEqual(tickets.map(Object.values), [[0, true, true], [1, true, false], [0, false, true]]);
  assert.equal(await count("scans WHERE is_undone AND door = 'South'"), 1);
}

async function survivesOutagesAndHasAStandby() {
  const [metrics] = await freeAddresses(1);
  const gauge = async (name) => Number((await attempt(metrics, "GET", "/metrics")).body.match(new RegExp(`^usher_export_${name} (.+)$`, "m"))[1]);
  const first = exporters.start(["--metrics", metrics]);
  await first.logs("removed the personal data");
  assert.deepEqual([await count("customers"), await count("order_contacts"), await gauge("active")], [0, 0, 1]);

  await postgres.run(FILL_DISK);
  const whileFull = await buySeat("Stalls-1-4");
  await first.logs("the database is full: No space left on device");
  const lag = await gauge("lag_seconds");
  assert.equal(await count(ofOrder(whileFull)), 0);
  assert.ok((await gauge("lag_seconds")) > lag);
  await postgres.run(FREE_DISK);
  await awaitCount(ofOrder(whileFull), 1);

  await postgres.run("ALTER DATABASE tickets SET default_transaction_read_only = on");
  await postgres.kill();
  const whileDown = await buySeat("Stalls-1-5");
  await first.logs("the database is unavailable");
  await postgres.start();
  await first.logs("the database is read-only");
  await postgres.run("ALTER DATABASE tickets RESET default_transaction_read_only");
  await awaitCount(ofOrder(whileDown), 1);

  const second = exporters.start();
  await second.logs("waiting as a standby");
  await exporters.once([], { code: 1, text: "another exporter is writing to this schema" });
  await first.end("SIGKILL");
  await season.patch(season.manager, `/events/${evening.event}/seats`, { release: ["Stalls-2-5"] });
  await awaitCount("seats WHERE status = 'blocked'", 0);
  await exporters.agree(second);
  await second.end("SIGTERM");
}

async function refusesWhatNeedsAnOperator() {
  await postgres.run("INSERT INTO export_migrations (version) VALUES (999)");
  await exporters.once([], { code: 1, text: "the schema has version 999" });
  await postgres.run("DELETE FROM export_migrations WHERE version = 999");

  const cursor = await postgres.value("SELECT cursor FROM export_state");
  await postgres.run(`UPDATE export_state SET cursor = '${cursor[0] === "0" ? "1" : "0"}${cursor.slice(1)}'`);
  await exporters.once([], { code: 1, text: "the record of another cluster" });
  await postgres.run(`UPDATE export_state SET cursor = '${cursor}000000'`);
  await exporters.once([], { text: "copying the record again" });

  await exporters.once([], { code: 1, text: "password authentication failed", url: postgres.url.replace(PASSWORD, `${PASSWORD}2`) });
  await exporters.once(["--schema", 'a"b'], { code: 2, text: "--schema" });
  await postgres.run("CREATE DATABASE latin OWNER exporter ENCODING 'LATIN1' TEMPLATE template0");
  await exporters.once([], { code: 1, text: "UTF8", url: postgres.url.replace("tickets", "latin") });

  const key = join(cluster.dir, "key");
  const created = await cluster.succeed("key", "create", "--role", "read-only", "--name", "export", "--json", ...cluster.admin);
  writeFileSync(key, JSON.parse(created).key);
  await exporters.once(["--api-key-file", key]);
  await exporters.once(["--api-key-file", key, "--personal-data"], { code: 1, text: "the role operator is required" });
}

async function erasesWhileStopped() {
  const ines = `customers WHERE email = '${evening.ines.email}'`;
  await exporters.once(["--personal-data"]);
  assert.equal(await count(ines), 1);
  await season.client.send(evening.ines, "DELETE", "/api/v1/me");
  await season.patch(evening.hugo, "/me", { name: "Hugo" });
  await exporters.once(["--personal-data"]);
  assert.deepEqual([await count(ines), await count("customers WHERE name = 'Hugo'")], [0, 1]);
}

async function hidesTheIdsOfImportedTickets() {
  const exported = (await postgres.rows("SELECT id FROM tickets WHERE order_id IS NULL ORDER BY id")).map(({ id }) => id);
  assert.equal(await count("scans JOIN tickets t ON t.id = ticket_id WHERE t.order_id IS NULL"), 1);
  const feed = `/events/${evening.event}/feed`;
  const idsFor = async (reader) => {
    const ids = [];
    for (let shard = 1, shards = 1; shard <= shards; shard++) {
      const page = await season.get(reader, `${feed}?shard=${shard}&from=1&limit=1000`);
      ids.push(...page.facts.filter(({ type }) => type === "ticket_imported").flatMap(({ ticket_ids }) => ticket_ids));
      shards = page.shards;
    }
    return ids.sort();
  };
  const own = await idsFor(season.manager);
  const created = await cluster.succeed("key", "create", "--role", "read-only", "--name", "feed", "--json", ...cluster.admin);
  assert.deepEqual(await idsFor({ token: JSON.parse(created).key }), exported);
  assert.deepEqual([exported.length, own.length, own.filter((id) => exported.includes(id))], [2, 2, []]);
}

async function exportsUsableZonesAndContacts() {
  const { manager } = season;
  const event_id = await createEvent(season, "Matinee");
  for (const [time_zone, expected] of [["CET", "Europe/Brussels"], ["Etc/Unknown", "UTC"]]) {
    await season.patch(manager, `/events/${event_id}`, { about: { starts_at: inDays(2), time_zone } });
    await exporters.once();
    assert.equal(await postgres.value(`SELECT time_zone FROM events WHERE id = '${event_id}'`), expected);
  }
  const reserve = async (seat, customer) =>
    (await season.post(manager, "/organizer/orders", { event_id, seat_ids: [seat], until: inDays(1), ...customer })).order_id;
  const named = await reserve("Circle-1-1", { name: "Nora" });
  const mistyped = await reserve("Circle-1-2", { name: "Tom", email: "tmo@example.org" });
  const unpaid = await reserve("Circle-1-3", { name: "Uma", email: "uma@example.org" });
  for (const id of [named, mistyped]) await season.post(manager, `/organizer/orders/${id}/pay`, { method: "cash", price: euros(2_380) });
  await season.patch(manager, `/organizer/orders/${mistyped}/mail-address`, { email: "tom@example.org" });
  await exporters.once(["--personal-data"]);
  // A corrected order has a row for its buyer, and one for its new holder.
  const contacts = await postgres.rows(`SELECT DISTINCT name, email FROM order_contacts WHERE order_id IN ('${named}', '${mistyped}', '${unpaid}') ORDER BY name`);
  assert.deepEqual(contacts.map(Object.values), [["Nora", null], ["Tom", "tom@example.org"]]);
  assert.equal(await count(`tickets t JOIN order_contacts k ON (k.customer_id, k.order_id) = (t.holder_id, t.order_id) WHERE t.order_id = '${mistyped}'`), 1);
  assert.equal(await count(`postings WHERE event_id = '${event_id}' AND currency = 'EUR' AND kind = 'payment'`), 2);
  assert.ok((await count("receipts WHERE seller = 'Old Theatre'")) > 0);
}

async function keepsArchivedEvents() {
  const { manager } = season;
  const { event_id } = await season.post(manager, "/events", {
    name: "Tour", venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, max_per_order: 6, max_per_buyer: 20,
    sections: [{ name: "Stalls", rows: 1, seats_per_row: 5, price: 1_000 }],
  });
  await exporters.once();
  const { order_id } = await season.post(manager, "/organizer/orders", { event_id, seat_ids: ["Stalls-1-1"], until: inDays(1), name: "Vera" });
  await season.post(manager, `/organizer/orders/${order_id}/pay`, { method: "cash", price: euros(1_000) });
  await season.patch(manager, `/events/${event_id}/sale`, { action: "close" });
  const archive = async () => (await season.client.ask(manager, "POST", `/api/v1/events/${event_id}/archive`)).body.status;
  assert.equal(await poll(archive, (status) => status === "archived"), "archived");

  // The exporter reads the facts of the sale only now.
  await exporters.once(["--personal-data"]);
  const rows = [`orders WHERE id = '${order_id}'`, `order_contacts WHERE order_id = '${order_id}'`, `seats WHERE event_id = '${event_id}' AND status = 'sold'`];
  for (const row of rows) assert.equal(await count(row), 1, row);
  assert.deepEqual(await exporters.differences(), []);
}

async function addsToursAndAreasToAnEarlierSchema() {
  const { manager } = season;
  await postgres.run(`DROP TABLE phases, days, area_days; ALTER TABLE events DROP tour_id; ALTER TABLE orders DROP phase_no;
    ALTER TABLE sections DROP area, DROP tier, DROP kind, DROP area_capacity;
    ALTER TABLE payments DROP payment_account; ALTER TABLE postings DROP payment_account;
    DELETE FROM export_migrations WHERE version > 1`);
  const tour = await createEvent(season, "Farewell");
  const phases = `/events/${tour}/phases`;
  await season.post(manager, phases, { name: "Fans", opens_at: inDays(0.2), admit_per_minute: 60, share_percent: 10 });
  await season.post(manager, phases, { name: "Mistake", opens_at: inDays(0.3), admit_per_minute: 60 });
  const day = (name, days, capacity) => ({ name, starts_at: inDays(days), ends_at: inDays(days + 0.5), capacity });
  const pass = { name: "Pass", capacity: 6, days: ["Friday", "Saturday"], tiers: [{ name: "Early", price: 900, quantity: 2 }, { name: "Late", price: 1_200 }] };
  const { event_id } = await season.post(manager, "/events", {
    name: "Open Air", venue: "Park", opens_at: inDays(-1), currency: "EUR", queue: null, max_per_order: 6, max_per_buyer: 20,
    about: { time_zone: "UTC" }, days: [day("Friday", 3, 10), day("Saturday", 4, 8)], areas: [pass],
  });
  await exporters.once([], { text: "migrated the schema" });
  assert.equal(await count("phases"), 2);
  await season.patch(manager, `${phases}/1`, { share_percent: 20 });
  await season.client.send(manager, "DELETE", `/api/v1${phases}/2`);
  await season.patch(manager, `/events/${event_id}`, {
    days: [day("Thursday", 2), day("Friday", 3, 9), day("Saturday", 4, 8)],
    areas: [{ ...pass, capacity: 7 }, { name: "Parking", kind: "extra", capacity: 5, days: ["Friday"], tiers: [{ price: 300 }] }],
  });
  const general_admission = [{ section: "Pass", count: 2 }, { section: "Parking", count: 1 }];
  const { order_id } = await season.post(evening.greta, "/seats/reserve", { event_id, general_admission });
  await season.post(evening.greta, `/orders/${order_id}/pay`, { payment_method: "pm_ok" });
  await exporters.once();
  const sections = await postgres.rows("SELECT area, tier, kind, capacity, area_capacity FROM sections WHERE kind IS NOT NULL ORDER BY section_no");
  assert.deepEqual(sections.map(Object.values), [["Pass", "Early", "ticket", 2, 7], ["Pass", "Late", "ticket", 7, 7], ["Parking", null, "extra", 5, 5]]);
  const days = (await postgres.rows(QUERIES.get("Tickets per day of a festival"))).map(Object.values);
  assert.deepEqual(days, [["Open Air", "Thursday", null, 0], ["Open Air", "Friday", 9, 2], ["Open Air", "Saturday", 8, 2]]);
  const rows = await postgres.rows("SELECT e.id, p.name, share_percent FROM events e JOIN phases p USING (tour_id)");
  assert.deepEqual(rows.map(Object.values), [[tour, "Fans", 20]]);
  assert.deepEqual(await exporters.differences(), []);
}

async function removesPeopleDespiteOtherFailures() {
  await postgres.run("ALTER TABLE orders ADD CONSTRAINT no_orders CHECK (false) NOT VALID");
  await buySeat("Stalls-2-4");
  await season.patch(evening.hugo, "/me", { name: "Hugo II" });
  await exporters.once(["--personal-data"], { code: 1, text: "the database refused: new row" });
  assert.equal(await count("customers WHERE name = 'Hugo II'"), 1);
  await postgres.run("ALTER TABLE orders DROP CONSTRAINT no_orders");

  const withoutNode = new Exporters(program, postgres, await freeAddresses(1)).start();
  await withoutNode.logs("removed the personal data");
  await withoutNode.end("SIGTERM");
  assert.deepEqual([await count("customers"), await count("order_contacts")], [0, 0]);
}

async function reportsALock() {
  const holder = postgres.run("BEGIN; LOCK TABLE orders; SELECT pg_sleep(600)").catch((error) => error);
  const lock = "pg_locks WHERE relation = 'orders'::regclass AND mode = 'AccessExclusiveLock' AND granted";
  await awaitCount(lock, 1);
  await buySeat("Circle-1-4");
  await exporters.once([], { code: 1, text: "another session has locked" });
  await postgres.run(`SELECT pg_terminate_backend(pid) FROM ${lock}`);
  await holder;
}

async function copiesAgainAfterARestore() {
  await cluster.backUp();
  const lost = await buySeat("Circle-1-5");
  await exporters.once();
  await postgres.run("CREATE VIEW public.report AS SELECT * FROM orders");
  const before = await count("public.report");
  await cluster.restore();
  await postgres.run(FILL_DISK);
  await exporters.once([], { code: 1, text: "the cluster was restored: copying the record again" });
  assert.equal(await count("public.report"), before);
  await postgres.run(FREE_DISK);
  await exporters.once();
  assert.deepEqual([await count(ofOrder(lost)), await count("public.report")], [0, before - 1]);
  assert.deepEqual(await exporters.differences(), []);
}

async function needsASessionOfItsOwn() {
  await postgres.withPooler(pooler, "transaction", async (url, query) => {
    await exporters.once([], { code: 1, text: "a pooler in transaction or statement mode", url });
    assert.deepEqual([await query("SHOW search_path"), await count("pg_locks WHERE locktype = 'advisory'")], ['"$user", public', 0]);
  });
  await postgres.withPooler(pooler, "session", (url) => exporters.once([], { url }));
}

async function readsConnectionStrings() {
  const variables = { PGUSER: "exporter", PGPASSWORD: PASSWORD };
  await exporters.once([], { url: `postgres://127.0.0.1:${postgres.port}/tickets?application_name=export@shop`, variables });
  await exporters.once([], { url: `host=127.0.0.1 port=${postgres.port} dbname='tickets'`, variables });
  await exporters.once([], { code: 2, text: "PGSSLCRL is not supported", variables: { PGSSLCRL: "revoked.pem" } });

  // The trigger sees the settings of the exporter's session. PostgreSQL has the second timeout from version 17 on.
  const timeouts = "pg_settings WHERE name IN ('idle_session_timeout', 'transaction_timeout')";
  for (const { name } of await postgres.rows(`SELECT name FROM ${timeouts}`)) await postgres.run(`ALTER ROLE exporter SET ${name} = '1h'`);
  await postgres.run(`CREATE FUNCTION check_timeouts() RETURNS trigger LANGUAGE plpgsql AS
      $$ BEGIN ASSERT NOT EXISTS (SELECT FROM ${timeouts} AND setting <> '0'); RETURN NULL; END $$;
    CREATE TRIGGER has_timeouts BEFORE INSERT ON export_state EXECUTE FUNCTION check_timeouts()`);
  await exporters.once();
  await postgres.run("DROP TRIGGER has_timeouts ON export_state");
}

async function verifiesCertificates() {
  const file = (name) => join(cluster.dir, name);
  const issue = (name, ...more) => {
    const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", file(`${name}.key`)];
    execFileSync("openssl", ["req", "-x509", ...key, "-subj", `/CN=${name}`, "-out", file(`${name}.pem`), ...more], { stdio: "pipe" });
  };
  issue("root");
  issue("other");
  issue("server", "-CA", file("root.pem"), "-CAkey", file("root.key"), "-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE");
  await exporters.once([], { code: 1, text: "TLS", url: `${postgres.url}?sslmode=require` });
  await postgres.useTls(file("server.pem"), file("server.key"), "hostssl");
  const misnamed = `${postgres.url.replace("127.0.0.1", "db.invalid")}?hostaddr=127.0.0.1&`;
  for (const [url, root, code, text] of [
    [postgres.url, null, 0],
    [`${postgres.url}?sslmode=disable`, null, 1, "pg_hba.conf"],
    [`${postgres.url}?sslmode=verify-full&sslrootcert=${file("root.pem")}`, null, 0],
    [`${postgres.url}?sslmode=require`, "other.pem", 1, "certificate"],
    [`${misnamed}sslmode=verify-ca`, "root.pem", 0],
    [`${misnamed}sslmode=verify-full`, "root.pem", 1, "not valid for name"],
  ]) {
    writeFileSync(file("url"), `${url}\n`);
    await exporters.once(["--url-file", file("url"), ...(root ? ["--root-cert", file(root)] : [])], { code, text });
  }
  await exporters.once([], { code: 1, text: "certificate", variables: { PGSSLMODE: "verify-full", PGSSLROOTCERT: file("other.pem") } });

  // As in PostgreSQL's manual. Before OpenSSL 3.2 the certificate has version 1.
  const openssl = (...words) => execFileSync("openssl", words, { stdio: "pipe", encoding: "utf8" });
  openssl("req", "-new", "-key", file("server.key"), "-subj", "/CN=localhost", "-out", file("plain.csr"));
  openssl("x509", "-req", "-in", file("plain.csr"), "-CA", file("root.pem"), "-CAkey", file("root.key"), "-CAcreateserial", "-out", file("plain.pem"));
  await postgres.useTls(file("plain.pem"), file("server.key"), "hostssl");
  await exporters.once();
  const text = openssl("x509", "-text", "-in", file("plain.pem")).includes("Version: 1") ? "version 3" : "subject alternative names";
  await exporters.once(["--root-cert", file("root.pem")], { code: 1, text, url: `${postgres.url}?sslmode=verify-full` });

  await postgres.useTls(file("server.pem"), file("server.key"), "hostnossl");
  await exporters.once();
  await exporters.once([], { code: 1, text: "pg_hba.conf", variables: { PGSSLMODE: "require" } });
}

let hasFailed = true;
try {
  await Promise.all([cluster.start(1), postgres.create()]);
  season = new Season(1, cluster);
  exporters = new Exporters(program, postgres, [cluster.nodes[0].admin]);
  for (const step of [
    followsASeason, hidesTheIdsOfImportedTickets, survivesOutagesAndHasAStandby, refusesWhatNeedsAnOperator, erasesWhileStopped,
    exportsUsableZonesAndContacts, keepsArchivedEvents, addsToursAndAreasToAnEarlierSchema, removesPeopleDespiteOtherFailures, reportsALock,
    copiesAgainAfterARestore, needsASessionOfItsOwn, readsConnectionStrings, verifiesCertificates,
  ]) {
    await step();
    console.log(`${step.name}: ok`);
  }
  hasFailed = false;
} finally {
  await Promise.all([cluster.stop({ keepsFiles: hasFailed }), postgres.remove()]);
  if (hasFailed) console.log(`The nodes' logs are in ${cluster.dir}`);
}
