//! The house towards whose share a request, a stored record or a queued job counts.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use catalogue::AuditEntry;
use catalogue::backend::{BackendError, read_catalogue, take_turns};
use ledger::{BuyerId, EventId, OrderId};
use people::{HouseId, PeopleAcceptance, PeopleCommand, PeopleOutcome, PeopleRejection};

use crate::auth::ChosenHouse;
use crate::identity::{Caller, Role};
use crate::pools::{Member, Tenant};
use crate::{Context, rejections};

impl Context {
    /// The house of a live or archived event.
    pub fn house_id_of(&self, event: EventId) -> Option<HouseId> {
        Some(HouseId(self.any_event(event)?.organizer()))
    }

    /// A key of one event counts for its house, and a member for the house that they have chosen or else for their
    /// first one. Other staff count as a house each.
    pub fn tenant_of(&self, caller: &Caller, chosen: ChosenHouse) -> Tenant {
        if caller.role == Role::Buyer {
            return Tenant::of_buyer(caller.person);
        }
        let of_member = || {
            let rights = self.rights(caller);
            let houses = || rights.houses().iter().map(|(house, _)| *house);
            let house = houses().find(|house| chosen.0 == Some(*house));
            house.or_else(|| houses().next())
        };
        let house = caller.event.map_or_else(of_member, |it| self.house_id_of(it));
        let house = Some(house.unwrap_or(HouseId(caller.person.0)));
        let member = Member::Person(caller.person);
        Tenant { house, member }
    }

    /// Groups what belongs to events by their houses.
    pub fn by_house<T>(&self, items: impl IntoIterator<Item = (EventId, T)>) -> Vec<Vec<T>> {
        let mut by_house: BTreeMap<_, Vec<T>> = BTreeMap::new();
        for (event, item) in items {
            by_house.entry(self.house_id_of(event)).or_default().push(item);
        }
        by_house.into_values().collect()
    }

    /// The items of queues, one of each event, with the houses taking turns.
    pub fn in_turns_by_house<Queue: Iterator>(
        &self,
        queues: impl IntoIterator<Item = (EventId, Queue)>,
    ) -> impl Iterator<Item = Queue::Item> {
        let queues = self.by_house(queues).into_iter();
        take_turns(&*self.backend, queues.map(|it| it.into_iter().flatten()))
    }

    /// Whether no other house has an event. Such a house is not held to its share of stored data.
    pub fn is_only_house(&self, house: HouseId) -> bool {
        read_catalogue(&*self.live().backend, |catalogue| {
            catalogue.events().all(|event| event.organizer == house.0)
        })
    }

    /// Proposes a command to the people's store whose records count towards the shares of `house`.
    pub async fn propose_for(
        &self,
        house: Option<HouseId>,
        entry: Option<AuditEntry>,
        command: PeopleCommand,
    ) -> Result<PeopleOutcome, BackendError> {
        let (backend, deadline) = (&self.backend, self.config.limits.deadline);
        if let Some(house) = house {
            let command = Box::new(command.clone());
            let counted = PeopleCommand::ForHouse { house, command };
            let committed = backend.propose_people(entry.clone(), counted, deadline);
            match committed.await?.outcome {
                Err(PeopleRejection::Full | PeopleRejection::StandbyMax) if self.is_only_house(house) => {}
                outcome => return Ok(outcome),
            }
        }
        let committed = backend.propose_people(entry, command, deadline);
        Ok(committed.await?.outcome)
    }

    /// As [`Self::propose_for`], for the house of an event. A rejection becomes a problem.
    pub async fn store_for(
        &self,
        event: EventId,
        entry: Option<AuditEntry>,
        command: PeopleCommand,
    ) -> Result<PeopleAcceptance, Problem> {
        let outcome = Box::pin(self.propose_for(self.house_id_of(event), entry, command)).await?;
        outcome.map_err(|why| rejections::people(why, self.backend.now()))
    }

    /// Frees the house's shares of what was stored for orders of `person` that can never be paid. A failure only leaves
    /// the records where they are, so it does not fail the request.
    pub async fn forget_orders(&self, person: BuyerId, orders: Vec<OrderId>) {
        if orders.is_empty() {
            return;
        }
        let command = PeopleCommand::ForgetOrders { person, orders };
        if let Err(problem) = self.propose_people(command).await {
            let error = problem.code().error;
            tracing::warn!(error, "the records of an ended reservation stay");
        }
    }
}
