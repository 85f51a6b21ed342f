//! The list of the shop's problems in words, and the emails about it. The list itself is [`base::alarms`].
//!
//! The system group's leader writes once it has seen a kind for that kind's delay, which outlasts a restart that causes
//! it. A kind gets at most one email a day, and a reminder after a week. With a full disk, the email bypasses the
//! outbox. A new leader can repeat an email, and counts the delay again unless the problem has recurred for two more
//! hours. Without a leader there is no email; only an outside monitor notices that.

mod mails;
mod texts;

use api_types::alarms::{ProblemCause, ProblemSeverity, ShopProblem};
use base::alarms::{Cause, ListedAlarm, Severity};
use catalogue::text;
use locale::Language;

pub use self::mails::AlarmMailer;

pub fn view(alarm: &ListedAlarm, language: Language) -> ShopProblem {
    let kind = alarm.episode.kind;
    let [title, effect, remedy] = texts::of(kind, language).map(str::to_owned);
    let cause = |cause: &Cause| ProblemCause {
        node: cause.node.map(|node| node.to_string()),
        text: cause.text.clone(),
    };
    ShopProblem {
        kind: kind.name().to_owned(),
        severity: match kind.severity() {
            Severity::Critical => ProblemSeverity::Critical,
            Severity::Warning => ProblemSeverity::Warning,
            Severity::Risk => ProblemSeverity::Risk,
        },
        title,
        effect,
        causes: alarm.causes.iter().map(cause).collect(),
        since: text::time(alarm.episode.since),
        remedy,
    }
}
