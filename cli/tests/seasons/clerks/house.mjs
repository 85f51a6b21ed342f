// The house of `main.mjs`: its manager, six clerks, its customers, and the events of a season.

import { TAX, inDays, signIn } from "../house.mjs";
import { get, post, send } from "./client.mjs";

const CLERKS = ["ada", "bruno", "carla", "deniz", "emil", "fatma"];
const CUSTOMERS = ["greta", "hugo", "ines", "jonas", "kira", "lars"];
const SEATS_PER_ROW = 20;

export const TYPES = ["Adults", "Children", "Schools"];
export const STANDING = "Floor";
/** Full prices of the sections with numbered seats. Two are equal, for moves at the same price. */
export const PRICES = { Stalls: 6_799, Left: 4_333, Right: 4_333, Gallery: 1_851 };

const tax = { ...TAX, rates: [...TAX.rates, { rate: 0, exemption: "§ 4 Nr. 20 UStG" }] };

/** What holders may do at each event. The last one is cancelled. */
const SEASON = {
  "Returns for money": { returns: { kept: 1_250 } },
  "Returns for credit": { returns: { kept: 700, as_credit: true } },
  Resale: { resale: { kept: 1_000 } },
  Cancelled: { returns: { kept: 500 } },
};

async function createEvent(manager, name, rows) {
  const prices = (price) => ({ price, type_prices: [Math.floor(price * 0.61), Math.floor(price * 0.37)] });
  const seated = Object.entries(PRICES).map(([name, price]) => ({ name, rows, seats_per_row: SEATS_PER_ROW, ...prices(price) }));
  const { event_id } = await post(manager, "/api/v1/events", {
    name, venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, spread: 1,
    hold_seconds: 3_600, max_per_order: 6, max_per_buyer: 1_000,
    sections: [...seated, { name: STANDING, capacity: rows * SEATS_PER_ROW, ...prices(1_207) }],
    ticket_types: TYPES.map((name) => ({ name })),
    about: { starts_at: inDays(40), time_zone: "Europe/Berlin", tax, after_sale: SEASON[name], doors: [{ name: "North", from: inDays(-1_000) }] },
  });
  return { id: event_id, name, rules: SEASON[name], isCancelled: false };
}

/** Returns when every node has applied what was acknowledged before. Reading the tills makes a node catch up with all shards. */
export async function catchUp(manager) {
  // Consecutive requests go to consecutive nodes.
  await Promise.all([0, 1, 2].map(() => get(manager, "/api/v1/organizer/closings?limit=1")));
}

/** Creates the house, with halls that are large enough for this number of changes. */
export async function openHouse(seed, changes) {
  const manager = { name: "manager", ...(await post(null, "/dev/token", { subject: "manager", role: "organizer" })) };
  await send(manager, "PATCH", "/api/v1/house", { revision: 0, face: { name: "Old Theatre" } });
  await catchUp(manager);
  const house = { manager, clerks: [], customers: [], events: [] };
  for (const name of CLERKS) {
    await post(manager, "/api/v1/house/members", { email: `${name}.${seed}@example.org`, role: "box_office" });
    house.clerks.push(await signIn({ client: { send }, seed }, name, "organizer"));
  }
  for (const name of CUSTOMERS) house.customers.push(await signIn({ client: { send }, seed }, name, "buyer"));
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
