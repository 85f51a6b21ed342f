//! Sentences about the refunds and disputes of an order, for its buyer. Emails and pages share them.
//!
//! While the buyer's bank has money of the order, no refund by the provider is promised: the provider may refuse it.

use ledger::journal::OrderMoney;
use locale::Language;
use locale::format::{fill, price};

locale::texts! {
    pub struct NoticeTexts {
        /// `{0}`: amount, as in all of the next ones.
        refunded {
            en: "You get {0} back the way you paid. It can take some days until you see it.",
            de: "Sie bekommen {0} auf dem Weg zurück, auf dem Sie bezahlt haben. Es kann einige Tage dauern, bis Sie das Geld sehen.",
        }
        paid_out {
            en: "The organizer has paid {0} back to you.",
            de: "Der Veranstalter hat Ihnen {0} zurückgezahlt.",
        }
        pending {
            en: "A refund of {0} is pending at the payment provider.",
            de: "Eine Erstattung von {0} ist beim Zahlungsanbieter noch in Bearbeitung.",
        }
        stuck {
            en: "Your bank has sent our refund of {0} back, perhaps because the card was closed. The money is still yours. We try again; if the card is gone, tell the organizer where to send it.",
            de: "Ihre Bank hat unsere Erstattung von {0} zurückgeschickt, vielleicht weil die Karte gesperrt ist. Das Geld gehört weiter Ihnen. Wir versuchen es wieder; gibt es die Karte nicht mehr, sagen Sie dem Veranstalter, wohin es soll.",
        }
        /// `{1}`: the order's short name.
        owed {
            en: "The organizer owes you {0}. Collect it at the box office, or ask there for a bank transfer. Your order number is {1}.",
            de: "Der Veranstalter schuldet Ihnen {0}. Holen Sie das Geld an der Kasse ab, oder bitten Sie dort um eine Überweisung. Ihre Bestellnummer ist {1}.",
        }
        charged_back {
            en: "Your bank has taken back {0} of the payment (chargeback). That amount is not refunded again.",
            de: "Ihre Bank hat {0} der Zahlung zurückgebucht. Dieser Betrag wird nicht noch einmal erstattet.",
        }
        bounced {
            en: "Your payment of {0} has failed: your bank has returned the debit.",
            de: "Ihre Zahlung von {0} ist fehlgeschlagen: Ihre Bank hat die Lastschrift zurückgegeben.",
        }
        abandoned {
            en: "The refund to your original payment method was not possible.",
            de: "Die Erstattung auf Ihr ursprüngliches Zahlungsmittel war nicht möglich.",
        }
    }
}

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

    fn sentence(&self, text: &str, amount: u64) -> Option<String> {
        let written = price(self.language, amount, &self.currency);
        (amount > 0).then(|| fill(text, &[&written, &self.order]))
    }

    fn promise(&self, text: &str, amount: u64) -> Option<String> {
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

    /// What has gone back without the provider.
    pub fn paid_out(&self) -> Option<String> {
        self.sentence(self.texts().paid_out, self.money.paid_out)
    }

    pub fn pending(&self) -> Option<String> {
        self.promise(self.texts().pending, self.money.pending - self.retried())
    }

    pub fn stuck(&self) -> Option<String> {
        self.promise(self.texts().stuck, self.retried())
    }

    /// The order's debts, and where they are paid out.
    pub fn owed(&self) -> Option<String> {
        let owed = self.sentence(self.texts().owed, self.money.owed)?;
        Some(match self.is_abandoned() {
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
