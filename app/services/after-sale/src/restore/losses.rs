//! The list of what a restore has lost, as far as the payment providers show it.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::restores::{RECOVER_ACTION, REPAIR_ACTION, RESTORE_ACTION, SKIP_ACTION};
use ledger::payments::{DisputeStatus, PaymentRef, RefundStatus};
use ledger::{EventId, Ledger, Money, OrderId, Timestamp};
use payments::Account;
use sha2::{Digest, Sha256};

use super::decisions::{OpenDecision, open_decisions};
use super::{PAYMENT_AGE_MS_MAX, Returned, accounts, cut_of, is_closed, list_payments, paused_sales, ticket_names};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Losses {
    /// The time of the restored state.
    pub backup_at: Timestamp,
    /// When this node's data directory was restored; `None` if that is not known.
    pub restored_at: Option<Timestamp>,
    /// When the old shop began its last payment; `None` if it began none after the backup.
    pub last_payment_at: Option<Timestamp>,
    /// The names of the providers whose lists were read, such as `stripe`.
    pub providers: Vec<&'static str>,
    /// Oldest first. An open shop lists only the lost payments that are not being returned yet.
    pub items: Vec<Loss>,
    pub decisions: Vec<OpenDecision>,
    /// The events whose sale is paused, because they were cancelled after the backup.
    pub cancelled_events: Vec<EventId>,
    pub unread_accounts: Vec<UnreadAccount>,
    /// Whether the refunds of a readable account are still being recorded, so that `items` and `decisions` can grow.
    pub is_reading: bool,
}

/// A movement of money at a provider that the backup lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// When a payment was begun, or when a refund or chargeback was recorded; the time of the backup until then.
    pub at: Timestamp,
    pub order: OrderId,
    pub reference: PaymentRef,
    pub amount: Money,
    /// ISO 4217.
    pub currency: String,
    pub kind: LossKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossKind {
    /// A payment that was in progress at the backup. Its order continues, and the buyer gets the tickets.
    ContinuedPayment,
    /// The order is lost, so the payment is refunded or cancelled when the shop resumes. `email` is the address that is
    /// told.
    LostPayment {
        email: Option<String>,
    },
    /// A refund. These tickets, named as on the order's page, have become void with it.
    Refund {
        tickets: Vec<String>,
    },
    FailedRefund,
    Chargeback,
}

/// An account whose payments are missing from the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadAccount {
    pub name: String,
    /// The name of its provider, such as `stripe`.
    pub provider: &'static str,
    pub cause: UnreadCause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnreadCause {
    /// The provider does not answer, for this reason. Resuming needs
    /// [`Resume::accepts_unread`](super::Resume::accepts_unread).
    Unreachable(String),
    /// The provider does not answer, for this reason, but no house had used the account at the time of the backup, or
    /// an operator has skipped the reconciliation.
    Unused(String),
    /// The account's list consists of settlement reports, which come days later. Those that have arrived are in the
    /// list.
    Delayed,
}

impl Losses {
    /// Whether the order of this item waits for one of [`Self::decisions`].
    pub fn needs_decision(&self, item: &Loss) -> bool {
        let is_refund = matches!(item.kind, LossKind::Refund { .. } | LossKind::FailedRefund);
        is_refund && self.decisions.iter().any(|it| it.order == item.order)
    }

    /// The payments that resuming returns.
    pub fn lost_payments(&self) -> impl Iterator<Item = &Loss> {
        let items = self.items.iter();
        items.filter(|it| matches!(it.kind, LossKind::LostPayment { .. }))
    }

    /// Whether the provider of an account that was in use does not answer.
    pub fn has_unreachable_account(&self) -> bool {
        let mut accounts = self.unread_accounts.iter();
        accounts.any(|it| matches!(it.cause, UnreadCause::Unreachable(_)))
    }

    /// A number that changes with [`Self::lost_payments`], for [`Resume::seen`](super::Resume::seen).
    pub fn fingerprint(&self) -> u64 {
        let mut lost: Vec<_> = self.lost_payments().map(|it| (it.order, it.amount)).collect();
        lost.sort_unstable();
        let mut hash = Sha256::new();
        for (order, amount) in lost {
            hash.update(order.0.to_be_bytes());
            hash.update(amount.0.to_be_bytes());
        }
        let hash = hash.finalize();
        u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
    }
}

/// Reads the providers' lists, and changes nothing.
///
/// # Errors
/// A group has not answered.
pub async fn losses(context: &Context) -> Result<Losses, Problem> {
    Ok(Box::pin(survey(context, &BTreeMap::new())).await?.losses)
}

pub(super) struct Survey {
    pub(super) losses: Losses,
    /// The payments of [`Losses::lost_payments`].
    pub(super) lost: Vec<Returned>,
}

/// As [`losses()`]. `read` has the results of the accounts that the caller has just read, by name.
pub(super) async fn survey(context: &Context, read: &BTreeMap<String, Result<(), Problem>>) -> Result<Survey, Problem> {
    super::check_accounts_exist(context).await?;
    let cuts = context.router()?.shards().map(|it| cut_of(context, it));
    let mut losses = Losses {
        backup_at: cuts.max().unwrap_or_default(),
        restored_at: context.config.old_shop.as_ref().and_then(|it| it.restored_at()),
        ..Losses::default()
    };
    let mut listed = Vec::new();
    for account in Vec::from_iter(context.accounts.iter()) {
        let list = losses.list_account(context, account, read.get(&account.name));
        listed.extend(Box::pin(list).await);
    }
    super::catch_up(context).await?;
    let (mut lost, mut seen, is_closed) = (Vec::new(), BTreeSet::new(), is_closed(context));
    let recent = earliest_lost_payment(context);
    // Two names of one account list each payment twice.
    listed.retain(|it| seen.insert(it.identity()));
    for returned in listed {
        let archive = context.for_order(returned.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        let (at, is_current) = (returned.payment.created_at, returned.payment.settlement.is_none());
        let is_lost = returned.is_recent(recent) && returned.is_lost(located)?;
        // A closed shop begins no payment itself.
        if is_current && (is_lost || is_closed && at > losses.backup_at) {
            losses.last_payment_at = losses.last_payment_at.max(Some(at));
        }
        if is_lost {
            let email = returned.lost_buyer(located)?.map(|it| it.profile.email);
            let kind = LossKind::LostPayment { email };
            losses.items.push(returned.loss(at, returned.amount_kept(), kind));
            lost.push(returned);
        } else if is_closed && is_current {
            losses.items.extend(returned.differences(located)?);
        }
    }
    if is_closed {
        losses
            .items
            .extend(super::scan_shards(context, recorded_since_cut).await?);
        losses
            .cancelled_events
            .extend(paused_sales::cancelled_events(context).await?);
    }
    losses.items.sort_by_key(|it| it.at);
    losses.decisions = open_decisions(context)?;
    Ok(Survey { losses, lost })
}

impl Losses {
    /// The payments of an account that can belong into the list. An account that seems unused is read too, because
    /// houses may have used it only in the lost time.
    async fn list_account(
        &mut self,
        context: &Context,
        account: &Account,
        read: Option<&Result<(), Problem>>,
    ) -> Vec<Returned> {
        let is_among = |accounts: Vec<&Account>| accounts.iter().any(|it| it.name == account.name);
        let is_unreconciled = is_among(accounts::unreconciled(context)) && read.is_none();
        let (is_current, provider) = (accounts::is_current(account), account.gateway.name());
        let recent = earliest_lost_payment(context);
        // The refunds of older payments are listed from the ledgers, once they are there.
        let is_reading = is_unreconciled && is_current;
        let since = if is_reading { Timestamp(0) } else { recent };
        let is_wanted = |it: &Returned, _: &Ledger| it.is_recent(recent) || it.has_returned();
        let listed = match read {
            Some(Err(problem)) => Err(problem.detail().to_owned()),
            Some(Ok(())) | None => {
                let listed = list_payments(context, account, since, is_wanted).await;
                listed.map_err(|problem| problem.detail().to_owned())
            }
        };
        let cause = match &listed {
            Ok(_) if is_current || !is_unreconciled => None,
            Err(why) if is_current && is_among(accounts::used(context)) && !is_skipped(context) => {
                Some(UnreadCause::Unreachable(why.clone()))
            }
            Err(why) if is_current => Some(UnreadCause::Unused(why.clone())),
            Ok(_) | Err(_) => Some(UnreadCause::Delayed),
        };
        match cause {
            Some(cause) => self.unread_accounts.push(UnreadAccount {
                name: account.name.clone(),
                provider,
                cause,
            }),
            None if self.providers.contains(&provider) => {}
            None => self.providers.push(provider),
        }
        self.is_reading |= is_reading && listed.is_ok();
        listed.map(|(payments, _)| payments).unwrap_or_default()
    }
}

/// Whether an operator has skipped the reconciliation since entries were last lost.
fn is_skipped(context: &Context) -> bool {
    read_catalogue(&*context.backend, |catalogue| {
        let mut records = catalogue.audit_log().records().rev();
        let newest = records.find_map(|record| match record.entry.action.as_str() {
            SKIP_ACTION => Some(true),
            RESTORE_ACTION | RECOVER_ACTION | REPAIR_ACTION => Some(false),
            _ => None,
        });
        newest == Some(true)
    })
}

/// The time from which lost entries can have begun or continued a payment.
fn earliest_lost_payment(context: &Context) -> Timestamp {
    let restores = context.backend.restores().into_iter();
    let cut_s = restores.flat_map(|it| it.cuts_s).min().unwrap_or(u32::MAX);
    Timestamp((u64::from(cut_s) * 1_000).saturating_sub(PAYMENT_AGE_MS_MAX))
}

impl Returned {
    /// The times in a settlement report have the account's time zone, so its payments are not judged by them.
    fn is_recent(&self, since: Timestamp) -> bool {
        self.payment.created_at >= since || self.payment.settlement.is_some()
    }

    fn loss(&self, at: Timestamp, amount: Money, kind: LossKind) -> Loss {
        Loss {
            at,
            order: self.order,
            reference: self.payment.reference.clone(),
            amount,
            currency: self.payment.currency.clone(),
            kind,
        }
    }

    /// The items of a payment whose order the backup has, except those of [`recorded_since_cut`].
    fn differences(&self, context: &Context) -> Result<Vec<Loss>, Problem> {
        let (payment, cut) = (&self.payment, cut_of(context, self.order.home()));
        context.read(self.order.home(), |ledger, _| {
            let is_early = self.is_early(ledger) && self.amount_kept().is_positive();
            let is_sale = ledger.was_paid_with(self.order, &payment.reference);
            let is_sold_since = is_sale
                && ledger.reported_refunds(self.order).is_zero()
                && ledger
                    .attempt(self.order, self.attempt.number)
                    .is_some_and(|it| it.since > cut);
            let mut items = Vec::new();
            if is_early || is_sold_since && payment.disputes.is_empty() {
                let kind = LossKind::ContinuedPayment;
                items.push(self.loss(payment.created_at, payment.amount, kind));
            }
            let recorded = ledger.reported_refunds(self.order);
            let refund = LossKind::Refund { tickets: Vec::new() };
            let is_disputed = self.has_new_dispute(ledger);
            let unrecorded = [
                (payment.refunded.saturating_sub(recorded), refund),
                (recorded.saturating_sub(payment.refunded), LossKind::FailedRefund),
                (
                    if is_disputed { payment.disputed } else { Money::ZERO },
                    LossKind::Chargeback,
                ),
            ];
            let unrecorded = unrecorded
                .into_iter()
                .filter(|(amount, _)| is_sale && amount.is_positive());
            items.extend(unrecorded.map(|(amount, kind)| self.loss(cut, amount, kind)));
            items
        })
    }
}

/// The refunds and chargebacks that a closed shop has recorded.
fn recorded_since_cut(context: &Context, ledger: &Ledger) -> Vec<Loss> {
    let (cut, mut items) = (cut_of(context, ledger.shard()), Vec::new());
    for order in ledger.orders() {
        let Some(payment) = ledger.attempt(order.id, order.attempts) else {
            continue;
        };
        let loss = |at, amount, kind| Loss {
            at,
            order: order.id,
            reference: payment.reference.clone(),
            amount,
            currency: String::from_utf8_lossy(&payment.currency).into_owned(),
            kind,
        };
        // A refund is not bound to the claim that the ledger has made again for it. Equal amounts pair them, for this
        // list only.
        let parts = (0..=u8::MAX).filter_map(|number| ledger.attempt(order.id, number));
        let mut recovered = None;
        for refund in ledger.refunds_of(order.id).iter().filter(|it| it.at > cut) {
            let claim = match refund.claim {
                Some(claim) => ledger.attempt(order.id, claim.attempt),
                None => {
                    let new = || Vec::from_iter(parts.clone().filter(|it| it.since > cut));
                    let recovered = recovered.get_or_insert_with(new);
                    let at = recovered.iter().position(|it| {
                        let claim = it.rare.refund().map(|it| it.claim);
                        it.amount == refund.amount && claim.is_some_and(|it| !it.places.is_empty())
                    });
                    at.map(|at| recovered.remove(at))
                }
            };
            let places = claim.and_then(|it| it.rare.refund()).map(|it| it.claim.places);
            let names = (0..).zip(ticket_names::by_place(context, order));
            let named = names.filter(|(place, _)| places.is_some_and(|it| it.contains(*place)));
            let kind = match refund.status {
                RefundStatus::Failed => LossKind::FailedRefund,
                _ => LossKind::Refund {
                    tickets: named.map(|(_, name)| name).collect(),
                },
            };
            items.push(loss(refund.at, refund.amount, kind));
        }
        let disputes = ledger.disputes_of(order.id).iter();
        let taken = disputes.filter(|it| it.at > cut && it.status != DisputeStatus::Won);
        items.extend(taken.map(|it| loss(it.at, it.amount, LossKind::Chargeback)));
    }
    items
}
