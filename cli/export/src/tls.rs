//! Verification of the database's certificate, at the levels of libpq's `sslmode`.

use std::path::Path;
use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{
    WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature, verify_tls13_signature_with_raw_key,
};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme};
use x509_cert::der::{Decode, Encode};
use x509_cert::{Certificate, Version};

use crate::Error;

#[derive(Clone, Copy)]
pub enum Verification<'a> {
    /// The connection is encrypted, and the server is not authenticated.
    None,
    /// The certificate is from an authority in this file.
    Authority(&'a Path),
    /// It also names the host. Without a file, the system's authorities are trusted.
    Name(Option<&'a Path>),
}

#[derive(Debug)]
struct Verifier {
    /// `None`: every certificate is accepted.
    trusted: Option<(Vec<CertificateDer<'static>>, RootCertStore)>,
    checks_name: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

pub fn client_config(verification: Verification<'_>) -> Result<ClientConfig, Error> {
    let certificates = match verification {
        Verification::None => None,
        Verification::Authority(file) | Verification::Name(Some(file)) => Some(read(file)?),
        Verification::Name(None) => Some(rustls_native_certs::load_native_certs().certs),
    };
    let trusted = certificates.map(|certificates| {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(certificates.iter().cloned());
        (certificates, roots)
    });
    if trusted.as_ref().is_some_and(|(_, roots)| roots.is_empty()) {
        let why = "no root certificate was found: name a PEM file with --root-cert";
        return Err(Error::Invalid(why.to_owned()));
    }
    #[allow(
        deprecated,
        reason = "ring has no post-quantum key exchange, but needs no further build tools"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = Verifier {
        trusted,
        checks_name: matches!(verification, Verification::Name(_)),
        algorithms: provider.signature_verification_algorithms,
    };
    let builder = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.expect("the provider supports the default versions");
    let builder = builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier));
    let mut config = builder.with_no_client_auth();
    // `sslnegotiation=direct` requires it.
    config.alpn_protocols = vec![b"postgresql".to_vec()];
    Ok(config)
}

fn read(file: &Path) -> Result<Vec<CertificateDer<'static>>, Error> {
    let all = CertificateDer::pem_file_iter(file).and_then(Iterator::collect);
    all.map_err(|error| Error::Invalid(format!("{}: {error}", file.display())))
}

/// The public key of a certificate of X.509 version 1, which rustls cannot read. The commands in PostgreSQL's manual
/// create one with OpenSSL before 3.2.
fn key_of_version_1(certificate: &CertificateDer<'_>) -> Option<Vec<u8>> {
    let certificate = Certificate::from_der(certificate).ok()?;
    let contents = certificate.tbs_certificate();
    let key = contents.subject_public_key_info().to_der().ok();
    key.filter(|_| contents.version() == Version::V1)
}

fn require_version_3(certificate: &CertificateDer<'_>) -> Result<(), rustls::Error> {
    let why = "the server's certificate is X.509 version 1, which works only with TLS 1.3 and without verification: issue one of version 3, \
        with the host as a subject alternative name";
    match key_of_version_1(certificate) {
        Some(_) => Err(rustls::Error::General(why.to_owned())),
        None => Ok(()),
    }
}

/// libpq falls back to the common name, so a certificate that `psql` accepts can fail here.
fn explain_name(error: rustls::Error) -> rustls::Error {
    match error {
        rustls::Error::InvalidCertificate(error @ CertificateError::NotValidForNameContext { .. }) => {
            rustls::Error::General(format!(
                "{error}. Only subject alternative names count, not the common name"
            ))
        }
        other => other,
    }
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        if let Some((certificates, roots)) = &self.trusted {
            require_version_3(own)?;
            let parsed = ParsedCertificate::try_from(own)?;
            // PostgreSQL's manual uses a self-signed certificate as its own root, which path validation refuses.
            if !certificates.iter().any(|root| root[..] == own[..]) {
                let all = self.algorithms.all;
                verify_server_cert_signed_by_trust_anchor(&parsed, roots, intermediates, now, all)?;
            }
            if self.checks_name {
                verify_server_name(&parsed, name).map_err(explain_name)?;
            }
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        require_version_3(certificate)?;
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        match key_of_version_1(certificate) {
            Some(key) => verify_tls13_signature_with_raw_key(message, &key.into(), signature, &self.algorithms),
            None => verify_tls13_signature(message, certificate, signature, &self.algorithms),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
