//! `usher backup`: creates, verifies, shows, lists and restores backups, and reconciles payments after a
//! restore.

pub(crate) mod history;
pub(crate) mod place_risk;
mod reconcile;
pub(crate) mod resources;
pub(crate) mod schedule;
pub(crate) mod worker;

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use ops::admin_client::AdminClient;
use ops::backup::chain::{Backup, Chain};
use ops::backup::create::{Created, key_file_of};
use ops::backup::location::Location;
use ops::backup::manifest::Manifest;
use ops::backup::repository::{self, Listed, Selection};
use ops::backup::sign_in_link::sign_in_link;
use ops::backup::transfer::Transfer;
use ops::backup::{ErasedPeople, RestorePoint, restore};
use people::address::Address;
use server::admin::{ReconcileOptions, ReconciliationSkipView};
use server::backup_violations::Violation;
use server::config::Config;
use server::settings::Layers;

use super::{CliError, print_line};

#[derive(Debug, clap::Args)]
pub struct Encryption {
    /// The key of encrypted backups, as in the setting `backup.key_file`. `create` and `restore` use that setting by
    /// default; `none` overrides it.
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
}

impl Encryption {
    fn transfer(&self) -> Result<Transfer, CliError> {
        let key_file = self.key_file.as_deref();
        Ok(Transfer::new(key_file.filter(|path| *path != Path::new("none")))?)
    }

    /// For a new backup of these nodes, whose own key is the default.
    async fn transfer_for(&self, admin: &[String]) -> Result<Transfer, CliError> {
        if self.key_file.is_some() {
            return self.transfer();
        }
        let key_file = key_file_of(admin).await?;
        print_line(&match &key_file {
            Some(path) => format!("encrypting with {}", path.display()),
            None => "not encrypting, because the nodes name no key".to_owned(),
        });
        Ok(Transfer::new(key_file.as_deref())?)
    }
}

#[derive(Debug, clap::Args)]
pub struct Source {
    /// The id of the cluster that was backed up, if the location has backups of several clusters.
    #[arg(long, value_name = "ID")]
    cluster: Option<uuid::Uuid>,
    #[command(flatten)]
    encryption: Encryption,
}

impl Source {
    /// The backup that the arguments mean, and the means to read it.
    async fn select(&self, from: &Location, time: Option<jiff::Timestamp>) -> Result<(Location, Transfer), CliError> {
        let (transfer, cluster) = (self.encryption.transfer()?, self.cluster);
        let backup = repository::select(from, &transfer, Selection { time, cluster }).await?;
        if let Some(cluster) = cluster
            && transfer.manifest(&backup).await?.cluster_id != cluster
        {
            return Err(CliError::Invalid(format!(
                "--cluster: {backup} is a backup of another cluster"
            )));
        }
        Ok((backup, transfer))
    }
}

/// Takes, verifies and restores backups.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Takes a backup of a running cluster, without interrupting it.
    Create {
        /// A new directory, or s3://BUCKET/NAME.
        #[arg(long, value_name = "DIR|URL")]
        to: Location,
        /// Admin listeners of nodes that together have replicas of all groups: HOST:PORT,HOST:PORT,...
        #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
        admin: Vec<String>,
        /// Take an incremental backup that continues this one, which must be in the same parent directory as
        /// the new one. If the cluster's logs no longer reach back to it, a full backup is taken, and the
        /// output says so.
        #[arg(long, value_name = "DIR|URL")]
        since: Option<Location>,
        #[command(flatten)]
        encryption: Encryption,
    },
    /// Checks a backup, and those it continues, as completely as a restore does. Writes nothing.
    Verify {
        /// A backup, or the location of all backups, which stands for the newest: a directory, or s3://BUCKET/NAME.
        #[arg(value_name = "DIR|URL")]
        from: Location,
        /// The expected hash of the manifest, as printed by `usher backup create`.
        #[arg(long, value_name = "HASH")]
        sha256: Option<String>,
        #[command(flatten)]
        source: Source,
    },
    /// Shows the contents of a backup. Checks the hashes of its files, but not whether it can be restored.
    Show {
        /// A backup, or the location of all backups, which stands for the newest: a directory, or s3://BUCKET/NAME.
        #[arg(value_name = "DIR|URL")]
        from: Location,
        /// Print the manifest as JSON.
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        source: Source,
    },
    /// Lists the backups in a location. Exit code 1 if one of them cannot be used.
    List {
        /// A directory, or s3://BUCKET/PREFIX.
        dir: Location,
        #[command(flatten)]
        encryption: Encryption,
    },
    /// Takes one scheduled backup, as a child process of `usher start`.
    #[command(hide = true)]
    Worker,
    /// Writes the data directories of a new cluster from a backup.
    ///
    /// The new cluster can have any number of nodes. Give the configuration files of all nodes at once, or run the
    /// command on each machine with the file of its node. All nodes need the same backup and options: nodes with
    /// different states refuse each other.
    ///
    /// The restored shop is closed: only its doors work until it is resumed. The command prints a sign-in link for
    /// that.
    ///
    /// The cluster version of an older backup is raised. To return to an older release,
    /// restore with that release's program.
    Restore {
        /// A backup, or the location of all backups, which stands for the newest: a directory, or s3://BUCKET/NAME.
        #[arg(long, value_name = "DIR|URL")]
        from: Location,
        /// Configuration files of the new cluster's nodes. With one file or none, environment variables apply as with
        /// `usher start`.
        #[arg(long, value_name = "FILE", num_args = 1.., env = "USHER_CONFIG")]
        config: Vec<PathBuf>,
        /// Restore all groups as of the time of this log entry of this group, instead of the end of the
        /// backup.
        #[arg(long, value_name = "GROUP=INDEX")]
        at: Option<RestorePoint>,
        /// Restore the state as of this time, such as 2026-12-29T17:00:00Z, from the first backup that contains it.
        #[arg(long, value_name = "TIME", conflicts_with = "at")]
        time: Option<jiff::Timestamp>,
        /// The newest list of people whose data was erased, from `usher backup erased`: they are erased in the restored
        /// state as well. `none` if no one was erased since the backup. Required if the backup contains personal data,
        /// unless scheduled backups have saved the list beside it. Saved lists apply in any case.
        #[arg(long, value_name = "FILE|none")]
        erased: Option<PathBuf>,
        #[command(flatten)]
        source: Source,
    },
    /// Prints a link with which a member of the staff signs in to a restored shop, which sends no codes while it is
    /// closed.
    ///
    /// It works once, within an hour, and needs no passkey.
    SignInLink {
        /// The person's email address.
        email: String,
        /// Configuration file of a restored node. Without it, environment variables have to contain all settings.
        #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
        config: Option<PathBuf>,
    },
    /// Writes the list of people whose data was erased. Keep the newest one outside of the backups: a restore needs it.
    Erased {
        /// The file. It is replaced if it exists.
        #[arg(long, value_name = "FILE")]
        to: PathBuf,
        /// Admin listener of any core node, as HOST:PORT.
        #[arg(long, default_value = "127.0.0.1:8091")]
        admin: String,
    },
    /// Lists what a restore has lost, and resumes the shop.
    ///
    /// Without --apply it changes nothing, and exits with 1 if payments were lost or a provider does not answer. Before
    /// the first start, --apply leaves a file with which this node resumes the shop when it starts.
    Reconcile {
        /// Configuration file of a restored node. Without it, environment variables have to contain all settings.
        #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
        config: Option<PathBuf>,
        /// Admin listener of any core node, as HOST:PORT, if the restored cluster has been started already. Replaces
        /// --config.
        #[arg(long)]
        admin: Option<String>,
        /// Resume the shop: refund the lost orders, and tell their buyers. Never use it on a copy for a test.
        #[arg(long)]
        apply: bool,
        /// Resume although the old shop seems to run, or a provider does not answer.
        #[arg(long, requires = "apply")]
        force: bool,
    },
    /// Allows refunds in a restored cluster that cannot read its provider's list of payments.
    ///
    /// WARNING: the cluster then lacks the refunds and chargebacks that were made after the backup. Their tickets stay
    /// valid, and their money can be returned a second time. This cannot be undone, so first try to restore access to
    /// the provider.
    SkipReconciliation {
        /// Admin listener of any core node, as HOST:PORT.
        #[arg(long, default_value = "127.0.0.1:8091")]
        admin: String,
        /// Confirm that money may be returned twice.
        #[arg(long)]
        accept_double_refunds: bool,
    },
}

impl Args {
    /// The settings file of the one node whose data the command uses.
    pub(crate) fn settings_file(&self) -> Option<&Path> {
        match self {
            Self::Restore { config, .. } if config.len() == 1 => Some(&config[0]),
            Self::SignInLink { config, .. }
            | Self::Reconcile {
                config, admin: None, ..
            } => config.as_deref(),
            _ => None,
        }
    }
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Create {
            to,
            admin,
            since,
            encryption,
        } => {
            let transfer = encryption.transfer_for(&admin).await?;
            print_created(&transfer.create(&to, &admin, since.as_ref()).await?, &to);
        }
        Args::Verify { from, sha256, source } => {
            let (from, transfer) = source.select(&from, None).await?;
            verify(&from, &transfer, sha256.as_deref()).await?;
        }
        Args::Show { from, json, source } => {
            let (from, transfer) = source.select(&from, None).await?;
            let local = transfer.fetch(&from).await?;
            show(&Backup::open(&local.dir)?, &from, json);
        }
        Args::List { dir, encryption } => return list(&dir, &encryption.transfer()?).await,
        Args::Worker => worker::run().await?,
        Args::Restore {
            from,
            config,
            at,
            time,
            erased,
            mut source,
        } => {
            let configs = load_configs(&config)?;
            let key_file = &mut source.encryption.key_file;
            *key_file = key_file.take().or_else(|| configs[0].backup.key_file.clone());
            let (from, transfer) = source.select(&from, time).await?;
            let at = at.or(time.map(RestorePoint::Time));
            restore(&from, &transfer, &configs, at, erased.as_deref()).await?;
            print_line(
                "next: check that every node has printed this origin, then start every node (`usher init` is not needed)",
            );
        }
        Args::SignInLink { email, config } => print_sign_in_link(&email, config.as_deref())?,
        Args::Erased { to, admin } => write_erased(&to, &admin).await?,
        Args::Reconcile {
            config,
            admin,
            apply,
            force,
        } => {
            let options = ReconcileOptions { apply, force };
            return match admin {
                Some(admin) => reconcile::running(&admin, options).await,
                None => reconcile::unstarted(&load_config(config.as_deref())?, options).await,
            };
        }
        Args::SkipReconciliation {
            admin,
            accept_double_refunds,
        } => skip_reconciliation(&admin, accept_double_refunds).await?,
    }
    Ok(ExitCode::SUCCESS)
}

/// The settings as `usher start` reads them.
pub(crate) fn load_config(path: Option<&Path>) -> Result<Config, CliError> {
    let settings = Layers::from_process(path.map(Path::to_owned), Vec::new()).resolve()?;
    Ok(settings.config)
}

/// The environment describes one node, so it does not apply to several files.
fn load_configs(paths: &[PathBuf]) -> Result<Vec<Config>, CliError> {
    let of_file = |path: &PathBuf| {
        let layers = Layers {
            file: Some(path.clone()),
            ..Layers::default()
        };
        Ok(layers.resolve()?.config)
    };
    match paths {
        [] | [_] => Ok(vec![load_config(paths.first().map(PathBuf::as_path))?]),
        _ => paths.iter().map(of_file).collect(),
    }
}

async fn skip_reconciliation(admin: &str, is_accepted: bool) -> Result<(), CliError> {
    let client = AdminClient::new(admin)?;
    let path = format!("/admin/skip-reconciliation?accept_double_refunds={is_accepted}");
    let view: ReconciliationSkipView = client.parse(&client.post(&path, "").await?)?;
    print_line(if view.skipped {
        "refunds are allowed again. WARNING: before you refund an order from before the backup, check its payment at the provider"
    } else {
        "no reconciliation is pending; nothing was changed"
    });
    Ok(())
}

fn print_created(created: &Created, to: &Location) {
    if let Some(reason) = &created.full_because {
        print_line(&format!("taking a full backup, because {reason}"));
    }
    let manifest = &created.manifest;
    print_line(&format!(
        "{to}: {} groups, {} bytes ({} additional log entries for a consistent cut)",
        manifest.groups.len(),
        manifest.bytes(),
        created.extra_entries
    ));
    print_line(&format!("manifest sha256 {}", created.hash));
    manifest.violations.iter().for_each(print_violation);
    print_gaps(manifest);
    for error in &created.not_alarmed {
        print_line(&format!("WARNING: a node raises no alarm about it: {error}"));
    }
}

fn print_violation(violation: &Violation) {
    print_line(&format!(
        "WARNING: {violation}. The backup has the state of the cluster, and can be restored. Report this defect"
    ));
}

/// Warns of the shards and files that a backup does not have completely.
fn print_gaps(manifest: &Manifest) {
    for shard in &manifest.lost_shards {
        print_line(&format!(
            "WARNING: shard {shard} had no majority. The backup has its longest reachable copy, which may lack its last changes"
        ));
    }
    for file in &manifest.missing_files {
        let events = if file.events.is_empty() {
            "none".to_owned()
        } else {
            file.events.join(", ")
        };
        print_line(&format!(
            "WARNING: the backup lacks {}, because no reachable node had an intact copy (events that use it: {events}). Start the \
             nodes that are down, or copy the file from an earlier backup to that path in a node's data directory",
            file.path
        ));
    }
}

async fn verify(from: &Location, transfer: &Transfer, sha256: Option<&str>) -> Result<(), CliError> {
    let local = transfer.fetch(from).await?;
    let chain = Chain::open(&local.dir)?;
    let newest = chain.newest();
    if let Some(expected) = sha256
        && !expected.eq_ignore_ascii_case(&newest.hash)
    {
        return Err(CliError::Failed(format!(
            "{from}: the SHA-256 of its manifest is {}, and should be {expected}. This is not the backup that was taken",
            newest.hash
        )));
    }
    let violations = chain.load()?.violations();
    let extent = if !newest.manifest.missing_files.is_empty() {
        "lacks files, but is"
    } else if !newest.manifest.lost_shards.is_empty() {
        "may lack changes, but is"
    } else {
        "complete,"
    };
    let consistent = if newest.manifest.lost_shards.is_empty() {
        " consistent and"
    } else {
        ""
    };
    print_line(&format!(
        "{from}: {extent}{consistent} restorable ({} groups of cluster {}, in {} backups)",
        newest.manifest.groups.len(),
        newest.manifest.cluster_id,
        chain.backups().len()
    ));
    violations.iter().for_each(print_violation);
    print_gaps(&newest.manifest);
    Ok(())
}

fn show(backup: &Backup, from: &Location, json: bool) {
    let manifest = &backup.manifest;
    if json {
        print_line(&serde_json::to_string(manifest).expect("a manifest is plain data"));
        return;
    }
    print_line(&summary(from, manifest));
    print_line(&format!("  cluster  {}", manifest.cluster_id));
    print_line(&format!("  lineage  {}", manifest.lineage));
    print_line(&format!("  release  {}", manifest.release));
    print_line(&format!("  manifest sha256 {}", backup.hash));
    if let Some(previous) = &manifest.previous {
        print_line(&format!("  continues backup {}", previous.name));
    }
    if !manifest.files.is_empty() {
        let bytes: u64 = manifest.files.iter().map(|part| part.bytes).sum();
        let count = manifest.files.len();
        print_line(&format!(
            "  {count} archived events, hall plans and pictures, {bytes} bytes"
        ));
    }
    manifest.violations.iter().for_each(print_violation);
    print_gaps(manifest);
    print_line("  group  first entry  last entry  term       bytes  state sha256");
    for group in &manifest.groups {
        let snapshot = group.snapshot.as_ref().map_or(0, |part| part.bytes);
        print_line(&format!(
            "  {:>5}  {:>11}  {:>10}  {:>4}  {:>10}  {}",
            group.group,
            group.log_from,
            group.index,
            group.term,
            group.log.bytes + snapshot,
            group.digest
        ));
    }
}

fn summary(location: &dyn Display, manifest: &Manifest) -> String {
    let kind = match manifest.previous {
        Some(_) => "incremental",
        None => "full",
    };
    let mark = if manifest.violations.is_empty() {
        ""
    } else {
        "  violates an invariant"
    };
    let lack = if manifest.missing_files.is_empty() {
        ""
    } else {
        "  lacks files"
    };
    let lost = manifest.lost_shards.iter();
    let lost: String = lost.map(|shard| format!("  shard {shard} without majority")).collect();
    format!(
        "{location}  {}  {kind}  {} groups  {} bytes{mark}{lack}{lost}",
        manifest.created_at,
        manifest.groups.len(),
        manifest.bytes()
    )
}

async fn list(root: &Location, transfer: &Transfer) -> Result<ExitCode, CliError> {
    let mut exit_code = ExitCode::SUCCESS;
    for (backup, listed) in repository::list(root, transfer).await? {
        match listed {
            Listed::Complete(manifest) => print_line(&summary(&backup, &manifest)),
            Listed::Unfinished => print_line(&format!("{backup}  in progress, or interrupted")),
            Listed::Unusable(error) => {
                exit_code = ExitCode::FAILURE;
                print_line(&match error {
                    ops::backup::BackupError::Key { reason, .. } => format!("{backup}  {reason}"),
                    error => format!("{backup}  not usable: {error}"),
                });
            }
        }
    }
    Ok(exit_code)
}

/// Restores the backup `from`, and prints what was restored.
pub(crate) async fn restore(
    from: &Location,
    transfer: &Transfer,
    configs: &[Config],
    at: Option<RestorePoint>,
    erased: Option<&Path>,
) -> Result<(), CliError> {
    let erased = erased.map(ErasedPeople::read).transpose()?;

    let local = transfer.fetch(from).await?;
    let (manifest, _) = Manifest::read(&local.dir)?;
    let erased = repository::erasures(from, &manifest, transfer, configs[0].cluster_id, erased).await?;
    let grants = repository::saved_grants(from, &manifest, transfer, configs[0].cluster_id).await?;
    let result = restore::restore(&local.dir, configs, at, erased.as_ref(), &grants).await?;
    for restored in &result.groups {
        print_line(&format!(
            "group {:>4}  last entry {:>10}  state sha256 {}",
            restored.group, restored.index, restored.digest
        ));
        restored.violation.iter().for_each(print_violation);
    }
    print_line(&format!("restored from {}", summary(from, &manifest)));
    print_line(&result.origin.to_string());
    print_gaps(&manifest);
    for shard in &result.lagging_shards {
        print_line(&format!(
            "WARNING: other groups depend on changes that the copy of shard {shard} lacks, so it does not sell yet. When the nodes \
             run, repair it: usher cluster repair-shard --shard {shard}"
        ));
    }
    print_line(&result.access.to_string());
    for config in configs {
        print_line(&format!(
            "node {} of cluster {}: {}",
            config.node_id,
            config.cluster_id,
            config.data_dir.display()
        ));
    }
    print_line(&closed_notice(&configs[0], result.admin.as_deref())?);
    Ok(())
}

/// How to resume the shop that a restore or a recovery has written.
pub(crate) fn closed_notice(config: &Config, admin: Option<&str>) -> Result<String, CliError> {
    let closed = "CLOSED: the shop sells, sends and refunds nothing until it is resumed, in its back office or with \
                  `usher backup reconcile --apply`";
    let Some(admin) = admin else {
        return Ok(closed.to_owned());
    };
    let link = sign_in_link(config, admin)?;
    Ok(format!(
        "{closed}. Once it runs, {admin} can sign in with this link, once and within an hour (for another: usher backup \
         sign-in-link):\n\n  {link}\n"
    ))
}

fn print_sign_in_link(email: &str, config: Option<&Path>) -> Result<(), CliError> {
    let address = Address::typed(email);
    let address = address.map_err(|why| CliError::Invalid(format!("{email}: {why}")))?;
    let config = load_config(config)?;
    if config.origin_cluster_id() == config.cluster_id {
        let why = "these are not the settings of a restored cluster. Sign in with a code or a passkey";
        return Err(CliError::Invalid(why.to_owned()));
    }
    print_line(&sign_in_link(&config, &address.to_string())?);
    Ok(())
}

async fn write_erased(to: &Path, admin: &str) -> Result<(), CliError> {
    let erased = ErasedPeople::fetch(admin).await?;
    erased.write(to)?;
    print_line(&format!("{}: {} people", to.display(), erased.len()));
    Ok(())
}
