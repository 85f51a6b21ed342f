//! TLS configuration from certificate files: checked before use, reloaded when the files change.

use std::path::{Path, PathBuf};
use std::sync::{Arc, RwLock};

use rustls::client::danger::ServerCertVerifier;
use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::WebPkiClientVerifier;
use rustls::{ClientConfig, RootCertStore, ServerConfig};

use super::verifier::Verifier;
use super::x509;

/// Paths of the certificate files, all of them PEM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TlsFiles {
    /// The accepted authorities: one, or both while one replaces the other.
    pub ca: PathBuf,
    /// Our own certificate, followed by the intermediate ones, if any.
    pub cert: PathBuf,
    /// The private key of our certificate (PKCS #8).
    pub key: PathBuf,
}

/// Certificate files that cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    /// A file cannot be read or parsed.
    #[error("{}: {reason}", path.display())]
    File { path: PathBuf, reason: String },
    /// Other members of the cluster would reject the certificate.
    #[error("{}: not a valid certificate of `{name}` signed by an authority in {}: {reason}", cert.display(), ca.display())]
    Unusable {
        cert: PathBuf,
        ca: PathBuf,
        /// The name that the certificate has to contain.
        name: String,
        reason: String,
    },
}

/// Expiry of a certificate file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expiry {
    pub path: PathBuf,
    /// In seconds since the Unix epoch.
    pub at_s: u64,
}

impl Expiry {
    /// `None` if the certificate cannot be read.
    pub fn of(path: &Path, certificate: &CertificateDer<'_>) -> Option<Self> {
        let (path, at_s) = (path.to_owned(), x509::not_after(certificate)?);
        Some(Self { path, at_s })
    }
}

/// Our own certificate and the authorities that we accept.
pub struct Tls {
    shared: Arc<Shared>,
    /// Index of this value's protocols in [`Shared::protocols`].
    endpoint: usize,
}

/// Certificate files that several endpoints use.
struct Shared {
    files: TlsFiles,
    /// The name that our certificate has to contain; `None` when only servers check it.
    name: Option<String>,
    /// The ALPN protocols of each endpoint.
    protocols: Vec<Vec<Vec<u8>>>,
    loaded: RwLock<Loaded>,
}

/// The configuration made from the files as they were last read.
struct Loaded {
    endpoints: Vec<Endpoint>,
    chain: Vec<CertificateDer<'static>>,
    roots: Arc<RootCertStore>,
    /// Contents of the three files, to notice changes.
    bytes: [Vec<u8>; 3],
    expiry: Vec<Expiry>,
}

#[derive(Clone)]
struct Endpoint {
    server: Arc<ServerConfig>,
    client: Arc<ClientConfig>,
}

const POISONED: &str = "no code panics while it holds the lock";

impl Tls {
    /// Reads and checks the files. `protocols` are those offered by ALPN, such as `h2` or `http/1.1`.
    ///
    /// # Errors
    /// The certificate does not contain `name`, is not signed by one of the authorities, or is not valid
    /// today.
    pub fn load(files: TlsFiles, name: &str, protocols: &[&str]) -> Result<Self, TlsError> {
        let shared = Shared::load(files, Some(name), &[protocols])?;
        Ok(Self { shared, endpoint: 0 })
    }

    /// Like [`Tls::load`], for two listeners with different protocols. [`Tls::reload`] of either reloads
    /// both.
    pub fn load_both(files: TlsFiles, name: &str, protocols: [&[&str]; 2]) -> Result<[Self; 2], TlsError> {
        let shared = Shared::load(files, Some(name), &protocols)?;
        Ok([0, 1].map(|endpoint| Self {
            shared: shared.clone(),
            endpoint,
        }))
    }

    /// Like [`Tls::load`], for a program that only connects to servers: they check the names in its
    /// certificate.
    pub fn load_client(files: TlsFiles, protocols: &[&str]) -> Result<Self, TlsError> {
        let shared = Shared::load(files, None, &[protocols])?;
        Ok(Self { shared, endpoint: 0 })
    }

    /// Reads the files again and returns whether they had changed. New connections use the new certificates.
    ///
    /// # Errors
    /// The new files cannot be used. The previous certificates stay in use.
    pub fn reload(&self) -> Result<bool, TlsError> {
        let shared = &*self.shared;
        let fresh = read(&shared.files, shared.name.as_deref(), &shared.protocols)?;
        let mut loaded = shared.loaded.write().expect(POISONED);
        if fresh.bytes == loaded.bytes {
            return Ok(false);
        }
        *loaded = fresh;
        Ok(true)
    }

    /// Whether others still accept our certificate. It may have expired since it was loaded.
    pub fn check_own_certificate(&self) -> Result<(), TlsError> {
        let Some(name) = &self.shared.name else {
            return Ok(());
        };
        let (chain, roots) = {
            let loaded = self.shared.loaded.read().expect(POISONED);
            (loaded.chain.clone(), loaded.roots.clone())
        };
        #[allow(
            deprecated,
            reason = "ring has no post-quantum key exchange, but needs no further build tools"
        )]
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        verify_own(&self.shared.files, name, &chain, &roots, &provider)
    }

    /// Expiry of our certificate, and of the authority that expires first.
    #[must_use]
    pub fn expiry(&self) -> Vec<Expiry> {
        self.shared.loaded.read().expect(POISONED).expiry.clone()
    }

    /// The configuration for incoming connections.
    #[must_use]
    pub fn server(&self) -> Arc<ServerConfig> {
        self.endpoint().server
    }

    /// The configuration for outgoing connections.
    #[must_use]
    pub fn client(&self) -> Arc<ClientConfig> {
        self.endpoint().client
    }

    fn endpoint(&self) -> Endpoint {
        self.shared.loaded.read().expect(POISONED).endpoints[self.endpoint].clone()
    }
}

impl Shared {
    fn load(files: TlsFiles, name: Option<&str>, protocols: &[&[&str]]) -> Result<Arc<Self>, TlsError> {
        let bytes = |alpn: &&[&str]| alpn.iter().map(|p| p.as_bytes().to_vec()).collect();
        let protocols: Vec<Vec<Vec<u8>>> = protocols.iter().map(bytes).collect();
        let loaded = read(&files, name, &protocols)?;
        Ok(Arc::new(Self {
            files,
            name: name.map(str::to_owned),
            protocols,
            loaded: RwLock::new(loaded),
        }))
    }
}

fn read(files: &TlsFiles, name: Option<&str>, protocols: &[Vec<Vec<u8>>]) -> Result<Loaded, TlsError> {
    let ca = contents(&files.ca)?;
    let cert = contents(&files.cert)?;
    let key = contents(&files.key)?;

    let authorities = certificates(&files.ca, &ca)?;
    let not_after = |of: &CertificateDer<'_>| x509::not_after(of);
    let authorities_expiry = authorities.iter().filter_map(not_after).min();
    let mut roots = RootCertStore::empty();
    for authority in authorities {
        let added = roots.add(authority);
        added.map_err(|error| bad_file(&files.ca, error))?;
    }
    let roots = Arc::new(roots);
    let chain = certificates(&files.cert, &cert)?;
    let own_expiry = chain.first().and_then(not_after);
    let private = PrivateKeyDer::from_pem_slice(&key).map_err(|error| bad_file(&files.key, error))?;

    #[allow(
        deprecated,
        reason = "ring has no post-quantum key exchange, but needs no further build tools"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    if let Some(name) = name {
        verify_own(files, name, &chain, &roots, &provider)?;
    }
    let verifier = WebPkiClientVerifier::builder_with_provider(roots.clone(), provider.clone())
        .build()
        .map_err(|error| bad_file(&files.ca, error))?;
    let mut server = ServerConfig::builder_with_provider(provider.clone())
        .with_protocol_versions(&[&rustls::version::TLS13])
        .map_err(|error| bad_file(&files.cert, error))?
        .with_client_cert_verifier(verifier)
        .with_single_cert(chain.clone(), private.clone_key())
        .map_err(|error| bad_file(&files.key, error))?;
    // A resumed session would skip the check of a certificate that has expired or been replaced since.
    server.send_tls13_tickets = 0;
    let servers = Verifier::new(&roots, &provider).map_err(|error| bad_file(&files.ca, error))?;
    let mut client = ClientConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&rustls::version::TLS13])
        .map_err(|error| bad_file(&files.cert, error))?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(servers))
        .with_client_auth_cert(chain.clone(), private)
        .map_err(|error| bad_file(&files.key, error))?;
    client.resumption = rustls::client::Resumption::disabled();
    let endpoints = protocols.iter().map(|alpn| {
        let (mut server, mut client) = (server.clone(), client.clone());
        server.alpn_protocols.clone_from(alpn);
        client.alpn_protocols.clone_from(alpn);
        Endpoint {
            server: Arc::new(server),
            client: Arc::new(client),
        }
    });
    let expiry = [(&files.ca, authorities_expiry), (&files.cert, own_expiry)];
    let expiry = expiry.into_iter().filter_map(|(path, at_s)| {
        let (path, at_s) = (path.clone(), at_s?);
        Some(Expiry { path, at_s })
    });
    Ok(Loaded {
        endpoints: endpoints.collect(),
        chain,
        roots,
        bytes: [ca, cert, key],
        expiry: expiry.collect(),
    })
}

/// Checks our own certificate as other members of the cluster do, so that a bad one is reported here first.
fn verify_own(
    files: &TlsFiles,
    name: &str,
    chain: &[CertificateDer<'static>],
    roots: &Arc<RootCertStore>,
    provider: &Arc<CryptoProvider>,
) -> Result<(), TlsError> {
    let unusable = |reason: String| TlsError::Unusable {
        cert: files.cert.clone(),
        ca: files.ca.clone(),
        name: name.to_owned(),
        reason,
    };
    let server_name = ServerName::try_from(name.to_owned());
    let server_name = server_name.map_err(|error| unusable(error.to_string()))?;
    let verifier = Verifier::new(roots, provider).map_err(unusable)?;
    let (own, intermediates) = chain.split_first().expect("`certificates` refuses files without one");
    verifier
        .verify_server_cert(own, intermediates, &server_name, &[], UnixTime::now())
        .map(|_| ())
        .map_err(|error| unusable(error.to_string()))
}

fn contents(path: &Path) -> Result<Vec<u8>, TlsError> {
    std::fs::read(path).map_err(|error| bad_file(path, error))
}

fn certificates(path: &Path, pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, TlsError> {
    let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    match found {
        Ok(found) if found.is_empty() => Err(bad_file(path, "holds no certificate in PEM")),
        Ok(found) => Ok(found),
        Err(error) => Err(bad_file(path, error)),
    }
}

fn bad_file(path: &Path, reason: impl ToString) -> TlsError {
    TlsError::File {
        path: path.to_owned(),
        reason: reason.to_string(),
    }
}
