//! The golden commands and the golden snapshot with the refunds of cluster version 8.

use ledger::command::{CarriedMoney, RecordSuspension};
use ledger::payments::*;
use ledger::snapshot::Part;
use ledger::*;

use super::commands::ORDER;
use super::journal::parts_with_journal;

pub const STATUSES: [RefundStatus; 4] = [
    RefundStatus::Unknown,
    RefundStatus::Pending,
    RefundStatus::Succeeded,
    RefundStatus::Failed,
];
pub const PURPOSES: [Purpose; 6] = [
    Purpose::Unstated,
    Purpose::Tickets,
    Purpose::Cancellation,
    Purpose::Goodwill,
    Purpose::Credit,
    Purpose::Fee,
];
const CALL: ClaimTry = ClaimTry {
    attempt: 64,
    failures: 3,
};

fn claim(purpose: Purpose) -> Claim {
    Claim {
        purpose,
        places: PlaceMask(0b101),
        fee: Money(17),
    }
}

/// A report with every status and purpose, and a suspension after a restore.
pub fn commands() -> [(&'static str, Command); 2] {
    let own = PURPOSES.map(|purpose| ReportedRefund {
        repetitions: 2,
        call: Some(CALL),
        request: Some(0xf102_0304_0506_0708),
        claim: Some(claim(purpose)),
        failure: Some(RefundError {
            reason: "declined".into(),
            is_final: true,
        }),
        is_counted: purpose == Purpose::Unstated,
        at: Some(Timestamp(18)),
        ..ReportedRefund::new("re_1", Money(19), RefundStatus::Failed)
    });
    let others = STATUSES.map(|status| ReportedRefund::new("re_2", Money(20), status));
    let report = RecordRefunds {
        order: ORDER,
        payment: "pay".into(),
        refunds: own.into_iter().chain(others).collect(),
        is_complete: true,
        may_void: false,
        carried: vec![CarriedMoney {
            order: OrderId(0x7b),
            owed: Money(21),
            held: Money(22),
            credited: Money(23),
            withdrawn: Money::ZERO,
            has_advance: true,
        }],
    };
    let suspension = RecordSuspension {
        order: ORDER,
        id: "restore".into(),
        cause: SuspensionCause::Restore,
        is_open: true,
        amount: Money(24),
        reason: "lost".into(),
        reported_at: Timestamp(25),
    };
    [
        ("record_refunds", Command::RecordRefunds(Box::new(report))),
        (
            "record_suspension_after_restore",
            Command::RecordSuspension(Box::new(suspension)),
        ),
    ]
}

/// A reversed correction, claims with a purpose, and a refund in each state.
pub fn parts_with_refunds() -> Vec<Part> {
    let mut parts = parts_with_journal();
    let mut owner = None;
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 8,
            Part::Orders(orders) => {
                let corrections = orders.iter_mut().flat_map(|it| &mut it.invoice.corrections);
                corrections
                    .flat_map(|it| &mut it.exact)
                    .for_each(|it| it.is_reversal = true);
            }
            Part::Attempts(attempts) => {
                for (order, attempt) in attempts {
                    let mut refund = attempt.rare.refund().cloned().unwrap_or_default();
                    refund.claim = claim(Purpose::Tickets);
                    attempt.rare = RareFields::new("".into(), refund);
                    owner = Some(*order);
                }
            }
            _ => {}
        }
    }
    let order = owner.expect("the journal's example has payments");
    let refund = |(number, status): (u8, RefundStatus)| Refund {
        id: format!("re_{number}").into(),
        amount: Money(30 + u64::from(number)),
        status,
        repetitions: number,
        claim: (number != 2).then_some(CALL),
        at: Timestamp(40 + u64::from(number)),
    };
    let refunds = (0..).zip(STATUSES).map(|it| (order, refund(it)));
    // The earlier terms of events are saved after this table.
    parts.insert(parts.len() - 1, Part::Refunds(refunds.collect()));
    parts
}

/// The same with a payment that was made with test keys.
pub fn parts_with_test_payment() -> Vec<Part> {
    let mut parts = parts_with_refunds();
    for part in &mut parts {
        if let Part::Attempts(attempts) = part {
            attempts[0].1.rare = attempts[0].1.rare.clone().with_test(true);
        }
    }
    parts
}
