//! What somebody has to look at while an event is being sold.

use api_types::live::AttentionView;
use catalogue::text;
use ledger::queue::beacon::Beacon;
use ledger::{EventId, Ledger, OrderId, Timestamp};

use crate::Context;

/// A beacon's value usually arrives within seconds.
const DRAW_MS_MAX: u64 = 30_000;

/// After this time, a payment has probably not been forgotten by its buyer only.
const PAYMENT_MS_MAX: u64 = 120_000;

const MAIL_MS_MAX: u64 = 600_000;

/// What concerns most people comes first.
const KINDS: [&str; 7] = [
    "not_ready",
    "draw_waits",
    "payments_stuck",
    "refunds_failed",
    "refunds_wait",
    "mails_refused",
    "mails_wait",
];

/// Reasons of `GET /readyz` that concern the sale. Others, such as an update of the node, do not.
const UNHEALTHY: [&str; 5] = ["consensus", "leader", "fresh", "progress", "disk"];

/// Orders that are counted one by one. There can be as many as were paid.
const COUNTED_MAX: usize = 1_000;

/// Collects what the shards report.
pub struct Attention {
    now: Timestamp,
    found: Vec<AttentionView>,
}

impl Attention {
    pub fn new(now: Timestamp) -> Self {
        Self {
            now,
            found: Vec::new(),
        }
    }

    pub fn read(&mut self, ledger: &Ledger, event: EventId) {
        let before = |ms: u64| Timestamp(self.now.0.saturating_sub(ms));
        let (payment, mail) = (before(PAYMENT_MS_MAX), before(MAIL_MS_MAX));
        let is_late = |(of, beacon, round): &(EventId, Beacon, u64)| {
            *of == event && self.now.since_ms(beacon.published_at(*round)) > DRAW_MS_MAX
        };
        if ledger.pending_draws().iter().any(is_late) {
            self.note("draw_waits");
        }
        self.orders(
            "payments_stuck",
            ledger.orders_stuck_in_payment(event, payment),
        );
        let refunds = |is_failed: bool| {
            let refunds = ledger.paused_refunds(event);
            let refunds = refunds.filter(move |(_, it)| it.has_refund_failed() == is_failed);
            refunds.map(|(key, _)| key.order)
        };
        self.orders("refunds_failed", refunds(true));
        self.orders("refunds_wait", refunds(false));
        self.orders("mails_refused", ledger.mails_refused(event));
        self.orders("mails_wait", ledger.tickets_not_mailed(event, mail));
    }

    fn note(&mut self, kind: &'static str) {
        self.found.push(AttentionView {
            kind: kind.into(),
            count: 1,
            order_id: None,
        });
    }

    fn orders(&mut self, kind: &'static str, orders: impl Iterator<Item = OrderId>) {
        let mut orders = orders.take(COUNTED_MAX);
        let Some(first) = orders.next() else {
            return;
        };
        let count = 1 + orders.count() as u64;
        match self.found.iter_mut().find(|known| known.kind == kind) {
            Some(known) => known.count += count,
            None => self.found.push(AttentionView {
                kind: kind.into(),
                count,
                order_id: Some(text::id(first.0)),
            }),
        }
    }

    /// Everything that was found, with the state of this node.
    pub fn finish(mut self, context: &Context) -> Vec<AttentionView> {
        let missing = context.backend.ready().err().unwrap_or_default();
        let is_unhealthy = missing.iter().any(|it| UNHEALTHY.contains(&it.what));
        if is_unhealthy || !context.backend.has_disk_space() {
            self.note("not_ready");
        }
        let place = |it: &AttentionView| KINDS.iter().position(|kind| *kind == it.kind);
        self.found.sort_by_key(place);
        self.found
    }
}
