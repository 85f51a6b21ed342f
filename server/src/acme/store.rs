//! The files in `acme.dir`.
//!
//! Each directory URL has a folder of its own, so that a test authority's account and certificates are never used with
//! another. It contains `account.key`, and for each host `HOST.pem` and, after a failure, `HOST.failure.json`. Only the
//! owner can read the files, and each is replaced atomically.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use axum::http::Uri;
use rcgen::KeyPair;
use sha2::{Digest, Sha256};

use super::certificate::{Certificate, new_key};
use super::failure::Failure;
use crate::config::AcmeSettings;
use crate::durable_file;

/// A file in `acme.dir` that cannot be read, understood or written.
#[derive(Debug, thiserror::Error)]
#[error("{path}: {reason}")]
pub struct FileError {
    pub path: PathBuf,
    pub reason: String,
}

fn error(path: &Path, reason: impl ToString) -> FileError {
    FileError {
        path: path.to_owned(),
        reason: reason.to_string(),
    }
}

#[derive(Clone)]
pub(super) struct Store {
    folder: PathBuf,
}

impl Store {
    /// The folder is created with its first file.
    pub(super) fn new(settings: &AcmeSettings) -> Self {
        let url = settings.directory.parse::<Uri>().unwrap_or_default();
        let hash = Sha256::digest(&settings.directory);
        let hash = u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]);
        let name = format!("{}-{hash:08x}", url.host().unwrap_or_default());
        Self {
            folder: settings.dir.join(name),
        }
    }

    pub(super) fn certificate_file(&self, host: &str) -> PathBuf {
        self.folder.join(format!("{host}.pem"))
    }

    pub(super) fn failure_file(&self, host: &str) -> PathBuf {
        self.folder.join(format!("{host}.failure.json"))
    }

    /// The account's private key (PKCS #8). A new one is stored before it is used, so that no crash creates a second
    /// account.
    pub(super) fn account_key(&self) -> Result<Vec<u8>, FileError> {
        let path = self.folder.join("account.key");
        let parse = |pem: String| KeyPair::from_pem(&pem).map_err(|_| "it contains no private key");
        if let Some(key) = read(&path, parse)? {
            return Ok(key.serialize_der());
        }
        let key = new_key().map_err(|why| error(&path, why))?;
        write(&path, key.serialize_pem().as_bytes())?;
        Ok(key.serialize_der())
    }

    pub(super) fn certificate(&self, host: &str) -> Result<Option<Certificate>, FileError> {
        read(&self.certificate_file(host), Certificate::parse)
    }

    pub(super) fn save_certificate(&self, host: &str, new: &Certificate) -> Result<(), FileError> {
        write(&self.certificate_file(host), new.pem.as_bytes())
    }

    pub(super) fn failure(&self, host: &str) -> Result<Option<Failure>, FileError> {
        read(&self.failure_file(host), |it| serde_json::from_str(&it))
    }

    pub(super) fn save_failure(&self, host: &str, failure: &Failure) -> Result<(), FileError> {
        let json = serde_json::to_vec(failure).expect("a failure is plain data");
        write(&self.failure_file(host), &json)
    }

    pub(super) fn remove_failure(&self, host: &str) -> Result<(), FileError> {
        let path = self.failure_file(host);
        match fs::remove_file(&path) {
            Err(why) if why.kind() != ErrorKind::NotFound => Err(error(&path, why)),
            _ => Ok(()),
        }
    }
}

/// Blocks its thread, which is acceptable for a few small files in two months.
fn write(path: &Path, bytes: &[u8]) -> Result<(), FileError> {
    durable_file::replace(path, bytes).map_err(|why| error(path, why))
}

/// `None` if the file does not exist.
fn read<T, E: ToString>(path: &Path, parse: impl FnOnce(String) -> Result<T, E>) -> Result<Option<T>, FileError> {
    match fs::read_to_string(path) {
        Ok(text) => parse(text).map(Some).map_err(|why| error(path, why)),
        Err(why) if why.kind() == ErrorKind::NotFound => Ok(None),
        Err(why) => Err(error(path, why)),
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    const HOST: &str = "tickets.example";

    #[test]
    fn files_are_private_checked_and_kept_apart_by_directory() {
        let dir = tempfile::tempdir().expect("a directory");
        let store = |directory: &str| {
            let text = format!("dir = {:?}\ndirectory = '{directory}'", dir.path());
            Store::new(&toml::from_str(&text).expect("valid"))
        };
        let issue = || rcgen::generate_simple_self_signed([HOST.to_owned()]).expect("issued");
        let (one, other) = (issue(), issue());
        let pem = |key: &KeyPair| key.serialize_pem() + &one.cert.pem();
        assert!(Certificate::parse(pem(&other.signing_key)).is_err());
        let certificate = Certificate::parse(pem(&one.signing_key)).expect("a pair");

        let first = store("https://ca.example/staging");
        let key = first.account_key().expect("created");
        let accepted = instant_acme::Key::from_pkcs8_der(key.clone().into());
        assert!(accepted.is_ok(), "the client can sign with the key");
        first.save_certificate(HOST, &certificate).expect("saved");
        for file in fs::read_dir(&first.folder).expect("a folder") {
            let metadata = file.and_then(|it| it.metadata()).expect("a file");
            assert_eq!(metadata.permissions().mode() & 0o777, 0o600);
        }
        let again = store("https://ca.example/staging");
        assert_eq!(again.account_key().expect("read"), key);
        let read = again.certificate(HOST).expect("read").expect("stored");
        assert_eq!(read.validity, certificate.validity);
        let changed = store("https://ca.example/production");
        assert!(changed.certificate(HOST).expect("read").is_none());
        assert_ne!(changed.account_key().expect("created"), key);

        fs::write(first.certificate_file(HOST), &certificate.pem[..300]).expect("cut");
        let damaged = first.certificate(HOST).err().expect("damaged");
        assert_eq!(damaged.path, first.certificate_file(HOST));
    }
}
