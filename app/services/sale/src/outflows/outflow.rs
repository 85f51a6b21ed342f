//! Requests that give money or credit to a buyer, and the only place where services build their commands.

use api_types::debts::HoldReason;
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use ledger::command::{ExchangeTickets, MoveTickets, MovedPrice, OfficeRefund, PayOut, RefundScope, Resale};
use ledger::credit::Credit;
use ledger::journal::{Posting, Totals};
use ledger::office::OfficeWay;
use ledger::payments::{Attempt, AttemptState, PaymentKind};
use ledger::{BuyerId, Command, Ledger, Money, OrderId, Rejection, TicketId};
use payments::ACCOUNT_REPLACED;
use serde_json::json;

use super::hold::Hold;

/// A request that can give money or credit to a buyer. The fields are those of the ledger's commands.
#[derive(Clone, Debug)]
pub enum Outflow {
    Refund(OfficeRefund),
    /// `despite_dispute`: the clerk has checked that the buyer has not got the money back.
    Payout {
        payout: PayOut,
        despite_dispute: bool,
    },
    PaidOtherwise {
        order: OrderId,
        despite_dispute: bool,
    },
    Return {
        order: OrderId,
        tickets: Vec<TicketId>,
        refund: Money,
        credit: Option<Credit>,
        holder: BuyerId,
    },
    Listing {
        ticket: TicketId,
        holder: BuyerId,
        resale: Option<Resale>,
    },
    Move(MoveTickets),
    Exchange(Box<ExchangeTickets>),
}

/// An outflow that has passed [`check`](super::check).
pub struct Cleared(pub(super) Outflow);

/// Clears a command with which nothing leaves now: it records money that has already moved, or changes an existing
/// listing. A hold would only keep the books wrong.
pub fn exempt(outflow: Outflow) -> Cleared {
    Cleared(outflow)
}

impl Cleared {
    pub fn into_command(self) -> Command {
        match self.0 {
            Outflow::Refund(refund) => Command::OfficeRefund(Box::new(refund)),
            Outflow::Payout { payout, .. } => Command::PayOut(Box::new(payout)),
            Outflow::PaidOtherwise { order, .. } => Command::SettleRefunds { order },
            Outflow::Return {
                order,
                tickets,
                refund,
                credit,
                holder,
            } => Command::ReturnTickets {
                order,
                tickets,
                refund,
                credit,
                holder: Some(holder),
            },
            Outflow::Listing { ticket, holder, resale } => Command::ResellTicket { ticket, holder, resale },
            Outflow::Move(moved) => Command::MoveTickets(Box::new(moved)),
            Outflow::Exchange(exchange) => Command::ExchangeTickets(exchange),
        }
    }
}

/// A way in which value leaves. An outflow has several, or none if it is a repetition or moves nothing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Exit {
    /// A clerk records a debt or a refund that is paid later.
    Claim,
    /// A holder does so, without a clerk who could judge a dispute.
    HolderClaim,
    /// The payment worker calls the provider.
    Call,
    /// The money becomes credit, other tickets or a resale listing.
    Conversion,
    /// A clerk pays out money that was paid in cash or at a terminal. No bank can take that back.
    Till,
    /// A clerk or a payout file pays out money that was paid by bank transfer.
    Transfer,
    /// A clerk pays out money that was paid online.
    Online,
}

impl Exit {
    /// The payout of money that was paid in this way.
    fn payout(way: Option<OfficeWay>) -> Self {
        match way {
            Some(OfficeWay::Cash | OfficeWay::Card) => Self::Till,
            Some(OfficeWay::Transfer) => Self::Transfer,
            None => Self::Online,
        }
    }

    pub(super) fn is_at_once(self) -> bool {
        !matches!(self, Self::Claim | Self::HolderClaim)
    }

    pub(super) fn is_payout(self) -> bool {
        matches!(self, Self::Till | Self::Transfer | Self::Online)
    }
}

impl Outflow {
    /// # Errors
    /// The rejection that the command would get, if its exits depend on its acceptance.
    pub(super) fn exits(&self, context: &Context, id: OrderId) -> Result<Vec<Exit>, Problem> {
        let exits = context.read(id.home(), |ledger, _| self.exits_in(ledger, id))?;
        exits.map_err(|why| match (self, why) {
            (Self::Payout { .. }, Rejection::PriceChanged { price }) => changed_amount(context, id, price),
            // The order is not paid.
            (Self::Payout { .. }, Rejection::RefundImpossible | Rejection::OrderClosed { .. }) => {
                rejections::problem(Rejection::NothingOwed)
            }
            (_, why) => rejections::problem(why),
        })
    }

    fn exits_in(&self, ledger: &Ledger, id: OrderId) -> Result<Vec<Exit>, Rejection> {
        let order = ledger.order(id);
        let mut exits = Vec::new();
        match self {
            Self::Refund(refund) => {
                let postings = ledger.preview_refund(refund)?;
                let is_withdrawal = matches!(refund.scope, RefundScope::WithdrawCredit { .. });
                if !is_withdrawal && Totals::of(&postings) != Totals::default() {
                    exits.push(Exit::Claim);
                    exits.extend(payouts(&postings));
                }
            }
            Self::Payout { payout, .. } => {
                if ledger.would_pay_out(payout)? {
                    exits.extend(debts(ledger, id));
                }
            }
            Self::PaidOtherwise { .. } => {
                // The ledger also accepts it if a bank or the provider has paid the refund, and the caller would then
                // pay it again.
                if has_nothing_by_hand(ledger, id) {
                    return Err(if ledger.is_disputed(id) {
                        Rejection::PaymentDisputed
                    } else {
                        Rejection::RefundNotFailed
                    });
                }
                let by_hand = |exit| match exit {
                    Exit::Call => Exit::Online,
                    exit => exit,
                };
                exits.push(Exit::Claim);
                exits.extend(open_exits(ledger, id).into_iter().map(by_hand));
                // The books lack an unclaimed payment, and all payments of an order that was never paid.
                exits.extend(open_returns(ledger, id).map(|_| Exit::Online));
            }
            Self::Return { tickets, credit, .. } => {
                // A replica that lacks the order cannot tell that the request is a repetition.
                let paid = order.map(|it| it.is_paid() && it.tickets().any(|it| tickets.contains(&it)));
                if paid != Some(false) {
                    exits.push(Exit::HolderClaim);
                    let has_credit = credit.is_some_and(|it| it.amount.is_positive());
                    exits.extend(has_credit.then_some(Exit::Conversion));
                }
            }
            Self::Listing { .. } => exits.extend([Exit::HolderClaim, Exit::Conversion]),
            Self::Move(moved) => {
                let is_new = ledger.would_move(moved)?;
                if let MovedPrice::New { expected, method } = &moved.price
                    && is_new
                {
                    exits.push(Exit::Claim);
                    if !method.is_empty() && order.is_some_and(|it| *expected < it.amount()) {
                        exits.extend(payouts_of_difference(ledger, id)?);
                    }
                }
            }
            Self::Exchange(exchange) => {
                exits.push(Exit::Conversion);
                if exchange.pay_out && exchange.settlement().refund.is_positive() {
                    exits.extend(payouts_of_difference(ledger, id)?);
                }
            }
        }
        Ok(exits)
    }

    /// What may be carried out under `holds`, each of which closes one of its `exits`.
    pub(super) fn under(mut self, mut holds: Vec<Hold>, exits: &[Exit]) -> Result<Self, Problem> {
        if let Self::Payout {
            despite_dispute: true, ..
        }
        | Self::PaidOtherwise {
            despite_dispute: true, ..
        } = self
        {
            holds.retain(|hold| !hold.reason.can_be_overridden());
        }
        let others = Vec::from_iter(exits.iter().copied().filter(|it| !it.is_payout()));
        if let Some(hold) = holds.iter().find(|hold| hold.closes_any(&others)) {
            return Err(match hold.reason {
                HoldReason::Dispute => rejections::problem(Rejection::ReturnsEnded),
                _ => hold.problem(),
            });
        }
        match (&mut self, holds.first()) {
            (_, None) => {}
            (Self::Refund(refund), Some(_)) => refund.pay_out = false,
            (Self::Move(_) | Self::Exchange(_), Some(hold)) => {
                let detail = "the difference cannot be paid out now; send `pay_out: false` to record a debt";
                let problem = hold.problem();
                let code = problem.code();
                return Err(problem.restated(code, detail).at("pay_out"));
            }
            (_, Some(hold)) => return Err(hold.problem()),
        }
        Ok(self)
    }
}

/// The exits of an order's debts and unfinished refunds, and that of a new claim. None unless the order was paid.
pub(super) fn open_exits(ledger: &Ledger, id: OrderId) -> Vec<Exit> {
    let Some(order) = ledger.order(id).filter(|it| it.was_paid()) else {
        return Vec::new();
    };
    let is_pending = ledger.money_of(order).pending.is_positive();
    let mut exits = debts(ledger, id);
    exits.extend(is_pending.then_some(Exit::Call));
    exits.push(Exit::Claim);
    exits
}

/// Whether a paid order has no refund that a person has to pay, or has paid. The return of a second payment is not in
/// its books.
fn has_nothing_by_hand(ledger: &Ledger, id: OrderId) -> bool {
    let order = ledger.order(id).filter(|it| it.was_paid());
    let money = order.map(|it| ledger.money_of(it));
    let mut unclaimed = PaymentKind::Unclaimed.numbers().filter_map(|it| ledger.attempt(id, it));
    money.is_some_and(|it| [it.owed, it.stuck, it.paid_out] == [Money::ZERO; 3])
        && !unclaimed.any(|it| matches!(it.state, AttemptState::RefundFailed | AttemptState::ReturnedOtherwise))
}

/// An order's online payments that have bought nothing, and whose return is open.
fn open_returns(ledger: &Ledger, id: OrderId) -> impl Iterator<Item = &Attempt> {
    use AttemptState::{Owed, RefundFailed, Refunding};
    let numbers = PaymentKind::Checkout.numbers().chain(PaymentKind::Unclaimed.numbers());
    let attempts = numbers.filter_map(move |number| ledger.attempt(id, number));
    let open = attempts.filter(|it| it.is_online() && matches!(it.state, Owed | RefundFailed | Refunding));
    open.filter(move |it| !ledger.was_paid_with(id, &it.reference))
}

/// Whether one of the [`open_returns`] is at a replaced account, which may have returned the payment. The ledger stores
/// refunds only for the payment of the sale, so the failure reason decides.
pub(super) fn has_unknown_return(ledger: &Ledger, id: OrderId) -> bool {
    let mut refunds = open_returns(ledger, id).filter_map(|it| it.rare.refund());
    refunds.any(|it| it.reason.as_str() == ACCOUNT_REPLACED)
}

fn debts(ledger: &Ledger, id: OrderId) -> Vec<Exit> {
    let debts = ledger.order(id).map(|it| ledger.debts_of(it));
    let debts = debts.into_iter().flatten();
    debts.map(|it| Exit::payout(it.way)).collect()
}

fn payouts(postings: &[Posting]) -> Vec<Exit> {
    let tills = postings.iter().filter_map(|it| it.credit.till());
    tills.map(|it| Exit::payout(Some(it.way))).collect()
}

/// The payouts of a refund of the whole order. A price difference is a part of that refund.
fn payouts_of_difference(ledger: &Ledger, order: OrderId) -> Result<Vec<Exit>, Rejection> {
    let scope = RefundScope::Tickets {
        tickets: Vec::new(),
        fee: Money::ZERO,
    };
    let whole = OfficeRefund {
        order,
        clerk: BuyerId(0),
        request: 0,
        scope,
        pay_out: true,
        frozen: Money::ZERO,
    };
    Ok(payouts(&ledger.preview_refund(&whole)?))
}

/// The refusal of a payout because `owed` differs from what the clerk has seen.
pub(super) fn changed_amount(context: &Context, id: OrderId, owed: Money) -> Problem {
    let refusal = || {
        let event = context.read(id.home(), |ledger, _| Some(ledger.order(id)?.event))?;
        let record = context.event(event.ok_or_else(crate::orders::unknown_order)?)?;
        let detail = "nothing was recorded; another amount is owed";
        let changed = Problem::new(Code::PRICE_CHANGED, detail);
        Ok(changed.with("price", json!(Price::of(&record, owed.0))))
    };
    let (Ok(problem) | Err(problem)) = refusal();
    problem
}
