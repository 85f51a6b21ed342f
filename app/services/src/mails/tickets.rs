//! The tickets of an order, with everything that is written on them.

use api_types::halls::PlaceView;
use api_types::problem::Problem;
use catalogue::{EventRecord, text};
use charts::{Hall, MarkKind, Point, Section};
use ledger::event::Sale;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{BuyerId, OrderId, SeatNo, SectionNo};
use locale::Language;
use locale::format::{LocalTime, chair_name, fill, has_number, price, ticket_price};
use sha2::{Digest, Sha256};
use ticket_files::{Drawing, Page};

use super::holder_rules;
use crate::Context;
use crate::accounts::Profile;
use crate::events::about::place_line;
use crate::halls::Places;
use crate::office::reservations::deadline::end_of_event;
use crate::office::{Contact, order_contact};
use crate::orders::{currency, is_complimentary, seat_id, type_label, type_name};
use crate::texts::{OrderMailTexts, ReminderTexts};
use crate::tickets::{CodedTicket, ShownCode, TicketFacts, ticket_label};

/// Ground and text of each price zone, as in the shop's stylesheet.
const COLOURS: [[[u8; 3]; 2]; 8] = [
    [[0x21, 0x48, 0xc8], [0xff; 3]],
    [[0xe0, 0x5a, 0x16], [0x14, 0x17, 0x1c]],
    [[0x16, 0x8f, 0x94], [0x14, 0x17, 0x1c]],
    [[0x56, 0x10, 0x5f], [0xff; 3]],
    [[0x74, 0x46, 0x12], [0xff; 3]],
    [[0x0a, 0x2e, 0x05], [0xff; 3]],
    [[0xb8, 0x4a, 0xf5], [0x14, 0x17, 0x1c]],
    [[0xab, 0x0b, 0x65], [0xff; 3]],
];

/// In a larger hall only the chairs of the ticket's block are drawn.
const CHAIRS_MAX: usize = 3_000;

/// What all texts about an order need.
pub struct Words<'a> {
    pub places: &'a Places<'a>,
    pub order: &'a Order,
    /// Whose tickets are meant: the buyer, or somebody who got tickets of the order from others.
    pub holder: BuyerId,
    /// Whether the box office prints the tickets.
    pub for_house: bool,
    /// Of the holder.
    pub profile: &'a Profile,
    /// Address of the order's page in the shop.
    pub page: Option<String>,
}

/// Address of an order's page; `None` if the shop's address is not configured.
pub fn order_page(context: &Context, order: &Order) -> Option<String> {
    let shop = context.config.shop.public_url.as_ref();
    shop.map(|url| format!("{url}/o/{}", text::id(order.id.0)))
}

/// An event's name with its start in venue time, for the subject of an email.
pub(crate) fn dated_name(record: &EventRecord, language: Language) -> String {
    let Some(start) = record.details.starts_at else {
        return record.name.clone();
    };
    let start = LocalTime::new(start, &record.details.time_zone);
    format!("{}, {}", record.name, start.short_with_year(language))
}

impl Words<'_> {
    /// See [`dated_name`].
    pub fn dated_name(&self) -> String {
        dated_name(self.places.record(), self.profile.language)
    }

    pub fn texts(&self) -> &'static OrderMailTexts {
        OrderMailTexts::of(self.profile.language)
    }

    /// Others do not learn what the buyer has paid.
    pub fn is_for_buyer(&self) -> bool {
        self.holder == self.order.buyer
    }

    /// What a ticket has for a code, and what to do with it. Codes that change are on phones only.
    pub fn code(&self, code: &ShownCode) -> (String, String) {
        let t = self.texts();
        match code {
            // The code to type has a line of its own, because it must not be broken over two.
            ShownCode::Fixed { code, short } => (code.clone(), format!("{}\n{short}", t.show_code)),
            ShownCode::Changing { .. } => (String::new(), self.code_on_phone()),
            ShownCode::Printed => (String::new(), t.code_printed.to_owned()),
        }
    }

    /// Where the codes are that change.
    pub fn code_on_phone(&self) -> String {
        let t = self.texts();
        match &self.page {
            Some(page) => format!("{}\n{page}", t.code_on_phone),
            None => t.code_on_phone.to_owned(),
        }
    }

    /// Date and time of the event; empty if they are not known.
    pub fn when(&self) -> String {
        let details = &self.places.record().details;
        let time = |at| LocalTime::new(at, &details.time_zone);
        let begins = details
            .starts_at
            .map(|at| time(at).date_and_clock(self.profile.language));
        begins.unwrap_or_default()
    }

    /// Venue, address and town.
    pub fn address(&self) -> String {
        let record = self.places.record();
        let details = &record.details;
        place_line([&record.venue, &details.address, &details.town].map(Some))
    }

    /// When the doors open; `None` if that is not known.
    pub fn doors(&self) -> Option<String> {
        let details = &self.places.record().details;
        let doors = LocalTime::new(details.doors_at?, &details.time_zone);
        let clock = doors.clock(self.profile.language);
        Some(format!("{} {clock}.", self.texts().doors))
    }

    /// Venue, address, town and doors.
    pub fn place(&self) -> String {
        match self.doors() {
            Some(doors) => format!("{}. {doors}", self.address()),
            None => self.address(),
        }
    }

    /// Whether the organizer has cancelled the event.
    pub fn is_cancelled(&self) -> bool {
        self.places.record().plan.rules.sale == Sale::Cancelled
    }

    /// The event's name, which says so if it is cancelled.
    pub fn event(&self) -> String {
        let name = &self.places.record().name;
        match self.is_cancelled() {
            true => fill(self.texts().cancelled_subject, &[name]),
            false => name.clone(),
        }
    }

    pub fn amount(&self, amount: u64) -> String {
        price(
            self.profile.language,
            amount,
            &currency(self.places.record()),
        )
    }

    /// What is printed as the price of one ticket.
    fn ticket_price(&self, amount: u64) -> String {
        let language = self.profile.language;
        ticket_price(language, amount, &currency(self.places.record()))
    }

    /// Hash of what changes between two mails about an order. It is the same for every node that has the same state.
    pub fn content_hash(&self) -> String {
        let (order, name) = (self.order, &self.places.record().name);
        let tickets = order.tickets().count();
        let facts = [self.when(), self.place(), self.amount(order.amount())].join("\n");
        let hash = Sha256::digest(format!("{name}\n{facts}\n{tickets}"));
        text::hex(&hash[..8])
    }

    /// The sentence about the deadline of an unpaid order.
    pub fn reserved_until(&self) -> String {
        let language = self.profile.language;
        let record = self.places.record();
        // The notice of an earlier date can be written before the reservation is shortened.
        let end = end_of_event(record).filter(|end| *end > self.order.opened_at());
        let until = end.map_or(self.order.until, |end| end.min(self.order.until));
        let until = LocalTime::new(until, &record.details.time_zone);
        fill(
            ReminderTexts::of(language).opening,
            &[&until.deadline(language)],
        )
    }

    pub fn order_name(&self) -> String {
        order_name(self.order.id)
    }
}

/// An order's name for people: the end of its id.
pub fn order_name(order: OrderId) -> String {
    let id = format!("{:032X}", order.0);
    id[id.len() - 6..].to_owned()
}

/// One page for each valid ticket, in the order of the seats.
pub fn pages(context: &Context, words: &Words<'_>) -> Result<Vec<Page>, Problem> {
    let (places, order, t) = (words.places, words.order, words.texts());
    let record = places.record();
    let seller = context.seller(record);
    let answers = context.answers(words.holder, order.id).unwrap_or_default();
    let (mut pages, mut names) = (Vec::new(), Vec::new());
    for leg in order.held_legs() {
        let number = usize::from(leg.leg);
        let returned = order.returned_seats(number);
        let tickets = (0u8..).zip(order.leg_tickets(number));
        for (at, ticket) in tickets.filter(|(at, _)| !returned.contains(*at)) {
            let seat = match &leg.seats {
                LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(at)).copied(),
                LegSeats::Standing(_) => None,
            };
            let cost = order.seat_price(number, at);
            let kind = type_name(record, cost.map_or(0, |cost| cost.ticket_type));
            let label = ticket_label(places, leg.section, seat, kind.as_deref());
            let is_free = cost.is_some_and(|cost| is_complimentary(record, cost));
            let kind = type_label(words.profile.language, kind, is_free);
            let (holder, revision) = context.holder_and_revision(order, ticket)?;
            let is_theirs = holder == words.holder;
            let facts = TicketFacts {
                ticket,
                order: order.id,
                event: order.event,
                label: &label,
            };
            let coded = CodedTicket {
                facts,
                place: (leg.section, seat),
                revision,
                buyer: order.buyer,
            };
            let code = context.shown_code(record, &coded, words.for_house)?;
            let is_paper = matches!(code, ShownCode::Fixed { .. }) && record.details.changing_codes;
            if !is_theirs && !is_paper {
                // Its code is for somebody else, who can have asked the box office for paper.
                continue;
            }
            let (code, hint) = words.code(&code);
            let place = seat.map(|seat| places.seat(leg.section, seat));
            let section = record.section_name(leg.section);
            let written = WrittenPlace::new(t, section, place.as_ref());
            let door = places.entrance(leg.section).map(|door| (t.enter_by, door));
            let others: Vec<_> = door
                .into_iter()
                .chain(kind.map(|kind| (t.kind, kind)))
                .collect();
            let line = others
                .iter()
                .map(|(name, value)| format!(", {}", fill(t.labelled, &[name, value])));
            let line = written.name + &line.collect::<String>();
            names.push(match is_theirs {
                true => answers.name(record, number, at),
                false => order_contact(context, holder, order.id).map(Contact::called),
            });
            pages.push(Page {
                event: words.event(),
                seller: seller.clone(),
                when: words.when(),
                place: words.place(),
                label: written.label,
                line,
                colours: COLOURS[usize::from(places.zone(leg.section)) % COLOURS.len()],
                facts: written
                    .facts
                    .into_iter()
                    .chain(others)
                    .map(|(name, value)| (name.to_owned(), value))
                    .collect(),
                code,
                hint,
                notes: match words.is_for_buyer() {
                    true => vec![(
                        cost.map_or(String::new(), |cost| words.ticket_price(cost.price)),
                        t.fees.to_owned(),
                    )],
                    false => Vec::new(),
                },
                drawing: drawing(places, leg.section, seat, t),
            });
        }
    }
    let rules = holder_rules::text(context, words)?;
    let count = pages.len().to_string();
    for (number, (page, name)) in pages.iter_mut().zip(names).enumerate() {
        let position = fill(t.position, &[&(number + 1).to_string(), &count]);
        let order = format!("{position}, {}", fill(t.order, &[&words.order_name()]));
        let holder = name
            .or_else(|| words.profile.name.clone())
            .unwrap_or_else(|| words.profile.email.clone());
        page.notes.insert(0, (holder, order));
        page.notes.push((t.cannot_come.to_owned(), rules.clone()));
    }
    Ok(pages)
}

/// How a ticket names its seat or standing area.
struct WrittenPlace {
    /// `F 12`.
    label: String,
    /// `Stalls F 12`. Its spaces are ordinary ones, so that it is found in mails and calendars.
    name: String,
    /// Names and values beside the label.
    facts: Vec<(&'static str, String)>,
}

/// The words for the row and the seat of a place.
pub(crate) fn seat_words(language: Language) -> [&'static str; 2] {
    let t = OrderMailTexts::of(language);
    [t.row, t.seat]
}

impl WrittenPlace {
    fn new(t: &OrderMailTexts, section: &str, place: Option<&PlaceView>) -> Self {
        let Some(place) = place else {
            return Self {
                label: section.to_owned(),
                name: section.to_owned(),
                facts: vec![(t.block, section.to_owned())],
            };
        };
        let (row, seat, words) = (&place.row_label, &place.seat_label, [t.row, t.seat]);
        let mut facts = vec![(t.block, place.block.clone())];
        // The label has these words itself if the row is a number.
        if !has_number(row) {
            facts.extend([(t.row, row.clone()), (t.seat, seat.clone())]);
        }
        Self {
            label: chair_name(row, seat, words),
            name: place.name(words),
            facts,
        }
    }
}

/// The hall with the way to the seat; `None` without a hall plan.
fn drawing(
    places: &Places<'_>,
    section: SectionNo,
    seat: Option<SeatNo>,
    t: &OrderMailTexts,
) -> Option<Drawing> {
    let hall = places.hall()?;
    let own = places.section(section)?;
    let chair = seat.and_then(|seat| places.chair(section, seat));
    let point = |at: Point| [at.x as f32, at.y as f32];
    let outlines = |outlines: &mut dyn Iterator<Item = &Vec<Point>>| {
        outlines
            .map(|outline| outline.iter().copied().map(point).collect())
            .collect()
    };
    let of_kind = |kind: MarkKind| {
        let marks = hall.marks.iter().filter(move |mark| mark.kind == kind);
        marks
            .map(|mark| &mark.outline)
            .filter(|outline| outline.len() > 2)
    };
    let seat = seat.and_then(|seat| seat_id(places.record(), section, seat));
    let way = seat.and_then(|seat| places.way(&seat));
    let way = way.as_deref().unwrap_or_default();
    let door = places.entrance(section).filter(|_| !way.is_empty());
    Some(Drawing {
        frame: [0.0, 0.0, hall.size.x as f32, hall.size.y as f32],
        areas: outlines(&mut hall.blocks.iter().map(|block| &block.outline)),
        stages: outlines(&mut of_kind(MarkKind::Stage)),
        chairs: chairs(hall, own).into_iter().map(point).collect(),
        way: way.iter().copied().map(point).collect(),
        seat: chair.map(|chair| point(chair.at)),
        description: match door {
            Some(door) => fill(t.way, &[&door]),
            None => t.way_unknown.to_owned(),
        },
    })
}

fn chairs(hall: &Hall, own: &Section) -> Vec<Point> {
    let all: usize = hall
        .sections
        .iter()
        .map(|section| section.chairs().count())
        .sum();
    let is_shown = |section: &&Section| all <= CHAIRS_MAX || section.block == own.block;
    let shown = hall.sections.iter().filter(is_shown);
    shown
        .flat_map(|section| section.chairs().map(|(_, chair)| chair.at))
        .collect()
}

/// The names under which the calendar file and the mail know an order.
pub fn uid(order: &Order) -> String {
    text::id(order.id.0)
}
