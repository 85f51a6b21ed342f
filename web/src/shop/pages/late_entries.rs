//! A checkout's form that arrives after its order has ended.
//!
//! Ticket types and the promo code join the buyer's entries. The API takes no answers for such an order, so a cookie
//! keeps them for half an hour, until the next reservation stores them. If that cookie is missing, the next checkout
//! says so.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::AnswersRequest;
use catalogue::text;
use http::{HeaderMap, header};
use sale::orders::answers::replaced::pair_tickets;

use super::current_order::{self, CurrentOrder};
use super::entries::{Difference, Entries, is_extra, single_tickets, ticket_of};
use super::holders;
use crate::shop::cookies::VALUE_BYTES_MAX;
use crate::shop::packed::{pack, unpack};
use crate::shop::{Form, Refusal, Visitor};

const LIFETIME_S: u64 = 1_800;
/// As in the checkout's field.
const CODE_CHARS_MAX: usize = 100;

fn cookie_name(order: &str) -> String {
    format!("answers-{order}")
}

/// Keeps the form's entries if `order` is this browser's latest one, and has ended unpaid. Returns the id of its event
/// then.
pub async fn keep(visitor: &Visitor, headers: &HeaderMap, order: &str, form: &Form) -> Result<Option<String>, Refusal> {
    let shop = &visitor.shop;
    let Some(event) = text::parse_id(form.get("event")).map(text::id) else {
        return Ok(None);
    };
    let ended = current_order::ended(visitor, headers, &event).await?;
    let (Some((_, mut entries)), Some(mut known)) = (
        ended.filter(|(id, _)| id == order),
        CurrentOrder::read(shop, headers, &event),
    ) else {
        return Ok(None);
    };
    entries.set_types(&form.list("type"));
    let code = form.get("code").trim();
    if !code.is_empty() {
        entries.code = code.chars().take(CODE_CHARS_MAX).collect();
    }
    let answers = holders::request(form).filter(|it| {
        let mut all = it.tickets.iter().flatten().chain(&it.order);
        all.any(|(_, answer)| !answer.is_empty())
    });
    entries.has_late_answers = answers.is_some();
    known.entries = Some(entries);
    if let Some(cookie) = known.cookie(shop, &event) {
        // Both cookies share the room in the response's head.
        let room = VALUE_BYTES_MAX.saturating_sub(cookie.len());
        let value = answers.and_then(|it| pack(&it, room)).unwrap_or_default();
        visitor.add_header(header::SET_COOKIE, cookie);
        write(visitor, order, &value);
    }
    Ok(Some(event))
}

/// An empty value removes the cookie.
fn write(visitor: &Visitor, order: &str, value: &str) {
    let lifetime_s = if value.is_empty() { 0 } else { LIFETIME_S };
    let cookies = visitor.shop.cookies();
    if let Some(cookie) = cookies.write(&cookie_name(order), value, lifetime_s) {
        visitor.add_header(header::SET_COOKIE, cookie);
    }
}

/// Gives the order `new` the answers that were sent too late for the order `earlier`. Returns what the checkout has to
/// name.
pub async fn apply(
    visitor: &Visitor,
    headers: &HeaderMap,
    event: &EventView,
    (earlier, entries): (&str, &Entries),
    new: &str,
) -> Result<Option<Difference>, Refusal> {
    let cookie = visitor.shop.cookies().read(headers, &cookie_name(earlier));
    let (old, late) = (entries.tickets(), cookie.and_then(unpack::<AnswersRequest>));
    write(visitor, earlier, "");
    let Some(mut late) = late.filter(|it| it.tickets.len() == old.len()) else {
        return Ok(Some(Difference::NotCopied));
    };
    let caller = visitor.caller();
    let asked = caller.send(calls::order_answers(new)).await?;
    let order = caller.send(calls::order_show(new)).await?;
    let seats = single_tickets(&order, &asked.tickets);
    let tickets = Vec::from_iter(seats.iter().map(ticket_of));
    let pairs = pair_tickets(&old, &tickets, |old, new| {
        let admit = !is_extra(event, old.0) && !is_extra(event, new.0);
        let rules = [old == new, old.0 == new.0, admit && old.1 == new.1, admit];
        rules.iter().position(|fits| *fits)
    });
    let mut request = AnswersRequest {
        tickets: vec![BTreeMap::new(); tickets.len()],
        order: late.order,
    };
    for (from, to) in pairs {
        request.tickets[to] = std::mem::take(&mut late.tickets[from]);
    }
    let has_rest = late.tickets.iter().flatten().any(|it| !it.1.is_empty());
    let is_left_out = holders::store(caller, new, request).await?;
    Ok((has_rest || is_left_out).then_some(Difference::Answers))
}
