//! Cash at the counter: the amounts that customers are likely to hand over, and the notes and coins of their change.
//! All in minor units.

use locale::format::{decimals, price};
use web::shop::Language;

use crate::texts::CounterTexts;

/// Buttons for cash, including the one for the exact amount.
const TENDERS_MAX: usize = 4;
/// Notes in units of the currency, the most common first.
const NOTES: [u64; 5] = [10, 50, 20, 5, 100];
/// The notes and coins with which change is given in euros and pounds.
const PIECES: [u64; 12] = [5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1];

/// A button that records a payment.
pub struct PaymentKey {
    pub field: &'static str,
    pub value: String,
    pub label: String,
}

/// The likely amounts in cash, and the card terminal.
pub fn payment_keys(language: Language, total: u64, currency: &str) -> Vec<PaymentKey> {
    let k = CounterTexts::of(language);
    let cash = |amount: u64| PaymentKey {
        field: "tender",
        value: amount.to_string(),
        label: match amount {
            0 => k.nothing_to_pay.to_owned(),
            _ => price(language, amount, currency),
        },
    };
    let card = (total > 0).then(|| PaymentKey {
        field: "pay",
        value: "card".to_owned(),
        label: k.card_key.to_owned(),
    });
    let tenders = tenders(total, currency).into_iter();
    tenders.map(cash).chain(card).collect()
}

/// The total, and the next round amounts in ascending order.
pub fn tenders(total: u64, currency: &str) -> Vec<u64> {
    let mut unit: u64 = if decimals(currency) > 2 { 1_000 } else { 100 };
    // Currencies with large prices have large notes.
    while total / unit >= 1_000 {
        unit *= 10;
    }
    let mut amounts = vec![total];
    for note in NOTES {
        let amount = total.next_multiple_of(note * unit);
        if amounts.len() < TENDERS_MAX && !amounts.contains(&amount) {
            amounts.push(amount);
        }
    }
    amounts.sort_unstable();
    amounts
}

/// `€10 + 2 × €2`. Empty for currencies with other notes and coins.
pub fn pieces(language: Language, mut change: u64, currency: &str) -> String {
    if !matches!(currency, "EUR" | "GBP") {
        return String::new();
    }
    let mut parts = Vec::new();
    for piece in PIECES {
        let name = price(language, piece, currency);
        match change / piece {
            0 => {}
            1 => parts.push(name),
            count => parts.push(format!("{count} × {name}")),
        }
        change %= piece;
    }
    parts.join(" + ")
}
