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
