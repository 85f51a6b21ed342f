//! The port through which the mail worker gets the emails that are due.

use std::fmt::Debug;
use std::hash::Hash;

use catalogue::backend::BackendError;
use futures::FutureExt;
use futures::future::BoxFuture;

use crate::{Lane, Message};

/// Mails that are due in the replicated state of a group.
pub trait MailSource: Send + Sync + 'static {
    /// Identifies a mail for as long as it is due.
    type Id: Copy + Eq + Hash + Debug + Send + Sync + 'static;

    const LANE: Lane;

    /// The Raft group in whose state the mails are.
    fn group(&self) -> u16;

    /// At most `max` of the mails that are due and wanted, the most important first. Houses take turns.
    fn due(&self, max: usize, is_wanted: &dyn Fn(&Self::Id) -> bool) -> DueMails<Self::Id>;

    fn is_due(&self, id: &Self::Id) -> bool;

    /// How many mails may wait for a retry. Beyond that, those with the most failures count as undeliverable.
    fn retries_max(&self) -> usize {
        usize::MAX
    }

    /// Gets the number of mails that wait for a retry because of their recipient, at each look for due mails.
    fn note_postponed(&self, _mails: usize) {}

    /// # Errors
    /// Why there is nothing to send.
    fn message(&self, id: Self::Id) -> BoxFuture<'_, Result<Message, NoMessage>>;

    /// The part of the `Message-ID` before the `@`, without the cluster. A repetition has the same.
    fn name(&self, id: &Self::Id) -> String;

    /// Records which mails were sent (`true`) or can never be delivered (`false`), so that they are not due any more.
    fn record(&self, finished: Vec<(Self::Id, bool)>) -> BoxFuture<'_, Result<(), BackendError>>;

    /// Resolves when the group has applied an entry after `applied`.
    fn changed(&self, applied: u64) -> BoxFuture<'_, ()>;

    /// At most `max` of the mails that are due, for the mailbox of a development node. They stay due.
    fn preview(&self, max: usize) -> BoxFuture<'_, Vec<Message>> {
        self.messages(self.due(max, &|_| true).ids)
    }

    /// Those of these mails that can be written now.
    fn messages(&self, ids: Vec<Self::Id>) -> BoxFuture<'_, Vec<Message>> {
        async move {
            let mut messages = Vec::new();
            for id in ids {
                match self.message(id).await {
                    Ok(message) => messages.push(message),
                    Err(why) => tracing::debug!(mail = ?id, ?why, "a mail is not shown"),
                }
            }
            messages
        }
        .boxed()
    }
}

/// Why a mail that is due has no content. The texts are logged, and contain no personal data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoMessage {
    /// It has no recipient, or is of no use any more. It is finished.
    Never(String),
    /// The customer has chosen to give no address. It is finished, and no fault is reported.
    NotWanted,
    /// It cannot be written now. It stays due.
    NotNow(String),
}

pub struct DueMails<Id> {
    pub ids: Vec<Id>,
    /// Number of all mails that are due, for metrics. [`Lane::Bulk`] and [`Lane::Reminders`] have none.
    pub waiting: usize,
    /// Log index of the state from which they were read.
    pub applied: u64,
}
