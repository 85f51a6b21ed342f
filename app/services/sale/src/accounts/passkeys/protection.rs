//! Rules that prevent a session from an emailed sign-in code from bypassing passkeys.
//!
//! Anyone with access to a person's mailbox can start a buyer's session. Such a session must not be able to replace the
//! person's passkeys or erase the account, and thereby gain the person's staff role or access to their house.

use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::{Caller, Role};
use catalogue::backend::{SYSTEM, read_people};
use people::{PeopleCommand, Session, SessionId};

/// Checks that the caller has signed in with a passkey, if the caller has a role that is protected by passkeys. Call
/// this before adding or removing the caller's passkeys, so that access to the caller's mailbox is not enough to
/// replace them.
///
/// # Errors
/// `PASSKEY_REQUIRED` if the caller has a protected role and has not signed in with a passkey.
pub async fn require_passkey_if_protected(context: &Context, caller: &Caller) -> Result<(), Problem> {
    // The passkey or the role may have been added through another node a moment ago.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let now = context.backend.now();
    let is_allowed = read_people(&*context.backend, |people, _| {
        let is_proven = match caller.session {
            Some(id) => people.session(id, now).is_some_and(|session| session.has_passkey),
            // An identity provider has granted the role.
            None => caller.role != Role::Buyer,
        };
        is_proven || !people.is_protected(caller.person)
    });
    is_allowed.then_some(()).ok_or_else(|| {
        let detail = "sign in with a passkey first; an operator can remove lost ones (`usher staff remove`)";
        Problem::new(Code::PASSKEY_REQUIRED, detail)
    })
}

/// Checks that the caller may add or remove a passkey. The token of an ended session is still valid for some minutes,
/// and must not get a new session through a new passkey.
///
/// # Errors
/// `SESSION_OVER`, or as [`require_passkey_if_protected`].
pub(super) async fn check_change(context: &Context, caller: &Caller) -> Result<(), Problem> {
    require_passkey_if_protected(context, caller).await?;
    let now = context.backend.now();
    let is_over = |id| read_people(&*context.backend, |it, _| it.session(id, now).is_none());
    if caller.session.is_some_and(is_over) {
        Err(Problem::new(Code::SESSION_OVER, "sign in again"))
    } else {
        Ok(())
    }
}

/// Ends the caller's other sessions that a change of passkeys has outdated.
pub(super) async fn end_other_sessions(
    context: &Context,
    caller: &Caller,
    is_outdated: impl Fn(&Session) -> bool,
) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let outdated: Vec<SessionId> = read_people(&*context.backend, |people, _| {
        let all = people.sessions_of(caller.person);
        let others = all.filter(|(id, it)| Some(*id) != caller.session && is_outdated(it));
        others.map(|(id, _)| id).collect()
    });
    for session in outdated {
        let command = PeopleCommand::EndSession { session };
        context.propose_people(command).await?;
    }
    Ok(())
}
