//! The checks that exist, and the construction of their rows.

use api_types::readiness::{ReadyCheck, Verdict};

use crate::texts::ReadyCheckTexts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Check {
    Mail,
    PaymentRate,
    Machine,
    WaitingRoom,
    PaymentKeys,
    SenderRecords,
    Draw,
    Certificate,
    Backups,
    BotProtection,
    Shop,
}

impl Check {
    /// The name in the API, and the title.
    fn names(self, t: &ReadyCheckTexts) -> (&'static str, &'static str) {
        match self {
            Self::Mail => ("mail", t.mail),
            Self::PaymentRate => ("payment_rate", t.payment_rate),
            Self::Machine => ("machine", t.machine),
            Self::WaitingRoom => ("waiting_room", t.waiting_room),
            Self::PaymentKeys => ("payment_keys", t.payment_keys),
            Self::SenderRecords => ("sender_records", t.sender_records),
            Self::Draw => ("draw", t.draw),
            Self::Certificate => ("certificate", t.certificate),
            Self::Backups => ("backups", t.backups),
            Self::BotProtection => ("bot_protection", t.bot_protection),
            Self::Shop => ("shop", t.shop),
        }
    }
}

/// The result of a check.
pub(super) struct Row {
    pub(super) verdict: Verdict,
    found: String,
    detail: String,
    remedy: String,
    causes: Vec<String>,
}

impl Row {
    pub(super) fn new(verdict: Verdict, found: impl Into<String>, remedy: &str) -> Self {
        Self {
            verdict,
            found: found.into(),
            detail: String::new(),
            remedy: remedy.to_owned(),
            causes: Vec::new(),
        }
    }

    pub(super) fn ready(found: impl Into<String>) -> Self {
        Self::new(Verdict::Ready, found, "")
    }

    pub(super) fn with_detail(self, detail: impl Into<String>) -> Self {
        let detail = detail.into();
        Self { detail, ..self }
    }

    pub(super) fn with_causes(self, causes: Vec<String>) -> Self {
        Self { causes, ..self }
    }

    pub(super) fn view(self, check: Check, t: &ReadyCheckTexts) -> ReadyCheck {
        let (name, title) = check.names(t);
        ReadyCheck {
            check: name.to_owned(),
            verdict: self.verdict,
            title: title.to_owned(),
            found: self.found,
            detail: self.detail,
            remedy: self.remedy,
            causes: self.causes,
        }
    }
}
