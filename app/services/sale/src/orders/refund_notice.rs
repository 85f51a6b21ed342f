//! Sentences that tell a buyer about the refunds and disputes of an order. Emails and pages use the same sentences.
//!
//! While an order has a chargeback, the sentences promise no refund through the payment provider, because the provider
//! may refuse the refund. For example, if €50 were charged back, a pending refund of €20 is not mentioned.

use ledger::Money;
use ledger::journal::OrderMoney;
use locale::format::{fill, price};
use locale::{Language, Message};

use crate::texts::NoticeTexts;

/// Writes the sentences about an order's refunds and disputes. A method returns `None` if its sentence does not apply.
pub struct RefundNotice {
    pub language: Language,
    /// The currency's ISO 4217 code.
    pub currency: String,
    /// The order number that buyers see: the last six characters of the order's id.
    pub order: String,
    pub money: OrderMoney,
}

impl RefundNotice {
    fn texts(&self) -> &'static NoticeTexts {
        NoticeTexts::of(self.language)
    }

    fn sentence(&self, text: Message<1>, amount: Money) -> Option<String> {
        let written = price(self.language, amount.0, &self.currency);
        amount.is_positive().then(|| fill(text, &[&written]))
    }

    fn promise(&self, text: Message<1>, amount: Money) -> Option<String> {
        self.sentence(text, amount).filter(|_| !self.is_disputed())
    }

    /// Whether a chargeback or a bounced payment has taken money of the order.
    pub fn is_disputed(&self) -> bool {
        self.money.charged_back.is_positive() || self.money.failed.is_positive()
    }

    /// The amount of the order's failed refunds that is still being retried. For example, refunds of €50 have failed,
    /// €30 are being retried, and a clerk has to pay out the other €20. The result is then €30.
    pub fn retried(&self) -> Money {
        self.money.stuck.min(self.money.pending)
    }

    /// Whether a failed refund is no longer retried, so that the house owes the money instead.
    pub fn is_abandoned(&self) -> bool {
        self.money.owed.is_positive() && self.money.stuck > self.retried()
    }

    /// The sentence that tells the buyer that `amount` is refunded to their original payment method. Returns `None` if
    /// `amount` is 0, or if a chargeback or a bounced payment has taken money from the order.
    pub fn refunded(&self, amount: Money) -> Option<String> {
        self.promise(self.texts().refunded, amount)
    }

    /// The sentence that states how much was refunded without the payment provider, for example in cash by a clerk.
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
        let amount = price(self.language, self.money.owed.0, &self.currency);
        let owed = fill(self.texts().owed, &[&amount, &self.order]);
        self.money.owed.is_positive().then(|| {
            if self.is_abandoned() {
                format!("{} {owed}", self.texts().abandoned)
            } else {
                owed
            }
        })
    }

    pub fn dispute(&self) -> Option<String> {
        let t = self.texts();
        let bounced = self.sentence(t.bounced, self.money.failed);
        bounced.or_else(|| self.sentence(t.charged_back, self.money.charged_back))
    }
}

/// Joins `sentences` into one paragraph, separated by spaces. Items that are `None` or empty are skipped.
pub fn paragraph(sentences: impl IntoIterator<Item = Option<String>>) -> String {
    let sentences = sentences.into_iter().flatten();
    let sentences: Vec<String> = sentences.filter(|it| !it.is_empty()).collect();
    sentences.join(" ")
}
