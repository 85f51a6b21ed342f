//! Issues X.509 certificates (RFC 5280, version 3) with ECDSA keys on P-256, in memory.

use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, Error, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, PKCS_ECDSA_P256_SHA256, date_time_ymd,
};
use sha2::{Digest, Sha256};

/// A certificate and its private key.
pub struct Issued {
    /// PEM.
    pub cert: String,
    /// PKCS #8, PEM.
    pub key: String,
}

#[derive(Clone, Copy)]
pub struct Validity {
    from: Date,
    to: Date,
}

impl Validity {
    /// Begins a day before `now_ms`, because clocks differ, and ends `days` days after it.
    pub fn from_now(now_ms: u64, days: u32) -> Self {
        let now = Timestamp::from_millisecond(now_ms as i64).unwrap_or(Timestamp::UNIX_EPOCH);
        let today = now.to_zoned_datetime(TimeZone::UTC).date();
        Self {
            from: today.saturating_sub(1.day()),
            to: today.saturating_add(i64::from(days).days()),
        }
    }
}

/// The connections for which a certificate is valid.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Usage {
    ClientAndServer,
    Client,
}

/// A new certificate authority.
pub fn issue_authority(validity: Validity) -> Result<Issued, Error> {
    certify_authority(&KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)?, validity)
}

/// The same authority for another period. The certificates that it has signed stay valid.
pub fn renew_authority(key: &str, validity: Validity) -> Result<Issued, Error> {
    certify_authority(&KeyPair::from_pem(key)?, validity)
}

fn certify_authority(key: &KeyPair, validity: Validity) -> Result<Issued, Error> {
    let mut params = authority_params(key);
    set_validity(&mut params, validity);
    Ok(Issued {
        cert: params.self_signed(key)?.pem(),
        key: key.serialize_pem(),
    })
}

/// A certificate for these DNS names and IP addresses, signed with the authority's key.
pub fn issue(
    authority_key: &str,
    owner: &str,
    names: Vec<String>,
    validity: Validity,
    usage: Usage,
) -> Result<Issued, Error> {
    let authority_key = KeyPair::from_pem(authority_key)?;
    let issuer = Issuer::new(authority_params(&authority_key), authority_key);
    let mut params = CertificateParams::new(names)?;
    params.distinguished_name = rcgen::DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, owner);
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
    if usage == Usage::ClientAndServer {
        params.extended_key_usages.push(ExtendedKeyUsagePurpose::ServerAuth);
    }
    set_validity(&mut params, validity);
    let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)?;
    Ok(Issued {
        cert: params.signed_by(&key, &issuer)?.pem(),
        key: key.serialize_pem(),
    })
}

/// The authority's name is derived from its key. So the key is enough to sign, and the old and the new
/// authority of a cluster have different names while one replaces the other.
fn authority_params(key: &KeyPair) -> CertificateParams {
    let hash = Sha256::digest(key.public_key_raw());
    let id: String = hash[..8].iter().map(|byte| format!("{byte:02x}")).collect();
    let mut params = CertificateParams::default();
    params.distinguished_name = rcgen::DistinguishedName::new();
    let name = format!("Usher authority {id}");
    params.distinguished_name.push(DnType::CommonName, name);
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    params
}

fn set_validity(params: &mut CertificateParams, Validity { from, to }: Validity) {
    let at = |date: Date| date_time_ymd(date.year().into(), date.month() as u8, date.day() as u8);
    params.not_before = at(from);
    params.not_after = at(to);
}
