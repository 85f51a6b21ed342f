//! The list of flagged orders, and one entry with its risk signals and actions.

use api_types::client::calls;
use api_types::orders::{Price, RefundRequest};
use api_types::review::{ReviewDecision, ReviewQuery, ReviewRequest, ReviewedGroup, ReviewedOrder};
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill, number, price};
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, private_html, redirect};

use super::reasons::Line;
use crate::organizer::event::require_own;
use crate::texts::{OrganizerTexts, ReviewTexts};

/// From this score on, the page is sure enough to say so.
const PROBABLE: u8 = 60;

#[derive(Template)]
#[template(path = "organizer/review.html")]
struct ReviewPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    r: &'static ReviewTexts,
    id: String,
    message: &'static str,
    /// A refund was asked for, and not confirmed.
    is_unsure: bool,
    suspects: Vec<Suspect>,
    /// Address of the next page; empty on the last one.
    next: String,
    chosen: Option<Chosen>,
}

/// An entry of the list.
struct Suspect {
    path: String,
    is_chosen: bool,
    score: u8,
    who: String,
    /// How many others belong to it, or when the tickets come.
    more: String,
    tickets: String,
}

/// The selected entry.
struct Chosen {
    score: u8,
    title: &'static str,
    /// When the tickets come, if a reviewer has delayed them.
    comes: String,
    seats: Vec<String>,
    reasons: Vec<Line>,
    /// The length of the longest bar.
    longest: u32,
    orders: Vec<OrderLine>,
    /// When the tickets would come; empty if they cannot be held back, or are already.
    later: String,
    /// The text of the button.
    refund: String,
    /// The question that confirms it.
    sure: String,
}

struct OrderLine {
    id: String,
    number: String,
    who: String,
    email: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// An order of the entry that is shown; empty: the first one.
    order: String,
    /// Entries of earlier pages.
    skip: u16,
    done: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let caller = visitor.person()?;
    require_own(caller, &id).await?;
    let call = calls::review_list(&id).query(&ReviewQuery { skip: query.skip });
    let reviews = caller.send(call).await?;
    let event = caller.send(calls::event_show(&id)).await?;
    let words = Words {
        language: visitor.language,
        r: ReviewTexts::of(visitor.language),
        zone: event.about.time_zone.as_deref().unwrap_or_default(),
    };
    let r = words.r;
    let is_requested = |group: &&ReviewedGroup| {
        let mut orders = group.orders.iter();
        orders.any(|order| order.order_id == query.order)
    };
    let groups = &reviews.groups;
    let chosen = groups.iter().find(is_requested).or_else(|| groups.first());
    let suspect = |group: &ReviewedGroup| Suspect {
        is_chosen: chosen.is_some_and(|chosen| std::ptr::eq(chosen, group)),
        ..words.suspect(group, &id, query.skip)
    };
    let next = usize::from(query.skip) + groups.len();
    Ok(private_html(&ReviewPage {
        frame: visitor.frame(r.title),
        o: OrganizerTexts::of(visitor.language),
        r,
        message: match query.done.as_str() {
            "later" => r.done_later,
            "release" => r.done_release,
            "refund" => r.done_refund,
            _ => "",
        },
        is_unsure: query.done == "unsure",
        next: if reviews.more {
            format!("/organizer/events/{id}/review?skip={next}")
        } else {
            String::new()
        },
        suspects: groups.iter().map(suspect).collect(),
        chosen: chosen.map(|group| words.chosen(group, reviews.delivers_at.as_deref())),
        id,
    }))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let orders: Vec<&str> = form.all("order").collect();
    let action = form.get("action");
    match action {
        "later" | "release" => {
            let request = ReviewRequest {
                orders: orders.into_iter().map(str::to_owned).collect(),
                decision: match action {
                    "later" => ReviewDecision::Later,
                    _ => ReviewDecision::Release,
                },
            };
            caller.send(calls::review_decide(&id, &request)).await?;
        }
        "refund" if form.get("sure") != "1" => {
            let order = encode(orders.first().unwrap_or(&""));
            let own = format!("/organizer/events/{id}/review");
            return Ok(redirect(&format!("{own}?order={order}&done=unsure")));
        }
        "refund" => {
            for order in orders {
                let call = calls::order_refund(order, &RefundRequest::default());
                caller.send(call).await?;
            }
        }
        _ => return Err(Failure::BadForm),
    }
    Ok(redirect(&format!("/organizer/events/{id}/review?done={action}")))
}

/// Context of all texts of the page.
struct Words<'a> {
    language: Language,
    r: &'static ReviewTexts,
    /// Of the event.
    zone: &'a str,
}

impl Words<'_> {
    fn time(&self, at: Option<&str>) -> Option<String> {
        let at = LocalTime::new(text::parse_time(at?)?, self.zone);
        Some(at.date_and_clock(self.language))
    }

    fn who(&self, order: &ReviewedOrder) -> String {
        let known = order.name.as_ref().or(order.email.as_ref());
        known.map_or(self.r.nameless, String::as_str).to_owned()
    }

    /// When the tickets of a group come, if a reviewer has delayed them.
    fn comes(&self, group: &ReviewedGroup) -> String {
        let at = self.time(group.delivered_at.as_deref());
        at.map_or(String::new(), |at| fill(self.r.comes, &[&at]))
    }

    fn suspect(&self, group: &ReviewedGroup, event: &str, skip: u16) -> Suspect {
        let first = group.orders.first();
        let others = group.people.saturating_sub(1);
        let order = first.map_or("", |order| &order.order_id);
        let tickets = number(self.language, group.tickets.into());
        Suspect {
            path: format!("/organizer/events/{event}/review?skip={skip}&order={order}#look"),
            is_chosen: false,
            score: group.score,
            who: first.map_or(String::new(), |order| self.who(order)),
            more: match (self.comes(group), others) {
                (comes, 0) => comes,
                (comes, others) if comes.is_empty() => fill(self.r.others, &[&others.to_string()]),
                (comes, _) => comes,
            },
            tickets: fill(self.r.tickets, &[&tickets]),
        }
    }

    fn chosen(&self, group: &ReviewedGroup, delivers_at: Option<&str>) -> Chosen {
        let r = self.r;
        let is_open = group.delivered_at.is_none();
        let later = self.time(delivers_at.filter(|_| is_open));
        let order = |order: &ReviewedOrder| OrderLine {
            id: order.order_id.clone(),
            number: order.number.clone(),
            who: self.who(order),
            email: match order.name {
                Some(_) => order.email.clone().unwrap_or_default(),
                None => String::new(),
            },
        };
        let reasons = group.reasons.iter();
        let reasons: Vec<Line> = reasons.map(|reason| Line::new(r, reason)).collect();
        let Price { amount, currency } = &group.price;
        Chosen {
            score: group.score,
            title: if group.score >= PROBABLE { r.probably } else { r.perhaps },
            comes: self.comes(group),
            seats: group.orders.iter().flat_map(|order| order.seats.clone()).collect(),
            longest: reasons.iter().map(|line| line.length).max().unwrap_or(1),
            reasons,
            orders: group.orders.iter().map(order).collect(),
            sure: fill(r.sure, &[&number(self.language, group.tickets.into())]),
            later: later.map_or(String::new(), |at| fill(r.later_more, &[&at])),
            refund: match amount {
                0 => r.return_seats.to_owned(),
                _ => fill(r.refund, &[&price(self.language, *amount, currency)]),
            },
        }
    }
}
