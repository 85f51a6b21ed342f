//! The payments from which an order's money has come: its own, and those of the orders whose tickets were exchanged for
//! it.
//!
//! A chargeback or a refund in the provider's dashboard is a *loss*, which is passed on to the later orders (ADR 0111).
//! A later order can still lack it: the loss may be on its way, older than cluster version 6, or assigned to tickets
//! that were not exchanged. For example, a ticket of €50 is exchanged and charged back. A payout for the new ticket
//! would then give the buyer the €50 a second time.

use api_types::problem::Problem;
use base::Context;
use ledger::exchanges::ExchangeLink;
use ledger::orders::Order;
use ledger::payments::SuspensionCause;
use ledger::{Ledger, OrderId};

use crate::orders::credit_balances::Unspent;
use crate::orders::origin::{
    Loss, ORIGINS_MAX, disputed_exchanges, later_exchanges, misplaced_dispute, money_of, read_order,
};

pub(super) struct Payment {
    pub order: OrderId,
    /// The name of the provider account that has taken the money; `None` unless the order was paid online.
    pub account: Option<String>,
    /// The causes of its open suspensions.
    pub suspensions: Vec<SuspensionCause>,
    pub is_disputed: bool,
    /// See [`Ledger::crossed_call`].
    pub has_crossed_call: bool,
    /// Whether it has a loss that may not be assigned to the right one of its exchanges yet.
    pub may_lack_money: bool,
    earlier: Option<ExchangeLink>,
}

impl Payment {
    /// The payment of an order that is closed or deleted. It gets no more disputes.
    fn unknown(order: OrderId) -> Self {
        Self {
            order,
            account: None,
            suspensions: Vec::new(),
            is_disputed: false,
            has_crossed_call: false,
            may_lack_money: false,
            earlier: None,
        }
    }

    fn of(ledger: &Ledger, order: &Order) -> Self {
        let online = ledger.online_payment(order.id);
        let suspensions = ledger.suspensions_of(order.id).iter();
        Self {
            order: order.id,
            account: online.map(|it| it.account().to_owned()),
            suspensions: Vec::from_iter(suspensions.filter(|it| it.is_open).map(|it| it.cause)),
            is_disputed: ledger.is_disputed(order.id),
            has_crossed_call: ledger.crossed_call(order.id).is_some(),
            may_lack_money: false,
            earlier: order.exchanged_from(),
        }
    }
}

pub(super) struct Payments {
    pub own: Payment,
    /// The most recent exchange first.
    pub origins: Vec<Payment>,
}

impl Payments {
    pub async fn of(context: &Context, id: OrderId) -> Result<Self, Problem> {
        let known = context.read(id.home(), |ledger, _| {
            let order = ledger.order(id)?;
            let links = disputed_exchanges(ledger, order);
            Some((Payment::of(ledger, order), order.event, links))
        })?;
        let mut own = Payment::unknown(id);
        if let Some((payment, event, links)) = known {
            let misplaced = misplaced_dispute(context, event, id, &links).await?;
            own = payment;
            own.may_lack_money = misplaced.is_some();
        }
        let (mut origins, mut later, mut next) = (Vec::new(), id, own.earlier);
        while let Some(link) = next.filter(|_| origins.len() < ORIGINS_MAX) {
            let origin = Box::pin(origin(context, link, later)).await?;
            (later, next) = (origin.order, origin.earlier);
            origins.push(origin);
        }
        Ok(Self { own, origins })
    }

    pub fn all(&self) -> impl Iterator<Item = &Payment> {
        std::iter::once(&self.own).chain(&self.origins)
    }
}

/// The payment of the order whose tickets were exchanged for those of `later`.
async fn origin(context: &Context, link: ExchangeLink, later: OrderId) -> Result<Payment, Problem> {
    let read = read_order(context, link.event, link.order, move |ledger, order| {
        let has_loss = ledger.has_loss_beside(order, later);
        let mut payment = Payment::of(ledger, order);
        payment.may_lack_money = ledger.may_have_unrecorded_loss(order, later, link.loss)
            || has_loss && ledger.refunded_in_advance(order).is_positive();
        let mut others = later_exchanges(order);
        others.retain(|other| has_loss && other.order != later);
        (payment, others, disputed_exchanges(ledger, order))
    });
    let Some((mut payment, others, links)) = read.await? else {
        return Ok(Payment::unknown(link.order));
    };
    let others = money_of(context, others, Loss::Dispute, &mut Unspent::default()).await?;
    let misplaced = misplaced_dispute(context, link.event, link.order, &links).await?;
    payment.may_lack_money |= misplaced.is_some() || others.iter().any(|it| it.has_advance);
    Ok(payment)
}
