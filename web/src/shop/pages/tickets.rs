//! The tickets of a paid order: the codes first, and then everything else. Tickets that the visitor has no more say what became of them.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::orders::OrderView;
use api_types::tickets::{TicketState, TicketView};
use askama::Template;
use axum::response::Response;
use catalogue::text;
use ledger::TicketId;
use locale::format::LocalTime;

use super::changing_codes::{self, ChangingTexts, digits, has_apple_wallet, refreshed};
use super::give_back::ReturnTexts;
use super::holders::{self, HolderTexts};
use super::kept::Keep;
use super::pass_on::{PassOnTexts, held_tickets, offered_to};
use super::receipts::ReceiptTexts;
use super::resell::ResellTexts;
use super::ticket_past::{self, TicketPast};
use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::categories::letter_of;
use crate::shop::event_facts::EventFacts;
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::render::private_html;
use crate::shop::texts::{Language, Texts, fill};
use crate::shop::visitor::{Failure, Visitor};

locale::texts! {
    pub struct NoCodeTexts {
        passed_on { en: "This ticket belongs to somebody else now.", de: "Diese Karte gehört jetzt jemand anderem." }
        resold { en: "This ticket was resold.", de: "Diese Karte wurde weiterverkauft." }
        returned { en: "This ticket was returned.", de: "Diese Karte wurde zurückgegeben." }
        none_left { en: "You have none of these tickets any more", de: "Sie haben keine dieser Karten mehr" }
        nothing_to_show { en: "There is no code to show at the entrance.", de: "Es gibt keinen Code mehr für den Einlass." }
        /// `{0}`: day and time.
        later { en: "The code comes on {0}.", de: "Der Code kommt am {0}." }
        /// `{0}`: day and time.
        later_more {
            en: "The seats are yours. The codes for the door come on {0}, in time for the event, here and by mail. You need to do nothing.",
            de: "Die Plätze gehören Ihnen. Die Codes für den Einlass kommen am {0}, rechtzeitig zur Veranstaltung, hier und per Mail. Sie müssen nichts tun.",
        }
    }
}

#[derive(Template)]
#[template(path = "shop/tickets.html")]
struct TicketsPage {
    frame: Frame,
    event: EventFacts,
    /// When the event begins, in ms since the Unix epoch; empty if that is not known.
    begins: String,
    /// Empty for an order that cost nothing.
    charged: String,
    tickets: Vec<TicketCard>,
    /// When the codes come, if the visitor does not have them yet; otherwise empty.
    later: String,
    /// Address of the order, behind which its files are.
    files: String,
    /// Whether a ticket is still the visitor's.
    has_own: bool,
    nothing_to_show: &'static str,
    /// Whether the visitor has valid tickets.
    has_files: bool,
    has_date: bool,
    /// Whether the tickets can be added to Apple Wallet.
    has_apple_wallet: bool,
    /// Id and position of each valid ticket, if they can be added to Google Wallet.
    google_wallet: Vec<(String, String)>,
    /// Link to the receipt; empty for an order that cost nothing.
    receipt: &'static str,
    /// Link to the page on which names and answers can be changed; empty if that is not possible.
    change_answers: &'static str,
    /// Links to what the holder can do with the tickets.
    ways: Vec<(&'static str, String)>,
    /// Id and name of each ticket whose history can be shown.
    histories: Vec<(String, String)>,
    past: Option<TicketPast>,
    /// What people have to know about codes that change; empty if they do not.
    changes: &'static str,
    /// Whether mails about the order can be sent.
    has_mail: bool,
    /// The tickets are being sent again.
    is_mailed: bool,
    /// The mail server refused the tickets.
    is_undeliverable: bool,
    keep: Keep,
}

struct TicketCard {
    letter: &'static str,
    /// Block, or standing section.
    section: String,
    /// `None` in a standing section.
    place: Option<PlaceView>,
    /// Door and ticket type.
    facts: Vec<String>,
    /// Address of a picture with the way to the seat.
    way: Option<String>,
    position: String,
    /// An SVG image; empty if the ticket is void, belongs to somebody else now, or is delivered later.
    code: String,
    /// Content of the code without what changes, its short form, and the secret from which the rest follows.
    changing: Option<(String, String, String)>,
    /// What is said in place of the code.
    no_code: String,
    is_later: bool,
    /// What can be typed at the door.
    short_code: String,
}

/// How the page of a paid order is shown.
#[derive(Clone, Copy)]
pub struct Showing {
    /// The tickets are being sent again.
    pub is_mailed: bool,
    /// The page is for a phone that keeps it.
    pub is_kept: bool,
    /// The ticket whose history is shown.
    pub past: Option<TicketId>,
}

/// The page of a paid order.
pub async fn of_order(
    shop: &Shop,
    visitor: &Visitor,
    order: &OrderView,
    event: &EventView,
    showing: Showing,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let t = Texts::of(visitor.language);
    // Those of the tickets that the order still has.
    let mut names = holders::names(shop, caller, order, event)
        .await?
        .into_iter();
    let mut tickets: Vec<(TicketView, Option<String>)> = Vec::new();
    for id in order.ticket_ids.iter().chain(&order.returned_ticket_ids) {
        let ticket = shop.api.send(caller, calls::ticket_show(id)).await?;
        tickets.push((ticket, names.next().flatten()));
    }
    tickets.sort_by(|(a, _), (b, _)| {
        let place = |ticket: &TicketView| !is_own(ticket);
        (place(a), a.seat_order()).cmp(&(place(b), b.seat_order()))
    });
    let (tickets, names): (Vec<TicketView>, Vec<Option<String>>) = tickets.into_iter().unzip();
    let has_own = tickets.iter().any(is_own);
    let ways = ways(visitor.language, &order.order_id, event, &tickets);
    let later = later(visitor.language, event, &tickets);
    let histories = ticket_past::links(visitor.language, &tickets);
    let past = TicketPast::of_chosen(shop, visitor, event, &tickets, showing.past).await?;
    let (mut views, keep, valid) =
        with_codes(shop, visitor, &order.order_id, event, tickets).await?;
    for (view, name) in views.iter_mut().zip(names) {
        if let Some(name) = name {
            view.facts.insert(0, name);
        }
    }
    let begins = event.about.starts_at.as_deref().and_then(text::parse_time);
    let no_code = NoCodeTexts::of(visitor.language);
    let title = match has_own {
        true => t.you_have_seats,
        false => no_code.none_left,
    };
    let frame = visitor.frame(shop, title).of_event(shop, event);
    let frame = refreshed(frame.with_script("kept.js"), event);
    Ok(private_html(&TicketsPage {
        frame: if showing.is_kept { frame.kept() } else { frame },
        event: EventFacts::of(visitor.language, event),
        begins: begins.map_or(String::new(), |at| at.0.to_string()),
        charged: charged(visitor.language, order),
        tickets: views,
        later: fill_time(no_code.later_more, later),
        has_own,
        nothing_to_show: no_code.nothing_to_show,
        files: format!("/o/{}", order.order_id),
        has_files: !valid.is_empty(),
        has_date: begins.is_some(),
        has_apple_wallet: has_apple_wallet(shop, event) && !valid.is_empty(),
        google_wallet: shop.state.google_wallet().map_or(Vec::new(), |_| valid),
        receipt: match order.price.amount {
            0 => "",
            _ => ReceiptTexts::of(visitor.language).title,
        },
        change_answers: match event.about.questions {
            Some(_) if begins.is_none_or(|at| at > shop.now()) => {
                HolderTexts::of(visitor.language).change
            }
            _ => "",
        },
        ways,
        histories,
        past,
        changes: changing_codes::explanation(visitor.language, event),
        has_mail: can_mail(shop, event),
        is_mailed: showing.is_mailed,
        is_undeliverable: order.is_mail_undeliverable(),
        keep,
    }))
}

/// What was paid, and what of it goes back.
fn charged(language: Language, order: &OrderView) -> String {
    let credit = super::credit::of_order(language, order);
    let money = super::refunds::of_paid_order(language, order);
    format!("{money}{credit}").trim_start().to_owned()
}

/// Tickets that somebody else has bought and passed on to the visitor.
pub async fn received(
    shop: &Shop,
    visitor: &Visitor,
    order: &str,
    showing: Showing,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let tickets = held_tickets(shop, caller, order).await?;
    let first = tickets.first().ok_or(Failure::NotFound)?;
    let event = shop
        .api
        .send(caller, calls::event_show(&first.event_id))
        .await?;
    let ways = ways(visitor.language, order, &event, &tickets);
    let later = later(visitor.language, &event, &tickets);
    let histories = ticket_past::links(visitor.language, &tickets);
    let past = TicketPast::of_chosen(shop, visitor, &event, &tickets, showing.past).await?;
    let (views, keep, valid) = with_codes(shop, visitor, order, &event, tickets).await?;
    let begins = event.about.starts_at.as_deref().and_then(text::parse_time);
    let frame = visitor.frame(shop, Texts::of(visitor.language).you_have_seats);
    let frame = refreshed(frame.of_event(shop, &event).with_script("kept.js"), &event);
    Ok(private_html(&TicketsPage {
        frame: if showing.is_kept { frame.kept() } else { frame },
        event: EventFacts::of(visitor.language, &event),
        begins: begins.map_or(String::new(), |at| at.0.to_string()),
        charged: String::new(),
        tickets: views,
        later: fill_time(NoCodeTexts::of(visitor.language).later_more, later),
        has_own: true,
        nothing_to_show: "",
        files: format!("/o/{order}"),
        has_files: !valid.is_empty(),
        has_date: begins.is_some(),
        has_apple_wallet: has_apple_wallet(shop, &event) && !valid.is_empty(),
        google_wallet: shop.state.google_wallet().map_or(Vec::new(), |_| valid),
        receipt: "",
        change_answers: "",
        ways,
        histories,
        past,
        changes: changing_codes::explanation(visitor.language, &event),
        has_mail: can_mail(shop, &event),
        is_mailed: showing.is_mailed,
        is_undeliverable: false,
        keep,
    }))
}

/// Day and time at which the codes of tickets come; `None` if the visitor has them.
fn later(language: Language, event: &EventView, tickets: &[TicketView]) -> Option<String> {
    let at = tickets
        .iter()
        .find_map(|ticket| ticket.delivered_at.as_deref())?;
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let at = LocalTime::new(text::parse_time(at)?, zone);
    Some(at.date_and_clock(language))
}

/// Whether the buyer can have the tickets emailed again.
fn can_mail(shop: &Shop, event: &EventView) -> bool {
    let id = text::parse_event(&event.event_id);
    let archived = id.and_then(|id| shop.state.backend.archived_event(id));
    shop.state.config.shop.sends_mail && archived.is_none()
}

fn fill_time(text: &str, time: Option<String>) -> String {
    time.map_or(String::new(), |time| fill(text, &[&time]))
}

/// What the holder of valid tickets can do with them.
fn ways(
    language: Language,
    order: &str,
    event: &EventView,
    tickets: &[TicketView],
) -> Vec<(&'static str, String)> {
    let has_valid = tickets
        .iter()
        .any(|ticket| ticket.state() == TicketState::Valid);
    let rules = event.about.after_sale.as_ref();
    let can_pass_on = has_valid && rules.is_none_or(|rules| rules.pass_on);
    let can_return = tickets.iter().any(|ticket| ticket.refund.is_some());
    let pass_on = (
        PassOnTexts::of(language).title,
        format!("/o/{order}/pass-on"),
    );
    let give_back = (
        ReturnTexts::of(language).title,
        format!("/o/{order}/return"),
    );
    let is_resold = rules.is_some_and(|rules| rules.resale.is_some());
    // The page says why a ticket that is offered to somebody cannot be sold on.
    let can_resell = tickets.iter().any(|ticket| {
        ticket.resale.is_some()
            || ticket.resale_refund.is_some()
            || (is_resold && ticket.offer.is_some())
    });
    let resell = (
        ResellTexts::of(language).title,
        format!("/o/{order}/resell"),
    );
    let ways = [
        (can_pass_on, pass_on),
        (can_resell, resell),
        (can_return, give_back),
    ];
    let ways = ways.into_iter().filter(|(is_possible, _)| *is_possible);
    ways.map(|(_, way)| way).collect()
}

/// The tickets with their codes, what a phone keeps of them, and the id and position of those that admit.
async fn with_codes(
    shop: &Shop,
    visitor: &Visitor,
    order: &str,
    event: &EventView,
    tickets: Vec<TicketView>,
) -> Result<(Vec<TicketCard>, Keep, Vec<(String, String)>), Failure> {
    let t = Texts::of(visitor.language);
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let mut keep = Keep::default();
    let own = tickets.iter().filter(|ticket| is_own(ticket));
    keep.add(
        visitor.language,
        event,
        order,
        own.map(|ticket| &*ticket.short_code),
    );
    let count = tickets.len().to_string();
    let time = later(visitor.language, event, &tickets);
    let later = fill_time(NoCodeTexts::of(visitor.language).later, time);
    let mut views = Vec::with_capacity(tickets.len());
    let mut valid = Vec::new();
    for (number, ticket) in tickets.into_iter().enumerate() {
        let on_sale = ResellTexts::of(visitor.language).on_sale;
        let on_sale = ticket.resale.as_ref().map(|_| on_sale.to_owned());
        let offered = on_sale.or_else(|| offered_to(visitor.language, &ticket, zone));
        let position = fill(t.position, &[&(number + 1).to_string(), &count]);
        let is_later = ticket.delivered_at.is_some();
        let has_code = !is_later && !ticket.printed;
        if is_own(&ticket) && has_code {
            valid.push((ticket.ticket_id.clone(), position.clone()));
        }
        views.push(TicketCard {
            code: code(shop, visitor.person()?, &ticket).await?,
            is_later,
            no_code: match ticket.state() {
                TicketState::PassedOn => NoCodeTexts::of(visitor.language).passed_on.to_owned(),
                TicketState::Void => what_became(shop, visitor, &ticket).await?.to_owned(),
                _ if is_later => later.clone(),
                _ if ticket.printed => ChangingTexts::of(visitor.language).printed.to_owned(),
                _ => String::new(),
            },
            short_code: match &ticket.changing_code {
                Some(changing) => format!("{}-{}", ticket.short_code, digits(changing, shop.now())),
                None => ticket.short_code.clone(),
            },
            ..view(event, ticket, position, offered)
        });
    }
    Ok((views, keep, valid))
}

/// Why a ticket is void. The history follows a moment after the ticket.
async fn what_became(
    shop: &Shop,
    visitor: &Visitor,
    ticket: &TicketView,
) -> Result<&'static str, Failure> {
    let t = NoCodeTexts::of(visitor.language);
    let last = ticket_past::last_kind(shop, visitor.person()?, &ticket.ticket_id).await?;
    Ok(match last.as_deref() {
        Some("resold") => t.resold,
        Some("returned") => t.returned,
        _ => Texts::of(visitor.language).ticket_void,
    })
}

/// Whether the visitor still has the ticket.
fn is_own(ticket: &TicketView) -> bool {
    matches!(ticket.state(), TicketState::Valid | TicketState::Used)
}

/// A ticket without its code.
fn view(
    event: &EventView,
    ticket: TicketView,
    position: String,
    offered: Option<String>,
) -> TicketCard {
    let entrance = ticket.place.as_ref();
    let entrance = entrance.and_then(|place| place.entrance.clone());
    let way = event.chart_id.as_ref().zip(ticket.seat_id.as_ref());
    let way = way.filter(|_| entrance.is_some());
    TicketCard {
        letter: letter_of(event, &ticket.section),
        way: way.map(|(chart, seat)| format!("/hall/{chart}.svg?seat={}", encode(seat))),
        facts: entrance
            .into_iter()
            .chain(ticket.ticket_type)
            .chain(offered)
            .collect(),
        position,
        code: String::new(),
        no_code: String::new(),
        is_later: false,
        changing: ticket
            .changing_code
            .map(|changing| (ticket.code, ticket.short_code, changing.secret)),
        short_code: String::new(),
        section: match &ticket.place {
            Some(place) => place.block.clone(),
            None => ticket.section,
        },
        place: ticket.place,
    }
}

async fn code(shop: &Shop, caller: &Caller, ticket: &TicketView) -> Result<String, Refusal> {
    if !is_own(ticket) || ticket.printed || ticket.delivered_at.is_some() {
        return Ok(String::new());
    }
    let svg = shop
        .api
        .send(caller, calls::ticket_qr(&ticket.ticket_id))
        .await?;
    Ok(String::from_utf8_lossy(&svg).into_owned())
}
