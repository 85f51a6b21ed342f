//! Goal: a payment's balance is the sum of all its lines in Adyen's settlement reports, even those of unknown types.
//! Its captured and refunded totals, which are posted after a restore, leave out provisional movements, such as a
//! refund that has not cleared.

use ledger::payments::DisputeStatus::{self, Bounced, ChargedBack, Won};
use ledger::payments::SuspensionCause::{CaptureFailed, RefundFailed};
use ledger::{Money, Timestamp};

use crate::adyen::tests::standin::{CLUSTER, StandIn, now, settings};
use crate::{Fee, ListedPayment, Settlement};

/// A line of a test settlement report: its type, Adyen's id of the capture, refund or dispute, and the credited amount
/// in euros.
type Line = (&'static str, &'static str, i64);

const SETTLED: Line = ("Settled", "C", 100);

fn read(lines: &[Line]) -> (ListedPayment, Settlement) {
    let mut file =
        "Merchant Account,Psp Reference,Merchant Reference,Creation Date,Type,Modification Reference,Gross Currency,\
        Gross Debit (GC),Gross Credit (GC),Net Currency\n"
            .to_owned();
    for (kind, id, credit) in lines {
        let (kind, currency) = kind.split_once(' ').unwrap_or((kind, "EUR"));
        let (debit, credit) = ((-credit).max(0), credit.max(&0));
        file += &format!("OperaECOM,P,x,2027-01-02 03:04:05,{kind},{id},{currency},{debit},{credit},EUR\n");
    }
    read_file(file)
}

fn read_file(file: String) -> (ListedPayment, Settlement) {
    let adyen = StandIn::new();
    adyen.account().pay_out();
    *adyen.report.lock().expect("no panic") = Some(file.into_bytes());
    let page = now(adyen.gateway(&settings(CLUSTER)).list(Timestamp(0), None));
    let payment = page.expect("a report").payments.remove(0);
    let settlement = payment.settlement.clone().expect("it is from a report");
    (payment, settlement)
}

fn assert_disputes(lines: &[Line], expected: &[(&str, DisputeStatus, u64)]) {
    let (payment, _) = read(&[&[SETTLED], lines].concat());
    let found = payment
        .disputes
        .iter()
        .map(|it| (&*it.id, it.status, it.amount.0 / 100));
    assert_eq!(Vec::from_iter(found), expected, "{lines:?}");
}

#[test]
fn the_balance_has_lines_of_every_type_and_provisional_ones_are_no_refunds_or_failures() {
    let (refund, uncleared) = (("Refunded", "R", -50), ("RefundNotCleared", "R", 50));
    let (reversed, installment) = (("SettledReversed", "C", -100), ("SettledInstallment", "C", 50));
    // Balance, its uncleared part, captured and refunded.
    #[rustfmt::skip] // it is a table
    let cases: [(&[Line], [i64; 4]); 10] = [
        (&[SETTLED, ("SomethingNew", "", -7)], [93, 0, 100, 0]),
        (&[("SettledInANewWay", "", 100)], [100, 0, 0, 0]),
        (&[SETTLED, refund, uncleared], [100, 50, 50, 50]),
        (&[SETTLED, refund, uncleared, refund], [50, 0, 50, 50]),
        (&[SETTLED, refund, uncleared, ("Refunded", "S", -50)], [50, 50, 0, 100]),
        (&[SETTLED, ("Refunded", "", -50), ("RefundNotCleared", "", 50), ("Refunded", "", -50)], [50, 0, 50, 50]),
        (&[SETTLED, reversed], [0, -100, 100, 0]),
        (&[SETTLED, reversed, SETTLED], [100, 0, 100, 0]),
        (&[installment, installment], [100, 0, 100, 0]),
        (&[installment, installment, ("RefundedInstallment", "R", -20)], [80, 0, 80, 20]),
    ];
    for (lines, expected) in cases {
        let (payment, settlement) = read(lines);
        let [captured, refunded] = [payment.captured.0, payment.refunded.0].map(u64::cast_signed);
        let found = [settlement.balances["EUR"], settlement.uncleared, captured, refunded];
        assert_eq!(found.map(|it| it / 100), expected, "{lines:?}");
        assert!(
            payment.disputes.is_empty() && settlement.failures.is_empty(),
            "{lines:?}"
        );
    }
    let (payment, settlement) = read(&[SETTLED, ("Chargeback USD", "D", -108)]);
    assert_eq!((settlement.balances["USD"], payment.disputed.0), (-10_800, 0));
}

#[test]
fn fees_of_different_payout_currencies_are_kept_apart() {
    let file = "Merchant Account,Psp Reference,Merchant Reference,Creation Date,Type,Gross Currency,Gross Debit (GC),\
        Gross Credit (GC),Net Currency,Commission (NC),Markup (NC)\n\
        OperaECOM,P,x,2027-01-02 03:04:05,Settled,EUR,,100,EUR,1.00,0.50\n\
        OperaECOM,P,x,2027-01-03 03:04:05,Refunded,EUR,10,,JPY,20,\n\
        OperaECOM,P,x,2027-01-04 03:04:05,Refunded,EUR,10,,EUR,0.10,\n\
        OperaECOM,P,x,2027-01-05 03:04:05,Refunded,EUR,10,,USD,,\n";
    let fee = |amount, currency: &str| Fee {
        amount,
        currency: currency.to_owned(),
    };
    let (payment, settlement) = read_file(file.to_owned());
    assert_eq!(payment.fee, Some(fee(Money(160), "EUR")));
    assert_eq!(settlement.further_fees, [fee(Money(20), "JPY")]);
}

#[test]
fn each_dispute_is_kept_apart_with_and_without_its_id() {
    let (taken, back) = (|id| ("Chargeback", id, -100), |id| ("ChargebackReversed", id, 100));
    assert_disputes(
        &[taken("A"), taken("B"), back("B")],
        &[("A", ChargedBack, 100), ("B", Won, 100)],
    );
    assert_disputes(
        &[taken("A"), taken("B"), back("R")],
        &[("A", Won, 100), ("B", ChargedBack, 100)],
    );
    assert_disputes(
        &[taken(""), taken("P"), back("")],
        &[("P.10000.1", Won, 100), ("P.10000.3", ChargedBack, 100)],
    );
    let again = [taken("A"), back("A"), ("SecondChargeback", "A", -100), back("A")];
    assert_disputes(&again[..3], &[("A", Won, 100), ("A.2", ChargedBack, 100)]);
    assert_disputes(&again, &[("A", Won, 100), ("A.2", Won, 100)]);
    assert_disputes(
        &[taken("A"), ("ChargebackReversed", "A", 30)],
        &[("A", ChargedBack, 70)],
    );
    assert_disputes(&[("CaptureFailed", "C", -100)], &[("P", Bounced, 100)]);
}

#[test]
fn failures_are_listed_with_their_repetitions() {
    let failures = |lines: &[Line]| {
        let failures = read(lines).1.failures.into_iter();
        Vec::from_iter(failures.map(|it| (it.cause, it.repeated_at.is_some())))
    };
    let failed = ("CaptureFailed", "C", -100);
    assert_eq!(failures(&[SETTLED, failed, SETTLED]), [(CaptureFailed, true)]);
    assert_eq!(failures(&[SETTLED, failed, SETTLED, failed]), [(CaptureFailed, false)]);
    let (refund, failed) = (("Refunded", "R", -50), ("RefundFailed", "R", 50));
    assert_eq!(failures(&[SETTLED, refund, failed, refund]), [(RefundFailed, true)]);
    let other = ("Refunded", "S", -50);
    assert_eq!(failures(&[SETTLED, refund, failed, other]), [(RefundFailed, false)]);
    let returned = [SETTLED, refund, ("RefundedReversed", "R", 50), refund];
    assert_eq!(failures(&returned), [(RefundFailed, false)]);
    assert!(read(&returned).1.failures[0].is_final);
}
