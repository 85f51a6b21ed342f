//! Risk and trust signals, derived only from data that all orders have.
//!
//! A signal is seldom a proof: families share a card, and fans come to many evenings. So a signal is weak or absent
//! where honest buyers are, and grows from there (`growth`). `trial` shows how many of those who showed a signal have
//! come to the event.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::ReviewSign;
use ledger::{BuyerId, Instrument, Timestamp};

use super::groups::senders;
use super::growth::{CLOSE_HOUSEHOLD, FULL, HOUSEHOLD, MODEST_HOUSEHOLD, share, strength};
use super::paid_orders::{KnownEvent, PaidOrder, PaidOrders};
use super::patterns::{Pattern, Resemblance};

const AT_ONCE_MS: u64 = 60_000;

/// Tickets that each member of a household is expected to buy with its card.
const TICKETS_PER_MEMBER: usize = 2;

/// Tickets of one card beyond those at which the signal has its weight.
const SURPLUS_TICKETS_FULL: usize = 8;

const COMING_EVENTS_MIN: usize = 5;

const COMING_TICKETS_MIN: usize = 10;

/// A family's season.
const COMING_TICKETS_FULL: usize = 40;

/// Recipients of one buyer's tickets for one event that count. More are a class or a club.
const RECIPIENTS_PER_EVENT_MAX: usize = 8;

/// Recipients beyond a household at which the signal has its weight.
const RECIPIENTS_FULL: usize = 8;

/// Of one buyer. An order has three attempts, so one that is paid has had at most two declined ones.
const REFUSED_MIN: usize = 2;

/// From this number on, the signal grows.
const REFUSED_FULL: usize = 4;

/// Between choosing seats and the payment. People need longer, also with the wallet of their phone.
const FAST_MS: u64 = 10_000;

/// Between the opening of the sale and the payment.
const FAST_SINCE_OPENING_MS: u64 = 20_000;

const REGULAR_MS: u64 = 180 * 24 * 3_600_000;

const REGULAR_EVENTS_MIN: usize = 3;

/// A signal with its evidence. Fields that do not apply to it are 0 or empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signal {
    pub sign: ReviewSign,
    /// In percent of the signal's weight.
    pub strength: u32,
    /// As in [`api_types::review::ReviewReason`], and so are the following.
    pub variant: Option<&'static str>,
    pub accounts: u32,
    pub count: u32,
    pub events: u32,
    pub names: Vec<String>,
}

impl Signal {
    fn new(sign: ReviewSign, strength: u32, accounts: usize, count: impl TryInto<u32>) -> Self {
        Self {
            sign,
            strength,
            variant: None,
            accounts: u32::try_from(accounts).unwrap_or(u32::MAX),
            count: count.try_into().unwrap_or(u32::MAX),
            events: 0,
            names: Vec::new(),
        }
    }

    fn at_events(self, events: usize) -> Self {
        Self {
            events: u32::try_from(events).unwrap_or(u32::MAX),
            ..self
        }
    }

    fn with_names<'a>(self, names: impl IntoIterator<Item = &'a String>) -> Self {
        Self {
            names: names.into_iter().cloned().collect(),
            ..self
        }
    }

    fn with_variant(self, variant: Option<&'static str>) -> Self {
        Self { variant, ..self }
    }
}

/// A group of orders with everything that is known.
struct Review<'a> {
    all: &'a PaidOrders,
    event: &'a KnownEvent,
    group: &'a [&'a PaidOrder],
    /// The orders of the group by buyer, oldest first.
    buyers: BTreeMap<BuyerId, Vec<&'a PaidOrder>>,
    /// When the first seats were chosen. What happened later does not speak for the buyer.
    from: Timestamp,
    /// The number of accounts up to which the group is a household.
    household: usize,
    /// The strongest one.
    pattern: Option<&'a Pattern>,
}

/// The signals of a group, whose orders are sorted by time. `patterns` are those of its buyers.
pub fn signals(all: &PaidOrders, group: &[&PaidOrder], patterns: &[&Pattern]) -> Vec<Signal> {
    let Some(first) = group.first() else {
        return Vec::new();
    };
    let mut review = Review {
        all,
        event: &all.events[first.event],
        group,
        buyers: BTreeMap::new(),
        from: first.opened_at,
        household: HOUSEHOLD,
        pattern: None,
    };
    for order in group {
        review.buyers.entry(order.buyer).or_default().push(order);
    }
    let has_series = patterns.iter().any(|it| it.kind == Resemblance::Series);
    if seats(group) <= review.event.seats_max.into() {
        review.household = MODEST_HOUSEHOLD;
    } else if has_series && review.card_sharers() == (review.buyers.len(), 1) {
        review.household = CLOSE_HOUSEHOLD;
    }
    // Of equally strong ones, the last is taken.
    let patterns = patterns.iter().rev().copied();
    review.pattern = patterns.max_by_key(|it| review.pattern_strength(it));
    let found = [
        review.shared_card(),
        review.address_pattern(),
        review
            .passed_on()
            .into_iter()
            .chain(review.collected())
            .max_by_key(|it| it.strength),
        review.at_once(),
        review.many_events(),
        review.refused(),
        review.fast(),
        review.many_tickets(),
        review.came_before(),
        review.regular(),
    ];
    let found = found.into_iter().flatten();
    found.filter(|signal| signal.strength > 0).collect()
}

pub fn seats(orders: &[&PaidOrder]) -> u32 {
    orders.iter().map(|order| u32::from(order.seats)).sum()
}

impl Review<'_> {
    /// All orders of these people, also for other events.
    fn orders(&self) -> impl Iterator<Item = &PaidOrder> {
        let buyers = self.buyers.keys();
        buyers.flat_map(|buyer| self.all.of_buyer(*buyer))
    }

    fn pattern_strength(&self, pattern: &Pattern) -> u32 {
        strength(pattern.buyers.len(), self.household.max(pattern.ordinary))
    }

    /// Of something that only several accounts can show.
    fn strength(&self, accounts: usize) -> u32 {
        let of_pattern = self.pattern.map_or(0, |pattern| pattern.ordinary);
        strength(accounts, self.household.max(of_pattern))
    }

    /// A signal that has its weight for a single account, and more for a ring. `None` if no account shows it.
    fn of_each(&self, sign: ReviewSign, accounts: usize, count: u64) -> Option<Signal> {
        let strength = self.strength(accounts).max(FULL);
        (accounts > 0).then(|| Signal::new(sign, strength, accounts, count))
    }

    /// The numbers of accounts that have paid with the card of another one, and of these cards.
    fn card_sharers(&self) -> (usize, usize) {
        let mut cards: BTreeMap<Instrument, BTreeSet<BuyerId>> = BTreeMap::new();
        for order in self.group {
            if let Some(card) = order.card {
                cards.entry(card).or_default().insert(order.buyer);
            }
        }
        cards.retain(|_, buyers| buyers.len() > 1);
        let accounts: BTreeSet<&BuyerId> = cards.values().flatten().collect();
        (accounts.len(), cards.len())
    }

    /// The most tickets beyond a household's that more accounts than a couple have paid with one card. The limit per
    /// card leaves a ring only a few accounts on each.
    fn surplus_tickets(&self) -> usize {
        let mut cards: BTreeMap<Instrument, Vec<&PaidOrder>> = BTreeMap::new();
        for order in self.group {
            if let Some(card) = order.card {
                cards.entry(card).or_default().push(order);
            }
        }
        let surplus = |orders: Vec<&PaidOrder>| {
            let accounts: BTreeSet<BuyerId> = orders.iter().map(|order| order.buyer).collect();
            let tickets = seats(&orders);
            (accounts.len() > 2 && tickets > self.event.seats_max.into())
                .then(|| (tickets as usize).saturating_sub(TICKETS_PER_MEMBER * accounts.len()))
        };
        cards.into_values().filter_map(surplus).max().unwrap_or(0)
    }

    /// Each further card is one more payer, so six couples count as seven accounts.
    fn shared_card(&self) -> Option<Signal> {
        let (accounts, cards) = self.card_sharers();
        let counted = accounts.saturating_sub(cards.checked_sub(1)?);
        let by_tickets = share(self.surplus_tickets(), SURPLUS_TICKETS_FULL);
        let strength = strength(counted, self.household).max(by_tickets);
        let signal = Signal::new(ReviewSign::SharedCard, strength, accounts, accounts);
        Some(signal.with_variant((cards > 1).then_some("several_cards")))
    }

    fn address_pattern(&self) -> Option<Signal> {
        let pattern = self.pattern?;
        let (accounts, strength) = (pattern.buyers.len(), self.pattern_strength(pattern));
        let signal = Signal::new(ReviewSign::AddressPattern, strength, accounts, accounts);
        let variant = match pattern.kind {
            Resemblance::Series => None,
            Resemblance::Domain => Some("domain"),
            Resemblance::Name => Some("name"),
        };
        Some(signal.with_names(&pattern.names).with_variant(variant))
    }

    /// The most accounts that have chosen seats within a minute.
    fn at_once(&self) -> Option<Signal> {
        let firsts = self.buyers.values().map(|orders| orders[0].opened_at);
        let mut times: Vec<Timestamp> = firsts.collect();
        times.sort_unstable();
        let window = |(at, from): (usize, &Timestamp)| {
            let count = times[at..].partition_point(|it| it.since_ms(*from) <= AT_ONCE_MS);
            (count, times[at + count - 1].since_ms(*from))
        };
        let (accounts, took) = times.iter().enumerate().map(window).max()?;
        let (strength, seconds) = (self.strength(accounts), took.div_ceil(1_000));
        Some(Signal::new(ReviewSign::AtOnce, strength, accounts, seconds))
    }

    /// Friends are the same people each time, and a reseller's customers are not. So the recipients count, not the
    /// tickets.
    fn passed_on(&self) -> Option<Signal> {
        let mut by_event: BTreeMap<(BuyerId, usize), BTreeSet<BuyerId>> = BTreeMap::new();
        let mut tickets = 0_usize;
        for order in self.orders() {
            let recipients = order.recipients.iter();
            for recipient in recipients.filter(|it| !self.buyers.contains_key(it)) {
                let key = (order.buyer, order.event);
                by_event.entry(key).or_default().insert(*recipient);
                tickets += 1;
            }
        }
        let accounts: BTreeSet<BuyerId> = by_event.keys().map(|(buyer, _)| *buyer).collect();
        let counted = by_event.values();
        let counted = counted.flat_map(|it| it.iter().take(RECIPIENTS_PER_EVENT_MAX));
        let recipients = counted.collect::<BTreeSet<_>>().len();
        let strength = share(recipients.checked_sub(HOUSEHOLD)?, RECIPIENTS_FULL);
        Some(Signal::new(ReviewSign::PassedOn, strength, accounts.len(), tickets))
    }

    /// Many accounts have transferred tickets to one recipient.
    fn collected(&self) -> Option<Signal> {
        let senders = senders(self.group.iter().copied()).into_iter();
        let (recipient, senders) = senders.max_by_key(|(_, senders)| senders.len())?;
        let recipients = self.group.iter().flat_map(|order| &order.recipients);
        let tickets = recipients.filter(|it| **it == recipient).count();
        let strength = strength(senders.len(), self.household);
        let signal = Signal::new(ReviewSign::PassedOn, strength, senders.len(), tickets);
        Some(signal.with_variant(Some("one_recipient")))
    }

    /// Of the buyers who each have tickets for many events: together, the members of any large group have.
    fn many_events(&self) -> Option<Signal> {
        let is_coming = |order: &&PaidOrder| {
            let starts_at = self.all.starts_at(order);
            starts_at.is_none_or(|starts_at| starts_at > self.from)
        };
        let (mut accounts, mut tickets, mut events) = (0, 0, BTreeSet::new());
        for buyer in self.buyers.keys() {
            let orders = self.all.of_buyer(*buyer).iter();
            let coming: Vec<&PaidOrder> = orders.filter(is_coming).collect();
            let own: BTreeSet<usize> = coming.iter().map(|order| order.event).collect();
            if own.len() >= COMING_EVENTS_MIN {
                (accounts, tickets) = (accounts + 1, tickets + seats(&coming) as usize);
                events.extend(own);
            }
        }
        let strength = share(tickets, COMING_TICKETS_FULL);
        let signal = Signal::new(ReviewSign::ManyEvents, strength, accounts, tickets);
        (tickets >= COMING_TICKETS_MIN).then(|| signal.at_events(events.len()))
    }

    fn refused(&self) -> Option<Signal> {
        let of_buyer =
            |orders: &Vec<&PaidOrder>| -> usize { orders.iter().map(|order| usize::from(order.refused)).sum() };
        let counts = self.buyers.values().map(of_buyer);
        let counts: Vec<usize> = counts.filter(|count| *count > 0).collect();
        let (accounts, most) = (counts.len(), *counts.iter().max()?);
        let strength = if most >= REFUSED_MIN {
            share(most, REFUSED_FULL).max(FULL)
        } else {
            0
        };
        let (strength, total) = (strength.max(self.strength(accounts)), counts.iter().sum::<usize>());
        Some(Signal::new(ReviewSign::RefusedPayments, strength, accounts, total))
    }

    fn fast(&self) -> Option<Signal> {
        let fast_ms = |order: &&PaidOrder| {
            let took = order.paid_within_ms()?;
            let opens_at = self.event.opens_at.filter(|at| *at <= order.opened_at);
            let since_opening = opens_at.zip(order.paid_at);
            let since_opening = since_opening.map(|(opens_at, paid_at)| paid_at.since_ms(opens_at));
            let is_early = since_opening.is_some_and(|took| took <= FAST_SINCE_OPENING_MS);
            (took <= FAST_MS || is_early).then_some(took)
        };
        let buyers = self.buyers.values();
        let times: Vec<u64> = buyers.filter_map(|orders| orders.iter().find_map(fast_ms)).collect();
        let slowest = times.iter().max()?;
        self.of_each(ReviewSign::Fast, times.len(), slowest.div_ceil(1_000))
    }

    fn many_tickets(&self) -> Option<Signal> {
        let counts = self.buyers.values().map(|orders| seats(orders));
        let counts: Vec<u32> = counts.filter(|seats| self.event.is_at_limit(*seats)).collect();
        let most = *counts.iter().max()?;
        self.of_each(ReviewSign::ManyTickets, counts.len(), most.into())
    }

    /// A signal for the buyers, if half of them show it. Otherwise one honest account could cover many others.
    fn of_half(&self, sign: ReviewSign, accounts: usize) -> Option<Signal> {
        let signal = self.of_each(sign, accounts, accounts as u64)?;
        (accounts * 2 >= self.buyers.len()).then_some(signal)
    }

    fn came_before(&self) -> Option<Signal> {
        let came = |order: &&PaidOrder| {
            let starts_at = self.all.starts_at(order);
            order.has_come() && starts_at.is_some_and(|starts_at| starts_at < self.from)
        };
        let came: Vec<&PaidOrder> = self.orders().filter(came).collect();
        let people: BTreeSet<BuyerId> = came.iter().map(|order| order.buyer).collect();
        let events: BTreeSet<usize> = came.iter().map(|order| order.event).collect();
        let latest = came.iter().max_by_key(|order| self.all.starts_at(order))?;
        let name = &self.all.events[latest.event].name;
        let found = self.of_half(ReviewSign::CameBefore, people.len())?;
        Some(found.at_events(events.len()).with_names([name]))
    }

    /// Tickets for several events over half a year.
    fn regular(&self) -> Option<Signal> {
        let is_regular = |buyer: &&BuyerId| {
            let orders = self.all.of_buyer(**buyer);
            let before = orders.iter().filter(|order| order.opened_at <= self.from);
            let events: BTreeSet<usize> = before.map(|order| order.event).collect();
            let first = orders.first().map(|order| self.from.since_ms(order.opened_at));
            events.len() >= REGULAR_EVENTS_MIN && first.is_some_and(|since| since >= REGULAR_MS)
        };
        let people = self.buyers.keys().filter(is_regular).count();
        self.of_half(ReviewSign::Regular, people)
    }
}
