//! A host's private key and certificate chain, which are one PEM text so that they are replaced together.

use std::sync::Arc;

use rcgen::{CertificateParams, CertificateSigningRequest, DistinguishedName, KeyPair};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use x509_cert::der::Decode;

use super::schedule::Validity;
use crate::http_server::crypto_provider;

/// A key on P-256: the only curve for accounts in `instant-acme`, and the fastest in handshakes. rcgen's default is
/// another.
pub(super) fn new_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)
}

/// A new key, and the request for its certificate.
pub(super) fn new_request(host: &str) -> Result<(KeyPair, CertificateSigningRequest), rcgen::Error> {
    let key = new_key()?;
    let mut params = CertificateParams::new([host.to_owned()])?;
    params.distinguished_name = DistinguishedName::new();
    let request = params.serialize_request(&key)?;
    Ok((key, request))
}

pub(super) struct Certificate {
    /// Contains the private key.
    pub(super) pem: String,
    pub(super) key: Arc<CertifiedKey>,
    pub(super) validity: Validity,
}

impl Certificate {
    /// # Errors
    /// The reason, if a part is missing or damaged, or the key belongs to another certificate. It quotes nothing of the
    /// text.
    pub(super) fn parse(pem: String) -> Result<Self, String> {
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem.as_bytes()).collect();
        let chain = chain.map_err(|_| "it is not valid PEM")?;
        let own = chain.first().ok_or("it contains no certificate")?;
        let own = x509_cert::Certificate::from_der(own).map_err(|error| error.to_string())?;
        let period = own.tbs_certificate().validity();
        let validity = Validity {
            from_s: period.not_before.to_unix_duration().as_secs(),
            until_s: period.not_after.to_unix_duration().as_secs(),
        };
        let key = PrivateKeyDer::from_pem_slice(pem.as_bytes());
        let key = key.map_err(|_| "it contains no private key")?;
        let key = CertifiedKey::from_der(chain, key, &crypto_provider());
        let key = Arc::new(key.map_err(|error| error.to_string())?);
        Ok(Self { pem, key, validity })
    }
}
