//! Changes of the people's store, and the caller's record in it.

use api_types::problem::{Code, Problem};
use catalogue::backend::{SYSTEM, read_people};
use ledger::BuyerId;
use people::{PeopleAcceptance, PeopleCommand, Person};

use crate::context::replicas::CURRENT_MS_MAX;
use crate::{Context, rejections};

impl Context {
    /// Proposes a command to the people's store. A rejection becomes a problem.
    pub async fn propose_people(&self, command: PeopleCommand) -> Result<PeopleAcceptance, Problem> {
        let deadline = self.config.limits.deadline;
        let committed = self.backend.propose_people(None, command, deadline).await?;
        let outcome = committed.outcome;
        outcome.map_err(|rejection| rejections::people(rejection, self.backend.now()))
    }

    /// A person of the local replica, which is brought up to date if it may lack them.
    pub async fn current_person(&self, person: BuyerId) -> Result<Person, Problem> {
        let read = || {
            read_people(&*self.backend, |people, freshness| {
                let is_current = freshness.age_ms <= CURRENT_MS_MAX;
                (people.person(person).cloned(), is_current)
            })
        };
        if let (Some(person), true) = read() {
            return Ok(person);
        }
        self.backend.catch_up(SYSTEM, self.config.limits.deadline).await?;
        // The stated age is a bound and can still be high: after a start, until the leader has answered.
        let (caught_up, _) = read();
        caught_up.ok_or_else(|| {
            let detail = "this person has not signed in here, or was erased";
            Problem::new(Code::PERSON_UNKNOWN, detail)
        })
    }
}
