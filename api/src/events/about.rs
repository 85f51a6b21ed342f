//! What people read about an event, in requests and answers.

use catalogue::{DocumentId, EventDetails};
use ledger::event::AfterSale;
use ledger::{ShardId, Timestamp, version};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::doors::{self, DoorRules};
use super::questions::{self, Question};
use crate::after_sale::AfterSaleRules;
use crate::halls::recognise_picture;
use crate::problem::Problem;
use crate::receipts::Tax;
use crate::state::AppState;
use catalogue::text;
use locale::format::known;

const LINE_CHARS_MAX: usize = 200;
const TEXT_CHARS_MAX: usize = 10_000;

/// What people read about an event. Absent fields are unknown, or stay as they are when an event is changed. If `starts_at` moves to
/// another day, or past one of the other times, absent times keep their distance to it, as do unchanged ones in `doors` and `after_sale`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct About {
    /// When the event begins, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub starts_at: Option<String>,
    /// When people are let in, RFC 3339. Doors refuse scans before.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub doors_at: Option<String>,
    /// When the event ends, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// When tickets are no longer sold online, RFC 3339. By default when the event begins.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub sale_ends_at: Option<String>,
    /// Name of the venue's time zone, as in `Europe/Berlin`. Times are shown in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 64)]
    pub time_zone: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub town: Option<String>,
    /// Street and number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub address: Option<String>,
    /// Paragraphs are separated by empty lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub description: Option<String>,
    /// Id of a picture, see `POST /api/v1/pictures`. An empty text removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
    /// Who sells the tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub seller: Option<String>,
    /// Youngest age at which people get in; 0 for everybody.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 99)]
    pub age_min: Option<u8>,
    /// When tickets can be returned.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub refund_rules: Option<String>,
    /// Whether people who have left may come in again with the same ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub re_entry: Option<bool>,
    /// `true`: buyers who choose seats themselves cannot leave a single free one beside them, as long as other seats are possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_single_seats: Option<bool>,
    /// `true`: the codes of tickets change on the phones of their holders, so that a picture of a code is soon worthless. Can be chosen
    /// until the first ticket is sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changing_codes: Option<bool>,
    /// Doors that serve a part of the hall only, or that have times of their own. Stewards at other doors are told where to send
    /// people.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 250)]
    pub doors: Option<Vec<DoorRules>>,
    /// What the holder of each ticket is asked. The answers belong to orders, see `GET /api/v1/orders/{id}/answers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 10)]
    pub questions: Option<Vec<Question>>,
    /// Who sells the tickets, and the tax in their prices, as receipts and invoices state it. Absent in public answers: see
    /// `GET /api/v1/events/{id}/tax`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax: Option<Tax>,
    /// Absent: tickets can be passed on, and only the organizer returns them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_sale: Option<AfterSaleRules>,
}

impl About {
    pub fn of(details: &EventDetails) -> Self {
        Self {
            starts_at: details.starts_at.map(text::time),
            doors_at: details.doors_at.map(text::time),
            ends_at: details.ends_at.map(text::time),
            sale_ends_at: details.sale_ends_at.map(text::time),
            time_zone: known(&details.time_zone),
            town: known(&details.town),
            address: known(&details.address),
            description: known(&details.description),
            picture: details.picture.map(|picture| text::id(picture.0)),
            seller: known(&details.seller),
            age_min: Some(details.age_min).filter(|age| *age > 0),
            refund_rules: known(&details.refund_rules),
            re_entry: Some(true).filter(|_| details.re_entry),
            no_single_seats: Some(true).filter(|_| details.no_single_seats),
            changing_codes: Some(true).filter(|_| details.changing_codes),
            doors: Some(details.doors.iter().map(DoorRules::of).collect())
                .filter(|doors: &Vec<DoorRules>| !doors.is_empty()),
            questions: Some(details.questions.iter().map(Question::of).collect())
                .filter(|questions: &Vec<Question>| !questions.is_empty()),
            tax: Tax::of_event(details),
            after_sale: AfterSaleRules::of(details),
        }
    }

    /// Checks the given fields and writes them into `details`.
    ///
    /// # Errors
    /// The first field that is not valid.
    pub fn apply(&self, state: &AppState, details: &mut EventDetails) -> Result<(), Problem> {
        for (field, given, max, known) in [
            ("town", &self.town, LINE_CHARS_MAX, &mut details.town),
            (
                "address",
                &self.address,
                LINE_CHARS_MAX,
                &mut details.address,
            ),
            ("seller", &self.seller, LINE_CHARS_MAX, &mut details.seller),
            (
                "description",
                &self.description,
                TEXT_CHARS_MAX,
                &mut details.description,
            ),
            (
                "refund_rules",
                &self.refund_rules,
                TEXT_CHARS_MAX,
                &mut details.refund_rules,
            ),
        ] {
            if let Some(given) = given {
                let is_line = max == LINE_CHARS_MAX;
                let is_text = |letter: char| !letter.is_control() || letter == '\n' && !is_line;
                let is_seen = given.trim().is_empty() || charts::is_visible(given);
                if given.chars().count() > max || !given.chars().all(is_text) || !is_seen {
                    let detail = format!("at most {max} printable characters");
                    return Err(Problem::field(format!("about.{field}"), detail));
                }
                *known = given.trim().to_owned();
            }
        }
        if let Some(zone) = &self.time_zone {
            if !zone.is_empty() && jiff::tz::TimeZone::get(zone).is_err() {
                let detail = "no such time zone; write it as in Europe/Berlin";
                return Err(Problem::field("about.time_zone", detail));
            }
            details.time_zone.clone_from(zone);
        }
        let time = |field: &str, given: &Option<String>, known: &mut Option<Timestamp>| {
            if let Some(given) = given {
                let invalid =
                    || Problem::field(format!("about.{field}"), "an RFC 3339 time since 1970");
                *known = Some(text::parse_time(given).ok_or_else(invalid)?);
            }
            Ok::<_, Problem>(())
        };
        time("starts_at", &self.starts_at, &mut details.starts_at)?;
        time("doors_at", &self.doors_at, &mut details.doors_at)?;
        time("ends_at", &self.ends_at, &mut details.ends_at)?;
        time(
            "sale_ends_at",
            &self.sale_ends_at,
            &mut details.sale_ends_at,
        )?;
        let is_before = |end: Option<Timestamp>, start| end.is_some_and(|end| Some(end) <= start);
        if is_before(details.ends_at, details.starts_at) {
            let detail = "the event must end after it begins";
            return Err(Problem::field("about.ends_at", detail));
        }
        if self.sale_ends_at.is_some() && is_before(details.sale_ends_at, Some(state.backend.now()))
        {
            return Err(Problem::field("about.sale_ends_at", "a time in the future"));
        }
        if self.starts_at.is_some() && details.starts_at <= Some(state.backend.now()) {
            return Err(Problem::field("about.starts_at", "a time in the future"));
        }
        if details.doors_at > details.starts_at {
            let detail = "the doors must open before the event begins";
            return Err(Problem::field("about.doors_at", detail));
        }
        if let Some(age) = self.age_min {
            if age > 99 {
                return Err(Problem::field("about.age_min", "0 to 99"));
            }
            details.age_min = age;
        }
        details.re_entry = self.re_entry.unwrap_or(details.re_entry);
        details.no_single_seats = self.no_single_seats.unwrap_or(details.no_single_seats);
        details.changing_codes = self.changing_codes.unwrap_or(details.changing_codes);
        if let Some(doors) = &self.doors {
            details.doors = doors::read(doors)?;
        }
        if let Some(questions) = &self.questions {
            details.questions = questions::read(questions)?;
        }
        if let Some(tax) = &self.tax {
            details.tax = tax.read()?;
        }
        if let Some(rules) = &self.after_sale {
            rules.apply(details)?;
            if details.after_sale != AfterSale::default() {
                state.require_version(ShardId(1), version::AFTER_SALE)?;
            }
        }
        doors::check_times(&details.doors, details.doors_at)?;
        if self.picture.as_deref() == Some("") {
            details.picture = None;
        } else if let Some(picture) = &self.picture {
            let id = text::parse_id(picture).map(DocumentId);
            let document = id.and_then(|id| state.backend.document(id));
            if document.is_none_or(|document| recognise_picture(&document).is_err()) {
                let detail = "no such picture; upload it to /api/v1/pictures first";
                return Err(Problem::field("about.picture", detail));
            }
            details.picture = id;
        }
        Ok(())
    }
}

/// Venue, address and town, as people read them. Unknown ones are left out.
pub fn place_line(parts: [Option<&String>; 3]) -> String {
    let parts = parts.into_iter().flatten().filter(|part| !part.is_empty());
    parts.map(String::as_str).collect::<Vec<_>>().join(", ")
}
