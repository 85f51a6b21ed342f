//! Supplies the mail worker with the emails that are due about a shard's orders. The shard's replicated state records
//! which emails are due.
//!
//! If a buyer has transferred tickets, the new holders get emails too (see the module `holders`). The holders' emails
//! are queued before the buyer's email is recorded as finished, so that a crash cannot lose them.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use api_types::problem::Problem;
use base::halls::Places;
use base::{Context, blocking};
use catalogue::backend::{BackendError, SYSTEM, take_turns};
use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::command::Command;
use ledger::mail::{MailNumber, MailReason, MailResult, OrderMail};
use ledger::orders::Order;
use ledger::{BuyerId, EventId, Ledger, OrderId, ShardId};
use mail::{DueMails, Lane, MailSource, Message, NoMessage};
use people::{PeopleCommand, PeopleRejection};

use super::outbox::TICKETS_MS;
use super::{holders, order_mail};
use crate::orders::misdirected::misdirected_tickets;
use crate::orders::recipient::{is_walk_in, recipient_of};
use crate::tickets::words::{Words, order_page};

/// The emails that are due about the orders of one shard, as a source for the mail worker.
pub struct OrderMails {
    context: Context,
    shard: ShardId,
    /// Remembers which holders of transferred tickets already have an email in the outbox, so that they get no
    /// duplicate when the corresponding email to the order's buyer is retried.
    told: Mutex<BTreeSet<(MailId, BuyerId)>>,
}

/// Identifies one email about an order. A later email can supersede it while it waits or is being sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MailId {
    order: OrderId,
    reason: MailReason,
    number: MailNumber,
    /// How many changes of the event had been announced to buyers at the time when this email became due.
    notice: u32,
}

impl MailId {
    /// The id of the email that is due about an order; `None` if none is due.
    pub fn due(ledger: &Ledger, order: &Order) -> Option<Self> {
        let OrderMail::Due(reason) = order.mail else {
            return None;
        };
        let event = ledger.event(order.event);
        Some(Self {
            order: order.id,
            reason,
            number: order.mail_number,
            notice: event.map_or(0, |event| event.plan.rules.notice),
        })
    }
}

/// Converts an error into `NoMessage::NotNow`, so that the email stays due and is retried.
pub(super) fn not_now(problem: Problem) -> NoMessage {
    NoMessage::NotNow(problem.detail().to_owned())
}

/// Writes the email that an order's buyer gets for `reason`.
///
/// The errors `NoMessage::Never` and `NoMessage::NotWanted` mean that the email should be dropped. Before dropping it,
/// the caller must make sure that the local replica of the people's store is up to date, because a stale replica may
/// lack the buyer's email address.
pub fn message(context: &Context, order: &Order, reason: MailReason) -> Result<Message, NoMessage> {
    // The order can be paid between the decision to send this email and the read of the order.
    if is_walk_in(context, order) || reason == MailReason::BankTransfer && order.is_sold() {
        return Err(NoMessage::NotWanted);
    }
    with_words(context, order, order.buyer, |words| {
        // A file that this release cannot write may be possible for the next one.
        order_mail::message(context, words, reason).map_err(not_now)
    })?
}

/// Gathers the data for an email to `holder` about an order, such as the event and the recipient's profile. Passes that
/// data to the callback `write` as [`Words`], and returns the callback's result.
pub(super) fn with_words<T>(
    context: &Context,
    order: &Order,
    holder: BuyerId,
    write: impl FnOnce(&Words<'_>) -> T,
) -> Result<T, NoMessage> {
    let never = |why: &str| NoMessage::Never(why.to_owned());
    let recipient = recipient_of(context, holder, order.id);
    // Decryption fails if this node has another `secret` than the other nodes.
    let profile = recipient.map_err(|_| NoMessage::NotNow("the profile cannot be read".to_owned()))?;
    let profile = profile.ok_or_else(|| never("the recipient has no address"))?;
    let record = context.event(order.event).map_err(|_| never("the event was deleted"))?;
    let not_loaded = |_| NoMessage::NotNow("the hall plan is not loaded".to_owned());
    let for_buyer = holder == order.buyer;
    let words = Words {
        places: &Places::of(context, &record).map_err(not_loaded)?,
        order,
        holder: if for_buyer {
            holders::customer_of(context, order).map_err(not_now)?
        } else {
            holder
        },
        for_buyer,
        for_house: false,
        profile: &profile,
        page: order_page(context, order),
    };
    Ok(write(&words))
}

impl OrderMails {
    pub fn new(context: Context, shard: ShardId) -> Self {
        Self {
            context,
            shard,
            told: Mutex::default(),
        }
    }

    /// The id of the email that has to be sent about an order; `None` if none is due.
    ///
    /// # Errors
    /// The shard cannot be read.
    pub fn due_about(&self, order: OrderId) -> Result<Option<MailId>, Problem> {
        let due = |ledger: &Ledger, _| MailId::due(ledger, ledger.order(order)?);
        self.context.read(self.shard, due)
    }

    fn due_in_turns(&self, max: usize, is_wanted: &dyn Fn(&MailId) -> bool) -> Result<DueMails<MailId>, Problem> {
        let context = &self.context;
        let (events, waiting, applied) = context.read(self.shard, |ledger, freshness| {
            // The worker also asks while it is busy, after every entry.
            let events = ledger.events_with_mails_due().take_while(|_| max > 0);
            (Vec::from_iter(events), ledger.mails_due_count(), freshness.index)
        })?;
        let known_notice = |event| Some(context.backend.event(event)?.plan.rules.notice);
        let houses = context.by_house(events.into_iter().map(|it| (it, (it, known_notice(it)))));
        let ids = context.read(self.shard, |ledger, _| {
            // The shard can learn of a change before this node's catalogue has the new date.
            let is_known = |(event, known): &&(EventId, Option<u32>)| {
                let notice = ledger.event(*event).map(|event| event.plan.rules.notice);
                notice.zip(*known).is_none_or(|(notice, known)| known >= notice)
            };
            let queues = houses.iter().map(|events| {
                // Repeated requests to resend an email must not delay the first emails of other buyers.
                let due = [false, true].into_iter().flat_map(move |is_repeated| {
                    let events = events.iter().filter(is_known);
                    let orders = events.flat_map(|(event, _)| ledger.mails_due_of(*event));
                    let ids = orders.filter_map(|(order, _)| MailId::due(ledger, order));
                    ids.filter(move |id| (id.reason == MailReason::Again) == is_repeated)
                });
                due.filter(is_wanted)
            });
            take_turns(&*context.backend, queues).take(max).collect()
        })?;
        Ok(DueMails { ids, waiting, applied })
    }

    /// Writes up to `max` emails that are due in this shard. Each email to a buyer is followed by the emails to the
    /// other holders of that order's tickets.
    fn due_with_holders(&self, max: usize) -> Result<Vec<Message>, Problem> {
        let context = &self.context;
        let due: Vec<_> = context.read(self.shard, |ledger, _| {
            let due = ledger.mails_due().take(max);
            due.map(|(order, reason)| (order.clone(), reason)).collect()
        })?;
        let mut messages = Vec::new();
        for (order, reason) in due {
            let others = holders::concerned(context, &order, reason)?.into_iter();
            let others = others.map(|(holder, news)| news.message(context, &order, holder, reason));
            let all = std::iter::once(message(context, &order, reason)).chain(others);
            messages.extend(all.filter_map(Result::ok));
        }
        messages.truncate(max);
        Ok(messages)
    }

    fn order(&self, id: OrderId) -> Result<Option<Order>, Problem> {
        self.context.read(self.shard, |ledger, _| ledger.order(id).cloned())
    }

    /// Puts the mails to the other holders of an order's tickets into the outbox.
    async fn tell_holders(&self, id: MailId) -> Result<(), BackendError> {
        if !self.context.config.shop.sends_mail {
            return Ok(());
        }
        let later = |_| BackendError::NoLeader { shard: self.shard };
        let Some(order) = self.order(id.order).map_err(later)? else {
            return Ok(());
        };
        let concerned = holders::concerned(&self.context, &order, id.reason);
        for (person, news) in concerned.map_err(later)? {
            let is_told = |told: &mut BTreeSet<_>| told.contains(&(id, person));
            if self.with_told(is_told) {
                continue;
            }
            let mail = match news.seal(&self.context, &order, person, id.reason) {
                Ok(mail) => mail,
                Err(NoMessage::NotWanted) => continue,
                Err(NoMessage::Never(why)) => {
                    tracing::debug!(mail = ?id, why, "a holder of tickets gets no mail");
                    continue;
                }
                Err(NoMessage::NotNow(why)) => {
                    tracing::debug!(mail = ?id, why, "the mail to a holder cannot be written yet");
                    return Err(BackendError::NoLeader { shard: self.shard });
                }
            };
            let command = PeopleCommand::SendMail {
                person,
                mail,
                until: self.context.mail_expiry(TICKETS_MS).await?,
            };
            let house = self.context.house_id_of(order.event);
            let queued = self.context.propose_for(house, None, command);
            let queued = match queued.await {
                // An oversized email to another holder must not block the buyer's email.
                Err(BackendError::TooLarge) => {
                    tracing::warn!(mail = ?id, "a holder of tickets gets no mail: it is larger than a command may be");
                    continue;
                }
                queued => queued?,
            };
            match queued {
                Ok(_) => {}
                // The outbox has room again once other emails have been sent.
                Err(PeopleRejection::Full) => {
                    return Err(BackendError::Overloaded { shard: SYSTEM });
                }
                Err(why) => {
                    tracing::warn!(mail = ?id, ?why, "a holder of tickets gets no mail");
                }
            }
            self.with_told(|told| told.insert((id, person)));
        }
        Ok(())
    }

    fn with_told<T>(&self, change: impl FnOnce(&mut BTreeSet<(MailId, BuyerId)>) -> T) -> T {
        change(&mut self.told.lock().unwrap_or_else(PoisonError::into_inner))
    }

    pub async fn write(&self, id: MailId) -> Result<Message, NoMessage> {
        let MailId { order, reason, .. } = id;
        let (state, shard) = (self.context.clone(), self.shard);
        let written = blocking::run(move || {
            let found = state
                .read(shard, |ledger, _| ledger.order(order).cloned())
                .map_err(not_now)?;
            let gone = || NoMessage::Never("the order is gone".to_owned());
            let order = found.ok_or_else(gone)?;
            if !misdirected_tickets(&state, &order).map_err(not_now)?.is_empty() {
                return Err(NoMessage::NotNow("the tickets are about to get new codes".to_owned()));
            }
            message(&state, &order, reason)
        });
        let stopping = || Err(NoMessage::NotNow("the node is stopping".to_owned()));
        written.await.unwrap_or_else(stopping)
    }
}

impl MailSource for OrderMails {
    type Id = MailId;

    const LANE: Lane = Lane::Tickets;

    fn group(&self) -> u16 {
        self.shard.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&MailId) -> bool) -> DueMails<MailId> {
        // No index is higher than `u64::MAX`, so after an error the worker retries only after its pause.
        self.due_in_turns(max, is_wanted).unwrap_or(DueMails {
            ids: Vec::new(),
            waiting: 0,
            applied: u64::MAX,
        })
    }

    fn is_due(&self, id: &MailId) -> bool {
        // Without a replica the worker keeps what it knows, so that it does not send a finished mail again.
        !matches!(self.due_about(id.order), Ok(due) if due != Some(*id))
    }

    fn message(&self, id: MailId) -> BoxFuture<'_, Result<Message, NoMessage>> {
        async move {
            // A clerk may have just corrected the address before resending, so a resent email always waits for the
            // replica.
            if id.reason != MailReason::Again {
                let written = self.write(id).await;
                if !matches!(written, Err(NoMessage::Never(_) | NoMessage::NotWanted)) {
                    return written;
                }
            }
            // A person who has just signed in may not have reached this replica yet.
            let deadline = self.context.config.limits.deadline;
            let caught_up = self.context.backend.catch_up(SYSTEM, deadline).await;
            caught_up.map_err(|error| NoMessage::NotNow(error.to_string()))?;
            self.write(id).await
        }
        .boxed()
    }

    /// Returns the unique part of an email's `Message-ID` header. It must be unique because email clients hide a
    /// message that repeats an earlier id.
    ///
    /// The counters in `id` can repeat after a restore from a backup. Emails about changes and refunds therefore also
    /// include a hash of their content.
    fn name(&self, id: &MailId) -> String {
        let MailId {
            order,
            reason,
            number: MailNumber(number),
            notice,
        } = id;
        let content = || {
            // Without a replica the mail cannot be written either.
            let order = self.order(*order).ok()??;
            with_words(&self.context, &order, order.buyer, |words| words.content_hash()).ok()
        };
        let named = |reason: &str| {
            let content = content().unwrap_or_default();
            format!("{reason}-{notice}-{number}-{content}")
        };
        let reason = match reason {
            MailReason::Tickets => "tickets".to_owned(),
            MailReason::Change => named("change"),
            MailReason::Refund => named("refund"),
            MailReason::RefundAndChange => named("refund-and-change"),
            MailReason::Move => named("move"),
            MailReason::RefundAndMove => named("refund-and-move"),
            MailReason::Resold => named("resold"),
            MailReason::BankTransfer => named("bank-transfer"),
            MailReason::Again => format!("again-{}", self.context.backend.now().0),
        };
        format!("{reason}.{}", text::id(order.0))
    }

    fn record(&self, finished: Vec<(MailId, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        // A mail that became due below cluster version 4 has no number that tells it from the one before it.
        let finished = finished.into_iter().filter(|(id, _)| self.is_due(id));
        let finished: Vec<(MailId, bool)> = finished.collect();
        if finished.is_empty() {
            return std::future::ready(Ok(())).boxed();
        }
        async move {
            let (mut complete, mut postponed) = (Vec::new(), Ok(()));
            for (id, is_sent) in finished {
                match self.tell_holders(id).await {
                    Ok(()) => complete.push((id, is_sent)),
                    // A house without room in the outbox does not hold up the others.
                    Err(full @ BackendError::Overloaded { .. }) => postponed = Err(full),
                    Err(error) => return Err(error),
                }
            }
            if complete.is_empty() {
                return postponed;
            }
            let result = |(id, is_sent): (MailId, bool)| MailResult {
                order: id.order,
                reason: id.reason,
                number: id.number,
                is_sent,
            };
            let results = complete.iter().copied().map(result).collect();
            let deadline = self.context.config.limits.deadline;
            let command = Command::RecordMails { results };
            let recorded = self.context.backend.propose(self.shard, command, deadline);
            recorded.await?;
            let is_recorded = |id: &MailId| complete.iter().any(|(known, _)| known == id);
            self.with_told(|told| match postponed {
                Ok(()) => told.clear(),
                Err(_) => told.retain(|(id, _)| !is_recorded(id)),
            });
            postponed
        }
        .boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(self.shard, applied)
    }

    /// Writes up to `max` of the shard's due emails for a preview, without sending them. The result includes the emails
    /// to holders of transferred tickets, although these are not in the outbox yet.
    fn preview(&self, max: usize) -> BoxFuture<'_, Vec<Message>> {
        let messages = self.due_with_holders(max).unwrap_or_else(|problem| {
            tracing::warn!(why = problem.detail(), "the mails of a shard are not shown");
            Vec::new()
        });
        std::future::ready(messages).boxed()
    }
}
