//! Amounts on invoices.
//!
//! Prices include tax. The tax is computed on the total at each rate and rounded once, so the sums agree to the cent.
//! Three tickets of €10 at 19 % contain €4.79, not 3 × €1.60.
//!
//! A correction reverses the difference between the tax before and after the return, so all corrections together
//! reverse exactly the invoice's tax. Returning those tickets one by one reverses €1.60, €1.59 and €1.60.

use catalogue::TaxRate;
use ledger::Money;

/// An item of an invoice, either a ticket or a fee, with its price including tax.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sold {
    pub name: String,
    pub paid: Money,
    /// The tax rate; `None` if the organizer has entered no tax details.
    pub rate: Option<TaxRate>,
}

/// A line of an invoice: items with the same name, price and tax rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub name: String,
    pub count: u64,
    /// Unit price, including tax.
    pub each: Money,
    /// Total of the line, including tax.
    pub paid: Money,
    /// Total of the line, excluding tax.
    pub net: Money,
    pub rate: Option<TaxRate>,
}

/// The gross, net and tax totals of all invoice lines with one tax rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RateSum {
    pub rate: TaxRate,
    pub paid: Money,
    pub net: Money,
    pub tax: Money,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Amounts {
    pub lines: Vec<Line>,
    /// The totals for each tax rate; empty if the organizer has entered no tax details.
    pub rates: Vec<RateSum>,
    pub paid: Money,
}

impl Amounts {
    /// The invoice's total tax, over all tax rates.
    pub fn tax(&self) -> Money {
        self.rates.iter().map(|sum| sum.tax).sum()
    }

    /// Converts an invoice's amounts to fewer decimals, by dividing them by `unit`. Running sums are rounded instead of
    /// single lines, so that the lines still add up to the total. For example, with `unit` 10, two lines of 1005 become
    /// 101 and 100, and their total is 201.
    pub fn rounded(&self, unit: u64) -> Self {
        let round = |amount: Money| Money(amount.0.saturating_add(unit / 2) / unit);
        let mut rounded = self.clone();
        let mut paid = Money::ZERO;
        for sum in &mut rounded.rates {
            let (mut net, mut gross) = (Money::ZERO, Money::ZERO);
            let lines = rounded.lines.iter_mut();
            for line in lines.filter(|line| line.rate.as_ref() == Some(&sum.rate)) {
                let (net_before, gross_before) = (round(net), round(gross));
                (net, gross) = (net + line.net, gross + line.paid);
                (line.net, line.paid) = (round(net) - net_before, round(gross) - gross_before);
                line.each = round(line.each);
            }
            (sum.net, sum.paid) = (round(net), round(gross));
            sum.tax = sum.paid - sum.net;
            paid += sum.paid;
        }
        Self { paid, ..rounded }
    }
}

/// The tax included in a gross amount, rounded to the nearest minor unit: 1000 at 1900 basis points (19 %)
/// includes 160.
pub fn tax_in(paid: Money, basis_points: u16) -> Money {
    let (paid, rate) = (u128::from(paid.0), u128::from(basis_points));
    let whole = 10_000 + rate;
    let tax = (2 * paid * rate + whole) / (2 * whole);
    u64::try_from(tax).map_or(Money::MAX, Money)
}

/// Groups the items `sold` into the lines of an invoice or a correction, and computes their tax. For an invoice, `kept`
/// is empty. For a correction, `sold` are the refunded items, and `kept` are the items that remain on the corrected
/// invoice.
pub fn amounts(sold: &[Sold], kept: &[Sold]) -> Amounts {
    let mut amounts = Amounts::default();
    for one in sold {
        amounts.paid += one.paid;
        let mut lines = amounts.lines.iter_mut();
        let same = |line: &&mut Line| (&line.name, line.each, &line.rate) == (&one.name, one.paid, &one.rate);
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
                paid: Money::ZERO,
                net: Money::ZERO,
                tax: Money::ZERO,
            };
            amounts.rates.push(none);
            amounts.rates.len() - 1
        });
        let kept = kept.iter().filter(|one| one.rate.as_ref() == Some(rate));
        let before = kept.map(|one| one.paid).sum::<Money>() + amounts.rates[at].paid;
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
