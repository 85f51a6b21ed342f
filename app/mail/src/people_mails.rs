//! The outbox of the people's store as a source of mails, without the codes that are written when they are sent.

use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{Backend, BackendError, SYSTEM, read_people, take_turns};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use people::secrets::PeopleSecrets;
use people::{CodePriority, PeopleCommand};

use crate::{DueMails, Lane, MailSource, Message, NoMessage, Queued, TicketWriter};

const RECORD_DEADLINE: Duration = Duration::from_secs(5);

pub struct PeopleMails {
    pub backend: Arc<dyn Backend>,
    pub secrets: Arc<PeopleSecrets>,
    pub tickets: Arc<dyn TicketWriter>,
}

impl MailSource for PeopleMails {
    type Id = u64;

    const LANE: Lane = Lane::Tickets;

    fn group(&self) -> u16 {
        SYSTEM.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&u64) -> bool) -> DueMails<u64> {
        read_people(&*self.backend, |people, freshness| {
            let queues = people.mail_queues().map(|queue| queue.filter(is_wanted));
            let codes = [CodePriority::Ordinary, CodePriority::Last].map(|it| people.codes_waiting(it));
            DueMails {
                ids: take_turns(&*self.backend, queues).take(max).collect(),
                waiting: people.mails_waiting() - codes.iter().sum::<usize>(),
                applied: freshness.index,
            }
        })
    }

    fn is_due(&self, number: &u64) -> bool {
        read_people(&*self.backend, |people, _| people.mail(*number).is_some())
    }

    fn message(&self, number: u64) -> BoxFuture<'_, Result<Message, NoMessage>> {
        let mail = read_people(&*self.backend, |people, _| people.mail(number).cloned());
        let ready = |message| futures::future::ready(message).boxed();
        let Some(mail) = mail else {
            return ready(Err(NoMessage::Never("it has expired".to_owned())));
        };
        match Queued::open(&self.secrets, &mail.content) {
            Some(Queued::Message(message)) => ready(Ok(*message)),
            Some(Queued::Text(text)) => ready(Ok(self.tickets.with_letterhead(*text))),
            Some(Queued::Tickets { order, reason }) => self.tickets.tickets(order, mail.person, reason),
            None => {
                let why = "it was encrypted with another `secret`";
                ready(Err(NoMessage::NotNow(why.to_owned())))
            }
        }
    }

    fn name(&self, number: &u64) -> String {
        number.to_string()
    }

    fn record(&self, finished: Vec<(u64, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        finish_mails(&*self.backend, finished)
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.backend.changed(SYSTEM, applied)
    }
}

/// [`MailSource::record`] for mails in the outbox.
pub fn finish_mails(backend: &dyn Backend, finished: Vec<(u64, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
    let numbers = finished.into_iter().map(|(number, _)| number).collect();
    let command = PeopleCommand::FinishMails { numbers };
    let recorded = backend.propose_people(None, command, RECORD_DEADLINE);
    async move { recorded.await.map(drop) }.boxed()
}

/// Whether a mail's deadline has passed. Sending and giving up are final and a node's clock can be wrong, so the log
/// has to confirm it.
///
/// # Errors
/// [`NoMessage::NotNow`] if the log cannot be written.
pub async fn has_passed(backend: &dyn Backend, deadline: Timestamp) -> Result<bool, NoMessage> {
    if backend.now() < deadline {
        return Ok(false);
    }
    let is_confirmed = || read_people(backend, |people, _| people.now() >= deadline);
    // The store's time moves only with its commands.
    if !is_confirmed() {
        let stamped = finish_mails(backend, Vec::new()).await;
        stamped.map_err(|error| NoMessage::NotNow(error.to_string()))?;
    }
    Ok(is_confirmed())
}
