//! `/organizer/orders/{id}/reservation`: a later deadline, other tickets, other seats or another date; also the renewal
//! of an expired reservation.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::reservations::ReservationChange;
use askama::Template;
use catalogue::text;
use locale::format::known;
use web::shop::format::event_time;
use web::shop::{Failure, Form, Frame, Id, PageResult, Visitor, private_html, private_html_with, redirect};

use super::form::{self, Fields};
use super::line::ReservationLine;
use super::successor::{form_to_successor, to_successor};
use crate::organizer::all_dates;
use crate::organizer::form_state::FormState;
use crate::texts::{CounterTexts, GroupTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/reservations/change.html")]
struct ChangePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    g: &'static GroupTexts,
    k: &'static CounterTexts,
    event: EventView,
    when: String,
    line: ReservationLine,
    /// Id and time of the production's other coming dates.
    dates: Vec<(String, String)>,
    can_mail: bool,
    is_expired: bool,
    has_extras: bool,
    form: Fields,
    input: FormState,
    key: String,
}

impl ChangePage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (caller, language) = (visitor.person()?, visitor.language);
        let view = caller.send(calls::reservation_show(id)).await?;
        let event = caller.send(calls::event_show(&view.event_id)).await?;
        let dates = other_dates(visitor, &event).await?;
        let has = |name: &str| view.tickets.iter().any(|it| it.ticket_type.as_deref() == Some(name));
        let (form, mut input) = (Fields::new(visitor, &event, has), FormState::default());
        form.fill(&mut input, &view.tickets);
        let is_expired = view.status == "expired";
        if is_expired {
            input.set("until", form::usual_day(&event, shop.now()));
        } else {
            for field in ["until", "until_before"] {
                input.set(field, form::day_of(&event, &view.until));
            }
        }
        input.set("send", "1");
        let (g, about) = (GroupTexts::of(language), &event.about);
        Ok(Self {
            frame: visitor.frame(if is_expired { g.renew } else { g.change }),
            o: OrganizerTexts::of(language),
            g,
            k: CounterTexts::of(language),
            when: event_time(language, about.starts_at.as_deref(), about.time_zone.as_deref()),
            line: ReservationLine::new(language, &event, &view),
            event,
            dates,
            can_mail: shop.state.config.shop.sends_mail && view.email.is_some(),
            is_expired,
            has_extras: !view.extras.is_empty(),
            form,
            input,
            key: shop.new_key(),
        })
    }
}

async fn other_dates(visitor: &Visitor, event: &EventView) -> Result<Vec<(String, String)>, Failure> {
    let all = all_dates::dates(visitor.person()?, event).await?;
    let others = all.into_iter().filter_map(|date| {
        let starts_at = date.starts_at.as_deref();
        let is_coming = starts_at.and_then(text::parse_time) > Some(visitor.shop.now());
        let is_offered =
            is_coming && date.sale != "cancelled" && date.currency == event.currency && date.event_id != event.event_id;
        let when = event_time(visitor.language, starts_at, date.time_zone.as_deref());
        is_offered.then_some((date.event_id, when))
    });
    Ok(others.collect())
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    match ChangePage::read(visitor, &id).await {
        Ok(page) => Ok(private_html(&page)),
        Err(failure) => to_successor(visitor, &id, failure).await,
    }
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let done = match form.get("action") {
        "confirm" => confirm(visitor, &form, &id).await,
        _ => save(visitor, &form, &id).await,
    };
    match done {
        Err(failure) => form_to_successor(visitor, (&id, "reservation"), &form, failure).await,
        done => done,
    }
}

/// Sends the confirmation again.
async fn confirm(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let request = ReservationChange {
        send_email: true,
        ..ReservationChange::default()
    };
    let call = calls::reservation_change(id, &request).key(form.get("key"));
    let id = visitor.person()?.send(call).await?.order_id;
    Ok(redirect(&format!("/organizer/orders/{id}?done=confirmed")))
}

async fn save(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let mut input = FormState::of(form);
    let request = request(visitor, id, &mut input).await?;
    let mut refused = None;
    if input.faults() == 0 {
        let call = calls::reservation_change(id, &request).key(form.get("key"));
        match visitor.person()?.send(call).await {
            Ok(changed) => {
                let path = format!("/organizer/orders/{}?done=reservation", changed.order_id);
                return Ok(redirect(&path));
            }
            Err(refusal) if refusal.is_final() => refused = Some(refusal),
            Err(refusal) => return Err(refusal.into()),
        }
    }
    let page = ChangePage::read(visitor, id).await?;
    if page.is_expired && !input.text("until_before").is_empty() {
        // It has expired while the form was open, which the order's page explains.
        return Ok(redirect(&format!("/organizer/orders/{id}")));
    }
    if let Some(refusal) = refused {
        let tickets = request.tickets.unwrap_or_default();
        page.form.explain(&mut input, &tickets, refusal)?;
    }
    Ok(private_html_with(input.status(), &ChangePage { input, ..page }))
}

/// It follows from the form and the event alone, because a second click finds the order replaced.
async fn request(visitor: &Visitor, id: &str, input: &mut FormState) -> Result<ReservationChange, Failure> {
    let caller = visitor.person()?;
    let order = caller.send(calls::order_show(id)).await?;
    let mut event = caller.send(calls::event_show(&order.event_id)).await?;
    let tickets = Fields::new(visitor, &event, |_| true).tickets(input);
    let event_id = known(input.text("date"));
    if let Some(other) = &event_id {
        event = caller.send(calls::event_show(other)).await?;
    }
    let seats = form::seats(visitor, &event, &tickets, input).await?;
    let is_extended = input.text("until_before").is_empty() || !input.is("until_before", input.text("until"));
    Ok(ReservationChange {
        event_id,
        tickets: Some(tickets),
        seat_ids: seats.ids,
        sections: seats.sections,
        without_extras: input.is("without_extras", "1"),
        until: is_extended.then(|| form::until(visitor, &event, input)),
        send_email: input.is("send", "1"),
    })
}
