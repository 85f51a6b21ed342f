//! The emails to the shop's own admins about its problems. The leader of the system group sends them.
//!
//! The catalogue records an email after it was queued, so only a change of the leader in between repeats it. A full
//! disk refuses both entries. The email then goes directly to the mail server, and is recorded when there is space
//! again.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use base::Context;
use base::alarms::{AlarmKind, ListedAlarm};
use catalogue::alarms::{EPISODE_GAP_MS, Episode};
use catalogue::{CatalogueCommand, text, version};
use futures::future::BoxFuture;
use ledger::{BuyerId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill};
use mail::{MailAnswer, MailTransport};
use sale::email::{Block, Button, Email};

use super::texts;
use crate::admin_mail;
use crate::texts::AlarmsTexts;

/// Pause after an attempt that has not reached all admins, or has found none.
const RETRY_MS: u64 = 120_000;
/// A new leader does not know how long a kind was listed before. If its episode has outlasted the delay by this time,
/// it has returned too often for a restart.
const RECURRING_MS: u64 = 2 * EPISODE_GAP_MS;
/// The delay that is left for such a kind. The nodes of a cluster that was stopped find each other in this time.
const RECURRING_DELAY_MS: u64 = 60_000;

/// The state of one leadership.
#[derive(Default)]
pub struct AlarmMailer {
    seen: BTreeMap<AlarmKind, Seen>,
    /// This leader's emails, which the local replica may not have yet.
    mailed_at: BTreeMap<AlarmKind, Timestamp>,
    unrecorded: BTreeSet<AlarmKind>,
    failed_at: Option<Timestamp>,
}

/// What this leader knows about the present episode of a kind.
struct Seen {
    /// The sum of the times for which it was listed.
    listed_ms: u64,
    last_listed: Timestamp,
    is_listed: bool,
    /// The admins who have the email that is being sent.
    reached: BTreeSet<BuyerId>,
}

impl Seen {
    fn has_lasted(&self, episode: &Episode, now: Timestamp) -> bool {
        let delay_ms = episode.kind.mail_delay_ms();
        let is_recurring = now.since_ms(episode.since) >= delay_ms + RECURRING_MS;
        self.listed_ms >= delay_ms || (is_recurring && self.listed_ms >= RECURRING_DELAY_MS)
    }
}

impl AlarmMailer {
    /// Sends one email about all problems that are due. A failure is repeated by a later call.
    pub fn send_due<'a>(&'a mut self, context: &'a Context, transport: &'a dyn MailTransport) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            if context.backend.version() < version::ALARMS {
                return;
            }
            let now = context.backend.now();
            let due = self.due(context, now);
            let may_try = (self.failed_at).is_none_or(|at| now.0.abs_diff(at.0) >= RETRY_MS);
            if !due.is_empty() && may_try {
                let is_sent = self.send(context, transport, &due).await;
                self.failed_at = (!is_sent).then_some(now);
            }
            self.record(context).await;
        })
    }

    fn observe(&mut self, listed: &[ListedAlarm], now: Timestamp) {
        self.seen.retain(|kind, seen| {
            let passed_ms = now.since_ms(seen.last_listed);
            let is_listed = listed.iter().any(|it| it.episode.kind == *kind);
            let has_stayed = seen.is_listed && is_listed;
            if has_stayed {
                seen.listed_ms += passed_ms;
            }
            if is_listed {
                seen.last_listed = now;
            }
            seen.is_listed = is_listed;
            has_stayed || passed_ms < EPISODE_GAP_MS
        });
        for alarm in listed {
            self.seen.entry(alarm.episode.kind).or_insert(Seen {
                listed_ms: 0,
                last_listed: now,
                is_listed: true,
                reached: BTreeSet::new(),
            });
        }
    }

    fn due(&mut self, context: &Context, now: Timestamp) -> Vec<ListedAlarm> {
        let mut listed = context.shop_alarms();
        self.observe(&listed, now);
        // An email about this node's own failure to send would arrive only after the remedy.
        let own = context.alarms.found();
        let is_unsendable = |kind| {
            matches!(kind, AlarmKind::MailRefused | AlarmKind::MailUnreachable) && own.iter().any(|it| it.kind == kind)
        };
        listed.retain(|&ListedAlarm { episode, .. }| {
            let kind = episode.kind;
            let mailed_at = self.mailed_at.get(&kind).copied().or(episode.mailed_at);
            self.seen[&kind].has_lasted(&episode, now)
                && !is_unsendable(kind)
                && Episode { mailed_at, ..episode }.is_mail_due(now)
        });
        listed
    }

    /// Returns whether all admins who can get the email have it, and there is at least one.
    async fn send(&mut self, context: &Context, transport: &dyn MailTransport, due: &[ListedAlarm]) -> bool {
        let (admins, mut has_failed) = (admin_mail::shop_admins(context).await, false);
        for person in admins {
            let is_news = |it: &&ListedAlarm| !self.seen[&it.episode.kind].reached.contains(&person);
            let news: Vec<_> = due.iter().filter(is_news).cloned().collect();
            if news.is_empty() {
                continue;
            }
            match deliver(context, transport, person, &news).await {
                Ok(true) => {
                    for alarm in &news {
                        self.seen.entry(alarm.episode.kind).and_modify(|seen| {
                            seen.reached.insert(person);
                        });
                    }
                }
                Ok(false) => {}
                Err(reason) => {
                    tracing::warn!(reason, "an email about a problem is sent later");
                    has_failed = true;
                }
            }
        }
        if has_failed {
            return false;
        }
        let (now, mut is_sent) = (context.backend.now(), true);
        for kind in due.iter().map(|it| it.episode.kind) {
            let seen = self.seen.get_mut(&kind);
            if seen.is_some_and(|it| !std::mem::take(&mut it.reached).is_empty()) {
                self.mailed_at.insert(kind, now);
                self.unrecorded.insert(kind);
            } else {
                tracing::warn!(
                    kind = kind.name(),
                    "nobody gets the email about a problem. Run `usher staff add ADDRESS --role operator`"
                );
                is_sent = false;
            }
        }
        is_sent
    }

    async fn record(&mut self, context: &Context) {
        if self.unrecorded.is_empty() {
            return;
        }
        let command = CatalogueCommand::RecordAlarmsMailed {
            kinds: self.unrecorded.iter().copied().collect(),
            at: context.backend.now(),
        };
        let deadline = context.config.limits.deadline;
        match context.backend.propose_own_change(command, deadline).await {
            Ok(_) => self.unrecorded.clear(),
            Err(error) => tracing::debug!(%error, "an email about a problem is recorded later"),
        }
    }
}

/// Returns `false` for a person without an address that takes emails.
///
/// # Errors
/// Why the email is neither in the outbox nor at the mail server.
async fn deliver(
    context: &Context,
    transport: &dyn MailTransport,
    person: BuyerId,
    due: &[ListedAlarm],
) -> Result<bool, String> {
    let code = |problem: Problem| problem.code().error.to_owned();
    let write = |language| email(context, due, language);
    let Some(message) = admin_mail::message(context, person, write).map_err(code)? else {
        return Ok(false);
    };
    if context.backend.has_disk_space() {
        let queued = admin_mail::queue(context, None, person, &message).await;
        return queued.map(|()| true).map_err(code);
    }
    let name = text::id(context.random_id());
    let id = format!("problem.{name}.{}", context.config.cluster);
    match transport.send(&id, &message).await {
        MailAnswer::Sent => Ok(true),
        MailAnswer::Undeliverable { .. } => Ok(false),
        MailAnswer::Later { reason, .. } | MailAnswer::Refused { reason, .. } => Err(reason),
    }
}

fn email(context: &Context, due: &[ListedAlarm], language: Language) -> Email {
    let t = AlarmsTexts::of(language);
    let (mut titles, mut details) = (Vec::new(), Vec::new());
    for ListedAlarm { episode, causes } in due {
        let [title, effect, remedy] = texts::of(episode.kind, language);
        let since = LocalTime::new(episode.since, "");
        let since = fill(t.since, &[&since.deadline(language)]);
        titles.push(title);
        details.push(Block::Text(format!("{title}. {since} {effect} {remedy}")));
        details.extend(causes.iter().map(|cause| {
            Block::SmallPrint(match cause.node {
                Some(node) => fill(t.cause_at_node, &[&node.to_string(), &cause.text]),
                None => fill(t.cause, &[&cause.text]),
            })
        }));
    }
    let shop = &context.config.shop;
    let page = (shop.public_url.as_ref()).map(|url| format!("{url}/organizer/problems"));
    let most_urgent = titles.first().copied().unwrap_or(t.headline);
    Email {
        subject: fill(t.subject, &[&shop.name, most_urgent]),
        headline: t.headline.to_owned(),
        lead: format!("{}. {}", titles.join(". "), t.lead),
        button: page.map(|url| Button::introduced_by(t.open, url)),
        details,
        reason: t.why.to_owned(),
        ..Email::default()
    }
}
