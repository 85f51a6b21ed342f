//! The signature of a ticket's list of files: CMS (RFC 5652, formerly PKCS #7), detached, with the time at which it was
//! made.

use std::time::Duration;

use cms::cert::{CertificateChoices, IssuerAndSerialNumber};
use cms::content_info::{CmsVersion, ContentInfo};
use cms::signed_data::{EncapsulatedContentInfo, SignedData, SignerIdentifier, SignerInfo, SignerInfos};
use der::asn1::{ObjectIdentifier, OctetString, SetOfVec, UtcTime};
use der::{Any, Encode, Tag};
use ring::digest::{SHA256, digest};
use x509_cert::attr::Attribute;
use x509_cert::spki::AlgorithmIdentifierOwned;

use super::PassCertificate;

const DATA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.7.1");
const SIGNED_DATA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.7.2");
const CONTENT_TYPE: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.9.3");
const MESSAGE_DIGEST: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.9.4");
const SIGNING_TIME: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.9.5");
const SHA_256: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.16.840.1.101.3.4.2.1");
const RSA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.1.1");

impl PassCertificate {
    /// Signs a content, which the signature does not contain. It does contain both certificates.
    pub(super) fn sign(&self, content: &[u8], now_s: u64) -> Vec<u8> {
        self.signed_data(content, now_s)
            .and_then(|signed| {
                let content = ContentInfo {
                    content_type: SIGNED_DATA,
                    content: Any::encode_from(&signed)?,
                };
                content.to_der()
            })
            .expect("certificates that were read can be written, and the time is before 2050")
    }

    fn signed_data(&self, content: &[u8], now_s: u64) -> der::Result<SignedData> {
        let digest_alg = algorithm(SHA_256);
        let time = UtcTime::from_unix_duration(Duration::from_secs(now_s))?;
        let hash = OctetString::new(digest(&SHA256, content).as_ref())?;
        let attributes = SetOfVec::try_from(vec![
            attribute(CONTENT_TYPE, Any::encode_from(&DATA)?)?,
            attribute(SIGNING_TIME, Any::encode_from(&time)?)?,
            attribute(MESSAGE_DIGEST, Any::encode_from(&hash)?)?,
        ])?;
        let own = self.certificate().tbs_certificate();
        let signer = SignerInfo {
            version: CmsVersion::V1,
            sid: SignerIdentifier::IssuerAndSerialNumber(IssuerAndSerialNumber {
                issuer: own.issuer().clone(),
                serial_number: own.serial_number().clone(),
            }),
            digest_alg: digest_alg.clone(),
            signature_algorithm: algorithm(RSA),
            // What is signed is the set itself, without its tag in the message (RFC 5652 §5.4).
            signature: OctetString::new(self.key().sign(&attributes.to_der()?))?,
            signed_attrs: Some(attributes),
            unsigned_attrs: None,
        };
        let certificates = [self.certificate(), self.intermediate()];
        let certificates = certificates.map(|one| CertificateChoices::Certificate(one.clone()));
        Ok(SignedData {
            version: CmsVersion::V1,
            digest_algorithms: SetOfVec::try_from(vec![digest_alg])?,
            encap_content_info: EncapsulatedContentInfo {
                econtent_type: DATA,
                econtent: None,
            },
            certificates: Some(certificates.to_vec().try_into()?),
            crls: None,
            signer_infos: SignerInfos::try_from(vec![signer])?,
        })
    }
}

fn attribute(oid: ObjectIdentifier, value: Any) -> der::Result<Attribute> {
    let values = SetOfVec::try_from(vec![value])?;
    Ok(Attribute { oid, values })
}

fn algorithm(oid: ObjectIdentifier) -> AlgorithmIdentifierOwned {
    let null = Any::new(Tag::Null, []).expect("null has no content");
    AlgorithmIdentifierOwned {
        oid,
        parameters: Some(null),
    }
}
