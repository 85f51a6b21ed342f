//! A visitor's choice of seats, as a form sends it and as an address contains it.
//!
//! The address leads back to the choice after signing in, also in another browser, to which the link in the mail leads.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::orders::OrderView;
use api_types::reserve::{ReserveRequest, StandingWant};
use axum::extract::Query;
use catalogue::text;
use http::Uri;
use serde::Deserialize;

use super::ticket_types::wants;
use super::wish::{COUNT_MAX, Wish};
use crate::shop::areas::counted_name;
use crate::shop::event_facts::dates;
use crate::shop::own_path::encode;
use crate::shop::packed::{pack, unpack};
use crate::shop::pages::entries::{Entries, is_extra};
use crate::shop::places::{joined, names};
use crate::shop::texts::fill;
use crate::shop::{Form, Shop, Visitor, places};
use crate::texts::PageTexts;

/// Signing in accepts addresses of 1,000 bytes, in which this one is encoded once more.
const QUERY_BYTES_MAX: usize = 600;
/// Encoding does not lengthen a packed choice.
const PACKED_BYTES_MAX: usize = 800;

#[derive(Clone, Debug, Default)]
pub struct Choice {
    pub wish: Wish,
    /// Ids of seats.
    pub seats: Vec<String>,
    /// Number of places by standing section.
    pub standing: BTreeMap<String, u8>,
    /// How many of these have a further ticket type: by section or id of the seat, and by the type's number from 1.
    pub types: BTreeMap<(String, usize), u8>,
}

/// The field for the quantity of a ticket type: `standing-Floor` for the ordinary one, and `type1-Floor` for the next.
pub fn field_name(place: &str, ticket_type: usize) -> String {
    match ticket_type {
        0 => format!("standing-{place}"),
        number => format!("type{number}-{place}"),
    }
}

fn parse_field_name(name: &str) -> Option<(&str, usize)> {
    match name.split_once('-')? {
        ("standing", place) => Some((place, 0)),
        (prefix, place) => Some((place, prefix.strip_prefix("type")?.parse().ok()?)),
    }
}

/// A list in an address. Commas separate its entries, and a comma within an entry is doubled.
fn join_list(entries: &[String]) -> String {
    Vec::from_iter(entries.iter().map(|it| it.replace(',', ",,"))).join(",")
}

/// The entries of a [`join_list`]. No name contains a NUL character.
fn split_list(list: &str) -> Vec<String> {
    let list = list.replace(",,", "\0");
    let entries = list.split(',').filter(|it| !it.is_empty());
    entries.map(|it| it.replace('\0', ",")).collect()
}

/// The query of the page's address.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct SeatsQuery {
    /// The section whose seats are listed, if the event has too many to list them all.
    pub section: Option<String>,
    /// Ids of seats, separated by commas.
    seats: String,
    /// As in `2 Floor`, separated by commas. `2:1 Floor` has the ticket type with the number 1.
    standing: String,
    /// Both lists of a choice that is too long for these two parameters.
    packed: String,
    /// The unpaid order to which extras are added.
    pub order: String,
    count: Option<u16>,
    max_price: u64,
    accessible: u8,
}

impl SeatsQuery {
    /// `earlier` is what the visitor has asked for before. The address may say something else.
    pub fn choice(&self, earlier: Option<Wish>) -> Choice {
        let fits = |list: &[String]| list.len() <= usize::from(COUNT_MAX);
        let (seats, standing) = unpack::<(Vec<String>, Vec<String>)>(&self.packed)
            .filter(|(seats, standing)| fits(seats) && fits(standing))
            .unwrap_or_else(|| (split_list(&self.seats), split_list(&self.standing)));
        let mut choice = Choice {
            wish: match self.count {
                None => earlier.unwrap_or_default(),
                Some(count) => Wish {
                    count,
                    max_price: self.max_price,
                    accessible: self.accessible == 1,
                },
            },
            seats,
            ..Choice::default()
        };
        for places in standing {
            let (count, section) = places.split_once(' ').unwrap_or_default();
            let (count, ticket_type) = count.split_once(':').unwrap_or((count, "0"));
            if let (Ok(count), Ok(ticket_type)) = (count.parse(), ticket_type.parse()) {
                choice.add(section, ticket_type, count);
            }
        }
        choice
    }
}

impl Choice {
    pub fn of(form: &Form) -> Self {
        let mut choice = Self {
            wish: Wish::of(form),
            seats: form.list("seat"),
            ..Self::default()
        };
        for (name, value) in &form.0 {
            if let (Some((place, ticket_type)), Ok(count)) = (parse_field_name(name), value.parse()) {
                choice.add(place, ticket_type, count);
            }
        }
        choice
    }

    /// The seats and places of an order, with their ticket types.
    pub fn of_order(event: &EventView, order: &OrderView) -> Self {
        let mut choice = Self::default();
        for seat in &order.seats {
            choice.seats.extend(seat.seat_id().map(str::to_owned));
            let mut types = event.ticket_types.iter();
            let number = types.position(|it| Some(&*it.name) == seat.ticket_type());
            let place = seat.seat_id().unwrap_or(seat.section());
            choice.add(place, number.unwrap_or(0), seat.ticket_count());
        }
        choice
    }

    /// Chooses the quantities of an order that has ended. Its seats may be taken by now, and their extras have a step
    /// of their own.
    pub fn add_entries(&mut self, event: &EventView, entries: &Entries) {
        for (place, kind, count) in &entries.lines {
            let is_standing = event.sections.iter().any(|it| it.name == *place);
            if is_standing && !(event.has_seats() && is_extra(event, place)) {
                let number = event.ticket_types.iter().position(|it| it.name == *kind);
                self.add(place, number.unwrap_or(0), *count);
            }
        }
    }

    /// Adds places of a standing section, or gives a chosen seat its ticket type.
    pub fn add(&mut self, place: &str, ticket_type: usize, count: u8) {
        let add = |sum: &mut u8| *sum = sum.saturating_add(count);
        if count > 0 && !self.seats.iter().any(|id| id == place) {
            add(self.standing.entry(place.to_owned()).or_default());
        }
        if count > 0 && ticket_type > 0 {
            add(self.types.entry((place.to_owned(), ticket_type)).or_default());
        }
    }

    /// The further ticket types of a section or a seat, with their quantities.
    pub fn types_of(&self, place: &str) -> impl Iterator<Item = (usize, u8)> {
        let types = self.types.iter().filter(move |((of, _), _)| of == place);
        types.map(|((_, number), count)| (*number, *count))
    }

    /// The quantity of a ticket type in a standing section.
    pub fn count_of(&self, section: &str, ticket_type: usize) -> u8 {
        let (all, mut types) = (self.standing.get(section), self.types_of(section));
        match ticket_type {
            0 => types.fold(all.copied().unwrap_or(0), |left, it| left.saturating_sub(it.1)),
            number => types.find(|it| it.0 == number).map_or(0, |it| it.1),
        }
    }

    /// Section or seat, ticket type and quantity, as [`Self::add`] takes them.
    fn quantities(&self) -> impl Iterator<Item = (&str, usize, u8)> {
        let ordinary = self.standing.keys().map(|it| (&**it, 0, self.count_of(it, 0)));
        let further = self
            .types
            .iter()
            .map(|((place, number), count)| (&**place, *number, *count));
        ordinary.chain(further).filter(|(.., count)| *count > 0)
    }

    /// The fields of a form with this choice.
    pub fn fields(&self) -> Vec<(String, String)> {
        let seats = self.seats.iter().map(|id| ("seat".to_owned(), id.clone()));
        let places = self
            .quantities()
            .map(|(place, number, count)| (field_name(place, number), count.to_string()));
        seats.chain(places).collect()
    }

    pub fn is_empty(&self) -> bool {
        self.seats.is_empty() && self.standing.is_empty()
    }

    /// A reservation of exactly these seats and places, with their ticket types. It does not name the event yet.
    pub fn reservation(&self, event: &EventView) -> ReserveRequest {
        let standing = self.standing.iter().map(|(section, count)| StandingWant {
            section: section.clone(),
            count: *count,
        });
        ReserveRequest {
            seat_ids: self.seats.clone(),
            general_admission: standing.collect(),
            ticket_types: Some(wants(event, self, |_| true)).filter(|it| !it.is_empty()),
            ..ReserveRequest::default()
        }
    }

    /// The address at which `page` shows the choice again.
    pub fn path(&self, page: &str) -> String {
        let standing = self.quantities().map(|(place, number, count)| match number {
            0 => format!("{count} {place}"),
            number => format!("{count}:{number} {place}"),
        });
        let standing: Vec<String> = standing.collect();
        let Wish {
            count,
            max_price,
            accessible,
        } = self.wish;
        let wish = |count: usize| {
            let accessible = u8::from(accessible);
            format!("count={count}&max_price={max_price}&accessible={accessible}")
        };
        let listed = format!(
            "seats={}&standing={}",
            encode(&join_list(&self.seats)),
            encode(&join_list(&standing))
        );
        let query = if self.is_empty() {
            wish(count.into())
        } else if listed.len() <= QUERY_BYTES_MAX {
            listed
        } else if let Some(packed) = pack(&(&self.seats, &standing), PACKED_BYTES_MAX) {
            format!("packed={packed}")
        } else {
            let places: usize = self.standing.values().map(|it| usize::from(*it)).sum();
            wish((self.seats.len() + places).min(COUNT_MAX.into()))
        };
        let and = if page.contains('?') { '&' } else { '?' };
        format!("{page}{and}{query}")
    }

    /// The choice in a sentence: `Stalls F 12 and F 13`, or `2 tickets`.
    pub fn description(&self, shop: &Shop, event: &EventView, t: &PageTexts) -> String {
        let seats = self.seats.iter();
        let seats: Vec<PlaceView> = seats.filter_map(|id| places::of_seat(shop, event, id)).collect();
        let known = |section: &String| event.sections.iter().any(|known| known.name == *section);
        let standing = self.standing.iter().filter(|(section, _)| known(section));
        let standing = standing.map(|(section, count)| counted_name(event, section, (*count).into()));
        let seats = Some(names(t, &seats)).filter(|names| !names.is_empty());
        let all: Vec<String> = seats.into_iter().chain(standing).collect();
        match (all.is_empty(), self.wish.count) {
            (false, _) => joined(t, &all),
            (true, count) => fill(t.tickets, &[&count.to_string()]),
        }
    }
}

/// A visitor's selection from before signing in.
pub struct ChosenBefore {
    pub event: String,
    /// Date and time; empty if they are not known.
    pub when: String,
    pub seats: String,
}

impl ChosenBefore {
    /// Reads the choice from the address to which signing in leads; `None` if it leads elsewhere.
    pub async fn read(visitor: &Visitor, return_to: &str) -> Option<Self> {
        #[derive(Deserialize)]
        struct Resume {
            to: String,
        }
        let address: Uri = return_to.parse().ok()?;
        let address = match address.path() {
            "/resume" => Query::<Resume>::try_from_uri(&address).ok()?.0.to.parse().ok()?,
            _ => address,
        };
        let (id, "seats" | "extras") = address.path().strip_prefix("/e/")?.split_once('/')? else {
            return None;
        };
        let id = text::id(text::parse_id(id)?);
        let Query(query) = Query::<SeatsQuery>::try_from_uri(&address).ok()?;
        if address.path().ends_with("/extras") && query.choice(None).standing.is_empty() {
            return None;
        }
        // Signing in does not depend on it.
        let event = visitor.caller().send(calls::event_show(&id)).await.ok()?;
        Some(Self {
            when: dates(visitor.language, &event),
            seats: query
                .choice(None)
                .description(&visitor.shop, &event, PageTexts::of(visitor.language)),
            event: event.name,
        })
    }
}
