//! Amounts on invoices.
//!
//! Prices contain the tax. The tax of a rate follows from everything that was paid at that rate and is rounded once, so the sums agree
//! to the cent, however many tickets there are. A correction takes back the difference between the tax before and after the return,
//! so all corrections of an invoice together take back exactly its tax.

use catalogue::TaxRate;

/// A ticket or a fee, and what was paid for it in minor units.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sold {
    pub name: String,
    pub paid: u64,
    /// `None`: the organizer has stated no tax.
    pub rate: Option<TaxRate>,
}

/// Equal tickets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub name: String,
    pub count: u64,
    /// Price of one, with tax.
    pub each: u64,
    /// Price of all, with tax.
    pub paid: u64,
    /// Price of all, without tax.
    pub net: u64,
    pub rate: Option<TaxRate>,
}

/// Everything with the same rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RateSum {
    pub rate: TaxRate,
    pub paid: u64,
    pub net: u64,
    pub tax: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Amounts {
    pub lines: Vec<Line>,
    /// Empty if the organizer has stated no tax.
    pub rates: Vec<RateSum>,
    pub paid: u64,
}

impl Amounts {
    /// Sum of all tax.
    pub fn tax(&self) -> u64 {
        self.rates.iter().map(|sum| sum.tax).sum()
    }

    /// The amounts in a unit of `unit` minor units. Running sums are rounded, so that the lines still add up.
    pub fn rounded(&self, unit: u64) -> Self {
        let round = |amount: u64| amount.saturating_add(unit / 2) / unit;
        let mut rounded = self.clone();
        let mut paid = 0;
        for sum in &mut rounded.rates {
            let (mut net, mut gross) = (0, 0);
            let lines = rounded.lines.iter_mut();
            for line in lines.filter(|line| line.rate.as_ref() == Some(&sum.rate)) {
                let before = (round(net), round(gross));
                (net, gross) = (net + line.net, gross + line.paid);
                (line.net, line.paid) = (round(net) - before.0, round(gross) - before.1);
                line.each = round(line.each);
            }
            (sum.net, sum.paid) = (round(net), round(gross));
            sum.tax = sum.paid - sum.net;
            paid += sum.paid;
        }
        Self { paid, ..rounded }
    }
}

/// The tax in an amount, rounded to the next minor unit.
fn tax_in(paid: u64, basis_points: u16) -> u64 {
    let (paid, rate) = (u128::from(paid), u128::from(basis_points));
    let whole = 10_000 + rate;
    let tax = (2 * paid * rate + whole) / (2 * whole);
    u64::try_from(tax).unwrap_or(u64::MAX)
}

/// The amounts of a sale or a return. `kept` is the buyer's remaining items: nothing at the sale, and the other tickets after a return.
pub fn amounts(sold: &[Sold], kept: &[Sold]) -> Amounts {
    let mut amounts = Amounts::default();
    for one in sold {
        amounts.paid += one.paid;
        let mut lines = amounts.lines.iter_mut();
        let same = |line: &&mut Line| {
            (&line.name, line.each, &line.rate) == (&one.name, one.paid, &one.rate)
        };
        match lines.find(same) {
            Some(line) => {
                line.count += 1;
                line.paid += one.paid;
            }
            None => amounts.lines.push(Line {
                name: one.name.clone(),
                count: 1,
                each: one.paid,
                paid: one.paid,
                net: one.paid,
                rate: one.rate.clone(),
            }),
        }
    }
    for line in &mut amounts.lines {
        let Some(rate) = &line.rate else {
            continue;
        };
        let at = amounts.rates.iter().position(|sum| sum.rate == *rate);
        let at = at.unwrap_or_else(|| {
            let none = RateSum {
                rate: rate.clone(),
                paid: 0,
                net: 0,
                tax: 0,
            };
            amounts.rates.push(none);
            amounts.rates.len() - 1
        });
        let kept = kept.iter().filter(|one| one.rate.as_ref() == Some(rate));
        let before = kept.map(|one| one.paid).sum::<u64>() + amounts.rates[at].paid;
        let tax = |paid| tax_in(paid, rate.basis_points);
        let tax = tax(before + line.paid) - tax(before);
        line.net = line.paid - tax;
        let sum = &mut amounts.rates[at];
        sum.paid += line.paid;
        sum.net += line.net;
        sum.tax += tax;
    }
    amounts
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn rate(basis_points: u16) -> TaxRate {
        TaxRate {
            basis_points,
            exemption: String::new(),
        }
    }

    fn sold(name: &str, paid: u64, basis_points: u16) -> Sold {
        Sold {
            name: name.to_owned(),
            paid,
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
        let counts: Vec<(u64, u64)> = all
            .lines
            .iter()
            .map(|line| (line.count, line.net))
            .collect();
        // 29.97 contain 4.79 (4.7851) of tax, and not three times 1.60.
        assert_eq!(counts, [(3, 2_997 - 479), (1, 467)]);
        assert_eq!((all.paid, all.tax()), (3_497, 479 + 33));
        let untaxed = Sold {
            rate: None,
            ..sold("Adults", 999, 0)
        };
        let none = amounts(&[untaxed], &[]);
        assert_eq!((none.paid, none.rates), (999, Vec::new()));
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
            let ticket = |(price, at, returned): (u64, usize, u8)| {
                (price, rates[at % rates.len()], returned)
            };
            tickets.into_iter().map(ticket).collect()
        })
    }

    /// Sums agree with each other, and the tax is right to half a cent.
    fn check(amounts: &Amounts, is_whole: bool) {
        let lines = amounts.lines.iter();
        assert_eq!(lines.map(|line| line.paid).sum::<u64>(), amounts.paid);
        let sums = amounts.rates.iter();
        assert_eq!(sums.map(|sum| sum.paid).sum::<u64>(), amounts.paid);
        for sum in &amounts.rates {
            let own = |line: &&Line| line.rate.as_ref() == Some(&sum.rate);
            let lines = || amounts.lines.iter().filter(own);
            assert_eq!(lines().map(|line| line.paid).sum::<u64>(), sum.paid);
            assert_eq!(lines().map(|line| line.net).sum::<u64>(), sum.net);
            assert_eq!(sum.net + sum.tax, sum.paid);
            let rate = u128::from(sum.rate.basis_points);
            let [paid, net, tax] = [sum.paid, sum.net, sum.tax].map(u128::from);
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
                let (paid, tax) = taken.fold((0, 0), |(paid, tax), one| (paid + one.paid, tax + one.tax));
                prop_assert_eq!((paid, tax), (sum.paid, sum.tax));
            }
        }
    }
}
