//! The groups of a waiting room for its organizer: their domains and sizes, and exemptions.
//!
//! The ledger stores no domain but those of exemptions, so a group is named after the profile of one of its accounts.
//! The domain of a small family is personal data: a group that keeps all its entries is listed only if it is exempt.

use std::cmp::Reverse;
use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::queue_groups::{QueueGroup, QueueGroupChange, QueueGroups};
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::Command;
use ledger::limits::GROUP_KEPT_MIN;
use ledger::queue::{Exemption, GroupStatus, GroupTag, WaitingRoom};
use mail_domains::names::{Unlistable, check_listable};
use people::address::Address;
use sale::events::tour::Members;

const LARGEST_MAX: usize = 20;

/// The accounts that are tried for a group's name. One can have been deleted, or have no profile.
const ACCOUNTS_MAX: usize = 8;

/// # Errors
/// `QUEUE_NONE` without a waiting room that has groups.
pub async fn list(context: &Context, caller: Caller, id: &str) -> Result<QueueGroups, Problem> {
    let record = authorized(context, &caller, id).await?;
    let found = read_room(context, &record, |room| {
        let mut groups = room.largest_groups(LARGEST_MAX);
        groups.retain(|it| it.entries > it.kept && !it.is_exempt);
        groups.extend(room.exemptions().iter().map(|it| room.group(it.group)));
        let in_draw = room.people_in_draw();
        (in_draw.is_none(), in_draw.unwrap_or(room.joined()), groups)
    })?;
    let (is_roster_open, entries, mut groups) = found.unwrap_or((true, 0, Vec::new()));
    groups.sort_by_key(|it| Reverse(it.entries));
    let named = |group: GroupStatus| Ok(view(domain_of(context, &record, group.tag)?, group));
    Ok(QueueGroups {
        is_roster_open,
        kept_min: GROUP_KEPT_MIN,
        entries,
        groups: groups.into_iter().map(named).collect::<Result<_, Problem>>()?,
    })
}

/// Exempts the group of a domain, or takes that back.
///
/// # Errors
/// `FIELD_INVALID` with a `reason` if the text names no group. `ROSTER_CLOSED` and `EXEMPTIONS_MAX` change nothing.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: QueueGroupChange,
) -> Result<QueueGroup, Problem> {
    let record = authorized(context, &caller, id).await?;
    let (event, shard) = (record.plan.event, record.plan.rules.waiting_room_shard);
    let exemption = exemption_of(context, &record, &request)?;
    let (tag, domain) = (exemption.group, shown(&exemption.domain));
    let command = Command::ExemptGroup {
        event,
        exemption,
        is_exempt: request.is_exempt,
    };
    let action = if request.is_exempt {
        "queue.exempt"
    } else {
        "queue.unexempt"
    };
    let entry = audit.entry(context, action, format!("{} {domain}", text::id(event.0)));
    context.add_audit_entry(entry).await?;
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    context.backend.catch_up(shard, deadline).await?;
    let group = read_room(context, &record, |room| room.group(tag))?;
    Ok(view(Some(domain), group.ok_or_else(no_groups)?))
}

/// The domain of a group as people read it. `record` is the event or phase with the waiting room. `None` if none of the
/// group's first accounts has a stored address at it.
///
/// # Errors
/// This node has no replica of the waiting room, or cannot decrypt a profile.
pub fn domain_of(context: &Context, record: &EventRecord, tag: GroupTag) -> Result<Option<String>, Problem> {
    let found = read_room(context, record, |room| {
        match room.exemptions().iter().find(|it| it.group == tag) {
            Some(exemption) => (Some(shown(&exemption.domain)), Vec::new()),
            None => (None, room.group_accounts(tag, ACCOUNTS_MAX)),
        }
    })?;
    let (exempt, accounts) = found.unwrap_or_default();
    for account in accounts {
        let sealed = read_people(&*context.backend, |people, _| {
            Some(people.person(account)?.profile.clone())
        });
        let profile = sealed.map(|it| context.open_profile(&it)).transpose()?;
        let host = profile.and_then(|it| Address::parse(&it.email)).map(host);
        // The lists can have changed since the account joined.
        let group = host.and_then(|it| group_of(context, record, &it));
        if let Some(group) = group.filter(|it| it.group == tag) {
            return Ok(Some(shown(&group.domain)));
        }
    }
    Ok(exempt)
}

async fn authorized(context: &Context, caller: &Caller, id: &str) -> Result<Arc<EventRecord>, Problem> {
    let record = authorized_room(context, caller, id).await?;
    let has_groups = record.plan.rules.has_groups();
    has_groups.then_some(record).ok_or_else(no_groups)
}

/// The event or phase with the waiting room. A phase sells every night, so the caller needs the right for each.
pub(crate) async fn authorized_room(context: &Context, caller: &Caller, id: &str) -> Result<Arc<EventRecord>, Problem> {
    let id = parse_event_id(id)?;
    let record = match context.event_or_phase(id) {
        Ok(record) => record,
        Err(_) => {
            // It catches up with the catalogue, but takes a phase for unknown.
            let event = context.event_to_change(id).await;
            context.event_or_phase(id).or(event)?
        }
    };
    let mut owners = if record.plan.is_phase() {
        Members::of(context, &record).nights
    } else {
        Vec::new()
    };
    if owners.is_empty() {
        owners.push(record.clone());
    }
    let rights = context.rights(caller);
    for owner in &owners {
        rights.require(Task::Sale, owner)?;
    }
    Ok(record)
}

fn no_groups() -> Problem {
    Problem::new(Code::QUEUE_NONE, "there is no waiting room with groups")
}

/// `None` until the shard has installed the waiting room.
fn read_room<T>(
    context: &Context,
    record: &EventRecord,
    look: impl FnOnce(&WaitingRoom) -> T,
) -> Result<Option<T>, Problem> {
    context.read(record.plan.rules.waiting_room_shard, |ledger, _| {
        ledger.waiting_room(record.plan.event).map(look)
    })
}

/// The group that a request names.
fn exemption_of(context: &Context, record: &EventRecord, request: &QueueGroupChange) -> Result<Exemption, Problem> {
    let refused = |reason: &str, detail| Problem::field("domain", detail).with("reason", reason);
    let host =
        typed_host(&request.domain).ok_or_else(|| refused("invalid", "must be one domain or one email address"))?;
    // An exemption can be taken back also after the lists have changed.
    let stored = read_room(context, record, |room| {
        let mut exemptions = room.exemptions().iter();
        exemptions.find(|it| it.domain == host).cloned()
    })?;
    let exemption = (stored.flatten())
        .or_else(|| group_of(context, record, &host))
        .ok_or_else(|| refused("no_group", "a listed provider or university has no limit"))?;
    // A few public suffixes have mailboxes of their own.
    let entries = read_room(context, record, |room| room.group(exemption.group).entries)?;
    let is_suffix = check_listable(&host) == Err(Unlistable::PublicSuffix);
    if request.is_exempt && is_suffix && entries.unwrap_or(0) == 0 {
        let detail = "is the ending of many domains, which are exempted one by one";
        return Err(refused("public_suffix", detail));
    }
    Ok(exemption)
}

fn group_of(context: &Context, record: &EventRecord, host: &str) -> Option<Exemption> {
    let domain = context.config.mail_domains.group(host)?;
    Some(Exemption {
        group: context.config.group_tag(&record.plan.rules, domain)?,
        domain: domain.to_owned(),
    })
}

/// The host in ASCII, from a domain, `@domain`, an email address or the address of a website.
fn typed_host(text: &str) -> Option<String> {
    let text = text.trim();
    let text = match text.split_once("://") {
        Some((_, rest)) => rest.split('/').next()?,
        None => text.strip_prefix('@').unwrap_or(text),
    };
    let address = Address::typed(text).or_else(|_| Address::typed(&format!("a@{text}")));
    let address = address.ok().filter(|it| it.check_deliverable().is_ok());
    address.map(host)
}

fn host(address: Address) -> String {
    after_at(&address.to_string())
}

/// A domain with the letters of an international one.
fn shown(domain: &str) -> String {
    let address = Address::parse(&format!("a@{domain}"));
    address.map_or_else(|| domain.to_owned(), |it| after_at(&it.shown()))
}

fn after_at(address: &str) -> String {
    address.rsplit('@').next().unwrap_or_default().to_owned()
}

fn view(domain: Option<String>, group: GroupStatus) -> QueueGroup {
    QueueGroup {
        domain,
        entries: group.entries,
        kept: group.kept,
        is_exempt: group.is_exempt,
    }
}
