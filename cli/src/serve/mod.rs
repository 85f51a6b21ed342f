//! `usher serve`: a shop on one machine, from an empty directory.
//!
//! ```text
//! empty ─► draft ─► setup pages ─► node.toml ─► cluster, first admin ─► draft removed ─► the node listens
//! ```
//!
//! Until the draft is removed, a start leads to the setup pages, every step can be repeated, and nothing is sold.
//! Afterwards a start only runs the node from `node.toml`, which belongs to the operator.

pub(crate) mod answers;
mod backup_move;
pub(crate) mod backup_place;
mod cluster_tls;
pub(crate) mod connect;
pub(crate) mod directory;
pub(crate) mod domain;
pub(crate) mod draft;
mod founding;
mod going_live;
pub(crate) mod link_command;
pub(crate) mod local_node;
mod node;
mod opener;
mod opening;
pub(crate) mod paths;
mod restore;
mod restored_place;
mod settings;
pub(crate) mod settings_copy;
mod settings_edit;
pub(crate) mod setup;
mod setup_listeners;
pub(crate) mod site;
pub(crate) mod stripe;
mod terminal;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use futures::FutureExt as _;
use server::Server;
use server::settings::Layers;

use self::directory::ShopDir;
pub(crate) use self::settings::backup_key;
pub(crate) use self::stripe::{TEST_MODE, has_test_keys};
use crate::CliError;

/// Runs a shop on this machine, with HTTPS and backups.
///
/// The first start prints a link to the setup in the browser. The domain has to point at this machine, and
/// the ports 80 and 443 have to be reachable from the internet, because the certificate comes from Let's
/// Encrypt. Starting the command accepts their subscriber agreement.
///
/// A flag that is left out keeps its value from earlier starts.
///
/// The setup writes ordinary settings to DIR/node.toml. Later starts run the node from that file like `usher
/// start`. Only an admin who moves the backups changes it.
#[derive(Debug, clap::Args)]
pub struct Args {
    #[command(flatten)]
    site: site::Options,
    /// The shop's directory: settings, secrets, data and backups.
    #[arg(long, value_name = "DIR", default_value = directory::DEFAULT)]
    dir: PathBuf,
    /// After the directory was moved or copied: make the paths in its node.toml lead to its own files, and exit.
    #[arg(long, conflicts_with = "restore")]
    moved: bool,
    #[command(flatten)]
    restore: restore::Options,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    // Before the directory is created, so that wrong flags change nothing.
    let site = args.site.site(None)?;
    let dir = ShopDir::new(&args.dir)?;
    if args.moved {
        dir.act_as_owner()?;
        // Before the lock, which would create a missing directory.
        paths::read_settings(&dir)?;
    }
    let created = Vec::from_iter(dir.root().ancestors().take_while(|it| !it.exists()));
    let _lock = dir.lock()?;
    if args.moved {
        return paths::adopt(&dir);
    }
    if args.restore.is_requested() {
        let restored = restore::run(&args.restore, &dir, &site.domain).await;
        // Only empty directories can be removed, so the files of an unfinished restore stay for the next one.
        if restored.is_err()
            && let Err(error) = created.iter().try_for_each(std::fs::remove_dir)
        {
            tracing::warn!(%error, "the directory of the failed restore remains");
        }
        return restored;
    }
    restore::check_not_interrupted(&dir)?;
    if !dir.is_open() {
        return opening::run(&dir, &args.site).await;
    }
    let config = dir.load_settings()?;
    args.site.check_against(&config, &dir)?;
    paths::check_are_own(&dir, &config)?;
    node::check_has_data(&dir, &config)?;
    dir.remove_setup()?;
    let stop = crate::interrupted().boxed();
    let prepare = async |server: &Server| {
        opening::prepare_open_shop(server, &config);
        Ok(())
    };
    node::run(&dir, &config, stop, prepare, || ()).await
}

/// The refusals of `usher serve` that also apply when `usher start` runs the settings in a shop's directory.
pub(crate) fn check_before_start(args: &crate::start::Args) -> Result<(), CliError> {
    // `usher start` reports a file that cannot be read.
    let file = args.config.as_ref().and_then(|it| it.canonicalize().ok());
    let Some(Ok(dir)) = file.as_deref().and_then(Path::parent).map(ShopDir::new) else {
        return Ok(());
    };
    // The setup can still replace the secret and the data that an interrupted opening has left, so they must not sell.
    if dir.draft().exists() {
        return Err(CliError::Invalid(format!(
            "the setup of the shop in {} is unfinished. Finish it with `usher serve`",
            dir.root().display()
        )));
    }
    if let Some(dir) = shop_of(file.as_deref()) {
        let settings = Layers::from_process(file, args.set.clone()).resolve()?;
        paths::check_are_own(&dir, &settings.config)?;
    }
    Ok(())
}

/// The shop to which a settings file belongs, if `usher serve` has written it.
pub(crate) fn shop_of(file: Option<&Path>) -> Option<ShopDir> {
    let file = file?.canonicalize().ok()?;
    let dir = ShopDir::new(file.parent()?).ok()?;
    // Only `usher serve` writes `operator.env`.
    (file == dir.settings() && dir.operator_env().exists()).then_some(dir)
}

/// Refuses the settings in a copied or moved shop's directory, with which a command would change the data of the
/// original.
pub(crate) fn check_not_copied(file: Option<&Path>) -> Result<(), CliError> {
    match shop_of(file) {
        Some(dir) => paths::check_are_own(&dir, &dir.load_settings()?),
        None => Ok(()),
    }
}
