//! `/o/{order}`: an order in whatever state it is: to be paid, being paid, paid with its tickets, or over.

use std::time::Duration;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use catalogue::text;
use http::HeaderMap;
use ledger::Timestamp;
use payments::{Checkout, Offer};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::checkout::{ProviderForm, checkout};
use super::current_order::{self, CurrentOrder};
use super::tickets::{self, Showing};
use super::{Id, Params, holders, order_over};
use crate::shop::Shop;
use crate::shop::answers::{Event, Order, OrderState, Place, Sale, Seat};
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::categories::{Plate, letter_of};
use crate::shop::format::{Show, Time, ticket_price};
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::{Language, Texts, fill};
use crate::shop::visitor::{Failure, Form, ProviderOrigins, Visitor};

const ASKING_REFRESH_S: u32 = 3;
const CONFIRM_REFRESH_S: u32 = 15;
const CHANGES_WITHIN: Duration = Duration::from_secs(2);

/// Seats of the order, which the checkout passes on to the page that follows when their time is over.
#[derive(Default, Deserialize)]
pub struct Chosen {
    #[serde(default)]
    seats: String,
    /// The buyer comes back from their bank.
    back: Option<String>,
    /// The ticket types that the buyer has chosen do not fit the seats.
    #[serde(default)]
    pub wrong_types: bool,
    /// The buyer wanted to pay, but the price depends on the ticket types that were chosen meanwhile.
    #[serde(default)]
    pub new_price: bool,
    /// The payment needs answers to the organizer's questions.
    #[serde(default)]
    pub unanswered: bool,
    /// The order could not go to the account with which the buyer has signed in.
    #[serde(default)]
    pub same_buyer: bool,
    /// A code that was refused, and the API's reason.
    #[serde(default)]
    pub code: String,
    #[serde(default)]
    pub why: String,
    /// The tickets are being sent again.
    #[serde(default)]
    mailed: bool,
    /// The page is for a phone that keeps it.
    #[serde(default)]
    kept: bool,
    /// The ticket whose history is shown.
    #[serde(default)]
    history: String,
}

#[derive(Template)]
#[template(path = "shop/confirm.html")]
struct ConfirmPage {
    frame: Frame,
    path: String,
    url: String,
    more: String,
    lines: Vec<SeatLine>,
}

/// The page at which the provider's script asks the buyer's bank.
#[derive(Template)]
#[template(path = "shop/bank.html")]
struct BankPage {
    frame: Frame,
    form: ProviderForm,
    back: String,
}

#[derive(Template)]
#[template(path = "shop/asking.html")]
struct AskingPage {
    frame: Frame,
    explanation: &'static str,
    path: String,
    lines: Vec<SeatLine>,
}

pub struct SeatLine {
    pub plate: Plate,
    pub section: String,
    /// `None` if all tickets of the event are alike.
    pub ticket_type: Option<String>,
    /// Places of a standing section; 1 for a seat.
    pub count: u8,
    pub price: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(chosen): Params<Chosen>,
    headers: HeaderMap,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let showing = Showing {
        is_mailed: chosen.mailed,
        is_kept: chosen.kept,
        past: text::parse_ticket(&chosen.history),
    };
    let order = match load(&shop, caller, &id).await {
        // Somebody else has bought the tickets and passed them on.
        Err(refusal) if refusal.is("ORDER_UNKNOWN") => {
            return tickets::received(&shop, &visitor, &id, showing).await;
        }
        order => order?,
    };
    if chosen.back.is_some() {
        if order.status == OrderState::ActionRequired {
            let path = format!("/api/v1/orders/{id}/pay/resume");
            let body = json!({});
            let resumed = shop.api.post::<Value>(caller, &path, "", &body).await;
            resumed.map(|_| ()).or_else(shown_by_the_order)?;
        }
        // So that a reload does not ask the provider again.
        return Ok(redirect(&format!("/o/{id}")));
    }
    let path = format!("/api/v1/events/{}", order.event_id);
    let event: Event = shop.api.get(caller, &path).await?;
    let event = event.with_rules(visitor.language);
    if chosen.kept && (order.status != OrderState::Paid || event.sale == Sale::Cancelled) {
        return Err(Failure::NotFound);
    }
    match order.status {
        // What was paid is on the way back, or will be.
        OrderState::Pending | OrderState::Paid | OrderState::Processing
            if event.sale == Sale::Cancelled =>
        {
            Ok(order_over::page(&shop, &visitor, &order, &event, Vec::new()).await?)
        }
        OrderState::Pending => checkout(&shop, &visitor, &order, &event, &chosen, None).await,
        OrderState::Processing => {
            let t = Texts::of(visitor.language);
            let (title, explanation) = match order.price.amount {
                0 => (t.getting_tickets, t.getting_tickets_more),
                _ => (t.asking_bank, t.asking_bank_more),
            };
            let frame = visitor.frame(&shop, title).of_event(&shop, &event);
            Ok(private_html(&AskingPage {
                frame: frame
                    .with_script("order.js")
                    .refreshed_without_scripts(ASKING_REFRESH_S),
                explanation,
                path: format!("/o/{id}"),
                lines: lines(visitor.language, &order, &event),
            }))
        }
        OrderState::ActionRequired => Ok(confirm(&shop, &visitor, &order, &event)),
        OrderState::Paid => tickets::of_order(&shop, &visitor, &order, &event, showing).await,
        _ => {
            // The back button leads to orders that the visitor has changed.
            let current = current_order::held(&shop, &visitor, &headers, &order.event_id).await?;
            if let Some(current) = current {
                return Ok(redirect(&format!("/o/{}", current.order_id)));
            }
            let known = CurrentOrder::read(&shop, &headers, &order.event_id);
            let known = known.filter(|known| known.id == order.order_id);
            let in_address = chosen.seats.split(',').filter(|seat| !seat.is_empty());
            let mut seats: Vec<String> = in_address.map(str::to_owned).collect();
            if seats.is_empty() {
                seats = known.map_or(Vec::new(), |known| known.seats);
            }
            Ok(order_over::page(&shop, &visitor, &order, &event, seats).await?)
        }
    }
}

/// Reads an order, and waits a moment if it is about to change: a reservation in several shards is answered before the
/// order's home shard has recorded all seats, and a hold ends up to a second after its deadline.
pub async fn load(shop: &Shop, caller: &Caller, id: &str) -> Result<Order, Refusal> {
    let path = format!("/api/v1/orders/{id}");
    let deadline = Instant::now() + CHANGES_WITHIN;
    let mut pause = Duration::from_millis(5);
    loop {
        let order: Order = shop.api.get(caller, &path).await?;
        let is_complete = order.status != OrderState::Pending || !order.seats.is_empty();
        let is_late = order.status == OrderState::Pending && held_until(&order) <= shop.now();
        match Instant::now() > deadline {
            _ if is_complete && !is_late => return Ok(order),
            // After an outage, holds are extended.
            true if is_complete => return Ok(order),
            true => {
                return Err(Refusal {
                    status: 503,
                    error: "ORDER_NOT_HELD_YET".to_owned(),
                    ..Refusal::default()
                });
            }
            false => tokio::time::sleep(pause).await,
        }
        pause *= 2;
    }
}

pub fn held_until(order: &Order) -> Timestamp {
    let until = order.held_until.as_deref().and_then(text::parse_time);
    until.unwrap_or(Timestamp(0))
}

fn confirm(shop: &Shop, visitor: &Visitor, order: &Order, event: &Event) -> Response {
    let t = Texts::of(visitor.language);
    let (url, until) = order.action.as_ref().map_or(("", None), |action| {
        (action.url.as_str(), text::parse_time(&action.until))
    });
    let until = Time::new(visitor.language, until.unwrap_or(Timestamp(0)), Show::Clock);
    let frame = visitor.frame(shop, t.confirm_title).of_event(shop, event);
    let frame = frame.with_script("order.js");
    private_html(&ConfirmPage {
        frame: frame.refreshed_without_scripts(CONFIRM_REFRESH_S),
        path: format!("/o/{}", order.order_id),
        url: url.to_owned(),
        more: fill(t.confirm_more, &[&until.to_string()]),
        lines: lines(visitor.language, order, event),
    })
}

/// `/o/{order}/bank`: where a provider's script lets the buyer confirm the payment. The address contains the payment's
/// secret behind `#`, which only the script sees.
pub async fn bank(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let Checkout::Form(form) = shop.state.gateway.checkout() else {
        return Err(Failure::NotFound);
    };
    let frame = visitor.frame(&shop, Texts::of(visitor.language).confirm_title);
    let mut response = private_html(&BankPage {
        frame: frame.with_script("payment.js"),
        form: ProviderForm::new(&form, &Offer::default(), ""),
        back: format!("/o/{id}?back=1"),
    });
    response
        .extensions_mut()
        .insert(ProviderOrigins(form.origins.join(" ")));
    Ok(response)
}

pub fn lines(language: Language, order: &Order, event: &Event) -> Vec<SeatLine> {
    let t = Texts::of(language);
    let described = |place: &Place| {
        let parts = std::iter::once(&*place.block).chain(place.notes(t));
        parts.collect::<Vec<_>>().join(", ")
    };
    let line = |seat: &Seat| SeatLine {
        plate: Plate {
            t,
            letter: letter_of(event, &seat.section),
            place: seat.place.clone(),
            section: seat
                .count
                .map_or(String::new(), |count| format!("{count} ×")),
        },
        section: match &seat.place {
            Some(place) => described(place),
            None => seat.section.clone(),
        },
        ticket_type: seat.ticket_type.clone(),
        count: seat.count.unwrap_or(1),
        price: ticket_price(
            language,
            (seat.price + seat.credit) * u64::from(seat.count.unwrap_or(1)),
            &order.price.currency,
        ),
    };
    order.seats.iter().map(line).collect()
}

/// Sets the ticket types that the form contains. Returns the new price in minor units; `None` if the form has no types.
async fn choose_types(
    shop: &Shop,
    caller: &Caller,
    id: &str,
    form: &Form,
) -> Result<Option<u64>, Refusal> {
    let types: Vec<&str> = form.all("type").collect();
    if types.is_empty() {
        return Ok(None);
    }
    let path = format!("/api/v1/orders/{id}/ticket-types");
    let body = json!({ "types": types });
    let order = shop.api.post::<Order>(caller, &path, "", &body).await?;
    Ok(Some(order.price.amount))
}

/// Pays the order, or gives its seats back.
pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let own = format!("/o/{id}");
    if let Err(refusal) = holders::save(&shop, caller, &id, &form).await {
        shown_by_the_order(refusal)?;
        return Ok(redirect(&own));
    }
    let price = match choose_types(&shop, caller, &id, &form).await {
        Ok(price) => price,
        // A companion without a wheelchair place.
        Err(refusal) if refusal.is("FIELD_INVALID") => {
            return Ok(redirect(&format!("{own}?wrong_types=true")));
        }
        // Without the chosen types nothing is paid.
        Err(refusal) => {
            shown_by_the_order(refusal)?;
            return Ok(redirect(&own));
        }
    };
    let code = form.get("code").trim();
    if form.get("action") == "no_code" || !code.is_empty() {
        return use_code(&shop, caller, &id, code).await;
    }
    match form.get("action") {
        action @ ("credit" | "no_credit") => {
            super::credit::act(&shop, caller, &id, action == "credit").await
        }
        // Nobody pays another price than the page has shown.
        "pay" if price.is_some_and(|price| price.to_string() != form.get("amount")) => {
            Ok(redirect(&format!("{own}?new_price=true")))
        }
        "pay" => {
            let path = format!("/api/v1/orders/{id}/pay");
            let method = Some(form.get("method")).filter(|method| !method.is_empty());
            let mut body = json!({ "payment_method": method });
            // The ticket types can change in another window after this one has shown the price.
            if let Ok(amount) = form.get("amount").parse::<u64>() {
                body["price"] = json!({ "amount": amount });
            }
            let paid = shop
                .api
                .post::<Value>(caller, &path, form.get("key"), &body);
            match paid.await {
                // The order costs something by now, and its page asks for a card.
                Err(refusal) if method.is_none() && refusal.is("BODY_INVALID") => {
                    Ok(redirect(&own))
                }
                Err(refusal) if refusal.is("ANSWERS_MISSING") => {
                    Ok(redirect(&format!("{own}?unanswered=true#holders")))
                }
                Err(refusal) if refusal.is("PRICE_CHANGED") => {
                    Ok(redirect(&format!("{own}?new_price=true")))
                }
                paid => {
                    paid.map(|_| ()).or_else(shown_by_the_order)?;
                    Ok(redirect(&own))
                }
            }
        }
        "types" | "code" => Ok(redirect(&own)),
        "mail" => {
            let path = format!("/api/v1/orders/{id}/mail");
            shop.api
                .post::<Value>(caller, &path, "", &json!({}))
                .await?;
            Ok(redirect(&format!("{own}?mailed=true#mailed")))
        }
        "abandon" => {
            let path = format!("/api/v1/orders/{id}/pay");
            let abandoned = shop.api.delete(caller, &path).await;
            abandoned.or_else(shown_by_the_order)?;
            Ok(redirect(&own))
        }
        "release" => {
            let order: Order = shop
                .api
                .get(caller, &format!("/api/v1/orders/{id}"))
                .await?;
            let hold = format!("/api/v1/orders/{id}/hold");
            let to = match shop.api.delete(caller, &hold).await {
                Ok(()) => format!("/e/{}/seats", order.event_id),
                Err(refusal) => shown_by_the_order(refusal).map(|()| own)?,
            };
            Ok(redirect(&to))
        }
        _ => Err(Failure::BadForm),
    }
}

/// Uses a voucher, or none if `code` is empty. The page then shows the new price, also to somebody who wanted to pay at once.
async fn use_code(shop: &Shop, caller: &Caller, id: &str, code: &str) -> Result<Response, Failure> {
    let path = format!("/api/v1/orders/{id}/voucher");
    let code = Some(code).filter(|code| !code.is_empty());
    let used = json!({ "code": code });
    let used = shop.api.post::<Value>(caller, &path, "", &used).await;
    match used {
        Ok(_) => {}
        Err(refusal) if refusal.error.starts_with("VOUCHER_") => {
            let (code, why) = (encode(code.unwrap_or_default()), &refusal.error);
            return Ok(redirect(&format!("/o/{id}?code={code}&why={why}#code")));
        }
        Err(refusal) => shown_by_the_order(refusal)?,
    }
    Ok(redirect(&format!("/o/{id}")))
}

/// Refusals that the order's own page explains: it was declined, is being paid, or is over.
pub(super) fn shown_by_the_order(refusal: Refusal) -> Result<(), Refusal> {
    match refusal.error.as_str() {
        "PAYMENT_DECLINED" | "HOLD_EXPIRED" | "ORDER_OVER" | "ORDER_IN_PAYMENT"
        | "ORDER_NOT_HELD_YET" => Ok(()),
        _ => Err(refusal),
    }
}
