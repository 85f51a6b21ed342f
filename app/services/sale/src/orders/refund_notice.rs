//! Sentences about the refunds and disputes of an order, for its buyer. Emails and pages share them.
//!
//! While a chargeback holds money of the order, no refund by the provider is promised, because the provider may refuse it. With €50
//! charged back, a pending refund of €20 is not mentioned.

use ledger::journal::OrderMoney;
use locale::format::{fill, price};
use locale::{Language, Message};

use crate::texts::NoticeTexts;

/// Writes the sentences about an order's refunds and disputes. A method returns `None` if its sentence does not apply.
pub struct RefundNotice {
    pub language: Language,
    /// The currency's ISO 4217 code.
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

    /// Whether a chargeback or a bounced payment has taken money of the order.
    pub fn is_disputed(&self) -> bool {
        self.money.charged_back > 0 || self.money.failed > 0
    }

    /// The amount of failed refunds that is still being retried, in minor units. If €50 failed and €30 are pending, it is 3000; the
    /// other €20 have become a debt.
    pub fn retried(&self) -> u64 {
        self.money.stuck.min(self.money.pending)
    }

    /// Whether a failed refund is no longer retried, so that the house owes the money instead.
    pub fn is_abandoned(&self) -> bool {
        self.money.owed > 0 && self.money.stuck > self.retried()
    }

    /// The sentence that `amount` is refunded to the original payment method. `None` for 0, and during a chargeback.
    pub fn refunded(&self, amount: u64) -> Option<String> {
        self.promise(self.texts().refunded, amount)
    }

    /// The sentence about the amount that was refunded without the provider.
    pub fn paid_out(&self) -> Option<String> {
        self.sentence(self.texts().paid_out, self.money.paid_out)
    }

    /// The sentence about the part of the refund that was used to pay for the new tickets of an exchange.
    pub fn exchanged(&self) -> Option<String> {
        self.sentence(self.texts().exchanged, self.money.exchanged)
    }

    pub fn pending(&self) -> Option<String> {
        self.promise(self.texts().pending, self.money.pending - self.retried())
    }

    pub fn stuck(&self) -> Option<String> {
        self.promise(self.texts().stuck, self.retried())
    }

    /// The sentence about the amount that the house still owes the buyer, and where it is paid out.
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
