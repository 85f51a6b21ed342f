// The house of `clerks.mjs`: its manager, six clerks, its customers, and the events of a season.

import { get, poll, post, send } from "./clerks-client.mjs";

const DAY_MS = 86_400_000;
const CLERKS = ["ada", "bruno", "carla", "deniz", "emil", "fatma"];
const CUSTOMERS = ["greta", "hugo", "ines", "jonas", "kira", "lars"];
const SEATS_PER_ROW = 20;

export const TYPES = ["Adults", "Children", "Schools"];
export const STANDING = "Floor";
/** Full prices of the sections with numbered seats. Two are equal, for moves at the same price. */
export const PRICES = { Stalls: 6_799, Left: 4_333, Right: 4_333, Gallery: 1_851 };

const TAX = {
  seller: { name: "Old Theatre", address: "Harbour Street 4", postcode: "12345", town: "Lindhaven", country: "DE", vat_id: "DE123456789" },
  rates: [{ rate: 1_900 }, { rate: 700 }, { rate: 0, exemption: "§ 4 Nr. 20 UStG" }],
  fee: { amount: 149, tax: { rate: 1_900 } },
};

/** What holders may do at each event. The last one is cancelled. */
const SEASON = {
  "Returns for money": { returns: { kept: 1_250 } },
  "Returns for credit": { returns: { kept: 700, as_credit: true } },
  Resale: { resale: { kept: 1_000 } },
  Cancelled: { returns: { kept: 500 } },
};

export const inDays = (days) => new Date(Date.now() + days * DAY_MS).toISOString();

async function signIn(name, role) {
  const email = `${name}@example.org`;
  const { sign_in_id } = await post(null, "/api/v1/signin/codes", { email });
  const isCode = (mail) => mail.to === email && /^\S*\d/.test(mail.subject);
  const mail = await poll(async () => (await get(null, "/dev/mails")).mails.find(isCode), Boolean);
  const { token } = await post(null, "/api/v1/signin/sessions", { sign_in_id, code: mail.subject.split(" ")[0], role });
  return { name, email, token };
}

async function createEvent(manager, name, rows) {
  const prices = (price) => ({ price, type_prices: [Math.floor(price * 0.61), Math.floor(price * 0.37)] });
  const seated = Object.entries(PRICES).map(([name, price]) => ({ name, rows, seats_per_row: SEATS_PER_ROW, ...prices(price) }));
  const { event_id } = await post(manager, "/api/v1/events", {
    name, venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, spread: 1,
    hold_seconds: 3_600, max_per_order: 6, max_per_buyer: 1_000,
    sections: [...seated, { name: STANDING, capacity: rows * SEATS_PER_ROW, ...prices(1_207) }],
    ticket_types: TYPES.map((name) => ({ name })),
    about: { starts_at: inDays(40), time_zone: "Europe/Berlin", tax: TAX, after_sale: SEASON[name] },
  });
  return { id: event_id, name, rules: SEASON[name], isCancelled: false };
}

/** Returns when every node has applied what was acknowledged before. Reading the tills makes a node catch up with all shards. */
export async function catchUp(manager) {
  // Consecutive requests go to consecutive nodes.
  await Promise.all([0, 1, 2].map(() => get(manager, "/api/v1/organizer/closings?limit=1")));
}

/** Creates the house, with halls that are large enough for this number of changes. */
export async function openHouse(changes) {
  const manager = { name: "manager", ...(await post(null, "/dev/token", { subject: "manager", role: "organizer" })) };
  await send(manager, "PATCH", "/api/v1/house", { revision: 0, face: { name: "Old Theatre" } });
  await catchUp(manager);
  const house = { manager, clerks: [], customers: [], events: [] };
  for (const name of CLERKS) {
    await post(manager, "/api/v1/house/members", { email: `${name}@example.org`, role: "box_office" });
    house.clerks.push(await signIn(name, "organizer"));
  }
  for (const name of CUSTOMERS) house.customers.push(await signIn(name, "buyer"));
  const rows = 4 + Math.ceil(changes / 400);
  for (const name of Object.keys(SEASON)) house.events.push(await createEvent(manager, name, rows));
  await catchUp(manager);
  return house;
}

/** The ids of a section's seats for which `isWanted` accepts the letter in the seat map, and whether the holder sells the seat on. */
export function seatsOf(section, isWanted) {
  const ids = [];
  [...(section.states ?? "")].forEach((state, index) => {
    const [row, number] = [Math.floor(index / SEATS_PER_ROW) + 1, (index % SEATS_PER_ROW) + 1];
    if (isWanted(state, section.resold?.includes(index) ?? false)) ids.push(`${section.name}-${row}-${number}`);
  });
  return ids;
}
