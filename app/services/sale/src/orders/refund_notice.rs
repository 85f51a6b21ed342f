//! Sentences about the refunds and disputes of an order, for its buyer. Emails and pages share them.
//!
//! While the buyer's bank has money of the order, no refund by the provider is promised: the provider may refuse it.

use ledger::journal::OrderMoney;
use locale::format::{fill, price};
use locale::{Language, Message};

use crate::texts::NoticeTexts;

/// Each method returns `None` if its sentence does not apply.
pub struct RefundNotice {
    pub language: Language,
    /// ISO 4217.
    pub currency: String,
    /// The order's short name.
    pub order: String,
    pub money: OrderMoney,
}

impl RefundNotice {
    fn texts(&self) -> &'static NoticeTexts {
        NoticeTexts::of(self.language)
    }

    fn sentence(&self, text: Message<1>, amount: u64) -> Option<String> {
        let written = price(self.language, amount, &self.currency);
        (amount > 0).then(|| fill(text, &[&written]))
    }

    fn promise(&self, text: Message<1>, amount: u64) -> Option<String> {
        self.sentence(text, amount).filter(|_| !self.is_disputed())
    }

    /// Whether the buyer's bank has taken money of the order and kept it.
    pub fn is_disputed(&self) -> bool {
        self.money.charged_back > 0 || self.money.failed > 0
    }

    /// Failed refunds that are tried again, in minor units. The others have become debts.
    pub fn retried(&self) -> u64 {
        self.money.stuck.min(self.money.pending)
    }

    /// Whether a failed refund has become a debt.
    pub fn is_abandoned(&self) -> bool {
        self.money.owed > 0 && self.money.stuck > self.retried()
    }

    /// That `amount` goes back to the original payment method.
    pub fn refunded(&self, amount: u64) -> Option<String> {
        self.promise(self.texts().refunded, amount)
    }

    /// The sentence about the amount that was refunded without the provider.
    pub fn paid_out(&self) -> Option<String> {
        self.sentence(self.texts().paid_out, self.money.paid_out)
    }

    /// The sentence about the amount that has paid for the tickets of an exchange.
    pub fn exchanged(&self) -> Option<String> {
        self.sentence(self.texts().exchanged, self.money.exchanged)
    }

    pub fn pending(&self) -> Option<String> {
        self.promise(self.texts().pending, self.money.pending - self.retried())
    }

    pub fn stuck(&self) -> Option<String> {
        self.promise(self.texts().stuck, self.retried())
    }

    /// The order's debts, and where they are paid out.
    pub fn owed(&self) -> Option<String> {
        let amount = price(self.language, self.money.owed, &self.currency);
        let owed = fill(self.texts().owed, &[&amount, &self.order]);
        (self.money.owed > 0).then(|| match self.is_abandoned() {
            true => format!("{} {owed}", self.texts().abandoned),
            false => owed,
        })
    }

    pub fn dispute(&self) -> Option<String> {
        let t = self.texts();
        let bounced = self.sentence(t.bounced, self.money.failed);
        bounced.or_else(|| self.sentence(t.charged_back, self.money.charged_back))
    }
}

/// Joins the sentences that apply.
pub fn paragraph(sentences: impl IntoIterator<Item = Option<String>>) -> String {
    let sentences = sentences.into_iter().flatten();
    let sentences: Vec<String> = sentences.filter(|it| !it.is_empty()).collect();
    sentences.join(" ")
}
