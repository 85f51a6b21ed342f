//! All tickets of an event, those that another system has sold included, for doors and for lists.

use std::cell::OnceCell;
use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use api_types::gate::{Details, Holder};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use base::keys::code::ShortCode;
use base::people::profile::Profile;
use base::pools::SharedResults;
use catalogue::EventRecord;
use futures::future::join_all;
use ledger::gate::{Effect, ImportedRecord, Question, decide};
use ledger::outcome::ScanResult;
use ledger::scan::{FirstEntry, Movement, RecordedScan, Scan};
use ledger::seats::{EventTickets, ListedTicket, Ticket, TicketState};
use ledger::{BuyerId, EventId, Ledger, OrderId, SectionNo, ShardId, TicketId};
use sale::orders::answers::names::counts_profile_name;
use sale::tickets::forms::{CodeForms, code_forms};

use super::door::{DoorNames, shards};
use super::holder::{HolderNames, holder, profile_of};
use super::imported_details::open_details;

/// The source data of an event's tickets, copied from the ledgers. [`EventCopy::tickets`] does the rest without
/// blocking them.
pub(super) struct EventCopy {
    sold: Vec<EventTickets>,
    imported: Vec<ImportedRecord>,
    /// Decrypts the sections of imported tickets, which only an event with areas needs.
    reader: Option<Context>,
    /// Reads the orders of tickets, which only an event with ticket types needs.
    type_reader: Option<Context>,
    pub doors: DoorNames,
    /// Number of the next change of each shard.
    pub cursor: Vec<(ShardId, u64)>,
}

impl EventCopy {
    pub fn read(context: &Context, record: &EventRecord) -> Result<Self, Problem> {
        let event = record.plan.event;
        let mut copy = Self {
            sold: Vec::new(),
            imported: Vec::new(),
            reader: record.plan.has_areas().then(|| context.clone()),
            type_reader: (!record.details.ticket_types.is_empty()).then(|| context.clone()),
            doors: DoorNames::default(),
            cursor: Vec::new(),
        };
        for shard in shards(record) {
            context.read(shard, |ledger, _| {
                copy.sold.extend(ledger.tickets().of_event(event));
                copy.imported.extend(ledger.imported().of_event(event).cloned());
                copy.doors.add(shard, ledger, event);
                copy.cursor.push((shard, ledger.feed_sequence() + 1));
            })?;
        }
        Ok(copy)
    }

    /// The copy has none afterwards.
    pub fn tickets(&mut self) -> impl Iterator<Item = KnownTicket> + use<> {
        let sold = std::mem::take(&mut self.sold).into_iter();
        let sold: Vec<ListedTicket> = sold.flat_map(EventTickets::list).collect();
        let types = match self.type_reader.take() {
            Some(context) => read_types(&context, &sold),
            None => vec![Some(0); sold.len()],
        };
        let sold = sold.into_iter().zip(types);
        let sold = sold.map(|(listed, kind)| KnownTicket::sold(listed, kind));
        let imported = std::mem::take(&mut self.imported).into_iter();
        let reader = self.reader.take();
        sold.chain(imported.map(move |it| KnownTicket::imported(it, reader.as_ref())))
    }
}

/// The result of `make` for the tickets of an event, at most a few seconds old.
pub(super) async fn shared_list<T: Send + Sync + 'static>(
    lists: &SharedResults<EventId, Arc<T>>,
    context: &Context,
    event: &EventRecord,
    make: fn(&Context, &Places<'_>, EventCopy) -> Result<T, Problem>,
) -> Result<Arc<T>, Problem> {
    let (owned, record) = (context.clone(), event.clone());
    let now = context.backend.now();
    let calculate = move || {
        let places = Places::of(&owned, &record)?;
        let copy = EventCopy::read(&owned, &record)?;
        Ok(Arc::new(make(&owned, &places, copy)?))
    };
    let list = lists.get(event.plan.event, now, &context.calculations, None, calculate);
    list.await
}

/// Waits briefly for the local replicas of these shards, if the event has ticket types. A ticket's type is stored with
/// its order, whose shard can lag behind the ticket's. The doors go on without a shard that does not answer.
pub(super) async fn catch_up_for_types(context: &Context, event: &EventRecord, shards: BTreeSet<ShardId>) {
    /// Well below the time after which a phone decides a scan by itself.
    const WAIT: Duration = Duration::from_millis(300);
    if event.details.ticket_types.is_empty() {
        return;
    }
    let waits = Vec::from_iter(shards.into_iter().map(|shard| context.backend.catch_up(shard, WAIT)));
    for result in join_all(waits).await {
        if let Err(error) = result {
            tracing::debug!(?error, "scanners may lack the types of the newest tickets");
        }
    }
}

/// The type of each ticket, with one read per shard; `None` if the local replica of its order lags or is missing. The
/// doors go on without it.
fn read_types(context: &Context, tickets: &[ListedTicket]) -> Vec<Option<u8>> {
    let mut types = vec![None; tickets.len()];
    let homes: BTreeSet<ShardId> = tickets.iter().map(|it| it.ticket.order.home()).collect();
    for home in homes {
        if let Err(error) = context.read(home, |ledger, _| {
            for (listed, kind) in tickets.iter().zip(&mut types) {
                if listed.ticket.order.home() == home {
                    *kind = type_at_home(ledger, &listed.ticket);
                }
            }
        }) {
            tracing::debug!(?error, "scanners lack the types of a shard's orders");
        }
    }
    types
}

/// The type of a ticket, from the ledger of its order; `None` if that does not have the sale.
fn type_at_home(ledger: &Ledger, ticket: &Ticket) -> Option<u8> {
    let order = ledger.order(ticket.order).filter(|order| order.is_sold())?;
    let leg = usize::from(ticket.leg);
    // The ticket of another shard exists before that shard has reported the sale.
    let is_unreported = leg < order.legs.len() && order.leg_tickets(leg).is_empty();
    let price = match order.ticket_price(ticket.id) {
        None if is_unreported => order.seat_price(leg, ticket.ordinal),
        price => price,
    };
    Some(price?.ticket_type)
}

pub struct KnownTicket {
    pub id: TicketId,
    pub is_void: bool,
    /// How often the ticket got a new code.
    pub revision: u16,
    /// Oldest first.
    pub scans: Vec<RecordedScan>,
    origin: Origin,
}

enum Origin {
    Sold {
        ticket: Ticket,
        /// `None` if the local replica of the order's shard is missing, or does not have the sale yet.
        ticket_type: Option<u8>,
    },
    /// With the encrypted details, and at an event with areas the section.
    Imported(Vec<u8>, Option<SectionNo>),
}

impl KnownTicket {
    fn sold(listed: ListedTicket, ticket_type: Option<u8>) -> Self {
        Self {
            id: listed.ticket.id,
            is_void: listed.ticket.state == TicketState::Void,
            revision: listed.revision,
            scans: listed.scans,
            origin: Origin::Sold {
                ticket: listed.ticket,
                ticket_type,
            },
        }
    }

    fn imported(record: ImportedRecord, reader: Option<&Context>) -> Self {
        let section = reader.and_then(|it| open_details(it, &record.ticket.details)?.section_index);
        Self {
            id: record.ticket.id,
            is_void: record.ticket.is_void,
            revision: 0,
            scans: record.scans,
            origin: Origin::Imported(record.ticket.details, section.map(SectionNo)),
        }
    }

    /// A ticket that this node knows. Its shard decides whether it exists.
    pub fn find(context: &Context, event: &EventRecord, id: TicketId) -> Result<Option<Self>, Problem> {
        let found = context.read(id.shard(), |ledger, _| {
            let tickets = ledger.tickets();
            let sold = tickets.get(id).map(|ticket| ListedTicket {
                revision: tickets.revision(id),
                scans: tickets.scans(&ticket),
                ticket,
            });
            let imported = ledger.imported().get(event.plan.event, id);
            (sold, imported.cloned())
        })?;
        Ok(match found {
            (Some(listed), _) => {
                let ticket_type = read_types(context, std::slice::from_ref(&listed))[0];
                Some(Self::sold(listed, ticket_type))
            }
            (None, imported) => {
                let reader = event.plan.has_areas().then_some(context);
                imported.map(|it| Self::imported(it, reader))
            }
        })
    }

    /// Whether this valid ticket has a type that the local replicas do not show.
    pub fn is_untyped(&self, event: &EventRecord) -> bool {
        matches!(self.sold_here(), Some((_, None))) && !self.is_void && !event.details.ticket_types.is_empty()
    }

    /// The ticket with the number of its type, if that is known; `None` if another system has sold it.
    pub fn sold_here(&self) -> Option<(&Ticket, Option<u8>)> {
        match &self.origin {
            Origin::Sold { ticket, ticket_type } => Some((ticket, *ticket_type)),
            Origin::Imported(..) => None,
        }
    }

    /// Whether the ticket's shard will accept a scan, according to this node's state.
    pub fn would_admit(&self, scan: &Scan, re_entry: bool) -> bool {
        let question = Question {
            id: scan.id,
            action: scan.action,
            is_offline: scan.is_offline,
            period: scan.period,
            re_entry,
        };
        let is_refused = self.is_void || scan.revision != self.revision;
        let refusal = is_refused.then_some(ScanResult::Void);
        let (_, effect) = decide(&question, refusal, &self.scans, |_| FirstEntry::default());
        effect == Effect::Record(Movement::Entry)
    }

    /// `None` if another system has sold the ticket.
    pub fn order(&self) -> Option<OrderId> {
        match &self.origin {
            Origin::Sold { ticket, .. } => Some(ticket.order),
            Origin::Imported(..) => None,
        }
    }

    /// The event's section. An imported ticket has one only at an event with areas.
    pub fn section<'a>(&self, event: &'a EventRecord) -> Option<&'a str> {
        self.section_number().map(|it| event.section_name(it))
    }

    pub(super) fn section_number(&self) -> Option<SectionNo> {
        match &self.origin {
            Origin::Sold { ticket, .. } => Some(ticket.section.section),
            Origin::Imported(_, section) => *section,
        }
    }

    /// The names by which rules for doors can mean the ticket's part of the hall.
    pub fn parts(&self, event: &EventRecord, holder: &Holder) -> Vec<String> {
        let block = holder.section.clone().into_iter();
        block.chain(self.section(event).map(str::to_owned)).collect()
    }
}

/// The details of a ticket.
pub struct OpenedTicket {
    pub holder: Holder,
    /// The buyer's address. `None` if another system has sold the ticket.
    pub email: Option<String>,
    pub buyer_name: Option<String>,
    /// Stands for the newest code.
    pub short_code: ShortCode,
    /// `None` if another system has sold the ticket.
    pub forms: Option<CodeForms>,
    /// As people read it on the ticket.
    pub code: String,
}

/// Tells whose tickets are, and what is printed on them.
pub struct Opener<'a> {
    context: &'a Context,
    places: &'a Places<'a>,
    buyers: HashMap<(BuyerId, OrderId), Option<Profile>>,
    names: HolderNames,
    /// Names of the event's sections and blocks.
    parts: OnceCell<HashSet<String>>,
}

impl<'a> Opener<'a> {
    pub fn new(context: &'a Context, places: &'a Places<'a>) -> Self {
        Self {
            context,
            places,
            buyers: HashMap::new(),
            names: HolderNames::default(),
            parts: OnceCell::new(),
        }
    }

    /// `None` if the details of an imported ticket were damaged.
    pub fn open(&mut self, known: &KnownTicket) -> Result<Option<OpenedTicket>, Problem> {
        Ok(match &known.origin {
            Origin::Sold { ticket, ticket_type } => {
                let buyer = self.buyers.entry((ticket.buyer, ticket.order));
                let buyer = buyer.or_insert_with(|| profile_of(self.context, ticket));
                let forms = code_forms(self.context, known.id)?;
                let short_code = forms.short(known.revision);
                let (context, record) = (self.context, self.places.record());
                let named = self.names.of(context, record, ticket).or_else(|| {
                    let counts = counts_profile_name(context, record, ticket.buyer, ticket.order);
                    buyer.as_ref().filter(|_| counts)?.name.clone()
                });
                let mut shown = holder(self.places, ticket, *ticket_type);
                shown.name = named;
                Some(OpenedTicket {
                    holder: shown,
                    email: buyer.as_ref().map(|buyer| buyer.email.clone()),
                    buyer_name: buyer.as_ref().and_then(|buyer| buyer.name.clone()),
                    short_code,
                    forms: Some(forms),
                    code: short_code.text(),
                })
            }
            Origin::Imported(sealed, _) => open_details(self.context, sealed).map(|details| OpenedTicket {
                short_code: ShortCode::read(&details.code),
                code: details.code.clone(),
                holder: self.holder(details),
                email: None,
                buyer_name: None,
                forms: None,
            }),
        })
    }

    /// Rules for doors name parts of this hall. Any other name belongs to the seat.
    fn holder(&self, details: Details) -> Holder {
        let is_part = |name: &String| self.parts.get_or_init(|| parts(self.places)).contains(name);
        let (section, other) = match details.section {
            Some(name) if is_part(&name) => (Some(name), None),
            other => (None, other),
        };
        let seat = [other, details.seat].into_iter().flatten();
        let seat = seat.collect::<Vec<_>>().join(" ");
        Holder {
            seat: Some(seat).filter(|seat| !seat.is_empty()),
            section,
            entrance: None,
            name: details.name,
            ticket_type: details.ticket_type,
        }
    }
}

fn parts(places: &Places<'_>) -> HashSet<String> {
    let sections = (0..).map(SectionNo).zip(&places.record().plan.sections);
    let blocks = sections.filter_map(|(section, _)| places.in_hall(section)?.block);
    blocks.chain(places.record().section_names.iter().cloned()).collect()
}
