//! `usher backup reconcile` before the first start: the list of [`after_sale::restore::losses`], for a restored data
//! directory.
//!
//! The restored state is equal on all nodes, so it is not changed, and only a running node moves money. `--apply`
//! leaves a file with which the node resumes the shop when it starts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use after_sale::restore::{losses, refusal};
use base::Context;
use base::config::ApiConfig;
use ledger::ShardId;
use raft_node::Machine;
use raft_node::backup::SurvivingData;
use raft_node::platform::Platform;
use raft_node::replay::{self, ReplayError};
use server::admin::{LossesView, ReconcileOptions};
use server::config::Config;
use server::ledgers::Ledgers;
use server::machines::{LedgerMachine, Replicas, SystemMachine};
use server::{old_shop, origin_cluster, payment_accounts};
use tokio::net::TcpStream;

use super::BackupError;
use super::unstarted_node::UnstartedNode;

/// How long to wait for a connection to a node of the new cluster, which must not run yet.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);

/// Lists what the restored data directory in `config` has lost.
///
/// # Errors
/// With `apply` also if the shop must not be resumed. No file is left then.
pub async fn reconcile(config: &Config, options: ReconcileOptions) -> Result<LossesView, BackupError> {
    check_not_running(config).await?;
    let context = open(config).await?;
    let listed = Box::pin(losses(&context)).await;
    let losses = listed.map_err(|problem| BackupError::Cluster(problem.detail().to_owned()))?;
    if options.apply {
        if let Some(refusal) = refusal(&context, &losses, options.into()).await {
            return Err(BackupError::Invalid(refusal.to_string()));
        }
        super::data_dir::mark_reconciled(&config.data_dir, config.cluster_id, options.force)?;
    }
    Ok(LossesView::new(&losses, true))
}

async fn open(config: &Config) -> Result<Context, BackupError> {
    let invalid = |error: &dyn ToString| BackupError::Invalid(error.to_string());
    let replicas = load(config).await?;
    let recorded = replicas.catalogue.read(|it, _, _| it.payment_accounts().clone());
    let accounts = payment_accounts::open_offline(config, recorded).await;
    let accounts = accounts.map_err(|error| invalid(&error))?;
    let secret = config.root_secret().map_err(|error| invalid(&error))?;
    let origin = config.origin_cluster_id().to_string();
    let mut api_config = ApiConfig::from_secret(&origin, &secret, config.dev);
    api_config.old_shop = old_shop::probe(config);
    let node = UnstartedNode::new(replicas, config.data_dir.clone())?;
    Context::new(Arc::new(node), api_config, accounts).map_err(BackupError::Invalid)
}

/// The state in a restored data directory whose node was never started.
async fn load(config: &Config) -> Result<Replicas, BackupError> {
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
    let ledgers = Ledgers::default();
    let shards = u16::try_from(last_group).unwrap_or(0).max(config.shards);
    for shard in (1..=shards).map(ShardId) {
        let (machine, ledger) = LedgerMachine::new(shard);
        machines.insert(shard.0.into(), Box::new(machine));
        ledgers.insert(shard, ledger);
    }
    data.close().await;
    let groups = replay::replay(platform()?, &mut machines).await;
    for group in groups.map_err(failed)? {
        if group.snapshot_index == 0 || group.applied > group.snapshot_index || group.uncommitted > 0 {
            return Err(BackupError::Invalid(format!(
                "{}: this node has been started since it was restored. Start the cluster, and run this command with \
                 `--admin HOST:PORT`",
                dir.display()
            )));
        }
    }
    match catalogue.read(|catalogue, _, _| origin_cluster::check(catalogue, config)) {
        Some(Ok(())) => Ok(Replicas {
            catalogue,
            people,
            ledgers,
        }),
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
