//! The part of the feed that a reader gets: an event, a house, or everything.

use api_types::problem::Problem;
use base::Context;
use base::auth::{ChosenHouse, Task};
use base::identity::{Caller, Role};
use catalogue::feed::{Fact, FeedLine};
use ledger::EventId;
use people::HouseId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Event(EventId),
    House(HouseId),
    All,
}

impl Scope {
    /// The scope of a request. Without an event it is the event of the caller's key, or the caller's house. Operators
    /// and read-only keys get all houses unless they choose one.
    ///
    /// # Errors
    /// The event does not exist, or the caller lacks the right `orders` for it or for the house.
    pub(super) async fn of_request(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        event: Option<EventId>,
    ) -> Result<Self, Problem> {
        if let Some(event) = event.or(caller.event) {
            let house = HouseId(context.acknowledged_event(event).await?.organizer());
            let rights = context.rights(caller);
            return if rights.may_at(Task::Orders, event, house) {
                Ok(Self::Event(event))
            } else {
                Err(rights.refusal(house))
            };
        }
        match (caller.role, chosen.0) {
            (Role::Operator | Role::ReadOnly, None) => Ok(Self::All),
            _ => {
                let house = context.rights(caller).house(chosen, Task::Orders)?;
                Ok(Self::House(house))
            }
        }
    }

    /// Call it within [`read`](super::read()), which first brings the local catalogue up to date.
    pub fn contains(&self, context: &Context, line: &FeedLine) -> bool {
        match self {
            Self::Event(only) => event_of(line) == Some(*only),
            Self::House(only) => owner(context, line).is_some_and(|(_, house)| house == *only),
            Self::All => event_of(line).is_some(),
        }
    }
}

fn event_of(line: &FeedLine) -> Option<EventId> {
    match &line.fact {
        Fact::Change(change) => Some(change.event()),
        Fact::Audit(audit) => audit.event.as_ref().map(|fact| fact.event),
    }
}

/// The event or phase and the house of a fact. The changes of a deleted event belong to no house; those of an archived
/// one keep theirs.
pub(crate) fn owner(context: &Context, line: &FeedLine) -> Option<(EventId, HouseId)> {
    let event = event_of(line)?;
    let house = match &line.fact {
        Fact::Change(_) => context.any_event_or_phase(event)?.organizer(),
        Fact::Audit(audit) => audit.event.as_ref()?.organizer,
    };
    Some((event, HouseId(house)))
}
