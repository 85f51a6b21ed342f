//! The content of the golden snapshot with the journal of cluster version 5.

use ledger::after_sale::{EarlierTerms, ReturnTerms};
use ledger::invoices::{ExactAmount, FurtherInvoice, Issued, Reissue};
use ledger::journal::{Account, Posting, PostingKind};
use ledger::office::{OfficeWay, Till};
use ledger::payments::*;
use ledger::snapshot::Part;
use ledger::*;

use super::commands::{BUYER, EVENT};
use super::snapshots::parts_with_invoices;

/// Every kind of posting, account and dispute, debts, and invoices for another recipient.
pub fn parts_with_journal() -> Vec<Part> {
    let mut parts = parts_with_invoices();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 5;
    }
    let Some(Part::Orders(orders)) = parts.last_mut() else {
        panic!("the orders are the last part");
    };
    let (order, invoice) = (orders[0].id, &mut orders[0].invoice);
    let issued = |number| Issued {
        number,
        at_s: 1_800_000_000 + number,
    };
    invoice.corrections[0].exact = Some(ExactAmount {
        invoice: 1,
        amount: Money(2),
        is_reversal: false,
    });
    invoice.further.push(FurtherInvoice {
        issued: issued(4),
        facts: 6,
        seats: PlaceMask(0b100),
        next_correction: 302,
    });
    invoice.reissues.push(Reissue {
        invoice: 3,
        recipient: 4,
        cancellation: issued(301),
        replacement: issued(5),
    });
    let terms = |(until, returns)| {
        let until = Timestamp(until);
        (EVENT, EarlierTerms { until, returns })
    };
    let kept = ReturnTerms {
        kept_share: 7,
        as_credit: true,
    };
    parts.extend([
        Part::Attempts(attempts(order)),
        Part::Postings(postings(order)),
        Part::Disputes(disputes(order)),
        Part::EarlierTerms([(8, None), (9, Some(kept))].map(terms).to_vec()),
    ]);
    parts
}

pub fn parts_with_void_time() -> Vec<Part> {
    let mut parts = parts_with_invoices();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 8;
    }
    let Some(Part::Orders(orders)) = parts.last() else {
        panic!("the orders are the last part");
    };
    let (order, seats, at) = (orders[0].id, PlaceMask(0b10), Timestamp(15));
    parts.push(Part::VoidTimes(vec![(order, ledger::journal::VoidTime { seats, at })]));
    parts
}

/// Two refunds in the dashboard that were reported one by one.
pub fn parts_with_refund_reports() -> Vec<Part> {
    let mut parts = parts_with_invoices();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 6;
    }
    let Some(Part::Orders(orders)) = parts.last() else {
        panic!("the orders are the last part");
    };
    let reports = [u64::MAX, 1].map(|it| (orders[0].id, RefundReport(it)));
    parts.push(Part::RefundReports(reports.to_vec()));
    parts
}

/// A suspension with each cause, a refund that waits for them, and the provider's id of an earlier refund.
pub fn parts_with_suspensions() -> Vec<Part> {
    use SuspensionCause::{BankDebit, CaptureFailed, RefundFailed};
    let mut parts = parts_with_journal();
    let mut owner = None;
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 7,
            Part::Disputes(disputes) => {
                disputes[0].1.transfer_clerk = Some(BUYER);
                owner = Some(disputes[0].0);
            }
            Part::Attempts(attempts) => {
                let debts = attempts.iter_mut().map(|(_, attempt)| attempt);
                for debt in debts.filter(|it| it.state == AttemptState::Owed) {
                    debt.state = AttemptState::RefundSuspended;
                }
            }
            _ => {}
        }
    }
    let order = owner.expect("the journal's example has disputes");
    let suspension = |(number, cause): (u64, SuspensionCause)| Suspension {
        id: format!("PSP{number}").into(),
        cause,
        is_open: number != 2,
        amount: Money(700 + number),
        reason: "Acquirer Error".into(),
        reported_at: Timestamp(8_000 + number),
        since: Timestamp(9_000 + number),
    };
    let causes = (1..).zip([CaptureFailed, RefundFailed, BankDebit]);
    let call = RefundCall {
        id: "PSP2".into(),
        attempt: 64,
        failures: 3,
        paid: None,
    };
    // The earlier terms of events are saved after these tables.
    let earlier_terms = parts.pop();
    parts.extend([
        Part::Suspensions(causes.map(|it| (order, suspension(it))).collect()),
        Part::RefundCalls(vec![(order, call)]),
    ]);
    parts.extend(earlier_terms);
    parts
}

fn till(way: OfficeWay) -> Account {
    Account::Till(Till { way, clerk: BUYER })
}

fn attempts(order: OrderId) -> Vec<(OrderId, Attempt)> {
    let refund = RefundDetails {
        paid_by: Some(till(OfficeWay::Cash)),
        in_dashboard: true,
        request: 11,
        ..RefundDetails::default()
    };
    let attempt = |(number, state)| Attempt {
        number,
        amount: Money(12),
        currency: *b"CHF",
        rare: RareFields::new("".into(), refund.clone()),
        reference: "pay".into(),
        state,
        unknown: false,
        captured: true,
        since: Timestamp(13),
        opened_s: 14.into(),
    };
    let states = [(64, AttemptState::Owed), (65, AttemptState::ChargedBack)];
    states.map(|state| (order, attempt(state))).to_vec()
}

pub fn postings(order: OrderId) -> Vec<(OrderId, Posting)> {
    use PostingKind as Kind;
    let all = [
        (Kind::Payment, till(OfficeWay::Cash)),
        (Kind::CreditSpent, Account::Credit),
        (Kind::Refund, Account::PendingRefunds),
        (Kind::ProviderRefund, Account::Provider),
        (Kind::Fee, Account::Fees),
        (Kind::CreditGranted, Account::Sales),
        (Kind::FailedPayment, till(OfficeWay::Card)),
        (Kind::Chargeback, Account::Chargebacks),
        (Kind::Debt, Account::Owed),
        (Kind::Offset, Account::PaidOtherwise),
        (Kind::Payout, till(OfficeWay::Transfer)),
    ];
    let posting = |(number, (kind, debit)): (u64, _)| Posting {
        at: Timestamp(100 + number),
        kind,
        is_reversal: number == 2,
        debit,
        credit: Account::Sales,
        amount: Money(200 + number),
        seats: PlaceMask(1 << number),
        by: (number > 1).then_some(BUYER),
        request: 300 + number,
    };
    (0..).zip(all).map(|it| (order, posting(it))).collect()
}

fn disputes(order: OrderId) -> Vec<(OrderId, Dispute)> {
    use DisputeStatus::{Bounced, ChargedBack, Won};
    let dispute = |status| Dispute {
        id: "dp_1".into(),
        status,
        amount: Money(15),
        reason: "fraudulent".into(),
        at: Timestamp(16),
        reports: 0,
        transfer_clerk: None,
    };
    [ChargedBack, Won, Bounced].map(|it| (order, dispute(it))).to_vec()
}
