// Keeps the tickets of coming events on this phone, so that they open without a connection (service-worker.js). While a ticket is
// shown on the day of its event, the screen stays on and the first code is in view. Phones show the link to their own wallet only.

import { keptTickets, localizeTimes } from "./page.js";

const INDEX = "/my/kept.json";
const DAY_MS = 86_400_000;
/** How long before and after its beginning an event is taken for one of today. */
const TODAY_MS = 12 * 3_600_000;

/** Stores a page with all files that it needs. */
async function store(cache, path) {
  const response = await fetch(`${path}?kept=true`, { redirect: "error" });
  if (!response.ok) throw new Error(`${path}: status ${response.status}`);
  const html = await response.clone().text();
  const files = [...html.matchAll(/(?:src|href)="(\/(?:assets|hall)\/[^"]+)"/g)];
  for (const [, address] of files) {
    const file = address.replaceAll("&#38;", "&").replaceAll("&amp;", "&");
    if (!(await cache.match(file, { ignoreVary: true }))) await cache.add(file);
  }
  await cache.put(path, response);
}

/**
 * Keeps the wanted orders, which are paths with versions. `isAll`: others are not valid any more. Returns since when they are
 * kept, in ms since the Unix epoch.
 */
async function keep(wanted, isAll) {
  const cache = await caches.open(keptTickets());
  const index = (await (await cache.match(INDEX))?.json()) ?? {};
  const now = Date.now();
  const isGone = (path) => isAll && path !== "/my" && !wanted.has(path);
  const gone = Object.keys(index).filter(isGone);
  const isOld = ([path, version]) => index[path]?.version !== version || now - index[path].at > DAY_MS;
  const old = [...wanted].filter(isOld);
  for (const path of gone) {
    await cache.delete(path);
    delete index[path];
  }
  if (old.length > 0 || gone.length > 0 || !index["/my"]) old.push(["/my", ""]);
  for (const [path, version] of old) {
    await store(cache, path);
    index[path] = { version, at: now };
  }
  await cache.put(INDEX, new Response(JSON.stringify(index)));
  return Math.min(...[...wanted.keys()].map((path) => index[path].at));
}

/** Resolves when the worker serves the scope. `register` resolves earlier, when a page would still need the connection. */
async function installWorker(scope) {
  const registration = await navigator.serviceWorker.register("/service-worker.js", { scope });
  const worker = registration.active ?? registration.waiting ?? registration.installing;
  while (worker.state !== "activated") {
    if (worker.state === "redundant") throw new Error(`no service worker for ${scope}`);
    await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
  }
}

async function keepTickets(message) {
  const wanted = new Map(message.dataset.keep.split(",").filter(Boolean).map((line) => line.split(" ")));
  if (wanted.size === 0) {
    await caches.delete(keptTickets());
    return;
  }
  const since = await keep(wanted, "all" in message.dataset);
  for (const scope of ["/my", "/o/"]) await installWorker(scope);
  message.querySelector("time").dateTime = new Date(since).toISOString();
  localizeTimes(message);
  message.classList.remove("awaited");
}

// Browsers have neither of both on pages without TLS, and some not in private windows.
const message = document.querySelector("[data-keep]");
if (message && keptTickets() && navigator.serviceWorker) {
  // The tickets are on the page, and the next visit tries again.
  keepTickets(message).catch((error) => console.warn("the tickets are not kept on this device:", error));
}

const wallet = document.querySelector(".wallet");
const begins = Number(wallet?.dataset.begins);
const isToday = Math.abs(begins - Date.now()) < TODAY_MS;
// On a small screen, the actions push the code below the fold.
if (isToday && !location.hash) wallet?.querySelector(".code")?.scrollIntoView({ block: "nearest" });
if (wallet && navigator.wakeLock && (!begins || isToday)) {
  const stayOn = () => {
    // Refused when the battery is low.
    if (!document.hidden) navigator.wakeLock.request("screen").catch(() => {});
  };
  // The browser ends the lock when another page is shown.
  document.addEventListener("visibilitychange", stayOn);
  stayOn();
}

const agent = navigator.userAgent;
// An iPad says that it is a Mac, and has a touch screen.
const isApplePhone = /iPhone|iPad/.test(agent) || (/Macintosh/.test(agent) && navigator.maxTouchPoints > 1);
const foreign = /Android/.test(agent) ? "apple" : isApplePhone ? "google" : "";
for (const link of document.querySelectorAll(`[data-wallet="${foreign}"]`)) link.hidden = true;
