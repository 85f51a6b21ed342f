//! Sessions of people who have signed in at an identity provider.

use api_types::accounts::StartedSession;
use api_types::problem::{Code, Problem};
use base::identity::Role;
use base::people::profile::Profile;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use locale::Language;
use oidc::Identity;
use people::address::Address;
use people::secrets::session_id;
use people::{NewSession, PeopleCommand, PeopleRejection, StaffRole};

use super::profile_change::adopt_language;
use super::sessions::started_session;

/// Starts a session for a person whose email address an identity provider has verified. The person gets the same
/// account, orders and limits as with an emailed sign-in code.
///
/// # Errors
/// - `FORBIDDEN` if the provider has not verified an email address, or if neither the provider nor this cluster has
///   granted `role`.
/// - `PASSKEY_REQUIRED` if passkeys protect `role` and the provider has not granted that role.
pub async fn start_provider_session(
    context: &Context,
    identity: &Identity,
    role: Option<StaffRole>,
    language: Language,
) -> Result<StartedSession, Problem> {
    let address = identity.verified_email.as_deref().and_then(Address::parse);
    let address = address.ok_or_else(|| {
        let detail = "the identity provider has not verified an e-mail address of this account";
        Problem::new(Code::FORBIDDEN, detail)
    })?;
    let profile = Profile {
        name: identity.name.clone(),
        ..Profile::new(address.to_string(), language)
    };
    let is_granted = role.is_some_and(|role| {
        let name = Role::of_staff(role).name();
        identity.roles.iter().any(|granted| granted == name)
    });
    let person = context.config.people.person_id(&address);
    if role.is_some() && !is_granted {
        // The provider has only verified the address, as a code does.
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
        if read_people(&*context.backend, |people, _| people.is_protected(person)) {
            return Err(rejections::people(
                PeopleRejection::PasskeyRequired,
                context.backend.now(),
            ));
        }
    }
    adopt_language(context, person, &profile).await?;
    let secret = context.random_bytes();
    let command = PeopleCommand::StartSession {
        person,
        profile: context.seal_profile(&profile),
        session: NewSession {
            id: session_id(&secret),
            role,
            is_granted,
        },
    };
    let receipt = context.propose_people(command).await?;
    started_session(context, receipt, None, role, secret)
}
