//! `/my`: what a person has: seats that are still to be paid, the next evening and those after it, money that goes
//! back, and the past.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::{AreaKind, EventView, SaleState};
use api_types::history::{OrderList, OrderSummary, TicketList, TicketSummary};
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use api_types::standby::StandbyState;
use api_types::tickets::TicketState;
use askama::Template;
use catalogue::text;
use http::HeaderMap;
use ledger::Timestamp;
use serde::Deserialize;

use super::extras_links;
use super::kept::{Keep, KeptQuery};
use super::{LONGEST_PAGE, current_order, offers, refunds, standby};
use crate::shop::areas::{counted_name, is_donation, is_only_donation, product_name};
use crate::shop::categories::{Plate, letter_of};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Time, event_time};
use crate::shop::texts::fill;
use crate::shop::{Caller, Frame, Language, PageResult, Params, Refusal, Visitor, private_html};
use crate::texts::{BankTransferTexts, DonationTexts, OfferTexts, PageTexts, ReturnTexts, StandbyTexts};

/// The page shows this many of the newest orders.
const ORDERS_MAX: usize = 200;
/// Events without a known end are over after this time.
const EVENT_MS: u64 = 12 * 3_600_000;

#[derive(Template)]
#[template(path = "shop/my.html")]
struct MyPage {
    frame: Frame,
    /// Leads to tickets that others offer; empty without any.
    offers: &'static str,
    /// Confirmation of the last action; otherwise empty.
    done: &'static str,
    /// The event that `done` is about.
    done_for: Option<EventFacts>,
    /// A sentence for each organizer with whom the visitor has some.
    credit: Vec<String>,
    s: &'static StandbyTexts,
    open: Vec<OpenOrder>,
    /// Sold-out events for which the person waits.
    waiting: Vec<Waiting>,
    /// The next one first.
    coming: Vec<Evening>,
    returned: Vec<Returned>,
    past: Vec<Past>,
    past_title: String,
    is_complete: bool,
    keep: Keep,
}

/// Seats that are reserved and not paid.
struct OpenOrder {
    id: String,
    facts: EventFacts,
    plates: Vec<Plate>,
    state: &'static str,
    until: Option<Time>,
    button: &'static str,
    /// Empty unless it waits for a bank transfer.
    details: Vec<super::bank_transfer::BankDetail>,
}

struct Waiting {
    when: String,
    event: String,
    name: String,
    tickets: String,
    place: String,
}

/// An event with the valid tickets of an order.
struct Evening {
    id: String,
    facts: EventFacts,
    /// Letter of the first ticket's price zone.
    letter: &'static str,
    plates: Vec<Plate>,
    /// A donation has no ticket to show.
    is_donation: bool,
    /// The text and the path of the link to extras.
    extras: Option<(&'static str, String)>,
}

/// Tickets that are no longer valid.
struct Returned {
    id: String,
    facts: EventFacts,
    what: &'static str,
    /// Where the money is, or what became of the tickets. Empty if nothing was paid.
    money: String,
}

struct Past {
    id: String,
    name: String,
    when: String,
}

/// An order with what has to be known about it.
struct Line<'a> {
    id: String,
    status: OrderState,
    event: &'a EventView,
    tickets: Vec<&'a TicketSummary>,
}

impl Line<'_> {
    fn is_past(&self, now: Timestamp) -> bool {
        let time = |time: &Option<String>| time.as_deref().and_then(text::parse_time);
        let about = &self.event.about;
        let end = time(&about.ends_at).or_else(|| Some(time(&about.starts_at)?.plus_ms(EVENT_MS)));
        end.is_some_and(|end| end < now)
    }

    /// Whether none of the order's tickets is the visitor's any more. The newest orders have no tickets in the list
    /// yet.
    fn is_given_away(&self) -> bool {
        !self.tickets.is_empty() && self.valid_tickets().next().is_none()
    }

    fn valid_tickets(&self) -> impl Iterator<Item = &TicketSummary> {
        let tickets = self.tickets.iter().copied();
        tickets.filter(|ticket| ticket.state() == TicketState::Valid)
    }
}

#[derive(Default, Deserialize)]
pub struct Done {
    #[serde(default)]
    done: String,
    #[serde(default)]
    event: String,
}

pub async fn show(
    visitor: &Visitor,
    Params(KeptQuery { kept }): Params<KeptQuery>,
    Params(Done { done, event }): Params<Done>,
    headers: HeaderMap,
) -> PageResult {
    let caller = visitor.person()?;
    let t = PageTexts::of(visitor.language);
    let call = calls::orders_list().query(&LONGEST_PAGE);
    let mut orders = caller.send(call).await?;
    let call = calls::tickets_list().query(&LONGEST_PAGE);
    let tickets = caller.send(call).await?;
    let unlisted = current_order::unlisted(visitor, &headers, &orders.orders).await?;
    orders.orders.extend(unlisted);
    orders.orders.retain(|order| !is_over(order.state()));
    let received = received(&orders, &tickets);
    orders.orders.extend(received);
    // RFC 3339 times in UTC are in the order of their text.
    orders.orders.sort_by(|a, b| b.at.cmp(&a.at));
    orders.orders.truncate(ORDERS_MAX);
    let archived = take_archived(visitor.language, visitor.shop.now(), &mut orders, &tickets);
    let events = events(caller, &orders).await?;
    let frame = visitor.frame(t.my_tickets).with_script("kept.js");
    let mut page = MyPage {
        frame: if kept { frame.kept() } else { frame },
        offers: if kept || offers::load(caller).await?.is_empty() {
            ""
        } else {
            OfferTexts::of(visitor.language).title
        },
        done_for: facts_of(visitor, &event).await?,
        done: match done.as_str() {
            "accept" => OfferTexts::of(visitor.language).accepted,
            "return" => ReturnTexts::of(visitor.language).returned,
            "return_donation" => DonationTexts::of(visitor.language).refunded_more,
            "return_free" => ReturnTexts::of(visitor.language).returned_free,
            _ => "",
        },
        credit: if kept {
            Vec::new()
        } else {
            super::credit::sentences(visitor).await?
        },
        s: StandbyTexts::of(visitor.language),
        open: Vec::new(),
        waiting: if kept {
            Vec::new()
        } else {
            waiting(visitor, caller).await?
        },
        coming: Vec::new(),
        returned: Vec::new(),
        past: if kept { Vec::new() } else { archived },
        past_title: String::new(),
        is_complete: tickets.complete,
        keep: Keep::default(),
    };
    let lines = orders.orders.into_iter().filter_map(|order| {
        let own = tickets.tickets.iter();
        Some(Line {
            // An event that was deleted has no valid tickets.
            event: events.get(&order.event_id)?,
            tickets: own.filter(|ticket| ticket.order_id == order.order_id).collect(),
            status: order.state(),
            id: order.order_id,
        })
    });
    let mut lines: Vec<Line> = lines.collect();
    // Those without a date come last.
    lines.sort_by_key(|line| {
        let starts_at = line.event.about.starts_at.clone();
        (starts_at.is_none(), starts_at)
    });
    for line in &lines {
        let is_past = line.is_past(visitor.shop.now());
        let is_cancelled = line.event.sale() == SaleState::Cancelled;
        // A payment that goes back is processed like one that comes, and only the first one has tickets.
        let is_returning = line.status == OrderState::Processing && !line.tickets.is_empty();
        match line.status {
            OrderState::Paid if !is_cancelled && !is_past && !line.is_given_away() => {
                let keep = &mut page.keep;
                let tickets = line.tickets.iter().filter(|ticket| ticket.state() != TicketState::Void);
                let codes = tickets.map(|ticket| &*ticket.short_code);
                keep.add(visitor.language, line.event, &line.id, codes);
                page.coming.push(evening(visitor, line).await?);
            }
            // What is kept says nothing about money, which would be out of date.
            _ if kept => {}
            _ if is_past => page.past.push(Past {
                id: line.id.clone(),
                name: line.event.name.clone(),
                when: EventFacts::of(visitor.language, line.event).when,
            }),
            OrderState::Pending | OrderState::ActionRequired | OrderState::Processing if !is_returning => {
                // For a cancelled event there is nothing to pay.
                if !is_cancelled {
                    page.open.extend(open(visitor, line).await?);
                }
            }
            OrderState::Paid if !is_cancelled => page.returned.push(Returned {
                id: line.id.clone(),
                facts: EventFacts::of(visitor.language, line.event),
                what: t.tickets_gone,
                money: t.tickets_gone_more.to_owned(),
            }),
            _ => page.returned.push(returned(visitor, line).await?),
        }
    }
    page.past.reverse();
    page.past_title = fill(t.past, &[&page.past.len().to_string()]);
    Ok(private_html(&page))
}

/// Removes the orders of archived events that are past, and returns them by date. Asking for each of these events would
/// load its file.
///
/// Events without a date, and cancelled ones that are still to come, are shown as if they were live.
fn take_archived(language: Language, now: Timestamp, orders: &mut OrderList, tickets: &TicketList) -> Vec<Past> {
    let events = orders
        .archived_events
        .iter()
        .chain(&tickets.archived_events)
        .filter(|event| {
            let starts_at = event.starts_at.as_deref().and_then(text::parse_time);
            starts_at.is_some_and(|start| start < now)
        });
    let events: BTreeMap<&str, _> = events.map(|event| (&*event.event_id, event)).collect();
    let mut past = Vec::new();
    orders.orders.retain(|order| {
        let event = events.get(&*order.event_id).copied();
        past.extend(event.map(|event| (event, order.order_id.clone())));
        event.is_none()
    });
    past.sort_by_key(|(event, _)| event.starts_at.clone());
    let lines = past.into_iter().map(|(event, id)| Past {
        id,
        name: event.name.clone(),
        when: event_time(language, event.starts_at.as_deref(), event.time_zone.as_deref()),
    });
    lines.collect()
}

/// Tickets that others have bought and passed on, as orders of the visitor.
fn received(orders: &OrderList, tickets: &TicketList) -> Vec<OrderSummary> {
    let mut found: Vec<OrderSummary> = Vec::new();
    let valid = tickets.tickets.iter();
    for ticket in valid.filter(|ticket| ticket.state() == TicketState::Valid) {
        let known = orders.orders.iter().chain(&found);
        if !known.into_iter().any(|order| order.order_id == ticket.order_id) {
            found.push(OrderSummary {
                order_id: ticket.order_id.clone(),
                event_id: ticket.event_id.clone(),
                status: "paid".into(),
                // Before the newest orders are chosen.
                at: "9999".to_owned(),
            });
        }
    }
    found
}

/// An offer from the waiting list appears among the seats that are still to be paid.
async fn waiting(visitor: &Visitor, caller: &Caller) -> Result<Vec<Waiting>, Refusal> {
    let entries = match standby::entries(caller).await {
        Ok(entries) => entries.into_iter(),
        // Tickets are shown also while the cluster elects a leader.
        Err(refusal) if refusal.is_temporary() => return Ok(Vec::new()),
        Err(refusal) => return Err(refusal),
    };
    let mut waiting = Vec::new();
    for entry in entries {
        if entry.state() == StandbyState::Offered {
            continue;
        }
        let facts = facts_of(visitor, &entry.event_id).await?;
        let (name, when) = facts.map(|facts| (facts.name, facts.when)).unzip();
        waiting.push(Waiting {
            when: when.unwrap_or_default(),
            tickets: standby::tickets(&entry, visitor.language),
            place: standby::place(&entry, visitor.language),
            event: entry.event_id,
            name: name.unwrap_or(entry.name),
        });
    }
    Ok(waiting)
}

/// `None` if there is no event with this id.
async fn facts_of(visitor: &Visitor, id: &str) -> Result<Option<EventFacts>, Refusal> {
    if text::parse_event(id).is_none() {
        return Ok(None);
    }
    match visitor.caller().send(calls::event_show(id)).await {
        Ok(event) => Ok(Some(EventFacts::of(visitor.language, &event))),
        Err(refusal) if refusal.is(Code::EVENT_UNKNOWN) => Ok(None),
        Err(refusal) => Err(refusal),
    }
}

fn is_over(state: OrderState) -> bool {
    matches!(state, OrderState::Expired | OrderState::Cancelled | OrderState::Failed)
}

/// The events of the orders, except deleted ones.
async fn events(caller: &Caller, orders: &OrderList) -> Result<BTreeMap<String, EventView>, Refusal> {
    let mut events = BTreeMap::new();
    for order in &orders.orders {
        if !events.contains_key(&order.event_id) {
            match caller.send(calls::event_show(&order.event_id)).await {
                Ok(event) => events.insert(order.event_id.clone(), event),
                Err(refusal) if refusal.is(Code::EVENT_UNKNOWN) => None,
                Err(refusal) => return Err(refusal),
            };
        }
    }
    Ok(events)
}

/// `None` if the order has ended since the list was made.
async fn order(visitor: &Visitor, id: &str) -> Result<Option<OrderView>, Refusal> {
    match visitor.caller().send(calls::order_show(id)).await {
        Ok(order) => Ok(Some(order)),
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => Ok(None),
        Err(refusal) => Err(refusal),
    }
}

async fn open(visitor: &Visitor, line: &Line<'_>) -> Result<Option<OpenOrder>, Refusal> {
    let t = PageTexts::of(visitor.language);
    let order = order(visitor, &line.id).await?;
    let Some(order) = order.filter(|order| !is_over(order.state())) else {
        return Ok(None);
    };
    let b = BankTransferTexts::of(visitor.language);
    let awaits_transfer = order.state() == OrderState::Pending && order.bank_transfer.is_some();
    let (state, until, button) = match order.state() {
        _ if awaits_transfer => (b.state, order.held_until.as_deref(), b.show),
        OrderState::Pending if order.price.amount == 0 => {
            (t.order_unconfirmed, order.held_until.as_deref(), t.continue_order)
        }
        OrderState::Pending => (t.order_pending, order.held_until.as_deref(), t.to_payment),
        OrderState::ActionRequired => {
            let until = order.action.as_ref().map(|action| &*action.until);
            (t.confirm_title, until, t.to_payment)
        }
        _ if order.price.amount == 0 => (t.getting_tickets, None, t.continue_order),
        _ => (t.order_processing, None, t.continue_order),
    };
    let until = until.and_then(text::parse_time);
    let plates = order.seats.iter().map(|seat| Plate {
        t,
        letter: letter_of(line.event, seat.section()),
        place: seat.place().cloned(),
        section: match seat.standing_count() {
            Some(count) if count > 1 => counted_name(line.event, seat.section(), count.into()),
            _ => line.event.label(seat.area().unwrap_or(seat.section())).to_owned(),
        },
    });
    Ok(Some(OpenOrder {
        id: line.id.clone(),
        facts: EventFacts::of(visitor.language, line.event),
        plates: plates.collect(),
        state,
        until: until.map(|until| Time::of_hold(visitor.language, until, visitor.shop.now())),
        button,
        details: if awaits_transfer && line.event.sale() != SaleState::Cancelled {
            super::bank_transfer::details(visitor.language, &order)
        } else {
            Vec::new()
        },
    }))
}

async fn evening(visitor: &Visitor, line: &Line<'_>) -> Result<Evening, Refusal> {
    let plates = plates(PageTexts::of(visitor.language), line);
    let takes_donations = line.event.areas.iter().any(|it| it.kind == AreaKind::Donation);
    let is_donation = if !line.tickets.is_empty() {
        (line.valid_tickets()).all(|it| is_donation(line.event, &it.section))
    } else if takes_donations {
        // The newest orders have no tickets in the list yet.
        order(visitor, &line.id).await?.is_some_and(|it| is_only_donation(&it))
    } else {
        false
    };
    Ok(Evening {
        id: line.id.clone(),
        facts: EventFacts::of_tickets(
            visitor.language,
            line.event,
            line.valid_tickets().map(|it| &*it.section),
        ),
        letter: plates.first().map_or("A", |plate| plate.letter),
        is_donation,
        extras: extras_links::link(visitor, line.event, &[]),
        plates,
    })
}

async fn returned(visitor: &Visitor, line: &Line<'_>) -> Result<Returned, Refusal> {
    let t = PageTexts::of(visitor.language);
    let order = order(visitor, &line.id).await?;
    let is_cancelled = line.event.sale() == SaleState::Cancelled;
    let is_donated = !line.tickets.is_empty() && (line.tickets.iter()).all(|it| is_donation(line.event, &it.section));
    let is_exchanged = order.as_ref().is_some_and(|order| order.exchanged);
    let has_failed = order.as_ref().is_some_and(OrderView::has_payment_bounced);
    let money = order.map(|order| refunds::of_ended_order(visitor.language, &order, is_cancelled));
    Ok(Returned {
        id: line.id.clone(),
        facts: EventFacts::of(visitor.language, line.event),
        what: if is_exchanged {
            t.exchanged
        } else if is_cancelled {
            t.event_cancelled
        } else if has_failed {
            t.failed
        } else if is_donated {
            DonationTexts::of(visitor.language).refunded
        } else {
            t.tickets_returned
        },
        money: money.unwrap_or_default(),
    })
}

/// One for each seat, and one for all places of a standing section.
fn plates(t: &'static PageTexts, line: &Line<'_>) -> Vec<Plate> {
    let mut seats: Vec<&TicketSummary> = Vec::new();
    let mut standing: BTreeMap<&str, usize> = BTreeMap::new();
    for ticket in line.valid_tickets() {
        match ticket.place {
            Some(_) => seats.push(ticket),
            None => *standing.entry(&ticket.section).or_default() += 1,
        }
    }
    seats.sort_by_key(|ticket| ticket.seat_order());
    let seats = seats.into_iter();
    let seats = seats.map(|ticket| Plate {
        t,
        letter: letter_of(line.event, &ticket.section),
        place: ticket.place.clone(),
        section: ticket.section.clone(),
    });
    let mut standing = Vec::from_iter(standing);
    standing.sort_by_key(|(section, _)| !line.event.admissions().any(|it| it.name == *section));
    let standing = standing.into_iter().map(|(section, count)| Plate {
        t,
        letter: letter_of(line.event, section),
        place: None,
        section: match count {
            1 => line.event.label(product_name(line.event, section)).to_owned(),
            count => counted_name(line.event, section, count),
        },
    });
    seats.chain(standing).collect()
}
