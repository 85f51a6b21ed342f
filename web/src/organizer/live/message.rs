//! What needs attention, in a sentence, with the address that helps.

use locale::format::fill;

use super::answer::{Attention, Kind};
use super::texts::LiveTexts;
use crate::shop::format::number;
use crate::shop::texts::Language;

pub struct Message {
    pub text: String,
    pub path: String,
    pub link: &'static str,
}

impl Message {
    pub fn of(language: Language, event: &str, attention: &Attention) -> Self {
        let l = LiveTexts::of(language);
        let words = match attention.kind {
            Kind::NotReady => l.not_ready,
            Kind::DrawWaits => l.draw_waits,
            Kind::PaymentsStuck => l.payments_stuck,
            Kind::RefundsFailed => l.refunds_failed,
            Kind::RefundsWait => l.refunds_wait,
            Kind::MailsRefused => l.mails_refused,
            Kind::MailsWait => l.mails_wait,
        };
        let (path, link) = match (attention.kind, &attention.order_id) {
            (Kind::DrawWaits, _) => (format!("/e/{event}/draw"), l.see_draw),
            (_, Some(order)) => {
                let link = match attention.count {
                    1 => l.see_order,
                    _ => l.see_first,
                };
                (format!("/organizer/orders/{order}"), link)
            }
            (_, None) => ("/readyz".to_owned(), l.see_missing),
        };
        Self {
            text: fill(words, &[&number(language, attention.count)]),
            path,
            link,
        }
    }
}
