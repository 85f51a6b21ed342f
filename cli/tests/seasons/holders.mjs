// Steps of ticket holders: returns, resale listings, transfers and invoice addresses.

import { agree } from "./differences.mjs";
import { euros } from "./house.mjs";
import { bearsLoss, invoicedOf, returnTerms, statedRefund } from "./model.mjs";

const isWithBuyer = (ticket, order) => order.customer && ticket.holder === order.customer && !ticket.isListed && ticket.kind !== "donation";

/** Compares the amounts that a ticket states in two of its fields. Without `terms` it must state none. */
async function checkStated(season, order, ticket, [field, creditField], terms) {
  const expected = terms && statedRefund(order, ticket, terms);
  await agree(async (found) => {
    const view = await season.get(season.customer(order.customer), `/tickets/${ticket.id}`);
    const stated = view[field] ? { money: view[field].amount, credit: view[creditField]?.amount ?? 0 } : undefined;
    found.same(`${field} of the ticket`, stated, expected);
  });
  return expected;
}

export async function returnTicket(season) {
  const { order, ticket, event } = season.pickTicket((ticket, order) => isWithBuyer(ticket, order) && !season.model.hasDoubtfulOrigin(order));
  const [holder, terms] = [season.customer(order.customer), returnTerms(order, event)];
  season.note(order.id, `${ticket.price} (credit ${ticket.credit}) under ${JSON.stringify(terms)}`);
  const stated = await checkStated(season, order, ticket, ["refund", "refund_credit"], terms);
  if (!stated) {
    await season.refused(holder, "/returns", { ticket_ids: [ticket.id], refund: euros(ticket.price) });
    return [order];
  }
  const refund_credit = stated.credit > 0 ? euros(stated.credit) : undefined;
  await season.post(holder, "/returns", { ticket_ids: [ticket.id], refund: euros(stated.money), refund_credit });
  season.model.refundTickets(order, [ticket], { terms });
  season.count(terms.as_credit ? "return for credit" : "return for money");
  return [order];
}

export async function listForResale(season) {
  const mayList = (order, event) => event.rules.resale && !season.model.hasDoubtfulOrigin(order);
  const { order, ticket, event } = season.pickTicket((ticket, order, event) => isWithBuyer(ticket, order) && mayList(order, event));
  season.note(order.id, `${ticket.price} (credit ${ticket.credit})`);
  const terms = bearsLoss(order) ? undefined : event.rules.resale;
  const stated = await checkStated(season, order, ticket, ["resale_refund", "resale_credit"], terms);
  if (stated) {
    await season.post(season.customer(order.customer), "/resales", { ticket_ids: [ticket.id], refund: euros(stated.money) });
    ticket.isListed = true;
  }
  return [order];
}

/** Any later refund still goes to the buyer. */
export async function transfer(season) {
  const { order, ticket } = season.pickTicket((ticket) => ticket.holder && !ticket.isListed && ticket.kind !== "donation");
  const recipient = season.random.pick(season.customers.filter(({ name }) => name !== ticket.holder));
  season.note(order.id, `from ${ticket.holder} to ${recipient.name}`);
  await season.post(season.customer(ticket.holder), "/ticket-offers", { ticket_ids: [ticket.id], email: recipient.email });
  await season.post(recipient, "/ticket-offers/accept", { tickets: [{ ticket_id: ticket.id }] });
  ticket.holder = recipient.name;
  return [order];
}

/** Each company gets an invoice of its own, and what was issued before is cancelled. That needs an amount that is not refunded. */
export async function addressInvoice(season) {
  const order = season.pickOrder((order) => order.tickets.length > 0 && order.paid > 0 && invoicedOf(order) > 0 && (order.companies ?? 0) < 2);
  order.companies = (order.companies ?? 0) + 1;
  season.note(order.id, `company ${order.companies}`);
  const address = { company: `Company ${order.companies}`, address: "Mill Lane 1", postcode: "54321", town: "Lindhaven", country: "DE" };
  await season.patch(season.manager, `/orders/${order.id}/invoice-address`, address);
  return [order];
}
