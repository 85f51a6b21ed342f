//! `/o/{order}`: an order in whatever state it is: to be paid, being paid, paid with its tickets, or over.

use std::ops::ControlFlow;
use std::time::Duration;

use api_types::client::calls;
use api_types::events::{AreaKind, EventView, SaleState};
use api_types::halls::PlaceView;
use api_types::orders::{
    ExpectedPrice, OrderState, OrderView, PayRequest, ResumeRequest, SeatView, TicketTypesRequest,
};
use api_types::problem::Code;
use api_types::vouchers::VoucherCodeRequest;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use http::HeaderMap;
use ledger::Timestamp;
use payments::{Checkout, Offer};
use tokio::time::Instant;

use super::checkout::{ProviderForm, checkout};
use super::code::{is_about_code, mark_removed};
use super::current_order::{self, CurrentOrder};
use super::order_query::{OrderQuery, Reason};
use super::tickets::{self, Showing};
use super::{bank_transfer, changed_reservation, holders, late_entries, news, order_over, payment_return};
use crate::shop::areas::is_only_donation;
use crate::shop::categories::{Plate, letter_of};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Show, Time, ticket_price};
use crate::shop::own_path::encode;
use crate::shop::texts::fill;
use crate::shop::visitor::ProviderOrigins;
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Shop, Visitor, private_html, redirect,
};
use crate::texts::{DonationTexts, PageTexts};

const ASKING_REFRESH_S: u32 = 3;
const CONFIRM_REFRESH_S: u32 = 15;
const CHANGES_WITHIN: Duration = Duration::from_secs(2);

#[derive(Template)]
#[template(path = "shop/confirm.html")]
struct ConfirmPage {
    frame: Frame,
    event: EventFacts,
    path: String,
    url: String,
    title: &'static str,
    more: String,
    go: &'static str,
    /// A provider's own page cannot be closed before it expires.
    can_abandon: bool,
    lines: Vec<SeatLine>,
}

/// The page at which the provider's script asks the buyer's bank.
#[derive(Template)]
#[template(path = "shop/bank.html")]
struct BankPage {
    frame: Frame,
    /// `None` for a visitor who is not signed in as the buyer, such as the customer of an API client.
    event: Option<EventFacts>,
    form: ProviderForm,
    back: String,
}

#[derive(Template)]
#[template(path = "shop/asking.html")]
struct AskingPage {
    frame: Frame,
    event: EventFacts,
    explanation: &'static str,
    path: String,
    lines: Vec<SeatLine>,
}

pub struct SeatLine {
    pub plate: Plate,
    pub section: String,
    /// `None` if all tickets of the event are alike.
    pub ticket_type: Option<String>,
    /// As `ticket_type`, unless the ticket is complimentary.
    pub type_label: Option<String>,
    /// Places of a standing section; 1 for a seat.
    pub count: u8,
    /// Names of the ticket types that the buyer can choose from; empty on other pages than the checkout.
    pub types: Vec<String>,
    pub price: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<OrderQuery>, headers: HeaderMap) -> PageResult {
    let shop = &visitor.shop;
    if query.back.is_some()
        && let Some(onward) = payment_return::onward(visitor, &id, &headers)?
    {
        return Ok(onward);
    }
    let caller = visitor.person()?;
    let showing = Showing {
        is_mailed: query.mailed,
        is_kept: query.kept,
        past: text::parse_ticket(&query.history),
    };
    let order = match load(shop, caller, &id).await {
        // The tickets were transferred to the visitor, or the ledger has forgotten a replaced reservation.
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => {
            return match tickets::received(visitor, &id, showing).await {
                Err(Failure::NotFound) if !query.kept => {
                    let successor = changed_reservation::redirection(caller, &id, false).await;
                    successor.ok_or(Failure::NotFound)
                }
                page => page,
            };
        }
        order => order?,
    };
    if query.back.is_some() {
        if order.state() == OrderState::ActionRequired {
            let request = ResumeRequest {
                // A plus sign that was not escaped arrives as a space.
                proof: query.proof.replace(' ', "+"),
            };
            let resumed = caller.send(calls::order_pay_resume(&id, &request)).await;
            resumed.map(|_| ()).or_else(shown_by_the_order)?;
        }
        // So that a reload does not ask the provider again.
        return Ok(redirect(&format!("/o/{id}")));
    }
    let event = caller.send(calls::event_show(&order.event_id)).await?;
    if query.kept && (order.state() != OrderState::Paid || event.sale() == SaleState::Cancelled) {
        return Err(Failure::NotFound);
    }
    match order.state() {
        // What was paid is on the way back, or will be.
        OrderState::Pending | OrderState::Paid | OrderState::Processing if event.sale() == SaleState::Cancelled => {
            Ok(order_over::page(visitor, &order, &event, Vec::new()).await?)
        }
        // The order has its money from the sale on, so this is a refund that is pending or owed.
        OrderState::Processing if order.money.is_some() => {
            Ok(order_over::page(visitor, &order, &event, Vec::new()).await?)
        }
        OrderState::Pending => {
            let is_online = matches!(
                query.reason,
                Some(Reason::Online | Reason::WrongName | Reason::Unanswered | Reason::EventChanged)
            );
            match &order.bank_transfer {
                Some(transfer) if !is_online || order.attempts_left == 0 => {
                    Box::pin(bank_transfer::page(visitor, &order, transfer, &event, &query)).await
                }
                _ => checkout(visitor, &order, &event, &query, &headers, None).await,
            }
        }
        OrderState::Processing => {
            let t = PageTexts::of(visitor.language);
            let (title, explanation) = match order.price.amount {
                0 => (t.getting_tickets, t.getting_tickets_more),
                _ if is_only_donation(&order) => {
                    let d = DonationTexts::of(visitor.language);
                    (t.asking_bank, d.processing_more)
                }
                _ => (t.asking_bank, t.asking_bank_more),
            };
            let frame = visitor.frame(title).of_event(shop, &event);
            Ok(private_html(&AskingPage {
                frame: frame
                    .with_script("order.js")
                    .refreshed_without_scripts(ASKING_REFRESH_S),
                event: EventFacts::of(visitor.language, &event),
                explanation,
                path: format!("/o/{id}"),
                lines: lines(visitor.language, &order, &event),
            }))
        }
        OrderState::ActionRequired => Ok(confirm(visitor, &order, &event)),
        OrderState::Paid => {
            current_order::record_payment(visitor, &headers, &order);
            tickets::of_order(visitor, &order, &event, showing, &headers).await
        }
        _ => {
            let is_expired = order.state() == OrderState::Expired;
            if (is_expired || order.state() == OrderState::Cancelled)
                && let Some(successor) = changed_reservation::redirection(caller, &id, is_expired).await
            {
                return Ok(successor);
            }
            // The back button leads to orders that the visitor has changed.
            let current = current_order::held(visitor, &headers, &order.event_id).await?;
            if let Some(current) = current {
                return Ok(redirect(&format!("/o/{}", current.order_id)));
            }
            let known = CurrentOrder::read(shop, &headers, &order.event_id);
            let known = known.filter(|known| known.id == order.order_id);
            let in_address = query.seats.split(',').filter(|seat| !seat.is_empty());
            let mut seats: Vec<String> = in_address.map(str::to_owned).collect();
            if seats.is_empty() {
                seats = known.map_or(Vec::new(), |known| known.seats);
            }
            Ok(order_over::page(visitor, &order, &event, seats).await?)
        }
    }
}

/// Reads an order, and waits a moment if it is about to change: a reservation in several shards is answered before the
/// order's home shard has recorded all seats, and a hold ends up to a second after its deadline.
pub async fn load(shop: &Shop, caller: &Caller, id: &str) -> Result<OrderView, Refusal> {
    let deadline = Instant::now() + CHANGES_WITHIN;
    let mut pause = Duration::from_millis(5);
    loop {
        let order = caller.send(calls::order_show(id)).await?;
        let is_complete = order.state() != OrderState::Pending || !order.seats.is_empty();
        let is_late = order.state() == OrderState::Pending && held_until(&order) <= shop.now();
        let is_past_deadline = Instant::now() > deadline;
        // After an outage, holds are extended.
        if is_complete && (!is_late || is_past_deadline) {
            return Ok(order);
        }
        if is_past_deadline {
            // Status 503 makes the error page load itself again.
            return Err(Refusal {
                status: 503,
                ..Code::ORDER_NOT_HELD_YET.into()
            });
        }
        tokio::time::sleep(pause).await;
        pause *= 2;
    }
}

pub fn held_until(order: &OrderView) -> Timestamp {
    let until = order.held_until.as_deref().and_then(text::parse_time);
    until.unwrap_or(Timestamp(0))
}

fn confirm(visitor: &Visitor, order: &OrderView, event: &EventView) -> Response {
    let t = PageTexts::of(visitor.language);
    let (url, until) = order.action.as_ref().map_or(("", None), |action| {
        (action.url.as_str(), text::parse_time(&action.until))
    });
    let until = Time::new(visitor.language, until.unwrap_or(Timestamp(0)), Show::Clock);
    let gateway = visitor.shop.gateway(order.payment_account.as_deref());
    let is_redirect = gateway.checkout() == Checkout::Redirect;
    let d = DonationTexts::of(visitor.language);
    let (redirect_more, confirm_more) = if is_only_donation(order) {
        (d.redirect_more, d.confirm_more)
    } else {
        (t.redirect_more, t.confirm_more)
    };
    let (title, more, go) = if is_redirect {
        (t.redirect_title, redirect_more.to_owned(), t.redirect_go)
    } else {
        (t.confirm_title, fill(confirm_more, &[&until.to_string()]), t.confirm_go)
    };
    let frame = visitor.frame(title).of_event(&visitor.shop, event);
    let frame = frame.with_script("order.js");
    let page = private_html(&ConfirmPage {
        frame: frame.refreshed_without_scripts(CONFIRM_REFRESH_S),
        path: format!("/o/{}", order.order_id),
        event: EventFacts::of(visitor.language, event),
        url: payment_return::confirmation_url(&visitor.shop, url).to_owned(),
        title,
        more,
        go,
        can_abandon: !is_redirect,
        lines: lines(visitor.language, order, event),
    });
    payment_return::begun(&visitor.shop, &order.order_id, page)
}

/// `/o/{order}/bank`: where a provider's script lets the buyer confirm the payment. The address contains the payment's
/// secret behind `#`, which only the script sees.
pub async fn bank(visitor: &Visitor, Id(id): Id, Params(query): Params<OrderQuery>) -> PageResult {
    let Checkout::Form(form) = visitor.shop.gateway(query.account.as_deref()).checkout() else {
        return Err(Failure::NotFound);
    };
    let frame = visitor.frame(PageTexts::of(visitor.language).confirm_title);
    let caller = visitor.caller();
    let event = match caller.send(calls::order_show(&id)).await {
        Ok(order) => Some(caller.send(calls::event_show(&order.event_id)).await?),
        Err(refusal) if refusal.is_final() => None,
        Err(refusal) => return Err(refusal.into()),
    };
    let mut response = private_html(&BankPage {
        event: event.map(|event| EventFacts::of(visitor.language, &event)),
        frame: frame.with_script("payment.js"),
        form: ProviderForm::new(&form, &Offer::default(), ""),
        back: format!("/o/{id}?back=1"),
    });
    response
        .extensions_mut()
        .insert(ProviderOrigins(form.origins.join(" ")));
    Ok(response)
}

pub fn lines(language: Language, order: &OrderView, event: &EventView) -> Vec<SeatLine> {
    let t = PageTexts::of(language);
    let described = |place: &PlaceView| {
        let parts = std::iter::once(&*place.block).chain(t.place_notes(place));
        parts.collect::<Vec<_>>().join(", ")
    };
    let line = |seat: &SeatView| SeatLine {
        plate: Plate {
            t,
            letter: letter_of(event, seat.section()),
            place: seat.place().cloned(),
            section: match seat.standing_count() {
                // Its places are steps of one amount.
                Some(_) if seat.kind() == Some(AreaKind::Donation) => String::new(),
                Some(count) => format!("{count} ×"),
                None => String::new(),
            },
        },
        section: match seat.place() {
            Some(place) => described(place),
            None => event.label(seat.area().unwrap_or(seat.section())).to_owned(),
        },
        ticket_type: seat.ticket_type().map(str::to_owned),
        type_label: t
            .type_label(seat.ticket_type().map(|it| event.label(it)), seat.is_complimentary())
            .filter(|_| !seat.is_extra()),
        types: Vec::new(),
        count: seat.ticket_count(),
        price: ticket_price(
            language,
            (seat.price() + seat.credit()) * u64::from(seat.ticket_count()),
            &order.price.currency,
        ),
    };
    order.seats.iter().map(line).collect()
}

/// Sets the ticket types that the form contains. Returns the new price in minor units; `None` if the form has no types.
async fn choose_types(visitor: &Visitor, headers: &HeaderMap, id: &str, form: &Form) -> Result<Option<u64>, Refusal> {
    let types = form.list("type");
    if types.is_empty() {
        return Ok(None);
    }
    let call = calls::order_ticket_types(id, &TicketTypesRequest { types });
    let order = visitor.caller().send(call).await?;
    current_order::record_change(visitor, headers, &order, form);
    Ok(Some(order.price.amount))
}

/// Whether the event's name, place or time was changed after the checkout was shown. Other forms have no `notice`.
async fn is_event_changed(visitor: &Visitor, form: &Form) -> Result<bool, Failure> {
    if form.get("notice").is_empty() {
        return Ok(false);
    }
    let seen: u32 = form.parse("notice")?;
    let id = text::parse_event(form.get("event")).ok_or(Failure::BadForm)?;
    // The local record comes first, because an overloaded node sheds requests for an event earlier than payments.
    let latest = match visitor.shop.state.backend.event(id) {
        Some(record) => record.plan.rules.notice,
        None => {
            visitor
                .caller()
                .send(calls::event_show(form.get("event")))
                .await?
                .notice
        }
    };
    Ok(latest > seen)
}

/// The page to which a link of the checkout leads; `None` for other buttons. The links are buttons, so that the form is
/// saved first.
async fn link_target(visitor: &Visitor, id: &str, action: &str) -> Result<Option<String>, Refusal> {
    let event = || visitor.caller().send(calls::order_show(id));
    let own = format!("/o/{id}");
    Ok(Some(match action {
        "event" => format!("/e/{}", event().await?.event_id),
        "change" => format!("/e/{}/seats#choose", event().await?.event_id),
        "extras" => super::extras_links::path(&event().await?.event_id, Some(id)),
        "company" => format!("{own}/receipts"),
        "email" => format!("/signin?change=1&return_to={}", encode(&own)),
        "account" => {
            let call = calls::event_show(&event().await?.event_id);
            let event = visitor.caller().send(call).await?;
            visitor.frame("").of_event(&visitor.shop, &event).link("/account")
        }
        _ => return Ok(None),
    }))
}

/// Pays the order, or gives its seats back.
pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, headers: HeaderMap) -> PageResult {
    let caller = visitor.person()?;
    let own = format!("/o/{id}");
    news::carry(visitor, &headers, &id, &form).await?;
    // The name does not depend on the order, which may have ended.
    let name = super::buyer_name::save(caller, &form).await;
    if let Err(refusal) = holders::save(caller, &id, &form).await {
        return not_saved(visitor, &headers, &id, &form, refusal).await;
    }
    let price = match choose_types(visitor, &headers, &id, &form).await {
        Ok(price) => price,
        Err(refusal) if refusal.text("field").is_some_and(|it| it.starts_with("types[")) => {
            return Ok(redirect(&format!("{own}?retired_type=true")));
        }
        Err(refusal) if refusal.is(Code::ADULT_NEEDED) => {
            return Ok(redirect(&format!("{own}?adult_needed=true")));
        }
        // A companion without a wheelchair place.
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            return Ok(redirect(&format!("{own}?wrong_types=true")));
        }
        // Without the chosen types nothing is paid.
        Err(refusal) => return not_saved(visitor, &headers, &id, &form, refusal).await,
    };
    match name {
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            return Ok(redirect(&format!("{own}?wrong_name=true#buyer")));
        }
        saved => saved?,
    }
    // The checkout with the payment method that the buyer has chosen.
    let again = match form.get("pay_by") {
        "transfer" => format!("{own}?pay_by=transfer"),
        _ => own.clone(),
    };
    let code = form.get("code").trim();
    // Every button stops here, because a page that is merely shown again would have the new details without a notice.
    if is_event_changed(visitor, &form).await? {
        let (pay_by, code) = (encode(form.get("pay_by")), encode(code));
        return Ok(redirect(&format!(
            "{own}?event_changed=true&pay_by={pay_by}&code={code}"
        )));
    }
    // A refused code stays in its field, and must not keep the buyer at the checkout.
    let has_new_code = !code.is_empty() && code != form.get("refused_code").trim();
    let next = link_target(visitor, &id, form.get("action")).await?;
    if next.is_some() || form.get("action") == "others" {
        if has_new_code && let ControlFlow::Break(page) = use_code(visitor, &headers, &id, &form, &again).await? {
            return Ok(page);
        }
        return match next {
            Some(next) => Ok(redirect(&next)),
            None => Box::pin(find_others(visitor, headers, &id, &form)).await,
        };
    }
    if form.get("action") == "no_code" || !code.is_empty() {
        let (ControlFlow::Break(page) | ControlFlow::Continue(page)) =
            use_code(visitor, &headers, &id, &form, &again).await?;
        return Ok(page);
    }
    // Enter presses the first button, whichever payment method is chosen.
    let action = match (form.get("action"), form.get("pay_by")) {
        ("pay", "transfer") => "transfer",
        (action, _) => action,
    };
    match action {
        action @ ("credit" | "no_credit") => super::credit::act(caller, &id, action == "credit", &again).await,
        // The buyer pays only the price that the page has shown.
        "pay" | "transfer" if price.is_some_and(|price| price.to_string() != form.get("amount")) => {
            Ok(redirect(&format!("{own}?new_price=true")))
        }
        "pay" => {
            news::before_payment(visitor, &id, &form).await;
            let method = Some(form.get("method")).filter(|method| !method.is_empty());
            // The ticket types can change in another window after this one has shown the price.
            let amount = form.get("amount").parse().ok();
            let request = PayRequest {
                payment_method: method.map(str::to_owned),
                account: Some(form.get("account").to_owned()).filter(|it| !it.is_empty()),
                price: amount.map(|amount| ExpectedPrice { amount, currency: None }),
            };
            let call = match form.get("key") {
                "" => calls::order_pay(&id, &request),
                key => calls::order_pay(&id, &request).key(key),
            };
            match caller.send(call).await {
                // The order costs something by now, and its page asks for a card.
                Err(refusal) if method.is_none() && refusal.is(Code::BODY_INVALID) => Ok(redirect(&own)),
                Err(refusal) if refusal.is(Code::PAYMENT_ACCOUNT_UNAVAILABLE) => {
                    Ok(redirect(&format!("{own}?other_account=true#account")))
                }
                Err(refusal) if refusal.is(Code::ANSWERS_MISSING) => {
                    Ok(redirect(&format!("{own}?unanswered=true#holders")))
                }
                Err(refusal) if refusal.is(Code::ADULT_NEEDED) => Ok(redirect(&format!("{own}?adult_needed=true"))),
                Err(refusal) if refusal.is(Code::PRICE_CHANGED) => Ok(redirect(&format!("{own}?new_price=true"))),
                // The checkout explains it, and offers another card.
                Err(refusal) if refusal.is(Code::PAYMENT_DECLINED) && form.get("online") == "true" => {
                    Ok(redirect(&format!("{own}?online=true")))
                }
                paid => {
                    paid.map(|_| ()).or_else(shown_by_the_order)?;
                    Ok(redirect(&own))
                }
            }
        }
        "transfer" => {
            news::before_payment(visitor, &id, &form).await;
            bank_transfer::choose(caller, &id, &form).await
        }
        "types" | "code" => Ok(redirect(&again)),
        "mail" => {
            caller.send(calls::order_mail(&id)).await?;
            Ok(redirect(&format!("{own}?mailed=true#mailed")))
        }
        "abandon" => {
            let abandoned = caller.send(calls::order_pay_abandon(&id)).await;
            abandoned.map(|_| ()).or_else(shown_by_the_order)?;
            Ok(redirect(&own))
        }
        "release" => {
            let order = caller.send(calls::order_show(&id)).await?;
            let to = match caller.send(calls::order_cancel(&id)).await {
                Ok(_) if !order.seats.is_empty() && order.seats.iter().all(SeatView::is_extra) => {
                    format!("/e/{}", order.event_id)
                }
                Ok(_) => format!("/e/{}/seats", order.event_id),
                Err(refusal) => shown_by_the_order(refusal).map(|()| own)?,
            };
            Ok(redirect(&to))
        }
        _ => Err(Failure::BadForm),
    }
}

/// Replaces the seats that the shop has found.
async fn find_others(visitor: &Visitor, headers: HeaderMap, id: &str, form: &Form) -> PageResult {
    let order = visitor.caller().send(calls::order_show(id)).await?;
    let fields = ["key", "action"].map(|name| (name.to_owned(), form.get(name).to_owned()));
    super::seats::reserve(visitor, Form(fields.into()), Id(order.event_id), headers).await
}

/// The answer to a form whose entries the order has refused. If it has ended, they are kept for the next attempt.
async fn not_saved(visitor: &Visitor, headers: &HeaderMap, id: &str, form: &Form, refusal: Refusal) -> PageResult {
    if refusal.is_any(&[Code::HOLD_EXPIRED, Code::ORDER_OVER, Code::ORDER_UNKNOWN])
        && let Some(event) = late_entries::keep(visitor, headers, id, form).await?
        && refusal.is(Code::ORDER_UNKNOWN)
    {
        // An order that the ledger has forgotten has no page.
        return Ok(redirect(&format!("/e/{event}/seats")));
    }
    shown_by_the_order(refusal)?;
    Ok(redirect(&format!("/o/{id}")))
}

/// Uses a voucher, or none if the form has no code. The checkout `page` then shows the new price, also to a buyer who
/// wanted to pay at once. `Break` leads to the explanation of a refusal.
async fn use_code(
    visitor: &Visitor,
    headers: &HeaderMap,
    id: &str,
    form: &Form,
    page: &str,
) -> Result<ControlFlow<Response, Response>, Failure> {
    let code = Some(form.get("code").trim()).filter(|code| !code.is_empty());
    let request = VoucherCodeRequest {
        code: code.map(str::to_owned),
    };
    let mut response = redirect(page);
    let call = calls::order_voucher(id, &request);
    match visitor.person()?.send(call).await {
        Ok(order) => {
            current_order::record_change(visitor, headers, &order, form);
            if code.is_none() {
                mark_removed(&visitor.shop, headers, &order.event_id, &mut response);
            }
        }
        Err(refusal) if is_about_code(&refusal) => {
            let (code, why) = (encode(code.unwrap_or_default()), &refusal.error);
            let and = if page.contains('?') { '&' } else { '?' };
            let path = format!("{page}{and}code={code}&why={why}#code");
            return Ok(ControlFlow::Break(redirect(&path)));
        }
        Err(refusal) => {
            let answer = not_saved(visitor, headers, id, form, refusal).await;
            return answer.map(ControlFlow::Break);
        }
    }
    Ok(ControlFlow::Continue(response))
}

/// Refusals that the order's own page explains: it was declined, is being paid, or is over.
pub(super) fn shown_by_the_order(refusal: Refusal) -> Result<(), Refusal> {
    match refusal.code() {
        Some(
            Code::PAYMENT_DECLINED
            | Code::HOLD_EXPIRED
            | Code::ORDER_OVER
            | Code::ORDER_IN_PAYMENT
            | Code::ORDER_AWAITS_TRANSFER
            | Code::ORDER_NOT_HELD_YET,
        ) => Ok(()),
        _ => Err(refusal),
    }
}
