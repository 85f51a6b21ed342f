//! The caller's own account: profile and sign-out.

use api_types::accounts::{MeView, ProfileChange};
use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::{Caller, Role};
use base::people::profile::Profile;
use catalogue::backend::read_people;
use catalogue::text;
use ledger::{BuyerId, Timestamp};
use people::{PeopleCommand, Person, StaffRole};

use super::passkeys::passkey_view;
use super::profile_change::change_profile;

const NAME_CHARS_MAX: usize = 200;

/// The caller's profile.
pub async fn show(context: &Context, caller: Caller) -> Result<MeView, Problem> {
    let person = context.current_person(caller.person).await?;
    view_for(context, &caller, &person)
}

/// Changes the caller's profile.
pub async fn change(context: &Context, caller: Caller, change: ProfileChange) -> Result<MeView, Problem> {
    let now = context.backend.now();
    let changed = change_profile(context, caller.person, |profile| {
        if caller.house.is_some() {
            check_at_house(&change, profile)?;
        }
        apply(&change, now, profile)
    });
    let changed = changed.await?;
    view_for(context, &caller, &changed)
}

/// Checks a profile change that is requested at a house's own domain. There, a person may only add a missing name.
/// Other changes require the operator's domain, because all houses share one profile.
fn check_at_house(change: &ProfileChange, profile: &Profile) -> Result<(), Problem> {
    let names = change.name.as_deref().zip(profile.name.as_deref());
    let field = if names.is_some_and(|(new, known)| new.trim() != known) {
        "name"
    } else if change.language.is_some() {
        "language"
    } else if change.news_consent.is_some() {
        "news_consent"
    } else {
        return Ok(());
    };
    let detail = "this can be changed only at the operator's domain";
    Err(Problem::new(Code::FORBIDDEN, detail).at(field))
}

fn apply(change: &ProfileChange, now: Timestamp, profile: &mut Profile) -> Result<(), Problem> {
    if let Some(name) = &change.name {
        let name = name.trim();
        let is_seen = name.trim().is_empty() || charts::is_visible(name);
        if name.chars().count() > NAME_CHARS_MAX || name.chars().any(char::is_control) || !is_seen {
            let detail = format!("at most {NAME_CHARS_MAX} characters in one line");
            return Err(Problem::field("name", detail));
        }
        profile.name = (!name.is_empty()).then(|| name.to_owned());
    }
    profile.language = change.language.unwrap_or(profile.language);
    match change.news_consent {
        None => {}
        Some(false) => profile.news_consent_ms = None,
        Some(true) => {
            profile.news_consent_ms.get_or_insert(now.0);
        }
    }
    Ok(())
}

/// Ends the session to which the caller's token belongs.
pub async fn sign_out(context: &Context, caller: Caller) -> Result<(), Problem> {
    if let Some(session) = caller.session {
        context.propose_people(PeopleCommand::EndSession { session }).await?;
    }
    Ok(())
}

/// Ends all sessions of the caller.
pub async fn sign_out_everywhere(context: &Context, caller: Caller) -> Result<(), Problem> {
    let person = caller.person;
    context.propose_people(PeopleCommand::EndSessions { person }).await?;
    Ok(())
}

/// The profile as the caller may see it. A session at a house's domain gets only what the checkout needs.
fn view_for(context: &Context, caller: &Caller, person: &Person) -> Result<MeView, Problem> {
    let view = me_view(context, caller.person, person)?;
    Ok(match caller.house {
        None => view,
        Some(_) => MeView {
            news_consent_at: None,
            roles: Vec::new(),
            known_since: text::time(context.backend.now()),
            passkeys: Vec::new(),
            ..view
        },
    })
}

pub fn me_view(context: &Context, id: BuyerId, person: &Person) -> Result<MeView, Problem> {
    let profile: Profile = context.open_profile(&person.profile)?;
    let is_member = read_people(&*context.backend, |people, _| people.houses_of(id).next().is_some());
    let roles = if is_member {
        person.roles.with(StaffRole::Organizer)
    } else {
        person.roles
    };
    let roles = roles.iter().map(|role| Role::of_staff(role).name());
    Ok(MeView {
        person_id: text::id(id.0),
        email: profile.email,
        name: profile.name,
        language: profile.language.compatible(),
        locale: profile.language.code().to_owned(),
        news_consent_at: profile.news_consent_ms.map(|at| text::time(Timestamp(at))),
        roles: roles.map(Into::into).collect(),
        known_since: text::time(person.created_at),
        passkeys: person
            .passkeys
            .iter()
            .map(|passkey| passkey_view(context, passkey))
            .collect(),
    })
}
