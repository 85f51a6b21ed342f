// Keeps the page's files on the phone, so that the page opens without a connection.
//
// The files are used as one set. A new set is fetched as a whole after the page has started, and serves the next start.

const FILES = [
  "/gate",
  "/gate/answers.js",
  "/gate/archivo-latin-ext.woff2",
  "/gate/archivo-latin.woff2",
  "/gate/bytes.js",
  "/gate/camera.js",
  "/gate/clock.js",
  "/gate/code-reader.js",
  "/gate/codes.js",
  "/gate/connection.js",
  "/gate/decision.js",
  "/gate/ed25519.js",
  "/gate/feed.js",
  "/gate/gate-state.js",
  "/gate/gate.css",
  "/gate/gate.js",
  "/gate/hand-scanner.js",
  "/gate/icon.svg",
  "/gate/manifest.webmanifest",
  "/gate/one-time.js",
  "/gate/outbox.js",
  "/gate/qr-alignment.js",
  "/gate/qr-bent.js",
  "/gate/qr-bits.js",
  "/gate/qr-codewords.js",
  "/gate/qr-corners.js",
  "/gate/qr-decoder.js",
  "/gate/qr-equalizer.js",
  "/gate/qr-finders.js",
  "/gate/qr-geometry.js",
  "/gate/qr-pairs.js",
  "/gate/qr-picture.js",
  "/gate/qr-reed-solomon.js",
  "/gate/qr-sampling.js",
  "/gate/qr-symbols.js",
  "/gate/qr-tables.js",
  "/gate/qr-threshold.js",
  "/gate/qr-timing.js",
  "/gate/qr-worker.js",
  "/gate/scanner.js",
  "/gate/screen.js",
  "/gate/search.js",
  "/gate/server.js",
  "/gate/setup.js",
  "/gate/signals.js",
  "/gate/signature.js",
  "/gate/storage.js",
  "/gate/texts.js",
  "/gate/ticket-list.js",
  "/gate/wake-lock.js",
];

const PREFIX = "usher-gate-";

/** Names of complete sets, the newest first. */
async function sets() {
  const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  return names.sort().reverse();
}

async function fetchSet() {
  const name = `${PREFIX}${Date.now()}`;
  const cache = await caches.open(name);
  try {
    // All files are stored, or none.
    await cache.addAll(FILES.map((file) => new Request(file, { cache: "no-cache" })));
  } catch (error) {
    await caches.delete(name);
    throw error;
  }
  for (const older of (await sets()).filter((other) => other < name)) await caches.delete(older);
}

async function answer(path) {
  for (const cacheName of await sets()) {
    const found = await caches.match(path, { cacheName });
    if (found) return found;
  }
  return fetch(path);
}

addEventListener("install", (event) => event.waitUntil(fetchSet().then(() => self.skipWaiting())));
addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
addEventListener("message", (event) => event.waitUntil(fetchSet().catch(() => {})));
addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (origin === location.origin && event.request.method === "GET" && FILES.includes(pathname)) event.respondWith(answer(pathname));
});
