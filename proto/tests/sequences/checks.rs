//! The checks after each command.

use ledger::snapshot::Part;
use ledger::*;
use test_ledger::actions::areas::taken;

/// A replica that is restored from the snapshot of a ledger before each command.
pub struct Replica {
    pub replica: Ledger,
    /// Orders from below cluster version 5 can have refunds of cash that end without a payout.
    has_old_orders: bool,
}

impl Replica {
    pub fn new(shard: ShardId) -> Self {
        Self {
            replica: Ledger::new(shard),
            has_old_orders: false,
        }
    }

    /// Compares the replica with `ledger`, which has just applied the command, and then applies it as well.
    ///
    /// # Panics
    /// A check fails.
    pub fn follow(&mut self, ledger: &mut Ledger, stamp: Stamp, command: &Command, outcome: &Outcome) {
        if let Err(violation) = ledger.check_invariants() {
            panic!("{violation}");
        }
        self.check_seals(ledger);
        let changes: Vec<Change> = ledger.take_changes().collect();
        if let Command::DropEvent { .. } | Command::RestoreEvent(_) = command {
            // `archive.rs` compares the event before and after.
            assert_eq!(changes, [], "the archive records no facts");
        } else {
            self.check_vouchers(ledger);
            // A repair reinstates places that buyers were promised.
            if !matches!(command, Command::Repair(_)) {
                self.check_pools(ledger);
            }
            self.check_journal(ledger);
            super::feed::check(&self.replica, ledger, &changes);
        }
        if outcome.is_err() {
            self.check_unchanged(ledger, stamp);
        }
        let decoded = proto::decode_command(&proto::encode_command(command));
        let decoded = decoded.expect("a command can be decoded");
        let replicated = self.replica.apply(stamp, &decoded);
        assert_eq!(replicated, *outcome, "a restored replica decides alike");
        let digest = ledger.digest();
        self.check_replica(ledger, digest, "replicas stay equal");
        let parts = proto::snapshot::save(ledger);
        let restored = proto::snapshot::restore(ledger.shard(), &parts);
        self.replica = restored.expect("a snapshot can be restored");
        self.check_replica(ledger, digest, "a snapshot has the whole state");
    }

    /// `digest` is that of the ledger.
    fn check_replica(&self, ledger: &Ledger, digest: [u8; 32], property: &str) {
        if self.replica.digest() == digest {
            return;
        }
        for (found, expected) in self.replica.parts().zip(ledger.parts()) {
            assert_eq!(found, expected, "{property}");
        }
        panic!("{property}, also in what follows from the parts of a snapshot");
    }

    fn check_seals(&self, ledger: &Ledger) {
        for (event, _) in self.replica.sealed_events() {
            if ledger.archive_mark(event) == self.replica.archive_mark(event) {
                let slice = |of: &Ledger| of.event_parts(event).map(|mut parts| parts.split_off(1));
                assert_eq!(slice(ledger), slice(&self.replica), "a sealed slice never changes");
            }
        }
    }

    /// A command never takes a voucher, or unpaid bank transfers, above the limit. The organizer can lower the limit,
    /// so this is no invariant of the state.
    fn check_vouchers(&self, ledger: &Ledger) {
        // Shards learn of a lower limit at different times. `ledger/tests/transactions/` checks their sum.
        for plan in ledger
            .events()
            .map(|state| &state.plan)
            .filter(|plan| !plan.is_spread())
        {
            let unpaid = |of: &Ledger| of.count(plan.event, ledger::quotas::Counter::BankTransfers);
            let max = plan.rules.bank_transfer.map_or(0, |it| it.unpaid_seats_max);
            assert!(
                unpaid(ledger) <= max.max(unpaid(&self.replica)),
                "too many unpaid transfers"
            );
            for voucher in &plan.rules.vouchers {
                let used = |of: &Ledger| of.count(plan.event, ledger::quotas::Counter::Voucher(voucher.number));
                let allowed = voucher.tickets_max.max(used(&self.replica));
                assert!(used(ledger) <= allowed, "{voucher:?} is overused");
            }
        }
    }

    /// A command never takes a pool above its capacity, which the organizer can lower as well.
    fn check_pools(&self, ledger: &Ledger) {
        for plan in ledger.events().map(|state| &state.plan) {
            for pool in plan.areas().flat_map(|area| &area.pools) {
                let allowed = pool.capacity.max(taken(&self.replica, plan, pool));
                assert!(taken(ledger, plan, pool) <= allowed, "{pool:?} is oversold");
            }
        }
    }

    /// Postings and documents never change (P13), and debts are those of the journal.
    fn check_journal(&mut self, ledger: &Ledger) {
        if self.replica.version() < version::JOURNAL {
            self.has_old_orders = ledger.sizes().orders > 0;
            return;
        }
        for before in self.replica.orders().into_iter().filter(|it| it.was_paid()) {
            let after = ledger.order(before.id).expect("a paid order stays");
            let (earlier, postings) = (self.replica.postings(before), ledger.postings(after));
            assert!(postings.starts_with(&earlier), "{earlier:?} became {postings:?}");
            let debts = ledger.debts_of(after).into_iter();
            let owed: u64 = debts.map(|debt| debt.amount.0).sum();
            let posted = ledger.money_of(after).owed;
            assert!(
                posted == Money(owed) || self.has_old_orders && posted > Money(owed),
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
    fn check_unchanged(&self, ledger: &Ledger, stamp: Stamp) {
        let mut expected = self.replica.clone();
        let order = OrderId(0);
        let outcome = expected.apply(stamp, &Command::SendTickets { order });
        assert!(outcome.is_err());
        for (found, expected) in content(ledger).zip(content(&expected)) {
            assert_eq!(found, expected, "a rejection changes nothing");
        }
        assert_eq!(ledger.sizes().payments, expected.sizes().payments);
    }
}

/// The state without the counters that a hold advances even if the same command undoes it: generation, revisions of
/// sections, and the time of the next stock report.
fn content(ledger: &Ledger) -> impl Iterator<Item = Part> + '_ {
    ledger.parts().skip(1).map(|mut part| {
        if let Part::Event(event) = &mut part {
            event.seats.revisions.clear();
            event.seats.due_at = None;
        }
        part
    })
}
