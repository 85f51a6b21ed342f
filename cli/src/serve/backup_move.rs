//! The change of the backups' place by an admin, while the shop runs. It is written to `node.toml`, so it outlasts a
//! restart.

use std::path::Path;
use std::sync::Arc;

use api_types::backup_place::{BackupPlace, NewBackupPlace};
use api_types::problem::{Code, Problem};
use base::config::backup_places::BackupPlaces;
use base::config::destinations::Destinations;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use ops::entropy::random_hex;
use server::Server;
use server::backup_status::BackupStatus;
use server::config::{BackupSettings, Config};
use tokio::task::spawn_blocking;

use super::backup_place::{Place, Reason, Refusal, TEST_TIME_MAX};
use super::directory::{ShopDir, in_file};
use super::settings::{PLACE_KEYS, given_place, place_table};
use super::settings_copy::Keeper;
use super::settings_edit::Edit;
use crate::backup::place_risk;
use crate::{CliError, failed};

#[derive(Clone)]
struct Mover(Arc<Shop>);

struct Shop {
    dir: ShopDir,
    config: Config,
    destinations: Destinations,
    status: Arc<BackupStatus>,
    keeper: Arc<Keeper>,
    /// Held while the files are changed.
    turn: std::sync::Mutex<()>,
}

/// Lets the shop's admins move its backups, if that changes all that decides on their place, and if they are encrypted.
pub fn offer(server: &Server, dir: &ShopDir, config: &Config, keeper: Arc<Keeper>) {
    let is_encrypted = config.backup.place().is_some() && config.backup.key_file.is_some();
    if !is_encrypted || config.peers.len() > 1 || given_place().is_some() {
        return;
    }
    let context = server.context();
    let shop = Shop {
        dir: dir.clone(),
        config: config.clone(),
        destinations: context.config.webhook_destinations.clone(),
        status: server.admin().backups.clone(),
        keeper,
        turn: std::sync::Mutex::default(),
    };
    let mover: Arc<dyn BackupPlaces> = Arc::new(Mover(Arc::new(shop)));
    context.backup_places.get_or_init(|| mover);
}

impl Shop {
    fn settings(&self) -> BackupSettings {
        self.status.settings(&self.config)
    }

    /// An admin may not be the machine's operator, so a new endpoint has the limits of a webhook.
    async fn check_endpoint(&self, endpoint: &str) -> Result<(), Reason> {
        if self.settings().s3_endpoint.as_deref() == Some(endpoint) {
            return Ok(());
        }
        let url = self.destinations.check_url(endpoint);
        let url = url.map_err(|_| Reason::NotPublic)?;
        let host = url.host().unwrap_or_default().trim_matches(['[', ']']);
        let found = tokio::net::lookup_host((host, 0)).await;
        let mut addresses = found.map_err(|error| Reason::failed(format!("{host}: {error}")))?;
        if addresses.all(|it| self.destinations.allows_address(it.ip())) {
            Ok(())
        } else {
            Err(Reason::NotPublic)
        }
    }

    fn store(&self, place: &Place) -> Result<(), CliError> {
        let _turn = self.turn.lock();
        let (dir, former) = (&self.dir, self.settings());
        // A new name, so that a crash cannot leave the former bucket with the keys of this one.
        let values = place_table(dir, place, &format!("s3-{}.keys", random_hex(4)))?;
        let new: BackupSettings = values.clone().try_into().map_err(failed)?;
        let settings = BackupSettings {
            to: new.to,
            s3_keys_file: new.s3_keys_file,
            s3_endpoint: new.s3_endpoint,
            s3_region: new.s3_region,
            ..former.clone()
        };
        let edit = Edit {
            table: "backup",
            replaced: &PLACE_KEYS,
            values: &values,
        };
        let written = self.keeper.move_backups(&edit, &settings);
        if written.is_ok() {
            self.status.move_to(settings.clone());
        }
        let unused = if written.is_ok() { former } else { settings };
        if let Err(error) = self.remove_keys(unused.s3_keys_file.as_deref()) {
            tracing::warn!(%error, "unused keys of a bucket remain");
        }
        written
    }

    /// A file outside `secrets/` is the operator's.
    fn remove_keys(&self, file: Option<&Path>) -> Result<(), CliError> {
        match file.filter(|file| file.starts_with(self.dir.secrets())) {
            Some(file) => std::fs::remove_file(file).map_err(in_file(file)),
            None => Ok(()),
        }
    }
}

impl Mover {
    /// A mount that hangs must not block one of the node's threads.
    async fn place(&self, entered: &NewBackupPlace) -> Result<Place, Refusal> {
        let (shop, entered) = (self.0.clone(), entered.clone());
        let read = spawn_blocking(move || Place::of(&entered, &shop.dir));
        match tokio::time::timeout(TEST_TIME_MAX, read).await {
            Ok(Ok(place)) => place,
            _ => Err(Reason::failed("it does not answer").at("directory")),
        }
    }
}

impl BackupPlaces for Mover {
    fn present(&self) -> BoxFuture<'_, BackupPlace> {
        Box::pin(async move {
            let settings = self.0.settings();
            let to = settings.to.unwrap_or_default();
            let shared = place_risk::shares_disk(&to, &self.0.config.data_dir).await;
            BackupPlace {
                to,
                endpoint: settings.s3_endpoint,
                region: settings.s3_region,
                is_on_same_disk: shared.ok(),
            }
        })
    }

    fn test<'a>(&'a self, entered: &'a NewBackupPlace) -> BoxFuture<'a, Result<String, Problem>> {
        let test = async move {
            let (shop, place) = (&self.0, self.place(entered).await?);
            if let Some(endpoint) = place.endpoint() {
                let checked = shop.check_endpoint(endpoint).await;
                checked.map_err(|reason| reason.at("endpoint"))?;
            }
            let clusters = [shop.config.cluster_id, shop.config.origin_cluster_id()];
            place.test(clusters).await?;
            Ok::<_, Refusal>(place.name(&shop.dir))
        };
        test.map(|tested| tested.map_err(Problem::from)).boxed()
    }

    fn move_to(&self, entered: NewBackupPlace) -> BoxFuture<'_, Result<(), Problem>> {
        Box::pin(async move {
            let (shop, place) = (self.0.clone(), self.place(&entered).await?);
            // It also ends if the request is abandoned.
            let stored = spawn_blocking(move || shop.store(&place)).await;
            stored.map_err(failed).flatten().map_err(|error| {
                tracing::error!(%error, "the place of the backups cannot be stored");
                Problem::new(Code::INTERNAL, "the shop's settings cannot be written")
            })
        })
    }
}
