//! Recipient and delivery state of an order's emails, for the order's page.

use api_types::office::OrderHistory;
use api_types::orders::OrderView;
use locale::format::fill;
use web::shop::Shop;

use crate::texts::OfficeTexts;

/// Texts that do not apply are empty.
pub struct OrderMail {
    pub to: String,
    /// The recipient, or the lack of one, as a sentence.
    pub destination: String,
    /// Delivery state of the latest email.
    pub state: &'static str,
    pub is_refused: bool,
    /// Advice for the clerk after the address was corrected.
    pub wrong_address: String,
}

impl OrderMail {
    pub fn of(shop: &Shop, f: &OfficeTexts, order: &OrderView, history: &OrderHistory) -> Self {
        // The history has no email if the customer has given no address.
        let mut kinds = history.history.iter().map(|entry| &*entry.kind);
        let has_mail = kinds.any(|kind| matches!(kind, "mail_due" | "mail_sent" | "mail_refused"));
        let state = if has_mail { &*order.mail } else { "none" };
        let to = history.mail_to.email.clone().unwrap_or_default();
        Self {
            destination: match to.as_str() {
                "" => f.no_address.to_owned(),
                to => fill(f.mails_go, &[to]),
            },
            to,
            state: match state {
                // Emails stay due for as long as the development mailbox shows them.
                "due" if shop.config.dev_mailbox => f.mail_not_sent,
                "due" => f.mail_due,
                "sent" => f.mail_sent,
                "undeliverable" => f.mail_refused,
                _ => "",
            },
            is_refused: state == "undeliverable",
            wrong_address: match (&history.mail_to.instead_of, history.by_office) {
                (Some(own), true) => fill(f.wrong_account, &[own]),
                (Some(own), false) => fill(f.other_account, &[own]),
                (None, _) => String::new(),
            },
        }
    }
}
