//! The losses and the open decisions of a restore, in the API's types.

use std::collections::BTreeMap;

use after_sale::restore::{
    self, Loss, LossKind, Losses, OpenDecision, Question, TicketChoice, UnreadAccount, UnreadCause,
};
use api_types::orders::Price;
use api_types::problem::Problem;
use api_types::restore::{
    DECISIONS_LISTED_MAX, LOSSES_PER_PAGE, LossList, LossView, LossViewKind, RestoreDecision, RestoreQuery,
    RestoreQuestion, RestoreTicket, RestoreView, RestoredEvent, UnreadAccountCause, UnreadAccountView,
};
use base::Context;
use base::archive::AnyEvent;
use base::identity::Caller;
use catalogue::backend::read_catalogue;
use catalogue::{Catalogue, text};
use ledger::{EventId, Money};
use locale::format::known;

use crate::home::most_common_zone;

/// An open shop is not compared with its providers: all of its new payments would be read.
pub async fn show(context: &Context, caller: Caller, query: RestoreQuery) -> Result<RestoreView, Problem> {
    super::require_shop_admin(context, &caller)?;
    let (losses, decisions) = if read_catalogue(&*context.backend, Catalogue::is_closed) {
        let losses = Box::pin(restore::losses(context)).await?;
        let page = query.page.unwrap_or(1) as usize;
        (Some(list(context, &losses, page)), losses.decisions)
    } else {
        (None, restore::open_decisions(context)?)
    };
    let listed = decisions.iter().take(DECISIONS_LISTED_MAX);
    Ok(RestoreView {
        time_zone: known(most_common_zone(&context.any_events(|_, _| true))),
        losses,
        decisions: listed.map(|it| decision(context, it)).collect(),
        open_decisions: decisions.len() as u64,
    })
}

fn list(context: &Context, losses: &Losses, page: usize) -> LossList {
    let pages = losses.items.len().div_ceil(LOSSES_PER_PAGE).max(1);
    let page = page.clamp(1, pages);
    let items = losses.items.iter().skip((page - 1) * LOSSES_PER_PAGE);
    let items = items.take(LOSSES_PER_PAGE).map(|it| item(losses, it));
    let mut sums = BTreeMap::<&str, Money>::new();
    for lost in losses.lost_payments() {
        *sums.entry(&lost.currency).or_default() += lost.amount;
    }
    let has_email = |it: &&Loss| matches!(it.kind, LossKind::LostPayment { email: Some(_) });
    let cancelled = losses.cancelled_events.iter();
    LossList {
        backup_at: text::time(losses.backup_at),
        restored_at: losses.restored_at.map(text::time),
        last_payment_at: losses.last_payment_at.map(text::time),
        providers: losses.providers.iter().map(ToString::to_string).collect(),
        unread_accounts: losses.unread_accounts.iter().map(unread).collect(),
        reading: losses.is_reading,
        items: items.collect(),
        page: page as u64,
        pages: pages as u64,
        lost_payments: losses.lost_payments().count() as u64,
        lost_amounts: sums.into_iter().map(|(it, sum)| price(sum, it)).collect(),
        emails: losses.items.iter().filter(has_email).count() as u64,
        cancelled_events: cancelled.map(|it| event(context, *it)).collect(),
        fingerprint: format!("{:016x}", losses.fingerprint()),
    }
}

fn item(losses: &Losses, loss: &Loss) -> LossView {
    let (kind, email, void_tickets) = match loss.kind.clone() {
        LossKind::ContinuedPayment => (LossViewKind::ContinuedPayment, None, Vec::new()),
        LossKind::LostPayment { email } => (LossViewKind::LostPayment, email, Vec::new()),
        LossKind::Refund { tickets } => (LossViewKind::Refund, None, tickets),
        LossKind::FailedRefund => (LossViewKind::FailedRefund, None, Vec::new()),
        LossKind::Chargeback => (LossViewKind::Chargeback, None, Vec::new()),
    };
    LossView {
        at: text::time(loss.at),
        kind,
        order_id: text::id(loss.order.0),
        reference: loss.reference.id().to_owned(),
        amount: price(loss.amount, &loss.currency),
        email,
        void_tickets,
        needs_decision: losses.needs_decision(loss),
    }
}

fn unread(account: &UnreadAccount) -> UnreadAccountView {
    let (cause, error) = match account.cause.clone() {
        UnreadCause::Unreachable(error) => (UnreadAccountCause::Unreachable, Some(error)),
        UnreadCause::Unused(error) => (UnreadAccountCause::Unused, Some(error)),
        UnreadCause::Delayed => (UnreadAccountCause::Delayed, None),
    };
    UnreadAccountView {
        name: account.name.clone(),
        provider: account.provider.to_owned(),
        cause,
        error,
    }
}

fn decision(context: &Context, open: &OpenDecision) -> RestoreDecision {
    let ticket = |it: &TicketChoice| RestoreTicket {
        index: it.place,
        name: it.name.clone(),
        price: price(it.price, &open.currency),
    };
    RestoreDecision {
        order_id: text::id(open.order.0),
        event: event(context, open.event),
        amount: price(open.amount, &open.currency),
        question: match &open.question {
            Question::WhichTickets { paid, tickets } => RestoreQuestion::WhichTickets {
                paid: price(*paid, &open.currency),
                tickets: tickets.iter().map(ticket).collect(),
            },
            Question::PaidOtherwise => RestoreQuestion::PaidOtherwise,
        },
    }
}

fn event(context: &Context, id: EventId) -> RestoredEvent {
    let event = context.any_event(id);
    let event = event.as_ref();
    RestoredEvent {
        event_id: text::id(id.0),
        name: event.map_or("", AnyEvent::name).to_owned(),
        starts_at: event.and_then(AnyEvent::starts_at).map(text::time),
        time_zone: event.and_then(|it| known(it.time_zone())),
    }
}

fn price(amount: Money, currency: &str) -> Price {
    Price {
        amount: amount.0,
        currency: currency.to_owned(),
    }
}
