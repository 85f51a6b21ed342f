//! Lookup of the holds of an order, in the local replicas.

use api_types::debts::HoldReason;
use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_catalogue;
use ledger::payments::SuspensionCause;
use ledger::{OrderId, version};
use people::HouseId;

use super::hold::{Hold, closes};
use super::outflow::{Exit, has_unknown_return};
use super::payout_files::unchecked_since;
use super::sources::Payments;
use crate::orders::overdrawn::overdrawn_order;

/// The holds that close one of `exits`. Those that a clerk can override come last.
pub(super) async fn holds(context: &Context, id: OrderId, exits: &[Exit]) -> Result<Vec<Hold>, Problem> {
    if exits.is_empty() {
        return Ok(Vec::new());
    }
    let is_wanted = |reason| exits.iter().any(|exit| closes(reason, *exit));
    let payments = Payments::of(context, id).await?;
    let mut holds = in_cluster(context, &payments)?;
    let mut add = |reason, order| {
        let hold = Hold { reason, order };
        if !holds.contains(&hold) {
            holds.push(hold);
        }
    };
    for payment in payments.all() {
        for cause in &payment.suspensions {
            match cause {
                SuspensionCause::Restore => add(HoldReason::RestoreDecision, payment.order),
                _ => add(HoldReason::Suspension, payment.order),
            }
        }
    }
    if let Some(payment) = payments.all().find(|it| it.has_crossed_call) {
        add(HoldReason::CrossedRefund, payment.order);
    }
    let own = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        let is_unsettled = ledger.open_claims(order).is_positive() && ledger.excess_refunds(id).is_positive();
        Some((order.event, ledger.has_unknown_refund(id), is_unsettled))
    })?;
    if let Some((event, is_unknown, is_unsettled)) = own {
        if is_wanted(HoldReason::PayoutFiles)
            && unchecked_since(context, HouseId(context.event(event)?.organizer))?.is_some()
        {
            add(HoldReason::PayoutFiles, id);
        }
        if is_unknown {
            add(HoldReason::UnknownRefund, id);
        }
        if is_unsettled {
            add(HoldReason::UnsettledRefund, id);
        }
    }
    // This also applies to a closed order, which `own` lacks.
    if is_wanted(HoldReason::UnknownRefund) && context.read(id.home(), |ledger, _| has_unknown_return(ledger, id))? {
        add(HoldReason::UnknownRefund, id);
    }
    // The provider does not say which tickets a dispute is about, so a holder is refused even if other tickets bear it.
    let is_holder = exits.contains(&Exit::HolderClaim);
    let disputed = payments.origins.iter().find(|it| is_holder && it.is_disputed);
    if let Some(payment) = payments.all().find(|it| it.may_lack_money).or(disputed) {
        add(HoldReason::Dispute, payment.order);
    }
    if is_wanted(HoldReason::Overdrawn)
        && let Some(order) = overdrawn_order(context, id).await?
    {
        add(HoldReason::Overdrawn, order);
    }
    holds.retain(|hold| hold.closes_any(exits));
    Ok(holds)
}

/// The holds that follow from the state of the cluster. Reading the provider cannot end them.
pub(super) fn in_cluster(context: &Context, payments: &Payments) -> Result<Vec<Hold>, Problem> {
    let (live, order) = (context.live(), payments.own.order);
    let mut is_old = false;
    for payment in payments.all().filter(|it| it.account.is_some()) {
        is_old |= live.read(payment.order.home(), |it, _| it.version())? < version::REFUND_FACTS;
    }
    let can_read = |name: &str| {
        let account = context.accounts.get(name);
        account.is_some_and(|it| it.gateway.terms().can_look_up)
    };
    let accounts = payments.all().filter_map(|it| it.account.as_deref());
    let unread = Vec::from_iter(accounts.filter(|name| !can_read(name)));
    let reasons = read_catalogue(&*live.backend, |catalogue| {
        // A repaired shard lacks payouts and reversals until it has been compared with the bank records.
        let repairs = catalogue.repairs();
        let mut shards = payments.all().map(|it| it.order.home());
        let is_repairing = repairs.is_running && shards.any(|it| repairs.generations.contains_key(&it));
        let lacks_report = unread.iter().any(|it| !catalogue.is_account_reconciled(it));
        [
            (HoldReason::ShopClosed, catalogue.is_closed()),
            (HoldReason::Repair, is_repairing),
            (HoldReason::Upgrade, is_old),
            (HoldReason::SettlementReport, lacks_report),
        ]
    });
    let present = reasons.into_iter().filter(|(_, is_present)| *is_present);
    Ok(present.map(|(reason, _)| Hold { reason, order }).collect())
}
