//! The fields on the front and the back of a ticket (`PassFields`, `PassFieldContent`).

use serde::Serialize;

use super::Labels;
use crate::Ticket;

/// A group has room for four fields on the front.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Fields<'a> {
    /// Also visible while tickets lie on top of each other.
    header_fields: Vec<Field<'a>>,
    primary_fields: Vec<Field<'a>>,
    secondary_fields: Vec<Field<'a>>,
    auxiliary_fields: Vec<Field<'a>>,
    back_fields: Vec<Field<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Field<'a> {
    /// Unique in the ticket. Phones compare the values of a key to find out what has changed.
    key: &'static str,
    label: &'static str,
    value: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    change_message: Option<String>,
    #[serde(flatten)]
    time: Option<TimeStyle>,
}

/// Shows a time as at the place of the event, in the phone's language.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TimeStyle {
    date_style: &'static str,
    time_style: &'static str,
    ignores_time_zone: bool,
}

/// A text with the place of the new value as Apple writes it: `%@` instead of `{0}`.
pub(super) fn message(text: &str) -> String {
    if text.contains("{0}") {
        text.replace('%', "%%").replace("{0}", "%@")
    } else {
        text.to_owned()
    }
}

impl<'a> Field<'a> {
    /// `None` without a value.
    fn new(key: &'static str, label: &'static str, value: &'a str) -> Option<Self> {
        let field = Self {
            key,
            label,
            value,
            change_message: None,
            time: None,
        };
        Some(field).filter(|field| !field.value.is_empty())
    }

    fn optional(key: &'static str, label: &'static str, value: &'a Option<String>) -> Option<Self> {
        Self::new(key, label, value.as_deref()?)
    }

    /// `text`: what the phone says when the value has changed.
    fn announced(self, text: &str) -> Self {
        let change_message = Some(message(text));
        Self { change_message, ..self }
    }

    fn time(self, date_style: &'static str) -> Self {
        let time = Some(TimeStyle {
            date_style,
            time_style: "PKDateStyleShort",
            ignores_time_zone: true,
        });
        Self { time, ..self }
    }
}

impl<'a> Fields<'a> {
    pub(super) fn new(ticket: &'a Ticket, t: &Labels) -> Self {
        let (event, place) = (&ticket.event, &ticket.place);
        let announced = |field: Option<Field<'a>>, text| field.map(|field| field.announced(text));
        let fields = |fields: Vec<Option<Field<'a>>>| fields.into_iter().flatten().collect();
        let door = Field::optional("door", t.door, &place.door);
        let when = Field::optional("when", t.when, &event.starts_at);
        let when = when.map(|when| when.time("PKDateStyleMedium"));
        let venue = Field::new("place", t.place, &event.venue);
        let section = Field::new("section", t.section, &place.section);
        let seat = Field::optional("seat", t.seat, &place.label);
        let holder = Field::new("holder", t.holder, &ticket.holder);
        let doors = Field::optional("doors", t.doors, &event.doors_at);
        Self {
            header_fields: fields(vec![announced(door, t.door_changed)]),
            primary_fields: fields(vec![Field::new("event", t.event, &event.name)]),
            secondary_fields: fields(vec![announced(when, t.when_changed), announced(venue, t.place_changed)]),
            auxiliary_fields: fields(vec![
                announced(section, t.section_changed),
                announced(seat, t.seat_changed),
                Field::optional("kind", t.kind, &ticket.kind),
                Field::optional("days", t.days, &ticket.days),
                announced(holder, t.holder_changed),
            ]),
            back_fields: fields(vec![
                Field::new("full-name", t.event, &event.name),
                doors.map(|doors| doors.time("PKDateStyleFull")),
                Field::new("address", t.address, &event.address),
                Field::new("order", t.order, &ticket.order.name),
                Field::optional("page", t.page, &ticket.order.page),
                Field::new("terms", t.terms, &event.terms),
                Field::new("contact", t.contact, &event.contact),
                Field::new("seller", t.seller, &event.seller),
            ]),
        }
    }

    /// All texts that are no labels.
    pub(super) fn values(&self) -> impl Iterator<Item = &'a str> {
        let groups = [
            &self.header_fields,
            &self.primary_fields,
            &self.secondary_fields,
            &self.auxiliary_fields,
            &self.back_fields,
        ];
        groups.into_iter().flatten().map(|field| field.value)
    }
}
