//! `/offers`: tickets that others want to give to the visitor.

use std::collections::BTreeMap;

use api_types::after_sale::{AcceptRequest, AcceptedTicket, OfferView, OfferedTickets};
use api_types::client::calls;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use locale::format::{LocalTime, fill};

use super::explained;
use super::holders::{self, Holders};
use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::event_facts::EventFacts;
use crate::shop::frame::Frame;
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, Form, Visitor};

locale::texts! {
    pub struct OfferTexts {
        title { en: "Tickets for you", de: "Karten für Sie" }
        /// `{0}`: name or address.
        from { en: "{0} has a ticket for you.", de: "{0} hat eine Karte für Sie." }
        from_somebody { en: "Somebody has a ticket for you.", de: "Jemand hat eine Karte für Sie." }
        /// `{0}`: day and time.
        until { en: "Nothing to pay. The offer ends {0}.", de: "Sie müssen nichts bezahlen. Das Angebot endet {0}." }
        accept { en: "Accept", de: "Annehmen" }
        decline { en: "No, thank you", de: "Nein, danke" }
        none { en: "Nobody offers you tickets at the moment.", de: "Im Moment bietet Ihnen niemand Karten an." }
        /// `{0}`: address.
        signed_in_as {
            en: "You are signed in as {0}. An offer goes to the address that got the mail about it.",
            de: "Sie sind angemeldet als {0}. Ein Angebot geht an die Adresse, die die Mail darüber bekommen hat.",
        }
        other_address { en: "Sign in with another address", de: "Mit einer anderen Adresse anmelden" }
        my_tickets { en: "Your tickets", de: "Ihre Karten" }
    }
}

#[derive(Template)]
#[template(path = "shop/offers.html")]
struct OffersPage {
    frame: Frame,
    o: &'static OfferTexts,
    groups: Vec<Group>,
    /// To whose address offers are shown. Only without any offers.
    signed_in_as: String,
    wrong: String,
}

/// Everything that one person offers for an event.
struct Group {
    from: String,
    until: String,
    facts: EventFacts,
    tickets: Vec<OfferedTicket>,
    holders: Option<Holders>,
}

struct OfferedTicket {
    id: String,
    place: String,
}

/// What others offer to a person.
pub async fn load(shop: &Shop, caller: &Caller) -> Result<Vec<OfferView>, Refusal> {
    let loaded = shop.api.send(caller, calls::ticket_offers_list()).await?;
    Ok(loaded.offers)
}

async fn page(shop: &Shop, visitor: &Visitor, wrong: String) -> Result<OffersPage, Failure> {
    let caller = visitor.person()?;
    let o = OfferTexts::of(visitor.language);
    let mut by_event: BTreeMap<(String, Option<String>), Vec<OfferView>> = BTreeMap::new();
    for offer in load(shop, caller).await? {
        let key = (offer.event_id.clone(), offer.from.clone());
        by_event.entry(key).or_default().push(offer);
    }
    let mut groups = Vec::with_capacity(by_event.len());
    for ((event, from), offers) in by_event {
        let event = shop.api.send(caller, calls::event_show(&event)).await?;
        let zone = event.about.time_zone.as_deref().unwrap_or_default();
        let until = offers
            .iter()
            .filter_map(|offer| text::parse_time(&offer.until));
        let until = LocalTime::new(until.min().unwrap_or_default(), zone);
        groups.push(Group {
            from: match from {
                Some(from) => fill(o.from, &[&from]),
                None => o.from_somebody.to_owned(),
            },
            until: fill(o.until, &[&until.date_and_clock(visitor.language)]),
            facts: EventFacts::of(visitor.language, &event),
            holders: Holders::of_offers(visitor.language, &offers),
            tickets: offers
                .into_iter()
                .map(|offer| OfferedTicket {
                    id: offer.ticket_id,
                    place: offer.place,
                })
                .collect(),
        });
    }
    let mut signed_in_as = String::new();
    if groups.is_empty() {
        match shop.api.send(caller, calls::me_show()).await {
            Ok(person) => signed_in_as = fill(o.signed_in_as, &[&person.email]),
            Err(refusal) if refusal.is_temporary() => return Err(refusal.into()),
            // An account without an address.
            Err(_) => {}
        }
    }
    Ok(OffersPage {
        signed_in_as,
        frame: visitor.frame(shop, o.title),
        o,
        groups,
        wrong,
    })
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
) -> Result<Response, Failure> {
    Ok(private_html(&page(&shop, &visitor, String::new()).await?))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let ticket_ids = form.all("ticket").map(str::to_owned);
    let call = match form.get("action") {
        "accept" => {
            let mut answers = holders::read(&form).unwrap_or_default().into_iter();
            let tickets = ticket_ids.map(|ticket_id| AcceptedTicket {
                ticket_id,
                answers: answers.next().unwrap_or_default(),
            });
            calls::ticket_offer_accept(&AcceptRequest {
                tickets: tickets.collect(),
            })
        }
        _ => calls::ticket_offer_withdraw(&OfferedTickets {
            ticket_ids: ticket_ids.collect(),
        }),
    };
    match shop.api.send(caller, call).await {
        Ok(()) => Ok(redirect("/my")),
        Err(refusal) => {
            let (status, wrong) = explained(visitor.language, refusal)?;
            let page = page(&shop, &visitor, wrong).await?;
            Ok((status, private_html(&page)).into_response())
        }
    }
}
