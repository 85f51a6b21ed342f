//! The fields for the tickets, the seats and the deadline of a reservation.

use api_types::events::EventView;
use api_types::problem::Code;
use api_types::reservations::ReservedTickets;
use catalogue::text;
use ledger::Timestamp;
use locale::format::fill;
use web::shop::format::ticket_price;
use web::shop::pages::explained;
use web::shop::{Failure, Language, Refusal, Visitor};

use crate::organizer::form_state::FormState;
use crate::organizer::offers::{areas, categories, choices};
use crate::organizer::seating::EventSeats;
use crate::organizer::times::{end_of_day, to_field};
use crate::texts::{CorrectTexts, CounterTexts, GroupTexts, PageTexts};

/// The field of the ordinary ticket type, at which errors about all tickets appear.
const FIRST_COUNT: &str = "count-0";
const COMPLIMENTARY: &str = "complimentary";

pub struct Fields {
    language: Language,
    pub counts: Vec<Count>,
    /// Value and label of each price category and area.
    pub zones: Vec<(String, String)>,
    pub has_seats: bool,
    /// Whether the event sells only areas, of which none is the best.
    pub needs_choice: bool,
}

pub struct Count {
    pub field: String,
    pub label: String,
    ticket_type: Option<String>,
}

impl Count {
    pub fn is_complimentary(&self) -> bool {
        self.field == COMPLIMENTARY
    }
}

/// The seats that a form asks for. Both are empty if it names none.
#[derive(Default)]
pub struct Seats {
    pub ids: Vec<String>,
    pub sections: Vec<String>,
}

impl Fields {
    /// A retired ticket type has a field only if the reservation has it.
    pub fn new(visitor: &Visitor, event: &EventView, is_present: impl Fn(&str) -> bool) -> Self {
        let language = visitor.language;
        let g = GroupTexts::of(language);
        let types = event.ticket_types.iter().enumerate();
        let types = types.filter(|(_, it)| !it.retired || is_present(&it.name));
        let types = types.map(|(number, it)| Count {
            field: format!("count-{number}"),
            label: it.name.clone(),
            ticket_type: Some(it.name.clone()),
        });
        let untyped = |field: &str, label: &str| Count {
            field: field.to_owned(),
            label: label.to_owned(),
            ticket_type: None,
        };
        let mut counts: Vec<Count> = types.collect();
        if counts.is_empty() {
            counts.push(untyped(FIRST_COUNT, g.count));
        }
        counts.push(untyped(COMPLIMENTARY, g.complimentary));
        let zones = choices(event, visitor.shop.now(), |it| vec![it.current()]);
        let zones = zones.into_iter().map(|it| {
            let price = ticket_price(language, it.first().price, &event.currency);
            (it.key.clone(), format!("{}, {price}", it.label()))
        });
        Self {
            language,
            counts,
            zones: zones.collect(),
            has_seats: event.has_seats(),
            needs_choice: categories(event).is_empty(),
        }
    }

    pub fn fill(&self, input: &mut FormState, present: &[ReservedTickets]) {
        for count in &self.counts {
            let own = present.iter().filter(|line| {
                if count.is_complimentary() {
                    line.complimentary
                } else {
                    !line.complimentary && line.ticket_type == count.ticket_type
                }
            });
            input.set(&count.field, own.map(|line| line.count).sum::<u8>().to_string());
        }
    }

    pub fn tickets(&self, input: &mut FormState) -> Vec<ReservedTickets> {
        let mut tickets = Vec::new();
        for Count { field, ticket_type, .. } in &self.counts {
            match input.text(field).parse() {
                Ok(count) => tickets.push(ReservedTickets {
                    ticket_type: ticket_type.clone(),
                    count,
                    complimentary: field == COMPLIMENTARY,
                }),
                Err(_) if input.text(field).is_empty() => {}
                Err(_) => input.refuse(field, GroupTexts::of(self.language).no_count),
            }
        }
        tickets
    }

    /// Notes at a field why the API has refused these tickets.
    pub fn explain(&self, input: &mut FormState, tickets: &[ReservedTickets], refusal: Refusal) -> Result<(), Failure> {
        let (g, k) = (GroupTexts::of(self.language), CounterTexts::of(self.language));
        let seats = if input.text("rows").is_empty() { "zone" } else { "rows" };
        let is_possible = (1..=usize::from(ledger::limits::SEATS_PER_ORDER_MAX)).contains(&total(tickets));
        let (field, why) = match (refusal.code(), refusal.text("field")) {
            (Some(Code::SEAT_TAKEN), _) if refusal.text("area").is_some() => ("zone", g.tier_sold_out),
            (Some(Code::ALLOWANCE_EXCEEDED), Some("event_id")) => ("date", g.pay_first),
            (Some(Code::SECTION_UNKNOWN), Some("event_id")) => ("date", g.not_on_date),
            (Some(Code::ROLE_MISSING), _) => (seats, g.complimentary_stays),
            (Some(Code::FIELD_INVALID), Some("sections")) => (seats, g.other_kind),
            (Some(Code::SEAT_TAKEN), _) => (seats, g.taken),
            (Some(Code::NOT_ENOUGH_SEATS), _) if self.has_seats => (seats, g.not_together),
            (Some(Code::TOO_MANY_SEATS), _) => (seats, g.too_scattered),
            (_, Some("tickets")) if refusal.text("reason") == Some("mixed") => (FIRST_COUNT, g.mixed),
            (_, Some("seat_ids")) => (seats, PageTexts::of(self.language).companion_only),
            (_, Some("tickets")) if is_possible => (COMPLIMENTARY, g.has_promo_code),
            (_, Some("tickets")) => (FIRST_COUNT, g.no_count),
            (_, Some(field)) if field.starts_with("tickets[") => (FIRST_COUNT, g.no_type),
            (_, Some("event_id")) if !input.text("date").is_empty() => ("date", g.no_date),
            (_, Some("until")) => ("until", g.no_day),
            (_, Some("email")) => ("email", k.no_email),
            (_, Some("name")) => ("name", g.no_name),
            _ => {
                input.refuse(seats, explained(self.language, refusal)?.1);
                return Ok(());
            }
        };
        input.refuse(field, why);
        Ok(())
    }
}

fn total(tickets: &[ReservedTickets]) -> usize {
    tickets.iter().map(|line| usize::from(line.count)).sum()
}

/// Written rows take precedence over the category.
pub async fn seats(
    visitor: &Visitor,
    event: &EventView,
    tickets: &[ReservedTickets],
    input: &mut FormState,
) -> Result<Seats, Failure> {
    let (g, mut seats) = (GroupTexts::of(visitor.language), Seats::default());
    if input.text("rows").is_empty() {
        let all = choices(event, visitor.shop.now(), |it| {
            Vec::from_iter(it.tier_for(total(tickets)))
        });
        let chosen = all.into_iter().find(|it| it.key == input.text("zone"));
        let sections = chosen.map_or(Vec::new(), |it| it.sections);
        for line in tickets.iter().filter(|it| it.count > 0 && !sections.is_empty()) {
            let mut types = event.ticket_types.iter().enumerate();
            if let Some((number, kind)) = types.find(|(_, it)| line.ticket_type.as_ref() == Some(&it.name))
                && sections.iter().all(|it| it.excluded_types.contains(&kind.name))
            {
                input.refuse(&format!("count-{number}"), g.type_not_here);
            }
        }
        seats.sections = sections.iter().map(|it| it.name.clone()).collect();
        if seats.sections.is_empty() && !input.text("zone").is_empty() {
            let mut offers = areas(event, visitor.shop.now()).into_iter();
            let offer = offers.find(|it| it.key == input.text("zone"));
            let why = offer.map(|it| it.too_few(visitor.language, it.remaining()));
            input.refuse("zone", why.as_deref().unwrap_or(g.not_together));
        }
        return Ok(seats);
    }
    let all = EventSeats::load(&visitor.shop, visitor.person()?, event).await?;
    match all.choose(input.get("rows"), std::iter::empty()) {
        Ok(chosen) if chosen.ids.len() == total(tickets) => seats.ids = chosen.ids,
        Ok(chosen) => {
            let [seats, tickets] = [chosen.ids.len(), total(tickets)].map(|it| it.to_string());
            input.refuse("rows", fill(g.other_count, &[&seats, &tickets]));
        }
        Err(line) => input.refuse("rows", fill(CorrectTexts::of(visitor.language).no_seats, &[&line])),
    }
    Ok(seats)
}

/// Keeps the search for the best seats of a new reservation out of the areas.
pub fn avoid_areas(language: Language, event: &EventView, seats: &mut Seats, input: &mut FormState) {
    if seats.ids.is_empty() && seats.sections.is_empty() && !event.areas.is_empty() {
        let sections = event.sections.iter().filter(|it| it.area.is_none());
        seats.sections = sections.map(|it| it.name.clone()).collect();
        if seats.sections.is_empty() {
            input.refuse("zone", GroupTexts::of(language).choose_area);
        }
    }
}

/// The day that a new or renewed reservation gets, unless the clerk enters another.
pub fn usual_day(event: &EventView, now: Timestamp) -> String {
    const USUAL_MS: u64 = 14 * 86_400_000;
    let starts_at = event.about.starts_at.as_deref().and_then(text::parse_time);
    let latest = now.plus_ms(USUAL_MS);
    day_of(event, &text::time(starts_at.unwrap_or(latest).clamp(now, latest)))
}

/// The end of the day in the field `until`. A day after the event is a typing error, and a reservation cannot be
/// shortened.
pub fn until(visitor: &Visitor, event: &EventView, input: &mut FormState) -> String {
    let until = end_of(event, input.text("until"));
    let last = event.about.ends_at.as_ref().or(event.about.starts_at.as_ref());
    let today = day_of(event, &text::time(visitor.shop.now()));
    if last.is_some_and(|last| day_of(event, &until) > day_of(event, last).max(today)) {
        input.refuse("until", GroupTexts::of(visitor.language).after_event);
    }
    until
}

/// The value of a date field for a time of the API.
pub fn day_of(event: &EventView, at: &str) -> String {
    let mut day = to_field(Some(at), event.about.time_zone.as_deref().unwrap_or_default());
    day.truncate("YYYY-MM-DD".len());
    day
}

/// The last minute of a day at the venue, for the API. Empty if it is no day, which the API refuses.
pub fn end_of(event: &EventView, day: &str) -> String {
    end_of_day(event, day).map(text::time).unwrap_or_default()
}
