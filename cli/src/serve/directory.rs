//! The shop's directory: its paths, its lock, and durable writes. All its files belong to its owner, who alone can read
//! them.

use std::fs::{self, DirBuilder, File, TryLockError};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{DirBuilderExt, MetadataExt};
use std::os::unix::process::CommandExt;
use std::path::{Component, Path, PathBuf};
use std::process::Command;

use raft_node::platform::private_files;
use rustix::process::geteuid;
use server::config::Config;
use server::durable_file::{self, sync_dir};
use server::settings::Layers;

use crate::CliError;

pub const DEFAULT: &str = "usher-shop";
/// The directory of the Debian package's service.
pub const SERVICE: &str = "/var/lib/usher-shop";

pub const STRIPE_KEY: &str = "stripe.key";
pub const STRIPE_WEBHOOK_SECRET: &str = "stripe-webhook.secret";
pub const MAIL_PASSWORD: &str = "smtp.password";
pub const BACKUP_KEY: &str = "backup.key";
pub const S3_KEYS: &str = "s3.keys";

/// What the directory can contain before it has settings, besides the entries of an empty volume.
const OWN_NAMES: [&str; 7] = [
    "secrets",
    "tls",
    "operator.env",
    "certificates",
    "data",
    "backups",
    "setup",
];

/// The path is [resolved](resolve) and valid UTF-8, so that it can be written into the settings.
#[derive(Clone, Debug)]
pub struct ShopDir(PathBuf);

/// Keeps other processes from running the shop until it is dropped.
pub struct Lock {
    _directory: File,
}

impl ShopDir {
    /// Creates nothing.
    pub fn new(path: &Path) -> Result<Self, CliError> {
        let root = resolve(path).map_err(in_file(path))?;
        match root.to_str() {
            Some(text) if !text.contains(char::is_control) => Ok(Self(root)),
            _ => Err(CliError::Invalid(format!(
                "{root:?}: the path of a shop has to be UTF-8 without control characters. Choose another --dir"
            ))),
        }
    }

    /// The directory of an existing shop: the given one, else the default, else that of the service.
    pub fn find(given: Option<&Path>) -> Result<Self, CliError> {
        let mut usual = [DEFAULT, SERVICE].map(Path::new).into_iter();
        let found = given.or_else(|| usual.find(|path| path.exists()));
        Self::new(found.unwrap_or(Path::new(DEFAULT)))
    }

    pub fn root(&self) -> &Path {
        &self.0
    }

    pub fn settings(&self) -> PathBuf {
        self.0.join("node.toml")
    }

    pub fn secrets(&self) -> PathBuf {
        self.0.join("secrets")
    }

    pub fn secret(&self, name: &str) -> PathBuf {
        self.secrets().join(name)
    }

    /// The cluster's own certificates.
    pub fn tls(&self) -> PathBuf {
        self.0.join("tls")
    }

    pub fn operator_env(&self) -> PathBuf {
        self.0.join("operator.env")
    }

    /// The certificates from ACME.
    pub fn certificates(&self) -> PathBuf {
        self.0.join("certificates")
    }

    pub fn data(&self) -> PathBuf {
        self.0.join("data")
    }

    pub fn backups(&self) -> PathBuf {
        self.0.join("backups")
    }

    pub fn setup(&self) -> PathBuf {
        self.0.join("setup")
    }

    /// Exists exactly as long as the setup is unfinished.
    pub fn draft(&self) -> PathBuf {
        self.setup().join("draft.json")
    }

    pub fn is_open(&self) -> bool {
        self.settings().exists() && !self.draft().exists()
    }

    /// `node.toml` with this process's environment, as `usher start` reads it.
    pub fn load_settings(&self) -> Result<Config, CliError> {
        let layers = Layers::from_process(Some(self.settings()), Vec::new());
        Ok(layers.resolve()?.config)
    }

    /// Creates the directory if it is missing, and locks it.
    ///
    /// # Errors
    /// It belongs to a trial or to another user, has foreign content, or is locked. Nothing was changed then.
    pub fn lock(&self) -> Result<Lock, CliError> {
        let (root, shown) = (&self.0, self.0.display());
        crate::trial_marker::refuse_directory(root)?;
        create_dirs(root).map_err(|error| {
            CliError::Invalid(format!(
                "cannot create the directory {shown}: {error}. Choose another --dir"
            ))
        })?;
        let owner = fs::metadata(root).map_err(in_file(root))?.uid();
        if owner != geteuid().as_raw() {
            return Err(CliError::Invalid(format!(
                "{shown} belongs to the user with the id {owner}. Run the command as that user (sudo -u '#{owner}' usher serve ...), or choose another --dir"
            )));
        }
        let directory = File::open(root).map_err(in_file(root))?;
        directory.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => CliError::Failed(format!(
                "another `usher serve` is using {shown}. Stop it first. For a new setup link, run `usher setup-link`"
            )),
            TryLockError::Error(error) => in_file(root)(error),
        })?;
        if !self.settings().exists() {
            let is_own = |name: &str| OWN_NAMES.contains(&name) || name.starts_with("restore");
            if let Some(name) = entries(root)?.iter().find(|name| !is_own(name)) {
                return Err(CliError::Invalid(format!(
                    "{shown} is not the directory of a shop: it contains {name:?}. Choose a new or empty one with --dir"
                )));
            }
        }
        private_files::make_private(root).map_err(in_file(root))?;
        Ok(Lock { _directory: directory })
    }

    /// Replaces a file of this directory atomically and durably. Creates missing parents.
    pub fn write(&self, path: &Path, bytes: &[u8]) -> Result<(), CliError> {
        durable_file::replace(path, bytes).map_err(in_file(path))
    }

    /// Ends the setup durably, and deletes its files, which contain secrets.
    pub fn remove_setup(&self) -> Result<(), CliError> {
        let setup = self.setup();
        if !setup.exists() {
            return Ok(());
        }
        // The draft goes first: a setup that has lost only its answers would begin again.
        match fs::remove_file(self.draft()) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            removed => removed.and_then(|()| sync_dir(&setup)),
        }
        .and_then(|()| fs::remove_dir_all(&setup))
        .map_err(in_file(&setup))
    }

    /// If root runs this command for another user's shop, runs it again as that user, so that the shop can read the
    /// files that it writes. Returns only if that is not necessary, or fails.
    pub fn act_as_owner(&self) -> Result<(), CliError> {
        let (root, user) = (&self.0, geteuid());
        let metadata = match fs::metadata(root) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            metadata => metadata.map_err(in_file(root))?,
        };
        if metadata.uid() == user.as_raw() {
            return Ok(());
        }
        let reason = if user.is_root() {
            // This path also works if the owner cannot enter the program's directory.
            Command::new("/proc/self/exe")
                .arg0("usher")
                .args(std::env::args_os().skip(1))
                .uid(metadata.uid())
                .gid(metadata.gid())
                .exec()
                .to_string()
        } else {
            "run the command with sudo".to_owned()
        };
        Err(CliError::Failed(format!(
            "cannot act as the user who owns {}: {reason}",
            root.display()
        )))
    }
}

/// The absolute path without `..` and links. Parts that are missing or cannot be read stay as they are.
pub(super) fn resolve(path: &Path) -> io::Result<PathBuf> {
    let mut resolved = PathBuf::new();
    for part in std::path::absolute(path)?.components() {
        if part == Component::ParentDir {
            resolved.pop();
        } else {
            resolved.push(part);
            resolved = resolved.canonicalize().unwrap_or(resolved);
        }
    }
    Ok(resolved)
}

/// The names in a directory, without hidden ones and those of an empty volume. A missing directory has none.
pub fn entries(directory: &Path) -> Result<Vec<String>, CliError> {
    let listed = match fs::read_dir(directory) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        listed => listed.and_then(Iterator::collect::<Result<Vec<_>, _>>),
    };
    let names = listed.map_err(in_file(directory))?.into_iter();
    let names = names.map(|entry| entry.file_name().to_string_lossy().into_owned());
    Ok(names
        .filter(|name| !name.starts_with('.') && name != "lost+found")
        .collect())
}

/// The text of a file; `None` if it does not exist.
pub fn read_if_present(path: &Path) -> Result<Option<String>, CliError> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        text => text.map(Some).map_err(in_file(path)),
    }
}

fn create_dirs(path: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path)
}

pub(super) fn in_file(path: &Path) -> impl FnOnce(io::Error) -> CliError {
    move |source| CliError::File {
        path: path.to_owned(),
        source,
    }
}
