//! `usher recover`: makes a new cluster from the surviving nodes after the majority was lost for good.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use server::settings::Layers;
use uuid::Uuid;

use super::{CliError, print_line};
use ops::backup::{ErasedPeople, Withdrawals};
use ops::recover::{RecoveredGroup, Recovery, inspect};
use server::config::Config;

/// Makes a new cluster from the surviving nodes after the majority was lost for good.
///
/// LAST RESORT. If a majority of the nodes can be brought back, do that instead: then nothing is lost. If the
/// system group has its majority, use `usher cluster repair-shard`.
///
/// Otherwise stop the fronts and the surviving core nodes, and run this command on one of those. It reads the
/// members that still run, such as shard nodes, and the copied directories of stopped ones (--also). It shows
/// which data survived, which members can have more, and what may be lost, including orders and payments that
/// were confirmed to buyers.
///
/// The old files are kept in DATA_DIR/before-recovery. The new cluster has a new id, so lost nodes that come
/// back cannot join it. It begins with this node only, whose configuration file is written to --write; other
/// nodes join it with empty data directories.
///
/// Exit codes: 0 recovered (with --dry-run: it is possible); 1 impossible, nothing was changed; 2 invalid
/// command line or configuration.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Configuration file of the surviving node on this machine. Without it, environment variables have to contain all
    /// settings.
    #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
    config: Option<PathBuf>,
    /// Copies of the data directories of other surviving nodes. For each group the most advanced log is used.
    #[arg(long, value_name = "DIR", num_args = 1..)]
    also: Vec<PathBuf>,
    /// The newest list from `usher backup erased`, if you take backups manually: these people stay erased. The lists
    /// that scheduled backups have saved are applied in any case, unless they cannot be read and this option is given.
    /// `none` is an empty list.
    #[arg(long, value_name = "FILE")]
    erased: Option<PathBuf>,
    /// Where to write this node's configuration file for the new cluster. Default: NAME.recovered.toml beside
    /// the old file, or without one recovered.toml in the data directory.
    #[arg(long, value_name = "FILE")]
    write: Option<PathBuf>,
    /// Only show what survived and what may be lost.
    #[arg(long)]
    dry_run: bool,
    /// The id of the old cluster, typed by hand to confirm that confirmed orders and payments may be lost.
    #[arg(
        long = "i-accept-that-answers-may-be-lost",
        value_name = "CLUSTER_ID",
        required_unless_present = "dry_run"
    )]
    confirmed_id: Option<Uuid>,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let config = Layers::from_process(args.config.clone(), Vec::new()).resolve()?.config;
    crate::serve::check_not_copied(args.config.as_deref())?;
    let beside_old = args.config.map(|file| file.with_extension("recovered.toml"));
    let new_file = args
        .write
        .or(beside_old)
        .unwrap_or_else(|| config.data_dir.join("recovered.toml"));
    if !args.dry_run {
        if args.confirmed_id != Some(config.cluster_id) {
            return Err(CliError::Invalid(format!(
                "--i-accept-that-answers-may-be-lost: the id of this cluster is {}. Type it to confirm",
                config.cluster_id
            )));
        }
        if new_file.exists() {
            let why = format!("--write {}: the file already exists", new_file.display());
            return Err(CliError::Invalid(why));
        }
    }
    let withdrawals = read_withdrawals(&config, args.erased.as_deref()).await?;
    let recovery = inspect(config, &args.also).await?;
    print_recovery(&recovery);
    if args.dry_run {
        print_line("nothing was changed (--dry-run)");
        return Ok(ExitCode::SUCCESS);
    }
    let running = recovery.running.clone();
    let save = |config: &Config| write_config(config, &new_file);
    let new = recovery
        .execute(ops::entropy::random_uuid(), &withdrawals, save)
        .await?;
    let new_file = new_file.display();
    let still_run = if running.is_empty() {
        String::new()
    } else {
        format!(": nodes {running:?} still run, and call the payment provider")
    };
    for line in [
        new.access.to_string(),
        format!("the old cluster's files were moved to {}", new.old_data_dir.display()),
        format!("the new cluster is {}; the configuration file of its first node is {new_file}", new.config.cluster_id),
        "next (docs/operators/lost-majority.md):".to_owned(),
        format!("  1. stop every other node and front of the old cluster, and move its data aside{still_run}"),
        "  2. copy cluster_id and lineage from that file to the settings of all nodes and fronts".to_owned(),
        format!("  3. usher cert create-cluster --renew --config {new_file}   # with [tls]; run it where ca.key is"),
        format!("  4. usher backup reconcile --config {new_file}   # lists what was lost; with --apply, the shop resumes at its start"),
        format!("  5. usher start --config {new_file}"),
        "  6. start the other core nodes with empty data directories (without `bootstrap`: usher start --join), and run usher \
         cluster rebalance --replicas 3"
            .to_owned(),
        "  7. add shard nodes with empty data directories, and fronts, both with new certificates".to_owned(),
        "never start a node on data of the old cluster again".to_owned(),
        crate::backup::closed_notice(&new.config, new.admin.as_deref())?,
    ] {
        print_line(&line);
    }
    Ok(ExitCode::SUCCESS)
}

async fn read_withdrawals(config: &Config, erased: Option<&Path>) -> Result<Withdrawals, CliError> {
    let given = erased.map(ErasedPeople::read).transpose()?;
    let mut withdrawals = match Withdrawals::saved(config).await {
        Ok(saved) => saved,
        Err(error) if given.is_some() => {
            print_line(&format!(
                "REVIEW: erasures and withdrawn access were not read from backup.to: {error}"
            ));
            Withdrawals::default()
        }
        Err(error) => {
            return Err(CliError::Invalid(format!(
                "backup.to: the lists of erased people and withdrawn access cannot be read: {error}. If the backups are lost, name \
                 another list of erased people with --erased, or `--erased none`"
            )));
        }
    };
    withdrawals.erased.extend(given);
    if withdrawals.erased.is_empty() {
        print_line(
            "REVIEW: no scheduled backup has saved a list of erased people. If you have one, name it with --erased",
        );
    }
    Ok(withdrawals)
}

fn print_recovery(recovery: &Recovery) {
    print_line(&format!(
        "cluster {}: data of nodes {:?} survived",
        recovery.cluster_id(),
        recovery.survivors
    ));
    print_line(
        "  group  from node  voted term  last entry   (term)   committed    snapshot   dropped  time of last kept entry",
    );
    for group in &recovery.groups {
        print_line(&line(group));
    }
    if !recovery.running.is_empty() {
        print_line(&format!(
            "nodes {:?} still run, and were read over the network",
            recovery.running
        ));
    }
    for member in &recovery.unread {
        print_line(&format!(
            "NOT READ: node {} at {} ({}) can have more of groups {:?}. If its disk exists, name a copy with --also",
            member.node, member.address, member.reason, member.groups
        ));
    }
    let affected = recovery
        .groups
        .iter()
        .filter(|group| !group.is_complete || group.left_out > 0);
    let (groups, times): (Vec<u32>, Vec<u64>) = affected.map(|group| (group.group, group.last_at_ms)).unzip();
    print_line(&format!(
        "WHAT MAY BE LOST: the changes of groups {groups:?} after these entries, also confirmed ones, from {} on. Group 0 has \
         events, people and keys; the others have orders, payments, refunds and queue positions",
        time(times.into_iter().min().unwrap_or(0))
    ));
    for group in recovery.groups.iter().filter(|group| group.left_out > 0) {
        print_line(&format!(
            "group {}: its last {} entries are dropped, because they depend on lost entries of another group",
            group.group, group.left_out
        ));
    }
    for warning in &recovery.warnings {
        print_line(&format!("REVIEW: {warning}"));
    }
}

fn line(group: &RecoveredGroup) -> String {
    let (term, index) = group.last;
    format!(
        "  {:>5}  {:>9}  {:>10}  {:>10} {:>8}  {:>10}  {:>10}  {:>8}  {}",
        group.group,
        group.node,
        group.voted_term,
        index,
        format!("({term})"),
        group.committed,
        group.snapshot,
        group.left_out,
        time(group.last_at_ms)
    )
}

fn time(at_ms: u64) -> String {
    let at_ms = i64::try_from(at_ms).ok().filter(|ms| *ms > 0);
    let at = at_ms.and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok());
    at.map_or_else(|| "an unknown time".to_owned(), |at| at.to_string())
}

/// Only the owner can read the file, because it has the cluster's secret.
fn write_config(config: &Config, path: &Path) -> Result<(), String> {
    let text = toml::to_string(config).map_err(std::io::Error::other);
    let written = text.and_then(|text| crate::write_private(path, text.as_bytes()));
    written.map_err(|error| {
        format!(
            "{}: {error}. Nothing was changed; name another file with --write",
            path.display()
        )
    })
}
