//! The queue of reminders of events. Each email is written from the present state, so a holder whose tickets are gone,
//! or whose event was cancelled or postponed, gets none.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::backend::{BackendError, read_people};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::{BuyerId, OrderId};
use locale::format::fill;
use mail::{DueMails, Lane, MailSource, Message, NoMessage};
use people::{Letter, LetterId};
use sale::brand::Letterhead;
use sale::email::{Block, Email};
use sale::orders::recipient::recipient_of;
use sale::tickets::words::{Words, name_with_days, order_page};
use tokio::sync::OnceCell;

use super::reminder::{EventReminder, Holders, reminded_tickets};
use super::written::tickets_button;
use super::{LetterMails, delivery};
use crate::texts::AnnouncementTexts;

pub struct EventReminderMails {
    letters: LetterMails,
    /// For each letter that is being sent. No index finds a person's orders, so those of an event are read once.
    holders: Mutex<BTreeMap<LetterId, Arc<OnceCell<Holders>>>>,
}

impl EventReminderMails {
    pub fn new(context: Context) -> Self {
        Self {
            letters: LetterMails { context },
            holders: Mutex::default(),
        }
    }

    /// The cache for a letter. Those of finished letters are dropped.
    fn holders_of(&self, letter: LetterId) -> Arc<OnceCell<Holders>> {
        let mut holders = self.holders.lock().unwrap_or_else(PoisonError::into_inner);
        read_people(&*self.letters.context.backend, |people, _| {
            holders.retain(|id, _| people.letter(*id).is_some_and(|it| !it.due.is_empty()));
        });
        holders.entry(letter).or_default().clone()
    }

    /// The reminder of a queued email, and its recipient's orders.
    async fn open(
        &self,
        (letter, person): (LetterId, BuyerId),
    ) -> Result<(EventReminder, BTreeSet<OrderId>), NoMessage> {
        let context = &self.letters.context;
        let content = read_people(&*context.backend, |people, _| {
            people.letter(letter).map(|it| it.content.clone())
        });
        let content = content.ok_or(NoMessage::NotWanted)?;
        let secret = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
        let reminder = EventReminder::open(context, &content).ok_or_else(secret)?;
        if context.backend.event(reminder.event).is_none() {
            return Err(NoMessage::NotWanted);
        }
        let cache = self.holders_of(letter);
        let holders = cache.get_or_try_init(|| reminder.holders(context)).await;
        let orders = holders.map_err(not_now)?.get(&person);
        Ok((reminder, orders.ok_or(NoMessage::NotWanted)?.clone()))
    }

    async fn write(&self, id: (LetterId, BuyerId)) -> Result<Message, NoMessage> {
        let (context, person) = (&self.letters.context, id.1);
        let (reminder, orders) = self.open(id).await?;
        if reminder.is_delivery {
            return delivery::first_message(context, reminder, person, &orders).await;
        }
        let message = written(context, reminder, person, &orders).map_err(not_now)?;
        message.ok_or(NoMessage::NotWanted)
    }

    /// Queues the emails that follow a delivery's first one.
    async fn finish(&self, id: (LetterId, BuyerId)) -> Result<(), NoMessage> {
        let context = &self.letters.context;
        let (reminder, orders) = self.open(id).await?;
        let record = context.backend.event(reminder.event);
        if record.is_some_and(|record| reminder.is_present_delivery(&record)) {
            let queued = delivery::queue_others(context, reminder.event, id.1, &orders);
            queued.await.map_err(not_now)?;
        }
        Ok(())
    }
}

fn not_now(problem: Problem) -> NoMessage {
    NoMessage::NotNow(problem.detail().to_owned())
}

/// `None` if the reminder is no longer for this person.
fn written(
    context: &Context,
    reminder: EventReminder,
    person: BuyerId,
    orders: &BTreeSet<OrderId>,
) -> Result<Option<Message>, Problem> {
    let record = context.event(reminder.event)?;
    let (mut held, mut sections) = (Vec::new(), Vec::new());
    for id in orders {
        let Some(order) = context.read(id.home(), |ledger, _| ledger.order(*id).cloned())? else {
            continue;
        };
        let mut tickets = reminded_tickets(context, &record, &order)?;
        tickets.retain(|(holder, _)| *holder == person);
        if !tickets.is_empty() {
            sections.extend(tickets.into_iter().map(|(_, section)| section));
            held.push(order);
        }
    }
    let is_due = reminder.is_for(&record, &sections, context.backend.now());
    let Some(order) = held.first().filter(|_| is_due) else {
        return Ok(None);
    };
    let Some(profile) = recipient_of(context, person, order.id)? else {
        return Ok(None);
    };
    let words = Words {
        places: &Places::of(context, &record)?,
        order,
        holder: person,
        for_buyer: person == order.buyer,
        for_house: false,
        profile: &profile,
        page: None,
    };
    let (language, days) = (profile.language, words.schedule_of(&sections));
    let t = AnnouncementTexts::of(language);
    let letterhead = Letterhead::of_event(context, &record, language);
    let url = match held.len() {
        1 => order_page(context, order),
        _ => letterhead.url(context, "/my"),
    };
    let name = name_with_days(&record, &days, language);
    let email = Email {
        subject: fill(t.reminder_subject, &[&name]),
        headline: t.reminder_headline.to_owned(),
        lead: t.reminder.to_owned(),
        button: url.map(|url| tickets_button(language, url)),
        details: vec![Block::Event {
            name: words.name(),
            when: words.when_of(&days),
            place: words.place(),
        }],
        reason: fill(t.reminder_why, &[&context.seller(&record), &words.name()]),
        ..Email::default()
    };
    let letterhead = letterhead.for_test_order(words.is_test());
    Ok(Some(letterhead.message(profile.email.clone(), &email)))
}

impl MailSource for EventReminderMails {
    type Id = (LetterId, BuyerId);

    const LANE: Lane = Lane::Reminders;

    fn group(&self) -> u16 {
        self.letters.group()
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&Self::Id) -> bool) -> DueMails<Self::Id> {
        self.letters.due_of(Letter::is_reminder, max, is_wanted)
    }

    fn is_due(&self, id: &Self::Id) -> bool {
        self.letters.is_due(id)
    }

    fn message(&self, id: Self::Id) -> BoxFuture<'_, Result<Message, NoMessage>> {
        self.write(id).boxed()
    }

    fn name(&self, id: &Self::Id) -> String {
        self.letters.name(id)
    }

    fn record(&self, finished: Vec<(Self::Id, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        async move {
            for (id, _) in &finished {
                // The tickets are in the shop in any case, and one person must not hold up all reminders.
                if let Err(NoMessage::NotNow(why)) = self.finish(*id).await {
                    tracing::warn!(why, "the tickets of a person's further orders may not be emailed");
                }
            }
            self.letters.record(finished).await
        }
        .boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.letters.changed(applied)
    }
}
