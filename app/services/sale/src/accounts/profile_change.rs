//! Changes of a person's stored profile. When the name or the language changes, the old value is kept, so that receipts
//! and other documents that were already issued stay the same (ADR 0055).

use api_types::problem::{Code, Problem};
use base::Context;
use base::people::profile::Profile;
use catalogue::backend::{SYSTEM, read_people};
use ledger::BuyerId;
use people::limits::CHANGED_PROFILE_BYTES_MAX;
use people::{AccountKind, PeopleCommand, Person};

/// Applies the callback `change` to a person's profile, and returns the updated account. The callback may be called
/// twice.
///
/// Replacing the name or the language waits for the end of the current second, so that documents that were already
/// issued in this second keep the old values.
///
/// # Errors
/// The error of `change`; `PERSON_UNKNOWN`; `TRANSITION_ILLEGAL` if the profile's history of names and languages is
/// full.
pub(crate) async fn change_profile(
    context: &Context,
    id: BuyerId,
    change: impl Fn(&mut Profile) -> Result<(), Problem>,
) -> Result<Person, Problem> {
    let apply = |person: &Person| {
        let mut profile = context.open_profile(&person.profile)?;
        let before = profile.on_documents();
        change(&mut profile)?;
        let replaced = (profile.on_documents() != before).then_some(before);
        Ok::<_, Problem>((profile, replaced))
    };
    let mut person = context.current_person(id).await?;
    let (mut profile, mut replaced) = apply(&person)?;
    let mut until = context.backend.now();
    // The checkout saves a first name just before the payment, and must not wait. Documents of the same second get that
    // name.
    if replaced
        .as_ref()
        .is_some_and(|it| it.name.is_some() || it.language != profile.language)
    {
        until = context.finish_second().await;
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
        person = context.current_person(id).await?;
        (profile, replaced) = apply(&person)?;
    }
    if let Some(replaced) = replaced {
        profile.earlier.push(until, replaced);
    }
    let sealed = context.seal_profile(&profile);
    if sealed.len() > CHANGED_PROFILE_BYTES_MAX {
        let detail = "name and language were changed too often, and receipts keep each";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    let command = PeopleCommand::SetProfile {
        person: id,
        profile: sealed.clone(),
    };
    context.propose_people(command).await?;
    Ok(Person {
        profile: sealed[..].into(),
        ..person
    })
}

/// Corrects the language of an account at its owner's first sign-in. A ticket transfer creates an account for a new
/// recipient with the sender's language. This function replaces that language with the language in `own`, the profile
/// from the sign-in. It also fills in a missing name.
///
/// Call this after the email address is verified and before the session starts. Once a session has started, the
/// function changes nothing.
pub(super) async fn adopt_language(context: &Context, person: BuyerId, own: &Profile) -> Result<(), Problem> {
    let unclaimed = read_people(&*context.backend, |people, _| {
        people.activity(person).filter(|it| it.kind == AccountKind::Unclaimed)?;
        people.person(person).map(|known| known.profile.clone())
    });
    let Some(before) = unclaimed else {
        return Ok(());
    };
    let adopt = |profile: &mut Profile| -> Result<(), Problem> {
        profile.name = profile.name.take().or_else(|| own.name.clone());
        profile.language = own.language;
        Ok(())
    };
    let before = context.open_profile(&before)?;
    let mut after = before.clone();
    adopt(&mut after)?;
    if after != before {
        Box::pin(change_profile(context, person, adopt)).await?;
    }
    Ok(())
}
