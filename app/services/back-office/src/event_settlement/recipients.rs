//! The addresses to which a settlement is sent every morning. Only admins read and change them.

use api_types::event_settlement::{NewSettlementRecipients, SettlementRecipients, SettlementRecipientsQuery};
use api_types::problem::{Code, Problem};
use base::auth::rights::{is_admin, is_organizer};
use base::auth::{AuditContext, Task};
use base::identity::{Caller, Role};
use base::{Context, rejections, versions};
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::settlement_mails::{ENTRIES_PER_MAILBOX_MAX, RECIPIENTS_MAX, Recipient, SettlementScope};
use catalogue::{CatalogueCommand, text};
use ledger::{BuyerId, Timestamp};
use people::HouseId;
use people::address::Address;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::{language, mornings, record_with_right};

/// The content of [`Recipient::contact`]. Persisted as JSON: field names do not change.
#[derive(Serialize, Deserialize)]
pub(super) struct Contact {
    pub email: String,
    pub language: String,
    /// When the list was last saved, in milliseconds.
    pub saved_at: u64,
    /// The member who has added the address, and whether an operator had made them an organizer. `None` for an
    /// operator.
    admin: Option<(u128, bool)>,
}

impl Contact {
    /// `None` if it was encrypted with another `secret`.
    pub fn of(context: &Context, recipient: &Recipient) -> Option<Self> {
        let plain = context
            .config
            .people
            .open(Purpose::SettlementRecipient, &recipient.contact)?;
        serde_json::from_slice(&plain).ok()
    }

    /// Whether the entry gets no further email: the member who has added it is no admin any more, or a restore has
    /// brought it back after its person's erasure.
    pub fn is_void(&self, context: &Context, house: u128, person: BuyerId) -> bool {
        read_people(&*context.backend, |people, _| {
            let has_left = self
                .admin
                .is_some_and(|(admin, was_staff)| !is_admin(people, HouseId(house), BuyerId(admin), was_staff));
            has_left || people.erased_at(person) > Some(Timestamp(self.saved_at))
        })
    }
}

pub async fn show(
    context: &Context,
    caller: Caller,
    id: &str,
    query: SettlementRecipientsQuery,
) -> Result<SettlementRecipients, Problem> {
    let scope = scope(context, &caller, id, &query).await?;
    Ok(read(context, scope).0)
}

/// The first email goes out on the next morning. Repeating the request changes nothing.
pub async fn set(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: SettlementRecipientsQuery,
    request: NewSettlementRecipients,
) -> Result<SettlementRecipients, Problem> {
    let scope = scope(context, &caller, id, &query).await?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let (view, known) = read(context, scope);
    let recipients = sealed(context, &caller, scope, &known, &request)?;
    versions::require(request.expected_version, view.version)?;
    let is_added = |it: &&Recipient| known.iter().all(|known| known.person != it.person);
    if view.has_ended && recipients.iter().any(|it| is_added(&it)) {
        let detail = "the event is over or cancelled; download the settlement instead";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    if known.is_empty() && recipients.is_empty() {
        return Ok(view);
    }
    check_mailboxes(context, scope, &recipients, &request)?;
    // The audit log does not expire, so it has pseudonyms instead of addresses.
    let added = recipients
        .iter()
        .filter(is_added)
        .map(|it| format!(" {:016x}", it.person.0 >> 64));
    let subject = if scope.is_tour { "tour" } else { "event" };
    let (id, count) = (text::id(scope.event.0), recipients.len());
    let about = format!("{subject} {id}, {count} in all, added:{}", added.collect::<String>());
    let entry = audit.entry(context, "event.settlement_recipients", about);
    let command = CatalogueCommand::SetSettlementRecipients {
        scope,
        replaces: known.iter().map(|it| it.person).collect(),
        recipients,
    };
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(read(context, scope).0)
}

async fn scope(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: &SettlementRecipientsQuery,
) -> Result<SettlementScope, Problem> {
    let record = record_with_right(context, caller, Task::House, id).await?;
    let is_tour = query.tour == Some(true) && record.plan.rules.tour.is_some();
    if is_tour {
        context
            .rights(caller)
            .require_in(Task::House, HouseId(record.organizer))?;
    }
    let event = if is_tour {
        record.plan.tour_id()
    } else {
        record.plan.event
    };
    Ok(SettlementScope { event, is_tour })
}

fn read(context: &Context, scope: SettlementScope) -> (SettlementRecipients, Vec<Recipient>) {
    let now = context.backend.now();
    let (known, morning) = read_catalogue(&*context.backend, |it| {
        (
            it.settlement_recipients(scope).to_vec(),
            mornings::latest(it, scope, now),
        )
    });
    let contacts = known.iter().filter_map(|it| in_force(context, scope, it));
    let emails = contacts.filter_map(|it| Address::parse(&it.email));
    let emails = Vec::from_iter(emails.map(|it| it.shown()));
    let view = SettlementRecipients {
        version: versions::of_content(&json!(emails)),
        has_ended: morning.is_none_or(|it| it.is_last),
        emails,
    };
    (view, known)
}

/// The contact of an entry that still gets emails.
fn in_force(context: &Context, scope: SettlementScope, recipient: &Recipient) -> Option<Contact> {
    let house = read_catalogue(&*context.backend, |it| it.settlement_house(scope))?;
    Contact::of(context, recipient).filter(|it| !it.is_void(context, house, recipient.person))
}

/// The catalogue enforces unsubscriptions and the limit too, but does not name the address.
fn check_mailboxes(
    context: &Context,
    scope: SettlementScope,
    recipients: &[Recipient],
    request: &NewSettlementRecipients,
) -> Result<(), Problem> {
    let (unsubscribed, excess) = read_catalogue(&*context.backend, |it| {
        (
            it.unsubscribed_recipient(scope, recipients),
            it.excess_settlement_recipient(scope, recipients),
        )
    });
    let index_of = |person: BuyerId| {
        let is_named =
            |typed: &String| Address::typed(typed).is_ok_and(|it| context.config.people.person_id(&it) == person);
        request.emails.iter().position(is_named)
    };
    if let Some(index) = unsubscribed.and_then(index_of) {
        let problem = Problem::field("emails", "the owner of this address has unsubscribed");
        return Err(problem.with("index", index).with("unsubscribed", true));
    }
    let Some(index) = excess.and_then(index_of) else {
        return Ok(());
    };
    let detail = format!("a mailbox gets at most {ENTRIES_PER_MAILBOX_MAX} settlements of a house");
    let problem = Problem::field("emails", detail).with("index", index);
    Err(problem.with("settlements_max", ENTRIES_PER_MAILBOX_MAX))
}

/// An address that is given twice counts once. One of `known` keeps the admin who has added it.
fn sealed(
    context: &Context,
    caller: &Caller,
    scope: SettlementScope,
    known: &[Recipient],
    request: &NewSettlementRecipients,
) -> Result<Vec<Recipient>, Problem> {
    if request.emails.len() > RECIPIENTS_MAX {
        let detail = format!("at most {RECIPIENTS_MAX} email addresses");
        return Err(Problem::field("emails", detail).with("max", RECIPIENTS_MAX));
    }
    let language = language(request.language.as_deref()).map_err(|it| Problem::field("language", it))?;
    let is_staff = read_people(&*context.backend, |people, _| is_organizer(people, caller.person));
    let admin = (caller.role == Role::Organizer).then_some((caller.person.0, is_staff));
    let (secrets, mut recipients) = (&context.config.people, Vec::<Recipient>::new());
    for (index, typed) in request.emails.iter().enumerate() {
        let address = Address::typed(typed).and_then(|it| it.check_deliverable().map(|()| it));
        let address = address.map_err(|why| Problem::field("emails", why.to_string()).with("index", index))?;
        let person = secrets.person_id(&address);
        let before = known.iter().find(|it| it.person == person);
        let before = before.and_then(|it| in_force(context, scope, it));
        let contact = Contact {
            email: address.to_string(),
            language: language.code().to_owned(),
            saved_at: context.backend.now().0,
            admin: before.map_or(admin, |it| it.admin),
        };
        let plain = serde_json::to_vec(&contact).expect("texts can be written as JSON");
        if recipients.iter().all(|it| it.person != person) {
            recipients.push(Recipient {
                person,
                mailbox: secrets.mailbox_id(&address).unwrap_or(person),
                contact: secrets.seal(Purpose::SettlementRecipient, context.random_bytes(), &plain),
                mailed_until: context.backend.now(),
            });
        }
    }
    Ok(recipients)
}
