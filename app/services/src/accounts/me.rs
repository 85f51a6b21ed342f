//! The caller's own account: profile, data export, erasure and sign-out. The caller has a session of this cluster.

use std::sync::Arc;

use api_types::accounts::{
    CustomerRecord, EarlierProfile, GivenAddress, GivenAnswers, MeView, Membership, PersonData,
    ProfileChange, SessionView, WalletTicket,
};
use api_types::problem::{Code, Problem};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::{BuyerId, OrderId, Timestamp};
use people::{InvoiceAddress, PeopleCommand, Person, StaffRole};

use super::Profile;
use crate::Context;
use crate::auth::rights::role_name;
use crate::auth::{Caller, Role};
use crate::office::corrected_addresses;
use crate::replicas::CURRENT_MS_MAX;

const NAME_CHARS_MAX: usize = 200;

/// The caller's profile.
pub async fn show(context: &Context, caller: Caller) -> Result<MeView, Problem> {
    let person = context.current_person(caller.person).await?;
    context.me_view(caller.person, &person)
}

/// Changes the caller's profile.
pub async fn change(
    context: &Context,
    caller: Caller,
    change: ProfileChange,
) -> Result<MeView, Problem> {
    let now = context.backend.now();
    let changed = context.change_profile(caller.person, |profile| apply(&change, now, profile));
    let changed = changed.await?;
    context.me_view(caller.person, &changed)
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

/// Everything that is stored about the caller, except what box offices have written about their orders.
pub async fn data(context: &Context, caller: Caller) -> Result<PersonData, Problem> {
    caller.require_all_events()?;
    let person = context.current_person(caller.person).await?;
    let (sessions, mails_waiting, answers, addresses, houses, wallet_tickets) =
        read_people(&*context.backend, |people, _| {
            let sessions = people
                .sessions_of(caller.person)
                .map(|(_, session)| SessionView {
                    started_at: text::time(session.started_at),
                    until: text::time(session.until),
                    role: session
                        .role
                        .map_or(Role::Buyer, Role::of_staff)
                        .name()
                        .into(),
                });
            let mails = people.mails_to(caller.person);
            let answers = people.answers_of(caller.person);
            let answers: Vec<(OrderId, Bytes)> = answers
                .map(|(order, answers)| (order, answers.content.clone()))
                .collect();
            let addresses = people.invoice_addresses_of(caller.person);
            let addresses: Vec<(OrderId, InvoiceAddress)> = addresses
                .map(|(order, address)| (order, address.clone()))
                .collect();
            let houses = people.houses_of(caller.person);
            let houses = houses.map(|(house, role)| Membership {
                house_id: text::id(house.0),
                role: role_name(role).into(),
            });
            let houses = houses.collect();
            let passes = people.wallet_passes_of(caller.person);
            let passes = passes.map(|(ticket, until)| WalletTicket {
                ticket_id: text::id(ticket.0),
                until: text::time(until),
            });
            (
                sessions.collect(),
                mails.count(),
                answers,
                addresses,
                houses,
                passes.collect(),
            )
        });
    let answers = answers.into_iter().map(|(order, sealed)| {
        let answers = context.open_answers(&sealed)?;
        Ok(GivenAnswers {
            order_id: text::id(order.0),
            order: answers.of_order(),
            tickets: answers.tickets(),
        })
    });
    let mut invoice_addresses = Vec::new();
    for (order, known) in addresses {
        let recipients = context.open_recipients(&known.content)?;
        invoice_addresses.extend(recipients.into_addresses().map(|address| GivenAddress {
            order_id: text::id(order.0),
            address,
            until: text::time(known.until),
        }));
    }
    let records: Vec<(OrderId, Bytes)> = read_people(&*context.backend, |people, _| {
        let records = people.customers_of(caller.person);
        records
            .map(|(order, sealed)| (order, sealed.clone()))
            .collect()
    });
    let records = records.into_iter().map(|(order, sealed)| {
        let profile = context.open_profile(&sealed)?;
        Ok(CustomerRecord {
            order_id: text::id(order.0),
            name: profile.name,
            email: profile.email,
        })
    });
    let mut customer_records = records.collect::<Result<Vec<_>, Problem>>()?;
    let corrected = corrected_addresses::all(context).await?;
    let corrected = corrected.iter().filter(|it| it.owner == caller.person);
    customer_records.extend(corrected.map(|address| CustomerRecord {
        order_id: text::id(address.order.0),
        name: None,
        email: address.email().to_owned(),
    }));
    let earlier = context.open_profile(&person.profile)?.earlier;
    let earlier = earlier.iter().map(|(until, stated)| EarlierProfile {
        name: stated.name.clone(),
        locale: stated.language.code().to_owned(),
        until: text::time(until),
    });
    Ok(PersonData {
        earlier_profiles: earlier.collect(),
        customer_records,
        profile: context.me_view(caller.person, &person)?,
        sessions,
        houses,
        mails_waiting,
        answers: answers.collect::<Result<_, Problem>>()?,
        invoice_addresses,
        standby: context.standby_of(caller.person)?,
        wallet_tickets,
    })
}

/// Erases the caller's personal data and ends all of their sessions.
pub async fn erase(context: &Context, caller: Caller) -> Result<(), Problem> {
    caller.require_all_events()?;
    context.require_passkey_if_protected(&caller).await?;
    let person = caller.person;
    // First, because the erasure ends the session with which a failed request is repeated.
    corrected_addresses::erase_of(context, person).await?;
    context
        .propose_people(PeopleCommand::Erase { person })
        .await?;
    Ok(())
}

/// Ends the session to which the caller's token belongs.
pub async fn sign_out(context: &Context, caller: Caller) -> Result<(), Problem> {
    if let Some(session) = caller.session {
        context
            .propose_people(PeopleCommand::EndSession { session })
            .await?;
    }
    Ok(())
}

/// Ends all sessions of the caller.
pub async fn sign_out_everywhere(context: &Context, caller: Caller) -> Result<(), Problem> {
    let person = caller.person;
    context
        .propose_people(PeopleCommand::EndSessions { person })
        .await?;
    Ok(())
}

impl Context {
    /// A person of the local replica, which is brought up to date if it may lack them.
    pub(super) async fn current_person(&self, person: BuyerId) -> Result<Arc<Person>, Problem> {
        let read = || {
            read_people(&*self.backend, |people, freshness| {
                let is_current = freshness.age_ms <= CURRENT_MS_MAX;
                (people.person(person).cloned(), is_current)
            })
        };
        if let (Some(person), true) = read() {
            return Ok(person);
        }
        self.backend
            .catch_up(SYSTEM, self.config.limits.deadline)
            .await?;
        // The stated age is a bound and can still be high: after a start, until the leader has answered.
        let (caught_up, _) = read();
        caught_up.ok_or_else(|| {
            let detail = "this person has not signed in here, or was erased";
            Problem::new(Code::PERSON_UNKNOWN, detail)
        })
    }

    fn me_view(&self, id: BuyerId, person: &Person) -> Result<MeView, Problem> {
        let profile: Profile = self.open_profile(&person.profile)?;
        let is_member = read_people(&*self.backend, |people, _| {
            people.houses_of(id).next().is_some()
        });
        let roles = match is_member {
            true => person.roles.with(StaffRole::Organizer),
            false => person.roles,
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
                .map(|passkey| self.passkey_view(passkey))
                .collect(),
        })
    }
}
