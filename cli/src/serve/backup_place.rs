//! A place for a shop's backups that a person has entered, in the setup or in the back office: its checks and its test.

use std::path::{Path, PathBuf};
use std::time::Duration;

use api_types::backup_place::{BackupPlaceKind, NewBackupPlace};
use api_types::problem::Problem;
use base::config::destinations::Destinations;
use ops::backup::location::{Bucket, Location, S3Access};
use ops::backup::place_test;
use tokio::runtime::Handle;
use tokio::task::spawn_blocking;
use uuid::Uuid;

use super::directory::{ShopDir, resolve};
use super::paths;

const FIELD_BYTES_MAX: usize = 500;
const FAILURE_CHARS_MAX: usize = 700;
pub const TEST_TIME_MAX: Duration = Duration::from_secs(20);

pub enum Place {
    /// `backups/` in the shop's directory.
    Own,
    /// [Resolved](resolve), and in no shop's directory.
    Directory(PathBuf),
    Bucket {
        url: String,
        access: S3Access,
    },
}

#[derive(Debug, thiserror::Error)]
pub enum Reason {
    #[error("Fill in this field.")]
    Missing,
    #[error("This does not have the form of the example, or has characters that are not allowed.")]
    Malformed,
    #[error("This is inside a shop's directory, and would be lost with it. Choose a path outside.")]
    InsideShop,
    #[error("Enter a public address that begins with https://. The settings in [webhooks] allow others.")]
    NotPublic,
    #[error("This place has other files, perhaps the backups of another shop. Name a new folder in it.")]
    NotEmpty,
    #[error("The shop could not write, read and delete a file there: {0}")]
    Failed(String),
}

#[derive(Debug, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct Refusal {
    /// A member of [`NewBackupPlace`].
    pub field: &'static str,
    pub reason: Reason,
}

impl Reason {
    pub fn at(self, field: &'static str) -> Refusal {
        let reason = self;
        Refusal { field, reason }
    }

    /// The answer of a store can be long.
    pub fn failed(error: impl ToString) -> Self {
        Self::Failed(error.to_string().chars().take(FAILURE_CHARS_MAX).collect())
    }
}

impl From<Refusal> for Problem {
    fn from(Refusal { field, reason }: Refusal) -> Self {
        let problem = Problem::field(field, reason.to_string());
        match reason {
            Reason::Missing => problem.with("reason", "missing"),
            Reason::Malformed => problem.with("reason", "malformed"),
            Reason::InsideShop => problem.with("reason", "inside_shop"),
            Reason::NotPublic => problem.with("reason", "not_public"),
            Reason::NotEmpty => problem.with("reason", "not_empty"),
            Reason::Failed(failure) => problem.with("reason", "failed").with("failure", failure),
        }
    }
}

impl Place {
    /// Contacts no other machine, and writes nothing.
    pub fn of(entered: &NewBackupPlace, dir: &ShopDir) -> Result<Self, Refusal> {
        match entered.kind {
            BackupPlaceKind::None => Ok(Self::Own),
            BackupPlaceKind::Directory => directory(&entered.directory, dir),
            BackupPlaceKind::Bucket => bucket(entered),
        }
    }

    /// The setting `backup.to`.
    pub fn to(&self, dir: &ShopDir) -> String {
        match self {
            Self::Own => dir.backups().display().to_string(),
            Self::Directory(path) => path.display().to_string(),
            Self::Bucket { url, .. } => url.clone(),
        }
    }

    /// As [`Self::to`], with the endpoint of a bucket.
    pub fn name(&self, dir: &ShopDir) -> String {
        match self.endpoint() {
            Some(endpoint) => format!("{} at {endpoint}", self.to(dir)),
            None => self.to(dir),
        }
    }

    pub fn endpoint(&self) -> Option<&str> {
        match self {
            Self::Bucket { access, .. } => access.endpoint.as_deref(),
            Self::Own | Self::Directory(_) => None,
        }
    }

    /// Writes, reads and deletes a file, unless the place has files of others than these clusters.
    pub async fn test(&self, clusters: [Uuid; 2]) -> Result<(), Refusal> {
        let (field, location) = match self {
            Self::Own => return Ok(()),
            Self::Directory(path) => ("directory", Ok(Location::Dir(path.clone()))),
            Self::Bucket { url, access } => {
                let bucket = Bucket::open_for_test(url, access);
                ("bucket", bucket.map(Location::Bucket))
            }
        };
        let location = location.map_err(|why| Reason::failed(why).at(field))?;
        let test = async move {
            let is_free = place_test::is_vacant_or_own(&location, clusters).await;
            if !is_free.map_err(Reason::failed)? {
                return Err(Reason::NotEmpty);
            }
            let tested = place_test::write_read_delete(&location).await;
            tested.map_err(Reason::failed)
        };
        // A mount that hangs must not block one of the node's threads.
        let test = spawn_blocking(move || Handle::current().block_on(test));
        match tokio::time::timeout(TEST_TIME_MAX, test).await {
            Ok(Ok(tested)) => tested.map_err(|reason| reason.at(field)),
            Ok(Err(error)) => Err(Reason::failed(error).at(field)),
            Err(_) => Err(Reason::failed("it does not answer").at(field)),
        }
    }
}

/// `None` for an empty text.
fn optional(field: &'static str, text: &str, is_allowed: fn(char) -> bool) -> Result<Option<String>, Refusal> {
    if text.len() <= FIELD_BYTES_MAX && text.chars().all(is_allowed) {
        Ok((!text.is_empty()).then(|| text.to_owned()))
    } else {
        Err(Reason::Malformed.at(field))
    }
}

fn required(field: &'static str, text: &str, is_allowed: fn(char) -> bool) -> Result<String, Refusal> {
    optional(field, text, is_allowed)?.ok_or(Reason::Missing.at(field))
}

fn directory(text: &str, dir: &ShopDir) -> Result<Place, Refusal> {
    let field = "directory";
    let text = required(field, text, |it| !it.is_control())?;
    let path = resolve(Path::new(&text)).ok();
    let path = path.filter(|path| text.starts_with('/') && path.to_str().is_some());
    let path = path.ok_or(Reason::Malformed.at(field))?;
    if paths::is_in_a_shop(&path, dir) {
        Err(Reason::InsideShop.at(field))
    } else {
        Ok(Place::Directory(path))
    }
}

fn bucket(entered: &NewBackupPlace) -> Result<Place, Refusal> {
    let is_visible = |it: char| it.is_ascii_graphic();
    let endpoint = optional("endpoint", &entered.endpoint, is_visible)?;
    let endpoint = endpoint.as_deref().map(endpoint_url).transpose()?;
    let region = optional("region", &entered.region, |it| it.is_ascii_alphanumeric() || it == '-')?;
    let name = entered.bucket.trim_start_matches("s3://");
    let name = required("bucket", name.trim_end_matches('/'), |it| {
        it.is_ascii_alphanumeric() || "-._/".contains(it)
    })?;
    if name.split('/').any(|part| matches!(part, "" | "." | "..")) {
        return Err(Reason::Malformed.at("bucket"));
    }
    let endpoint = endpoint.map(|url| without_bucket(&url, &name).to_owned());
    let access = S3Access {
        endpoint,
        region,
        access_key: required("access_key", &entered.access_key, is_visible)?,
        secret_key: required("secret_key", &entered.secret_key, is_visible)?,
    };
    let url = format!("s3://{name}");
    Ok(Place::Bucket { url, access })
}

/// Cloudflare's dashboard shows the endpoint with the bucket at its end. `name` can have a folder after the bucket.
pub fn without_bucket<'a>(endpoint: &'a str, name: &str) -> &'a str {
    match endpoint.rsplit_once('/') {
        Some((start, last)) if !start.ends_with('/') && name.split('/').next() == Some(last) => start,
        _ => endpoint,
    }
}

/// Providers often list an endpoint without its scheme.
fn endpoint_url(text: &str) -> Result<String, Refusal> {
    let scheme = if text.contains("://") { "" } else { "https://" };
    let url = format!("{scheme}{}", text.trim_end_matches('/'));
    let blocks = ["0.0.0.0/0", "::/0"].map(|it| it.parse().expect("a valid block"));
    let anywhere = Destinations {
        allowed: blocks.into(),
        allows_http: true,
    };
    match anywhere.check_url(&url) {
        Ok(parsed) if parsed.query().is_none() => Ok(url),
        _ => Err(Reason::Malformed.at("endpoint")),
    }
}
