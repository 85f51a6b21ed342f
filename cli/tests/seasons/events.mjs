// Steps of the manager that concern a whole event.

import { agree } from "./differences.mjs";
import { inDays, randomTerms } from "./house.mjs";
import { checkEvent } from "./reports.mjs";

export async function postpone(season) {
  const event = season.pickEvent((event) => !event.dates);
  event.days += 7;
  season.note(event.id, event.name);
  await season.patch(season.manager, `/events/${event.id}`, { about: { starts_at: inDays(event.days) } });
  return [];
}

export async function changeTerms(season) {
  const { random } = season;
  const event = season.pickEvent((event) => !event.hasNewTerms && !event.awaitsPayment);
  const rules = { ...event.rules, returns: random.chance(0.2) ? undefined : randomTerms(random, random.chance(0.5)) };
  season.note(event.id, `${event.name}: ${JSON.stringify(rules)}`);
  await season.patch(season.manager, `/events/${event.id}`, { about: { after_sale: rules } });
  Object.assign(event, { rules, hasNewTerms: true });
  return [];
}

/** Compares the sum that is stated before, and then what each order gets. */
export async function cancelEvent(season) {
  const event = season.pickEvent();
  season.note(event.id, event.name);
  await agree((found) => checkEvent(found, season, event));
  await season.patch(season.manager, `/events/${event.id}/sale`, { action: "cancel" });
  event.isCancelled = true;
  const orders = season.ordersOf(event).filter((order) => order.tickets.length > 0);
  for (const order of orders) season.model.cancel(order);
  return [...orders, ...orders.flatMap((order) => season.model.originsOf(order))];
}
