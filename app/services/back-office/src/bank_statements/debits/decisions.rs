//! Division of a debit between the payments in the list and the orders.
//!
//! Money that has paid no order goes first: the reversal of a duplicate, or its return by hand, leaves the order alone.

use api_types::bank::BankReason;
use api_types::problem::{Code, Problem};
use ledger::orders::Order;
use ledger::{Money, OrderId};

use super::{Case, Share};
use crate::bank_statements::payments::{ORDERS_MAX, payer};
use crate::bank_statements::posting;
use crate::bank_statements::records::{Books, Entry, Record, Stage, Transfer};

/// Money that has arrived, and belongs to no order.
#[derive(Default)]
pub(super) struct Listed {
    payments: Vec<Record<Entry>>,
    /// Payments that wait for a payout file to be returned, and refunds in files that are not sent.
    returns: Vec<Record<Transfer>>,
}

impl Listed {
    pub fn load(books: &Books) -> Result<Self, Problem> {
        use BankReason::{Reversal, Unfinished};
        let (mut payments, mut returns) = (books.open::<Entry>()?, books.open::<Transfer>()?);
        payments.retain(|it| ![Reversal, Unfinished].contains(&it.content.reason));
        returns.retain(|it| it.content.is_debt == it.content.file.is_some());
        Ok(Self { payments, returns })
    }
}

pub(super) struct Decision {
    stage: Stage,
    /// All shares of the debit, with the amounts.
    shares: Vec<Share>,
    /// The positions in [`Listed`] of what the debit has taken.
    payment: Option<usize>,
    transfer: Option<usize>,
    /// The order whose [spare payment](crate::bank_statements::records::OrderBankState::spare) it has returned.
    spare: Option<u128>,
    left: Money,
    /// Whether what is left concerns no order.
    has_fee: bool,
    /// Whether it needs no clerk.
    pub is_certain: bool,
}

/// Why a debit cannot be posted as a reversal without the name of an order.
pub(super) enum Doubt {
    NoPayment,
    SeveralOrders,
}

impl Decision {
    fn new(stage: Stage, case: &Case<'_>) -> Self {
        Self {
            stage,
            shares: case.debit.content.shares.clone(),
            payment: None,
            transfer: None,
            spare: None,
            has_fee: false,
            left: Money(case.entry.content.rest),
            is_certain: true,
        }
    }

    pub fn dismissal(case: &Case<'_>) -> Self {
        Self {
            left: Money::ZERO,
            ..Self::new(Stage::Dismissing, case)
        }
    }

    fn has_order(&self, order: Option<OrderId>) -> bool {
        self.shares.iter().any(|it| Some(OrderId(it.order)) == order)
    }

    /// The positions of the orders about which it decides: that which a clerk has named, or else all open ones.
    fn choose(&mut self, named: Option<&Order>) -> Vec<(usize, OrderId)> {
        if let Some(order) = named.filter(|it| !self.has_order(Some(it.id))) {
            if self.shares.len() >= ORDERS_MAX {
                self.shares.retain(|it| !it.is_done);
            }
            self.shares.push(Share {
                order: order.id.0,
                ..Share::default()
            });
        }
        let is_meant = |it: &Share| !it.is_done && named.is_none_or(|order| order.id.0 == it.order);
        let chosen = self.shares.iter().enumerate().filter(|it| is_meant(it.1));
        chosen.map(|(at, it)| (at, OrderId(it.order))).collect()
    }

    /// Takes a waiting return of exactly what is left.
    fn take_return(&mut self, case: &Case<'_>, listed: &Listed) {
        let is_meant = |it: &Record<Transfer>| {
            (it.content.is_open && !it.content.is_debt)
                && Money(it.content.cents) == self.left
                && (self.has_order(it.order) || self.shares.is_empty() && it.party.iban == case.entry.party.iban)
        };
        if let Some(at) = listed.returns.iter().position(is_meant) {
            (self.transfer, self.left) = (Some(at), Money::ZERO);
        }
    }
}

impl Case<'_> {
    /// The positions of the listed payments of the same payer or text whose amount `fits`, the closest first.
    fn payments(&self, listed: &Listed, decision: &Decision, fits: impl Fn(&Record<Entry>) -> bool) -> Vec<usize> {
        let (debit, party) = (&self.entry.content, &self.entry.party);
        let is_equal = |it: &Record<Entry>| {
            let payment = &it.content;
            let has_other_iban =
                ![&it.party.iban, &party.iban].iter().any(|it| it.is_empty()) && it.party.iban != party.iban;
            let has_same_text = match debit.subject {
                0 => !payer(party).is_empty() && payer(party) == payer(&it.party),
                subject => subject == payment.subject,
            };
            payment.rest > 0
                && fits(it)
                && (payment.day <= debit.day && payment.currency == debit.currency)
                && (has_same_text || decision.has_order(it.order))
                && !has_other_iban
        };
        let all = listed.payments.iter().enumerate();
        let all = all.filter(|(_, it)| Money(debit.rest) == debit.whole() && is_equal(it));
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, it)| (it.content.rest.abs_diff(debit.rest), !decision.has_order(it.order)));
        all.into_iter().map(|(at, _)| at).collect()
    }

    /// The debit as a reversal. With `named`, it is charged to that order alone.
    pub(super) async fn reversal(
        &self,
        listed: &Listed,
        named: Option<&Order>,
    ) -> Result<Result<Decision, Doubt>, Problem> {
        let (mut decision, debit) = (Decision::new(Stage::Reversing, self), &self.entry.content);
        // The position of each order that can bear it, what the payment has brought, and whether a clerk has recorded
        // that by hand.
        let rest = Money(debit.rest);
        let (mut orders, mut needs_clerk) = (Vec::new(), false);
        for (at, id) in decision.choose(named) {
            let claim = self.books.claim(id)?.content;
            // A later payment is not the one that was taken back.
            let is_meant = named.is_some() || !claim.is_taken || claim.day <= debit.day;
            let paid = posting::paid(&self.books.context, id).await?;
            // Only a clerk can say that a transfer has paid a surcharge of an order that was paid otherwise.
            let paid =
                paid.filter(|it| is_meant && (it.is_transfer || named.is_some()) && it.has_currency(&debit.currency));
            if let Some(paid) = paid.filter(|it| !it.reversals.contains(&self.entry.id)) {
                // With release 0.5, a clerk has recorded a reversal as a payout.
                needs_clerk |= debit.form == 0 && !paid.payouts.is_empty();
                // A clerk may have accepted a shortfall whose rest arrived separately. Only a clerk charges that rest.
                let (booked, lost) = (Money(claim.amount), paid.money.charged_back);
                let is_own = named.is_none() && booked > lost && (lost.is_zero() || booked - lost >= rest);
                needs_clerk |= booked.is_positive() && !is_own && paid.price > paid.money.charged_back;
                let brought = match named {
                    Some(_) => paid.money.paid,
                    None if is_own => booked,
                    None => paid.price,
                };
                orders.push((at, brought.saturating_sub(paid.money.charged_back), !claim.is_taken));
            }
        }
        orders.retain(|(_, brought, _)| brought.is_positive());
        let brought: Money = orders.iter().map(|it| it.1).sum();
        if named.is_none() {
            let is_equal = |it: &Record<Entry>| [it.content.whole(), Money(it.content.rest)].contains(&rest);
            let mut equal = self.payments(listed, &decision, is_equal);
            if equal.is_empty() {
                // Some banks add a fee. The debit is then for the payment that comes closest to it.
                let is_closest = |it: &Record<Entry>| {
                    let whole = it.content.whole();
                    debit.subject != 0 && whole < rest && (whole >= brought || brought > rest)
                };
                equal = self.payments(listed, &decision, is_closest);
            }
            decision.payment = equal.first().copied();
            if let Some(payment) = decision.payment.map(|at| &listed.payments[at]) {
                // A single listed payment is the one that a clerk has recorded by hand, so both stand for the same
                // money.
                let is_named = |at: usize| payment.order.is_none_or(|it| it.0 == decision.shares[at].order);
                let by_hand = orders.iter().filter(|it| it.2 && equal.len() == 1 && is_named(it.0));
                let recorded: Money = by_hand.map(|it| it.1).sum();
                let unbooked = Money(payment.content.rest);
                decision.left -= unbooked.saturating_sub(recorded);
                let is_spare = recorded.is_zero() && unbooked == payment.content.whole();
                decision.has_fee = is_spare && decision.left < brought;
            } else {
                decision.take_return(self, listed);
            }
        }
        if decision.left.is_positive() && !decision.has_fee && !orders.is_empty() {
            if orders.len() > 1 && brought > decision.left {
                return Ok(Err(Doubt::SeveralOrders));
            }
            decision.is_certain = self.debit.content.is_certain && !needs_clerk && rest == debit.whole();
            for (at, brought, _) in orders {
                let taken = brought.min(decision.left);
                decision.shares[at].taken = taken.0;
                decision.left -= taken;
            }
            decision.take_return(self, listed);
        }
        Ok(if decision.left < rest {
            Ok(decision)
        } else {
            Err(Doubt::NoPayment)
        })
    }

    /// The debit as a refund by hand. It is matched with recorded payouts, then with spare payments, debts and
    /// unsent transfers, and else refunds an amount. `None` if it fits several orders, so the clerk has to name one.
    ///
    /// # Errors
    /// `PRICE_CHANGED` if it pays only a part of a debt, or is more than the orders have.
    pub(super) async fn refund(&self, listed: &Listed, named: Option<&Order>) -> Result<Option<Decision>, Problem> {
        let (mut decision, debit) = (Decision::new(Stage::Refunding, self), &self.entry.content);
        let rest = Money(debit.rest);
        let (mut orders, mut spare) = (Vec::new(), None);
        for (at, id) in decision.choose(named) {
            let claim = self.books.claim(id)?.content;
            spare = spare.or(claim.spare.contains(&debit.rest).then_some(id.0));
            let paid = posting::paid(&self.books.context, id).await?;
            if let Some(paid) = paid.filter(|it| it.has_currency(&debit.currency)) {
                let mut recorded = Money::ZERO;
                for (request, amount) in &paid.payouts {
                    // The debit of a payout file is recognized by its mark.
                    let transfer = self.books.get::<Transfer>((*request).into())?;
                    let is_filed = transfer.is_some_and(|it| it.content.is_open || it.content.file.is_some());
                    if !is_filed {
                        recorded += *amount;
                    }
                }
                orders.push((at, recorded.saturating_sub(Money(claim.matched)), paid));
            }
        }
        let recorded: Money = orders.iter().map(|it| it.1).sum();
        let owed: Money = orders.iter().map(|it| it.2.money.owed).sum();
        if recorded < rest {
            // The listed payment of an order that was recorded by hand is no spare money.
            let is_spare =
                |it: &Record<Entry>| it.content.rest == debit.rest && it.content.reason != BankReason::Recorded;
            decision.payment = self.payments(listed, &decision, is_spare).first().copied();
            decision.spare = spare.filter(|_| decision.payment.is_none() && owed != rest);
            if decision.payment.is_some() || decision.spare.is_some() {
                decision.left = Money::ZERO;
            } else {
                decision.take_return(self, listed);
            }
        }
        if recorded < rest && owed != rest && decision.left.is_positive() {
            // A refund that was transferred by hand leaves its unsent file, and keeps its payout.
            let equal = listed.returns.iter().enumerate().filter_map(|(position, it)| {
                let is_equal = it.content.is_open && it.content.is_debt && it.content.cents == debit.rest;
                let is_own = |at: &usize| is_equal && it.order == Some(OrderId(decision.shares[*at].order));
                orders.iter().map(|it| it.0).find(is_own).map(|at| (position, at))
            });
            let equal = Vec::from_iter(equal);
            if let Some(&(position, at)) = equal.first() {
                (decision.transfer, decision.left) = (Some(position), Money::ZERO);
                decision.shares[at].matched += debit.rest;
                return Ok(equal.iter().all(|it| it.1 == at).then_some(decision));
            }
        }
        // An order that was paid otherwise gets a chargeback, which also replaces a refund that waits at the provider.
        let has_transfer = orders.iter().any(|it| it.2.is_transfer);
        let room = |paid: &posting::Paid| {
            if paid.is_transfer {
                paid.money.income()
            } else if has_transfer {
                Money::ZERO
            } else {
                paid.money.income() + paid.money.pending
            }
        };
        let refundable = orders.iter().filter(|it| room(&it.2).is_positive());
        let income: Money = refundable.clone().map(|it| room(&it.2)).sum();
        let debts = orders.iter().filter(|it| it.2.money.owed.is_positive()).count();
        let beyond = decision.left.saturating_sub(recorded);
        if debts > 1 && beyond.is_positive() && beyond < owed
            || refundable.count() > 1 && owed < beyond && beyond < owed + income
        {
            return Ok(None);
        }
        let (shares, left) = (&mut decision.shares, &mut decision.left);
        let mut take = |at: usize, amount: Money, left: &mut Money| {
            let amount = amount.min(*left);
            shares[at].matched += amount.0;
            *left -= amount;
            amount
        };
        for (at, recorded, _) in &orders {
            take(*at, *recorded, left);
        }
        let (mut parts, has_open_debt) = (Vec::new(), owed > *left);
        for (at, _, paid) in orders.iter().filter(|_| !has_open_debt) {
            parts.push((*at, take(*at, paid.money.owed, left), Money::ZERO));
        }
        for (at, _, paid) in orders.iter().filter(|_| !has_open_debt) {
            parts.push((*at, Money::ZERO, take(*at, room(paid), left)));
        }
        for (at, taken, refunded) in parts {
            shares[at].taken += taken.0;
            shares[at].refunded += refunded.0;
        }
        let detail = match (decision.left, has_open_debt) {
            (Money::ZERO, _) => return Ok(Some(decision)),
            (_, true) => {
                "nothing was recorded; more is owed, so dismiss the entry, and record the payout when all of it is paid"
            }
            (_, false) => "nothing was recorded; the debit is more than can be refunded for its orders",
        };
        Err(Problem::new(Code::PRICE_CHANGED, detail))
    }

    /// Stores a decision together with what it takes from the list.
    pub(super) async fn store(&mut self, decision: Decision, listed: &mut Listed) -> Result<(), Problem> {
        let (books, mut records) = (self.books, Vec::new());
        if let Some(payment) = decision.payment.map(|at| &mut listed.payments[at]) {
            payment.close();
            records.push(books.next(payment));
        }
        if let Some(transfer) = decision.transfer.map(|at| &mut listed.returns[at]) {
            // Without its file, it is listed as a debit if the bank makes it after all.
            transfer.content.file = None;
            transfer.close();
            records.push(books.next(transfer));
        }
        for share in decision.shares.iter().filter(|it| !it.is_done) {
            let is_new = self.debit.content.shares.iter().all(|it| it.order != share.order);
            let has_spare = decision.spare == Some(share.order);
            if is_new || has_spare || share.matched > 0 {
                let mut claim = books.claim(OrderId(share.order))?;
                claim.content.matched += share.matched;
                let spare = &mut claim.content.spare;
                if let Some(at) = spare.iter().position(|it| has_spare && *it == self.entry.content.rest) {
                    spare.remove(at);
                }
                if is_new {
                    claim.content.add_debit();
                    records.extend(self.entry.mention(books, claim.person(), OrderId(share.order)));
                }
                records.push(books.next(&mut claim));
            }
        }
        let logged = self.logged(match decision.stage {
            Stage::Reversing => "bank.reverse",
            Stage::Refunding => "bank.refund",
            _ => "bank.dismiss",
        });
        let debit = &mut self.debit.content;
        (debit.shares, debit.left) = (decision.shares, decision.left.0);
        debit.clerk = Some(self.audit.caller.person.0);
        debit.is_complete = decision.left.is_zero() || decision.has_fee;
        self.entry.content.is_marked |= decision.stage == Stage::Reversing;
        // The next two numbers are those of the refunds beyond the debts.
        debit.request = (books.context.random_id() as u64 >> 1).max(1);
        self.entry.content.stage = Some(decision.stage);
        records.extend([books.next(&mut self.entry), books.next(&mut self.debit)]);
        books.save(Some(logged), records).await?;
        books.catch_up().await
    }
}
