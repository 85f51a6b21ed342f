//! Transfers of store credit between buyers' balances, orders and shards.
//!
//! Credit lowers the price of a held order, seat by seat. For example, with two seats of €50, a balance of €70 pays for
//! the first seat and for €20 of the second.
//!
//! If the order ends unpaid, the credit goes back to the buyer's balance in the order's home shard. If a ticket is
//! returned, the credit that paid for it goes back to the same balance.

use probes::planted;

use super::accounts::{Account, Balances, OrderCredit};
use crate::events::AreaKind;
use crate::ids::*;
use crate::messages::Message;
use crate::orders::Order;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    pub fn balances(&self) -> &Balances {
        &self.balances
    }

    /// Handles [`Command::UseCredit`](crate::Command::UseCredit): pays as much as possible of a held order with store
    /// credit, or removes the credit.
    pub(crate) fn use_credit(
        &mut self,
        id: OrderId,
        buyer: BuyerId,
        issuer: Option<IssuerId>,
        frozen: Money,
    ) -> Outcome {
        self.changeable_order(id, buyer)?;
        // Replicas of earlier releases do not read the amount.
        let is_known = self.version >= version::REFUND_FACTS;
        self.spend_credit(id, issuer, if is_known { frozen } else { Money::ZERO });
        self.payment_acceptance(id)
    }

    /// Handles [`Command::SendCredit`](crate::Command::SendCredit): moves the whole balance of a credit account to
    /// another shard.
    pub(crate) fn send_credit(&mut self, account: Account, to: ShardId) -> Outcome {
        if to == self.shard || to.0 == 0 {
            return Err(Rejection::WrongShard);
        }
        if self.outboxes.is_full(to) {
            return Err(Rejection::Overloaded);
        }
        let amount = self.balances.take(account);
        if amount.is_positive() {
            probes::reached(probes::Mark::CreditSent);
            self.outboxes.send(to, Message::Credit { account, amount });
        }
        Ok(Acceptance::Acknowledged)
    }

    /// Applies an order's credit again after its prices have changed. It has no effect on an order that uses no credit.
    pub(crate) fn spend_credit_again(&mut self, id: OrderId) {
        if let Some(credit) = self.orders.get(&id).and_then(Order::credit) {
            self.spend_credit(id, Some(credit.issuer), credit.frozen);
        }
    }

    /// Pays as much as possible of a held order with the buyer's store credit from the organizer `issuer`. Any credit
    /// that was applied to the order earlier is first put back into the buyer's balance. If `issuer` is `None`, the
    /// order is left without credit. Donations are never paid with credit, and `frozen` stays in the balance.
    ///
    /// Example: an order has two seats of €50, and the balance is €70. The credit pays for the first seat and for €20
    /// of the second.
    pub(crate) fn spend_credit(&mut self, id: OrderId, issuer: Option<IssuerId>, frozen: Money) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let mut prices: Vec<_> = order.prices_of(PlaceMask::ALL).collect();
        let donations = self.places_in_areas(order, |it| it.kind == AreaKind::Donation);
        let account = issuer.and_then(|issuer| self.credit_account(order, issuer));
        if let Some((before, credit)) = self.spent_by(order) {
            self.balances.add(before, credit);
        }
        let balance = account.map_or(Money::ZERO, |account| self.balances.take(account));
        let had = balance.saturating_sub(frozen);
        let mut left = had;
        for (_, seat) in (0..64).zip(&mut prices).filter(|(at, _)| !donations.contains(*at)) {
            let due = seat.price + seat.credit;
            seat.credit = due.min(left);
            seat.price = due - seat.credit;
            left -= seat.credit;
        }
        let credit = account.filter(|_| left < had).map(|account| OrderCredit {
            frozen,
            ..OrderCredit::spent(account.issuer, had - left)
        });
        if let Some(account) = account {
            planted!(CreditSpentTwice => left = had);
            self.balances.add(account, balance - had + left);
        }
        if credit.is_some() {
            probes::reached(probes::Mark::CreditSpent);
        }
        let order = self.orders.get_mut(&id).expect("it was found above");
        order.store_prices(prices);
        order.set_credit(credit);
    }

    /// Puts the store credit that an order has used back into the buyer's balance, because the order ends without a
    /// sale.
    pub(crate) fn release_credit(&mut self, order: &Order) {
        if let Some((account, credit)) = self.spent_by(order) {
            self.balances.add(account, credit);
        }
    }

    /// Gives the buyer back the store credit that paid for the returned tickets at `places`, less the fee `kept_share`
    /// in hundredths of a percent. Example: with a fee of 10 %, a ticket that was paid with a credit of 50 gives
    /// back 45.
    pub(crate) fn refund_credit(&mut self, id: OrderId, places: PlaceMask, kept_share: u16) {
        if let Some(order) = self.orders.get(&id) {
            self.return_spent_credit(id, order.credit_of(places, kept_share));
        }
    }

    /// Adds `amount` to the store credit of a paid order's buyer, and records in the order that it has granted this
    /// amount.
    pub(crate) fn grant_credit(&mut self, id: OrderId, issuer: IssuerId, amount: Money) {
        let Some(order) = self.orders.get(&id).filter(|_| amount.is_positive()) else {
            return;
        };
        let mut credit = order.credit().unwrap_or(OrderCredit::spent(issuer, Money::ZERO));
        // A dry run has no events.
        if let Some(account) = self.credit_account(order, credit.issuer) {
            self.balances.add(account, amount);
        }
        probes::reached(probes::Mark::CreditGranted);
        credit.granted += amount;
        let order = self.orders.get_mut(&id).expect("it was found above");
        order.set_credit(Some(credit));
    }

    /// Removes `amount` from a buyer's store credit, to take back credit that the buyer got from this order, for
    /// example for a returned ticket. The caller must have checked that the order has granted that much, and that the
    /// buyer's balance covers it.
    pub(crate) fn withdraw_credit(&mut self, id: OrderId, amount: Money) {
        let order = self.orders.get(&id);
        let Some((order, mut credit)) = order.and_then(|order| Some((order, order.credit()?))) else {
            return;
        };
        if let Some(account) = self.credit_account(order, credit.issuer) {
            let balance = self.balances.take(account);
            self.balances.add(account, balance.saturating_sub(amount));
        }
        credit.granted = credit.granted.saturating_sub(amount);
        let order = self.orders.get_mut(&id).expect("it was found above");
        order.set_credit(Some(credit).filter(|it| it.spent.is_positive() || it.granted.is_positive()));
    }

    /// The store credit that the buyer got for returned tickets whose payment the organizer has lost since. Example: a
    /// €50 ticket was returned for credit, and its direct debit then bounced. The result is €50.
    pub fn unpaid_credit(&self, order: &Order) -> Money {
        let (granted, withheld) = order
            .credit()
            .map_or((Money::ZERO, Money::ZERO), |it| (it.granted, it.withheld));
        granted.saturating_sub(self.retained_value(order).saturating_sub(withheld))
    }

    /// Takes back store credit that the buyer got for returned tickets whose payment the organizer has lost since
    /// ([`Self::unpaid_credit`]). Only unspent credit can be taken back.
    ///
    /// Example: a €50 ticket was returned for credit, and its direct debit then bounced. The buyer has €20 of credit
    /// left, so €20 are taken back.
    pub(crate) fn withdraw_unpaid_credit(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id) {
            let amount = self.unpaid_credit(order).min(self.credit_balance(order));
            self.withdraw_credit(id, amount);
        }
    }

    /// The buyer's store credit account into which credit was paid for this order, for example for returned tickets.
    /// `None` if the buyer has got no credit for the order.
    pub fn granted_to(&self, order: &Order) -> Option<Account> {
        let credit = order.credit().filter(|credit| credit.granted.is_positive())?;
        self.credit_account(order, credit.issuer)
    }

    /// The buyer's balance of store credit in this shard, with the organizer whose credit this order has spent or
    /// granted. It is 0 if the order has neither spent nor granted credit.
    pub(crate) fn credit_balance(&self, order: &Order) -> Money {
        let account = order.credit().and_then(|it| self.credit_account(order, it.issuer));
        account.map_or(Money::ZERO, |account| self.balances.of(account))
    }

    /// The account from which an unpaid order has taken credit, and how much.
    fn spent_by(&self, order: &Order) -> Option<(Account, Money)> {
        let credit = order.credit()?;
        Some((self.credit_account(order, credit.issuer)?, credit.spent))
    }

    /// Identifies the store credit account from which an order can be paid. The account belongs to the order's buyer,
    /// holds credit from the organizer `issuer`, and is in the event's currency. `None` if the event is unknown.
    pub(crate) fn credit_account(&self, order: &Order, issuer: IssuerId) -> Option<Account> {
        Some(Account {
            buyer: order.buyer,
            issuer,
            currency: self.events.get(&order.event)?.plan.rules.currency,
        })
    }
}
