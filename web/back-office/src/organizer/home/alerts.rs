//! The problems of the shop and of all events, each with a link to the page that resolves it.

use api_types::alarms::ShopProblem;
use api_types::home::{BankAlert, HomeAlert, HomeView};
use api_types::live::AttentionKind;
use locale::format::fill;
use web::shop::Language;
use web::shop::format::number;

use super::dates::Dates;
use super::rows::amounts;
use crate::organizer::live::message::live_path;
use crate::organizer::{phases, problems, restored};
use crate::texts::{HomeTexts, RestoredTexts};

const READINESS_PATH: &str = "/readyz";

pub struct Alert {
    pub path: String,
    pub title: String,
    pub detail: String,
    /// Whether buyers cannot buy, or money has not reached its owner.
    pub is_severe: bool,
}

impl Alert {
    /// Those of the shop come first, and then the most urgent ones.
    pub fn all(dates: Dates, home: &HomeView, of_shop: &[ShopProblem]) -> Vec<Self> {
        let mut alerts: Vec<Self> = home.alerts.iter().map(|it| Self::of(dates, it)).collect();
        if let Some(bank) = &home.bank {
            let urgent = home.alerts.iter().filter(|it| it.kind <= AttentionKind::RefundsWait);
            alerts.insert(urgent.count(), Self::of_bank(dates.language, bank));
        }
        if home.restore_decisions > 0 {
            alerts.insert(0, Self::of_restore(dates.language, home.restore_decisions));
        }
        alerts.sort_by_key(|it| !it.is_severe);
        // The shop's problems say why it is not ready.
        alerts.retain(|it| of_shop.is_empty() || it.path != READINESS_PATH);
        let zone = home.time_zone.as_deref().unwrap_or_default();
        let of_shop = of_shop.iter().map(|it| Self::of_shop(dates.language, zone, it));
        of_shop.chain(alerts).collect()
    }

    fn of_shop(language: Language, zone: &str, problem: &ShopProblem) -> Self {
        let since = problems::since(language, problem, zone);
        Self {
            path: format!("{}#{}", problems::PATH, problem.kind),
            title: problem.title.clone(),
            detail: format!("{since} {}", problem.effect),
            is_severe: problems::is_severe(problem),
        }
    }

    fn of(dates: Dates, alert: &HomeAlert) -> Self {
        use AttentionKind::*;
        let (language, s) = (dates.language, HomeTexts::of(dates.language));
        let counted = |words| fill(words, &[&number(language, alert.count)]);
        let title = match alert.kind {
            NotReady => s.not_ready.to_owned(),
            DrawWaits => s.draw_waits.to_owned(),
            BallotWaits => s.ballot_waits.to_owned(),
            LargeGroup => counted(s.large_group),
            SuspiciousOrders => counted(s.suspicious_orders),
            PaymentsStuck => counted(s.payments_stuck),
            Chargebacks => counted(s.chargebacks),
            PaymentsSuspended => counted(s.payments_suspended),
            RefundsFailed => counted(s.refunds_failed),
            RefundsWait => counted(s.refunds_wait),
            PayoutsOwed => counted(s.payouts_owed),
            MailsRefused => counted(s.mails_refused),
            MailsWait => counted(s.mails_wait),
        };
        let (path, detail) = match &alert.event {
            None => (READINESS_PATH.to_owned(), s.contact_operator.to_owned()),
            Some(event) => {
                let path = match &alert.order_id {
                    Some(order) if alert.count == 1 => format!("/organizer/orders/{order}"),
                    _ if alert.kind == BallotWaits => phases::path(&event.event_id),
                    _ if alert.kind == SuspiciousOrders => {
                        format!("/organizer/events/{}/review", event.event_id)
                    }
                    _ => live_path(&event.event_id, alert.phase_id.as_deref()),
                };
                let day = (event.starts_at.as_deref()).map(|at| dates.day(at, event.time_zone.as_deref()));
                let more = amounts(language, alert.amount.as_slice()).pop().or(day);
                let name = &event.name;
                (
                    path,
                    more.map_or_else(|| name.clone(), |more| format!("{name}, {more}")),
                )
            }
        };
        Self {
            path,
            title,
            detail,
            is_severe: matches!(alert.kind, NotReady | DrawWaits | BallotWaits | RefundsFailed),
        }
    }

    fn of_restore(language: Language, decisions: u64) -> Self {
        let r = RestoredTexts::of(language);
        Self {
            path: restored::PATH.to_owned(),
            title: fill(r.need_decision, &[&number(language, decisions)]),
            detail: r.held_since_restore.to_owned(),
            is_severe: true,
        }
    }

    fn of_bank(language: Language, bank: &BankAlert) -> Self {
        let s = HomeTexts::of(language);
        Self {
            path: "/organizer/bank".to_owned(),
            title: fill(s.bank_entries, &[&number(language, bank.count)]),
            detail: match &amounts(language, &bank.unmatched)[..] {
                [] => s.bank_statements.to_owned(),
                sums => fill(s.bank_unmatched, &[&sums.join(", ")]),
            },
            is_severe: false,
        }
    }
}
