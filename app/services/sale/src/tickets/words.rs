//! Texts that describe an order and its event in the buyer's language, for emails, documents and wallet passes.

use api_types::orders::currency;
use api_types::translations::translate;
use base::Context;
use base::halls::Places;
use base::people::profile::Profile;
use catalogue::{AreaDetails, EventRecord, text};
use ledger::events::{AreaKind, Sale};
use ledger::orders::Order;
use ledger::outcome::HeldLeg;
use ledger::{BuyerId, Money, OrderId, SectionNo};
use locale::Language;
use locale::format::{LocalTime, fill, price, ticket_price};
use sha2::{Digest, Sha256};

use super::days::Schedule;
use super::shown_code::ShownCode;
use crate::events::about::{end_of_event, place_line};
use crate::texts::{OrderMailTexts, ReminderTexts, ReservationTexts};

/// An order with its event and the recipient's profile: the inputs from which emails, documents and wallet passes are
/// written.
pub struct Words<'a> {
    pub places: &'a Places<'a>,
    pub order: &'a Order,
    /// The holder of the tickets: the buyer, or a person who has received tickets of the order by a transfer.
    pub holder: BuyerId,
    /// Whether the text is for the order's buyer, or for the customer who has taken their place
    /// ([`customer_of`](crate::mails::holders::customer_of)). Other holders must not see what the buyer has paid.
    pub for_buyer: bool,
    /// Whether the tickets are rendered for the organizer's staff to print at the box office, instead of for the ticket
    /// holder.
    pub for_house: bool,
    /// The holder's profile, which determines the language and the email address.
    pub profile: &'a Profile,
    /// Address of the order's page in the shop.
    pub page: Option<String>,
}

/// Address of an order's page; `None` if the shop's address is not configured.
pub fn order_page(context: &Context, order: &Order) -> Option<String> {
    let shop = context.url_of_event(order.event);
    shop.map(|url| format!("{url}/o/{}", text::id(order.id.0)))
}

/// A text of the event's organizer in a reader's language.
pub fn translated<'a>(record: &'a EventRecord, language: Language, original: &'a str) -> &'a str {
    translate(&record.details.translations, language, original)
}

pub fn event_name(record: &EventRecord, language: Language) -> &str {
    translated(record, language, &record.name)
}

/// An event's name with its start in venue time, or with its first and last day, for the subject of an email.
pub fn dated_name(record: &EventRecord, language: Language) -> String {
    name_with_days(record, &Schedule::of(&record.details, &[]), language)
}

/// An event's name with the dates of the schedule `days`, see [`dated_name`].
pub fn name_with_days(record: &EventRecord, days: &Schedule<'_>, language: Language) -> String {
    with_days(event_name(record, language), record, days, language)
}

fn with_days(name: &str, record: &EventRecord, days: &Schedule<'_>, language: Language) -> String {
    let start = record
        .details
        .starts_at
        .map(|at| LocalTime::new(at, &record.details.time_zone));
    match days.dates(language).or_else(|| Some(start?.short_with_year(language))) {
        Some(date) => format!("{name}, {date}"),
        None => name.to_owned(),
    }
}

/// Formats when tickets are valid: their days if they have any, and otherwise the event's date and time. Returns an
/// empty string if neither is known.
pub fn when(record: &EventRecord, days: &Schedule<'_>, language: Language) -> String {
    let details = &record.details;
    let time = |at| LocalTime::new(at, &details.time_zone).date_and_clock(language);
    let begins = || details.starts_at.map(time);
    days.text(language).or_else(begins).unwrap_or_default()
}

impl<'a> Words<'a> {
    /// A text of the organizer in the holder's language.
    pub fn translated(&self, original: &str) -> String {
        translated(self.places.record(), self.profile.language, original).to_owned()
    }

    /// The event's name in the holder's language.
    pub fn name(&self) -> String {
        self.translated(&self.places.record().name)
    }

    /// The event's untranslated name with the dates of the order's tickets, for invoices.
    pub fn original_dated_name(&self) -> String {
        let record = self.places.record();
        with_days(&record.name, record, &self.schedule(), self.profile.language)
    }

    /// The event's name in the holder's language, with the dates of the order's tickets, for the subject of an email.
    pub fn dated_name(&self) -> String {
        name_with_days(self.places.record(), &self.schedule(), self.profile.language)
    }

    /// The days on which the order's tickets are valid. Returned tickets are ignored, unless all tickets were returned.
    pub fn schedule(&self) -> Schedule<'a> {
        let legs = self.order.held_legs();
        let has_places = |leg: &&HeldLeg| {
            let returned = self.order.returned_seats(usize::from(leg.leg));
            (0..leg.seats.count() as u8).any(|at| !returned.contains(at))
        };
        let has_any = legs.iter().any(|leg| has_places(&leg));
        let legs = legs.iter().filter(|leg| !has_any || has_places(leg));
        self.schedule_of(&legs.map(|leg| leg.section).collect::<Vec<_>>())
    }

    pub fn schedule_of(&self, sections: &[SectionNo]) -> Schedule<'a> {
        Schedule::of(&self.places.record().details, sections)
    }

    pub fn texts(&self) -> &'static OrderMailTexts {
        OrderMailTexts::of(self.profile.language)
    }

    /// A line such as `Total: €10`.
    pub fn labelled(&self, label: &str, value: &str) -> String {
        fill(self.texts().labelled, &[label, value])
    }

    /// The labels "Row" and "Seat" in the holder's language.
    pub fn row_and_seat(&self) -> [&'static str; 2] {
        [self.texts().row, self.texts().seat]
    }

    /// Returns the content of the QR code that is printed on a ticket, and the instructions that are printed beside it.
    /// The content is empty in two cases:
    ///
    /// - The ticket has a rotating code, which only a phone can show.
    /// - The box office has already printed the ticket.
    pub fn code(&self, code: &ShownCode, area: Option<&AreaDetails>) -> (String, String) {
        let t = self.texts();
        let hint = match area {
            Some(area) if area.is_extra() => t.show_extra,
            Some(area) if area.days.len() > 1 => t.show_pass,
            _ => t.show_code,
        };
        match code {
            // The code to type has a line of its own, because it must not be broken over two.
            ShownCode::Fixed { code, short } => (code.clone(), format!("{hint}\n{short}")),
            ShownCode::Changing { .. } => (String::new(), self.code_on_phone()),
            ShownCode::Printed => (String::new(), t.code_printed.to_owned()),
        }
    }

    /// The text that tells the holder to show the ticket on a phone, because its QR code changes regularly. The URL of
    /// the order's page follows if it is known.
    pub fn code_on_phone(&self) -> String {
        let t = self.texts();
        match &self.page {
            Some(page) => format!("{}\n{page}", t.code_on_phone),
            None => t.code_on_phone.to_owned(),
        }
    }

    /// Date and time of the event, or the days of the order; empty if they are not known.
    pub fn when(&self) -> String {
        self.when_of(&self.schedule())
    }

    /// The days of the schedule `days`, or else the event's date and time; empty if they are not known.
    pub fn when_of(&self, days: &Schedule<'_>) -> String {
        when(self.places.record(), days, self.profile.language)
    }

    /// Venue, address and town.
    pub fn address(&self) -> String {
        let record = self.places.record();
        let details = &record.details;
        place_line([&record.venue, &details.address, &details.town].map(Some))
    }

    /// When the doors open; `None` if that is not known, or if each day has its own time.
    pub fn doors(&self) -> Option<String> {
        let details = &self.places.record().details;
        let doors = LocalTime::new(
            details.doors_at.filter(|_| details.days.is_empty())?,
            &details.time_zone,
        );
        let clock = doors.clock(self.profile.language);
        Some(format!("{} {clock}.", self.texts().doors))
    }

    /// The line with venue, address and town, followed by the time at which the doors open.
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

    /// Whether the order was paid with test money.
    pub fn is_test(&self) -> bool {
        self.order.invoice().is_some_and(|it| it.issued.is_test())
    }

    /// The event's name, marked if the event is cancelled or the order is a test.
    pub fn event(&self) -> String {
        let name = if self.is_test() {
            self.labelled(self.texts().test_ticket, &self.name())
        } else {
            self.name()
        };
        if self.is_cancelled() {
            fill(self.texts().cancelled_subject, &[&name])
        } else {
            name
        }
    }

    pub fn amount(&self, amount: Money) -> String {
        price(self.profile.language, amount.0, &currency(self.places.record()))
    }

    /// The printed price of one ticket.
    pub(crate) fn ticket_price(&self, amount: Money) -> String {
        let language = self.profile.language;
        ticket_price(language, amount.0, &currency(self.places.record()))
    }

    /// A hash of the details that can differ between two emails about an order: the event's name, time and venue, the
    /// price and the number of tickets. It is the same on every node that has the same state.
    pub fn content_hash(&self) -> String {
        let (order, name) = (self.order, &self.places.record().name);
        let tickets = order.tickets().count();
        let facts = [self.when(), self.place(), self.amount(order.amount())].join("\n");
        let hash = Sha256::digest(format!("{name}\n{facts}\n{tickets}"));
        text::hex(&hash[..8])
    }

    /// Whether the order consists of donations only, so that no text may speak of its tickets.
    pub fn is_donation(&self) -> bool {
        let legs = self.order.held_legs();
        !legs.is_empty() && legs.iter().all(|leg| self.is_donation_leg(leg))
    }

    pub(crate) fn is_donation_leg(&self, leg: &HeldLeg) -> bool {
        let area = self.places.record().details.area_of(leg.section);
        area.is_some_and(|area| area.kind == AreaKind::Donation)
    }

    /// The deadline of an unpaid order.
    pub fn deadline(&self) -> LocalTime {
        let record = self.places.record();
        // The notice of an earlier date can be written before the reservation is shortened.
        let end = end_of_event(record).filter(|end| *end > self.order.opened_at());
        let until = end.map_or(self.order.until, |end| end.min(self.order.until));
        LocalTime::new(until, &record.details.time_zone)
    }

    /// The sentence about the deadline of an unpaid order.
    pub fn reserved_until(&self) -> String {
        let language = self.profile.language;
        let t = ReminderTexts::of(language);
        let sentence = if self.is_donation() {
            t.donation_opening
        } else {
            t.opening
        };
        fill(sentence, &[&self.deadline().deadline(language)])
    }

    /// How the customer pays for a box office reservation, or gets its tickets if they are free. `has_link`: a link to
    /// the order follows.
    pub fn how_to_pay(&self, has_link: bool) -> String {
        let t = ReminderTexts::of(self.profile.language);
        let sentence = match (self.order.amount().is_zero(), has_link) {
            (false, false) => t.pay,
            (false, true) => t.pay_online,
            (true, false) => t.free,
            (true, true) => t.free_online,
        };
        fill(sentence, &[&self.order_name()])
    }

    /// The label of an unpaid order's total.
    pub(crate) fn total_label(&self) -> &'static str {
        let t = ReservationTexts::of(self.profile.language);
        if self.order.amount().is_zero() {
            t.free_total
        } else {
            t.total
        }
    }

    pub fn order_name(&self) -> String {
        order_name(self.order.id)
    }
}

/// The order number that is shown to buyers: the last six hexadecimal digits of the order's id.
pub fn order_name(order: OrderId) -> String {
    let id = format!("{:032X}", order.0);
    id[id.len() - 6..].to_owned()
}
