//! The relay's copy of the attendees' names, for searches while the shop cannot be reached.
//!
//! The shop provides it only to a key for the door `services::gate::search::RELAY_DOOR`.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::client::calls;
use api_types::gate::{FoundTicket, FoundTickets, SearchQuery};
use serde::Deserialize;
use serde_json::Value;
use services::gate::matching::{SearchTerms, SearchText};

use super::Error;
use super::upstream::{Failure, Upstream};

const FILE: &str = "guests.json";
const REFRESH_PAUSE: Duration = Duration::from_secs(120);
/// Phones wait five seconds for a search.
const SEARCH_DEADLINE: Duration = Duration::from_secs(3);

type Guests = Vec<(SearchTerms, FoundTicket)>;

pub struct GuestList(Mutex<Option<Guests>>);

impl GuestList {
    /// Loads the list from disk, or else from the shop.
    pub async fn open(upstream: &Upstream) -> Result<Self, Error> {
        let stored = upstream.stored(FILE)?;
        let list = Self(Mutex::new(stored.as_ref().and_then(index)));
        if !list.is_loaded() {
            list.refresh(upstream).await;
        }
        Ok(list)
    }

    /// Reloads the list at intervals, until the future is dropped.
    pub async fn keep_fresh(&self, upstream: &Upstream) {
        loop {
            self.refresh(upstream).await;
            tokio::time::sleep(REFRESH_PAUSE).await;
        }
    }

    async fn refresh(&self, upstream: &Upstream) {
        match request(upstream, "", true).await {
            Ok(document) => {
                let Some(guests) = index(&document) else {
                    return;
                };
                *self.guests() = Some(guests);
                if let Err(error) = upstream.store(FILE, &document) {
                    tracing::warn!(%error, "the guest list was not stored");
                }
            }
            // The status line shows the connection, and whether there is a list.
            Err(failure) => tracing::debug!(?failure, "the guest list was not loaded"),
        }
    }

    pub fn is_loaded(&self) -> bool {
        self.guests().is_some()
    }

    /// `None` without a list.
    pub fn search(&self, text: &SearchText) -> Option<FoundTickets> {
        let guests = self.guests();
        let (found, more) = text.select(guests.as_deref()?, |guest| &guest.0);
        let tickets = found.into_iter().map(|guest| guest.1.clone()).collect();
        Some(FoundTickets { tickets, more })
    }

    fn guests(&self) -> MutexGuard<'_, Option<Guests>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Searches at the shop, which also has email addresses, order numbers and the latest sales. `None` if it gives no result in time.
pub async fn search_at_shop(upstream: &Upstream, text: &str) -> Option<FoundTickets> {
    let answer = tokio::time::timeout(SEARCH_DEADLINE, request(upstream, text, false)).await;
    let answer = answer
        .ok()?
        .inspect_err(|failure| tracing::debug!(?failure, "the search at the shop failed"));
    parse(&answer.ok()?)
}

async fn request(upstream: &Upstream, text: &str, all: bool) -> Result<Value, Failure> {
    let query = SearchQuery {
        text: text.to_owned(),
        all,
        event_id: None,
        door: None,
    };
    upstream.call(&calls::gate_search().query(&query)).await
}

fn parse(document: &Value) -> Option<FoundTickets> {
    FoundTickets::deserialize(document)
        .inspect_err(|error| tracing::warn!(%error, "the guest list is damaged"))
        .ok()
}

fn index(document: &Value) -> Option<Guests> {
    let guests = parse(document)?.tickets.into_iter().map(|it| {
        let terms = SearchTerms::new(&[&it.name, &it.buyer], [&it.section, &it.seat]);
        (terms, it)
    });
    Some(guests.collect())
}
