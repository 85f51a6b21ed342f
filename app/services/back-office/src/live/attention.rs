//! Alerts for the organizer during a sale.

use std::collections::{BTreeMap, BTreeSet};

use api_types::live::{AttentionKind, AttentionView};
use api_types::problem::Problem;
use base::Context;
use base::alarms::AlarmKind;
use catalogue::{EventRecord, text};
use ledger::{BuyerId, EventId, Ledger, Money, OrderId, Timestamp};
use sale::orders::recipient::lacks_address;

use crate::resale_watch::alerts::{large_group, suspicious_tickets};

/// A beacon's value usually arrives within seconds.
const DRAW_MS_MAX: u64 = 30_000;

/// After this time, a payment has probably not been forgotten by its buyer only.
const PAYMENT_MS_MAX: u64 = 120_000;

const MAIL_MS_MAX: u64 = 600_000;

/// Orders that are counted one by one. There can be as many as were paid.
const COUNTED_MAX: usize = 1_000;

/// The sums of the refunds that have not reached their buyers.
#[derive(Clone, Copy, Default)]
pub struct PausedRefunds {
    pub failed: Money,
    pub waiting: Money,
}

/// Collects what the shards report.
pub struct Attention {
    now: Timestamp,
    found: Vec<AttentionView>,
    /// Unsent mails about box office orders. They count only if the customer has given an address, which the shards do
    /// not store.
    office_mails: Vec<(AttentionKind, BuyerId, OrderId)>,
    pub refunds: PausedRefunds,
}

impl Attention {
    pub fn new(now: Timestamp) -> Self {
        Self {
            now,
            found: Vec::new(),
            office_mails: Vec::new(),
            refunds: PausedRefunds::default(),
        }
    }

    /// The waiting rooms of a shard whose draw is late or has to be decided.
    pub fn waiting_draws(ledger: &Ledger, now: Timestamp) -> Vec<(EventId, AttentionKind)> {
        let late = ledger.pending_draws().into_iter().filter_map(|(room, beacon, round)| {
            let is_late = now.since_ms(beacon.published_at(round)) > DRAW_MS_MAX;
            is_late.then_some((room, AttentionKind::DrawWaits))
        });
        let undecided = ledger.undecided_ballots(now);
        late.chain(undecided.map(|room| (room, AttentionKind::BallotWaits)))
            .collect()
    }

    /// `rooms` are the event and the phases of its tour.
    pub fn read_draws(&mut self, ledger: &Ledger, rooms: &[EventId]) {
        for (room, kind) in Self::waiting_draws(ledger, self.now) {
            if rooms.contains(&room) {
                self.note(kind);
            }
        }
    }

    pub fn read(&mut self, ledger: &Ledger, event: EventId) {
        Self::read_events(ledger, BTreeMap::from([(event, self)]), true);
    }

    /// Reads the problems of the orders of several events. The shard's lists of payments are read once for all of them.
    pub fn read_events(ledger: &Ledger, mut events: BTreeMap<EventId, &mut Self>, with_due_mails: bool) {
        let Some(now) = events.values().next().map(|it| it.now) else {
            return;
        };
        let before = |ms: u64| Timestamp(now.0.saturating_sub(ms));
        let mut orders = BTreeMap::<(EventId, AttentionKind), Vec<OrderId>>::new();
        for (event, order) in ledger.all_orders_stuck_in_payment(before(PAYMENT_MS_MAX)) {
            orders
                .entry((event, AttentionKind::PaymentsStuck))
                .or_default()
                .push(order);
        }
        for (event, key, refund) in ledger.all_paused_refunds() {
            let Some(own) = events.get_mut(&event) else {
                continue;
            };
            let (kind, sum) = if refund.has_refund_failed() {
                (AttentionKind::RefundsFailed, &mut own.refunds.failed)
            } else {
                (AttentionKind::RefundsWait, &mut own.refunds.waiting)
            };
            *sum = sum.saturating_add(refund.amount);
            orders.entry((event, kind)).or_default().push(key.order);
        }
        let suspended: BTreeSet<OrderId> = ledger.open_suspensions().map(|(id, _)| id).collect();
        for order in suspended.into_iter().filter_map(|id| ledger.order(id)) {
            let key = (order.event, AttentionKind::PaymentsSuspended);
            orders.entry(key).or_default().push(order.id);
        }
        for ((event, kind), orders) in orders {
            if let Some(own) = events.get_mut(&event) {
                own.orders(kind, orders.into_iter());
            }
        }
        // While the mail server is down, the email of every new order is due.
        let mut due_left = if with_due_mails { COUNTED_MAX } else { 0 };
        for (event, own) in events {
            own.orders(AttentionKind::PayoutsOwed, ledger.orders_with_debts(event));
            own.orders(AttentionKind::Chargebacks, ledger.orders_with_chargebacks(event));
            own.mails(AttentionKind::MailsRefused, ledger, ledger.mails_refused(event));
            let due = ledger.mails_due_of(event).take(due_left).count();
            if due > 0 {
                due_left -= due;
                let late = ledger.tickets_not_mailed(event, before(MAIL_MS_MAX));
                own.mails(AttentionKind::MailsWait, ledger, late);
            }
        }
    }

    fn mails(&mut self, kind: AttentionKind, ledger: &Ledger, ids: impl Iterator<Item = OrderId>) {
        let mut online = Vec::new();
        for order in ids.filter_map(|id| ledger.order(id)) {
            if order.is_by_office() {
                self.office_mails.push((kind, order.buyer, order.id));
            } else if online.len() == COUNTED_MAX {
                break;
            } else {
                online.push(order.id);
            }
        }
        self.orders(kind, online.into_iter());
    }

    /// Adds an alert that is not about orders, unless it is known.
    pub fn note(&mut self, kind: AttentionKind) {
        if self.found.iter().any(|it| it.kind == kind) {
            return;
        }
        self.found.push(view(kind, 1));
    }

    /// Adds the alert of an event's fraud review.
    pub fn read_review(&mut self, context: &Context, record: &EventRecord) {
        if let Some(tickets) = suspicious_tickets(context, record, self.now) {
            self.found.push(AttentionView {
                event_id: Some(text::id(record.plan.event.0)),
                ..view(AttentionKind::SuspiciousOrders, tickets.into())
            });
        }
    }

    /// Adds the alert about a large group in the waiting room of an event or a phase, unless an earlier room has one.
    pub fn read_groups(&mut self, context: &Context, room: &EventRecord) -> Result<(), Problem> {
        let kind = AttentionKind::LargeGroup;
        if self.found.iter().all(|it| it.kind != kind)
            && let Some(group) = large_group(context, room, self.now)?
        {
            let id = |is_meant: bool| is_meant.then(|| text::id(room.plan.event.0));
            self.found.push(AttentionView {
                event_id: id(!room.plan.is_phase()),
                phase_id: id(room.plan.is_phase()),
                ..view(kind, group.entries)
            });
        }
        Ok(())
    }

    fn orders(&mut self, kind: AttentionKind, orders: impl Iterator<Item = OrderId>) {
        let orders: Vec<OrderId> = orders.take(COUNTED_MAX).collect();
        // Orders with due emails come in the order of their slots in memory, which differs between nodes.
        let first = match kind {
            AttentionKind::MailsWait => orders.iter().min(),
            _ => orders.first(),
        };
        let (Some(first), count) = (first, orders.len() as u64) else {
            return;
        };
        match self.found.iter_mut().find(|known| known.kind == kind) {
            Some(known) => known.count += count,
            None => self.found.push(AttentionView {
                order_id: Some(text::id(first.0)),
                ..view(kind, count)
            }),
        }
    }

    /// Everything that was found, with the state of this node.
    pub fn finish(mut self, context: &Context) -> Vec<AttentionView> {
        if is_unhealthy(context) {
            self.note(AttentionKind::NotReady);
        }
        self.of_event(context)
    }

    /// Everything that was found, the most urgent first.
    pub fn of_event(mut self, context: &Context) -> Vec<AttentionView> {
        let office_mails = std::mem::take(&mut self.office_mails);
        for kind in [AttentionKind::MailsRefused, AttentionKind::MailsWait] {
            let of_kind = office_mails.iter().filter(|(of, ..)| *of == kind);
            let wanted = of_kind.filter(|(_, buyer, id)| !lacks_address(context, *buyer, *id));
            self.orders(kind, wanted.map(|(.., id)| *id));
        }
        // Without a mail server, as on a development node, emails stay due and nothing is wrong.
        if !context.config.archive.delivers_mail {
            self.found.retain(|it| it.kind != AttentionKind::MailsWait);
        }
        self.found.sort_by_key(|it| it.kind);
        self.found
    }
}

fn view(kind: AttentionKind, count: u64) -> AttentionView {
    AttentionView {
        kind,
        count,
        order_id: None,
        event_id: None,
        phase_id: None,
    }
}

/// Whether this node cannot sell now.
pub fn is_unhealthy(context: &Context) -> bool {
    let stops_sales = |kind| matches!(kind, AlarmKind::CannotSell | AlarmKind::DiskFull);
    context.own_alarms().iter().any(|it| stops_sales(it.kind))
}
