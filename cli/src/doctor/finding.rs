//! The result of one check, and its line of output.

use std::fmt::{self, Display};

pub use server::checks::clock::span;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Ok,
    /// The check could not run, so the state is unknown.
    NotChecked,
    /// The shop can sell, but something needs attention.
    Warning,
    Failed,
}

#[derive(Debug)]
pub struct Finding {
    pub level: Level,
    pub subject: &'static str,
    text: String,
}

impl Finding {
    pub fn ok(subject: &'static str, text: impl Display) -> Self {
        Self {
            level: Level::Ok,
            subject,
            text: text.to_string(),
        }
    }

    /// `text` says why the check could not run.
    pub fn not_checked(subject: &'static str, text: impl Display, remedy: impl Display) -> Self {
        Self::problem(Level::NotChecked, subject, text, remedy)
    }

    pub fn warning(subject: &'static str, text: impl Display, remedy: impl Display) -> Self {
        Self::problem(Level::Warning, subject, text, remedy)
    }

    pub fn failed(subject: &'static str, text: impl Display, remedy: impl Display) -> Self {
        Self::problem(Level::Failed, subject, text, remedy)
    }

    pub fn problem(level: Level, subject: &'static str, text: impl Display, remedy: impl Display) -> Self {
        let text = format!("{}. To do: {remedy}", text.to_string().trim_end_matches('.'));
        Self { level, subject, text }
    }
}

impl Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let level = match self.level {
            Level::Ok => "ok",
            Level::NotChecked => "not checked",
            Level::Warning => "warning",
            Level::Failed => "FAILED",
        };
        // Texts quote other servers, which must not be able to add lines or to control the terminal.
        let text = self.text.replace(char::is_control, " ");
        write!(f, "{level:<11} {:<12} {text}", self.subject)
    }
}

/// This machine's time, in seconds since the Unix epoch.
pub fn now_s() -> u64 {
    crate::audit_log::now_ms() / 1_000
}
