//! `usher secret`: the replacement of a cluster's `secret`, which a node otherwise refuses.

use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::process::ExitCode;

use catalogue::text;
use server::config::Config;
use server::secret_fingerprint;

use crate::backup::load_config;
use crate::backup::schedule::has_data;
use crate::serve::directory::{BACKUP_KEY, ShopDir, read_if_present};
use crate::serve::{backup_key, check_not_copied, shop_of};
use crate::{CliError, print_line};

const LOSSES: &str = "\
With another secret, the shop loses:
  - the codes of all sold tickets. The tickets get new ones, which their holders do not have; scanners need a new setup
  - all accounts, with their sessions, passkeys and staff roles. Buyers no longer find their orders, and members lose their houses
  - everything that is encrypted: names, email and invoice addresses, answers, notes, bank records, details of imported tickets,
    remarks of till closings, unsent emails, and the URLs of webhooks
  - the links in sent emails, positions in waiting rooms, wallet passes, and the keys that sign webhooks and backends' tokens
It keeps events, seats, orders, payments, the journal and API keys. Earlier backups can be restored only with the former secret.";

#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Makes a node accept a new secret, after the former one was lost or has leaked. Tickets and accounts become
    /// unknown.
    ///
    /// Stop all nodes, and put the new secret into their settings. Then run this command for each core and shard node,
    /// as the node's user. Without --apply it only lists what is lost.
    Replace {
        /// The node's configuration file (TOML), with the new secret.
        #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
        config: Option<PathBuf>,
        /// Accept the losses.
        #[arg(long)]
        apply: bool,
    },
}

pub fn run(Args::Replace { config: file, apply }: Args) -> Result<ExitCode, CliError> {
    if !apply {
        print_line(LOSSES);
        print_line("Nothing was changed. To accept this, repeat the command with --apply");
        return Ok(ExitCode::SUCCESS);
    }
    check_not_copied(file.as_deref())?;
    let config = load_config(file.as_deref())?;
    let dir = &config.data_dir;
    let in_dir = |source| CliError::File {
        path: dir.clone(),
        source,
    };
    let refused = |why: &str| Err(CliError::Invalid(format!("{}: {why}", dir.display())));
    // The node could not read a file of another user.
    if std::fs::metadata(dir).map_err(in_dir)?.uid() != rustix::process::geteuid().as_raw() {
        return refused("run this command as the user who owns the directory");
    }
    if !has_data(dir) {
        return refused("it has no data, so the node takes the secret of its cluster");
    }
    if secret_fingerprint::matches_file(&config)? == Some(true) {
        return refused("it has the secret of the settings already. Put the new one into them first");
    }
    if let Some(shop) = shop_of(file.as_deref()) {
        renew_backup_key(&shop, &config)?;
    }
    secret_fingerprint::write(&config, dir).map_err(in_dir)?;
    print_line(LOSSES);
    print_line(
        "The node now accepts the new secret. Save it on another machine, and continue with docs/operators/replace-secret.md",
    );
    Ok(ExitCode::SUCCESS)
}

/// The setup of `usher serve` has derived the key of the backups from the former secret. That key stays, for the
/// earlier backups.
fn renew_backup_key(shop: &ShopDir, config: &Config) -> Result<(), CliError> {
    let path = shop.secret(BACKUP_KEY);
    if config.backup.key_file.as_ref() != Some(&path) {
        return Ok(());
    }
    let key = text::hex(&backup_key(&config.root_secret()?));
    let former = read_if_present(&path)?.unwrap_or_default();
    shop.write(&path, format!("{key}\n{former}").as_bytes())
}
