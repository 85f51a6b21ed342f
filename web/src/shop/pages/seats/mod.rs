//! `/e/{event}/seats`: choosing seats. `Find seats for me` and the list of all seats are two complete ways to do it.
//! Tickets without numbered seats are chosen by quantity.
//!
//! The chosen seats become an order. Choosing again changes that order, as long as it is not paid ([`current_order`]).

mod cards;
pub mod choice;
pub(crate) mod companions;
pub mod extras;
pub mod festival;
mod festival_order;
pub mod list;
pub mod page;
pub mod products;
mod promo;
mod quantities;
mod refused;
pub mod simple;
mod successor;
pub(crate) mod taken;
mod ticket_types;
mod tiers;
pub mod wish;

use api_types::client::calls;
use api_types::events::{Area, Audience, EventView};
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use api_types::queue::{QueueState, QueueStatusAnswer};
use api_types::reserve::{ReserveRequest, StandingWant};
use api_types::vouchers::VoucherCodeRequest;
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, StatusCode};
use serde_json::json;
use sha2::{Digest, Sha256};

pub use self::choice::ChosenBefore;
use self::choice::{Choice, SeatsQuery};
use self::page::About;
pub use self::page::{MapFrame, legend};
pub use self::wish::Wish;
use super::LONGEST_PAGE;
use super::code::{Offer, code_of, is_about_code};
use super::current_order::{self, CurrentOrder};
use super::room::{self, PhaseAdmission};
use crate::shop::areas::{admission_count, sells_extras};
use crate::shop::format::{Show, Time, event_time};
use crate::shop::own_path::encode;
use crate::shop::texts::{ProblemText, fill};
use crate::shop::{Caller, Failure, Form, Id, PageResult, Params, Refusal, Visitor, redirect, with_status};
use crate::texts::PageTexts;

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<SeatsQuery>, headers: HeaderMap) -> PageResult {
    let request = SeatsRequest::new(visitor, &id, &headers);
    let about = About {
        section: query.section.clone(),
        ..About::default()
    };
    let earlier = request.earlier_wish().await?;
    request.page(query.choice(earlier), about).await
}

/// Shows the seats to a visitor who had to sign in before the reservation.
pub async fn back(_: &Visitor, Id(id): Id) -> PageResult {
    Ok(redirect(&format!("/e/{id}/seats")))
}

/// Reserves the seats that the visitor has chosen, or the best that fit, and continues with the order.
pub async fn reserve(visitor: &Visitor, form: Form, Id(id): Id, headers: HeaderMap) -> PageResult {
    let request = SeatsRequest::new(visitor, &id, &headers);
    let choice = Choice::of(&form);
    if form.get("action") == "extras" {
        return Box::pin(request.reserve_extras(&form, choice)).await;
    }
    if !matches!(form.get("action"), "find" | "others") && choice.is_empty() {
        return Box::pin(request.nothing_chosen(choice)).await;
    }
    let caller = visitor.person_or_back_to(&choice.path(&format!("/e/{id}/seats")))?;
    let event = request.event().await?;
    if let Some(changed) = request.changed(&form, &event).await? {
        return Ok(changed);
    }
    let earlier = request.held_order().await?;
    if form.get("action") == "order" {
        return Box::pin(request.reserve_with_extras(&form, event, choice, earlier)).await;
    }
    let (found, wanted) = match (form.get("action"), &earlier) {
        ("others", None) => return Ok(redirect(&format!("/e/{id}/seats"))),
        ("others", Some(order)) => {
            let found = request.found_before(order);
            let wanted = found.wish.reservation(&found.seen);
            (Some(found), wanted)
        }
        // The back button leads here too: the seats that were found are still reserved.
        ("find", Some(order)) if choice.wish.is_met_by(order) => {
            return Ok(redirect(&format!("/o/{}/found", order.order_id)));
        }
        ("find", _) => {
            let found = SeatSearch {
                wish: choice.wish,
                seen: Vec::new(),
            };
            (Some(found), choice.wish.reservation(&[]))
        }
        _ => (None, with_extras(choice.reservation(&event), &event, earlier.as_ref())),
    };
    let reserved = request.reserve(caller, &form, &event, wanted, earlier.as_ref());
    let mut current = match reserved.await {
        Ok(order) => order,
        Err(refusal) => return request.explain(&form, refusal, earlier).await,
    };
    let mut response = match found {
        Some(_) => redirect(&format!("/o/{}/found", current.id)),
        None if request.sells_extras(&event).await? => redirect(&super::extras_links::path(&id, Some(&current.id))),
        None => redirect(&format!("/o/{}", current.id)),
    };
    if let Some(SeatSearch { wish, seen }) = found {
        (current.wish, current.seen) = (Some(wish), seen);
    }
    current.write(&visitor.shop, &id, &mut response);
    Ok(response)
}

/// Adds the extras of the order that a reservation replaces: the buyer changes only the tickets.
fn with_extras(mut wanted: ReserveRequest, event: &EventView, earlier: Option<&OrderView>) -> ReserveRequest {
    let held = earlier.map(|order| Choice::of_order(event, order).standing);
    for (section, count) in held.unwrap_or_default() {
        let is_named = wanted.general_admission.iter().any(|it| it.section == section);
        if !is_named && !event.admissions().any(|it| it.name == section) {
            wanted.general_admission.push(StandingWant { section, count });
        }
    }
    wanted
}

/// The idempotency key of a reservation. It depends on the choice and on the order that it changes, because a page can
/// be sent again with another choice.
///
/// The hashed text never changes: during an upgrade, a form can be repeated at a node of another release.
fn request_key(form: &Form, choice: &ReserveRequest, earlier: Option<&OrderView>) -> String {
    let choice = match &choice.best_available {
        Some(best) => json!({ "best_available": {
            "count": best.count, "max_price": best.max_price, "accessible": best.accessible, "except": best.except,
        } }),
        None => {
            json!({ "seat_ids": choice.seat_ids, "general_admission": choice.general_admission })
        }
    };
    let hash = Sha256::new().chain_update(form.get("key"));
    let hash = hash.chain_update(choice.to_string());
    let earlier = earlier.map_or("", |order| &order.order_id);
    text::hex(&hash.chain_update(earlier).finalize()[..16])
}

/// Context that the page and its refusals share.
struct SeatsRequest<'a> {
    visitor: &'a Visitor,
    event: &'a str,
    headers: &'a HeaderMap,
}

/// A search for the best available seats.
struct SeatSearch {
    wish: Wish,
    /// Ids of seats that the visitor did not keep.
    seen: Vec<String>,
}

/// The time in which the visitor can choose seats.
#[derive(Default)]
struct Turn {
    /// `None` if it has no end because the queue is empty.
    until: Option<Time>,
    /// The page with the other nights that the turn is good for.
    nights_path: Option<String>,
    /// In a phase: the part of each section that it may sell.
    ceiling_percent: Option<u8>,
}

enum Admission {
    Granted(Turn),
    /// With the path of the waiting room.
    Missing(String),
}

impl<'a> SeatsRequest<'a> {
    fn new(visitor: &'a Visitor, event: &'a str, headers: &'a HeaderMap) -> Self {
        Self {
            visitor,
            event,
            headers,
        }
    }

    async fn queue_token(&self, event: &EventView) -> Result<Option<&'a str>, Refusal> {
        if !event.sells_in_phases() {
            return Ok(room::own_token(self.visitor, self.headers, self.event));
        }
        let admission = PhaseAdmission::of(self.visitor, self.headers, self.event).await?;
        Ok(admission.turn.map(|(token, _)| token))
    }

    /// The visitor's order for this event that is not paid yet.
    async fn held_order(&self) -> Result<Option<OrderView>, Refusal> {
        current_order::held(self.visitor, self.headers, self.event).await
    }

    /// The visitor's latest search, or else as many seats as their order had that has ended.
    async fn earlier_wish(&self) -> Result<Option<Wish>, Refusal> {
        let known = CurrentOrder::read(&self.visitor.shop, self.headers, self.event);
        let Some(known) = known.filter(|it| it.entries_of(self.visitor) == it.entries) else {
            return Ok(None);
        };
        if known.wish.is_some() || known.seats.is_empty() {
            return Ok(known.wish);
        }
        let ended = current_order::ended(self.visitor, self.headers, self.event).await?;
        Ok(ended.map(|_| Wish {
            count: u16::try_from(known.seats.len()).unwrap_or(u16::MAX),
            ..Wish::default()
        }))
    }

    /// The search that found the seats of an order, with these seats as the latest that the visitor did not keep.
    fn found_before(&self, order: &OrderView) -> SeatSearch {
        let known = CurrentOrder::read(&self.visitor.shop, self.headers, self.event);
        let known = known.filter(|known| known.id == order.order_id);
        let (wish, mut seen) = known.map_or((None, Vec::new()), |known| (known.wish, known.seen));
        let seats = order.seats.iter().filter_map(|seat| seat.seat_id().map(str::to_owned));
        seen.extend(seats);
        SeatSearch {
            wish: wish.unwrap_or(Wish {
                count: admission_count(order),
                ..Wish::default()
            }),
            seen,
        }
    }

    /// Reserves seats instead of those of `earlier`, or of an order of another browser.
    async fn reserve(
        &self,
        caller: &Caller,
        form: &Form,
        event: &EventView,
        mut wanted: ReserveRequest,
        earlier: Option<&OrderView>,
    ) -> Result<CurrentOrder, Refusal> {
        // A code that has ended is left out, so that the buyer does not lose the seats because of it.
        let offer = Offer::for_reservation(self.visitor, self.headers, self.event, earlier).await?;
        wanted.voucher = offer.map(|offer| offer.code);
        let is_new_code = |order: &OrderView| {
            let code = wanted.voucher.as_ref();
            code.is_some_and(|it| !it.eq_ignore_ascii_case(code_of(order)))
        };
        match self.send(caller, form, event, &wanted, earlier).await {
            Err(refusal) if refusal.is(Code::ALLOWANCE_EXCEEDED) && earlier.is_none() => {
                let order = self.held_elsewhere(caller).await?.ok_or(refusal)?;
                self.send(caller, form, event, &wanted, Some(&order)).await
            }
            // The same seats stay in their order, which does not get the code of the request.
            Ok(answer) if earlier.is_some_and(|it| it.order_id == answer.id && is_new_code(it)) => {
                let request = VoucherCodeRequest {
                    code: wanted.voucher.clone(),
                };
                let call = calls::order_voucher(&answer.id, &request);
                match caller.send(call).await {
                    Err(refusal) if !is_about_code(&refusal) => Err(refusal),
                    // The checkout shows whether the code applies.
                    _ => Ok(answer),
                }
            }
            answer => answer,
        }
    }

    /// Sends one reservation, with the visitor's turn in the waiting room, and gives the order their earlier entries.
    async fn send(
        &self,
        caller: &Caller,
        form: &Form,
        event: &EventView,
        wanted: &ReserveRequest,
        earlier: Option<&OrderView>,
    ) -> Result<CurrentOrder, Refusal> {
        let key = request_key(form, wanted, earlier);
        let mut body = ReserveRequest {
            event_id: self.event.to_owned(),
            queue_token: self.queue_token(event).await?.map(str::to_owned),
            replaces: earlier.map(|order| order.order_id.clone()),
            source: self.visitor.source().map(str::to_owned),
            ..wanted.clone()
        };
        if let Some(earlier) = earlier {
            ticket_types::continue_order(&mut body, event, earlier);
        }
        // Orders list their extras after their tickets.
        let is_extra = |want: &StandingWant| !event.admissions().any(|it| it.name == want.section);
        body.general_admission.sort_by_key(is_extra);
        let attempt = self.earlier_attempt(event, earlier).await?;
        let order = caller.send(calls::reserve(&body).key(&key)).await?;
        Ok(Box::pin(self.complete(form, event, &body, order, attempt)).await)
    }

    /// The visitor's unpaid order for this event that another browser has reserved. A reservation of the box office is
    /// not given up unasked.
    async fn held_elsewhere(&self, caller: &Caller) -> Result<Option<OrderView>, Refusal> {
        let known = caller.send(calls::orders_list().query(&LONGEST_PAGE)).await;
        // Without the list, the refusal itself says that reserved tickets count.
        let mut orders = known.map_or(Vec::new(), |known| known.orders);
        orders.retain(|order| order.event_id == self.event && order.state() == OrderState::Pending);
        for listed in orders {
            let order = caller.send(calls::order_show(&listed.order_id)).await?;
            if !order.is_reservation() {
                return Ok(Some(order));
            }
        }
        Ok(None)
    }

    /// The page of the seats that the visitor still has, if the shop was to find others, or has reserved them once
    /// more.
    fn still_held(&self, form: &Form, refusal: &Refusal, earlier: Option<OrderView>) -> Option<Response> {
        let earlier = earlier.filter(|_| !refusal.is_temporary())?;
        let again = refusal.text("order_id");
        if again.is_none() && form.get("action") != "others" {
            return None;
        }
        let id = again.unwrap_or(&earlier.order_id);
        let why = encode(&refusal.error);
        let mut response = redirect(&format!("/o/{id}/found?refused={why}"));
        let found = self.found_before(&earlier);
        let current = CurrentOrder {
            wish: Some(found.wish),
            entries: self.entries_of(id),
            ..CurrentOrder::new(id, &earlier.seats)
        };
        current.write(&self.visitor.shop, self.event, &mut response);
        Some(response)
    }

    /// Whether the step for extras follows a reservation.
    async fn sells_extras(&self, event: &EventView) -> Result<bool, Refusal> {
        let is_hidden_extra = |it: &Area| it.is_extra() && it.audience == Audience::Code;
        let offer = if event.areas.iter().any(is_hidden_extra) {
            Offer::known(self.visitor, self.headers, self.event).await?
        } else {
            None
        };
        Ok(sells_extras(event, Offer::names(offer.as_ref())))
    }

    /// The page again if name, place or time of the event changed since the visitor opened it.
    async fn changed(&self, form: &Form, event: &EventView) -> Result<Option<Response>, Failure> {
        let seen = form.get("notice");
        if seen.is_empty() || seen == event.notice.to_string() {
            return Ok(None);
        }
        let t = PageTexts::of(self.visitor.language);
        let zone = event.about.time_zone.as_deref();
        let when = event_time(self.visitor.language, event.about.starts_at.as_deref(), zone);
        let now = format!("{}, {}, {when}", event.name, event.venue);
        let message = ProblemText::new(t.event_changed, fill(t.event_changed_more, &[&now]));
        let page = self.page(Choice::of(form), About::with(message)).await?;
        Ok(Some(with_status(StatusCode::CONFLICT, page)))
    }

    async fn event(&self) -> Result<EventView, Refusal> {
        self.visitor.caller().send(calls::event_show(self.event)).await
    }

    async fn admission(&self, event: &EventView) -> Result<Admission, Failure> {
        let (status, turn, room_path) = if event.sells_in_phases() {
            let phase = PhaseAdmission::of(self.visitor, self.headers, self.event).await?;
            let turn = Turn {
                until: None,
                nights_path: phase.nights_path(),
                ceiling_percent: Some(phase.ceiling_percent),
            };
            (phase.turn.map(|(_, status)| status), turn, phase.room_path)
        } else {
            (
                self.own_status().await?,
                Turn::default(),
                format!("/e/{}/queue", self.event),
            )
        };
        // During a pause, the waiting page has the news, and leads back here by itself.
        let status = status.filter(|it| it.state() == QueueState::Admitted && !it.sale.is_paused);
        let Some(status) = status else {
            return Ok(Admission::Missing(room_path));
        };
        let until = status.admitted_until.as_deref().and_then(text::parse_time);
        Ok(Admission::Granted(Turn {
            until: until.map(|at| Time::new(self.visitor.language, at, Show::Clock)),
            ..turn
        }))
    }

    /// The visitor's status in the event's own waiting room.
    async fn own_status(&self) -> Result<Option<QueueStatusAnswer>, Failure> {
        let Some(token) = room::own_token(self.visitor, self.headers, self.event) else {
            return Ok(None);
        };
        let caller = self.visitor.person()?.with_token(token);
        match caller.send(calls::queue_status()).await {
            Err(refusal) if refusal.is_temporary() => Err(refusal.into()),
            status => Ok(status.ok()),
        }
    }
}
