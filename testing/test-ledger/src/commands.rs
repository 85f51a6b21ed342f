//! Commands with ordinary values in their optional fields.

use ledger::command::*;
use ledger::credit::Account;
use ledger::events::EventPlan;
use ledger::payments::{ClaimTry, PaymentDue, PaymentResult, PaymentStep, RefundStatus, ReportedRefund};
use ledger::scan::{ScanAction, ScanId};
use ledger::*;

/// The organizer of all events.
pub const ISSUER: IssuerId = IssuerId(1);
/// Payment method and reference of cash that the box office takes.
pub const CASH: &str = "office:cash:1";
/// The promo code of tests that have only one.
pub const CODE: VoucherCode = VoucherCode { voucher: 1, single: 0 };

pub fn account(buyer: BuyerId) -> Account {
    Account {
        buyer,
        issuer: ISSUER,
        currency: examples::rules().currency,
    }
}

pub fn new_order(order: OrderId, event: EventId, buyer: BuyerId, legs: Vec<LegWant>) -> OpenOrder {
    OpenOrder {
        order,
        event,
        buyer,
        pass: None,
        legs,
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    }
}

pub fn start_payment(order: OrderId, buyer: BuyerId, method: &str) -> Command {
    Command::StartPayment {
        order,
        buyer,
        method: method.into(),
        instrument: None,
        price: None,
    }
}

/// Reports the provider's answer to a call that was due, as the leader's worker does.
pub fn answer(due: &PaymentDue, result: PaymentResult) -> Command {
    let (order, attempt, opened_s) = (due.order, due.attempt, due.opened_s);
    match due.step {
        PaymentStep::Refund => Command::RecordRefund {
            order,
            attempt,
            opened_s,
            failures: due.failures,
            result,
        },
        step => Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s: Some(opened_s),
            result,
        },
    }
}

/// The refund that a call has made, as the provider reports it.
pub fn own_refund(due: &PaymentDue, id: &str, status: RefundStatus) -> ReportedRefund {
    let (attempt, failures) = (due.attempt, due.failures);
    ReportedRefund {
        call: Some(ClaimTry { attempt, failures }),
        request: Some(due.request),
        claim: Some(due.claim),
        ..ReportedRefund::new(id, due.amount, status)
    }
}

pub fn set_rules(plan: EventPlan) -> Command {
    Command::SetRules {
        event: plan.event,
        version: plan.version,
        rules: Box::new(plan.rules),
    }
}

pub fn install(plan: EventPlan) -> Command {
    Command::InstallEvent(Box::new(plan))
}

pub fn entry_scan(id: u64, ticket: TicketId, revision: u16, at: Timestamp) -> Scan {
    Scan {
        id: ScanId(id),
        ticket,
        revision,
        action: ScanAction::Entry,
        at,
        is_offline: false,
        period: None,
    }
}

pub fn at_door(event: EventId, scans: Vec<Scan>) -> Command {
    Command::RecordScans(Box::new(RecordScans {
        event,
        door: "A".into(),
        re_entry: false,
        scans,
    }))
}
