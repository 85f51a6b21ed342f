//! Changes of a stored profile. Issued documents keep the name and the language that a change replaces (ADR 0123).

use api_types::problem::{Code, Problem};
use catalogue::backend::SYSTEM;
use ledger::BuyerId;
use people::limits::changed_profile_bytes_max;
use people::{PeopleCommand, Person};

use super::Profile;
use crate::Context;

impl Context {
    /// Changes a profile, and returns the person afterwards. `change` can be called twice. A change of the language or of an existing
    /// name takes up to a second.
    ///
    /// # Errors
    /// That of `change`; `PERSON_UNKNOWN`; `TRANSITION_ILLEGAL` if there is no room for a further earlier name or language.
    pub(crate) async fn change_profile(
        &self,
        id: BuyerId,
        change: impl Fn(&mut Profile) -> Result<(), Problem>,
    ) -> Result<Person, Problem> {
        let apply = |person: &Person| {
            let mut profile = self.open_profile(&person.profile)?;
            let before = profile.on_documents();
            change(&mut profile)?;
            let replaced = (profile.on_documents() != before).then_some(before);
            Ok::<_, Problem>((profile, replaced))
        };
        let mut person = self.current_person(id).await?;
        let (mut profile, mut replaced) = apply(&person)?;
        let mut until = self.backend.now();
        // The checkout saves a first name just before the payment, and must not wait. Documents of the same second get that name.
        if replaced
            .as_ref()
            .is_some_and(|it| it.name.is_some() || it.language != profile.language)
        {
            until = self.finish_second().await;
            let deadline = self.config.limits.deadline;
            self.backend.catch_up(SYSTEM, deadline).await?;
            person = self.current_person(id).await?;
            (profile, replaced) = apply(&person)?;
        }
        if let Some(replaced) = replaced {
            profile.earlier.push(until, replaced);
        }
        let sealed = self.seal_profile(&profile);
        if sealed.len() > changed_profile_bytes_max(self.backend.version()) {
            let detail = "name and language were changed too often, and receipts keep each";
            return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
        }
        let command = PeopleCommand::SetProfile {
            person: id,
            profile: sealed.clone(),
        };
        self.propose_people(command).await?;
        Ok(Person {
            profile: sealed,
            ..(*person).clone()
        })
    }
}
