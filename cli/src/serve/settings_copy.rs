//! The copy of `node.toml` and `secrets/` beside the backups, with which a restore needs only the shop's secret.
//!
//! The copy has the files with which the node has started. Those that the node reads again while it runs, such as the
//! key of the backups, are brought up to date before each backup. The others wait for a restart, because they have to
//! fit `node.toml`.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use ops::backup::location::Location;
use ops::backup::{saved_settings, scheduled};
use serde::{Deserialize, Serialize};
use server::config::{BackupSettings, Config};
use tokio::runtime::Handle;
use tokio::task::spawn_blocking;
use uuid::Uuid;

use super::directory::{ShopDir, entries, resolve};
use super::paths;
use super::settings::backup_key;
use super::settings_edit::Edit;
use crate::CliError;
use crate::backup::worker::Preparation;

/// Persisted as JSON: `docs/reference/encrypted-backups.md`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SettingsCopy {
    /// The shop's directory, with which the paths in `settings` begin.
    dir: String,
    /// See [`Config::origin_cluster_id`].
    lineage: Uuid,
    settings: String,
    /// The files of `secrets/`, by name.
    pub(super) secrets: BTreeMap<String, Vec<u8>>,
}

impl SettingsCopy {
    fn read(dir: &ShopDir, lineage: Uuid) -> Result<Self, CliError> {
        let mut copy = Self {
            dir: dir.root().display().to_string(),
            // Only this machine can tell which paths lead into the directory by another spelling.
            settings: paths::move_into(&paths::read_settings(dir)?, dir, None),
            lineage,
            secrets: BTreeMap::new(),
        };
        for name in entries(&dir.secrets())? {
            if dir.secret(&name).is_file() {
                copy.read_secret(dir, name);
            }
        }
        Ok(copy)
    }

    /// A file that cannot be read is of no use to the node either, and must not keep the others from being saved.
    fn read_secret(&mut self, dir: &ShopDir, name: String) {
        match std::fs::read(dir.secret(&name)) {
            Ok(bytes) => drop(self.secrets.insert(name, bytes)),
            Err(error) => tracing::warn!(%error, name, "a file of secrets/ cannot be saved"),
        }
    }

    /// The name of `path` among the secrets.
    fn name_of(&self, dir: &ShopDir, path: &Path) -> Option<String> {
        let path = resolve(path).ok()?;
        let is_same = |name: &&String| resolve(&dir.secret(name)).is_ok_and(|it| it == path);
        self.secrets.keys().find(is_same).cloned()
    }

    /// The settings for a new cluster in `dir`. The text is edited, so that the operator's comments stay.
    pub(super) fn settings_for(&self, dir: &ShopDir, cluster: Uuid) -> String {
        let lineage = self.lineage;
        let data_dir = toml::Value::from(dir.data().display().to_string());
        let mut text = format!("cluster_id = \"{cluster}\"\nlineage = \"{lineage}\"\ndata_dir = {data_dir}\n");
        let is_replaced = |line: &str| {
            let key = line.split_once('=').map(|(key, _)| key.trim());
            matches!(key, Some("cluster_id" | "lineage" | "data_dir"))
        };
        let moved = paths::move_into(&self.settings, dir, Some(Path::new(&self.dir)));
        for line in moved.lines().filter(|line| !is_replaced(line)) {
            text.extend([line, "\n"]);
        }
        text
    }
}

/// The settings with which the node runs, and their copy.
pub(super) struct Keeper {
    dir: ShopDir,
    running: Mutex<(Config, SettingsCopy)>,
}

impl Keeper {
    pub(super) fn new(dir: &ShopDir, config: &Config) -> Result<Arc<Self>, CliError> {
        let at_start = SettingsCopy::read(dir, config.origin_cluster_id())?;
        if let Some(warning) = unsaved_key(dir, config) {
            tracing::warn!("{warning}");
        }
        Ok(Arc::new(Self {
            dir: dir.clone(),
            running: Mutex::new((config.clone(), at_start)),
        }))
    }

    fn running(&self) -> MutexGuard<'_, (Config, SettingsCopy)> {
        self.running.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Writes another place into `node.toml` and into the copy. After an error, neither has changed.
    pub(super) fn move_backups(&self, edit: &Edit, to: &BackupSettings) -> Result<(), CliError> {
        let (dir, mut running) = (&self.dir, self.running());
        let (config, copy) = &mut *running;
        let settings = edit.of_text(&copy.settings).map_err(CliError::Failed)?;
        dir.write(&dir.settings(), edit.of_file(&dir.settings())?.as_bytes())?;
        copy.settings = paths::move_into(&settings, dir, None);
        let former = std::mem::replace(&mut config.backup, to.clone()).s3_keys_file;
        if let Some(name) = former.and_then(|path| copy.name_of(dir, &path)) {
            copy.secrets.remove(&name);
        }
        if let Some(name) = to.s3_keys_file.as_deref().and_then(Path::file_name) {
            copy.read_secret(dir, name.to_string_lossy().into_owned());
        }
        Ok(())
    }

    /// The step before each backup that stores the copy, unless the location has it.
    ///
    /// It waits for `has_started`, so that settings which fail never replace the last working ones.
    pub(super) fn before_backup(self: Arc<Self>, has_started: Shared<BoxFuture<'static, ()>>) -> Preparation {
        Box::new(move || {
            let (keeper, has_started) = (self.clone(), has_started.clone());
            async move {
                has_started.await;
                // A mount that hangs must not block one of the node's threads.
                let saved = spawn_blocking(move || {
                    let (config, copy) = keeper.running().clone();
                    let saved = Handle::current().block_on(save(&keeper.dir, &config, copy));
                    saved.map_err(|error| format!("cannot save the settings first: {error}"))
                });
                saved.await.map_err(io::Error::other)?.map_err(io::Error::other)
            }
            .boxed()
        })
    }
}

/// The warning that the copy lacks the key of the backups.
pub fn unsaved_key(dir: &ShopDir, config: &Config) -> Option<String> {
    let path = config.backup.key_file.as_deref()?;
    // `before_backup` and `is_current` report a directory that cannot be read.
    let copy = SettingsCopy::read(dir, config.origin_cluster_id()).ok()?;
    copy.name_of(dir, path).is_none().then(|| {
        format!(
            "backup.key_file is not saved with the backups, because it is not a file in {}. Without {}, the shop's secret \
             cannot restore them",
            dir.secrets().display(),
            path.display()
        )
    })
}

/// Whether the place of the backups has a copy of the files as they are now.
pub async fn is_current(dir: &ShopDir, config: &Config) -> Result<bool, CliError> {
    let wanted = SettingsCopy::read(dir, config.origin_cluster_id())?;
    let to = Location::of(&config.backup).map_err(CliError::Invalid)?;
    Ok(stored_copy(&to, config).await? == Some(wanted))
}

/// The cluster's copy in a location. `None` if it is missing or damaged.
async fn stored_copy(to: &Location, config: &Config) -> Result<Option<SettingsCopy>, CliError> {
    let all = saved_settings::read_all(to, backup_key(&config.root_secret()?)).await?;
    let own = all.into_iter().find(|it| it.cluster == config.cluster_id);
    Ok(own.and_then(|it| serde_json::from_slice(&it.contents?.ok()?).ok()))
}

/// The files that a running node reads again.
fn reloaded_files(config: &Config) -> Vec<&PathBuf> {
    let mut files = Vec::from_iter(&config.backup.key_file);
    files.extend(&config.backup.s3_keys_file);
    if let Some(mail) = &config.mail {
        files.extend(mail.password_file.iter().chain(&mail.token_file));
    }
    files.extend(config.https.iter().flat_map(|it| [&it.cert, &it.key]));
    files.extend(config.tls.iter().flat_map(|it| [&it.ca, &it.cert, &it.key]));
    files.extend(config.acme.iter().flat_map(|it| &it.ca));
    files
}

/// # Errors
/// The stored copy may lack the present key of the backups, so none may be taken.
async fn save(dir: &ShopDir, config: &Config, mut copy: SettingsCopy) -> Result<(), CliError> {
    for path in reloaded_files(config) {
        if let Some(name) = copy.name_of(dir, path) {
            copy.read_secret(dir, name);
        }
    }
    // It refuses an invalid key file, which must not replace the keys of the stored backups.
    let to = scheduled::open(&config.backup)?.0;
    let stored = stored_copy(&to, config).await?;
    if stored.as_ref() == Some(&copy) {
        return Ok(());
    }
    let key_file = config.backup.key_file.as_deref();
    let key_name = key_file.and_then(|path| copy.name_of(dir, path));
    let has_key =
        stored.is_some_and(|stored| key_name.is_none_or(|name| stored.secrets.get(&name) == copy.secrets.get(&name)));
    let contents = serde_json::to_vec(&copy).expect("a copy is plain data");
    let key = backup_key(&config.root_secret()?);
    match saved_settings::store(&to, config.cluster_id, key, &contents).await {
        Ok(()) => tracing::info!(%to, "saved an encrypted copy of the settings"),
        // The backup goes ahead, because it begins by making space in a full location.
        Err(error) if has_key => {
            tracing::warn!(%error, "the backups keep a former copy of the settings")
        }
        Err(error) => return Err(error.into()),
    }
    Ok(())
}
