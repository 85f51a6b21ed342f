//! The right that a caller needs before a large request body is read. The service checks again, with what the body
//! names.

use api_types::problem::Problem;
use base::Context;
use base::auth::{ChosenHouse, Task};
use base::events::parse_event_id;
use base::identity::{Caller, Role};
use people::HouseId;

#[derive(Clone, Copy, Debug)]
pub enum BodyRight {
    /// For the chosen house as a whole.
    House(Task),
    /// In the chosen house, at whichever events.
    Member(Task),
    /// All of these at the event in the path.
    Event(&'static [Task]),
    /// At any event, because only the body or a stored record names it. Buyers pass: their routes are about their own
    /// orders.
    AnyEvent(Task),
}

impl BodyRight {
    /// # Errors
    /// `FORBIDDEN`, `ROLE_MISSING`, `HOUSE_UNKNOWN` or `EVENT_UNKNOWN`, as from the service.
    pub async fn require(
        self,
        context: &Context,
        caller: Caller,
        chosen: ChosenHouse,
        event_id: &str,
    ) -> Result<(), Problem> {
        let (event, tasks) = match (self, caller.event) {
            (Self::House(task), _) => return context.rights(&caller).house(chosen, task).map(drop),
            (Self::Member(task), _) => {
                let rights = context.rights(&caller);
                return rights.house_of_member(chosen, task).map(drop);
            }
            (Self::AnyEvent(task), None) => return require_anywhere(context, &caller, task),
            (Self::AnyEvent(task), Some(only)) => (only, vec![task]),
            (Self::Event(tasks), _) => (parse_event_id(event_id)?, tasks.to_vec()),
        };
        let house = HouseId(context.acknowledged_event(event).await?.organizer());
        let rights = context.rights(&caller);
        if tasks.iter().all(|task| rights.may_at(*task, event, house)) {
            Ok(())
        } else {
            Err(rights.refusal(house))
        }
    }
}

fn require_anywhere(context: &Context, caller: &Caller, task: Task) -> Result<(), Problem> {
    let rights = context.rights(caller);
    let first = rights.houses().first().map(|(house, _)| *house);
    if caller.role == Role::Buyer || rights.has_anywhere(task) {
        Ok(())
    } else {
        Err(rights.refusal(first.unwrap_or(HouseId(caller.person.0))))
    }
}
