//! The background job of waiting lists: offers available seats to the next in line, and ends offers that were not
//! taken.
//!
//! An offer is an order of the box office (ADR 0052) that the person pays like any other. Its id is written down before
//! the order is opened, and the mail together with the record that its seats are held. So a new leader repeats the step
//! that was under way, and no offer is lost or made twice.

use std::collections::BTreeSet;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::{Catalogue, EventRecord};
use futures::future::BoxFuture;
use ledger::command::{CloseReason, Command, OfficeOrder, OpenOrder};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::{Acceptance, BuyerId, EventId, OrderId, Rejection, ShardId};
use people::{PeopleCommand, StandbyEnd, StandbyEntry, StandbyOffer, StandbyResult, StandbyWish};

use super::{end_mail, fitting, kept, offer_mail, terms};

/// Pause between two looks at the lists.
const PAUSE: Duration = Duration::from_secs(1);

/// Offers of one event between two looks at the others.
const OFFERS_AT_ONCE_MAX: usize = 64;

/// People in one command, with a mail of about 1 kB each.
const ENDED_AT_ONCE: usize = 256;

/// How long the email about the end of a waiting list is worth sending.
const END_MAIL_MS: u64 = 24 * 3_600_000;

/// How long after the end of the online sale kept seats are still released, for the box office.
const LATE_SALES_MS: u64 = 24 * 3_600_000;

/// Processes all lists, for the leader of the system group. Never returns.
pub fn serve_standby_lists(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let (mut watched, mut revision) = (BTreeSet::new(), None);
        loop {
            // An empty list needs work only after a change of its event.
            let present = Some(read_catalogue(&*context.backend, Catalogue::revision));
            let have_events_changed = std::mem::replace(&mut revision, present) != present;
            read_people(&*context.backend, |people, _| {
                if have_events_changed {
                    watched.extend(people.standby_lists().map(|(event, _)| event))
                } else {
                    watched.extend(people.standby_lists_in_use().map(|(event, _)| event))
                }
            });
            watched.retain(|event| needs_work(&context, *event));
            for &event in &watched {
                // The next pass retries any step that has failed.
                if let Err(problem) = process_standby_list(&context, event).await {
                    tracing::debug!(?event, ?problem, "a standby list has to wait");
                }
            }
            tokio::time::sleep(PAUSE).await;
        }
    })
}

/// Whether a list has people, keeps seats from a running sale, or has outlived its event.
fn needs_work(context: &Context, event: EventId) -> bool {
    let is_empty = read_people(&*context.backend, |people, _| {
        people.standby_list(event).map(|list| list.is_empty())
    });
    match (is_empty, context.backend.event(event)) {
        (None, _) => false,
        (Some(false), _) | (Some(true), None) => true,
        (Some(true), Some(record)) => {
            let rules = &record.plan.rules;
            let sale_end = record.details.sale_end(rules.opens_at);
            let has_ended = sale_end.is_some_and(|end| end.plus_ms(LATE_SALES_MS) <= context.backend.now());
            !rules.standby_sections.is_empty() && !rules.sale.is_over() && !has_ended
        }
    }
}

/// Ends offers, makes new ones, and deletes the list when it is no longer needed.
///
/// # Errors
/// A group has no leader, or its answer is not known. Everything can be repeated.
pub async fn process_standby_list(context: &Context, event: EventId) -> Result<(), Problem> {
    let Some(record) = context.backend.event(event) else {
        return forget(context, event).await;
    };
    let list = List {
        context,
        record: &record,
    };
    for (person, entry) in list.offered() {
        list.follow(person, &entry).await?;
    }
    let now = context.backend.now();
    let rules = read_people(&*context.backend, |people, _| {
        people.standby_list(event).map(|list| list.rules)
    });
    if rules.is_some_and(|rules| terms::has_ended(&record, rules, now)) {
        end_wait(context, &record).await?;
    }
    kept::keep_seats(context, &record).await?;
    let until = rules.and_then(|rules| terms::offer_until(&record, rules, now));
    let Some(until) = until.filter(|_| terms::is_payable(context, &record)) else {
        return Ok(());
    };
    for _ in 0..OFFERS_AT_ONCE_MAX {
        let Some((person, shard)) = list.next()? else {
            return Ok(());
        };
        if !list.may_have_more(person)? {
            let persons = vec![person];
            let left = PeopleCommand::LeaveStandby { event, persons };
            context.propose_people(left).await?;
            return Ok(());
        }
        let home = context
            .claim_home(&record.plan, Claimant::Person(person), shard)
            .await?;
        let command = PeopleCommand::OfferStandby {
            event,
            person,
            order: OrderId::new(home, context.random_id()),
            until,
        };
        context.propose_people(command).await?;
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
        if let Some(entry) = list.entry(person) {
            let result = list.follow(person, &entry).await?;
            // The ledger knows better than this replica. The next look begins with the same person.
            if result != Some(StandbyResult::Held) {
                return Ok(());
            }
        }
        // The next search needs to know which seats are gone.
        context.catch_up_event(&record.plan).await?;
    }
    Ok(())
}

/// The event was deleted or archived, so none of its offers is open. No email is sent.
async fn forget(context: &Context, event: EventId) -> Result<(), Problem> {
    send_home(context, event).await?;
    let offered: Vec<(BuyerId, OrderId)> = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(event);
        let offered = list.into_iter().flat_map(|list| list.offered());
        let orders = offered.filter_map(|(person, entry)| Some((person, entry.offer?.order)));
        orders.collect()
    });
    for (person, order) in offered {
        let over = PeopleCommand::RecordStandby {
            event,
            person,
            order,
            result: StandbyResult::Over,
            mail: Bytes::new(),
        };
        context.propose_people(over).await?;
    }
    let rules = None;
    let forgotten = PeopleCommand::SetStandby {
        event,
        rules,
        expected: None,
    };
    context.propose_people(forgotten).await.map(drop)
}

/// People who wait and have no offer.
fn waiting(context: &Context, event: EventId) -> Vec<BuyerId> {
    read_people(&*context.backend, |people, _| {
        let entries = people.standby_list(event).map(|list| list.entries());
        let entries = entries.into_iter().flatten();
        let waiting = entries.filter(|(_, entry)| entry.offer.is_none());
        waiting.map(|(person, _)| person).collect()
    })
}

/// Removes and notifies all people who can no longer get an offer. A person with an offer stays until its order has
/// ended.
async fn end_wait(context: &Context, record: &EventRecord) -> Result<(), Problem> {
    let event = record.plan.event;
    for persons in waiting(context, event).chunks(ENDED_AT_ONCE) {
        let until = context.mail_expiry(END_MAIL_MS).await?;
        let ended = persons.iter().map(|person| StandbyEnd {
            person: *person,
            mail: end_mail::sealed(context, record, *person),
        });
        let command = PeopleCommand::EndStandby {
            event,
            ended: ended.collect(),
            until,
        };
        context.store_for(event, None, command).await?;
    }
    Ok(())
}

/// Clears the waiting list of an event that was deleted or archived.
async fn send_home(context: &Context, event: EventId) -> Result<(), Problem> {
    let persons = waiting(context, event);
    if persons.is_empty() {
        return Ok(());
    }
    let command = PeopleCommand::LeaveStandby { event, persons };
    context.propose_people(command).await.map(drop)
}

/// The waiting list of an event.
struct List<'a> {
    context: &'a Context,
    record: &'a EventRecord,
}

/// An order as far as an offer depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfferOrder {
    Nothing,
    /// The ledger had no such seats when the order was to be opened.
    Refused,
    Order {
        phase: OrderPhase,
        /// Whether its seats are as the person wants them.
        is_fitting: bool,
    },
}

impl List<'_> {
    fn offered(&self) -> Vec<(BuyerId, StandbyEntry)> {
        read_people(&*self.context.backend, |people, _| {
            let list = people.standby_list(self.record.plan.event);
            let offered = list.into_iter().flat_map(|list| list.offered());
            offered.map(|(person, entry)| (person, entry.clone())).collect()
        })
    }

    fn entry(&self, person: BuyerId) -> Option<StandbyEntry> {
        read_people(&*self.context.backend, |people, _| {
            let list = people.standby_list(self.record.plan.event)?;
            list.entry(person).cloned()
        })
    }

    /// The next in line for whom there are seats, and the shard of these.
    fn next(&self) -> Result<Option<(BuyerId, ShardId)>, Problem> {
        let event = self.record.plan.event;
        let line: Vec<(BuyerId, StandbyWish)> = read_people(&*self.context.backend, |people, _| {
            let list = people.standby_list(event);
            let line = list.map(|list| list.next_in_line()).into_iter().flatten();
            line.map(|(person, wish)| (person, wish.clone())).collect()
        });
        let free = fitting::available(self.context, self.record)?;
        for (person, wish) in line.iter().take_while(|_| !free.is_empty()) {
            if let Some([first, ..]) = fitting::legs(self.context, self.record, &free, wish)?.as_deref() {
                return Ok(Some((*person, first.shard)));
            }
        }
        Ok(None)
    }

    /// Whether the requested tickets are within the limit per person. The person may have bought others since joining.
    fn may_have_more(&self, person: BuyerId) -> Result<bool, Problem> {
        let count = self.entry(person).map_or(0, |entry| entry.wish.count);
        let plan = &self.record.plan;
        let has = self.context.tickets_of(plan, person)?;
        Ok(has.saturating_add(count.into()) <= plan.rules.buyer_seats_max.into())
    }

    /// Does the next step of an offer, if there is one. Returns what was recorded.
    async fn follow(&self, person: BuyerId, entry: &StandbyEntry) -> Result<Option<StandbyResult>, Problem> {
        let Some(offer) = entry.offer else {
            return Ok(None);
        };
        let step = |found| next_step(found, offer, entry.is_leaving);
        let mut found = self.find(offer.order, &entry.wish).await?;
        if step(found) == Step::Open {
            found = self.open(person, &entry.wish, offer).await?;
        }
        let result = match step(found) {
            // The next pass finds the orders that were opened.
            Step::Wait | Step::Open => return Ok(None),
            Step::Close(why) => {
                self.close(person, offer.order, why).await?;
                return Ok(None);
            }
            Step::Record(result) => result,
        };
        let mail = match result {
            StandbyResult::Held => offer_mail::sealed(self.context, self.record, person, entry)?,
            _ => Bytes::new(),
        };
        let command = PeopleCommand::RecordStandby {
            event: self.record.plan.event,
            person,
            order: offer.order,
            result,
            mail,
        };
        self.context.store_for(self.record.plan.event, None, command).await?;
        Ok(Some(result))
    }

    /// An order that the local replica does not have may be too new for it.
    async fn find(&self, order: OrderId, wish: &StandbyWish) -> Result<OfferOrder, Problem> {
        let look = || {
            self.context.read(order.home(), |ledger, _| {
                if let Some(order) = ledger.order(order) {
                    return OfferOrder::Order {
                        phase: order.phase(),
                        is_fitting: !wish.is_together || self.is_beside(order),
                    };
                }
                ledger
                    .closed_order(order)
                    .map_or(OfferOrder::Nothing, |closed| OfferOrder::Order {
                        phase: OrderPhase::Closed(closed.why),
                        is_fitting: true,
                    })
            })
        };
        let found = look()?;
        if found != OfferOrder::Nothing {
            return Ok(found);
        }
        let deadline = self.context.config.limits.deadline;
        self.context.backend.catch_up(order.home(), deadline).await?;
        look()
    }

    /// Opens the order of an offer. If another leader has done so, with other seats or not, its order is found.
    async fn open(&self, buyer: BuyerId, wish: &StandbyWish, offer: StandbyOffer) -> Result<OfferOrder, Problem> {
        let (record, shard) = (self.record, offer.order.home());
        let free = fitting::available(self.context, record)?;
        let legs = fitting::legs(self.context, record, &free, wish)?;
        let open = OpenOrder {
            order: offer.order,
            event: record.plan.event,
            buyer,
            pass: None,
            // The ledger has to refuse the order in any case, or the request of an earlier leader could still open it.
            legs: legs.unwrap_or_else(|| fitting::any_legs(self.context, record, wish)),
            instead_of: None,
            voucher: None,
            office: Some(OfficeOrder::until(offer.until)),
            source: ledger::SourceId::NONE,
        };
        let command = Command::OpenOrder(Box::new(open));
        let deadline = self.context.config.limits.deadline;
        let opened = self.context.backend.propose(shard, command, deadline).await?;
        match opened.outcome {
            Ok(Acceptance::OrderHeld { .. })
            | Err(Rejection::OrderExistsWithDifferentContent | Rejection::OrderClosed { .. }) => {
                self.find(offer.order, wish).await
            }
            refused => {
                tracing::debug!(?refused, "no seats for an offer");
                Ok(OfferOrder::Refused)
            }
        }
    }

    fn is_beside(&self, order: &Order) -> bool {
        let held = (0..).zip(order.legs.iter()).filter_map(|(no, leg)| leg.held(no));
        fitting::is_one_block(self.record, held.map(|leg| (leg.section, leg.seats)))
    }

    /// Gives the seats back. An order that is being paid stays.
    async fn close(&self, buyer: BuyerId, order: OrderId, why: CloseReason) -> Result<(), Problem> {
        let command = Command::CloseOrder { order, buyer, why };
        let deadline = self.context.config.limits.deadline;
        let closed = self.context.backend.propose(order.home(), command, deadline);
        let outcome = closed.await?.outcome;
        tracing::debug!(?outcome, "the seats of an offer are given back");
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Wait,
    /// The order has to be opened, even if the person has left the list: this ensures that no earlier request can open
    /// it later.
    Open,
    Close(CloseReason),
    Record(StandbyResult),
}

pub fn next_step(found: OfferOrder, offer: StandbyOffer, is_leaving: bool) -> Step {
    let (phase, is_fitting) = match found {
        OfferOrder::Nothing if !offer.is_announced => return Step::Open,
        // Closed orders are forgotten after some time.
        OfferOrder::Nothing => return Step::Record(StandbyResult::Over),
        OfferOrder::Refused => return Step::Record(StandbyResult::Refused),
        OfferOrder::Order { phase, is_fitting } => (phase, is_fitting),
    };
    match phase {
        // The box office has taken a seat between them.
        OrderPhase::Held if !offer.is_announced && !is_fitting => Step::Close(CloseReason::Refused),
        OrderPhase::Held if !offer.is_announced => Step::Record(StandbyResult::Held),
        OrderPhase::Held if is_leaving => Step::Close(CloseReason::Cancelled),
        OrderPhase::Paid | OrderPhase::Refunding | OrderPhase::Refunded => Step::Record(StandbyResult::Bought),
        OrderPhase::Closed(CloseReason::Cancelled) => Step::Record(StandbyResult::Over),
        // The offer expired before the person was notified.
        OrderPhase::Closed(_) if !offer.is_announced => Step::Record(StandbyResult::Refused),
        OrderPhase::Closed(_) => Step::Record(StandbyResult::Over),
        _ => Step::Wait,
    }
}
