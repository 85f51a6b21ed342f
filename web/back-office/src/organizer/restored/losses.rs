//! The losses of a restore in words: the headline, the rows of the list, its gaps, and the effects of resuming.

use std::collections::BTreeSet;

use api_types::orders::Price;
use api_types::restore::{LossList, LossView, LossViewKind, UnreadAccountCause};
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, fill, number, price};
use web::shop::Language;

use super::PATH;
use super::decisions::event_name;
use crate::organizer::money::short_id;
use crate::texts::RestoredTexts;

pub struct Losses {
    pub restored: Option<String>,
    /// Markup: the times of the backup and of the last payment.
    pub period: String,
    pub warnings: Vec<Warning>,
    pub heading: String,
    pub rows: Vec<Row>,
    pub page: u64,
    pub pages: u64,
    /// Both in words.
    pub position: String,
    /// What resuming does, each with its amount or an empty text.
    pub effects: Vec<(String, String)>,
    pub fingerprint: String,
    pub is_unreachable: bool,
}

pub struct Warning {
    pub text: String,
    /// The provider's own words.
    pub error: Option<String>,
    /// Path and label.
    pub link: Option<(String, &'static str)>,
}

pub struct Row {
    pub time: String,
    pub kind: &'static str,
    /// `None` for a lost order.
    pub order: Option<String>,
    /// The order's number. For a lost order, the buyer's email address or nothing.
    pub who: String,
    pub amount: String,
    pub action: &'static str,
    pub effect: String,
    pub needs_decision: bool,
}

/// Times in the zone of most events.
struct Clock<'a> {
    language: Language,
    zone: &'a str,
    now: Timestamp,
}

impl Clock<'_> {
    /// The time, and whether it is of today.
    fn local(&self, at: &str) -> (LocalTime, bool) {
        let at = LocalTime::new(instant(at), self.zone);
        let is_today = at.civil_date() == LocalTime::new(self.now, self.zone).civil_date();
        (at, is_today)
    }

    /// `14:05`, or on another day `Mon 11 Jan, 14:05`.
    fn time(&self, at: &str) -> String {
        match self.local(at) {
            (at, true) => at.clock(self.language),
            (at, false) => at.short(self.language, at.civil_date().year()),
        }
    }

    fn restored(&self, at: &str) -> String {
        let (r, (at, is_today)) = (RestoredTexts::of(self.language), self.local(at));
        let words = if is_today { r.restored_today } else { r.restored_on };
        let clock = at.with_zone(at.clock(self.language));
        fill(words, &[&at.day(self.language), &clock])
    }
}

fn instant(at: &str) -> Timestamp {
    text::parse_time(at).unwrap_or_default()
}

fn has_unread(list: &LossList, cause: UnreadAccountCause) -> bool {
    list.unread_accounts.iter().any(|it| it.cause == cause)
}

/// `Stripe` for `stripe`.
fn provider_name(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next().map(|it| it.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

fn amount(language: Language, sum: &Price) -> String {
    price(language, sum.amount, &sum.currency)
}

/// An incomplete list never says that nothing was lost.
pub fn title(language: Language, list: &LossList) -> String {
    let r = RestoredTexts::of(language);
    let last = list.last_payment_at.as_deref();
    let Some(last) = last.filter(|_| list.lost_payments > 0) else {
        let causes = [UnreadAccountCause::Unreachable, UnreadAccountCause::Delayed];
        return if causes.into_iter().any(|cause| has_unread(list, cause)) {
            r.not_known_yet.to_owned()
        } else {
            r.none_lost.to_owned()
        };
    };
    let ms = instant(last).since_ms(instant(&list.backup_at));
    let rounded = |minutes: u64| (ms + minutes * 30_000) / (minutes * 60_000);
    let (words, count) = match rounded(1) {
        minutes @ ..120 => (r.minutes_lost, minutes.max(1)),
        _ if rounded(60) < 48 => (r.hours_lost, rounded(60)),
        _ => (r.days_lost, rounded(24 * 60)),
    };
    fill(words, &[&number(language, count)])
}

impl Losses {
    pub fn of(language: Language, zone: &str, now: Timestamp, list: LossList) -> Self {
        let r = RestoredTexts::of(language);
        let clock = Clock { language, zone, now };
        let unread = list.unread_accounts.iter().map(|it| &it.provider);
        let providers = list.providers.iter().chain(unread);
        let providers: BTreeSet<_> = providers.map(|it| provider_name(it)).collect();
        let providers = Vec::from_iter(providers).join(" / ");
        let bold = |at| format!("<b>{}</b>", clock.time(at));
        let mut period = fill(r.backup_from, &[&bold(&list.backup_at)]);
        if let Some(at) = &list.last_payment_at {
            period = format!("{period} {}", fill(r.last_payment, &[&providers, &bold(at)]));
        }
        let [page, pages] = [list.page, list.pages].map(|it| number(language, it));
        Self {
            restored: list.restored_at.as_deref().map(|at| clock.restored(at)),
            period,
            warnings: warnings(language, &list),
            heading: fill(r.since_backup, &[&providers]),
            rows: list.items.iter().map(|it| Row::of(&clock, it)).collect(),
            page: list.page,
            pages: list.pages,
            position: fill(r.page_of, &[&page, &pages]),
            effects: effects(language, &list),
            is_unreachable: has_unread(&list, UnreadAccountCause::Unreachable),
            fingerprint: list.fingerprint,
        }
    }
}

fn warnings(language: Language, list: &LossList) -> Vec<Warning> {
    let r = RestoredTexts::of(language);
    let unread = list.unread_accounts.iter().map(|account| {
        let words = match account.cause {
            UnreadAccountCause::Unreachable => r.unreachable,
            UnreadAccountCause::Unused => r.unused,
            UnreadAccountCause::Delayed => r.delayed,
        };
        Warning {
            text: fill(words, &[&provider_name(&account.provider), &account.name]),
            error: account.error.clone(),
            link: None,
        }
    });
    let reading = list.reading.then(|| Warning {
        text: r.reading.to_owned(),
        error: None,
        link: Some((PATH.to_owned(), r.reload)),
    });
    let cancelled = list.cancelled_events.iter().map(|event| {
        let path = format!("/organizer/events/{}/end", event.event_id);
        Warning {
            text: fill(r.cancelled, &[&event_name(language, event)]),
            error: None,
            link: Some((path, r.open_event)),
        }
    });
    unread.chain(reading).chain(cancelled).collect()
}

fn effects(language: Language, list: &LossList) -> Vec<(String, String)> {
    let r = RestoredTexts::of(language);
    let sums = list.lost_amounts.iter().map(|it| amount(language, it));
    let counted = [
        (r.refunded, list.lost_payments, Vec::from_iter(sums).join(", ")),
        (r.emailed, list.emails, String::new()),
    ];
    let counted = counted.into_iter().filter(|(_, count, _)| *count > 0);
    let counted = counted.map(|(words, count, sum)| (fill(words, &[&number(language, count)]), sum));
    let start = if has_unread(list, UnreadAccountCause::Unreachable) {
        r.stay_paused
    } else {
        r.start_again
    };
    counted.chain([(start.to_owned(), String::new())]).collect()
}

impl Row {
    fn of(clock: &Clock<'_>, loss: &LossView) -> Self {
        let (language, r) = (clock.language, RestoredTexts::of(clock.language));
        let voided = match loss.void_tickets.len() {
            0 => String::new(),
            count => fill(r.tickets_void, &[&count.to_string()]),
        };
        let (kind, action, effect) = match loss.kind {
            LossViewKind::ContinuedPayment => (r.payment, r.we_keep, r.gets_tickets.to_owned()),
            LossViewKind::LostPayment => (r.payment, r.we_refund, r.order_lost.to_owned()),
            LossViewKind::Refund => (r.refund, r.we_record, voided),
            LossViewKind::FailedRefund => (r.failed_refund, r.we_record, String::new()),
            LossViewKind::Chargeback => (r.chargeback, r.we_record, String::new()),
        };
        let is_lost = loss.kind == LossViewKind::LostPayment;
        Self {
            time: clock.time(&loss.at),
            kind,
            order: (!is_lost).then(|| loss.order_id.clone()),
            who: if is_lost {
                loss.email.clone().unwrap_or_default()
            } else {
                short_id(&loss.order_id)
            },
            amount: amount(language, &loss.amount),
            action,
            effect,
            needs_decision: loss.needs_decision,
        }
    }
}
