//! Selection of the current house. An organizer with several houses chooses one at `/organizer`, and a cookie keeps the
//! choice.

use api_types::client::calls;
use api_types::houses::{HouseView, ShowQuery};
use axum::response::Response;
use catalogue::text;
use http::header;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::visitor::session::choose_house;
use web::shop::{Caller, Failure, Form, PageResult, Refusal, Shop, Visitor, redirect};

use crate::texts::HouseTexts;

/// A house to choose.
pub struct Choice {
    pub id: String,
    pub name: String,
    pub is_chosen: bool,
}

/// The caller's house.
pub async fn own(caller: &Caller) -> Result<HouseView, Refusal> {
    caller.send(calls::house_show()).await
}

/// The house of an event.
pub async fn of_event(caller: &Caller, event: &str) -> Result<HouseView, Refusal> {
    let event_id = Some(event.to_owned());
    caller.send(calls::house_show().query(&ShowQuery { event_id })).await
}

pub fn may(house: &HouseView, task: &str) -> bool {
    house.may.iter().any(|known| known == task)
}

/// The caller, speaking for the house of an event instead of the chosen one.
pub async fn caller_at(caller: &Caller, event: &str) -> Result<Caller, Refusal> {
    let house = of_event(caller, event).await?;
    Ok(caller.clone().with_header(HOUSE_HEADER, &house.house_id))
}

/// The houses to choose from; none for a member of only one.
pub fn choices(visitor: &Visitor, house: &HouseView) -> Vec<Choice> {
    let h = HouseTexts::of(visitor.language);
    if house.houses.len() < 2 {
        return Vec::new();
    }
    let choice = |(number, known): (usize, &api_types::houses::HouseSummary)| Choice {
        id: known.house_id.clone(),
        name: known.name.clone().unwrap_or_else(|| match number {
            // An organizer's own house is the first one.
            0 if known.role == "everything" => h.own_events.to_owned(),
            _ => h.unnamed.to_owned(),
        }),
        is_chosen: known.house_id == house.house_id,
    };
    house.houses.iter().enumerate().map(choice).collect()
}

/// Chooses the house of a form.
pub async fn choose(visitor: &Visitor, form: &Form) -> PageResult {
    let id = text::parse_id(form.get("house")).map(text::id);
    let id = id.ok_or(Failure::BadForm)?;
    let caller = visitor.person()?.clone().with_header(HOUSE_HEADER, &id);
    own(&caller).await?;
    Ok(chosen(&visitor.shop, &id))
}

/// Leads to the events of a house. An empty id leaves the choice to the API.
pub fn chosen(shop: &Shop, id: &str) -> Response {
    let mut response = redirect("/organizer");
    if let Some(cookie) = choose_house(shop.cookies(), id) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}
