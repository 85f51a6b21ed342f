//! Outgoing mail: the port to a mail server ([`MailTransport`]), SMTP, and the worker ([`serve_mails`]) that sends what
//! is due in the replicated state.
//!
//! A mail is due until it was sent, so it survives a change of the leader. It is then sent at least once; repetitions
//! have the same `Message-ID`, by which mail programs recognise them. Mails come from sources ([`MailSource`]), such as
//! the outbox of the people's store ([`PeopleMails`]) and the orders of each shard.
//!
//! A mail that the server does not accept stays due, unless its recipient certainly does not exist. All sources share a
//! [`Gate`], which keeps to the provider's [`MailLimits`], and lets only one try at a time pass while the server
//! accepts no session. The failure of one mail never pauses the first try of another (ADR 0134).

mod any_source;
mod gate;
mod limits;
mod message;
mod metrics;
mod people_mails;
mod queued;
mod retries;
#[cfg(not(madsim))]
mod smtp;
mod source;
mod turns;
mod worker;

pub use any_source::AnySource;
pub use gate::{Gate, Refusal};
pub use limits::MailLimits;
pub use message::{Attachment, Message};
pub use metrics::{DueMetrics, MailMetrics};
pub use people_mails::{PeopleMails, finish_mails, has_passed};
pub use queued::{EventText, Queued, TicketWriter};
#[cfg(not(madsim))]
pub use smtp::{Encryption, Finding, Secret, ServerAddress, Smtp, SmtpSettings};
pub use source::{DueMails, MailSource, NoMessage};
pub use turns::Lane;
pub use worker::serve_mails;

use futures::future::BoxFuture;

/// What became of a mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MailAnswer {
    /// The mail server has accepted it.
    Sent,
    /// No mail server will ever accept it, because its recipient does not exist.
    Undeliverable { reason: String },
    /// It failed before the mail server had seen anything of it, and stays due.
    Later { obstacle: Obstacle, reason: String },
    /// It failed after the mail server had seen its recipient, and stays due. Visitors choose recipients, so this
    /// proves nothing about other mails, whatever the obstacle.
    Refused { obstacle: Obstacle, reason: String },
}

/// Why a mail is still due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Obstacle {
    /// The mail server is not reached, or has no time.
    Connection,
    /// The mail server refuses user and password.
    Login,
    /// The mail server refuses the sender's address.
    Sender,
    /// This mail is refused for another reason: policy, quota, rate, size, content.
    Refused,
    /// The recipient's mailbox is full or busy.
    Recipient,
    /// The mail cannot be written.
    Unwritten,
}

impl Obstacle {
    pub(crate) const ALL: [Self; 6] = [
        Self::Connection,
        Self::Login,
        Self::Sender,
        Self::Refused,
        Self::Recipient,
        Self::Unwritten,
    ];

    /// The label of metrics.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Connection => "connection",
            Self::Login => "login",
            Self::Sender => "sender",
            Self::Refused => "refused",
            Self::Recipient => "recipient",
            Self::Unwritten => "unwritten",
        }
    }

    /// Whether it is about the mail server or the account, and not about one mail.
    fn concerns_all(self) -> bool {
        matches!(self, Self::Connection | Self::Login | Self::Sender)
    }
}

/// A way to send mails.
pub trait MailTransport: Send + Sync + 'static {
    /// Sends a mail. `id` is the part of its `Message-ID` before the `@`, and the same for every repetition.
    fn send<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer>;

    /// Like [`Self::send`], for the first try of a mail. It gives up early if the server stalls on the recipient, whom
    /// any visitor can choose. The mail then becomes a retry, and retries cannot use all connections.
    fn send_first<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        self.send(id, message)
    }

    /// Whether this node can connect to the mail server. It does not log in.
    ///
    /// # Errors
    /// Why it cannot.
    fn probe(&self) -> BoxFuture<'_, Result<(), String>>;

    /// Logs in, and sends nothing. `None` if that shows nothing, because the server is not reached or has no time.
    fn try_login(&self) -> BoxFuture<'_, Option<Result<(), Refusal>>> {
        Box::pin(std::future::ready(None))
    }
}
