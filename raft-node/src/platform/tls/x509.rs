//! The fields of a certificate that rustls does not expose. Each is `None` if the certificate cannot be read.

use x509_cert::Certificate;
use x509_cert::der::Decode;

/// Expiry of the certificate, in seconds since the Unix epoch.
pub(super) fn not_after(certificate: &[u8]) -> Option<u64> {
    let certificate = Certificate::from_der(certificate).ok()?;
    let validity = certificate.tbs_certificate().validity();
    Some(validity.not_after.to_unix_duration().as_secs())
}

/// Common name of the certificate's subject.
pub(super) fn common_name(certificate: &[u8]) -> Option<String> {
    let certificate = Certificate::from_der(certificate).ok()?;
    let name = certificate.tbs_certificate().subject().common_name();
    name.ok()?.map(String::from)
}

#[cfg(test)]
mod tests {
    use rcgen::{CertificateParams, DnType, KeyPair, date_time_ymd};

    use super::*;

    /// Years from 2050 have another encoding (RFC 5280, section 4.1.2.5).
    #[test]
    fn expiry_and_name_are_read_from_a_whole_certificate_only() {
        let key = KeyPair::generate().unwrap();
        for (year, at_s) in [(2030, 1_893_456_000), (2100, 4_102_444_800)] {
            let mut params = CertificateParams::default();
            params.not_after = date_time_ymd(year, 1, 1);
            params.distinguished_name.push(DnType::CommonName, "Zoë");
            let certificate = params.self_signed(&key).unwrap();
            let whole: &[u8] = certificate.der();
            assert_eq!(not_after(whole), Some(at_s));
            assert_eq!(common_name(whole).as_deref(), Some("Zoë"));
            let cut = &whole[..whole.len() - 1];
            assert_eq!((not_after(cut), common_name(cut)), (None, None));
        }
    }
}
