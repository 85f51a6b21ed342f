//! The checks after each command.

use ledger::snapshot::Part;
use ledger::*;

/// A ledger, and a replica that is restored from its snapshot before each command.
pub struct Shard {
    ledger: Ledger,
    replica: Ledger,
    /// Orders from below cluster version 5 can have refunds of cash that end without a payout.
    has_old_orders: bool,
}

impl Shard {
    pub fn new(shard: ShardId) -> Self {
        let mut ledger = Ledger::new(shard);
        ledger.keep_changes(true);
        Self {
            ledger,
            replica: Ledger::new(shard),
            has_old_orders: false,
        }
    }

    /// Continues from another state.
    pub fn replace(&mut self, ledger: Ledger) {
        (self.ledger, self.replica) = (ledger.clone(), ledger);
        self.ledger.keep_changes(true);
    }

    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// # Panics
    /// A check fails.
    pub fn apply(&mut self, stamp: Stamp, command: &Command) -> Outcome {
        let outcome = self.ledger.apply(stamp, command);
        if let Err(violation) = self.ledger.check_invariants() {
            panic!("{violation}");
        }
        self.check_seals();
        let changes: Vec<Change> = self.ledger.take_changes().collect();
        if let Command::DropEvent { .. } | Command::RestoreEvent(_) = command {
            // `archive.rs` compares the event before and after.
            assert_eq!(changes, [], "the archive records no facts");
        } else {
            self.check_vouchers();
            self.check_journal();
            super::feed::check(&self.replica, &self.ledger, &changes);
        }
        if outcome.is_err() {
            self.check_unchanged(stamp);
        }
        let decoded = proto::decode_command(&proto::encode_command(command));
        let decoded = decoded.expect("a command can be decoded");
        let replicated = self.replica.apply(stamp, &decoded);
        assert_eq!(replicated, outcome, "a restored replica decides alike");
        let digest = self.ledger.digest();
        self.check_replica(digest, "replicas stay equal");
        let parts = proto::snapshot::save(&self.ledger);
        let restored = proto::snapshot::restore(self.ledger.shard(), &parts);
        self.replica = restored.expect("a snapshot can be restored");
        self.check_replica(digest, "a snapshot has the whole state");
        outcome
    }

    /// `digest` is that of the ledger.
    fn check_replica(&self, digest: [u8; 32], property: &str) {
        if self.replica.digest() == digest {
            return;
        }
        for (found, expected) in self.replica.parts().zip(self.ledger.parts()) {
            assert_eq!(found, expected, "{property}");
        }
        panic!("{property}, also in what follows from the parts of a snapshot");
    }

    fn check_seals(&self) {
        for (event, _) in self.replica.sealed_events() {
            if self.ledger.archive_mark(event) == self.replica.archive_mark(event) {
                let slice = |of: &Ledger| of.event_parts(event).map(|mut parts| parts.split_off(1));
                assert_eq!(
                    slice(&self.ledger),
                    slice(&self.replica),
                    "a sealed slice never changes"
                );
            }
        }
    }

    /// A command never takes a voucher above its limit. The organizer can lower the limit, so this is no invariant of the state.
    fn check_vouchers(&self) {
        // Shards learn of a lower limit at different times. `ledger/tests/transactions/` checks their sum.
        for plan in self
            .ledger
            .events()
            .map(|state| &state.plan)
            .filter(|plan| !plan.is_spread())
        {
            for voucher in &plan.rules.vouchers {
                let used = |of: &Ledger| {
                    of.count(plan.event, ledger::quota::Counter::Voucher(voucher.number))
                };
                let allowed = voucher.tickets_max.max(used(&self.replica));
                assert!(used(&self.ledger) <= allowed, "{voucher:?} is overused");
            }
        }
    }

    /// Postings and documents never change (P13), and debts are those of the journal.
    fn check_journal(&mut self) {
        if self.replica.version() < version::JOURNAL {
            self.has_old_orders = self.ledger.sizes().orders > 0;
            return;
        }
        for before in self.replica.orders().into_iter().filter(|it| it.was_paid()) {
            let after = self.ledger.order(before.id).expect("a paid order stays");
            let (earlier, postings) = (self.replica.postings(before), self.ledger.postings(after));
            assert!(
                postings.starts_with(&earlier),
                "{earlier:?} became {postings:?}"
            );
            let debts = self.ledger.debts_of(after).into_iter();
            let owed: u64 = debts.map(|debt| debt.amount).sum();
            let posted = self.ledger.money_of(after).owed;
            assert!(
                posted == owed || self.has_old_orders && posted > owed,
                "{postings:?}"
            );
            if let Some(earlier) = before.invoice() {
                let invoice = after.invoice().expect("an invoice stays");
                let count = earlier.corrections.len();
                let is_kept = invoice.issued == earlier.issued
                    && invoice.corrections.starts_with(&earlier.corrections)
                    && invoice.further.starts_with(&earlier.further)
                    && invoice.reissues.starts_with(&earlier.reissues)
                    && invoice
                        .remainders(after, count)
                        .starts_with(&earlier.remainders(before, count));
                assert!(is_kept, "{earlier:?} became {invoice:?}");
            }
        }
    }

    /// Compares the ledger after a rejection with one in which only time has passed.
    fn check_unchanged(&self, stamp: Stamp) {
        let mut expected = self.replica.clone();
        let order = OrderId(0);
        let outcome = expected.apply(stamp, &Command::SendTickets { order });
        assert!(outcome.is_err());
        for (found, expected) in content(&self.ledger).zip(content(&expected)) {
            assert_eq!(found, expected, "a rejection changes nothing");
        }
        assert_eq!(self.ledger.sizes().payments, expected.sizes().payments);
    }
}

/// The state without the counters that a hold advances even if the same command undoes it: generation, revisions of sections, and
/// the time of the next stock report.
fn content(ledger: &Ledger) -> impl Iterator<Item = Part> + '_ {
    ledger.parts().skip(1).map(|mut part| {
        if let Part::Event(event) = &mut part {
            event.seats.revisions.clear();
            event.seats.due_at = None;
        }
        part
    })
}
