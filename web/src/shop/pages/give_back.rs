//! `/o/{order}/return`: a holder returns tickets, and sees before what goes back, and whether selling them on brings
//! more.

use api_types::after_sale::ReturnRequest;
use api_types::client::calls;
use api_types::orders::ExpectedPrice;
use api_types::problem::Code;
use api_types::tickets::TicketView;
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill};

use super::credit::amounts;
use super::explained;
use super::pass_on::own_tickets;
use super::ticket_label::{TicketLabel, TicketLabels};
use crate::shop::after_sale::sale_instead;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::price;
use crate::shop::own_path::encode;
use crate::shop::{
    Caller, Failure, Form, Frame, Id, PageResult, Refusal, Visitor, form_status, private_html, private_html_with,
    redirect,
};
use crate::texts::{CreditTexts, DonationTexts, PassOnTexts, ResellTexts, ReturnTexts, TicketStateTexts};

#[derive(Template)]
#[template(path = "shop/give_back.html")]
struct ReturnPage {
    frame: Frame,
    r: &'static ReturnTexts,
    d: &'static DonationTexts,
    event: EventFacts,
    event_id: String,
    lines: Vec<Line>,
    /// The refund, once tickets are chosen.
    chosen: Option<Chosen>,
    /// The proceeds of a resale instead; empty if it is not more.
    instead: String,
    /// Leads to selling tickets on.
    resell: &'static str,
    /// Notice that a resale buyer has reserved one of the tickets; otherwise empty.
    being_bought: String,
    cancels_transfer: bool,
    error: String,
    back: String,
}

struct Line {
    is_donation: bool,
    id: String,
    label: TicketLabel,
    refund: String,
    /// Whether the ticket is listed or has a pending transfer; empty if not.
    state: &'static str,
    is_chosen: bool,
}

impl ReturnPage {
    fn has_donation(&self) -> bool {
        self.lines.iter().any(|it| it.is_donation)
    }

    /// Whether no ticket is among the chosen lines, or before a choice among all.
    fn is_about_donation(&self) -> bool {
        let mut lines = self.lines.iter();
        lines.all(|it| it.is_donation || self.chosen.is_some() && !it.is_chosen)
    }
}

struct Chosen {
    /// In minor units, as `credit`.
    amount: u64,
    credit: u64,
    money: String,
    button: String,
}

async fn page(visitor: &Visitor, order: &str, chosen: &[&str]) -> Result<ReturnPage, Failure> {
    let caller = visitor.person()?;
    let tickets = own_tickets(caller, order).await?;
    let first = tickets.first().ok_or(Failure::NotFound)?;
    let event = caller.send(calls::event_show(&first.event_id)).await?;
    let labels = TicketLabels::load(visitor, order).await?;
    let r = ReturnTexts::of(visitor.language);
    let money = |amount| price(visitor.language, amount, &event.currency);
    let is_chosen = |ticket: &TicketView| chosen.contains(&ticket.ticket_id.as_str());
    let sum = |at: usize| {
        let chosen = tickets.iter().filter(|ticket| is_chosen(ticket));
        chosen.map(|ticket| brought(ticket)[at]).sum::<u64>()
    };
    let (amount, credit) = (sum(0), sum(1));
    let rules = event.about.after_sale.as_ref();
    // The order can have better terms for returns than the event has now.
    let can_sell = |ticket: &TicketView| {
        let resold = ticket.resale_refund.as_ref().map_or(0, |back| back.amount);
        ticket.resale.is_some() || resold > brought(ticket)[0]
    };
    let is_at_box_office = tickets.iter().any(|ticket| ticket.paid_at_box_office);
    let instead = rules.filter(|_| tickets.iter().any(can_sell));
    let instead = instead.map_or(String::new(), |rules| sale_instead(visitor.language, rules));
    let concerned = |ticket: &&TicketView| chosen.is_empty() || is_chosen(ticket);
    let cancels_transfer = tickets.iter().filter(concerned).any(|it| it.offer.is_some());
    let resales = tickets.iter().filter(concerned);
    let resales = resales.filter_map(|ticket| ticket.resale.as_ref());
    let until = resales.filter_map(|resale| text::parse_time(resale.reserved_until.as_deref()?));
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let being_bought = until.max().map_or(String::new(), |until| {
        let until = LocalTime::new(until, zone).deadline(visitor.language);
        fill(r.being_bought, &[&until])
    });
    let on_sale = ResellTexts::of(visitor.language).on_sale;
    let line = |ticket: TicketView| {
        ticket.refund.as_ref()?;
        let refund = amounts(visitor.language, brought(&ticket), &event.currency);
        Some(Line {
            is_donation: ticket.is_donation(),
            is_chosen: is_chosen(&ticket),
            state: match (&ticket.resale, &ticket.offer) {
                (Some(_), _) => on_sale,
                (_, Some(_)) => TicketStateTexts::of(visitor.language).pending,
                _ => "",
            },
            label: labels.of(&event, &ticket),
            id: ticket.ticket_id,
            refund,
        })
    };
    let lines: Vec<Line> = tickets.into_iter().filter_map(line).collect();
    if lines.is_empty() {
        return Err(Failure::NotFound);
    }
    let is_buyer = is_buyer(caller, order).await?;
    let has_chosen = lines.iter().any(|line| line.is_chosen);
    let d = DonationTexts::of(visitor.language);
    let title = if lines.iter().all(|it| it.is_donation) {
        d.refund
    } else {
        r.title
    };
    Ok(ReturnPage {
        frame: visitor.frame(title).of_event(&visitor.shop, &event),
        r,
        d,
        lines,
        chosen: has_chosen.then(|| {
            let c = CreditTexts::of(visitor.language);
            let (back, gets) = if !is_buyer {
                (r.back_to_buyer, c.buyer_gets)
            } else if is_at_box_office {
                (r.back_at_box_office, c.gets)
            } else {
                (r.back, c.gets)
            };
            let said = [
                (amount > 0 || credit == 0).then(|| fill(back, &[&money(amount)])),
                (credit > 0).then(|| fill(gets, &[&money(credit)])),
            ];
            let all = amounts(visitor.language, [amount, credit], &event.currency);
            Chosen {
                amount,
                credit,
                money: said.into_iter().flatten().collect::<Vec<_>>().join(" "),
                button: fill(r.sure, &[&all]),
            }
        }),
        instead,
        resell: ResellTexts::of(visitor.language).title,
        being_bought,
        cancels_transfer,
        error: String::new(),
        back: format!("/o/{order}"),
        event: EventFacts::of(visitor.language, &event),
        event_id: event.event_id,
    })
}

/// Money and credit that go back when a ticket is returned.
fn brought(ticket: &TicketView) -> [u64; 2] {
    [&ticket.refund, &ticket.refund_credit].map(|back| back.as_ref().map_or(0, |back| back.amount))
}

/// Whether the order is the caller's, and not only tickets of it.
pub async fn is_buyer(caller: &Caller, order: &str) -> Result<bool, Refusal> {
    match caller.send(calls::order_show(order).unparsed()).await {
        Ok(_) => Ok(true),
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => Ok(false),
        Err(refusal) => Err(refusal),
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = page(visitor, &id, &[]).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let tickets: Vec<&str> = form.all("ticket").collect();
    let (mut error, mut needs_other_choice) = (String::new(), false);
    if form.get("action") == "return" {
        let amount: u64 = form.parse("refund")?;
        let credit: u64 = match form.get("credit") {
            "" => 0,
            credit => credit.parse().map_err(|_| Failure::BadForm)?,
        };
        let expected = |amount| ExpectedPrice { amount, currency: None };
        let request = ReturnRequest {
            ticket_ids: form.list("ticket"),
            refund: expected(amount),
            refund_credit: Some(expected(credit)),
        };
        let caller = visitor.person()?;
        match caller.send(calls::ticket_return(&request)).await {
            // The recipient of a transfer has no order.
            Ok(_) => {
                let done = match amount {
                    _ if form.get("donation") == "true" => "return_donation",
                    0 => "return_free",
                    _ => "return",
                };
                let event = encode(form.get("event"));
                let path = format!("/my?done={done}&event={event}");
                return Ok(redirect(&visitor.link(&path)));
            }
            Err(refusal) => {
                needs_other_choice = refusal.is_any(&[Code::EXTRAS_REMAIN, Code::ADULT_NEEDED]);
                (_, error) = explained(visitor.language, refusal)?;
            }
        }
    }
    let mut page = page(visitor, &id, &tickets).await?;
    if page.chosen.is_none() && error.is_empty() {
        error = PassOnTexts::of(visitor.language).nothing.to_owned();
    }
    page.chosen.take_if(|_| needs_other_choice);
    let status = form_status(!error.is_empty());
    page.error = error;
    Ok(private_html_with(status, &page))
}
