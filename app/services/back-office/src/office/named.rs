//! Order lookup by order number, ticket code or seat.

use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use base::keys::code::ShortCode;
use base::keys::code_id::CodeMarks;
use base::keys::code_reader::Code;
use base::keys::one_time::typed_with_digits;
use catalogue::archive::ArchiveKey;
use catalogue::{EventRecord, text};
use charts::formats::words;
use ledger::{OrderId, SectionKey, ShardId, TicketId};
use sale::orders::every::every_order;

/// People say them with the numbers, in the languages of the pages.
const FILLERS: [&str; 5] = ["row", "seat", "reihe", "platz", "sitz"];

/// The last 24 bits of an order's id, also from its payment reference. Lists write them with a sign, so that
/// spreadsheets do not take them for an amount.
pub(super) fn order_number(text: &str) -> Option<u128> {
    if let Some(reference) = bank::Reference::parse(text) {
        return sale::bank_transfer::order_number(&reference);
    }
    let digits = Some(text.trim_start_matches('#')).filter(|digits| digits.len() == 6);
    u128::from_str_radix(digits?, 16).ok()
}

/// The order with this id, or that of the ticket with this id or code. Codes that are no longer valid match too.
pub(super) fn by_id_or_code(context: &Context, text: &str) -> Result<Option<OrderId>, Problem> {
    let shards = context.router()?.count();
    let exists = |shard: ShardId| (1..=shards).contains(&shard.0);
    if let Some(id) = text::parse_order(text).filter(|id| exists(id.home()))
        && context.read(id.home(), |ledger, _| {
            ledger.order(id).or(ledger.expired_reservation(id)).is_some()
        })?
    {
        return Ok(Some(id));
    }
    let ticket = match context.ticket_keys.reader().read(text) {
        Code::Signed { ticket, revision, .. } => {
            Some(context.code_ids.ticket(ticket, revision, context.code_marks(ticket)))
        }
        Code::Short(_) => match typed_code(text).filter(|_| !context.is_archive()) {
            Some(code) => ticket_with(context, code)?,
            None => text::parse_ticket(text),
        },
    };
    match ticket.filter(|ticket| exists(ticket.shard())) {
        Some(id) => context.read(id.shard(), |ledger, _| {
            ledger.tickets().get(id).map(|ticket| ticket.order)
        }),
        None => Ok(None),
    }
}

/// The keys under which the archive has the order that a text names. Typed codes are not indexed.
pub(super) fn archive_keys(context: &Context, text: &str) -> Vec<ArchiveKey> {
    let ticket = match context.ticket_keys.reader().read(text) {
        Code::Signed { ticket, revision, .. } => {
            Some(context.code_ids.ticket(ticket, revision, context.code_marks(ticket)))
        }
        Code::Short(_) => text::parse_ticket(text),
    };
    let keys = [
        ticket.map(ArchiveKey::ticket),
        text::parse_order(text).map(ArchiveKey::order),
        order_number(text).map(|number| ArchiveKey::order_number(number as u32)),
    ];
    keys.into_iter().flatten().collect()
}

/// A name of 16 letters could be read as a code too, and to look at every ticket is slow.
pub fn typed_code(text: &str) -> Option<ShortCode> {
    let is_code = text.contains(|letter: char| letter.is_ascii_digit()) || text.matches('-').count() > 2;
    let code = ShortCode::parse(text).or_else(|| Some(typed_with_digits(text)?.0));
    code.filter(|_| is_code)
}

/// A typed code is a hash, so every ticket is tried.
fn ticket_with(context: &Context, code: ShortCode) -> Result<Option<TicketId>, Problem> {
    for shard in context.router()?.shards() {
        let mut tickets = Vec::new();
        every_order(context, shard, |order| {
            let all = (0..order.legs.len()).flat_map(|leg| order.leg_tickets(leg));
            tickets.extend(all.map(|ticket| (ticket, 0)));
        })?;
        context.read(shard, |ledger, _| {
            for (ticket, newest) in ledger.tickets().renewed() {
                let revisions = ledger::shard_generation::revisions_before(newest).skip(1);
                tickets.extend(revisions.chain([newest]).map(|revision| (ticket, revision)));
            }
        })?;
        let marks = CodeMarks::new(&context.backend.restores(), shard);
        let has_code = |&(ticket, revision): &(TicketId, u16)| {
            let ids = [context.code_ids.of(ticket, revision, marks), ticket];
            ids.iter().any(|id| ShortCode::of(*id, revision) == code)
        };
        if let Some((ticket, _)) = tickets.into_iter().find(has_code) {
            return Ok(Some(ticket));
        }
    }
    Ok(None)
}

/// A seat as people say or type it, in small letters.
#[derive(Debug, PartialEq, Eq)]
pub struct SeatName {
    /// Beginnings of words in the name of the hall's part.
    pub block: Vec<String>,
    pub row: String,
    pub seat: String,
}

impl SeatName {
    /// Reads the words of `F 12`, `f12`, `Stalls 3 12` or `row 3, seat 12`.
    pub fn read(words: &[String]) -> Option<Self> {
        let words = words.iter().filter(|word| !FILLERS.contains(&word.as_str()));
        let mut block: Vec<String> = words.cloned().collect();
        let mut seat = block.pop()?;
        let row = match seat.find(|letter: char| letter.is_ascii_digit())? {
            0 => block.pop()?,
            digits => seat.drain(..digits).collect(),
        };
        Some(Self { block, row, seat })
    }

    /// The orders that have such a seat at an event.
    pub fn orders(&self, context: &Context, record: &EventRecord) -> Result<Vec<OrderId>, Problem> {
        let places = Places::of(context, record)?;
        let mut orders = Vec::new();
        for (section, seat) in places.labelled(&self.row, &self.seat) {
            let block = words(&places.seat(section, seat).block);
            let begins = |wanted: &String| block.iter().any(|word| word.starts_with(wanted));
            let plan = record.plan.section(section);
            let Some(plan) = plan.filter(|_| self.block.iter().all(begins)) else {
                continue;
            };
            let event = record.plan.event;
            let key = SectionKey { event, section };
            context.read(plan.shard, |ledger, _| {
                let seats = ledger.seats();
                orders.extend(seats.leg_of_seat(key, seat).map(|leg| leg.key.order));
                orders.extend(seats.ticket_on_sale(key, seat).map(|ticket| ticket.order));
            })?;
        }
        Ok(orders)
    }
}
