//! History entries for staff actions: from audit records and from notes.

use api_types::problem::Problem;
use base::Context;
use base::auth::audit::{self, AuditRecords};
use catalogue::{Actor, AuditRecord, text};
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::{BuyerId, Timestamp};
use people::OrderFile;
use sale::orders::FoundOrder;
use sale::orders::contact::{Contact, contact};
use sale::orders::find::read_local;

use super::entry::Entries;
use crate::office::order_file::open_note;

/// Changes of a reservation that its history follows back.
const REPLACED_MAX: usize = 50;

/// The records about an order.
pub struct Log {
    /// Oldest first.
    records: Vec<Record>,
    /// False if older ones may be missing, because the read model does not answer.
    pub is_complete: bool,
}

pub struct Record {
    pub at: Timestamp,
    action: String,
    about: String,
    /// The name of the actor.
    pub by: Option<String>,
}

impl Log {
    pub async fn of(context: &Context, found: &FoundOrder) -> Self {
        let (records, is_complete) = with_replaced(context, found).await;
        let record = |record: AuditRecord| Record {
            at: record.at,
            by: name(context, &record.entry.actor),
            action: record.entry.action,
            about: record.entry.about,
        };
        let records = records.into_iter().map(record).collect();
        Self { records, is_complete }
    }

    fn reserved(&self) -> Option<&Record> {
        let mut records = self.records.iter();
        records.find(|record| record.action == "office.reserve")
    }

    pub fn has_reserved(&self) -> bool {
        self.reserved().is_some()
    }

    /// When a reservation that was changed since was first made.
    pub fn first_reserved_at(&self) -> Option<Timestamp> {
        self.records.iter().find(|it| it.action == "reservation.change")?;
        Some(self.reserved()?.at)
    }

    pub fn reserved_by(&self) -> Option<String> {
        self.reserved()?.by.clone()
    }

    /// The record of tickets that were given away.
    pub fn given_away(&self) -> Option<&Record> {
        let mut records = self.records.iter();
        records.find(|record| record.action == "office.pay" && record.about.ends_with(" free"))
    }
}

/// The records about an order, and about the reservations that it has replaced, and whether they are complete.
async fn with_replaced(context: &Context, found: &FoundOrder) -> (Vec<AuditRecord>, bool) {
    let (mut all, mut is_complete, mut order) = (Vec::new(), true, found.id());
    for _ in 0..=REPLACED_MAX {
        let AuditRecords { mut records, failure } = audit::audit_records(context, order.0, None).await;
        is_complete &= failure.is_none();
        // A change is recorded before it is tried. For the replaced orders, the one that was made is among the
        // successor's records.
        let from = format!("{} into ", text::id(order.0));
        let is_tried =
            |it: &mut AuditRecord| it.entry.action == "reservation.change" && it.entry.about.starts_with(&from);
        let tried = Vec::from_iter(records.extract_if(.., is_tried));
        if order == found.id() && matches!(found, FoundOrder::Closed(_)) {
            for change in tried {
                match was_opened(context, &change.entry.about[from.len()..]) {
                    Ok(is_made) => all.extend(is_made.then_some(change)),
                    Err(_) => is_complete = false,
                }
            }
        }
        let into = format!(" into {}", text::id(order.0));
        let mut changes = records.iter().filter(|it| it.entry.action == "reservation.change");
        let earlier = changes.find_map(|it| text::parse_order(it.entry.about.strip_suffix(into.as_str())?));
        all.extend(records);
        let Some(earlier) = earlier else { break };
        order = earlier;
    }
    all.sort_by_key(|record| record.number);
    all.dedup_by_key(|record| record.number);
    (all, is_complete)
}

/// Whether the ledger has the order with this id, and has not refused it.
fn was_opened(context: &Context, id: &str) -> Result<bool, Problem> {
    let Some(id) = text::parse_order(id) else {
        return Ok(false);
    };
    let (found, _) = read_local(context, id)?;
    Ok(found.is_some_and(|it| !matches!(it, FoundOrder::Closed(closed) if closed.why == CloseReason::Refused)))
}

/// The person or the key behind a record.
fn name(context: &Context, actor: &Actor) -> Option<String> {
    match actor {
        Actor::Person { id, .. } => contact(context, BuyerId(*id)).map(Contact::called),
        Actor::Key { name, .. } | Actor::Certificate { name, .. } => Some(name.clone()),
        Actor::Unproven | Actor::CommandLine | Actor::Cluster => None,
    }
}

/// Adds the actions that staff have requested. Their results are read from the order itself.
pub fn requests(log: &Log, entries: &mut Entries) {
    for record in &log.records {
        let kind = match record.action.as_str() {
            "order.refund" => "refund_asked",
            "order.mail" => "mail_asked",
            "order.mail_address" => "mail_address",
            "reservation.change" => "reservation_changed",
            "reservation.extend" => "extended",
            "reservation.confirm" => "confirmation",
            "reservation.invoice" => "pro_forma",
            "order.move" => "moved",
            "order.change_type" => "type_changed",
            "order.deliver_later" => "delivered_later",
            "order.release" => "released",
            "order.print" => "printed",
            "order.names" => "names",
            "order.first_answers" => "first_answers",
            "order.answers" => "answers",
            "order.split" => "split",
            _ => continue,
        };
        entries.add(record.at, kind, |entry| entry.by = record.by.clone());
    }
}

/// Changes of the event since the order was opened, if people with tickets were told of any. Returns whether they are
/// complete.
pub async fn event_changes(context: &Context, order: &Order, entries: &mut Entries) -> bool {
    let record = context.backend.event(order.event);
    if record.is_none_or(|record| record.plan.rules.notice == 0) {
        return true;
    }
    let AuditRecords { records, failure } = audit::audit_records(context, order.event.0, Some("event.change")).await;
    let changes = records.iter().filter(|record| record.at > order.ordered_at());
    for change in changes {
        let by = name(context, &change.entry.actor);
        entries.add(change.at, "event_changed", |entry| entry.by = by);
    }
    failure.is_none()
}

pub fn notes(context: &Context, file: &OrderFile, entries: &mut Entries) -> Result<(), Problem> {
    for note in &file.notes {
        let written = open_note(context, &note.content)?;
        let author = contact(context, note.author);
        entries.add(note.at, "note", |entry| {
            entry.note_id = Some(text::id(note.id));
            entry.text = Some(written);
            entry.by = author.map(Contact::called);
        });
    }
    Ok(())
}
