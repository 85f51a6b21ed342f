//! The ticket page of a paid order: event and actions first, and then the tickets side by side.

use after_sale::wallet::signing::google_wallet;
use api_types::client::calls;
use api_types::events::{AreaKind, EventView};
use api_types::orders::OrderView;
use api_types::tickets::{TicketState, TicketView};
use askama::Template;
use catalogue::text;
use http::HeaderMap;
use ledger::TicketId;
use sale::tickets::words::order_name;

use super::changing_codes::{self, has_apple_wallet, refreshed};
use super::kept::Keep;
use super::offers::own_profile;
use super::pass_on::held_tickets;
use super::room::PhaseAdmission;
use super::ticket_card::{TicketCard, is_own};
use super::ticket_label::names;
use super::ticket_past::TicketPast;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::deadline;
use crate::shop::texts::fill;
use crate::shop::{Failure, Frame, Language, PageResult, Shop, Visitor, private_html};
use crate::texts::{
    DonationTexts, HolderTexts, NoCodeTexts, PageTexts, PassOnTexts, ReceiptTexts, ResellTexts, ReturnTexts,
    TicketStateTexts, TourTexts,
};

#[derive(Template)]
#[template(path = "shop/tickets.html")]
struct TicketsPage {
    frame: Frame,
    s: &'static TicketStateTexts,
    event: EventFacts,
    order_number: String,
    /// When the event begins, in ms since the Unix epoch; empty if that is not known.
    begins: String,
    /// For the buyer, what was paid and refunded. For a recipient, that resale is not possible.
    note: String,
    tickets: Vec<TicketCard>,
    /// When the codes come, if the visitor does not have them yet; otherwise empty.
    later: String,
    /// Address of the order, behind which its files are.
    files: String,
    /// Whether a ticket is still the visitor's.
    has_own: bool,
    /// Donations have no cards.
    has_donation: bool,
    nothing_to_show: &'static str,
    /// Whether the visitor has valid tickets.
    has_files: bool,
    has_date: bool,
    /// Whether the tickets can be added to Apple Wallet.
    has_apple_wallet: bool,
    /// See [`super::wallets::apple_parts`].
    apple_parts: Vec<(String, String)>,
    has_google_wallet: bool,
    /// Links to the attendee details and the receipt.
    links: Vec<(&'static str, String)>,
    /// Links to what the holder can do with the tickets.
    ways: Vec<(&'static str, String)>,
    past: Option<TicketPast>,
    /// Explanation of changing codes; empty if the codes do not change.
    changes: &'static str,
    /// Whether mails about the order can be sent.
    has_mail: bool,
    /// The tickets are being sent again.
    is_mailed: bool,
    /// The mail server refused the tickets.
    is_undeliverable: bool,
    keep: Keep,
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
    visitor: &Visitor,
    order: &OrderView,
    event: &EventView,
    showing: Showing,
    headers: &HeaderMap,
) -> PageResult {
    let caller = visitor.person()?;
    let mut tickets: Vec<TicketView> = Vec::new();
    for id in order.ticket_ids.iter().chain(&order.returned_ticket_ids) {
        tickets.push(caller.send(calls::ticket_show(id)).await?);
    }
    tickets.sort_by(|a, b| a.seat_order().cmp(&b.seat_order()));
    let mut page = TicketsPage::load(visitor, &order.order_id, event, tickets, showing).await?;
    page.note = charged(visitor.language, order);
    page.is_undeliverable = order.is_mail_undeliverable();
    if order.price.amount > 0 {
        let title = ReceiptTexts::of(visitor.language).title;
        page.links.push((title, format!("{}/receipts", page.files)));
    }
    if event.sells_in_phases() && !showing.is_kept {
        match PhaseAdmission::of(visitor, headers, &event.event_id).await {
            Ok(admission) => {
                let label = TourTexts::of(visitor.language).buy_another_night;
                page.ways.splice(..0, admission.nights_path().map(|path| (label, path)));
            }
            // The tickets matter more than the link.
            Err(refusal) => {
                tracing::info!(error = %refusal.error, "the turn of a buyer was not read")
            }
        }
    }
    Ok(private_html(&page))
}

/// The paid and the refunded amount.
fn charged(language: Language, order: &OrderView) -> String {
    let credit = super::credit::of_order(language, order);
    let money = super::refunds::of_paid_order(language, order);
    format!("{money}{credit}").trim_start().to_owned()
}

/// Tickets that another buyer has transferred to the visitor.
pub async fn received(visitor: &Visitor, order: &str, showing: Showing) -> PageResult {
    let caller = visitor.person()?;
    let tickets = held_tickets(caller, order).await?;
    let first = tickets.first().ok_or(Failure::NotFound)?;
    let event = caller.send(calls::event_show(&first.event_id)).await?;
    let mut page = TicketsPage::load(visitor, order, &event, tickets, showing).await?;
    if event.about.questions.iter().flatten().all(|it| it.per_order) {
        // Only the buyer answers for the order.
        page.links.retain(|(_, path)| !path.ends_with("/answers"));
    }
    if event
        .about
        .after_sale
        .as_ref()
        .is_some_and(|rules| rules.resale.is_some())
    {
        page.note = ResellTexts::of(visitor.language).only_buyer.to_owned();
    }
    if !asks_for_names(&event) {
        // The tickets carry the name of the account.
        page.links.push((page.s.edit_name, page.frame.link("/account")));
    }
    Ok(private_html(&page))
}

impl TicketsPage {
    /// The page without the parts that only the order's buyer sees.
    async fn load(
        visitor: &Visitor,
        order: &str,
        event: &EventView,
        mut tickets: Vec<TicketView>,
        showing: Showing,
    ) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let (t, no_code) = (PageTexts::of(language), NoCodeTexts::of(language));
        let s = TicketStateTexts::of(language);
        let number = order_name(text::parse_order(order).ok_or(Failure::NotFound)?);
        let mut ways = ways(shop, language, order, event, &tickets);
        ways.extend(super::extras_links::link(visitor, event, &[]));
        let mut questions = event.about.questions.iter().flatten();
        let has_questions = questions.any(|question| {
            let is_extra = |it: &TicketView| it.kind.is_some_and(|kind| kind != AreaKind::Ticket);
            let mut tickets = tickets.iter();
            tickets.any(|it| {
                question.concerns(it.area.as_deref(), is_extra(it))
                    && question.concerns_type(it.ticket_type.as_deref(), is_extra(it))
            })
        });
        let has_donation = tickets.iter().any(|it| it.is_donation() && is_own(it));
        tickets.retain(|ticket| !ticket.is_donation());
        tickets.sort_by_key(|ticket| ticket.kind == Some(AreaKind::Extra));
        let has_own = tickets.iter().any(is_own);
        let has_only_extras = tickets.iter().all(|it| it.kind == Some(AreaKind::Extra));
        let facts = EventFacts::of_tickets(language, event, tickets.iter().map(|it| &*it.section));
        let later = tickets.iter().find_map(|it| it.delivered_at.as_deref());
        let later = later.map(|at| fill(no_code.later_more, &[&deadline(language, at, zone)]));
        let past = TicketPast::of_chosen(visitor, event, &tickets, showing.past).await?;
        let mut keep = Keep::default();
        let own = tickets.iter().filter(|ticket| is_own(ticket));
        keep.add(language, event, order, own.map(|it| &*it.short_code));
        let mut names = names(visitor, order).await?;
        let (count, mut cards) = (tickets.len().to_string(), Vec::new());
        let own_name = own_profile(visitor.person()?)
            .await?
            .and_then(|own| own.name)
            // Its owner can change it.
            .filter(|_| event.about.resale_protection != Some(true));
        // Tickets keep their numbers when those that are gone move to the end.
        let mut numbered: Vec<(usize, TicketView)> = (1..).zip(tickets).collect();
        numbered.sort_by_key(|(_, ticket)| !is_own(ticket));
        for (number, ticket) in numbered {
            let position = fill(t.position, &[&number.to_string(), &count]);
            let name = names.remove(&ticket.ticket_id).or_else(|| own_name.clone());
            let name = name.filter(|_| is_own(&ticket));
            cards.push(TicketCard::load(visitor, event, ticket, position, name).await?);
        }
        let code_count = cards.iter().filter(|card| !card.code.is_empty()).count();
        let has_files = code_count > 0;
        let begins = event.about.starts_at.as_deref().and_then(text::parse_time);
        let mut links = Vec::new();
        if has_own && has_questions && begins.is_none_or(|at| at > shop.now()) {
            links.push((HolderTexts::of(language).change, format!("/o/{order}/answers")));
        }
        let title = if has_own && has_only_extras {
            t.you_have_extras
        } else if has_own {
            t.you_have_seats
        } else if has_donation {
            s.donation_thanks.trim_end_matches('.')
        } else {
            no_code.none_left
        };
        // The screen stays on during each day.
        let starts = event.days.iter().filter_map(|day| text::parse_time(&day.starts_at));
        let nearest = starts.min_by_key(|at| at.0.abs_diff(shop.now().0));
        let frame = visitor.frame(title).of_event(shop, event);
        let frame = refreshed(frame.with_script("kept.js"), event);
        Ok(Self {
            frame: if showing.is_kept { frame.kept() } else { frame },
            s,
            event: facts,
            has_donation,
            order_number: fill(s.order, &[&number]),
            begins: nearest.or(begins).map_or(String::new(), |at| at.0.to_string()),
            note: String::new(),
            apple_parts: super::wallets::apple_parts(code_count),
            tickets: cards,
            later: later.unwrap_or_default(),
            has_own,
            nothing_to_show: if has_donation { "" } else { no_code.nothing_to_show },
            files: format!("/o/{order}"),
            has_files,
            has_date: begins.is_some(),
            has_apple_wallet: has_apple_wallet(shop, event) && has_files,
            has_google_wallet: google_wallet(&shop.state).is_some(),
            links,
            ways,
            past,
            changes: changing_codes::explanation(language, event),
            has_mail: can_mail(shop, event),
            is_mailed: showing.is_mailed,
            is_undeliverable: false,
            keep,
        })
    }
}

/// Whether the organizer asks for a name on each ticket.
pub fn asks_for_names(event: &EventView) -> bool {
    let mut questions = event.about.questions.iter().flatten();
    questions.any(|question| question.kind == "name")
}

/// Whether the buyer can have the tickets emailed again.
fn can_mail(shop: &Shop, event: &EventView) -> bool {
    let id = text::parse_event(&event.event_id);
    let archived = id.and_then(|id| shop.state.backend.archived_event(id));
    shop.state.config.shop.sends_mail && archived.is_none()
}

/// The actions that the holder of valid tickets has.
fn ways(
    shop: &Shop,
    language: Language,
    order: &str,
    event: &EventView,
    tickets: &[TicketView],
) -> Vec<(&'static str, String)> {
    let has_valid = tickets
        .iter()
        .any(|ticket| ticket.state() == TicketState::Valid && !ticket.is_donation());
    let rules = event.about.after_sale.as_ref();
    let can_pass_on = has_valid && rules.is_none_or(|rules| rules.pass_on);
    let can_return = tickets.iter().any(|ticket| ticket.refund.is_some());
    let pass_on = (PassOnTexts::of(language).title, format!("/o/{order}/pass-on"));
    let give_back = (
        if tickets.iter().all(|it| it.refund.is_none() || it.is_donation()) {
            DonationTexts::of(language).refund
        } else {
            ReturnTexts::of(language).title
        },
        format!("/o/{order}/return"),
    );
    let is_resold = shop.offers_resale(event);
    // The page says why a ticket with a pending transfer cannot be resold.
    let can_resell = tickets.iter().any(|ticket| {
        ticket.resale.is_some() || ticket.resale_refund.is_some() || (is_resold && ticket.offer.is_some())
    });
    let resell = (ResellTexts::of(language).title, format!("/o/{order}/resell"));
    let ways = [(can_pass_on, pass_on), (can_resell, resell), (can_return, give_back)];
    let ways = ways.into_iter().filter(|(is_possible, _)| *is_possible);
    ways.map(|(_, way)| way).collect()
}
