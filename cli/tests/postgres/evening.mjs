// A small season with fixed prices: sales online and at the counter, refunds, a transfer, a change of seats, and scans.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { euros, inDays, signIn } from "../seasons/house.mjs";

export const PLAY = `O'Brien's "Play" \\N; 🎭`;
export const GRETA = `Greta "G" O'Hara \\ 🎉`;

const SELLER = { name: "Old Theatre", address: "Harbour Street 4", postcode: "12345", town: "Lindhaven", country: "DE", vat_id: "DE123456789" };

export async function createEvent(season, name) {
  const { event_id } = await season.post(season.manager, "/events", {
    name, venue: "Old Theatre", opens_at: inDays(-1), currency: "EUR", queue: null, max_per_order: 6, max_per_buyer: 20,
    ticket_types: [{ name: "Adults" }, { name: "Children" }],
    sections: [
      { name: "Stalls", rows: 2, seats_per_row: 5, price: 1_190, type_prices: [535] },
      { name: "Circle", rows: 1, seats_per_row: 5, price: 2_380, type_prices: [1_070] },
      { name: "Floor", capacity: 20, price: 595, type_prices: [214] },
    ],
    about: {
      starts_at: inDays(2), time_zone: "Europe/Berlin", tax: { seller: SELLER, rates: [{ rate: 1_900 }, { rate: 700 }] },
      doors: ["North 🚪", "South"].map((door) => ({ name: door, from: inDays(-1) })),
    },
  });
  return event_id;
}

export async function buy(season, person, event_id, seat_ids, types) {
  const { order_id } = await season.post(person, "/seats/reserve", { event_id, seat_ids });
  if (types) await season.post(person, `/orders/${order_id}/ticket-types`, { types });
  const { ticket_ids } = await season.post(person, `/orders/${order_id}/pay`, { payment_method: "pm_ok" });
  return { id: order_id, tickets: ticket_ids };
}

async function sellForCash(season, clerk, event_id, seat, customer) {
  const { order_id } = await season.post(clerk, "/organizer/orders", { event_id, seat_ids: [seat], until: inDays(1), ...customer });
  await season.post(clerk, `/organizer/orders/${order_id}/pay`, { method: "cash", price: euros(2_380) });
  return order_id;
}

async function scan(season, event_id, door, code, more = {}) {
  const scan_id = randomUUID();
  const scans = [{ scan_id, code, at: inDays(0), ...more }];
  const { results } = await season.post(season.manager, "/gate/scans", { event_id, door, scans });
  assert.ok(["admitted", "undone"].includes(results[0].result), JSON.stringify(results));
  return scan_id;
}

export async function playEvening(season) {
  const { client } = season;
  const manager = (season.manager = await client.send(null, "POST", "/dev/token", { subject: "manager", role: "organizer" }));
  await season.patch(manager, "/house", { revision: 0, face: { name: "Old Theatre" } });
  await season.post(manager, "/house/members", { email: `ada.${season.seed}@example.org`, role: "box_office" });
  const ada = await signIn(season, "ada", "organizer");
  const [greta, hugo, ines] = [await signIn(season, "greta", "buyer"), await signIn(season, "hugo", "buyer"), await signIn(season, "ines", "buyer")];
  await season.patch(greta, "/me", { name: GRETA });
  const event = await createEvent(season, PLAY);

  const family = await buy(season, greta, event, ["Stalls-1-1", "Stalls-1-2", "Stalls-1-3"]);
  await season.post(manager, `/orders/${family.id}/refund`, { ticket_ids: [family.tickets[2]] });
  await season.post(greta, "/ticket-offers", { ticket_ids: [family.tickets[1]], email: hugo.email });
  await season.post(hugo, "/ticket-offers/accept", { tickets: [{ ticket_id: family.tickets[1] }] });

  const child = await buy(season, hugo, event, ["Stalls-2-1"], ["Children"]);
  const move = { tickets: [{ ticket_id: child.tickets[0], seat_id: "Circle-1-2" }], price: euros(1_070), method: "card" };
  await season.post(ada, `/organizer/orders/${child.id}/move`, move);

  const regretted = await buy(season, ines, event, ["Stalls-2-2"]);
  await season.post(manager, `/orders/${regretted.id}/refund`, {});

  await sellForCash(season, ada, event, "Circle-1-1", { name: "Walter Walk-in", email: "walter@example.org" });
  const owed = await sellForCash(season, ada, event, "Circle-1-3", {});
  await season.post(manager, `/orders/${owed}/refund`, { pay_out: false });

  // Neither a reservation nor a blocked seat is sold.
  await season.post(ines, "/seats/reserve", { event_id: event, seat_ids: ["Stalls-2-3"] });
  await season.patch(manager, `/events/${event}/seats`, { block: ["Stalls-2-5"] });
  await season.post(manager, `/events/${event}/imported-tickets?accept_seats=true`, { tickets: [{ code: "TK-0047" }, { code: "TK-0048" }] });

  const codeOf = async (person, ticket) => (await season.get(person, `/tickets/${ticket}`)).code;
  await scan(season, event, "North 🚪", await codeOf(greta, family.tickets[0]));
  await scan(season, event, "North 🚪", "TK-0047");
  const code = await codeOf(hugo, family.tickets[1]);
  await scan(season, event, "South", code, { kind: "undo", undoes: await scan(season, event, "South", code) });
  return { event, family, child, greta, hugo, ines };
}
