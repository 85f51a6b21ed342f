//! The certificate of a pass type with its key, and Apple's certificate that vouches for it. Whatever does not fit
//! together is refused here, because phones refuse tickets without a reason.

use std::fmt;

use der::asn1::ObjectIdentifier;
use der::{Decode, Encode};
use ring::signature::{RSA_PKCS1_2048_8192_SHA256, UnparsedPublicKey};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject;
use x509_cert::Certificate;
use x509_cert::name::Name;

use crate::key::is_archive;
use crate::{Key, KeyError};

const USER_ID: ObjectIdentifier = ObjectIdentifier::new_unwrap("0.9.2342.19200300.100.1.1");
const UNIT: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.4.11");
const COMMON_NAME: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.4.3");
const RSA_WITH_SHA_256: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.1.11");

/// Signs tickets for Apple Wallet.
pub struct PassCertificate {
    certificate: Certificate,
    intermediate: Certificate,
    key: Key,
    pass_type: String,
    team: String,
}

/// The file in which a fault is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum File {
    Certificate,
    Key,
    Intermediate,
}

/// Why files cannot be used together. The sentences say what to do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CertificateError {
    #[error(transparent)]
    Key(#[from] KeyError),
    #[error("there is no certificate in the file")]
    Missing(File),
    #[error(
        "this is a .p12 file; take the certificate out of it: openssl pkcs12 -legacy -in FILE -clcerts -nokeys -out NEW_FILE"
    )]
    Archive(File),
    #[error(
        "this certificate is not for passes, but for {name}; create one for a Pass Type ID in Apple's developer account"
    )]
    NotForPasses { name: String },
    #[error("the key does not belong to the certificate for {pass_type}; use the key with which it was requested")]
    OtherKey { pass_type: String },
    #[error(
        "the certificate for passes was issued by {expected}, and this is {given}; get the right one at https://www.apple.com/certificateauthority/"
    )]
    OtherIssuer { expected: String, given: String },
}

impl CertificateError {
    pub fn file(&self) -> File {
        match self {
            Self::Key(_) | Self::OtherKey { .. } => File::Key,
            Self::Missing(file) | Self::Archive(file) => *file,
            Self::NotForPasses { .. } => File::Certificate,
            Self::OtherIssuer { .. } => File::Intermediate,
        }
    }
}

impl PassCertificate {
    /// Reads the files, in PEM or as Apple provides them for download. Expired certificates are accepted, see
    /// [`expires_at_s`](Self::expires_at_s).
    pub fn read(certificate: &[u8], key: &[u8], intermediate: &[u8]) -> Result<Self, CertificateError> {
        let certificate = read(certificate, File::Certificate)?;
        let own = certificate.tbs_certificate();
        let pass_type = part(own.subject(), USER_ID).filter(|name| name.starts_with("pass."));
        let (Some(pass_type), Some(team)) = (pass_type, part(own.subject(), UNIT)) else {
            let name = name(own.subject());
            return Err(CertificateError::NotForPasses { name });
        };
        let key = Key::read(key)?;
        if own.subject_public_key_info().subject_public_key.raw_bytes() != key.public() {
            return Err(CertificateError::OtherKey { pass_type });
        }
        let intermediate = read(intermediate, File::Intermediate)?;
        if !is_issued_by(&certificate, &intermediate) {
            return Err(CertificateError::OtherIssuer {
                expected: name(own.issuer()),
                given: name(intermediate.tbs_certificate().subject()),
            });
        }
        Ok(Self {
            certificate,
            intermediate,
            key,
            pass_type,
            team,
        })
    }

    /// The identifier of the pass type, as in `pass.example.tickets`.
    pub fn pass_type(&self) -> &str {
        &self.pass_type
    }

    /// The identifier of the developer account.
    pub fn team(&self) -> &str {
        &self.team
    }

    /// When the first of both certificates expires, in seconds since the Unix epoch. Phones refuse tickets that are
    /// signed later. Those that they have stay valid.
    pub fn expires_at_s(&self) -> u64 {
        let end = |of: &Certificate| of.tbs_certificate().validity().not_after;
        let ends = [&self.certificate, &self.intermediate].map(end);
        let ends = ends.map(|end| end.to_unix_duration().as_secs());
        ends[0].min(ends[1])
    }

    /// The certificate and that of its issuer in DER, for connections that need them.
    pub fn chain(&self) -> [Vec<u8>; 2] {
        let written = |of: &Certificate| of.to_der().expect("it was written when it was read");
        [&self.certificate, &self.intermediate].map(written)
    }

    pub(super) fn certificate(&self) -> &Certificate {
        &self.certificate
    }

    pub(super) fn intermediate(&self) -> &Certificate {
        &self.intermediate
    }

    pub(super) fn key(&self) -> &Key {
        &self.key
    }
}

impl fmt::Debug for PassCertificate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PassCertificate({})", self.pass_type)
    }
}

fn read(file: &[u8], kind: File) -> Result<Certificate, CertificateError> {
    if is_archive(file) {
        return Err(CertificateError::Archive(kind));
    }
    let pem = CertificateDer::from_pem_slice(file);
    let der = pem.as_deref().unwrap_or(file);
    let certificate = Certificate::from_der(der).ok();
    // Signatures contain the certificate as it is written again, and phones compare it with its own signature.
    certificate
        .filter(|certificate| certificate.to_der().is_ok_and(|again| again == der))
        .ok_or(CertificateError::Missing(kind))
}

fn is_issued_by(certificate: &Certificate, issuer: &Certificate) -> bool {
    let (own, by) = (certificate.tbs_certificate(), issuer.tbs_certificate());
    if own.issuer() != by.subject() {
        return false;
    }
    // Several of Apple's certificates have the same name and different keys.
    let key = &by.subject_public_key_info().subject_public_key;
    let key = UnparsedPublicKey::new(&RSA_PKCS1_2048_8192_SHA256, key.raw_bytes());
    let signature = certificate.signature().raw_bytes();
    let is_signed = || own.to_der().is_ok_and(|own| key.verify(&own, signature).is_ok());
    certificate.signature_algorithm().oid != RSA_WITH_SHA_256 || is_signed()
}

/// What people call the holder of a certificate.
fn name(of: &Name) -> String {
    let unit = part(of, UNIT);
    let name = part(of, COMMON_NAME).unwrap_or_else(|| "a holder without a name".to_owned());
    // The names of Apple's authorities differ only in their unit, as in `G4`.
    unit.map_or(name.clone(), |unit| format!("{name} ({unit})"))
}

fn part(of: &Name, oid: ObjectIdentifier) -> Option<String> {
    let part = of.iter().find(|part| part.oid == oid)?;
    String::from_utf8(part.value.value().to_vec()).ok()
}
