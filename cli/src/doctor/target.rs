//! The shop or node that is checked: its settings, and whether it runs.

use std::path::Path;

use server::config::Config;
use server::settings::Layers;

use super::Args;
use super::finding::Finding;
use crate::CliError;
use crate::serve::directory::ShopDir;
use crate::serve::draft::Draft;
use crate::serve::local_node::{accepts_connections, admin_address, use_operator_certificate};
use crate::serve::paths;

pub const CORRECT_SETTINGS: &str = "correct the settings, and restart the node (docs/operators/settings.md)";

pub struct Target {
    /// During the setup, the settings that are known before any answer.
    pub config: Config,
    /// `None` for a node that `usher serve` has not set up.
    pub dir: Option<ShopDir>,
    pub is_set_up: bool,
    /// Whether a process listens at the node's public address.
    pub is_running: bool,
    /// `host:port` of the admin listener, with a host that the node's certificate should name.
    pub admin: String,
}

impl Target {
    /// # Errors
    /// The finding that there are no settings to check.
    pub async fn open(args: &Args) -> Result<Self, Finding> {
        let failed = |error: CliError| Finding::failed("settings", error, CORRECT_SETTINGS);
        let file = args.config.as_deref().filter(|_| args.dir.is_none());
        let dir = match file {
            Some(file) => shop_of(file),
            None => Some(ShopDir::find(args.dir.as_deref()).map_err(failed)?),
        };
        let (config, is_set_up) = match &dir {
            Some(dir) => load_shop(dir)?,
            None => (load(file).map_err(failed)?, true),
        };
        Ok(Self {
            // The admin listener would log a connection without a handshake.
            is_running: accepts_connections(config.http).await,
            admin: args.admin.clone().unwrap_or_else(|| admin_address(&config)),
            config,
            dir,
            is_set_up,
        })
    }

    pub fn unfinished_setup(&self) -> Finding {
        let remedy = "run `usher setup-link`, and open the link that it prints";
        Finding::failed("setup", "is not finished, so nothing is sold", remedy)
    }

    /// Does nothing for a node that `usher serve` has not set up.
    pub fn use_operator_certificate(&self) -> Result<(), String> {
        match &self.dir {
            Some(dir) => use_operator_certificate(dir, &self.config),
            None => Ok(()),
        }
    }
}

fn load(file: Option<&Path>) -> Result<Config, CliError> {
    let layers = Layers::from_process(file.map(Path::to_owned), Vec::new());
    Ok(layers.resolve()?.config)
}

/// The directory of `usher serve` whose settings are in `file`, as `operator.env` names them.
fn shop_of(file: &Path) -> Option<ShopDir> {
    let file = std::path::absolute(file).ok()?;
    let dir = ShopDir::new(file.parent()?).ok()?;
    (file.ends_with("node.toml") && dir.operator_env().exists()).then_some(dir)
}

/// The settings of a shop, and whether its setup is finished.
fn load_shop(dir: &ShopDir) -> Result<(Config, bool), Finding> {
    let root = dir.root().display();
    let no_shop = |why: &dyn std::fmt::Display| {
        let remedy =
            "name the shop's directory with --dir, or a node's settings with --config. For the service, use sudo";
        Finding::failed("settings", format!("no shop can be read in {root}: {why}"), remedy)
    };
    let failed = |error: CliError| Finding::failed("settings", error, CORRECT_SETTINGS);
    dir.root().read_dir().map_err(|error| no_shop(&error))?;
    // Root could read files that the service cannot.
    dir.act_as_owner().map_err(|error| no_shop(&error))?;
    if dir.is_open() {
        let config = dir.load_settings().map_err(failed)?;
        // The other checks would examine the former directory.
        paths::check_are_own(dir, &config)
            .map_err(|error| Finding::failed("settings", error, "run that command, and check again"))?;
        return Ok((config, true));
    }
    match Draft::load(dir).map_err(failed)? {
        Some(draft) => Ok((draft.initial_config().map_err(failed)?, false)),
        None => Err(no_shop(&"it has no node.toml")),
    }
}
