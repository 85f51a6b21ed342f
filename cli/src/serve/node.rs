//! The node of a shop. It runs as in `usher start`, while the cluster's certificates and the copy of the settings are
//! kept current.

use std::process::ExitCode;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use catalogue::backend::Backend;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use raft_node::platform::Platform;
use server::Server;
use server::closed_shop::is_open;
use server::config::Config;
use tokio::sync::Notify;

use super::backup_move;
use super::cluster_tls::{self, shell_word};
use super::directory::ShopDir;
use super::settings_copy::Keeper;
use crate::backup::schedule::has_data;
use crate::backup::worker::ShopBackups;
use crate::start::{self, Hooks};
use crate::{CliError, print_line};

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Refuses a single node that has lost its data. It would wait for `usher init`, and then show an empty shop.
pub fn check_has_data(dir: &ShopDir, config: &Config) -> Result<(), CliError> {
    let (data_dir, settings) = (&config.data_dir, dir.settings());
    ops::backup::data_dir::check_not_interrupted(data_dir)?;
    if config.peers.len() > 1 || has_data(data_dir) {
        return Ok(());
    }
    let remedy = if has_data(&dir.data()) {
        format!(
            "Mount its disk. If the shop's directory has the current data, correct `data_dir` in {}",
            settings.display()
        )
    } else {
        "Mount its disk, or restore a backup (docs/operators/serve-restore.md)".to_owned()
    };
    Err(CliError::Invalid(format!(
        "the shop's data is missing in {}, and it does not start empty. {remedy}",
        data_dir.display()
    )))
}

/// Runs the node until `stop` resolves. `listening` is called when it accepts requests.
pub async fn run(
    dir: &ShopDir,
    config: &Config,
    stop: BoxFuture<'static, ()>,
    before_listening: impl AsyncFnOnce(&Server) -> Result<(), CliError>,
    listening: impl FnOnce(),
) -> Result<ExitCode, CliError> {
    cluster_tls::ensure(dir, config)?;
    let args = start::Args {
        config: Some(dir.settings()),
        ..start::Args::default()
    };
    let listens = Arc::new(Notify::new());
    let has_started = {
        let listens = listens.clone();
        async move { listens.notified().await }.boxed().shared()
    };
    let backend = OnceLock::new();
    let keeper = Keeper::new(dir, config)?;
    let hooks = Hooks {
        before_listening: async |server: &Server| {
            backend.get_or_init(|| server.context().backend.clone());
            backup_move::offer(server, dir, config, keeper.clone());
            before_listening(server).await
        },
        backups: Some(ShopBackups {
            prepare: keeper.clone().before_backup(has_started.clone()),
            own_dir: dir.backups(),
        }),
        listening: listens,
        stop,
    };
    let upkeep = async {
        has_started.await;
        listening();
        let renewing = cluster_tls::keep_renewing(dir, config);
        futures::future::join(announce(dir, config, backend.get()), renewing)
            .await
            .1
    };
    tokio::select! {
        biased;
        ended = start::run_with(args, |platform| platform, hooks) => ended,
        never = upkeep => match never {},
    }
}

/// Says that the shop is open as soon as browsers can reach it.
async fn announce(dir: &ShopDir, config: &Config, backend: Option<&Arc<dyn Backend>>) {
    let url = config.shop_url();
    if lacks_certificate(config) {
        print_line(&format!("Waiting for the certificate of {url} ..."));
    }
    while lacks_certificate(config) {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    if let Some(backend) = backend.filter(|_| config.lineage.is_some()) {
        await_resume(&**backend, &url).await;
    }
    print_line(&format!(
        "The shop is open at {url}, and its back office at {url}/organizer\nIt sells only while this command runs.\nFor the operators' commands, first run: . {}",
        shell_word(&dir.operator_env())
    ));
}

async fn await_resume(backend: &dyn Backend, url: &str) {
    let mut is_announced = false;
    while !is_open(backend) {
        if !is_announced && backend.ready().is_ok() {
            print_line(&format!(
                "The restored shop is closed. Sign in with the link of the restore, and resume it at {url}/organizer"
            ));
            is_announced = true;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// The node logs why an order fails or a file cannot be used.
fn lacks_certificate(config: &Config) -> bool {
    let now_s = Platform::os_clock().now_ms() / 1_000;
    // A damaged file of a house's domain must not keep the message back.
    let mut shop = config.clone();
    shop.domains.clear();
    let hosts = server::acme::status(&shop).unwrap_or_default();
    let validity = hosts.first().and_then(|host| host.validity.as_ref());
    config.acme.is_some() && validity.is_none_or(|it| it.until_s <= now_s)
}
