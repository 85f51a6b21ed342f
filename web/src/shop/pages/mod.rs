//! The pages, one file each.
//!
//! A page's forms are sent to the page's own path, and the field `action` names the button. So a visitor who has to
//! sign in first comes back to the right page. The seats' form has a path of its own: a POST makes browsers forget the
//! page with the same address, and then the back button would not show the form with its idempotency key again.

pub mod account;
mod ballot_result;
mod bank_transfer;
pub mod banner;
mod buyer_name;
mod challenge;
mod changed_reservation;
mod changing_codes;
mod checkout;
mod checkout_cards;
mod code;
pub mod credit;
mod current_order;
mod draw;
mod entries;
pub mod event;
mod event_entries;
mod event_parts;
mod events;
mod extras_links;
pub mod files;
mod found;
mod give_back;
mod hand_over;
mod holders;
mod kept;
mod language;
mod late_entries;
mod legal;
mod mailbox;
mod my;
mod news;
mod night_choice;
mod offers;
mod opening;
mod order;
mod order_over;
mod order_query;
mod other_dates;
mod pass_on;
mod payment_return;
mod phases;
mod provider;
mod queue;
mod queue_address;
mod queue_group;
mod queue_phase;
mod queue_place;
mod queue_sale;
pub mod receipts;
mod refunds;
mod resell;
mod resume;
mod room;
mod sale_summary;
pub mod seats;
mod signin;
mod standby;
mod ticket_card;
mod ticket_code;
mod ticket_label;
pub mod ticket_past;
mod tickets;
pub mod tour;
mod unpaid;
mod unsubscribe;
mod wallets;

use api_types::history::ListQuery;
use axum::Router;
use base::legal::LegalPage;
use http::StatusCode;

use super::texts::problem_text;
use crate::shop::{Failure, Language, Pages, Refusal, Shop};

/// The longest page of a buyer's orders or tickets that the API allows.
const LONGEST_PAGE: ListQuery = ListQuery {
    after: None,
    limit: Some(1_000),
};

pub fn routes() -> Pages {
    // Identity providers start sessions for all houses.
    let providers = Pages::at_operator_domain()
        .page("/signin/oidc/{id}", provider::begin)
        .page("/signin/oidc/{id}/callback", provider::finish);
    let mut pages = Pages::at_all_domains();
    for name in LegalPage::ALL.map(LegalPage::name) {
        pages = pages
            .page(&format!("/{name}"), legal::show)
            .page(&format!("/e/{{id}}/{name}"), legal::of_event);
    }
    pages
        .page("/", events::show)
        .page("/e/{id}", event::show)
        .page("/e/{id}/details", event::details)
        .page("/e/{id}/tour", tour::show)
        .page("/e/{id}/opening.ics", opening::calendar)
        .page("/e/{id}/closing.ics", opening::closing)
        .page("/e/{id}/code", code::show)
        .page("/e/{id}/queue", queue::show)
        .form(queue::join)
        .edit("/e/{id}/standby", standby::show, standby::act)
        .page("/e/{id}/draw", draw::show)
        .page("/e/{id}/seats", seats::show)
        .page("/e/{id}/extras", seats::extras::show)
        .page("/e/{id}/reserve", seats::back)
        .form(seats::reserve)
        .page("/o/{id}", order::show)
        .form(order::act)
        .edit("/o/{id}/answers", holders::show, holders::change)
        .page("/o/{id}/found", found::show)
        .page("/o/{id}/pass-on", pass_on::show)
        .form(pass_on::act)
        .page("/o/{id}/resell", resell::show)
        .form(resell::act)
        .page("/o/{id}/return", give_back::show)
        .form(give_back::act)
        .page("/offers", offers::show)
        .form(offers::act)
        .page("/o/{id}/bank", order::bank)
        .page("/o/{id}/tickets.pdf", files::tickets)
        .page("/o/{id}/event.ics", files::calendar)
        .page("/o/{id}/apple-wallet", wallets::apple)
        .page("/t/{id}/google-wallet", wallets::google)
        .edit("/o/{id}/receipts", receipts::show, receipts::change)
        .page("/o/{id}/receipt.pdf", files::receipt)
        .page("/o/{id}/receipt.xml", files::structured)
        .page("/o/{id}/pro-forma.pdf", files::pro_forma)
        .page("/o/{id}/pro-forma.xml", files::structured_pro_forma)
        .page("/my", my::show)
        .page("/T/{code}", ticket_code::show)
        .page("/T/{code}/{digits}", ticket_code::show_changing)
        .page("/signin", signin::show)
        .form(signin::act)
        .page("/resume", resume::show)
        .page("/signin/link", signin::link)
        .page("/account", account::show)
        .form(account::act)
        .page("/account/data", account::data)
        .page("/unsubscribe/{token}", unsubscribe::show)
        .form(unsubscribe::act)
        .page("/dev/mail", mailbox::show)
        .post("/language", language::choose)
        .merge(providers)
}

/// Paths to which other sites send forms. They have no visitor: browsers send no cookies with such a form.
pub fn foreign_forms() -> Router<Shop> {
    Router::new().route(
        "/signin/oidc/{id}/callback",
        axum::routing::post(provider::finish_by_form),
    )
}

/// The status of a refusal, and its words for the page that was sent.
///
/// # Errors
/// It is temporary, or a fault.
pub fn explained(language: Language, refusal: Refusal) -> Result<(StatusCode, String), Failure> {
    if !refusal.is_final() {
        return Err(refusal.into());
    }
    let text = problem_text(language, refusal.code());
    let status = StatusCode::from_u16(refusal.status).unwrap_or(StatusCode::CONFLICT);
    Ok((status, format!("{} {}", text.title, text.explanation)))
}
