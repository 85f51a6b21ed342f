//! Seats that are kept until a day in several orders, because they are more than one order can have.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::office::OfficeRequest;
use catalogue::text;
use locale::format::fill;
use web::shop::own_path::encode;
use web::shop::texts::problem_text;
use web::shop::{PageResult, Visitor, invalid_form, redirect};

use super::choose::ChosenPage;
use super::words::{Chosen, EventSeats};
use crate::organizer::form_state::FormState;
use crate::organizer::times::end_of_day;
use crate::texts::{CounterTexts, OrganizerTexts, SeatingTexts};

/// Seats of one section that an order can have.
const SEATS_PER_ORDER: usize = 16;

/// Reserves the seats, more than 16 in several orders. Pressing again finds the orders that exist already.
pub async fn keep(
    visitor: &Visitor,
    event: EventView,
    seats: &EventSeats,
    chosen: Chosen,
    mut input: FormState,
) -> PageResult {
    let caller = visitor.person()?;
    let (s, k) = (SeatingTexts::of(visitor.language), CounterTexts::of(visitor.language));
    let name = input.text("name").to_owned();
    if name.is_empty() {
        input.refuse("name", s.no_name);
    }
    let until = end_of_day(&event, input.text("until"));
    if until.is_none() {
        input.refuse("until", k.no_day);
    }
    let mut orders = Vec::new();
    for (number, part) in chosen.ids.chunks(SEATS_PER_ORDER).enumerate() {
        let Some(until) = until.filter(|_| input.faults() == 0) else {
            break;
        };
        let email = Some(input.text("email")).filter(|email| !email.is_empty());
        let request = OfficeRequest {
            event_id: event.event_id.clone(),
            seat_ids: part.to_vec(),
            general_admission: Vec::new(),
            best_available: None,
            replaces: None,
            email: email.map(str::to_owned),
            name: Some(name.clone()),
            // On each ticket, so that an order without an email address can be found.
            names: vec![name.clone(); part.len()],
            language: visitor.language,
            until: Some(text::time(until)),
        };
        let key = format!("{}-{number}", input.get("key"));
        let call = calls::office_reserve(&request).key(&key);
        match caller.send(call).await {
            Ok(order) => orders.push(order.order_id),
            Err(refusal) if !refusal.is_final() => {
                return Err(refusal.into());
            }
            Err(refusal) => match refusal.text("field") {
                Some("until") => input.refuse("until", k.no_day),
                Some("email") => input.refuse("email", k.no_email),
                Some("name" | "names[0]") => {
                    let strange = OrganizerTexts::of(visitor.language).strange_letters;
                    input.refuse("name", strange);
                }
                _ => {
                    let why = problem_text(visitor.language, refusal.code());
                    input.refuse("until", fill(s.not_kept, &[why.title]));
                }
            },
        }
    }
    match &orders[..] {
        _ if input.faults() > 0 => {
            let page = ChosenPage::new(visitor, &event, seats, chosen, input).await?;
            Ok(invalid_form(&page))
        }
        [order] => Ok(redirect(&format!("/organizer/orders/{order}?done=reserved"))),
        _ => Ok(redirect(&format!("/organizer/orders?text={}", encode(&name)))),
    }
}
