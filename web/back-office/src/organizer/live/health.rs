//! The figures of the last five minutes, and the alert that names the likely cause of trouble.

use api_types::sale_health::{SaleHealth, Trouble, TroubleCause};
use askama::Template;
use locale::format::{fill, percent};
use web::shop::format::number;

use super::controls::Switch;
use super::words::{Times, parse};
use crate::texts::LiveTexts;

const MINUTE_MS: u64 = 60_000;
/// Five minutes, less the time that reading the figures can take.
const STRIP_MS: u64 = 5 * MINUTE_MS - 5_000;
/// A shorter time without a payment is no headline.
const UNPAID_MINUTES_MIN: u64 = 2;
/// Longer waits are shown in minutes.
const SECONDS_MAX: u64 = 119;

pub struct Strip {
    pub title: String,
    /// The steps of a purchase, and the obstacles.
    pub groups: [(&'static str, Vec<Figure>); 2],
}

pub struct Figure {
    pub value: String,
    pub label: String,
    /// Its part of the previous step; can be empty.
    pub share: String,
    /// Whether the alert is about it.
    pub is_marked: bool,
}

impl Strip {
    pub fn of(times: &Times<'_>, health: &SaleHealth) -> Self {
        let (language, l) = (times.language, LiveTexts::of(times.language));
        let trouble = health.trouble.as_ref();
        let is = |cause| trouble.is_some_and(|it| it.cause == cause);
        let figure = |count: u64, label, previous: Option<u64>, is_marked| {
            let previous = previous.filter(|all| *all > 0 && *all >= count);
            let share = previous.map(|all| ((200 * count + all) / (2 * all)) as u32);
            Figure {
                value: number(language, count),
                label,
                share: share.map_or_default(|it| percent(language, 100 * it)),
                is_marked,
            }
        };
        let counted = |words, count: u64| fill(words, &[&count.to_string()]);
        let admitted = health.admitted;
        let admitted = admitted.map(|it| figure(it, counted(l.admitted, it), None, false));
        let reserved = figure(
            health.reserved,
            l.reserved.to_owned(),
            health.admitted,
            is(TroubleCause::NoReservations),
        );
        let paid = figure(
            health.paid,
            l.paid.to_owned(),
            Some(health.reserved),
            trouble.is_some_and(|it| it.is_stalled),
        );
        let obstacle = |count, words, cause| figure(count, counted(words, count), None, is(cause));
        let declined = obstacle(health.declined, l.declined, TroubleCause::DeclinedPayments);
        let codes = health.code_wait_s.map(|seconds| Figure {
            value: wait(times, seconds),
            ..figure(0, l.code_wait.to_owned(), None, is(TroubleCause::SlowCodes))
        });
        let refused = obstacle(health.refused, l.refused, TroubleCause::BotLimits);
        let (steps, obstacles) = (
            [admitted, Some(reserved), Some(paid)],
            [Some(declined), codes, Some(refused)],
        );
        let from = parse(&health.from);
        Self {
            title: if times.now.since_ms(from) < STRIP_MS {
                fill(l.since, &[&times.clock(from)])
            } else {
                l.last_minutes.to_owned()
            },
            groups: [("funnel", steps), ("obstacles", obstacles)]
                .map(|(class, figures)| (class, figures.into_iter().flatten().collect())),
        }
    }
}

fn wait(times: &Times<'_>, seconds: u64) -> String {
    let l = LiveTexts::of(times.language);
    let (words, count) = if seconds > SECONDS_MAX {
        (l.minutes, seconds / 60)
    } else {
        (l.seconds, seconds)
    };
    fill(words, &[&number(times.language, count)])
}

/// It has its parts also without trouble, so that the page's script can fill them.
#[derive(Default, Template)]
#[template(path = "organizer/live/trouble.html")]
pub struct Alert {
    /// It replaces the page's headline. `None` without trouble.
    pub headline: Option<String>,
    cause: &'static str,
    evidence: Vec<String>,
    advice: &'static str,
    /// The address and the text.
    link: Option<(String, String)>,
    button: Option<Switch>,
}

impl Alert {
    /// `event` is the id of the page's event, and `switch` the control of the sale or phase that is running.
    pub fn of(times: &Times<'_>, event: &str, health: Option<&SaleHealth>, switch: Option<&Switch>) -> Self {
        let Some((health, trouble)) = health.and_then(|it| Some((it, it.trouble.as_ref()?))) else {
            return Self::default();
        };
        let (language, l) = (times.language, LiveTexts::of(times.language));
        let count = |count| number(language, count);
        let (cause, evidence, advice) = match trouble.cause {
            TroubleCause::FailedNode => {
                let at = trouble.node_failed_at.as_deref().map_or(times.now, parse);
                let evidence = fill(l.node_failed_at, &[&times.clock(at)]);
                (l.cause_node, evidence, l.advice_node)
            }
            TroubleCause::DeclinedPayments => {
                let [declined, all] = [0, trouble.authorized].map(|it| count(trouble.declined + it));
                let evidence = fill(l.were_declined, &[&declined, &all]);
                (l.cause_payments, evidence, l.advice_payments)
            }
            TroubleCause::SlowCodes => {
                let wait = wait(times, health.code_wait_s.unwrap_or(0));
                (l.cause_codes, fill(l.codes_wait, &[&wait]), l.advice_codes)
            }
            TroubleCause::BotLimits => {
                let evidence = fill(l.were_refused, &[&count(health.refused)]);
                (l.cause_bots, evidence, l.advice_bots)
            }
            TroubleCause::NoReservations => {
                let evidence = l.few_reserve.to_owned();
                (l.cause_reservations, evidence, l.advice_reservations)
            }
            TroubleCause::Unknown => (l.cause_unknown, l.few_pay.to_owned(), ""),
        };
        let reason = trouble.decline_reason.as_deref();
        let reason = reason.map(|it| fill(l.decline_reason, &[it]));
        let provider = trouble.provider.as_deref().and_then(payments::find_provider);
        Self {
            headline: Some(headline(times, health, trouble)),
            cause,
            evidence: [evidence].into_iter().chain(reason).collect(),
            advice,
            link: match (trouble.cause, provider.and_then(|it| it.dashboard)) {
                (_, Some((name, url))) => Some((url.to_owned(), fill(l.check_account, &[name]))),
                (TroubleCause::NoReservations | TroubleCause::Unknown, _) => {
                    Some((format!("/e/{event}"), l.try_to_buy.to_owned()))
                }
                _ => None,
            },
            button: switch.and_then(Switch::in_alert),
        }
    }
}

fn headline(times: &Times<'_>, health: &SaleHealth, trouble: &Trouble) -> String {
    let l = LiveTexts::of(times.language);
    let minutes = times.now.since_ms(parse(&trouble.unpaid_since)) / MINUTE_MS;
    match (trouble.is_stalled, trouble.cause) {
        (true, _) if minutes >= UNPAID_MINUTES_MIN => fill(l.nobody_paid, &[&number(times.language, minutes)]),
        (true, _) if health.paid == 0 => l.none_paid.to_owned(),
        (true, _) => l.few_paid.to_owned(),
        (false, TroubleCause::FailedNode) => l.node_failed.to_owned(),
        (false, _) => l.codes_slow.to_owned(),
    }
}
