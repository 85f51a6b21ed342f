//! One order, and the checks after each of its commands.

use ledger::after_sale::ReturnTerms;
use ledger::command::*;
use ledger::invoices::Invoice;
use ledger::journal::{Account, Posting, PostingKind, Totals};
use ledger::orders::Order;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::*;
use test_ledger::commands::{CASH, account, answer, install, new_order, start_payment};
use test_ledger::names::EVENT;
use test_ledger::plan::{event, standing};
use test_ledger::{Mix, Scenario, World};

use super::books::Books;

const HOME: ShardId = ShardId(1);
const BUYER: BuyerId = BuyerId(1);
const MIX: Mix = Mix {
    buyers: 1,
    ..Mix::ORDINARY
};

pub struct Season {
    pub world: World,
    pub id: OrderId,
    pub books: Books,
    /// What tills have taken, in cents.
    pub cash: u64,
    pub postings: Vec<Posting>,
    invoice: Invoice,
}

impl Scenario for Season {
    fn world(&self) -> &World {
        &self.world
    }

    fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    /// Compares what a command does with what the ledger has stated before.
    fn send(&mut self, _: ShardId, command: Command) -> Outcome {
        match &command {
            Command::ReturnTickets { tickets, .. } => self.return_as_stated(tickets, &command),
            Command::OfficeRefund(refund) => self.refund_as_previewed(refund, &command),
            Command::MoveTickets(moved) => {
                if let MovedPrice::New { expected, .. } = moved.price
                    && self.ledger().would_move(moved) == Ok(true)
                {
                    self.cash += expected.saturating_sub(self.order().amount()).0;
                }
                self.apply(command)
            }
            Command::PayOut(payout) => {
                let (amount, outcome) = (payout.amount, self.apply(command));
                assert_eq!(outcome.is_ok(), amount > Money::ZERO, "{amount} is owed");
                outcome
            }
            _ => self.apply(command),
        }
    }
}

impl Season {
    /// In half of the seasons, a second shard has some of the sections. A third of them begin at cluster version 7.
    pub fn new(seed: u64) -> Self {
        let mut world = World::seeded(2, seed, MIX);
        let shards = [[1, 1, 1], [1, 2, 2], [1, 1, 1], [2, 1, 2]][seed as usize % 4];
        let section = |shard| standing(shard, 20, 1 + world.rng.below(5_000) as u64);
        let mut plan = event(shards.map(section).to_vec());
        plan.rules.after_sale.returns = Some(ReturnTerms {
            kept_share: world.rng.one_of(&[0, 1_234]),
            as_credit: world.rng.one_in(2),
        });
        let version = match seed % 3 {
            0 => version::REFUND_FACTS - 1,
            _ => version::NEWEST,
        };
        world.apply_everywhere(&Command::SetVersion { version });
        world.apply_everywhere(&install(plan.clone()));
        world.plans.push(plan);
        world.shard_mut(HOME).keep_changes(true);
        Self {
            world,
            id: OrderId::new(HOME, 1),
            books: Books::default(),
            cash: 0,
            postings: Vec::new(),
            invoice: Invoice::default(),
        }
    }

    /// The order's home shard.
    pub fn ledger(&self) -> &Ledger {
        self.world.shard(HOME)
    }

    pub fn order(&self) -> &Order {
        self.ledger().order(self.id).expect("a paid order stays")
    }

    /// The feed reports the postings that a command has added, and what they do to the buyer's credit.
    fn check_facts(&self, changes: &[Change], added: &[Posting]) {
        let (mut postings, mut credit) = (Vec::new(), 0);
        for change in changes {
            match change {
                Change::OrderBooked(booking) => postings.extend_from_slice(&booking.postings),
                Change::CreditChanged { amount, .. } => credit += i128::from(*amount),
                _ => {}
            }
        }
        let granted = -Totals::of(added).balance(Account::Credit);
        let is_old = self.ledger().version() < version::BOOKINGS;
        assert!(
            is_old || postings == added && credit == granted,
            "the feed has {changes:?}"
        );
    }

    pub fn credit(&self) -> u64 {
        self.ledger().balances().of(account(BUYER)).0
    }

    /// Buys four tickets by card or for cash.
    pub fn buy(&mut self) {
        let (section, count) = (SectionNo(0), 4);
        let (shard, want) = (self.world.plans[0].sections[0].shard, Want::Standing { section, count });
        let open = OpenOrder {
            // So that it is held without an API server.
            office: (shard != HOME).then_some(OfficeOrder::until(Timestamp(600_000))),
            ..new_order(self.id, EVENT, BUYER, vec![LegWant { shard, want }])
        };
        let reference = self.world.rng.one_of(&[CASH, "card", "card"]);
        let pay = start_payment(self.id, BUYER, reference);
        for command in [Command::OpenOrder(Box::new(open)), pay] {
            self.apply(command).expect("the purchase is accepted");
        }
        while let Some(due) = self.ledger().payments_due(1).pop() {
            match (due.step, reference) {
                (PaymentStep::Capture, CASH) => self.cash = due.amount.0,
                (PaymentStep::Capture, _) => self.books.charged = due.amount.0,
                _ => {}
            }
            let reference = reference.into();
            self.attempt(HOME, answer(&due, PaymentResult::Done { reference }));
        }
    }

    /// The holder of valid tickets gets what was stated.
    fn return_as_stated(&mut self, tickets: &[TicketId], command: &Command) -> Outcome {
        let order = self.order();
        let is_valid = |ticket: &TicketId| order.is_paid() && order.tickets().any(|it| it == *ticket);
        let stated = self.ledger().refund_by_rules(self.id, tickets);
        let stated = stated.filter(|_| tickets.iter().all(is_valid));
        let (before, credit) = (self.postings.len(), self.credit());
        let outcome = self.apply(command.clone());
        if let Some(stated) = stated {
            let money = Totals::of(&self.postings[before..]).net(PostingKind::Refund);
            let got = (outcome.is_ok(), money, self.credit() - credit);
            assert_eq!(got, (true, stated.money.signed(), stated.credit.0));
        }
        outcome
    }

    /// The postings are those of the preview, and a repetition adds none.
    fn refund_as_previewed(&mut self, refund: &OfficeRefund, command: &Command) -> Outcome {
        let (before, preview) = (self.postings.len(), self.ledger().preview_refund(refund));
        let outcome = self.apply(command.clone());
        assert_eq!(outcome.is_ok(), preview.is_ok(), "{preview:?}");
        let (once, posted) = (self.postings.len(), Totals::of(&self.postings[before..]));
        assert_eq!(posted, Totals::of(preview.iter().flatten()));
        let _ = self.apply(command.clone());
        assert_eq!(self.postings.len(), once, "a repetition has posted");
        outcome
    }

    /// Applies a command, and delivers the messages that follow from it.
    fn decide(&mut self, command: &Command) -> Outcome {
        self.world.now = self.world.now.plus_ms(1_500);
        let acceptance = self.world.apply(HOME, command)?;
        self.world.deliver_all();
        let Acceptance::Deferred { transaction } = acceptance else {
            return Ok(acceptance);
        };
        let decided = self.ledger().outcome_of(transaction);
        decided.expect("it is decided").outcome.clone()
    }

    /// Decides a command, and checks the journal and the documents.
    pub fn apply(&mut self, command: Command) -> Outcome {
        let outcome = self.decide(&command);
        let changes: Vec<Change> = self.world.shard_mut(HOME).take_changes().collect();
        let Some(order) = self.ledger().order(self.id).filter(|it| it.was_paid()) else {
            return outcome;
        };
        let postings = self.ledger().postings(order).into_owned();
        let added = postings.strip_prefix(&*self.postings);
        let added = added.expect("earlier postings never change");
        assert!(outcome.is_ok() || added.is_empty(), "a rejection has posted");
        self.check_facts(&changes, added);
        let is_by_clerk = matches!(
            command,
            Command::OfficeRefund(_) | Command::PayOut(_) | Command::MoveTickets(_)
        );
        let mut paid_out = added.iter().filter(|it| it.credit.till().is_some());
        assert!(is_by_clerk || paid_out.next().is_none(), "no clerk has paid {added:?}");

        let (invoice, before) = (order.invoice().expect("an invoice"), &self.invoice);
        let is_kept = invoice.corrections.starts_with(&before.corrections)
            && invoice.further.starts_with(&before.further)
            && invoice.reissues.starts_with(&before.reissues)
            && (!before.issued.exists() || invoice.issued == before.issued);
        assert!(is_kept, "earlier documents have changed");
        let totals = Totals::of(&postings);
        // Less than nothing is left if a payment bounces after a part of it was refunded in another way.
        let stated: Money = invoice.remainders(order, usize::MAX).iter().sum();
        assert!(
            totals.invoiced().max(0) == stated.signed(),
            "documents state {stated}: {totals:?}"
        );
        let taken = totals.sum(|flow| flow.debit.till().is_some());
        assert!(taken == self.cash.into(), "tills have taken {}: {totals:?}", self.cash);
        let credit = -totals.balance(Account::Credit);
        assert!(credit == self.credit().into(), "credit differs: {totals:?}");
        (self.postings, self.invoice) = (postings, invoice);
        outcome
    }

    /// Holds whenever no call is pending.
    pub fn check_provider(&self) {
        let posted = Totals::of(&self.postings).balance(Account::Provider);
        assert!(posted == self.books.balance(), "{posted} posted, {:?}", self.books);
    }

    /// After all tickets were refunded and all debts paid, the buyer has everything but the fees.
    pub fn check_end(&self) {
        let totals = Totals::of(&self.postings);
        let open = [Account::Owed, Account::PendingRefunds].map(|it| totals.balance(it));
        assert!(open == [0, 0], "still due: {open:?}");
        let is_payer = |it: Account| it.till().is_some() || it == Account::PaidOtherwise;
        let paid_out = totals.sum(|flow| is_payer(flow.credit));
        let left = self.books.balance() + i128::from(self.cash) - paid_out;
        let fees = -totals.balance(Account::Fees);
        let kept = fees + i128::from(self.credit());
        // A bank can take money that was refunded or kept before.
        let is_exact = self.books.disputed == 0;
        assert!(left <= kept && (left == kept || !is_exact), "{left} left: {totals:?}");
    }
}
