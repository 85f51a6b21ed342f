//! Property: money and credit are conserved to the cent, and every buyer has the ticket or its price.
//!
//! It is checked after a history has settled, for each order and each person, so that two errors cannot cancel each
//! other out. A ticket that was passed on counts for its buyer, because `holders.rs` has checked that this was their
//! decision.

use ledger::events::Sale;
use ledger::journal::{Account, Totals};
use ledger::outcome::OrderPhase;
use ledger::*;
use test_ledger::commands::account;

use super::history::History;
use super::records::OrderRecord;
use super::setting::{PEOPLE, event_of};
use super::tally::Kind;

impl History {
    pub fn check_settled(&mut self) {
        let is_open = self.provider.has_open_authorization();
        assert!(!is_open, "money stays reserved on a card");
        for order in &self.records.orders {
            let failed = self.failed_refunds(order.id);
            if failed > 0 {
                self.tally.count(Kind::RefundLeftFailed);
            }
            self.check_money(order, failed);
            self.check_tickets(order.id, failed);
        }
        self.world.shard_ids().for_each(|shard| self.check_takings(shard));
        (1..=PEOPLE as u128).for_each(|person| self.check_credit(BuyerId(person)));
    }

    /// Cents that the organizer sees as failed refunds of an order.
    fn failed_refunds(&self, order: OrderId) -> u64 {
        let shard = order.home();
        let paused = self.world.shard(shard).paused_refunds(event_of(shard));
        let own = paused.filter(|(key, _)| key.order == order);
        let amounts = own.map(|(key, refund)| {
            let is_refused = self.provider.has_refused_refund(order, key.attempt);
            assert!(is_refused && refund.has_refund_failed(), "{refund:?} pauses");
            refund.amount.0
        });
        amounts.sum()
    }

    /// Cents of an order that belong to the organizer.
    fn earned(&self, order: &OrderRecord) -> u64 {
        let tickets = self.records.valid_of(order.id).map(|ticket| ticket.money);
        tickets.sum::<u64>() + order.fees + order.money_turned_into_credit
    }

    fn check_money(&self, order: &OrderRecord, failed: u64) {
        let ledger = self.world.shard(order.id.home());
        let postings = ledger.order(order.id).map(|known| ledger.postings(known));
        let totals = Totals::of(&*postings.unwrap_or_default());
        let (on_cards, in_till) = self.provider.balances(order.id);
        let taken = totals.sum(|flow| flow.debit.till().is_some());
        assert_eq!(totals.balance(Account::Provider), on_cards, "{order:?}");
        assert_eq!(taken, in_till + i128::from(order.cash), "{order:?}");
        let paid_out = totals.sum(|flow| flow.credit.till().is_some());
        assert_eq!(
            on_cards + taken - paid_out,
            (self.earned(order) + failed).into(),
            "charges minus refunds are valid tickets, fees, credit and failed refunds ({failed}): {order:?}"
        );
    }

    /// The order shows the valid tickets, and the ledger has the same holders as the records.
    fn check_tickets(&self, id: OrderId, failed: u64) {
        let ledger = self.world.shard(id.home());
        let valid = self.records.valid_of(id);
        let is_cancelled = self.plan(id.home()).rules.sale == Sale::Cancelled;
        match (ledger.order(id).map(|order| order.phase()), valid.clone().count()) {
            (Some(OrderPhase::Paid), 1..) if !is_cancelled => {}
            (Some(OrderPhase::Refunding), 0) if failed > 0 => {}
            (Some(OrderPhase::Refunded) | None, 0) => {}
            (phase, count) => panic!("{id:?} ends as {phase:?} with {count} tickets"),
        }
        for ticket in valid {
            let holder = ledger.tickets().get(ticket.id).map(|known| known.buyer);
            assert_eq!(holder, Some(ticket.holder), "the holder of {ticket:?}");
        }
    }

    fn check_takings(&self, shard: ShardId) {
        let orders = self.records.orders.iter();
        let orders = orders.filter(|order| order.id.home() == shard);
        let earned: u64 = orders.map(|order| self.earned(order)).sum();
        let totals = self.world.shard(shard).totals(event_of(shard));
        let shown = totals.map_or(0, |totals| totals.money().income().0);
        assert_eq!(shown, earned, "the takings of shard {shard}");
    }

    fn check_credit(&self, person: BuyerId) {
        let (mut created, mut spent) = (0, 0);
        let orders = self.records.orders.iter();
        for order in orders.filter(|order| order.buyer == person) {
            let tickets = self.records.valid_of(order.id).map(|ticket| ticket.credit);
            spent += tickets.sum::<u64>() + order.credit_fees;
            created += order.money_turned_into_credit;
        }
        let ledgers = self.world.shards.iter();
        let left: u64 = ledgers.map(|ledger| ledger.balances().of(account(person)).0).sum();
        assert_eq!(
            created,
            spent + left,
            "the credit of {person:?}, of which {left} is left"
        );
    }
}
