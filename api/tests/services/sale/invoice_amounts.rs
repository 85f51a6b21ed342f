//! Amounts and tax on invoices.

use catalogue::TaxRate;
use ledger::Money;
use proptest::prelude::*;
use sale::parts::{Amounts, Line, Sold, amounts};

fn rate(basis_points: u16) -> TaxRate {
    TaxRate {
        basis_points,
        exemption: String::new(),
    }
}

fn sold(name: &str, paid: u64, basis_points: u16) -> Sold {
    Sold {
        name: name.to_owned(),
        paid: Money(paid),
        rate: Some(rate(basis_points)),
    }
}

#[test]
fn equal_tickets_are_one_line_and_tax_is_rounded_once() {
    let three = [
        sold("Adults", 999, 1_900),
        sold("Adults", 999, 1_900),
        sold("Children", 500, 700),
        sold("Adults", 999, 1_900),
    ];
    let all = amounts(&three, &[]);
    let counts: Vec<(u64, u64)> = all.lines.iter().map(|line| (line.count, line.net.0)).collect();
    // 29.97 contain 4.79 (4.7851) of tax, and not three times 1.60.
    assert_eq!(counts, [(3, 2_997 - 479), (1, 467)]);
    assert_eq!((all.paid, all.tax()), (Money(3_497), Money(479 + 33)));
    let untaxed = Sold {
        rate: None,
        ..sold("Adults", 999, 0)
    };
    let none = amounts(&[untaxed], &[]);
    assert_eq!((none.paid, none.rates), (Money(999), Vec::new()));
}

fn tickets() -> impl Strategy<Value = Vec<(u64, u16, u8)>> {
    let price = prop_oneof![0..200u64, 0..30_000u64, 0..1_000_000_000_000u64];
    // Rates of several countries, and odd ones.
    let rate = prop_oneof![
        prop::sample::select(vec![0, 260, 550, 700, 810, 1_000, 1_900, 2_100, 2_700]),
        0..5_000u16,
    ];
    let rates = prop::collection::vec(rate, 1..4);
    let tickets = prop::collection::vec((price, 0..3usize, 0..4u8), 1..65);
    (rates, tickets).prop_map(|(rates, tickets)| {
        let ticket = |(price, at, returned): (u64, usize, u8)| (price, rates[at % rates.len()], returned);
        tickets.into_iter().map(ticket).collect()
    })
}

/// Sums agree with each other, and the tax is right to half a cent.
fn check(amounts: &Amounts, is_whole: bool) {
    let lines = amounts.lines.iter();
    assert_eq!(lines.map(|line| line.paid).sum::<Money>(), amounts.paid);
    let sums = amounts.rates.iter();
    assert_eq!(sums.map(|sum| sum.paid).sum::<Money>(), amounts.paid);
    for sum in &amounts.rates {
        let own = |line: &&Line| line.rate.as_ref() == Some(&sum.rate);
        let lines = || amounts.lines.iter().filter(own);
        assert_eq!(lines().map(|line| line.paid).sum::<Money>(), sum.paid);
        assert_eq!(lines().map(|line| line.net).sum::<Money>(), sum.net);
        assert_eq!(sum.net + sum.tax, sum.paid);
        let rate = u128::from(sum.rate.basis_points);
        let [paid, net, tax] = [sum.paid, sum.net, sum.tax].map(|amount| u128::from(amount.0));
        // Twice the distance in parts of 1 / (10,000 + rate).
        let distance = 2 * (tax * (10_000 + rate)).abs_diff(paid * rate);
        assert!(distance <= (10_000 + rate) * if is_whole { 1 } else { 2 });
        // EN 16931 multiplies instead (BR-CO-17), which its rules accept if it differs by less than one.
        let multiplied = (net * rate + 5_000) / 10_000;
        assert!(multiplied.abs_diff(tax) <= if is_whole { 1 } else { 2 });
    }
}

proptest! {
    #[test]
    fn sums_agree_to_the_cent_and_corrections_take_back_all_tax(tickets in tickets()) {
        let of = |wanted: &dyn Fn(u8) -> bool| -> Vec<Sold> {
            let some = tickets.iter().filter(|(.., returned)| wanted(*returned));
            some.map(|(price, rate, _)| sold(&format!("{}", price % 3), *price, *rate)).collect()
        };
        let invoice = amounts(&of(&|_| true), &[]);
        check(&invoice, true);
        // The tickets go back in four steps.
        let corrections: Vec<Amounts> = (0..4u8)
            .map(|step| amounts(&of(&|returned| returned == step), &of(&|returned| returned > step)))
            .collect();
        corrections.iter().for_each(|correction| check(correction, false));
        for sum in &invoice.rates {
            let taken = corrections.iter().flat_map(|correction| &correction.rates);
            let taken = taken.filter(|one| one.rate == sum.rate);
            let (paid, tax) = taken.fold((Money::ZERO, Money::ZERO), |(paid, tax), one| (paid + one.paid, tax + one.tax));
            prop_assert_eq!((paid, tax), (sum.paid, sum.tax));
        }
    }
}
