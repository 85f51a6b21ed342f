//! `/offers`: tickets that others want to give to the visitor.
//!
//! With `?transfer=`, the link in the email, visitors other than the recipient see only event, sender and ticket types.

use std::collections::BTreeMap;

use api_types::accounts::{MeView, ProfileChange};
use api_types::after_sale::{AcceptRequest, AcceptedTicket, OfferLinkQuery, OfferPreview, OfferView, OfferedTickets};
use api_types::client::calls;
use api_types::problem::Code;
use askama::Template;
use locale::format::fill;
use sale::accounts::codes::is_own_path;
use serde::Deserialize;

use super::explained;
use super::holders::{self, Holders};
use super::ticket_card::Stub;
use super::tickets::asks_for_names;
use crate::shop::areas::product_name;
use crate::shop::categories::letter_of;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::deadline;
use crate::shop::own_path::encode;
use crate::shop::{
    Caller, Failure, Form, Frame, PageResult, Params, Refusal, Visitor, private_html, private_html_with, redirect,
};
use crate::texts::{AccountTexts, OfferTexts};

#[derive(Template)]
#[template(path = "shop/offers.html")]
struct OffersPage {
    frame: Frame,
    o: &'static OfferTexts,
    a: &'static AccountTexts,
    groups: Vec<Group>,
    /// The link's transfer, unless the visitor is its recipient.
    preview: Option<Preview>,
    has_link_ended: bool,
    /// Empty for a guest, and for an account without an email address.
    signed_in_as: String,
    /// This page's address, for the sign-in form.
    return_to: String,
    other_account: String,
    /// Idempotency key of the sign-in form.
    key: String,
    error: String,
}

struct Preview {
    from: String,
    facts: EventFacts,
    /// Number of tickets by the name of their type.
    types: BTreeMap<String, usize>,
}

/// Everything that one person offers for an event.
struct Group {
    letter: &'static str,
    from: String,
    /// The sender's message, which only the link contains.
    message: String,
    until: String,
    facts: EventFacts,
    /// Id and seat of each ticket.
    tickets: Vec<(String, Stub)>,
    holders: Option<Holders>,
    /// The account's name, if the tickets carry it because the organizer asks for none.
    own_name: Option<String>,
}

#[derive(Default, Deserialize)]
pub struct LinkQuery {
    #[serde(default)]
    transfer: String,
}

/// A person's incoming transfers.
pub async fn load(caller: &Caller) -> Result<Vec<OfferView>, Refusal> {
    let loaded = caller.send(calls::ticket_offers_list()).await?;
    Ok(loaded.offers)
}

/// `None` for an account without an email address.
pub async fn own_profile(caller: &Caller) -> Result<Option<MeView>, Refusal> {
    match caller.send(calls::me_show()).await {
        Ok(person) => Ok(Some(person)),
        Err(refusal) if refusal.is_final() => Ok(None),
        Err(refusal) => Err(refusal),
    }
}

fn sent_by(visitor: &Visitor, sender: Option<&str>, count: usize) -> String {
    let o = OfferTexts::of(visitor.language);
    fill(o.from, &[sender.unwrap_or(o.somebody), &count.to_string()])
}

async fn groups(visitor: &Visitor, own: Option<&MeView>) -> Result<Vec<Group>, Failure> {
    let (caller, language) = (visitor.person()?, visitor.language);
    let name = own.and_then(|own| own.name.as_deref());
    let mut by_event: BTreeMap<(String, Option<String>), Vec<OfferView>> = BTreeMap::new();
    for offer in load(caller).await? {
        let key = (offer.event_id.clone(), offer.from.clone());
        by_event.entry(key).or_default().push(offer);
    }
    let mut groups = Vec::with_capacity(by_event.len());
    for ((event, from), mut offers) in by_event {
        // Seat 9 comes before seat 10.
        offers.sort_by_key(|offer| (offer.place.len(), offer.place.clone()));
        let event = caller.send(calls::event_show(&event)).await?;
        // RFC 3339 times in UTC are in the order of their text.
        let until = offers.iter().map(|offer| offer.until.as_str()).min();
        let zone = event.about.time_zone.as_deref();
        let until = deadline(language, until.unwrap_or_default(), zone);
        let ticket = |offer: OfferView| {
            let seat = offer.seat_id.zip(offer.seat);
            let kind = offer.ticket_type.map(|it| event.label(&it).to_owned());
            let name = product_name(&event, &offer.section).to_owned();
            let stub = Stub::new(&event, name, seat, kind);
            (offer.ticket_id, stub)
        };
        groups.push(Group {
            letter: letter_of(&event, &offers[0].section),
            from: sent_by(visitor, from.as_deref(), offers.len()),
            message: String::new(),
            until: fill(OfferTexts::of(language).until, &[&until]),
            facts: EventFacts::of(language, &event),
            holders: Holders::of_offers(language, &event, &offers, name),
            // A house's domain can only add a missing name.
            own_name: (!asks_for_names(&event) && (visitor.shop.domain.is_none() || name.is_none_or(str::is_empty)))
                .then(|| name.unwrap_or_default().to_owned()),
            tickets: offers.into_iter().map(ticket).collect(),
        });
    }
    Ok(groups)
}

impl OffersPage {
    async fn load(visitor: &Visitor, token: &str) -> Result<Self, Failure> {
        let o = OfferTexts::of(visitor.language);
        let link = visitor.link(&format!("/offers?transfer={}", encode(token)));
        // A long message can exceed the limit for return addresses.
        let return_to = if !token.is_empty() && is_own_path(&link) {
            link
        } else {
            visitor.link("/offers")
        };
        let mut page = Self {
            frame: visitor.frame(o.title),
            o,
            a: AccountTexts::of(visitor.language),
            groups: Vec::new(),
            preview: None,
            has_link_ended: false,
            signed_in_as: String::new(),
            other_account: format!("/signin?change=1&return_to={}", encode(&return_to)),
            return_to,
            key: visitor.shop.new_key(),
            error: String::new(),
        };
        if visitor.is_signed_in() || token.is_empty() {
            let own = own_profile(visitor.person()?).await?;
            page.groups = groups(visitor, own.as_ref()).await?;
            page.signed_in_as = own.map_or(String::new(), |own| fill(o.signed_in_as, &[&own.email]));
        }
        if token.is_empty() {
            return Ok(page);
        }
        let transfer = token.to_owned();
        let call = calls::ticket_offer_preview().query(&OfferLinkQuery { transfer });
        match visitor.caller().send(call).await {
            Err(refusal) if refusal.is(Code::OFFER_ENDED) => page.has_link_ended = true,
            transfer => page.add_transfer(visitor, transfer?).await?,
        }
        Ok(page)
    }

    /// Adds the message for the transfer's recipient, and the preview for any other visitor.
    async fn add_transfer(&mut self, visitor: &Visitor, transfer: OfferPreview) -> Result<(), Failure> {
        let call = calls::event_show(&transfer.event_id);
        let event = visitor.caller().send(call).await?;
        self.frame = visitor.frame(self.o.title).of_event(&visitor.shop, &event);
        let (ids, count) = (transfer.ticket_ids, transfer.ticket_types.len());
        let is_linked = |group: &Group| group.tickets.iter().any(|(id, _)| ids.contains(id));
        if let Some(at) = self.groups.iter().position(is_linked) {
            self.groups.swap(0, at);
            self.groups[0].message = transfer.words;
            return Ok(());
        }
        let mut types = BTreeMap::new();
        for name in transfer.ticket_types.into_iter().flatten() {
            *types.entry(event.label(&name).to_owned()).or_default() += 1;
        }
        self.preview = Some(Preview {
            from: sent_by(visitor, transfer.from.as_deref(), count),
            facts: EventFacts::of(visitor.language, &event),
            types,
        });
        Ok(())
    }
}

pub async fn show(visitor: &Visitor, Params(link): Params<LinkQuery>) -> PageResult {
    let page = OffersPage::load(visitor, &link.transfer).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Params(link): Params<LinkQuery>) -> PageResult {
    let Err(refusal) = respond(visitor.person()?, &form).await else {
        return Ok(redirect(&visitor.link(match form.get("action") {
            "accept" => "/my?done=accept",
            _ => "/my",
        })));
    };
    let (status, error) = explained(visitor.language, refusal)?;
    let page = OffersPage::load(visitor, &link.transfer).await?;
    Ok(private_html_with(status, &OffersPage { error, ..page }))
}

/// Accepts or declines the tickets of a form.
async fn respond(caller: &Caller, form: &Form) -> Result<(), Refusal> {
    let ticket_ids = form.list("ticket");
    if form.get("action") != "accept" {
        let call = calls::ticket_offer_withdraw(&OfferedTickets { ticket_ids });
        return caller.send(call).await;
    }
    // Before accepting, because that sends the PDF.
    if form.get("name") != form.get("known_name") {
        let change = ProfileChange {
            name: Some(form.get("name").trim().to_owned()),
            language: None,
            news_consent: None,
        };
        caller.send(calls::me_change(&change)).await?;
    }
    let mut answers = holders::read(form).unwrap_or_default().into_iter();
    let tickets = ticket_ids.into_iter().map(|ticket_id| AcceptedTicket {
        ticket_id,
        answers: answers.next().unwrap_or_default(),
    });
    let call = calls::ticket_offer_accept(&AcceptRequest {
        tickets: tickets.collect(),
    });
    caller.send(call).await
}
