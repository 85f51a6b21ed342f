// A receiver on loopback that fails half of the time, and the organizer who sets it up and sells tickets.
// Arguments: the URL of a node that stays up, an event's id and its organizer's token. After the line `kill`, it waits for a line of input.
import assert from 'node:assert/strict';
import { createHash, createPublicKey, randomUUID, verify } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Webhook } from 'standardwebhooks';

const [node, event, organizer] = process.argv.slice(2);
const WEBHOOKS = '/api/v1/organizer/webhooks';
const TYPES = ['order_opened', 'order_held', 'seats_held', 'order_paid', 'order_booked', 'seats_sold'];

// Repeats a request while the cluster elects leaders.
async function call(method, path, token, body) {
  const headers = { 'content-type': 'application/json' };
  if (token) headers.authorization = `Bearer ${token}`;
  if (token && method === 'POST') headers['idempotency-key'] = randomUUID();
  for (;;) {
    const answer = await fetch(node + path, { method, headers, body: body && JSON.stringify(body) });
    const text = await answer.text();
    if (answer.ok) return JSON.parse(text);
    assert(answer.status >= 500, `${path}: ${text}`);
    await sleep(200);
  }
}

const verifiers = {
  hmac: (key, body, headers) => new Webhook(key).verify(body, headers),
  ed25519(key, body, headers) {
    const x = Buffer.from(key.slice('whpk_'.length), 'base64').toString('base64url');
    const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
    const { v1a, v2a } = Object.fromEntries(headers['webhook-signature'].split(' ').map((signature) => signature.split(',')));
    const content = Buffer.from(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`);
    const hash = createHash('sha256').update(`${ids.ed25519}.${content}`).digest();
    assert(verify(null, content, publicKey, Buffer.from(v1a, 'base64')));
    assert(verify(null, hash, publicKey, Buffer.from(v2a, 'base64')));
    return JSON.parse(body);
  },
};

const [ids, keys] = [{}, {}];
const received = { hmac: new Map(), ed25519: new Map() };
// A fixed sequence in which half of the requests fail, up to three in a row.
const FAILURES = '0110100011100101';
const requests = { hmac: 0, ed25519: 0 };
const server = createServer((request, response) => {
  const chunks = [];
  request.on('data', (chunk) => chunks.push(chunk));
  request.on('end', () => {
    const scheme = request.url.slice(1);
    // A request that does not verify ends the program.
    const message = verifiers[scheme](keys[scheme], Buffer.concat(chunks).toString(), request.headers);
    assert.equal(message.data.id, request.headers['webhook-id']);
    if (FAILURES[requests[scheme]++ % FAILURES.length] === '0') {
      received[scheme].set(message.data.id, message.data);
      response.writeHead(204).end();
    } else if (requests[scheme] % 3 === 0) {
      request.socket.destroy();
    } else {
      response.writeHead(500).end();
    }
  });
});
await once(server.listen(0, '127.0.0.1'), 'listening');

for (const scheme of Object.keys(verifiers)) {
  const url = `http://127.0.0.1:${server.address().port}/${scheme}`;
  const { webhook_id } = await call('POST', WEBHOOKS, organizer, { url, scheme, types: TYPES });
  ids[scheme] = webhook_id;
  keys[scheme] = (await call('GET', `${WEBHOOKS}/${webhook_id}/secret`, organizer)).key;
}

async function sell(first, count) {
  for (let number = first; number < first + count; number++) {
    const { token } = await call('POST', '/dev/token', null, { subject: `buyer ${number}`, role: 'buyer' });
    const { order_id } = await call('POST', '/api/v1/seats/reserve', token, { event_id: event, best_available: { count: 1 } });
    await call('POST', `/api/v1/orders/${order_id}/pay`, token, { payment_method: 'pm_ok' });
  }
}
await sell(0, 10);
console.log('kill');
await once(process.stdin, 'data');
await sell(10, 10);

const facts = [];
const isComplete = () =>
  facts.filter((fact) => fact.type === 'order_paid').length === 20 &&
  Object.values(received).every((got) => got.size === facts.length && facts.every((fact) => got.has(fact.id)));
for (let cursor = ''; !isComplete(); await sleep(100)) {
  const page = await call('GET', `/api/v1/feed?types=${TYPES}${cursor}`, organizer);
  facts.push(...page.facts);
  cursor = `&cursor=${page.next}`;
}
for (const got of Object.values(received)) {
  for (const fact of facts) assert.deepEqual(got.get(fact.id), fact);
  // A map keeps the order of first arrival.
  const last = {};
  for (const { shard, number } of got.values()) {
    assert(number > (last[shard] ?? 0));
    last[shard] = number;
  }
}
console.log(`verified ${facts.length} facts`);
process.exit(0);
