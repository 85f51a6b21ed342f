//! `usher recover`: makes a new cluster from the surviving nodes after the majority was lost for good.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use server::settings::Layers;
use uuid::Uuid;

use super::{CliError, print_line};
use ops::recover::{RecoveredGroup, Recovery, inspect};
use server::config::Config;

/// Makes a new cluster from the surviving nodes after the majority was lost for good.
///
/// LAST RESORT. If a majority of the nodes can be brought back, do that instead: then nothing is lost.
/// Otherwise stop the surviving nodes, copy the data directories of all but one to the machine of that one,
/// and run this command there. It shows for each group which data survived and what may be lost: changes that
/// only the lost nodes had, including orders and payments that were confirmed to buyers.
///
/// The old data directory is kept beside the new one. The new cluster has a new id, so lost nodes that come
/// back cannot join it. It begins with this node only, whose configuration file is written to --write; other
/// nodes join it with `usher start --join`.
///
/// Exit codes: 0 recovered (with --dry-run: it is possible); 1 impossible, nothing was changed; 2 invalid
/// command line or configuration.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Configuration file of the surviving node on this machine.
    #[arg(long, value_name = "FILE")]
    config: PathBuf,
    /// Copies of the data directories of other surviving nodes. For each group the most advanced log is used.
    #[arg(long, value_name = "DIR", num_args = 1..)]
    also: Vec<PathBuf>,
    /// Where to write this node's configuration file for the new cluster. Default: NAME.recovered.toml beside
    /// the old file.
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
    let config = Layers::from_process(Some(args.config.clone()), Vec::new())
        .resolve()?
        .config;
    let new_file = args
        .write
        .unwrap_or_else(|| args.config.with_extension("recovered.toml"));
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
    let recovery = inspect(config, &args.also).await?;
    print_recovery(&recovery);
    if args.dry_run {
        print_line("nothing was changed (--dry-run)");
        return Ok(ExitCode::SUCCESS);
    }
    let new = recovery.execute(workload::random::random_uuid()).await?;
    write_config(&new.config, &new_file)?;
    let new_file = new_file.display();
    for line in [
        format!(
            "the old data directory was moved to {}",
            new.old_data_dir.display()
        ),
        format!(
            "the new cluster is {}; the configuration file of its first node is {new_file}",
            new.config.cluster_id
        ),
        "next:".to_owned(),
        format!("  usher cert create-cluster --renew --config {new_file}   # with [tls]: certificates name the cluster; run it where ca.key is"),
        format!(
            "  usher backup reconcile --config {new_file}   # lists payments for lost orders; --apply returns the money"
        ),
        format!("  usher start --config {new_file}"),
        "  then add nodes with new ids and empty data directories: usher start --join on each of them, and usher cluster \
         rebalance --replicas 3"
            .to_owned(),
        "never start a node of the old cluster again: delete its data directory if it comes back"
            .to_owned(),
    ] {
        print_line(&line);
    }
    Ok(ExitCode::SUCCESS)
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
    let times = recovery.groups.iter().map(|group| group.last_at_ms);
    print_line(&format!(
        "WHAT MAY BE LOST: all changes after these entries, which only the lost nodes had: orders, payments, refunds and \
         queue positions that were confirmed after {}",
        time(times.min().unwrap_or(0))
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
fn write_config(config: &Config, path: &Path) -> Result<(), CliError> {
    let text = toml::to_string(config).map_err(|error| CliError::Failed(error.to_string()))?;
    crate::write_private(path, text.as_bytes()).map_err(|source| CliError::File {
        path: path.to_owned(),
        source,
    })
}
