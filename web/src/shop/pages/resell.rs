//! `/o/{order}/resell`: a holder lists tickets for resale, and sees the proceeds first. They stay valid until they are
//! sold.

use api_types::after_sale::{ResaleRequest, ResoldTickets};
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::ExpectedPrice;
use api_types::tickets::{Resale, TicketView};
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill, percent};

use super::credit::amounts;
use super::explained;
use super::give_back::is_buyer;
use super::pass_on::{offered_to, own_tickets};
use super::ticket_label::{TicketLabel, TicketLabels};
use crate::shop::event_facts::EventFacts;
use crate::shop::{
    Done, Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, form_status, private_html,
    private_html_with, redirect,
};
use crate::texts::{PageTexts, PassOnTexts, ResellTexts};

#[derive(Template)]
#[template(path = "shop/resell.html")]
struct ResellPage {
    frame: Frame,
    r: &'static ResellTexts,
    event: EventFacts,
    /// Tickets that can be sold on.
    lines: Vec<Line>,
    on_sale: Vec<Line>,
    /// Tickets that are offered to a friend.
    offered: Vec<Line>,
    offered_title: &'static str,
    /// The proceeds, once tickets are chosen.
    chosen: Option<Chosen>,
    /// Leads to passing tickets on; empty if that is not possible.
    pass_on: &'static str,
    message: &'static str,
    error: String,
    back: String,
}

struct Line {
    id: String,
    label: TicketLabel,
    /// The proceeds, or until when the ticket is for sale.
    fact: String,
    is_chosen: bool,
    /// A buyer has reserved the seat, so the listing cannot be removed now.
    is_being_bought: bool,
}

struct Chosen {
    /// In minor units.
    amount: u64,
    money: String,
    /// Its share of the price.
    about: String,
    stays: &'static str,
    then: String,
    button: String,
}

async fn page(visitor: &Visitor, order: &str, chosen: &[&str]) -> Result<ResellPage, Failure> {
    let caller = visitor.person()?;
    let tickets = own_tickets(caller, order).await?;
    let first = tickets.first().ok_or(Failure::NotFound)?;
    let event = caller.send(calls::event_show(&first.event_id)).await?;
    let labels = TicketLabels::load(visitor, order).await?;
    let r = ResellTexts::of(visitor.language);
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let (on_sale, others): (Vec<TicketView>, Vec<TicketView>) =
        tickets.into_iter().partition(|ticket| ticket.resale.is_some());
    let on_sale = on_sale.into_iter().map(|ticket| Line {
        fact: ticket
            .resale
            .as_ref()
            .map_or(String::new(), |resale| sale_fact(visitor.language, resale, zone)),
        is_chosen: false,
        is_being_bought: is_being_bought(&ticket),
        label: labels.of(&event, &ticket),
        id: ticket.ticket_id,
    });
    let on_sale: Vec<Line> = on_sale.collect();
    let offered = others.iter().filter_map(|ticket| {
        Some(Line {
            fact: offered_to(visitor.language, ticket, zone)?,
            is_chosen: false,
            is_being_bought: false,
            label: labels.of(&event, ticket),
            id: ticket.ticket_id.clone(),
        })
    });
    let offered: Vec<Line> = offered.collect();
    let mut others = others;
    others.retain(|ticket| ticket.resale_refund.is_some());
    if on_sale.is_empty() && others.is_empty() && offered.is_empty() {
        return Err(Failure::NotFound);
    }
    // Beside a ticket that is for sale already, a second tap must not sell another one.
    let is_single = others.len() == 1 && on_sale.is_empty();
    let is_chosen = |ticket: &TicketView| is_single || chosen.contains(&ticket.ticket_id.as_str());
    let is_buyer = is_buyer(caller, order).await?;
    let chosen = others.iter().filter(|t| is_chosen(t));
    let choice = choice(visitor, &event, is_buyer, chosen);
    let lines = others.into_iter().map(|ticket| Line {
        fact: amounts(visitor.language, brought(&ticket), &event.currency),
        is_chosen: is_chosen(&ticket),
        is_being_bought: false,
        label: labels.of(&event, &ticket),
        id: ticket.ticket_id,
    });
    let can_pass_on = event.about.after_sale.as_ref();
    Ok(ResellPage {
        r,
        lines: lines.collect(),
        on_sale,
        offered,
        offered_title: PassOnTexts::of(visitor.language).offered,
        chosen: choice,
        pass_on: if can_pass_on.is_none_or(|rules| rules.pass_on) {
            PassOnTexts::of(visitor.language).title
        } else {
            ""
        },
        message: "",
        error: String::new(),
        back: format!("/o/{order}"),
        frame: visitor.frame(r.title).of_event(&visitor.shop, &event),
        event: EventFacts::of(visitor.language, &event),
    })
}

/// Money and credit that go back when a ticket is sold.
fn brought(ticket: &TicketView) -> [u64; 2] {
    [&ticket.resale_refund, &ticket.resale_credit].map(|back| back.as_ref().map_or(0, |back| back.amount))
}

pub fn is_being_bought(ticket: &TicketView) -> bool {
    let resale = ticket.resale.as_ref();
    resale.is_some_and(|resale| resale.reserved_until.is_some())
}

/// Until when a ticket is for sale, or until when its buyer has time to pay for it.
fn sale_fact(language: Language, resale: &Resale, zone: &str) -> String {
    let r = ResellTexts::of(language);
    let (words, until) = match &resale.reserved_until {
        Some(until) => (r.being_bought, until),
        None => (r.until, &resale.until),
    };
    let until = text::parse_time(until).unwrap_or_default();
    fill(words, &[&LocalTime::new(until, zone).deadline(language)])
}

/// `None` without tickets.
fn choice<'a>(
    visitor: &Visitor,
    event: &EventView,
    is_buyer: bool,
    tickets: impl Iterator<Item = &'a TicketView>,
) -> Option<Chosen> {
    let t = PageTexts::of(visitor.language);
    let r = ResellTexts::of(visitor.language);
    let tickets: Vec<&TicketView> = tickets.collect();
    let first = tickets.first()?;
    let sum = |at: usize| tickets.iter().map(|ticket| brought(ticket)[at]).sum();
    let amount = sum(0);
    let money = amounts(visitor.language, [amount, sum(1)], &event.currency);
    let kept = event.about.after_sale.as_ref().and_then(|r| r.resale);
    let kept = kept.map_or(0, |resale| resale.kept);
    Some(Chosen {
        amount,
        about: match kept {
            0 => r.whole_price.to_owned(),
            kept => fill(r.part, &[&percent(visitor.language, kept.into())]),
        },
        stays: match tickets.len() {
            1 => r.stays_yours,
            _ => r.stay_yours,
        },
        then: if !is_buyer {
            fill(r.then_money_to_buyer, &[&money])
        } else if first.paid_at_box_office {
            fill(r.then_money_at_box_office, &[&money])
        } else {
            fill(r.then_money, &[&money])
        },
        button: match tickets.len() {
            1 => {
                let seat = first.place.as_ref().map(|place| t.chair_name(place));
                let area = event.label(first.area.as_ref().unwrap_or(&first.section));
                let seat = seat.as_deref().unwrap_or(area);
                fill(r.offer_one, &[seat, &money])
            }
            count => fill(r.offer_more, &[&count.to_string(), &money]),
        },
        money,
    })
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(done): Params<Done>) -> PageResult {
    let mut page = page(visitor, &id, &[]).await?;
    page.message = match done.done.as_str() {
        "offer" => page.r.offered,
        "withdraw" => page.r.withdrawn,
        _ => "",
    };
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let tickets: Vec<&str> = form.all("ticket").collect();
    let request = match (form.get("withdraw"), form.get("action")) {
        ("", "offer") => {
            let amount: u64 = form.parse("refund")?;
            let request = ResaleRequest {
                ticket_ids: form.list("ticket"),
                refund: ExpectedPrice { amount, currency: None },
            };
            Some(("offer", calls::ticket_resale_create(&request)))
        }
        ("", _) => None,
        (ticket, _) => {
            let request = ResoldTickets {
                ticket_ids: vec![ticket.to_owned()],
            };
            Some(("withdraw", calls::ticket_resale_withdraw(&request)))
        }
    };
    let mut error = String::new();
    if let Some((done, call)) = request {
        match caller.send(call).await {
            Ok(()) => return Ok(redirect(&format!("/o/{id}/resell?done={done}"))),
            Err(refusal) => (_, error) = explained(visitor.language, refusal)?,
        }
    }
    let mut page = page(visitor, &id, &tickets).await?;
    if page.chosen.is_none() && error.is_empty() {
        error = PassOnTexts::of(visitor.language).nothing.to_owned();
    }
    let status = form_status(!error.is_empty());
    page.error = error;
    Ok(private_html_with(status, &page))
}
