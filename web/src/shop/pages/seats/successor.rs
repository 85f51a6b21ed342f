//! Application of a buyer's entries to the order that follows their earlier attempt. Every reservation of the shop ends
//! here.
//!
//! The seats are held by then, so nothing here fails the request: whatever is missing becomes a [`Difference`]. A first
//! attempt makes no further call.

use std::time::Duration;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::OrderView;
use api_types::reserve::{EarlierOrder, ReserveAnswer, ReserveRequest, TicketTypeWant};

use super::{SeatsRequest, ticket_types};
use crate::shop::areas::product_name;
use crate::shop::pages::current_order::{self, CurrentOrder};
use crate::shop::pages::entries::{Difference, Entries, is_extra};
use crate::shop::pages::late_entries;
use crate::shop::{Form, Refusal};

/// The longest time for which a reservation waits for the people's store.
const COPIED_WITHIN: Duration = Duration::from_secs(3);

/// The visitor's latest unpaid order for the event.
pub(super) struct Attempt {
    id: String,
    entries: Entries,
    has_ended: bool,
}

impl SeatsRequest<'_> {
    /// The attempt that a reservation follows: the order that it replaces, or else one that has ended.
    pub(super) async fn earlier_attempt(
        &self,
        event: &EventView,
        replaced: Option<&OrderView>,
    ) -> Result<Option<Attempt>, Refusal> {
        let Some(order) = replaced.filter(|it| !it.seats.is_empty()) else {
            let ended = current_order::ended(self.visitor, self.headers, self.event).await?;
            return Ok(ended.map(|(id, entries)| Attempt {
                id,
                entries,
                has_ended: true,
            }));
        };
        let known = self.entries_of(&order.order_id);
        Ok(Some(Attempt {
            id: order.order_id.clone(),
            entries: Entries::of_order(self.visitor, event, order, known),
            has_ended: false,
        }))
    }

    /// The entries that the browser has for an order.
    pub(super) fn entries_of(&self, order: &str) -> Option<Entries> {
        let known = CurrentOrder::read(&self.visitor.shop, self.headers, self.event);
        known.filter(|it| it.id == order)?.entries_of(self.visitor)
    }

    /// Completes the `order` that `request` has reserved, and returns it for the browser's cookie.
    pub(super) async fn complete(
        &self,
        form: &Form,
        event: &EventView,
        request: &ReserveRequest,
        mut order: ReserveAnswer,
        earlier: Option<Attempt>,
    ) -> CurrentOrder {
        let caller = self.visitor.caller();
        // An order of extras does not continue one of tickets, nor the reverse.
        let admits = order.seats.iter().any(|it| !it.is_extra());
        let earlier = earlier.filter(|earlier| {
            let old = &earlier.entries;
            admits == (old.unlisted > 0 || old.lines.iter().any(|it| !is_extra(event, &it.0)))
        });
        let old = earlier.as_ref().map(|it| &it.entries);
        // These two forms state all ticket types and all extras.
        let is_explicit = matches!(form.get("action"), "order" | "extras");
        let mut differences = Vec::new();
        if !is_explicit {
            let is_search = request.best_available.is_some();
            let missing = ticket_types::complete(caller, event, &mut order, old, is_search).await;
            differences.extend(missing.into_iter().map(Difference::TicketType));
        }
        // A replaced order passes its code on by itself.
        let kept = earlier.as_ref().filter(|it| !it.has_ended);
        let code = (request.voucher.as_deref()).or(kept.map(|it| &*it.entries.code));
        let mut entries = Entries::new(self.visitor, &order.seats, code.unwrap_or_default());
        if let Some(earlier) = &earlier {
            differences.extend(self.copy_details(event, earlier, &order).await);
            entries.differences = compared(event, earlier, &entries, is_explicit, differences);
        }
        CurrentOrder {
            entries: Some(entries),
            ..CurrentOrder::new(&order.order_id, &order.seats)
        }
    }

    /// Copies names, answers and the billing address.
    async fn copy_details(&self, event: &EventView, earlier: &Attempt, order: &ReserveAnswer) -> Option<Difference> {
        if earlier.id == order.order_id || event.about.questions.is_none() && !event.invoices {
            return None;
        }
        let lines = earlier.entries.lines.iter().cloned();
        let tickets = lines.map(|(place, ticket_type, count)| TicketTypeWant {
            place,
            ticket_type,
            count,
        });
        let request = EarlierOrder {
            order_id: earlier.id.clone(),
            tickets: tickets.collect(),
        };
        let call = calls::order_entries_copy(&order.order_id, &request);
        let copy = async {
            let copied = self.visitor.caller().send(call).await?;
            if earlier.entries.has_late_answers {
                let from = (earlier.id.as_str(), &earlier.entries);
                return late_entries::apply(self.visitor, self.headers, event, from, &order.order_id).await;
            }
            Ok(copied.answers_left_out.then_some(Difference::Answers))
        };
        let error = match tokio::time::timeout(COPIED_WITHIN, copy).await {
            Ok(Ok(difference)) => return difference,
            Ok(Err(refusal)) => refusal.error,
            Err(elapsed) => elapsed.to_string(),
        };
        tracing::warn!(error, "the entries of an earlier order may not be copied");
        Some(Difference::NotCopied)
    }
}

/// All differences that the checkout may have to name, each once. [`Entries::of_order`] removes those that do not
/// apply.
fn compared(
    event: &EventView,
    earlier: &Attempt,
    new: &Entries,
    is_explicit: bool,
    found: Vec<Difference>,
) -> Vec<Difference> {
    let old = &earlier.entries;
    let mut all = if old.is_shown {
        Vec::new()
    } else {
        old.differences.clone()
    };
    all.extend((!old.code.is_empty()).then(|| Difference::Code(old.code.clone())));
    all.extend(found);
    all.extend((old.unlisted > 0).then_some(Difference::NotCopied));
    if is_explicit {
        all.retain(|it| !matches!(it, Difference::Extra(..)));
    } else {
        for (section, _, count) in old.lines.iter().filter(|it| is_extra(event, &it.0)) {
            let name = product_name(event, section);
            if new.lines.iter().all(|it| product_name(event, &it.0) != name) {
                all.push(Difference::Extra(section.clone(), *count));
            }
        }
    }
    // Without an end or a loss, another total is the buyer's own choice.
    let is_unexpected = earlier.has_ended || !all.is_empty();
    if is_unexpected && old.is_shown && old.tickets().len() + old.unlisted == new.tickets().len() {
        all.push(Difference::Total(old.total));
    }
    let mut distinct = Vec::new();
    for difference in all {
        if !distinct.contains(&difference) {
            distinct.push(difference);
        }
    }
    distinct
}
