//! Returns money that the old cluster reserved or captured after the backup's cut.
//!
//! A restored cluster knows every payment up to the cut, and continues those that were in progress under
//! their original keys, after looking each of them up. It does not know payments that began after the cut:
//! the provider holds or has captured the money, but no order has it. This module finds them in the
//! provider's list and cancels or refunds them (P4: a charged order has its seats, or is refunded).
//!
//! A payment that postings account for is never returned here, under whichever account name it is listed.
//! It is compared with them, and the new cluster posts later refunds and
//! chargebacks when it starts (`services::restore`). The postings of archived orders are read from their files.
//!
//! The comparison uses a restored data directory whose node was never started, because a running cluster has
//! new payments that the backup does not know either. The calls use the same idempotency keys as the cluster
//! itself, so repeating them changes nothing. A buyer who later pays for such an order is told that the
//! earlier attempt was undone, and pays with a new attempt.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use base::config::ApiConfig;
use base::people::profile::Profile;
use ledger::journal::{Account, Totals};
use ledger::orders::Order;
use ledger::payments::PaymentStep;
use ledger::payments::{AttemptKey, AttemptState, PaymentRef, ReturnedSum};
use ledger::{BuyerId, Ledger, Money, OrderId, ShardId, Timestamp, version};
use payments::{
    AttemptName, Dispute, GatewayAnswer, ListedPayment, PaymentCall, PaymentGateway, ProviderState,
    attempt_of_key, payment_key,
};
use people::secrets::{PeopleSecrets, Purpose};
use raft_node::backup::SurvivingData;
use raft_node::platform::Platform;
use raft_node::replay::{self, ReplayError};
use raft_node::{Machine, node_id};
use server::config::Config;
use server::ledgers::Ledgers;
use server::machines::{LedgerMachine, Replicas, SystemMachine};
use server::{origin_cluster, payment_accounts};
use tokio::net::TcpStream;

use super::BackupError;
use super::files::{Files, archive_key};

/// How long to wait for a connection to a node of the new cluster, which must not run yet.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);

const RETURNED: &str = "the order is paid, but the money was returned after the cut. Refund the order as well, or charge the buyer again";

/// What has to be done, or was done, about a payment that the provider and the restored state disagree about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Resolution {
    /// The restored state has no paid order for it: this call returns the money.
    Undo(PaymentStep),
    /// The money was returned.
    Undone,
    /// The provider has returned money after the cut, and the new cluster posts that when it starts.
    Post,
    /// The order's shard was restored from a copy that lags. Its repair completes the order, or returns the money.
    Repair,
    /// A person has to decide, for this reason.
    Review(String),
}

impl fmt::Display for Resolution {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Undo(PaymentStep::Refund) => {
                f.write_str("captured after the cut; to be refunded")
            }
            Self::Undo(_) => f.write_str("reserved after the cut; to be cancelled"),
            Self::Undone => f.write_str("the money was returned"),
            Self::Post => f.write_str(
                "refunded or charged back after the cut; the cluster posts it when it starts",
            ),
            Self::Repair => f.write_str("in a lost shard; left to `usher cluster repair-shard`"),
            Self::Review(reason) => write!(f, "REVIEW: {reason}"),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Reconciliation {
    /// Payments with keys of this cluster's origin cluster.
    pub own: usize,
    /// Payments with other keys, which are ignored.
    pub foreign: usize,
    /// Own payments on which the provider and the restored state agree.
    pub consistent: usize,
    /// All other own payments.
    pub mismatches: Vec<(ListedPayment, Resolution)>,
    /// Orders that were paid after the cut, and whose money the provider had at the start of the comparison.
    pub lost: Vec<LostOrder>,
    /// Accounts that were left out. The cluster reconciles them when their settlement reports have arrived.
    pub delayed_accounts: Vec<String>,
    /// Accounts that cannot be read now, and that no house had used at the cut; each with the reason.
    pub unread_accounts: Vec<(String, String)>,
}

/// An order whose tickets the restored state does not have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostOrder {
    pub order: String,
    /// The provider's payment id.
    pub reference: PaymentRef,
    /// Known only if the order was reserved before the cut.
    pub email: Option<String>,
}

impl Reconciliation {
    pub fn count(&self, matches: impl Fn(&Resolution) -> bool) -> usize {
        let mismatches = self.mismatches.iter();
        mismatches
            .filter(|(_, resolution)| matches(resolution))
            .count()
    }
}

/// Compares the provider's state of a payment without postings with the restored state's `attempt`. `None`: they agree, or the
/// cluster itself will resolve it.
fn compare(attempt: Option<AttemptState>, provider: ProviderState) -> Option<Resolution> {
    use AttemptState as State;
    use ProviderState::{
        Authorized, AwaitingBuyer, Cancelled, Captured, Declined, Processing, Refunded,
    };
    let review = |reason: &str| Some(Resolution::Review(reason.to_owned()));
    // In progress at the cut: the cluster repeats the call with the same key.
    if let Some(
        State::Authorizing
        | State::AwaitingBuyer
        | State::Resuming
        | State::Cancelling
        | State::Capturing
        | State::Refunding
        | State::RefundAccepted
        | State::RefundSuspended
        | State::RefundFailed,
    ) = attempt
    {
        return None;
    }
    match (provider, attempt) {
        (Captured, Some(State::Captured)) => None,
        (Authorized, Some(State::Captured)) => {
            review("the order is paid, but the provider has only reserved the money")
        }
        (Authorized | AwaitingBuyer | Processing, _) => Some(Resolution::Undo(PaymentStep::Cancel)),
        (Captured, Some(State::ReturnedOtherwise | State::Owed)) => None,
        (Captured, _) => Some(Resolution::Undo(PaymentStep::Refund)),
        (Cancelled | Refunded | Declined, Some(State::Captured)) => review(RETURNED),
        (Cancelled | Refunded | Declined, _) => None,
    }
}

/// Compares a payment with the restored ledger. `None`: they agree, or the cluster itself will resolve it.
fn judge(
    ledger: &Ledger,
    id: OrderId,
    name: AttemptName,
    payment: &ListedPayment,
) -> Option<Resolution> {
    let known = ledger.attempt(id, name.number);
    // An order id may have been used again.
    let known = known.filter(|known| known.opened_s.seconds() == name.opened_s);
    // After an earlier restore, the same attempt may have begun again at another account.
    let known = known.filter(|it| it.provider_account() == payment.reference.account());
    // An account can have been renamed, or have two names. Two providers can also use the same id, so an equal reference comes first.
    let equal = known.filter(|it| it.reference == payment.reference);
    let known = equal
        .or(ledger.attempt_with_payment(id, &payment.reference))
        .or(known);
    if let Some(order) = ledger.order(id).filter(|it| it.was_paid())
        && known.is_some_and(|it| it.captured && it.number == order.attempts)
    {
        return compare_postings(ledger, order, payment);
    }
    match compare(known.map(|known| known.state), payment.state) {
        Some(Resolution::Undo(PaymentStep::Refund)) if payment.captured <= payment.disputed => None,
        Some(Resolution::Undo(PaymentStep::Refund)) if payment.disputed.is_positive() => Some(Resolution::Review(
            "captured after the cut, and a part was charged back. Refund the rest at the provider".to_owned(),
        )),
        resolution => resolution,
    }
}

/// Compares the payment of a paid order with the balance of the account `provider`.
fn compare_postings(ledger: &Ledger, order: &Order, payment: &ListedPayment) -> Option<Resolution> {
    let review = |reason: &str| Some(Resolution::Review(reason.to_owned()));
    let totals = Totals::of(&*ledger.postings(order));
    let (posted, money) = (totals.balance(Account::Provider), totals.money());
    let kept = payment.captured.signed() - payment.disputed.signed();
    let key = AttemptKey {
        order: order.id,
        attempt: order.attempts,
    };
    let returned = ledger.judge_returned(key, payment.refunded, &[]);
    let is_known = |dispute: &Dispute| {
        let known = ledger.dispute(order.id, &dispute.id);
        match ledger.version() >= version::PROVIDER_AMOUNTS {
            true => known.is_some_and(|it| dispute.is_recorded_as(it)),
            false => known.is_some_and(|it| it.status == dispute.status),
        }
    };
    let is_posted = match payment.disputes.iter().all(is_known) {
        true => {
            returned == Some(ReturnedSum::Rest)
                && ledger.version() >= version::FOREIGN_REFUNDS_COUNTED
        }
        false => ledger.version() >= version::JOURNAL,
    };
    match returned {
        // Refunds that were pending at the cut may have been made since.
        _ if (posted - money.pending.signed()..=posted).contains(&kept) => None,
        _ if payment.state == ProviderState::Authorized => {
            review("the order is paid, but the provider has only reserved the money")
        }
        Some(ReturnedSum::Part(_)) if ledger.granted_to(order).is_some() => review(
            "a part of the payment was refunded after the cut, and the order has granted credit. If that refund has paid out credit \
             which the buyer has again, withdraw the credit; do not pay it out a second time",
        ),
        Some(ReturnedSum::Part(_)) if ledger.version() >= version::FOREIGN_REFUNDS_COUNTED => {
            review(
                "a part of the payment was refunded after the cut, and all tickets are valid again. Refund the same tickets again; their \
             money is not returned twice",
            )
        }
        _ if is_posted => Some(Resolution::Post),
        Some(ReturnedSum::Rest) => review(RETURNED),
        _ => review(&format!(
            "the provider keeps {kept}, and the order's postings are worth {posted}. Check the payment before any refund"
        )),
    }
}

/// A payment with a key of this cluster, and the result of [`judge`].
struct OwnPayment {
    order: OrderId,
    attempt: AttemptName,
    payment: ListedPayment,
    resolution: Option<Resolution>,
}

/// Judges the payments of archived orders again, by their files. One file is in memory at a time.
///
/// # Errors
/// A file is missing or damaged. Its payments would look like money without an order.
fn judge_archived(
    config: &Config,
    replicas: &Replicas,
    payments: &mut [OwnPayment],
) -> Result<(), BackupError> {
    let events: Vec<_> = replicas
        .catalogue
        .read(|catalogue, _, _| catalogue.archive().events().cloned().collect());
    let mut not_live: BTreeMap<OrderId, Vec<&mut OwnPayment>> = BTreeMap::new();
    for own in payments {
        let home = replicas.ledgers.get(own.order.home());
        if !home.is_some_and(|home| home.read(|ledger, _, _| ledger.order(own.order).is_some())) {
            not_live.entry(own.order).or_default().push(own);
        }
    }
    let keys = events.iter().map(|archived| archive_key(archived));
    let files = Files::in_data_dirs(std::slice::from_ref(&config.data_dir), keys)?;
    for archived in &events {
        for slice in files.read_archive(archived)?.slices {
            for order in slice.orders_of(archived.event) {
                for own in not_live.remove(&order.id).unwrap_or_default() {
                    own.resolution = judge(&slice, order.id, own.attempt, &own.payment);
                }
            }
        }
    }
    Ok(())
}

/// Keeps one entry of a payment that two names of one account list: the one that the restored state explains best.
fn without_duplicates(payments: Vec<OwnPayment>) -> Vec<OwnPayment> {
    let distance = |own: &OwnPayment| match own.resolution {
        None => 0,
        Some(Resolution::Post) => 1,
        Some(Resolution::Review(_)) => 2,
        Some(_) => 3,
    };
    let (mut kept, mut positions) = (Vec::new(), BTreeMap::new());
    for own in payments {
        let identity = (
            own.order,
            own.payment.reference.id().to_owned(),
            own.payment.created_at,
        );
        let position = *positions.entry(identity).or_insert(kept.len());
        if position == kept.len() {
            kept.push(own);
        } else if distance(&own) < distance(&kept[position]) {
            kept[position] = own;
        }
    }
    kept
}

/// The buyer of an order that was reserved before the cut.
fn buyer_of(ledger: &Ledger, order: OrderId) -> Option<BuyerId> {
    let open = ledger.order(order).map(|open| open.buyer);
    open.or_else(|| Some(ledger.closed_order(order)?.buyer))
}

/// The email address that a clerk has entered for an order, or else the buyer's own.
fn email_of(replicas: &Replicas, secrets: &PeopleSecrets, order: OrderId) -> Option<String> {
    let home = replicas.ledgers.get(order.home())?;
    let buyer = home.read(|ledger, _, _| buyer_of(ledger, order))?;
    let sealed = replicas.people.read(|people, _, _| {
        let entered = people.customer(buyer, order).filter(|it| !it.is_empty());
        let own = people.person(buyer).map(|person| person.sealed_profile());
        entered.cloned().or(own)
    })?;
    let profile: Profile =
        serde_json::from_slice(&secrets.open(Purpose::Profile, &sealed)?).ok()?;
    Some(profile.email).filter(|email| !email.is_empty())
}

/// Compares all payments of the provider with the restored data directory that `config` names. With `apply`
/// it also returns the money where the resolution is [`Resolution::Undo`], and allows the cluster to return lost payments itself.
pub async fn reconcile(config: &Config, apply: bool) -> Result<Reconciliation, BackupError> {
    check_not_running(config).await?;
    let (replicas, lagging_shards) = load(config).await?;
    let recorded = replicas
        .catalogue
        .read(|it, _, _| it.payment_accounts().clone());
    let accounts = payment_accounts::open_offline(config, recorded.clone()).await;
    let accounts = accounts.map_err(|error| BackupError::Invalid(error.to_string()))?;
    for shard in replicas.ledgers.values() {
        let checked = shard.read(|ledger, _, _| accounts.check_none_is_missing(ledger));
        checked.map_err(BackupError::Invalid)?;
    }
    let (mut listed, mut result) = (Vec::new(), Reconciliation::default());
    for account in accounts.iter() {
        let (name, gateway) = (&account.name, &*account.gateway);
        let is_used = accounts.may_have_been_used(name, &recorded);
        if gateway.terms().list_delay.is_some() {
            match is_used {
                true => result.delayed_accounts.push(name.clone()),
                false => result
                    .unread_accounts
                    .push((name.clone(), "its settlement reports come later".to_owned())),
            }
            continue;
        }
        match list_all(gateway, Timestamp(0)).await {
            Ok(payments) => listed.extend(payments),
            Err(why) if !is_used => result.unread_accounts.push((name.clone(), why)),
            Err(why) => {
                return Err(BackupError::Cluster(format!(
                    "the provider (account {name}): {why}"
                )));
            }
        }
    }
    let origin = config.origin_cluster_id().to_string();
    let secrets = people_secrets(config)?;
    let mut own_payments = Vec::new();
    for payment in listed {
        let order = catalogue::text::parse_order(&payment.order);
        let own = order.and_then(|order| {
            let attempt = attempt_of_key(&origin, order, &payment.key)?;
            Some((order, attempt, replicas.ledgers.get(order.home())?))
        });
        let Some((order, attempt, home)) = own else {
            result.foreign += 1;
            continue;
        };
        let resolution = home.read(|ledger, _, _| judge(ledger, order, attempt, &payment));
        own_payments.push(OwnPayment {
            order,
            attempt,
            payment,
            resolution,
        });
    }
    judge_archived(config, &replicas, &mut own_payments)?;
    let own_payments = without_duplicates(own_payments);
    result.own = own_payments.len();
    for OwnPayment {
        order,
        attempt,
        payment,
        resolution,
    } in own_payments
    {
        if matches!(resolution, Some(Resolution::Undo(_))) && lagging_shards.contains(&order.home())
        {
            result.mismatches.push((payment, Resolution::Repair));
            continue;
        }
        if resolution == Some(Resolution::Undo(PaymentStep::Refund)) {
            result.lost.push(LostOrder {
                order: payment.order.clone(),
                reference: payment.reference.clone(),
                email: email_of(&replicas, &secrets, order),
            });
        }
        let resolution = match resolution {
            None => {
                result.consistent += 1;
                continue;
            }
            Some(Resolution::Undo(step)) if apply => {
                let key = payment_key(&origin, order, step, attempt);
                let gateway = accounts.gateway_of(&payment.reference);
                undo(gateway.map_err(BackupError::Invalid)?, step, key, &payment).await
            }
            Some(resolution) => resolution,
        };
        result.mismatches.push((payment, resolution));
    }
    if apply {
        super::data_dir::mark_reconciled(&config.data_dir, config.cluster_id)?;
    }
    Ok(result)
}

/// All payments of the provider's list from `since` on.
///
/// # Errors
/// Why the provider did not answer.
pub async fn list_all(
    gateway: &dyn PaymentGateway,
    since: Timestamp,
) -> Result<Vec<ListedPayment>, String> {
    let mut payments = Vec::new();
    let mut after = None;
    loop {
        let page = gateway.list(since, after.as_deref()).await?;
        payments.extend(page.payments);
        match page.next {
            Some(next) => after = Some(next),
            None => return Ok(payments),
        }
    }
}

async fn undo(
    gateway: &dyn PaymentGateway,
    step: PaymentStep,
    key: String,
    payment: &ListedPayment,
) -> Resolution {
    // The lost cluster may have used this key to refund the price less a fee.
    let key = match payment.refunded {
        Money::ZERO => key,
        Money(refunded) => format!("{key}.r{refunded:x}"),
    };
    let call = PaymentCall {
        key,
        order: payment.order.clone(),
        // Everything that is left: single tickets may have been refunded.
        amount: Money::ZERO,
        currency: payment.currency.clone(),
        method: String::new(),
        reference: payment.reference.clone(),
        ..PaymentCall::default()
    };
    let answer = match step {
        PaymentStep::Refund => gateway.refund(&call).await,
        _ => gateway.cancel(&call).await,
    };
    match answer {
        GatewayAnswer::Done { .. } => Resolution::Undone,
        GatewayAnswer::Refused { reason } => Resolution::Review(format!(
            "the provider refused to return the money: {reason}. To try again, start the cluster and run \
             `usher backup reconcile --admin HOST:PORT --apply`"
        )),
        GatewayAnswer::Unknown
        | GatewayAnswer::Accepted { .. }
        | GatewayAnswer::BuyerMustAct { .. } => Resolution::Review(
            "it is unknown whether the provider has returned the money. Run this command again"
                .to_owned(),
        ),
    }
}

/// The state in a restored data directory whose node was never started, and the shards that wait for a repair.
async fn load(config: &Config) -> Result<(Replicas, BTreeSet<ShardId>), BackupError> {
    let dir = &config.data_dir;
    super::data_dir::check_not_interrupted(dir)?;
    if !dir.join("identity").exists() {
        let why = format!(
            "data_dir: {} is not a node's data directory. Restore it first",
            dir.display()
        );
        return Err(BackupError::Invalid(why));
    }
    let failed = |error: ReplayError| BackupError::Cluster(format!("{}: {error}", dir.display()));
    let platform = || Platform::os(dir).map_err(BackupError::file(dir));
    let owner = replay::owner(&platform()?).await.map_err(failed)?;
    if owner != (config.cluster_id.as_u128(), config.node_id) {
        let why = format!("data_dir: {} belongs to another node", dir.display());
        return Err(BackupError::Invalid(why));
    }
    let system = SystemMachine::default();
    let (catalogue, people) = (system.catalogue.clone(), system.people.clone());
    let system: Box<dyn Machine> = Box::new(system);
    let mut machines = BTreeMap::from([(cluster::SYSTEM_GROUP, system)]);
    let data = SurvivingData::open(platform()?).await.map_err(failed)?;
    let last_group = data.groups().into_iter().max().unwrap_or(0);
    let (ledgers, mut lagging_shards) = (Ledgers::default(), BTreeSet::new());
    let shards = u16::try_from(last_group).unwrap_or(0).max(config.shards);
    for shard in (1..=shards).map(ShardId) {
        let (machine, ledger) = LedgerMachine::new(shard);
        machines.insert(shard.0.into(), Box::new(machine));
        ledgers.insert(shard, ledger);
        let members = data.group(shard.0.into()).await.map_err(failed)?.members;
        lagging_shards.extend(members.contains_key(&node_id::LOST).then_some(shard));
    }
    data.close().await;
    let groups = replay::replay(platform()?, &mut machines).await;
    for group in groups.map_err(failed)? {
        if group.snapshot_index == 0
            || group.applied > group.snapshot_index
            || group.uncommitted > 0
        {
            return Err(BackupError::Invalid(format!(
                "{}: this node has been started since it was restored. Start the cluster, and run this command with \
                 `--admin HOST:PORT`",
                dir.display()
            )));
        }
    }
    match catalogue.read(|catalogue, _, _| origin_cluster::check(catalogue, config)) {
        Some(Ok(())) => {
            let replicas = Replicas {
                catalogue,
                people,
                ledgers,
            };
            Ok((replicas, lagging_shards))
        }
        Some(Err(wrong)) => Err(BackupError::Invalid(wrong.to_string())),
        None => Err(BackupError::Invalid(format!(
            "data_dir: {} is not the data directory of a restored cluster",
            dir.display()
        ))),
    }
}

async fn check_not_running(config: &Config) -> Result<(), BackupError> {
    for peer in &config.peers {
        let connected = tokio::time::timeout(CONNECT_TIMEOUT, TcpStream::connect(&peer.addr)).await;
        if matches!(connected, Ok(Ok(_))) {
            return Err(BackupError::Invalid(format!(
                "node {} answers at {}: the new cluster is already running. Run this command with `--admin HOST:PORT`",
                peer.id, peer.addr
            )));
        }
    }
    Ok(())
}

/// The keys of personal data that these settings give.
pub(crate) fn people_secrets(config: &Config) -> Result<Arc<PeopleSecrets>, BackupError> {
    let secret = config.root_secret();
    let secret = secret.map_err(|error| BackupError::Invalid(error.to_string()))?;
    let origin = config.origin_cluster_id().to_string();
    Ok(ApiConfig::from_secret(&origin, &secret, config.dev).people)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn money_without_an_order_is_returned_and_payments_in_progress_are_left_to_the_cluster() {
        use AttemptState as State;
        let cancel = Some(Resolution::Undo(PaymentStep::Cancel));
        let refund = Some(Resolution::Undo(PaymentStep::Refund));
        for state in [
            None,
            Some(State::Declined),
            Some(State::Cancelled),
            Some(State::Settled),
        ] {
            assert_eq!(
                compare(state, ProviderState::Authorized),
                cancel,
                "{state:?}"
            );
            assert_eq!(compare(state, ProviderState::Captured), refund, "{state:?}");
            assert_eq!(compare(state, ProviderState::Cancelled), None, "{state:?}");
            assert_eq!(compare(state, ProviderState::Refunded), None, "{state:?}");
        }
        for state in [
            State::Authorizing,
            State::Capturing,
            State::Cancelling,
            State::Refunding,
        ] {
            for status in [
                ProviderState::Authorized,
                ProviderState::Captured,
                ProviderState::Cancelled,
                ProviderState::Refunded,
                ProviderState::Declined,
            ] {
                assert_eq!(compare(Some(state), status), None, "{state:?} {status:?}");
            }
        }
        assert_eq!(
            compare(Some(State::Captured), ProviderState::Captured),
            None
        );
        for status in [
            ProviderState::Authorized,
            ProviderState::Cancelled,
            ProviderState::Refunded,
        ] {
            let resolution = compare(Some(State::Captured), status);
            assert!(
                matches!(resolution, Some(Resolution::Review(_))),
                "{status:?}: {resolution:?}"
            );
        }
        assert_eq!(
            compare(Some(State::Refunded), ProviderState::Captured),
            refund
        );
    }
}
