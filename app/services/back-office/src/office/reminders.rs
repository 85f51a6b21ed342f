//! Reminder emails on the day before a reservation expires. The same queue has the emails with delayed
//! tickets ([`sale::tickets::delivery`]).
//!
//! The email is rendered when it is due, from the order's state at that time. So a paid or cancelled reservation gets
//! no reminder.

use std::time::Duration;

use api_types::problem::Problem;
use base::halls::Places;
use base::{Context, blocking};
use catalogue::backend::{BackendError, SYSTEM, read_people, take_turns};
use catalogue::{EventRecord, text};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use ledger::events::Sale;
use ledger::mail::MailReason;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use locale::format::fill;
use mail::{DueMails, Lane, MailSource, Message, NoMessage, has_passed};
use people::{PeopleCommand, Reminder};
use sale::email::Block;
use sale::mails::{Opening, order_message, payment_notice};
use sale::orders::FoundOrder;
use sale::orders::recipient::recipient_of;
use sale::orders::reminder::{self, due_at};
use sale::texts::ReminderTexts;
use sale::tickets::words::{Words, order_page};

use super::delayed;

const RECORD_DEADLINE: Duration = Duration::from_secs(5);

/// Whether the box office has extended the reservation to a later day since this reminder was planned.
fn is_outdated(reminder: &Reminder, until: Timestamp, zone: &str) -> bool {
    // Extensions after outages can carry a deadline past midnight.
    const OUTAGES_MS: u64 = 6 * 3_600_000;
    let agreed = Timestamp(until.0.saturating_sub(OUTAGES_MS));
    due_at(agreed, zone, Timestamp(0)).is_some_and(|at| at > reminder.at.plus_ms(OUTAGES_MS))
}

/// Plans the reminder of an order that the box office has just reserved.
pub(super) async fn remind_of(context: &Context, record: &EventRecord, found: &FoundOrder) -> Result<(), Problem> {
    match found {
        FoundOrder::Open(order) if order.phase() == OrderPhase::Held => {
            reminder::plan(context, record, order, order.until).await
        }
        _ => Ok(()),
    }
}

pub struct ReminderMails {
    pub context: Context,
}

impl ReminderMails {
    pub async fn write(&self, reminder: Reminder) -> Result<Message, NoMessage> {
        let (state, id) = (&self.context, reminder.order);
        let never = |why: &str| NoMessage::Never(why.to_owned());
        let not_now = |why: String| NoMessage::NotNow(why);
        if !has_passed(&*state.backend, reminder.at).await? {
            return Err(not_now("this node's clock is ahead".to_owned()));
        }
        // Otherwise a customer who has just paid could be asked for the money.
        let deadline = state.config.limits.deadline;
        let caught_up = state.backend.catch_up(id.home(), deadline).await;
        caught_up.map_err(|error| not_now(error.to_string()))?;
        let order = state
            .read(id.home(), |ledger, _| ledger.order(id).cloned())
            .map_err(|_| not_now("this node lacks the order's shard".to_owned()))?;
        if self.is_delivery(&reminder) {
            return self.tickets(order).await;
        }
        let order = order.filter(|order| order.phase() == OrderPhase::Held);
        let order = order.ok_or_else(|| never("the seats are paid, or not kept any more"))?;
        if has_passed(&*state.backend, order.until).await? {
            return Err(never("the reservation has ended"));
        }
        let record = state.event(order.event);
        let record = record.map_err(|_| never("the event was deleted"))?;
        if record.plan.rules.sale == Sale::Cancelled {
            return Err(never("the event is cancelled"));
        }
        if is_outdated(&reminder, order.until, &record.details.time_zone) {
            return Err(never("the reservation was extended"));
        }
        let profile = recipient_of(state, order.buyer, id);
        let profile = profile.map_err(|_| not_now("the profile cannot be read".to_owned()))?;
        let profile = profile.ok_or_else(|| never("the buyer has no address"))?;
        let not_loaded = |_| not_now("the hall plan is not loaded".to_owned());
        let places = Places::of(state, &record).map_err(not_loaded)?;
        let words = Words {
            places: &places,
            order: &order,
            holder: order.buyer,
            for_buyer: true,
            for_house: false,
            profile: &profile,
            page: order_page(state, &order),
        };
        let t = ReminderTexts::of(profile.language);
        let seats = words.seats();
        let (subject, headline) = if order.amount().is_zero() {
            (t.free_subject, t.free_headline)
        } else {
            (t.subject, t.headline)
        };
        let opening = Opening::new(fill(subject, &[&words.dated_name()]), headline, words.reserved_until());
        let mut closing = vec![fill(t.seats, &[&seats, &words.amount(order.amount())])];
        closing.push(if order.is_by_bank_transfer() {
            t.already_sent.to_owned()
        } else {
            words.how_to_pay(words.page.is_some())
        });
        let closing = closing.into_iter().map(Block::Text).collect();
        let written = payment_notice(state, &words, opening, closing);
        written.map_err(|problem| not_now(problem.detail().to_owned()))
    }

    /// Whether the organizer has decided that the tickets come at this time.
    fn is_delivery(&self, reminder: &Reminder) -> bool {
        let backend = &*self.context.backend;
        let review = read_people(backend, |people, _| people.order_review(reminder.order));
        review.and_then(|review| review.delivery) == Some(reminder.at)
    }

    /// The mail with the tickets of an order.
    pub async fn tickets(&self, order: Option<Order>) -> Result<Message, NoMessage> {
        let order = order.filter(|order| order.phase() == OrderPhase::Paid);
        let never = || NoMessage::Never("the order has no tickets any more".to_owned());
        let (state, order) = (self.context.clone(), order.ok_or_else(never)?);
        let written = blocking::run(move || order_message(&state, &order, MailReason::Tickets));
        let stopping = || Err(NoMessage::NotNow("the node is stopping".to_owned()));
        written.await.unwrap_or_else(stopping)
    }
}

impl MailSource for ReminderMails {
    type Id = Reminder;

    const LANE: Lane = Lane::Bulk;

    fn group(&self) -> u16 {
        SYSTEM.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&Reminder) -> bool) -> DueMails<Reminder> {
        let backend = &*self.context.backend;
        let now = backend.now();
        read_people(backend, |people, freshness| {
            let queues = people.reminder_queues(now).map(|it| it.filter(is_wanted));
            DueMails {
                ids: take_turns(backend, queues).take(max).collect(),
                waiting: 0,
                applied: freshness.index,
            }
        })
    }

    fn is_due(&self, reminder: &Reminder) -> bool {
        read_people(&*self.context.backend, |people, _| people.is_reminder_waiting(reminder))
    }

    fn message(&self, reminder: Reminder) -> BoxFuture<'_, Result<Message, NoMessage>> {
        self.write(reminder).boxed()
    }

    fn name(&self, reminder: &Reminder) -> String {
        let order = text::id(reminder.order.0);
        if self.is_delivery(reminder) {
            format!("delivery.{order}")
        } else {
            // An extended reservation has a further reminder.
            format!("reminder.{order}.{}", reminder.at.0)
        }
    }

    fn record(&self, finished: Vec<(Reminder, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        let reminders: Vec<_> = finished.into_iter().map(|(reminder, _)| reminder).collect();
        async move {
            for reminder in reminders.iter().filter(|it| self.is_delivery(it)) {
                // The tickets are in the shop in any case, and one order must not hold up all reminders.
                if let Err(problem) = delayed::finish(&self.context, reminder.order).await {
                    tracing::warn!(order = %reminder.order, why = problem.detail(), "delayed tickets were not emailed to all holders");
                }
            }
            let command = PeopleCommand::FinishReminders { reminders };
            let backend = &self.context.backend;
            backend.propose_people(None, command, RECORD_DEADLINE).await.map(drop)
        }
        .boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(SYSTEM, applied)
    }
}
