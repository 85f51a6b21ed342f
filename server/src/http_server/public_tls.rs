//! TLS of the public listener: any client, no client certificates. The files are read again when they change.

use std::sync::{Arc, RwLock};
use std::time::Duration;

use raft_node::platform::tls::{Expiry, TlsError};
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio::net::TcpStream;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

use crate::config::HttpsFiles;

/// How long a client may take for the handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
const POISONED: &str = "no code panics while it holds the lock";

pub(crate) struct PublicTls {
    files: HttpsFiles,
    loaded: RwLock<Loaded>,
}

struct Loaded {
    /// Contents of certificate and key, to notice changes.
    bytes: [Vec<u8>; 2],
    config: Arc<ServerConfig>,
    expiry: Option<Expiry>,
}

impl PublicTls {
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

    /// `None` if the client does not complete the handshake. That is common on the internet, and not logged.
    pub(super) async fn accept(&self, stream: TcpStream) -> Option<TlsStream<TcpStream>> {
        let config = self.loaded.read().expect(POISONED).config.clone();
        let handshake = TlsAcceptor::from(config).accept(stream);
        tokio::time::timeout(HANDSHAKE_TIMEOUT, handshake)
            .await
            .ok()?
            .ok()
    }
}

fn read(files: &HttpsFiles) -> Result<Loaded, TlsError> {
    let error = |path: &std::path::Path, reason: String| TlsError::File {
        path: path.to_owned(),
        reason,
    };
    let contents =
        |path: &std::path::Path| std::fs::read(path).map_err(|why| error(path, why.to_string()));
    let bytes = [contents(&files.cert)?, contents(&files.key)?];
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&bytes[0]).collect();
    let chain = chain.map_err(|why| error(&files.cert, why.to_string()))?;
    let expiry = chain.first().and_then(|own| Expiry::of(&files.cert, own));
    let key = PrivateKeyDer::from_pem_slice(&bytes[1]);
    let key = key.map_err(|why| error(&files.key, why.to_string()))?;
    #[allow(
        deprecated,
        reason = "ring has no post-quantum key exchange, but needs no further build tools"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let builder =
        ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.map_err(|why| error(&files.cert, why.to_string()))?;
    // Refuses a chain without certificates and a key of another certificate.
    let config = builder.with_no_client_auth().with_single_cert(chain, key);
    let mut config = config.map_err(|why| error(&files.cert, why.to_string()))?;
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(Loaded {
        bytes,
        config: Arc::new(config),
        expiry,
    })
}
