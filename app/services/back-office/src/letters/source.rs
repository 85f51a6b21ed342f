//! The queue of announcement emails that are due, read from the people's store.

use std::collections::BTreeMap;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use base::people::profile::Profile;
use catalogue::backend::{BackendError, SYSTEM, read_people, take_turns};
use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::{BuyerId, EventId, OrderId};
use mail::{DueMails, Lane, MailSource, Message, NoMessage, has_passed};
use people::{Letter, LetterId, LetterResult, PeopleCommand};
use sale::orders::recipient::recipient_of;
use sale::tickets::words::dated_name;

use super::content::Content;
use super::written::Written;

/// A letter says things that are soon of no use.
const SENT_WITHIN_MS: u64 = 7 * 24 * 3_600_000;

const RECORD_DEADLINE: Duration = Duration::from_secs(5);

pub struct LetterMails {
    pub context: Context,
}

impl LetterMails {
    /// [`MailSource::due`] for one kind of letters.
    pub(super) fn due_of(
        &self,
        is_of_kind: fn(&Letter) -> bool,
        max: usize,
        is_wanted: &dyn Fn(&(LetterId, BuyerId)) -> bool,
    ) -> DueMails<(LetterId, BuyerId)> {
        let backend = &*self.context.backend;
        read_people(backend, |people, freshness| {
            let queues = people.letter_queues(is_of_kind);
            let queues = queues.map(|it| it.filter(is_wanted));
            DueMails {
                ids: take_turns(backend, queues).take(max).collect(),
                waiting: 0,
                applied: freshness.index,
            }
        })
    }

    /// An event can be archived while its letter waits. Its sender and its customers are then read from the archive.
    async fn write(&self, id: (LetterId, BuyerId)) -> Result<Message, NoMessage> {
        let (context, (letter, _)) = (&self.context, id);
        let events = read_people(&*context.backend, |people, _| {
            people.letter(letter).map(|known| known.events.clone())
        });
        let mut archives = Vec::new();
        for event in events.unwrap_or_default() {
            let archive = context.for_event(event).await.map_err(|problem| {
                NoMessage::NotNow(format!("the archive cannot be read: {}", problem.code().error))
            })?;
            archives.extend(archive);
        }
        self.write_from(id, &archives).await
    }

    async fn write_from(
        &self,
        (letter, person): (LetterId, BuyerId),
        archives: &[Context],
    ) -> Result<Message, NoMessage> {
        let context = &self.context;
        let letter = read_people(&*context.backend, |people, _| {
            let letter = people.letter(letter);
            letter.map(|known| (known.content.clone(), known.events.clone(), known.at))
        });
        let never = |why: &str| NoMessage::Never(why.to_owned());
        let (content, events, at) = letter.ok_or_else(|| never("the letter is gone"))?;
        if has_passed(&*context.backend, at.plus_ms(SENT_WITHIN_MS)).await? {
            return Err(never("the letter is a week old"));
        }
        let secret = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
        let content = Content::open(context, &content).ok_or_else(secret)?;
        let profile = self
            .recipient(person, &events, archives)
            .map_err(|problem| NoMessage::NotNow(format!("the recipient cannot be read: {}", problem.code().error)))?;
        let profile = profile.ok_or_else(|| never("the person is gone"))?;
        let record = events.first().and_then(|event| {
            let mut sources = archives.iter().chain([context]);
            sources.find_map(|source| source.backend.event(*event))
        });
        let mut written = Written::new(context, record.as_deref(), content, profile.language);
        // With several events, the first one's date would be wrong for most recipients.
        if let (Some(record), 1) = (&record, events.len()) {
            written.email.subject += &format!(" ({})", dated_name(record, profile.language));
        }
        Ok(written.message(profile.email))
    }

    /// A letter goes where the tickets of its events have gone: the box office may have corrected or entered the
    /// address of their order.
    fn recipient(&self, person: BuyerId, events: &[EventId], archives: &[Context]) -> Result<Option<Profile>, Problem> {
        let context = &self.context;
        let (known, orders) = read_people(&*context.backend, |people, _| {
            let files = people.order_files_of(person);
            let files = files.filter(|(_, file)| !file.mail_to.is_empty());
            let entered = people.customers_of(person).map(|(order, _)| order);
            let orders: Vec<OrderId> = files.map(|(order, _)| order).chain(entered).collect();
            (people.person(person).cloned(), orders)
        });
        for id in orders {
            for source in archives.iter().chain([context]) {
                let event = source.read(id.home(), |ledger, _| Some(ledger.order(id)?.event))?;
                if event.is_some_and(|event| events.contains(&event)) {
                    return recipient_of(context, person, id);
                }
            }
        }
        known.map(|known| context.open_profile(&known.profile)).transpose()
    }
}

impl MailSource for LetterMails {
    type Id = (LetterId, BuyerId);

    const LANE: Lane = Lane::Bulk;

    fn group(&self) -> u16 {
        SYSTEM.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&Self::Id) -> bool) -> DueMails<Self::Id> {
        self.due_of(|letter| !letter.is_reminder(), max, is_wanted)
    }

    fn is_due(&self, (letter, person): &Self::Id) -> bool {
        read_people(&*self.context.backend, |people, _| {
            let letter = people.letter(*letter);
            letter.is_some_and(|letter| letter.is_complete && letter.due.contains(person))
        })
    }

    fn message(&self, id: Self::Id) -> BoxFuture<'_, Result<Message, NoMessage>> {
        self.write(id).boxed()
    }

    fn name(&self, (letter, person): &Self::Id) -> String {
        format!("letter.{}", text::id(letter.0 ^ person.0))
    }

    fn record(&self, finished: Vec<(Self::Id, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        let result = |((letter, person), is_sent)| LetterResult {
            letter,
            person,
            is_sent,
        };
        let results = finished.into_iter().map(result).collect();
        let command = PeopleCommand::FinishLetters { results };
        let backend = &self.context.backend;
        let recorded = backend.propose_people(None, command, RECORD_DEADLINE);
        async move { recorded.await.map(drop) }.boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(SYSTEM, applied)
    }

    /// Without a mail server no announcement is ever finished, so a large one must not hide the others.
    fn preview(&self, max: usize) -> BoxFuture<'_, Vec<Message>> {
        let mut by_letter = BTreeMap::<LetterId, Vec<Self::Id>>::new();
        for id in self.due(usize::MAX, &|_| true).ids {
            by_letter.entry(id.0).or_default().push(id);
        }
        let queues = by_letter.into_values().map(Vec::into_iter);
        let mut ids: Vec<_> = take_turns(&*self.context.backend, queues).take(max).collect();
        ids.sort_unstable();
        self.messages(ids)
    }
}
