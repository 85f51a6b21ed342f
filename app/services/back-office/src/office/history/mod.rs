//! The history of an order: all changes in chronological order, with their authors.
//!
//! It is assembled from several sources: the order and its postings, audit records for the actions of staff, the read
//! model for transfers and new codes, the tickets for their scans, and the people's store for notes.
//!
//! | module | contents |
//! |---|---|
//! | `entry` | one event as the API shows it |
//! | `money` | the hold or reservation, payments, receipts and refunds |
//! | `exchanges` | the other orders of exchanges |
//! | `staff` | the actions of staff, from the audit log, and their notes |
//! | `changes` | the changes that the read model has |
//! | `mail` | the latest email |
//! | `scans` | scans at doors |

mod changes;
mod entry;
mod exchanges;
mod mail;
mod money;
mod scans;
mod staff;

use api_types::office::{MailToView, OrderHistory, PassedOnTicket, RefundLimitsView};
use api_types::orders::{Price, RefundPart};
use api_types::problem::Problem;
use base::Context;
use base::auth::Task;
use base::halls::Places;
use base::identity::Caller;
use base::sources::name_of;
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{Ledger, Money, OrderId, SourceId};
use sale::orders::contact::{Contact, order_contact};
use sale::orders::credit_balances::available;
use sale::orders::recipient::{is_walk_in, order_file_of};
use sale::orders::reservation::expired;
use sale::orders::{FoundOrder, find_visible, status};
use sale::outflows::holds_of;

use super::booking::latest_debts;
use super::order_file::mail_to_view;
use entry::Entries;

fn passed_on(context: &Context, order: &Order, with_names: bool) -> Result<Vec<PassedOnTicket>, Problem> {
    if order.phase() != OrderPhase::Paid {
        return Ok(Vec::new());
    }
    let mut passed_on = Vec::new();
    for ticket in order.tickets() {
        let own = context.read(ticket.shard(), |ledger, _| ledger.tickets().ownership(ticket))?;
        if let Some(holder) = own.holder.filter(|holder| *holder != order.buyer) {
            let known = order_contact(context, holder, order.id).filter(|_| with_names);
            passed_on.push(PassedOnTicket {
                ticket_id: text::id(ticket.0),
                holder: known.map(Contact::called),
            });
        }
    }
    Ok(passed_on)
}

/// The amounts that a clerk has to pay out, and can refund.
fn open_money(ledger: &Ledger, record: &EventRecord, id: OrderId) -> Option<(Vec<RefundPart>, RefundLimitsView)> {
    let order = ledger.order(id).filter(|order| order.was_paid())?;
    let limits = ledger.refund_limits(order);
    let limits = RefundLimitsView {
        amount: Price::of(record, limits.amount.0),
        pay_out_credit: Price::of(record, limits.credit.0),
        withdraw_credit: Price::of(record, limits.withdraw_credit.0),
    };
    Some((latest_debts(ledger, record, order, Money::MAX), limits))
}

/// The history of an order.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<OrderHistory, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, false).await?;
    let with_people = context.rights(&caller).may(Task::Customers, &record);
    let mut entries = Entries::default();
    let mail_to = if with_people {
        let file = order_file_of(context, found.buyer(), found.id()).await?;
        staff::notes(context, &file, &mut entries)?;
        mail_to_view(context, &found, &file)?
    } else {
        MailToView {
            email: None,
            instead_of: None,
        }
    };
    let log = staff::Log::of(context, &found).await;
    let mut incomplete = !log.is_complete;
    let by_office = match &found {
        FoundOrder::Open(order) => {
            let changes = changes::of(context, order).await;
            let places = Places::of(context, &record)?;
            money::opened(order, &log, &mut entries);
            // A request is listed before its result.
            staff::requests(&log, &mut entries);
            exchanges::add(context, &record, order, &mut entries)?;
            money::paid(context, &places, order, &log, &changes, &mut entries)?;
            changes::add(&changes, &mut entries);
            let has_event_changes = staff::event_changes(context, order, &mut entries).await;
            incomplete |= changes.is_incomplete || !has_event_changes;
            if !is_walk_in(context, order) {
                mail::add(context, &record, order, &mut entries);
            }
            scans::add(context, &places, order, &mut entries)?;
            order.is_by_office()
        }
        FoundOrder::Closed(closed) => {
            entries.add(closed.closed_at, "ended", |entry| {
                entry.text = Some(status(found.phase()).to_owned());
            });
            staff::requests(&log, &mut entries);
            log.has_reserved() || expired(context, closed.id)?.is_some()
        }
    };
    let id = found.id();
    let open = context.read(id.home(), |ledger, _| open_money(ledger, &record, id))?;
    let (debts, mut refund_limits) = open.unzip();
    if let Some(limits) = refund_limits.as_mut().filter(|it| it.pay_out_credit.amount > 0)
        && let Some(account) = context.read(id.home(), |ledger, _| ledger.granted_to(ledger.order(id)?))?
    {
        let left = available(context, account, None).await?;
        limits.pay_out_credit.amount = limits.pay_out_credit.amount.min(left.0);
    }
    let held = holds_of(context, id).await?;
    Ok(OrderHistory {
        source: match &found {
            FoundOrder::Open(order) if order.source != SourceId::NONE => {
                Some(name_of(&context.sources(&record)?, order.source).to_owned())
            }
            _ => None,
        },
        debts: debts.unwrap_or_default(),
        refund_limits,
        refund_holds: held.holds,
        disputed_origin: held.disputed_origin.map(|it| text::id(it.0)),
        history: entries.sorted(),
        incomplete,
        mail_to,
        by_office,
        by_bank_transfer: matches!(&found, FoundOrder::Open(order) if order.is_by_bank_transfer()),
        passed_on: match &found {
            FoundOrder::Open(order) => passed_on(context, order, with_people)?,
            FoundOrder::Closed(_) => Vec::new(),
        },
    })
}
