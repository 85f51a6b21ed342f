//! The latest email about an order.
//!
//! The order records its result, but not its time, and its reason only while it is due. Both follow from the latest
//! entry that causes an email.

use base::Context;
use catalogue::EventRecord;
use ledger::events::AreaKind;
use ledger::mail::{MailReason, OrderMail};
use ledger::orders::Order;
use sale::tickets::delivery::delivered_later;

use super::entry::Entries;

pub fn add(context: &Context, record: &EventRecord, order: &Order, entries: &mut Entries) {
    let details = &record.details;
    // Of the event's changes, only announced ones cause an email.
    let changes = details.facts_since(order.ordered_at());
    let announced = changes.last().map(|it| (it.until, MailReason::Change));
    let own = entries.latest(|kind| match kind {
        "paid" | "mail_asked" => Some(MailReason::Tickets),
        "moved" | "type_changed" => Some(MailReason::Move),
        "event_changed" if details.earlier_facts.is_empty() => Some(MailReason::Change),
        "refunded" | "refund_pending" | "refund_failed" | "refund_owed" | "credited" | "payment_failed"
        | "exchanged_to" => Some(MailReason::Refund),
        _ => None,
    });
    let first = if order.was_paid() {
        MailReason::Tickets
    } else if order.is_by_bank_transfer() {
        MailReason::BankTransfer
    } else {
        MailReason::Change
    };
    let cause = own.into_iter().chain(announced).max_by_key(|(at, _)| *at);
    let (mut at, cause) = cause.unwrap_or((order.ordered_at(), first));
    if cause == MailReason::Change {
        // The audit record of a change is later than the time that the event keeps.
        let audited = entries.latest(|kind| (kind == "event_changed").then_some(()));
        at = audited.map_or(at, |(audited, ())| at.max(audited));
    }
    let (kind, reason) = match order.mail {
        OrderMail::None => return,
        OrderMail::Due(reason) => ("mail_due", reason),
        OrderMail::Sent => ("mail_sent", cause),
        OrderMail::Undeliverable => ("mail_refused", cause),
    };
    let is_donation = order.held_legs().iter().all(|leg| {
        let area = details.area_of(leg.section);
        area.is_some_and(|area| area.kind == AreaKind::Donation)
    });
    let email = match reason {
        MailReason::BankTransfer => "bank_transfer",
        _ if reason.is_event_change() || reason.is_move() => "change",
        _ if reason.is_return() => "refund",
        _ if is_donation || delivered_later(context, order.id, record).is_some() => "confirmation",
        _ => "tickets",
    };
    entries.add(at, kind, |entry| entry.email = Some(email.into()));
}
