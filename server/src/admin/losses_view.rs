//! What a restore has lost, as `usher backup reconcile` prints it.

use std::collections::BTreeMap;

use after_sale::restore::{Loss, LossKind, Losses, OpenDecision, Question, UnreadCause};
use catalogue::text;
use serde::{Deserialize, Serialize};

/// Response of `POST /admin/reconcile`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LossesView {
    /// The payments of lost orders.
    pub payments: Vec<LossView>,
    /// Payments that continue, refunds and chargebacks.
    pub others: Vec<LossView>,
    /// The held orders, each with its question.
    pub decisions: Vec<(String, String)>,
    pub cancelled_events: Vec<String>,
    /// The reason for each account whose payments are missing.
    pub unread_accounts: BTreeMap<String, String>,
    /// `false` if the provider of an account that was in use does not answer.
    pub is_complete: bool,
    /// Whether refunds and chargebacks still have to be recorded.
    pub is_reading: bool,
    /// Whether the shop is closed until a request with `apply`.
    pub are_held: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LossView {
    pub order: String,
    pub reference: String,
    /// In minor units. For a lost payment, it is what is left of it.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// What has happened, for people.
    pub what: String,
    /// The address at which the buyer of a lost order is told.
    pub email: Option<String>,
}

impl LossesView {
    pub fn new(losses: &Losses, is_closed: bool) -> Self {
        let items = losses.items.iter();
        let (lost, others): (Vec<_>, Vec<_>) = items.partition(|it| matches!(it.kind, LossKind::LostPayment { .. }));
        let unread = losses.unread_accounts.iter();
        Self {
            payments: lost.into_iter().map(LossView::new).collect(),
            others: others.into_iter().map(LossView::new).collect(),
            decisions: losses.decisions.iter().map(question).collect(),
            cancelled_events: losses.cancelled_events.iter().map(|it| text::id(it.0)).collect(),
            unread_accounts: unread.map(|it| (it.name.clone(), reason(&it.cause))).collect(),
            is_complete: !losses.has_unreachable_account(),
            is_reading: losses.is_reading,
            are_held: is_closed,
        }
    }
}

impl LossView {
    fn new(loss: &Loss) -> Self {
        let what = match &loss.kind {
            LossKind::ContinuedPayment => "in progress at the backup; the buyer gets the tickets",
            LossKind::LostPayment { .. } => "the order is lost; the money goes back",
            LossKind::Refund { tickets } if tickets.is_empty() => "refunded after the backup",
            LossKind::Refund { tickets } => &format!("refunded after the backup; void: {}", tickets.join(", ")),
            LossKind::FailedRefund => "a refund has failed after the backup",
            LossKind::Chargeback => "charged back after the backup",
        };
        Self {
            order: text::id(loss.order.0),
            reference: loss.reference.to_string(),
            amount: loss.amount.0,
            currency: loss.currency.clone(),
            what: what.to_owned(),
            email: match &loss.kind {
                LossKind::LostPayment { email } => email.clone(),
                _ => None,
            },
        }
    }
}

fn question(decision: &OpenDecision) -> (String, String) {
    let question = match decision.question {
        Question::WhichTickets { .. } => "which ticket was refunded?",
        Question::PaidOtherwise => "has the buyer got the refund in another way?",
    };
    (text::id(decision.order.0), question.to_owned())
}

fn reason(cause: &UnreadCause) -> String {
    match cause {
        UnreadCause::Unreachable(why) => why.clone(),
        UnreadCause::Unused(why) => format!(
            "{why}. It was skipped, or no house had used it at the time of the backup. Reconcile again with --admin when it answers"
        ),
        UnreadCause::Delayed => "its settlement reports come later, and its refunds wait until then".to_owned(),
    }
}
