// The model of one season's money: what each step has promised, and who has received what. It sends no request, and takes no amount from
// an answer. Amounts are in cents, and shares in basis points. Its state is plain data, so that a backup is a `structuredClone`.
//
// An order has two purses: `own` for its payment, and `extra` for surcharges. In each, `left` pays for valid tickets, and `kept` was
// retained for returned ones, as a fee or for credit. All surcharges of an order use one method, so the manual decides every refund.

export const sum = (items, amountOf = (item) => item) => items.reduce((total, item) => total + amountOf(item), 0);
const shareOf = (amount, share) => Math.floor((amount * share) / 10_000);

export const priceOf = (order) => sum(order.tickets, (ticket) => ticket.price);
export const heldOf = (order) => order.own.left + order.extra.left;
export const keptOf = (order) => order.own.kept + order.extra.kept;
export const owedOf = (order) => sum(order.debts, (debt) => debt.amount);
/** Money of valid tickets that the buyer has received already. It counts for the tickets that are refunded next. */
export const advanceOf = (order) => priceOf(order) - heldOf(order);
export const worthOf = (order, tickets) => Math.max(priceOf({ tickets }) - advanceOf(order), 0);
/** `fees` is negative while the buyer has credit whose money the organizer has lost. */
export const feesOf = (order) => Math.max(order.fees, 0);
export const isDisputed = (order) => order.chargedBack + order.failed > 0;
/** A loss is set against the order's money or credit, so its tickets cannot be returned, resold or exchanged. */
export const bearsLoss = (order) => isDisputed(order) || order.claimed > 0;
export const incomeOf = (order) => order.paid - order.returned - order.chargedBack;
/** The refunds and exchanges that a chargeback has replaced. */
const offsetOf = (order) => (order.failed > 0 ? 0 : sum(order.cover.debts, (debt) => debt.amount) + sum(order.links, (link) => link.disputed));
/** A chargeback undoes neither a sale nor a refund that it replaces. Negative if a clerk has paid out money whose debit bounced later. */
export const revenueOf = (order) => order.paid - order.returned - offsetOf(order);
/** Corrections take back no more than was invoiced. */
export const invoicedOf = (order) => Math.max(revenueOf(order), 0);
export const atProvider = (order) => (order.captured > 0 ? order.captured - order.refunded - order.chargedBack - order.failed : 0);
/** For the new order of an exchange, the account of exchanges stands in for the provider. */
const inExchanges = (order) => order.carriedIn - order.carriedOut - order.refundedIn - (order.captured > 0 ? 0 : order.chargedBack + order.failed);

/** Online money, and that of several methods, is `carried` after an exchange. The provider no longer refunds it. */
const isOfProvider = (method) => method === "online" || method === "carried";
/** The surcharges that these tickets do not need. */
const spareOf = (order, tickets) => Math.max(order.extra.left - sum(tickets, (ticket) => ticket.price - ticket.lowest), 0);

/** Takes up to `amount` from a member of a purse, and returns how much that was. */
function take(purse, member, amount) {
  const taken = Math.max(0, Math.min(amount, purse[member]));
  purse[member] -= taken;
  return taken;
}

/** Takes up to `amount` from some debts, and returns the parts that were taken. */
function takeDebts(debts, amount) {
  const purse = { left: amount };
  return debts.map((debt) => ({ ...debt, amount: take(debt, "amount", take(purse, "left", debt.amount)) }));
}

const ownDebtsOf = (order) => order.debts.filter(({ method }) => isOfProvider(method));
/** The debts of money that the provider has taken. */
export const ownOwedOf = (order) => sum(ownDebtsOf(order), (debt) => debt.amount);

function takeOwnDebts(order, amount) {
  const taken = takeDebts(ownDebtsOf(order), amount);
  order.debts = order.debts.filter((debt) => debt.amount > 0);
  return taken;
}

/** What the order's payment would have in debts and for tickets without its dispute. */
const undisputedOf = (order) => [ownOwedOf(order) + sum(order.cover.debts, (debt) => debt.amount), order.own.left + order.cover.tickets];

const undisputedIn = (link) => link.own - link.disputed;

/** The spent credit that has not gone back. */
const unreturnedOf = (order) => sum(order.tickets, (ticket) => ticket.credit) + order.withheld;

/** The part of an order's dispute that its money does not cover. */
function beyondMoneyOf({ cover, links, chargedBack, failed }) {
  const covered = sum(cover.debts, (debt) => debt.amount) + cover.tickets + cover.kept + sum(links, (link) => link.disputed);
  return Math.max(chargedBack + failed - covered, 0);
}

/** The part of an order's dispute that neither its money nor its fees cover. */
const uncoveredOf = (order) => Math.max(beyondMoneyOf(order) - Math.max(order.fees - order.withheld, 0), 0);

/** The granted credit that cannot be spent, because the bank has taken the money of the order. */
function frozenOf(order) {
  const lost = beyondMoneyOf(order) + Math.min(order.cover.tickets, advanceOf(order));
  return Math.min(order.granted, Math.max(lost - feesOf(order), 0) + Math.max(order.withheld - order.fees, 0));
}

/** The members of a share that a loss takes after each of the order's own amounts. */
const TURNS = { dispute: ["owed", "held", "credited", "rest"], refund: ["owed", "credited", "held", undefined, "rest"] };

/** Takes a loss from the amounts in `own`, each time from the order before its exchanges. */
function divide(amount, own, shares, turns = TURNS.dispute) {
  const [purse, carried] = [{ left: amount }, shares.map(() => 0)];
  const taken = own.map((available, turn) => {
    const part = take(purse, "left", available);
    shares.forEach((share, index) => (carried[index] += take(purse, "left", share[turns[turn]] ?? 0)));
    return part;
  });
  return [taken, carried];
}

/** The earlier terms of return, unless the event's present ones are as good. */
function bestTerms(earlier, event) {
  const present = event.rules.returns;
  const isAsGood = present && (!earlier || (present.kept <= earlier.kept && (!present.as_credit || earlier.as_credit)));
  return isAsGood ? present : earlier;
}

/** The terms under which the buyer can return tickets now. */
export function returnTerms(order, event) {
  const terms = bestTerms(order.terms, event);
  // Only the order's own payment becomes credit.
  return bearsLoss(order) || (terms?.as_credit && order.own.left < priceOf(order)) ? undefined : terms;
}

/** The money and the credit that a ticket promises under these terms. */
export function statedRefund(order, ticket, terms) {
  const [money, credit] = [ticket.price, ticket.credit].map((amount) => amount - shareOf(amount, terms.kept));
  return terms.as_credit ? { money: 0, credit: money + credit } : { money: Math.max(money - advanceOf(order), 0), credit };
}

/** Bought for nothing, and neither because of a promo code nor because a clerk has waived a difference. */
export const isComplimentary = ({ promo, isWaived, first }) => !promo && !isWaived && first.discount > 0 && first.paid === 0;

/** The same ticket on a seat whose full price is `full`. It keeps its promo code or what a clerk has waived, and the credit that it needs. */
export function repriced(ticket, full) {
  const waived = isComplimentary(ticket) ? full : Math.min(ticket.first.discount, Math.max(full - ticket.first.paid, 0));
  const discount = ticket.promo ? Math.min(ticket.promo, full) : waived;
  const credit = Math.min(ticket.credit, full - discount);
  const price = full - discount - credit;
  return { ...ticket, discount, credit, price, lowest: Math.min(ticket.lowest, price) };
}

/** The rates and gross amounts on an invoice for these tickets. An area can have its own rate, and extras contain no fee. */
function invoiceLines({ tax, areas }, tickets) {
  return tickets.flatMap(({ area, kind, type, price }) => {
    const fee = kind ? 0 : Math.min(tax.fee.amount, price);
    const { rate } = areas.find(({ name }) => name === area)?.tax_rate ?? tax.rates[type];
    return [[rate, price - fee], [tax.fee.tax.rate, fee]];
  });
}

export class Model {
  /** `credit`: the balance of each customer, by name. `tills`: every movement in a till. `bank.mjs` describes the rest. */
  state = { orders: [], credit: {}, tills: [], awaited: [], imported: 0, listed: [] };

  balance(customer) {
    return this.state.credit[customer] ?? 0;
  }

  /** The balance without frozen credit. That of the purchase to which the order `own` belongs is not subtracted. */
  spendable(customer, own) {
    const purchaseOf = (order) => order && (order.origins?.at(-1) ?? order.id);
    const others = this.state.orders.filter((order) => order.customer === customer && purchaseOf(order) !== purchaseOf(own));
    return Math.max(this.balance(customer) - sum(others, frozenOf), 0);
  }

  /** The orders that were exchanged for this one, also in several steps. */
  originsOf(order) {
    return this.state.orders.filter(({ id }) => order.origins?.includes(id));
  }

  /** Whether the buyer may have got back the money of exchanged tickets. The box office decides about these. */
  hasDoubtfulOrigin(order) {
    return this.originsOf(order).some((origin) => isDisputed(origin) || origin.hasForeignRefund);
  }

  /** The first order of a purchase with all its exchanges, and how much more than their money the buyer has got back. */
  #purchaseOf(order) {
    const orders = this.familyOf(this.#order(order.origins?.at(-1) ?? order.id)).sort((one, other) => (one.id < other.id ? -1 : 1));
    const { sales, fees, chargebacks } = this.accounts(orders);
    return { orders, shortfall: sales + fees + chargebacks + sum(orders, (one) => heldOf(one) + unreturnedOf(one)) };
  }

  /** No till pays out at once for an overdrawn purchase. */
  isOverdrawn(order) {
    return this.#purchaseOf(order).shortfall > 0;
  }

  /** Sets the shortfall of a purchase against the spent credit that the orders' own disputes do not need. */
  #claimCredit(order) {
    const { orders, shortfall } = this.#purchaseOf(order);
    const neededOf = (one) => Math.min(uncoveredOf(one), unreturnedOf(one));
    const purse = { left: shortfall - sum(orders, neededOf) };
    for (const one of orders) {
      const claim = take(purse, "left", unreturnedOf(one) - neededOf(one));
      if (claim === one.claimed) continue;
      one.claimed = claim;
      this.#returnCredit(one, 0);
    }
  }

  /** Lets the customer's credit pay for reserved tickets, one after the other, but not for donations. */
  spendCredit(customer, tickets) {
    for (const ticket of tickets.filter(({ kind }) => kind !== "donation")) {
      ticket.credit = Math.min(ticket.price, this.spendable(customer));
      ticket.price -= ticket.credit;
      this.state.credit[customer] = this.balance(customer) - ticket.credit;
    }
  }

  /** `method` is `online`, or that of the till of `clerk`. `carried` is the purse that an exchange brings. `terms` are those at an earlier reservation. */
  sell({ id, event, customer, tickets, account, terms }, method, clerk, carried) {
    const order = {
      id, customer, account, event: event.id, terms: bestTerms(terms, event), firstInvoice: priceOf({ tickets }) > 0 ? invoiceLines(event, tickets) : undefined,
      tickets: tickets.map((ticket) => ({ ...ticket, lowest: ticket.price, holder: customer, first: { discount: ticket.discount, paid: ticket.price + ticket.credit } })),
      own: { left: 0, kept: 0 }, extra: { left: 0, kept: 0 }, debts: [], cover: { debts: [], tickets: 0, kept: 0 }, disputes: [], links: [],
      paid: 0, returned: 0, fees: 0, chargedBack: 0, failed: 0, captured: 0, refunded: 0, carriedIn: 0, carriedOut: 0, refundedIn: 0, foreign: 0, paidOut: 0,
      spent: sum(tickets, (ticket) => ticket.credit), granted: 0, withheld: 0, claimed: 0,
    };
    if (carried?.left > 0) Object.assign(order, { own: carried, paid: carried.left, carriedIn: carried.left });
    this.#receive(order, priceOf(order) - order.carriedIn, method, clerk);
    this.state.orders.push(order);
    return order;
  }

  #receive(order, amount, method, clerk) {
    if (amount === 0) return;
    const purse = order.own.method ? order.extra : order.own;
    Object.assign(purse, { method, left: purse.left + amount });
    order.paid += amount;
    if (method === "online") order.captured += amount;
    else this.state.tills.push({ order: order.id, clerk, method, taken: amount, returned: 0 });
  }

  /** Money goes back the way it came. That of a till is owed unless `clerk` pays it out. */
  #giveBack(order, { method }, amount, clerk) {
    if (amount === 0) return;
    order.returned += amount;
    if (method === "online" && !order.isExpired) order.refunded += amount;
    else if (isOfProvider(method) || !clerk) order.debts.push({ method, amount, hasFailed: method === "online" });
    else this.state.tills.push({ order: order.id, clerk, method, taken: 0, returned: amount });
  }

  #grant(order, amount) {
    order.granted += amount;
    if (amount !== 0) this.state.credit[order.customer] = this.balance(order.customer) + amount;
  }

  /** Spent credit goes back, except for what the order's dispute and claim need. Withheld credit counts as a fee. */
  #returnCredit(order, amount) {
    const { withheld } = order;
    order.withheld = Math.min(amount + withheld, uncoveredOf(order) + order.claimed);
    order.fees += order.withheld - withheld;
    this.#grant(order, amount + withheld - order.withheld);
  }

  /** Refunds what the valid tickets do not need, surcharges first as far as they were paid for other ones. */
  #refundSurplus(order, clerk) {
    const surplus = Math.max(-advanceOf(order), 0);
    const own = take(order.own, "left", surplus - spareOf(order, order.tickets));
    this.#giveBack(order, order.own, own, clerk);
    this.#giveBack(order, order.extra, take(order.extra, "left", surplus - own), clerk);
  }

  /** Voids tickets. The organizer keeps the share `terms.kept` of each, and `fee` of all. */
  refundTickets(order, tickets, { terms = { kept: 0 }, fee = 0, clerk } = {}) {
    let due = fee + sum(tickets, (ticket) => (terms.as_credit ? ticket.price : shareOf(ticket.price, terms.kept)));
    const credit = sum(tickets, (ticket) => statedRefund(order, ticket, terms).credit);
    for (const purse of [order.own, order.extra]) {
      const kept = take(purse, "left", due);
      purse.kept += kept;
      order.fees += kept;
      due -= kept;
    }
    order.fees += sum(tickets, (ticket) => ticket.credit) - credit;
    this.#returnCredit(order, credit);
    order.tickets = order.tickets.filter((ticket) => !tickets.includes(ticket));
    this.#refundSurplus(order, clerk);
  }

  /** The order's event is cancelled. Online money that exchanges have brought goes back to the first order's payment. */
  cancel(order) {
    const owed = ownOwedOf(order);
    this.refundTickets(order, order.tickets);
    const chain = [order, ...(order.origins ?? []).map((id) => this.#order(id))];
    const first = chain.at(-1);
    if (first === order || first.captured === 0 || isDisputed(first)) return;
    const links = chain.slice(1).map((earlier, index) => earlier.links.find(({ id }) => id === chain[index].id));
    const amount = Math.min(ownOwedOf(order) - owed, ...links.map((link) => link.own));
    if (amount === 0) return;
    takeOwnDebts(order, amount);
    links.forEach((link, index) => {
      link.own -= amount;
      chain[index].refundedIn += amount;
      chain[index + 1].carriedOut -= amount;
    });
    // The exchange has counted it as returned already.
    first.returned -= amount;
    this.#giveBack(first, first.own, amount);
  }

  /** Replaces a ticket with the one for another seat. */
  move(order, before, after, method, clerk, paysOut) {
    order.tickets = [...order.tickets.filter((ticket) => ticket !== before), after];
    this.#receive(order, Math.max(after.price - before.price, 0), method, clerk);
    this.#returnCredit(order, before.credit - after.credit);
    this.#refundSurplus(order, paysOut ? clerk : undefined);
  }

  /** What a refund of `tickets` would return pays for `reserved` first. Returns the new order. */
  exchange(order, tickets, reserved, { method, clerk, paysOut }) {
    const value = worthOf(order, tickets);
    const own = Math.max(Math.min(value - spareOf(order, order.tickets.filter((ticket) => !tickets.includes(ticket))), order.own.left), 0);
    const first = own > 0 ? order.own.method : order.extra.method;
    const isMixed = value > own && first !== order.extra.method;
    const left = Math.min(value, priceOf(reserved));
    order.links.push({ id: reserved.id, own: take(order.own, "left", Math.min(own, left)), disputed: 0, isVoid: false });
    take(order.extra, "left", left - own);
    order.returned += left;
    order.carriedOut += left;
    this.refundTickets(order, tickets, { clerk: paysOut ? clerk : undefined });
    const credit = sum(reserved.tickets, (ticket) => ticket.credit);
    this.#grant(order, -credit);
    order.spent -= credit;
    return this.sell(reserved, method, clerk, { left, kept: 0, method: isMixed || isOfProvider(first) ? "carried" : first });
  }

  /** Returns how much of `amount` the purses had in `member`. */
  #refundFrom(order, purses, member, amount, clerk) {
    let left = amount;
    for (const purse of purses) {
      const taken = take(purse, member, left);
      this.#giveBack(order, purse, taken, clerk);
      left -= taken;
    }
    return amount - left;
  }

  /** The tickets stay valid. Fees go back first. */
  refundAmount(order, amount, clerk) {
    const fees = this.#refundFrom(order, [order.extra, order.own], "kept", Math.min(amount, feesOf(order)), clerk);
    order.fees -= fees;
    this.#refundFrom(order, [order.own, order.extra], "left", amount - fees, clerk);
  }

  payOutCredit(order, amount, clerk) {
    this.#refundFrom(order, [order.extra, order.own], "kept", amount, clerk);
    this.#grant(order, -amount);
  }

  /** The money becomes a fee, unless valid tickets lack some that was refunded in the dashboard. */
  withdrawCredit(order, amount) {
    this.#grant(order, -amount);
    const needed = isDisputed(order) ? 0 : take(order.own, "kept", Math.min(amount, advanceOf(order), order.foreign));
    order.foreign -= needed;
    order.own.left += needed;
    order.fees += amount - needed;
    this.#claimCredit(order);
  }

  payOutDebts(order, clerk, chosen) {
    order.paidOut += ownOwedOf(order);
    for (const { method, amount } of order.debts.splice(0)) {
      const way = chosen ?? (isOfProvider(method) ? "transfer" : method);
      this.state.tills.push({ order: order.id, clerk, method: way, taken: 0, returned: amount });
    }
  }

  #order(id) {
    return this.state.orders.find((order) => order.id === id);
  }

  /** An order, and all that have come from exchanges of its tickets. */
  familyOf(order) {
    return [order, ...order.links.flatMap(({ id }) => this.familyOf(this.#order(id)))];
  }

  /** What has become of the money of each exchange of an order. `amountOf`: how much of a link's money counts. */
  #sharesOf(order, amountOf = (link) => link.own) {
    return order.links.map((link) => {
      const [later, purse] = [this.#order(link.id), { rest: amountOf(link) }];
      const further = this.#sharesOf(later);
      const [debts, tickets] = undisputedOf(later);
      const owed = take(purse, "rest", debts + sum(further, (share) => share.owed));
      const held = take(purse, "rest", tickets + sum(further, (share) => share.held));
      const credited = take(purse, "rest", Math.min(later.own.kept, later.granted) + sum(further, (share) => share.credited));
      return { owed, held, credited, rest: purse.rest };
    });
  }

  /** What a refund in the dashboard covers of the order's own money: debts, unspent credit, tickets, spent credit, payouts and fees. */
  #coverableOf(order) {
    const { left, kept } = order.own;
    const fees = Math.min(kept, feesOf(order));
    const unspent = Math.min(kept - fees, this.spendable(order.customer, order));
    return [ownOwedOf(order), unspent, left, kept - fees - unspent, order.paidOut, fees];
  }

  /** A refund in the provider's dashboard. Tickets become void if it leaves only the order's fees, or nothing if they had no money before. */
  refundAtProvider(order, total) {
    const [coverable, shares] = [this.#coverableOf(order), this.#sharesOf(order, undisputedIn)];
    const left = sum(coverable) + sum(order.links, undisputedIn) - total;
    const hasMoney = order.own.left + sum(shares, (share) => share.held) > 0;
    const isBeyondDebts = total > ownOwedOf(order) + sum(shares, (share) => share.owed);
    const hasAdvance = this.familyOf(order).some((one) => advanceOf(one) > 0);
    order.refunded += total;
    this.#refundForeign(order, total, hasMoney ? left <= coverable.at(-1) : left <= 0 && isBeyondDebts && hasAdvance);
    this.#claimCredit(order);
  }

  #refundForeign(order, total, isRest) {
    const { own } = order;
    const [[debts, unspent, left, spent, paidOut, fees], carried] = divide(total, this.#coverableOf(order), this.#sharesOf(order, undisputedIn), TURNS.refund);
    const lost = total - debts - sum(carried);
    takeOwnDebts(order, debts);
    own.left -= left;
    own.kept -= unspent + spent + fees;
    order.paidOut -= paidOut;
    order.fees -= spent + fees;
    this.#grant(order, -unspent);
    order.returned += lost;
    order.foreign += lost;
    order.hasForeignRefund = true;
    order.carriedOut -= sum(carried);
    if (isRest) this.refundTickets(order, order.tickets);
    if (!order.origins) this.#claimCredit(order);
    order.links.forEach((link, index) => {
      const [later, isNew] = [this.#order(link.id), carried[index] > 0 || (isRest && !link.isVoid)];
      link.own -= carried[index];
      link.isVoid ||= isRest;
      later.refundedIn += carried[index];
      if (isNew) this.#refundForeign(later, carried[index], link.isVoid);
    });
  }

  /** Takes back credit whose money the organizer has lost, as far as the customer still has any. */
  #withdrawUnpaidCredit(order) {
    const unpaid = Math.max(Math.min(order.withheld - order.fees, order.granted, this.balance(order.customer)), 0);
    this.#grant(order, -unpaid);
    order.fees += unpaid;
  }

  /** The bank's money replaces debts of the provider first, and then what could still be refunded. */
  #cover(order, amount) {
    const debts = takeOwnDebts(order, amount);
    const covered = sum(debts, (debt) => debt.amount);
    const tickets = take(order.own, "left", amount - covered);
    order.returned -= covered;
    const kept = order.failed > 0 ? take(order.own, "kept", amount - covered - tickets) : 0;
    order.fees -= kept;
    order.cover = { debts: [...order.cover.debts, ...debts], tickets: order.cover.tickets + tickets, kept: order.cover.kept + kept };
  }

  /** The money pays for valid tickets again. That of void ones is owed. */
  #uncover(order, amount) {
    const tickets = take(order.cover, "tickets", amount);
    const needed = Math.min(tickets, advanceOf(order));
    const debts = [{ method: order.own.method, amount: tickets - needed }, ...takeDebts(order.cover.debts, amount - tickets)];
    order.own.left += needed;
    order.returned += sum(debts, (debt) => debt.amount);
    order.debts.push(...debts.filter((debt) => debt.amount > 0));
  }

  /** The bank has `amount` of the order's payment now, after a chargeback or after a bounce. An order of a season has only one of them. */
  #setDispute(order, status, amount) {
    const [isBounce, before] = [status === "bounced", order.chargedBack + order.failed];
    if (before === amount) return;
    order.disputes = [amount > 0 ? { status, amount } : { status: "won", amount: before }];
    order[isBounce ? "failed" : "chargedBack"] = amount;
    order.paid -= order.failed;
    // What is left after a win stays where it is covered.
    const [, carried] = before > 0
      ? divide(amount, [sum(order.cover.debts, (debt) => debt.amount), order.cover.tickets, order.own.kept, 0], this.#sharesOf(order, (link) => link.disputed))
      : divide(amount, [...undisputedOf(order), order.own.kept, 0], this.#sharesOf(order));
    const change = amount - sum(carried) - sum(undisputedOf(order)) + ownOwedOf(order) + order.own.left;
    if (change > 0) this.#cover(order, change);
    else this.#uncover(order, -change);
    order.links.forEach((link, index) => {
      order.returned -= carried[index] - link.disputed;
      order.carriedOut -= carried[index] - link.disputed;
      Object.assign(link, { disputed: carried[index], isVoid: link.isVoid || isBounce });
    });
    this.#returnCredit(order, 0);
    if (before === 0) for (const ticket of order.tickets) ticket.isListed = false;
    if (isBounce) {
      this.refundTickets(order, order.tickets);
      this.#withdrawUnpaidCredit(order);
    }
    if (!order.origins) this.#claimCredit(order);
    for (const link of order.links) {
      const later = this.#order(link.id);
      this.#setDispute(later, status, link.disputed);
      if (isBounce) this.#refundForeign(later, 0, true);
    }
    if (!order.origins) this.#claimCredit(order);
  }

  chargeBack(order, amount) {
    this.#setDispute(order, "charged_back", amount);
  }

  winDispute(order, amount) {
    this.#setDispute(order, "charged_back", order.chargedBack - amount);
  }

  bounce(order) {
    this.#setDispute(order, "bounced", atProvider(order));
  }

  /** Debits less credits of each account, for these orders. */
  accounts(orders) {
    const tills = this.state.tills.filter((line) => orders.some((order) => order.id === line.order));
    const inTill = (method) => sum(tills.filter((line) => line.method === method), (line) => line.taken - line.returned);
    const accounts = {
      provider: sum(orders, atProvider),
      cash: inTill("cash"),
      card: inTill("card"),
      transfer: inTill("transfer"),
      owed: -sum(orders, owedOf),
      credit: sum(orders, (order) => order.spent - order.granted),
      fees: -sum(orders, feesOf),
      exchanges: sum(orders, inExchanges),
      chargebacks: sum(orders, (order) => order.chargedBack - offsetOf(order)),
    };
    return { ...accounts, sales: -sum(Object.values(accounts)) };
  }
}
