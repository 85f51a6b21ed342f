//! The certificate of the setting `[https]`. The files are read again when they change.

use std::fmt;
use std::sync::{Arc, RwLock};

use raft_node::platform::tls::{Expiry, TlsError};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;

use super::public_tls::crypto_provider;
use crate::config::HttpsFiles;

const POISONED: &str = "no code panics while it holds the lock";

pub(crate) struct CertificateFiles {
    files: HttpsFiles,
    loaded: RwLock<Loaded>,
}

struct Loaded {
    /// Contents of certificate and key, to notice changes.
    bytes: [Vec<u8>; 2],
    key: Arc<CertifiedKey>,
    expiry: Option<Expiry>,
}

impl CertificateFiles {
    /// # Errors
    /// A file cannot be read, or the key does not belong to the certificate.
    pub(crate) fn load(files: HttpsFiles) -> Result<Self, TlsError> {
        let loaded = RwLock::new(read(&files)?);
        Ok(Self { files, loaded })
    }

    /// Reads the files again and returns whether they had changed. New connections use the new certificate.
    ///
    /// # Errors
    /// The new files cannot be used. The previous certificate stays in use.
    pub(crate) fn reload(&self) -> Result<bool, TlsError> {
        let new = read(&self.files)?;
        let mut loaded = self.loaded.write().expect(POISONED);
        if new.bytes == loaded.bytes {
            return Ok(false);
        }
        *loaded = new;
        Ok(true)
    }

    /// When the certificate in use expires.
    pub(crate) fn expiry(&self) -> Option<Expiry> {
        self.loaded.read().expect(POISONED).expiry.clone()
    }
}

impl ResolvesServerCert for CertificateFiles {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(self.loaded.read().expect(POISONED).key.clone())
    }
}

/// Shows the paths, and not the key.
impl fmt::Debug for CertificateFiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.files.fmt(f)
    }
}

fn read(files: &HttpsFiles) -> Result<Loaded, TlsError> {
    let error = |path: &std::path::Path, reason: String| TlsError::File {
        path: path.to_owned(),
        reason,
    };
    let contents = |path: &std::path::Path| std::fs::read(path).map_err(|why| error(path, why.to_string()));
    let bytes = [contents(&files.cert)?, contents(&files.key)?];
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&bytes[0]).collect();
    let chain = chain.map_err(|why| error(&files.cert, why.to_string()))?;
    let expiry = chain.first().and_then(|own| Expiry::of(&files.cert, own));
    let key = PrivateKeyDer::from_pem_slice(&bytes[1]);
    let key = key.map_err(|why| error(&files.key, why.to_string()))?;
    // Refuses a chain without certificates and a key of another certificate.
    let key = CertifiedKey::from_der(chain, key, &crypto_provider());
    let key = Arc::new(key.map_err(|why| error(&files.cert, why.to_string()))?);
    Ok(Loaded { bytes, key, expiry })
}
