//! Emails to a house's admins, and the notices about changes with which an intruder could divert money or data, or keep
//! access.
//!
//! A notice is queued before its change is proposed, because a caller could otherwise suppress it by closing the
//! connection. A change that then fails has caused a needless notice.

use api_types::problem::Problem;
use base::auth::rights::{is_admin, runs_shop};
use base::identity::{Caller, Role};
use base::{Context, rejections};
use catalogue::Catalogue;
use catalogue::backend::{read_catalogue, read_people};
use futures::future::BoxFuture;
use ledger::BuyerId;
use locale::Language;
use locale::format::fill;
use mail::Message;
use people::{HouseId, PeopleCommand, StaffRole};
use sale::brand::Letterhead;
use sale::email::{Block, Email};

use crate::texts::{AlarmsTexts, SecurityMailTexts};

/// How long an email is worth sending.
const MAIL_MS: u64 = 14 * 86_400_000;
/// People who are read under one lock.
const PERSONS_PER_READ: usize = 5_000;

/// A change about which all admins of the house get an email.
pub enum SensitiveChange {
    /// The new IBAN, or the new text about the bank account.
    BankAccount(String),
    /// The email address of a person who becomes an admin.
    NewAdmin(String),
    /// The email address of an admin who is removed or gets another role. They would get no further notices.
    FormerAdmin(String),
    /// The host of a new receiver.
    Webhook(String),
}

/// Queues a notice for each admin, the caller included: another person may have their session.
///
/// # Errors
/// The outbox is full, or has not confirmed an email.
pub fn announce<'a>(
    context: &'a Context,
    caller: &'a Caller,
    house: HouseId,
    change: SensitiveChange,
) -> BoxFuture<'a, Result<(), Problem>> {
    Box::pin(async move {
        if !context.config.shop.sends_mail {
            return Ok(());
        }
        let founder = match caller.role {
            Role::Organizer => (caller.person, false),
            _ => (BuyerId(house.0), true),
        };
        for person in admins(context, house, founder) {
            let write = |language| notice(context, caller, house, &change, language);
            send(context, house, person, write).await?;
        }
        Ok(())
    })
}

/// Queues a notice for each of the shop's own admins that its backups go to `place`.
///
/// # Errors
/// As in [`announce`].
pub fn announce_backup_move<'a>(
    context: &'a Context,
    caller: &'a Caller,
    place: &'a str,
) -> BoxFuture<'a, Result<(), Problem>> {
    Box::pin(async move {
        if !context.config.shop.sends_mail {
            return Ok(());
        }
        for person in shop_admins(context).await {
            let write = |language| {
                let t = SecurityMailTexts::of(language);
                let what = fill(t.backups_more, &[place]);
                Email {
                    reason: AlarmsTexts::of(language).why.to_owned(),
                    ..notice_from(context, caller, &context.config.shop.name, t.backups, &what, t)
                }
            };
            if let Some(mail) = message(context, person, write)? {
                queue(context, None, person, &mail).await?;
            }
        }
        Ok(())
    })
}

/// The operators among the staff, and the shop's own admins.
pub(crate) async fn shop_admins(context: &Context) -> Vec<BuyerId> {
    let catalogue = read_catalogue(&*context.backend, Catalogue::clone);
    let (mut admins, mut next) = (Vec::new(), Some(BuyerId(0)));
    while let Some(from) = next {
        next = read_people(&*context.backend, |people, _| {
            let mut persons = people.persons_from(from);
            for (id, person) in persons.by_ref().take(PERSONS_PER_READ) {
                let is_operator = person.roles.contains(StaffRole::Operator);
                if is_operator || runs_shop(people, &catalogue, id) {
                    admins.push(id);
                }
            }
            persons.next().map(|(id, _)| id)
        });
        tokio::task::yield_now().await;
    }
    admins
}

/// The admins of a house. One without recorded members has only its `founder`, who is given as for [`is_admin`].
pub(crate) fn admins(context: &Context, house: HouseId, founder: (BuyerId, bool)) -> Vec<BuyerId> {
    read_people(&*context.backend, |people, _| {
        let members = people.members(house).map(|(person, ..)| (person, false));
        let mut candidates: Vec<_> = members.collect();
        if candidates.is_empty() {
            candidates.push(founder);
        }
        candidates.retain(|(person, was_staff)| is_admin(people, house, *person, *was_staff));
        candidates.into_iter().map(|(person, _)| person).collect()
    })
}

/// The admins of a house to whom [`send`] can write; none if the shop sends no emails.
pub fn reachable_admins(context: &Context, house: HouseId) -> Vec<BuyerId> {
    let mut admins = admins(context, house, (BuyerId(house.0), true));
    admins.retain(|it| context.config.shop.sends_mail && sealed_profile(context, *it).is_some());
    admins
}

/// Queues an email in an admin's language. Keys and people who have never signed in have no profile, and get none.
pub async fn send(
    context: &Context,
    house: HouseId,
    person: BuyerId,
    write: impl FnOnce(Language) -> Email,
) -> Result<(), Problem> {
    match message(context, person, write)? {
        Some(mail) => queue(context, Some(house), person, &mail).await,
        None => Ok(()),
    }
}

/// An email in a person's language; `None` if they have no profile.
pub(crate) fn message(
    context: &Context,
    person: BuyerId,
    write: impl FnOnce(Language) -> Email,
) -> Result<Option<Message>, Problem> {
    let Some(sealed) = sealed_profile(context, person) else {
        return Ok(None);
    };
    let profile = context.open_profile(&sealed)?;
    let email = write(profile.language);
    let letterhead = Letterhead::new(context, None, profile.language);
    Ok(Some(letterhead.message(profile.email, &email)))
}

/// Adds an email to the outbox, within the share of `house`.
pub(crate) async fn queue(
    context: &Context,
    house: Option<HouseId>,
    person: BuyerId,
    mail: &Message,
) -> Result<(), Problem> {
    let command = PeopleCommand::SendMail {
        person,
        mail: mail.seal(&context.config.people, context.random_bytes()),
        until: context.mail_expiry(MAIL_MS).await?,
    };
    let outcome = context.propose_for(house, None, command).await?;
    let refused = |why| rejections::people(why, context.backend.now());
    outcome.map(drop).map_err(refused)
}

fn sealed_profile(context: &Context, person: BuyerId) -> Option<bytes::Bytes> {
    read_people(&*context.backend, |people, _| {
        Some(people.person(person)?.sealed_profile())
    })
}

fn notice(context: &Context, caller: &Caller, house: HouseId, change: &SensitiveChange, language: Language) -> Email {
    let t = SecurityMailTexts::of(language);
    let (headline, sentence, value) = match change {
        SensitiveChange::BankAccount(it) => (t.bank_account, t.bank_account_more, it),
        SensitiveChange::NewAdmin(it) => (t.new_admin, t.new_admin_more, it),
        SensitiveChange::FormerAdmin(it) => (t.former_admin, t.former_admin_more, it),
        SensitiveChange::Webhook(it) => (t.webhook, t.webhook_more, it),
    };
    let (seller, what) = (context.seller_of_house(house.0), fill(sentence, &[value]));
    notice_from(context, caller, &seller, headline, &what, t)
}

fn notice_from(
    context: &Context,
    caller: &Caller,
    sender: &str,
    headline: &str,
    what: &str,
    t: &SecurityMailTexts,
) -> Email {
    let by = fill(t.changed_by, &[&author(context, caller, t)]);
    Email {
        subject: format!("{sender}: {headline}"),
        headline: headline.to_owned(),
        lead: format!("{what} {by}"),
        details: vec![Block::Text(t.advice.to_owned())],
        reason: t.why.to_owned(),
        ..Email::default()
    }
}

/// An email address and not a name, which the caller could choose freely.
fn author(context: &Context, caller: &Caller, t: &SecurityMailTexts) -> String {
    if let Some(key) = caller.key.and_then(|id| context.backend.api_key(id)) {
        return fill(t.api_key, &[&key.name]);
    }
    let sealed = sealed_profile(context, caller.person);
    let profile = sealed.and_then(|it| context.open_profile(&it).ok());
    match (caller.role, profile) {
        (Role::Organizer, Some(profile)) => profile.email,
        (Role::Organizer, None) => t.program.to_owned(),
        _ => t.operator.to_owned(),
    }
}
