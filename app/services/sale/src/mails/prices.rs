//! The table of an order's items and their total in emails.

use ledger::Money;
use locale::format::fill;

use super::refund::MailMoney;
use crate::email::Block;
use crate::orders::refund_notice::paragraph;
use crate::receipts::unpaid;
use crate::tickets::words::Words;

/// The items of an unpaid order, and the amount that is due.
pub fn amount_due(words: &Words<'_>) -> Block {
    let rows = rows(words, unpaid::lines(words), words.total_label());
    let lines = rows.iter().map(|[name, amount]| words.labelled(name, amount));
    Block::Prices {
        plain: Vec::from_iter(lines).join("\n"),
        rows,
    }
}

/// The number of a paid order, and what was paid. The items are listed only if they add up to the payment and nothing
/// was returned.
pub(super) fn amount_paid(words: &Words<'_>, money: &MailMoney<'_>) -> Vec<Block> {
    let t = words.texts();
    let title = fill(t.order, &[&words.order_name()]);
    let plain = paragraph([money.paid(), Some(format!("{title}."))]);
    if !money.is_paid_as_ordered() {
        return vec![Block::Text(plain)];
    }
    let lines = unpaid::lines(words);
    if lines.iter().map(|(_, amount)| amount.0).sum::<u64>() != words.order.amount().0 {
        return vec![Block::Text(plain)];
    }
    let (rows, note) = (rows(words, lines, t.paid_total), String::new());
    vec![Block::Heading { title, note }, Block::Prices { rows, plain }]
}

fn rows(words: &Words<'_>, lines: Vec<(String, Money)>, total: &str) -> Vec<[String; 2]> {
    let lines = lines.into_iter();
    lines
        .map(|(name, amount)| [name, words.ticket_price(amount)])
        .chain([[total.to_owned(), words.amount(words.order.amount())]])
        .collect()
}
