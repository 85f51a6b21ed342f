//! A visitor's choice of seats, as a form sends it and as an address contains it.
//!
//! The address leads back to the choice after signing in, also in another browser, to which the link in the mail leads.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::reserve::{ReserveRequest, StandingWant};
use axum::extract::Query;
use catalogue::text;
use http::Uri;
use serde::Deserialize;

use super::wish::Wish;
use crate::shop::format::event_time;
use crate::shop::own_path::encode;
use crate::shop::places::{joined, names};
use crate::shop::texts::fill;
use crate::shop::{Form, Shop, Visitor, places};
use crate::texts::PageTexts;

/// Signing in accepts addresses of 1,000 bytes, in which this one is encoded once more.
const QUERY_BYTES_MAX: usize = 600;

#[derive(Clone, Debug)]
pub struct Choice {
    pub wish: Wish,
    /// Ids of seats.
    pub seats: Vec<String>,
    /// Number of places by standing section.
    pub standing: BTreeMap<String, u8>,
}

/// The query of the page's address.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct SeatsQuery {
    /// The section whose seats are listed, if the event has too many to list them all.
    pub section: Option<String>,
    /// Ids of seats, separated by commas.
    seats: String,
    /// As in `2 Floor`, separated by commas.
    standing: String,
    count: Option<u16>,
    max_price: u64,
    accessible: u8,
}

impl SeatsQuery {
    /// `earlier` is what the visitor has asked for before. The address may say something else.
    pub fn choice(&self, earlier: Option<Wish>) -> Choice {
        let parts = |text: &str| {
            let parts = text.split(',').filter(|part| !part.is_empty());
            parts.map(str::to_owned).collect::<Vec<String>>()
        };
        let places = parts(&self.standing).into_iter().filter_map(|places| {
            let (count, section) = places.split_once(' ')?;
            Some((section.to_owned(), count.parse().ok()?))
        });
        Choice {
            wish: match self.count {
                None => earlier.unwrap_or_default(),
                Some(count) => Wish {
                    count,
                    max_price: self.max_price,
                    accessible: self.accessible == 1,
                },
            },
            seats: parts(&self.seats),
            standing: places.collect(),
        }
    }
}

impl Choice {
    pub fn of(form: &Form) -> Self {
        // A field such as `standing-Floor` with the value 2.
        let places = form.0.iter().filter_map(|(name, value)| {
            let section = name.strip_prefix("standing-")?;
            let count = value.parse().ok().filter(|count| *count > 0)?;
            Some((section.to_owned(), count))
        });
        Self {
            wish: Wish::of(form),
            seats: form.list("seat"),
            standing: places.collect(),
        }
    }

    fn is_empty(&self) -> bool {
        self.seats.is_empty() && self.standing.is_empty()
    }

    /// A reservation of exactly these seats and places; `None` if there are none. It does not name the event yet.
    pub fn reservation(&self) -> Option<ReserveRequest> {
        let standing = self.standing.iter().map(|(section, count)| StandingWant {
            section: section.clone(),
            count: *count,
        });
        (!self.is_empty()).then(|| ReserveRequest {
            seat_ids: self.seats.clone(),
            general_admission: standing.collect(),
            ..ReserveRequest::default()
        })
    }

    /// The address at which the choice is shown again.
    pub fn path(&self, event: &str) -> String {
        let page = format!("/e/{event}/seats");
        let standing = self.standing.iter();
        let standing: Vec<String> = standing
            .map(|(section, count)| format!("{count} {section}"))
            .collect();
        let Wish {
            count,
            max_price,
            accessible,
        } = self.wish;
        let query = match self.is_empty() {
            true => format!(
                "count={count}&max_price={max_price}&accessible={}",
                u8::from(accessible)
            ),
            false => format!(
                "seats={}&standing={}",
                encode(&self.seats.join(",")),
                encode(&standing.join(","))
            ),
        };
        match query.len() <= QUERY_BYTES_MAX {
            true => format!("{page}?{query}"),
            false => page,
        }
    }

    /// The choice in a sentence: `Stalls F 12 and F 13`, or `2 tickets`.
    pub fn description(&self, shop: &Shop, event: &EventView, t: &PageTexts) -> String {
        let seats = self.seats.iter();
        let seats: Vec<PlaceView> = seats
            .filter_map(|id| places::of_seat(shop, event, id))
            .collect();
        let known = |section: &String| event.sections.iter().any(|known| known.name == *section);
        let standing = self.standing.iter().filter(|(section, _)| known(section));
        let standing = standing.map(|(section, count)| format!("{count} × {section}"));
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
            "/resume" => Query::<Resume>::try_from_uri(&address)
                .ok()?
                .0
                .to
                .parse()
                .ok()?,
            _ => address,
        };
        let id = address.path().strip_prefix("/e/")?.strip_suffix("/seats")?;
        let id = text::id(text::parse_id(id)?);
        let Query(query) = Query::<SeatsQuery>::try_from_uri(&address).ok()?;
        // Signing in does not depend on it.
        let event = visitor.caller().send(calls::event_show(&id)).await.ok()?;
        Some(Self {
            when: event_time(
                visitor.language,
                event.about.starts_at.as_deref(),
                event.about.time_zone.as_deref(),
            ),
            seats: query.choice(None).description(
                &visitor.shop,
                &event,
                PageTexts::of(visitor.language),
            ),
            event: event.name,
        })
    }
}
