//! Alerts of a running sale, each with a link to the page that resolves it.

use api_types::live::{AttentionKind, AttentionView};
use locale::format::fill;

use super::texts::LiveTexts;
use crate::shop::format::number;
use crate::shop::texts::Language;

pub struct Message {
    pub text: String,
    pub path: String,
    pub link: &'static str,
}

impl Message {
    pub fn of(language: Language, event: &str, attention: &AttentionView) -> Self {
        let l = LiveTexts::of(language);
        let words = match attention.kind {
            AttentionKind::NotReady => l.not_ready,
            AttentionKind::DrawWaits => l.draw_waits,
            AttentionKind::PaymentsStuck => l.payments_stuck,
            AttentionKind::RefundsFailed => l.refunds_failed,
            AttentionKind::RefundsWait => l.refunds_wait,
            AttentionKind::PayoutsOwed => l.payouts_owed,
            AttentionKind::Chargebacks => l.chargebacks,
            AttentionKind::MailsRefused => l.mails_refused,
            AttentionKind::MailsWait => l.mails_wait,
        };
        let (path, link) = match (attention.kind, &attention.order_id) {
            (AttentionKind::DrawWaits, _) => (format!("/e/{event}/draw"), l.see_draw),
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
