//! Commands that wait until a restored cluster is reconciled with its payment provider ([`services::restore`]).
//!
//! The ledger fixes the amount of a refund when it begins. Holding back only the provider call would therefore return the money twice
//! all the same. Refunds and payments that were in progress at the cut go on under their old keys, but the sale of a resale ticket
//! waits: it begins the refund of its seller.
//!
//! A refund waits only for the account at which its order was paid, and so a sale of the box office does not wait.

use std::collections::BTreeSet;

use catalogue::backend::{NoReplica, Shards, read};
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::{Command, Ledger, ShardId};

/// Whether a command of this kind can give money or credit to a customer. The match is exhaustive, so that a new command needs a decision.
pub fn can_begin_refund(command: &Command) -> bool {
    match command {
        Command::StartRefund { .. }
        | Command::RefundTickets { .. }
        | Command::ReturnTickets { .. }
        | Command::MoveTickets(_)
        | Command::ExchangeTickets(_)
        | Command::OfficeRefund(_)
        | Command::PayOut(_)
        | Command::StartPayment { .. } => true,
        Command::RecordPayment { step, result, .. } => {
            matches!(step, PaymentStep::Authorize | PaymentStep::Capture) && matches!(result, PaymentResult::Done { .. })
        }
        // These continue or record what has begun before. The reconciliation sends some of them, and waits for others.
        Command::ResumePayment { .. }
        | Command::AbandonPayment { .. }
        | Command::RecordLatePayment { .. }
        | Command::RecordReturned { .. }
        | Command::RecordRefund { .. }
        | Command::AbandonRefund { .. }
        | Command::SettleRefunds { .. }
        | Command::RecordDispute(_)
        | Command::RecordRefundCall { .. }
        | Command::RecordSuspension(_)
        | Command::CarryLoss(_)
        | Command::ClaimCredit { .. }
        | Command::Deliver { .. }
        | Command::Repair(_)
        | Command::Tick
        // These return nothing of a paid order.
        | Command::InstallEvent(_)
        | Command::SetRules { .. }
        | Command::RemoveEvent { .. }
        | Command::SealEvent { .. }
        | Command::UnsealEvent { .. }
        | Command::DropEvent { .. }
        | Command::RestoreEvent(_)
        | Command::JoinQueue { .. }
        | Command::JoinWithCodes { .. }
        | Command::RecordBallotMails { .. }
        | Command::DecideLostDraw { .. }
        | Command::RecordRollback { .. }
        | Command::CountVisits { .. }
        | Command::JoinUnverified { .. }
        | Command::ClaimHomes { .. }
        | Command::DrawQueue { .. }
        | Command::OpenOrder(_)
        | Command::HoldLeg(_)
        | Command::RecordHeld { .. }
        | Command::CloseOrder { .. }
        | Command::SetTicketTypes { .. }
        | Command::UseVoucher { .. }
        | Command::UseCredit { .. }
        | Command::SendCredit { .. }
        | Command::SplitOrder(_)
        | Command::ChangeBuyer(_)
        | Command::ExtendOrder { .. }
        | Command::ShortenOrder { .. }
        | Command::ChooseBankTransfer { .. }
        | Command::HandOverOrder { .. }
        | Command::ReportCorrection { .. }
        | Command::Acknowledge { .. }
        | Command::ExtendHolds
        | Command::ResetClock
        | Command::SetVersion { .. }
        | Command::SendTickets { .. }
        | Command::RecordMails { .. }
        | Command::RecordScans(_)
        | Command::RenewTicket { .. }
        | Command::ImportTickets { .. }
        | Command::OfferTicket { .. }
        | Command::AcceptTicket { .. }
        | Command::AcceptTickets { .. }
        | Command::GiveTickets { .. }
        | Command::ResellTicket { .. }
        | Command::ReissueInvoices { .. } => false,
    }
}

/// The accounts whose reconciliation a command that [can begin a refund](can_begin_refund) needs; `None` for all of them.
pub fn accounts_needed(
    shards: &dyn Shards,
    home: ShardId,
    command: &Command,
) -> Option<BTreeSet<String>> {
    let order = match command {
        Command::StartRefund { order }
        | Command::RefundTickets { order, .. }
        | Command::ReturnTickets { order, .. } => *order,
        Command::MoveTickets(moved) => moved.order,
        Command::ExchangeTickets(exchange) => exchange.from,
        Command::OfficeRefund(refund) => refund.order,
        Command::PayOut(payout) => payout.order,
        // The seller of a resale ticket can have paid at any account.
        _ => {
            return (begins_refund_anywhere(shards, home, command) == Ok(false))
                .then(BTreeSet::new);
        }
    };
    let Ok(accounts) = read(shards, order.home(), |ledger, _| {
        ledger.payment_accounts_of(order)
    }) else {
        // Without a replica, the accounts are unknown.
        return None;
    };
    accounts
}

/// As [`begins_refund`], also for the seats that an order has in other shards.
pub fn begins_refund_anywhere(
    shards: &dyn Shards,
    home: ShardId,
    command: &Command,
) -> Result<bool, NoReplica> {
    let mut begins = read(shards, home, |ledger, _| begins_refund(ledger, command))?;
    if let Command::StartPayment { order, .. } = command
        && let Some(order) = read(shards, home, |ledger, _| ledger.order(*order).cloned())?
    {
        for leg in order.legs.iter() {
            begins |= !leg.is_held()
                || read(shards, leg.shard, |ledger, _| {
                    ledger.may_buy_resale_ticket(&order)
                })?;
        }
    }
    Ok(begins)
}

/// As [`can_begin_refund`], but a payment counts only if it can buy a resale ticket, whose seller is refunded.
fn begins_refund(ledger: &Ledger, command: &Command) -> bool {
    let may_buy = |id| Some(ledger.may_buy_resale_ticket(ledger.order(id)?));
    match command {
        // This replica may not have applied the reservation yet.
        Command::StartPayment { order, .. } => {
            may_buy(*order).unwrap_or_else(|| ledger.closed_order(*order).is_none())
        }
        // Where the reconciliation needs the sale, it records the payment with `RecordLatePayment`.
        Command::RecordPayment { order, .. } => {
            can_begin_refund(command) && may_buy(*order) == Some(true)
        }
        _ => can_begin_refund(command),
    }
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::after_sale::ReturnTerms;
    use ledger::command::{LegWant, OpenOrder, Want};
    use ledger::events::Layout;
    use ledger::seats::Resale;
    use ledger::{BuyerId, EventId, OrderId, SectionNo, ShardId, Stamp, Timestamp, examples};

    use super::*;

    const SHARD: ShardId = ShardId(1);
    const EVENT: EventId = EventId(7);

    fn apply(ledger: &mut Ledger, command: &Command) {
        let stamp = Stamp {
            at: Timestamp(1_000_000),
            entropy: [7; 32],
        };
        ledger.apply(stamp, command).expect("a valid command");
    }

    /// Reserves a ticket, and returns the command that pays for it.
    fn reserve(ledger: &mut Ledger, number: u128) -> Command {
        let (order, buyer) = (OrderId::new(SHARD, number), BuyerId(number));
        let want = Want::Standing {
            section: SectionNo(0),
            count: 1,
        };
        let open = OpenOrder {
            order,
            event: EVENT,
            buyer,
            pass: None,
            legs: vec![LegWant { shard: SHARD, want }],
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        };
        apply(ledger, &Command::OpenOrder(Box::new(open)));
        Command::StartPayment {
            order,
            buyer,
            method: "card".to_owned(),
            instrument: None,
            price: None,
        }
    }

    #[test]
    fn a_payment_waits_only_if_it_can_buy_a_resale_ticket() {
        let mut ledger = Ledger::new(SHARD);
        let version = ledger::version::NEWEST;
        apply(&mut ledger, &Command::SetVersion { version });
        let layout = Layout::Standing { capacity: 2 };
        let mut plan = examples::event(EVENT, vec![examples::section(SHARD, layout, Money(5_000))]);
        plan.rules.after_sale.resale = Some(ReturnTerms::default());
        apply(&mut ledger, &Command::InstallEvent(Box::new(plan)));
        let pay = reserve(&mut ledger, 1);
        assert!(!begins_refund(&ledger, &pay));
        apply(&mut ledger, &pay);
        let order = OrderId::new(SHARD, 1);
        for step in [PaymentStep::Authorize, PaymentStep::Capture] {
            let reference = "pay".into();
            let record = Command::RecordPayment {
                order,
                step,
                attempt: 1,
                opened_s: None,
                result: PaymentResult::Done { reference },
            };
            apply(&mut ledger, &record);
        }
        assert!(begins_refund(&ledger, &Command::StartRefund { order }));
        let accounts = BTreeSet::from([ledger::payments::DEFAULT_ACCOUNT.to_owned()]);
        assert_eq!(ledger.payment_accounts_of(order), Some(accounts));

        let ticket = ledger.order(order).and_then(|paid| paid.tickets().next());
        let list = Command::ResellTicket {
            ticket: ticket.expect("the order is paid"),
            holder: BuyerId(1),
            resale: Some(Resale {
                until: Timestamp(9_000_000),
                kept_share: 0,
            }),
        };
        apply(&mut ledger, &list);
        let pay = reserve(&mut ledger, 2);
        assert!(can_begin_refund(&pay) && begins_refund(&ledger, &pay));
        assert!(
            begins_refund(&Ledger::new(SHARD), &pay),
            "a replica that lags"
        );

        // The payment was in progress at the cut.
        apply(&mut ledger, &pay);
        let report = |order, result| Command::RecordPayment {
            order: OrderId::new(SHARD, order),
            step: PaymentStep::Authorize,
            attempt: 1,
            opened_s: None,
            result,
        };
        let done = || PaymentResult::Done {
            reference: "pay".into(),
        };
        assert!(begins_refund(&ledger, &report(2, done())));
        assert!(!begins_refund(&ledger, &report(2, PaymentResult::Unknown)));
        assert!(!begins_refund(&ledger, &report(1, done())), "a repetition");
        assert!(!begins_refund(&ledger, &report(3, done())), "a lost order");
    }
}
