//! `GET /api/v1/organizer/orders`: the order of somebody who calls, found while the clerk types.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::text;
use charts::formats::words;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::named::{self, SeatName};
use super::people_index::Contact;
use super::people_search::{FoundPeople, find_people, order_contact, update_index};
use crate::auth::{Caller, ChosenHouse, Task};
use crate::extract::Query;
use crate::halls::Places;
use crate::mails::order_name;
use crate::orders::{Price, status};
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// Fewer letters would fit too many people.
const LETTERS_MIN: usize = 3;
const ORDERS_MAX: usize = 20;
/// Others buy in between.
const PEOPLE_AT_ONCE: usize = 1_000;
/// A seat is looked up at so many events, the next ones first. Each may need another hall plan.
const EVENTS_OF_SEAT_MAX: usize = 100;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindQuery {
    text: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct FoundOrders {
    /// Those of the next events first, and past ones at the end. Without a text, the latest first.
    orders: Vec<FoundOrder>,
    /// Whether there are more.
    more: bool,
}

#[derive(Serialize, ToSchema)]
struct FoundOrder {
    order_id: String,
    /// The order's name for people, as in mails and on tickets.
    number: String,
    event_id: String,
    event: String,
    /// When the event begins; null if it is not known.
    starts_at: Option<String>,
    time_zone: String,
    /// The same values as `status` of an order.
    status: &'static str,
    /// The buyer's name, if they have given one.
    name: Option<String>,
    /// Null if the buyer has no account, or has deleted it.
    email: Option<String>,
    /// People who fit the search, and have tickets of this order from the buyer.
    holders: Vec<String>,
    /// As on the chairs, for example `F 12`, or `2 × Floor` in a standing section.
    seats: Vec<String>,
    price: Price,
}

/// Orders of the caller's events: by the beginnings of words in the name or e-mail address of the buyer, or of somebody who has a ticket
/// from the buyer; by the order's number or id; by a seat, as in `F 12` or `Stalls 3 12`; or by a ticket's code, typed or scanned.
/// Orders that ended unpaid are left out.
#[utoipa::path(get, path = "/api/v1/organizer/orders", tag = "orders",
    params(("text" = Option<String>, Query, min_length = 3, description = "at least three letters or digits, or a seat; absent: the latest orders"),
        ("Usher-House" = Option<String>, Header, description = "only orders of this house")),
    responses((status = 200, body = FoundOrders), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn find(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<FindQuery>,
) -> Result<axum::Json<FoundOrders>, Problem> {
    let rights = state.rights(&caller);
    let owned = state.clone();
    let search = move || {
        let state = owned;
        let records = state.backend.events().into_iter();
        let own = records.filter(|record| rights.may(Task::People, record) && chosen.has(record));
        let mut search = Search {
            state: &state,
            events: own.map(|record| (record.plan.event, record)).collect(),
            now: state.backend.now(),
            holders: BTreeMap::new(),
        };
        let found = match query.text.as_deref() {
            Some(text) => search.by_text(text.trim())?,
            None => search.latest()?,
        };
        search.answer(found)
    };
    let found = state.calculations.run(None, search).await?;
    state.people_index.forget_when_unused();
    // Also for somebody who has only opened the page, and is about to type.
    if state.people_index.is_outdated() && state.tasks.spawn(update_index(state.clone())).is_err() {
        tracing::debug!("too many tasks: the names are brought up to date after the next search");
    }
    found.map(axum::Json)
}

/// Orders with a lower one are shown first.
type Rank = (bool, u64);

struct Search<'a> {
    state: &'a AppState,
    events: BTreeMap<EventId, Arc<EventRecord>>,
    now: Timestamp,
    /// People who fit the text, by the order from whose buyer they have tickets.
    holders: BTreeMap<OrderId, BTreeSet<BuyerId>>,
}

impl Search<'_> {
    fn latest(&self) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let mut found = Vec::new();
        for shard in self.state.router()?.shards() {
            self.state.every_order(shard, |order| {
                if self.events.contains_key(&order.event) {
                    found.push(((false, u64::MAX - order.ordered_at().0), order.id));
                }
            })?;
        }
        Ok(found)
    }

    fn by_text(&mut self, text: &str) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let state = self.state;
        if let Some(order) = named::by_id_or_code(state, text)? {
            return self.ranked([order]);
        }
        let wanted = words(text);
        let mut orders = BTreeSet::new();
        let seat = SeatName::read(&wanted);
        if let Some(seat) = &seat {
            let mut events: Vec<&Arc<EventRecord>> = self.events.values().collect();
            events.sort_by_key(|record| self.rank(record));
            for record in events.into_iter().take(EVENTS_OF_SEAT_MAX) {
                orders.extend(seat.orders(state, record)?);
            }
        }
        let letters = wanted.iter().map(|word| word.chars().count());
        if letters.sum::<usize>() < LETTERS_MIN {
            let detail = format!("at least {LETTERS_MIN} letters or digits");
            let too_short = Problem::new(Code::QUERY_INVALID, detail).at("text");
            return seat.map_or(Err(too_short), |_| self.ranked(orders));
        }
        let people = find_people(state, text, &wanted);
        self.find_holders(&people)?;
        let candidates = orders.iter().chain(self.holders.keys()).copied();
        let mut found = self.ranked(candidates.collect::<BTreeSet<_>>())?;
        let number = named::order_number(text);
        let has_number = |order: OrderId| number == Some(order.0 & 0xff_ffff);
        for shard in state.router()?.shards() {
            state.every_order(shard, |order| {
                if people.contains(order.buyer) || has_number(order.id) {
                    let record = self.events.get(&order.event);
                    found.extend(record.map(|record| (self.rank(record), order.id)));
                }
            })?;
        }
        found.sort_unstable();
        found.dedup();
        // Checking decrypts, so it ends as soon as the answer is full.
        let mut checked = Vec::new();
        for (rank, id) in found {
            if self.fits(&people, id)? || orders.contains(&id) || has_number(id) {
                checked.push((rank, id));
            }
            if checked.len() > ORDERS_MAX {
                break;
            }
        }
        Ok(checked)
    }

    /// Whether the buyer or a holder fits by what this order knows of them. Forgets the holders who do not.
    fn fits(&mut self, people: &FoundPeople<'_>, id: OrderId) -> Result<bool, Problem> {
        let holders = self.holders.entry(id).or_default();
        holders.retain(|holder| people.fits_order(*holder, id));
        let buyer = self.state.read(id.home(), |ledger, _| {
            ledger.order(id).map(|order| order.buyer)
        })?;
        Ok(!holders.is_empty() || buyer.is_some_and(|buyer| people.fits_order(buyer, id)))
    }

    /// Notes the orders with tickets that these people have from others.
    fn find_holders(&mut self, people: &FoundPeople<'_>) -> Result<(), Problem> {
        for shard in self.state.router()?.shards() {
            for part in people.ids().chunks(PEOPLE_AT_ONCE) {
                self.state.read(shard, |ledger, _| {
                    for buyer in part {
                        let theirs = ledger.tickets().handed_to(*buyer);
                        let theirs = theirs.map(|(ticket, _)| ticket);
                        for ticket in theirs.filter(|ticket| ticket.buyer == *buyer) {
                            self.holders.entry(ticket.order).or_default().insert(*buyer);
                        }
                    }
                })?;
            }
        }
        Ok(())
    }

    /// Those of the orders that the caller may see.
    fn ranked(
        &self,
        orders: impl IntoIterator<Item = OrderId>,
    ) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let mut found = Vec::new();
        for id in orders {
            let event = self.state.read(id.home(), |ledger, _| {
                ledger.order(id).map(|order| order.event)
            })?;
            let record = event.and_then(|event| self.events.get(&event));
            found.extend(record.map(|record| (self.rank(record), id)));
        }
        Ok(found)
    }

    /// The next events first, then the latest of the past ones.
    fn rank(&self, record: &EventRecord) -> Rank {
        let details = &record.details;
        let at = details.ends_at.or(details.starts_at).unwrap_or(self.now);
        (at < self.now, at.0.abs_diff(self.now.0))
    }

    fn answer(&self, mut found: Vec<(Rank, OrderId)>) -> Result<FoundOrders, Problem> {
        let more = found.len() > ORDERS_MAX;
        if more {
            found.select_nth_unstable(ORDERS_MAX);
            found.truncate(ORDERS_MAX);
        }
        found.sort_unstable();
        let mut orders = Vec::with_capacity(found.len());
        for (_, id) in found {
            let order = self
                .state
                .read(id.home(), |ledger, _| ledger.order(id).cloned())?;
            orders.extend(order.and_then(|order| self.view(&order)));
        }
        Ok(FoundOrders { orders, more })
    }

    fn view(&self, order: &Order) -> Option<FoundOrder> {
        let (state, record) = (self.state, self.events.get(&order.event)?);
        let Contact { name, email } =
            order_contact(state, order.buyer, order.id).unwrap_or_else(|| {
                let answers = state.answers(order.buyer, order.id).ok();
                Contact {
                    name: answers.and_then(|answers| answers.any_name(record)),
                    email: String::new(),
                }
            });
        let holders = self.holders.get(&order.id).into_iter().flatten();
        let holders = holders.filter_map(|holder| order_contact(state, *holder, order.id));
        let details = &record.details;
        Some(FoundOrder {
            order_id: text::id(order.id.0),
            number: order_name(order.id),
            event_id: text::id(order.event.0),
            event: record.name.clone(),
            starts_at: details.starts_at.map(text::time),
            time_zone: details.time_zone.clone(),
            status: status(order.phase()),
            name,
            email: Some(email).filter(|email| !email.is_empty()),
            holders: holders.map(Contact::called).collect(),
            seats: seat_names(&Places::of(state, record), order),
            price: Price::of(record, order.amount()),
        })
    }
}

/// The seats of an order that were not returned, as on the chairs.
pub(crate) fn seat_names(places: &Places<'_>, order: &Order) -> Vec<String> {
    let mut names = Vec::new();
    for leg in order.held_legs() {
        let returned = order.returned_seats(leg.leg.into());
        match &leg.seats {
            LegSeats::Numbered(seats) => {
                let seats = (0u8..).zip(seats.as_slice());
                let left = seats.filter(|(at, _)| !returned.contains(*at));
                names.extend(left.map(|(_, seat)| {
                    let place = places.seat(leg.section, *seat);
                    format!("{} {}", place.row_label, place.seat_label)
                }));
            }
            LegSeats::Standing(count) => {
                let left = u16::from(*count) - returned.count();
                if left > 0 {
                    names.push(format!(
                        "{left} × {}",
                        places.record().section_name(leg.section)
                    ));
                }
            }
        }
    }
    names
}
