//! `usher serve --restore`: rebuilds a shop's directory from its backups and its secret.
//!
//! The data is written by `usher backup restore`, and the rest comes from the
//! [copy of the settings](super::settings_copy). The command starts no node. The shop is closed until it is resumed.
//!
//! The settings are written first, as `restore.toml`, and get the name `node.toml` last. While that file exists,
//! `data/` and `secrets/` therefore belong to an unfinished restore, and the next one may delete them.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use jiff::{SignedDuration, Timestamp};
use ops::backup::location::Location;
use ops::backup::repository::{self, Selection};
use ops::backup::transfer::Transfer;
use ops::backup::{BackupError, RestorePoint, saved_settings};
use raft_node::platform::Platform;
use server::config::Config;
use server::durable_file::sync_dir;
use uuid::Uuid;

use super::cluster_tls::{self, shell_word};
use super::directory::{SERVICE, ShopDir, in_file};
use super::domain::Domain;
use super::restored_place;
use super::settings::backup_key;
use super::settings_copy::SettingsCopy;
use crate::{CliError, backup, print_line};

#[derive(Debug, clap::Args)]
#[group(id = "restore_options")]
#[command(next_help_heading = "Restore")]
pub struct Options {
    /// Restore the shop into --dir from the location of its backups, and exit: a directory, or s3://BUCKET/PREFIX.
    #[arg(long, value_name = "DIR|URL", requires = "secret_file")]
    restore: Option<Location>,
    /// The file with the secret that you saved during the setup.
    #[arg(long, value_name = "FILE", requires = "restore")]
    secret_file: Option<PathBuf>,
    /// The id of the cluster that sold last, if the shop has been restored before.
    #[arg(long, value_name = "ID", requires = "restore")]
    cluster: Option<Uuid>,
    /// Restore the state as of this time, such as 2026-12-29T17:00:00Z, instead of the newest one.
    #[arg(long, value_name = "TIME", requires = "restore")]
    time: Option<Timestamp>,
    /// The list of erased people, as for `usher backup restore`, if the location has none for the backup.
    #[arg(long, value_name = "FILE|none", requires = "restore")]
    erased: Option<PathBuf>,
}

impl Options {
    pub fn is_requested(&self) -> bool {
        self.restore.is_some()
    }
}

fn staged_settings(dir: &ShopDir) -> PathBuf {
    dir.root().join("restore.toml")
}

/// Keeps a new shop from being set up on top of a part of a restored one.
pub fn check_not_interrupted(dir: &ShopDir) -> Result<(), CliError> {
    if staged_settings(dir).exists() {
        Err(CliError::Invalid(format!(
            "{}: a restore was interrupted. Repeat the command with --restore",
            dir.root().display()
        )))
    } else {
        Ok(())
    }
}

/// The caller holds the directory's lock. After an error, the directory has no part of the shop.
pub async fn run(options: &Options, dir: &ShopDir, domain: &Domain) -> Result<ExitCode, CliError> {
    let (Some(from), Some(secret_file)) = (&options.restore, &options.secret_file) else {
        let why = "--restore and --secret-file are needed together";
        return Err(CliError::Invalid(why.to_owned()));
    };
    check_vacant(dir)?;
    let secret = read_secret(secret_file)?;
    let (cluster, copy) = choose_copy(from, &secret, options.cluster).await?;
    discard_unfinished(dir)?;
    let (config, state_at) = match write_shop(options, from, cluster, &copy, dir, &domain.url()).await {
        Ok(written) => written,
        Err(error) => {
            if let Err(error) = discard_unfinished(dir) {
                tracing::warn!(%error, "the files of the failed restore remain");
            }
            return Err(error);
        }
    };
    let (settings, root) = (dir.settings(), dir.root());
    fs::rename(staged_settings(dir), &settings).map_err(in_file(&settings))?;
    sync_dir(root).map_err(in_file(root))?;
    cluster_tls::ensure(dir, &config)?;
    print_next_steps(dir, &config, domain, state_at);
    Ok(ExitCode::SUCCESS)
}

fn check_vacant(dir: &ShopDir) -> Result<(), CliError> {
    let root = dir.root().display();
    let is_interrupted = staged_settings(dir).exists();
    let why = if dir.settings().exists() {
        "has a shop already, which was not changed. To run that shop, leave out --restore and --secret-file. To replace it"
    } else if dir.setup().exists() {
        "has the unfinished setup of a new shop, which was not changed. To restore"
    } else if !is_interrupted && (dir.data().exists() || dir.secrets().exists()) {
        "has the data or the secrets of a shop, which were not changed. To restore"
    } else {
        return Ok(());
    };
    Err(CliError::Invalid(format!(
        "{root} {why}, rename the directory and repeat this command"
    )))
}

/// The message never shows the file's contents.
fn read_secret(path: &Path) -> Result<[u8; 32], CliError> {
    let invalid = |why: &str| CliError::Invalid(format!("--secret-file {}: {why}", path.display()));
    let text = fs::read_to_string(path).map_err(|error| invalid(&error.to_string()))?;
    let mut lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    lines.find_map(server::root_secret::parse_hex).ok_or_else(|| {
        invalid("no line consists of the 64 hex digits of a secret. Name the file that you saved during the setup")
    })
}

/// The cluster to restore, and its settings. Those of other shops are ignored, because the secret does not decrypt
/// them.
async fn choose_copy(
    from: &Location,
    secret: &[u8; 32],
    wanted: Option<Uuid>,
) -> Result<(Uuid, SettingsCopy), CliError> {
    let refused = |why: &str| Err(CliError::Invalid(format!("--restore {from}: {why}")));
    let all = saved_settings::read_all(from, backup_key(secret)).await?;
    if all.is_empty() {
        return refused(
            "it does not exist, or has no settings that `usher serve` has saved. Name the location of all backups, which has a \
             file whose name begins with settings_",
        );
    }
    let own = all.into_iter();
    let own = own.filter_map(|it| Some((it.cluster, it.newest_backup, it.contents?)));
    let mut own: Vec<_> = own.collect();
    if own.is_empty() {
        return refused("its backups belong to a shop with another secret. Check --secret-file, and the location");
    }
    let found = own.iter();
    let found = found.filter_map(|(id, newest, _)| Some(format!("{id} (until {})", (*newest)?)));
    let found = found.collect::<Vec<_>>().join(", ");
    if found.is_empty() {
        return refused("it has the shop's settings, but no backup. Copy the whole location");
    }
    own.retain(|(id, newest, _)| newest.is_some() && wanted.is_none_or(|wanted| wanted == *id));
    // The newest backup could be that of a test copy, so the operator chooses.
    let Ok([(cluster, _, contents)]) = <[_; 1]>::try_from(own) else {
        return refused(&format!(
            "the shop has backups of these clusters: {found}. Choose the one that sold last with --cluster"
        ));
    };
    match serde_json::from_slice(&contents?) {
        Ok(copy) => Ok((cluster, copy)),
        // The parser's message could quote a secret.
        Err(_) => refused("this release cannot read the saved settings. Use the release that the shop ran"),
    }
}

/// Writes the staged settings, the secrets and the data. Also returns the time of the restored state.
async fn write_shop(
    options: &Options,
    from: &Location,
    cluster: Uuid,
    copy: &SettingsCopy,
    dir: &ShopDir,
    url: &str,
) -> Result<(Config, Timestamp), CliError> {
    let (staged, new_cluster) = (staged_settings(dir), ops::entropy::random_uuid());
    let settings = copy.settings_for(dir, new_cluster);
    dir.write(&staged, settings.as_bytes())?;
    let config = backup::load_config(Some(&staged))?;
    if !config.is_shop_at(url) {
        return Err(CliError::Invalid(format!(
            "the backups are those of {}, not of {url}. Name that domain",
            config.shop_url()
        )));
    }
    if config.peers.len() > 1 {
        let why = "the backups are those of several nodes. See docs/operators/restore.md";
        return Err(CliError::Invalid(why.to_owned()));
    }
    for (name, bytes) in &copy.secrets {
        dir.write(&dir.secret(name), bytes)?;
    }
    let transfer = Transfer::new(config.backup.key_file.as_deref())?;
    let time = options.time;
    let selection = Selection {
        time,
        cluster: Some(cluster),
    };
    let found = async {
        let chosen = repository::select(from, &transfer, selection).await?;
        let taken_at = transfer.manifest(&chosen).await?.started_at()?;
        Ok::<_, BackupError>((chosen, taken_at))
    };
    let (chosen, taken_at) = found.await.map_err(|error| match error {
        // Its own remedy is an option that this command lacks.
        BackupError::Key { path, .. } => BackupError::Invalid(format!(
            "{}: this backup does not fit the shop's backup key. To skip it, move it out of {from}. To restore it, \
             see docs/operators/restore.md",
            path.display()
        )),
        error => error,
    })?;
    let (at, erased) = (time.map(RestorePoint::Time), options.erased.as_deref());
    backup::restore(&chosen, &transfer, std::slice::from_ref(&config), at, erased).await?;
    let config = match restored_place::replacement(from, dir, &config, cluster).await {
        Some(place) => restored_place::write(dir, &staged, &place)?,
        None => config,
    };
    Ok((config, time.map_or(taken_at, |time| time.min(taken_at))))
}

fn discard_unfinished(dir: &ShopDir) -> Result<(), CliError> {
    let staged = staged_settings(dir);
    if !staged.exists() {
        return Ok(());
    }
    for folder in [dir.data(), dir.secrets()] {
        match fs::remove_dir_all(&folder) {
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            removed => removed.map_err(in_file(&folder))?,
        }
    }
    sync_dir(dir.root()).map_err(in_file(dir.root()))?;
    fs::remove_file(&staged).map_err(in_file(&staged))
}

fn print_next_steps(dir: &ShopDir, config: &Config, domain: &Domain, state_at: Timestamp) {
    let (settings, root) = (shell_word(&dir.settings()), shell_word(dir.root()));
    let domain = domain.authority();
    let backups = config.backup.to.as_deref().unwrap_or_default();
    let now_s = (Platform::os_clock().now_ms() / 1_000).cast_signed();
    let age = SignedDuration::from_secs(now_s - state_at.as_second());
    let age = if age.is_negative() {
        "IN THE FUTURE, so a clock is or was wrong".to_owned()
    } else {
        format!("{age:#} ago")
    };
    // Root would leave files that the service cannot read.
    let (usher, start) = match ShopDir::new(Path::new(SERVICE)) {
        Ok(service) if service.root() == dir.root() => (
            "sudo -u usher usher",
            format!("sudo systemctl enable --now usher-serve@{domain}"),
        ),
        _ => ("usher", format!("usher serve {domain} --dir {root}")),
    };
    print_line(&format!(
        "\nThe shop is restored, and has not been started. Its new backups will go to {backups}.\n\n    \
         RESTORED STATE: {state_at:.0}, which is {age}\n\n\
         All later orders are lost. If there should be a newer backup, stop here, and restore that one.\n\
         Make sure that the old machine no longer runs the shop, and then:\n\n\
         1. Start the shop. It is closed, and only its doors work:\n     {start}\n\
         2. Open the sign-in link above, check what was lost, and resume the shop. That refunds the lost orders.\n\n\
         To resume without a browser, run this before step 1:\n     {usher} backup reconcile --config {settings} --apply"
    ));
}
