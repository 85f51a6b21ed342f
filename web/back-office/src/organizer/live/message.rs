//! Alerts of a running sale, each with a link to the page that resolves it.

use api_types::live::{AttentionKind, AttentionView};
use locale::format::fill;
use web::shop::Language;
use web::shop::format::number;

use crate::organizer::phases;
use crate::texts::LiveTexts;

pub struct Message {
    pub text: String,
    pub path: String,
    pub link: &'static str,
    /// The right that the link needs.
    pub right: &'static str,
}

/// The live page of an event, or that of one of its sale phases.
pub fn live_path(event: &str, phase: Option<&str>) -> String {
    match phase {
        Some(phase) => format!("/organizer/events/{event}/tour?phase={phase}"),
        None => format!("/organizer/events/{event}/live"),
    }
}

impl Message {
    /// `event` is the id of the page's event, and `drawing` that of the event or phase whose draw is awaited.
    pub fn of(language: Language, event: &str, drawing: &str, attention: &AttentionView) -> Self {
        let l = LiveTexts::of(language);
        let counted = |words| fill(words, &[&number(language, attention.count)]);
        let text = match attention.kind {
            AttentionKind::NotReady => l.not_ready.to_owned(),
            AttentionKind::DrawWaits => l.draw_waits.to_owned(),
            AttentionKind::BallotWaits => l.ballot_waits.to_owned(),
            AttentionKind::LargeGroup => counted(l.large_group),
            AttentionKind::SuspiciousOrders => counted(l.suspicious_orders),
            AttentionKind::PaymentsStuck => counted(l.payments_stuck),
            AttentionKind::RefundsFailed => counted(l.refunds_failed),
            AttentionKind::RefundsWait => counted(l.refunds_wait),
            AttentionKind::PayoutsOwed => counted(l.payouts_owed),
            AttentionKind::Chargebacks => counted(l.chargebacks),
            AttentionKind::PaymentsSuspended => counted(l.payments_suspended),
            AttentionKind::MailsRefused => counted(l.mails_refused),
            AttentionKind::MailsWait => counted(l.mails_wait),
        };
        let concerned = attention.event_id.as_deref().unwrap_or(event);
        let (path, link) = match (attention.kind, &attention.order_id) {
            (AttentionKind::DrawWaits, _) => (format!("/e/{drawing}/draw"), l.see_draw),
            (AttentionKind::BallotWaits, _) => (phases::path(event), l.decide_draw),
            (AttentionKind::LargeGroup, _) => {
                let phase = attention.phase_id.as_deref();
                let (page, room) = (live_path(concerned, phase), phase.unwrap_or(concerned));
                (format!("{page}#groups-{room}"), l.see_groups)
            }
            (AttentionKind::SuspiciousOrders, _) => (format!("/organizer/events/{concerned}/review"), l.see_review),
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
            text,
            path,
            link,
            right: match attention.kind {
                AttentionKind::SuspiciousOrders => "people",
                AttentionKind::LargeGroup => "sale",
                _ if attention.order_id.is_some() => "counter",
                _ => "figures",
            },
        }
    }
}
