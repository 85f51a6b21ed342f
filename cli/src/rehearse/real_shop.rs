//! The requests of a rehearsal to the real shop. All of them are reads.

use std::path::{Path, PathBuf};
use std::time::Duration;

use ops::admin_client::{AdminClient, AdminError};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use server::admin::{BusyQueue, Original};

use crate::CliError;
use crate::serve::directory::ShopDir;
use crate::serve::local_node::{admin_address, use_operator_certificate};
use crate::serve::shop_of;

const DEFAULT_ADMIN: &str = "127.0.0.1:8091";
const WATCH_INTERVAL: Duration = Duration::from_secs(2);
/// A shop that stays silent for this many questions may suffer from the rehearsal.
const SILENCES_MAX: u32 = 5;

pub struct RealShop(AdminClient);

impl RealShop {
    pub fn find(admin: Option<&str>, dir: Option<&Path>) -> Result<Self, CliError> {
        if let Some(admin) = admin {
            return Ok(Self(AdminClient::new(admin)?));
        }
        let settings = std::env::var_os("USHER_CONFIG").map(PathBuf::from);
        let shop = match shop_of(settings.as_deref()).filter(|_| dir.is_none()) {
            Some(shop) => shop,
            None => ShopDir::find(dir)?,
        };
        if dir.is_none() && !shop.root().exists() {
            return Ok(Self(AdminClient::new(DEFAULT_ADMIN)?));
        }
        shop.act_as_owner()?;
        if !shop.is_open() {
            return Err(CliError::Invalid(format!(
                "{} has no shop whose setup is finished. Name the shop with --dir, or a node with --admin",
                shop.root().display()
            )));
        }
        let config = shop.load_settings()?;
        use_operator_certificate(&shop, &config).map_err(CliError::Failed)?;
        Ok(Self(AdminClient::new(&admin_address(&config))?))
    }

    pub async fn original(&self, event: &str) -> Result<Original, CliError> {
        let name = utf8_percent_encode(event, NON_ALPHANUMERIC);
        let path = format!("/admin/events/{name}/original");
        let original = self.0.get_json_unless(&path, 404).await?;
        original.ok_or_else(|| {
            CliError::Invalid(format!(
                "the shop at {} has no event or tour {event:?}. Name a published one by the part of its address that follows /e/",
                self.0.name()
            ))
        })
    }

    pub async fn check_is_quiet(&self) -> Result<(), CliError> {
        let queues: Vec<BusyQueue> = self.0.get_json("/admin/queues").await?;
        let Some(BusyQueue { name, waiting }) = queues.first() else {
            return Ok(());
        };
        Err(CliError::Failed(format!(
            "real buyers come first: the queue of {name:?} has {waiting} waiting. Rehearse when it is empty"
        )))
    }

    /// Resolves when the rehearsal has to stop.
    pub async fn watch(&self) -> CliError {
        let mut silences = 0;
        loop {
            tokio::time::sleep(WATCH_INTERVAL).await;
            match self.check_is_quiet().await {
                Ok(()) => silences = 0,
                Err(CliError::Admin(AdminError::Unreachable { .. } | AdminError::Refused { .. }))
                    if silences < SILENCES_MAX =>
                {
                    silences += 1
                }
                Err(error) => return error,
            }
        }
    }
}
