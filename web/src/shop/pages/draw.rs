//! `/e/{event}/draw`: how the order in the waiting room was drawn, and how to check it.
//!
//! The page's script repeats the draw in the visitor's browser (docs/organizers/fair-draw.md).

use api_types::client::calls;
use api_types::queue::{BeaconDraw, DrawDocument, DrawView, LostDrawState, SecretDraw};
use askama::Template;
use http::HeaderMap;
use ledger::queue::beacon::QUICKNET_CHAIN;

use super::queue_address::Unverified;
use super::room::Room;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::number;
use crate::shop::texts::{ProblemText, fill};
use crate::shop::visitor::DataOrigins;
use crate::shop::{Frame, Id, Language, PageResult, Visitor, private_html};
use crate::texts::{DrawTexts, TourTexts};

/// Servers of drand's network `quicknet` that browsers may read, run by different organizations.
const BEACON_ORIGINS: [&str; 2] = ["https://api.drand.sh", "https://drand.cloudflare.com"];

#[derive(Template)]
#[template(path = "shop/draw.html")]
struct DrawPage {
    frame: Frame,
    d: &'static DrawTexts,
    /// Of the event or the phase.
    event_id: String,
    event: EventFacts,
    event_path: String,
    /// The text instead if nothing was drawn.
    lead: &'static str,
    drawn: Option<Drawn>,
    /// Present if a restore or a repair may have lost an earlier draw.
    notice: Option<ProblemText>,
}

struct Drawn {
    draw: DrawView,
    people: String,
    explanation: String,
    round: String,
    /// The published value, for people who want to see it themselves.
    value_url: String,
    /// Addresses of the network on its servers, for the script.
    servers: String,
    /// The visitor's queue token; empty without one.
    queue_token: String,
}

/// The explanation of a draw that a restore or a repair may have lost.
pub(super) fn lost_draw_text(language: Language, state: LostDrawState) -> ProblemText {
    let d = DrawTexts::of(language);
    match state {
        LostDrawState::Undecided => ProblemText::new(d.undecided, d.undecided_more),
        LostDrawState::Repeated => ProblemText::new(d.repeated, d.repeated_more),
        LostDrawState::Redrawn => ProblemText::new(d.redrawn, d.redrawn_more),
        LostDrawState::Possible => ProblemText::new(d.restored, d.restored_more),
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let (caller, language) = (visitor.caller(), visitor.language);
    let room = Room::load(visitor, &id).await?;
    let document = caller.send(calls::queue_document(&id)).await?;
    let (d, r) = (DrawTexts::of(language), TourTexts::of(language));
    let (nothing_drawn, waits, explained) = match room.ballot() {
        Some(_) => (r.nothing_drawn, r.draw_waits, r.draw_explained),
        None => (d.nothing_drawn, d.waits, d.explained),
    };
    let lead = match &document.draw {
        Some(DrawDocument::Beacon(BeaconDraw { draw, .. })) if draw.n < 2 => nothing_drawn,
        Some(DrawDocument::Secret(SecretDraw { secret: Some(_), .. })) => d.by_secret,
        _ => waits,
    };
    let drawn = document.draw.and_then(|draw| match draw {
        DrawDocument::Beacon(BeaconDraw { draw, .. }) if draw.signature.is_some() && draw.n > 1 => Some(draw),
        _ => None,
    });
    let drawn = drawn.map(|draw| {
        let people = number(language, draw.n);
        let servers = BEACON_ORIGINS.map(|origin| format!("{origin}/{QUICKNET_CHAIN}"));
        let own = room.token(visitor, &headers);
        let unverified = Unverified::read(&visitor.shop, &headers, &id);
        let token = unverified.map(|it| it.token).or(own.map(str::to_owned));
        Drawn {
            explanation: fill(explained, &[&people]),
            people,
            round: fill(d.round, &[&draw.round.to_string(), &draw.beacon]),
            value_url: format!("{}/public/{}", servers[0], draw.round),
            servers: servers.join(" "),
            queue_token: token.unwrap_or_default(),
            draw,
        }
    });
    let mut frame = visitor.frame(d.title).of_event(&visitor.shop, &room.event);
    if drawn.is_some() {
        frame = frame.with_script("draw.js");
    }
    let mut response = private_html(&DrawPage {
        frame,
        d,
        event_id: id,
        event: room.facts(visitor),
        event_path: room.event_path(),
        lead,
        drawn,
        notice: document.lost_draw.map(|it| lost_draw_text(language, it)),
    });
    response.extensions_mut().insert(DataOrigins(&BEACON_ORIGINS));
    Ok(response)
}
