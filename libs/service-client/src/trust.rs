//! Trusted certificate authorities for TLS connections to external services.

use std::sync::Arc;

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{ClientConfig, RootCertStore};

/// Why no server on the internet can be verified where [`has_authorities`] is false, and the remedy.
pub const NO_AUTHORITIES: &str = "this system has no certificates of authorities, so no server on the internet can be verified. Install \
     the package ca-certificates, or name a file with them in the environment variable SSL_CERT_FILE";

/// Whether the operating system trusts any authority. Minimal container images have no certificates.
pub fn has_authorities() -> bool {
    !system_authorities().is_empty()
}

fn system_authorities() -> RootCertStore {
    let mut roots = RootCertStore::empty();
    // Certificates of the system that cannot be read are skipped: one old one must not make all servers unreachable.
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    roots
}

/// TLS for servers whose certificates were issued by an authority that the operating system trusts, or by one in `ca`
/// (PEM).
///
/// # Errors
/// `ca` contains no certificate, or one that cannot be read.
pub fn system_trust(ca: Option<&[u8]>) -> Result<Arc<ClientConfig>, String> {
    let mut roots = system_authorities();
    if let Some(ca) = ca {
        let before = roots.len();
        for certificate in CertificateDer::pem_slice_iter(ca) {
            let certificate = certificate.map_err(|error| error.to_string())?;
            roots.add(certificate).map_err(|error| error.to_string())?;
        }
        if roots.len() == before {
            return Err("the file contains no certificate".to_owned());
        }
    }
    #[allow(
        deprecated,
        reason = "ring has no post-quantum key exchange, but needs no further build tools"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| error.to_string())?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(Arc::new(config))
}
