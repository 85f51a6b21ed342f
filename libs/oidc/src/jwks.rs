//! Public keys of a provider (JSON Web Key Set, RFC 7517).

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use ring::signature::{ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey};
use serde::Deserialize;

/// A provider publishes a few keys. More would only cost time in every look-up.
const KEYS_MAX: usize = 64;

/// Padding is forbidden in key sets, and some contain it.
const NUMBER: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// A number without leading zeros, which some sets contain and `ring` refuses.
fn number(text: Option<String>) -> Option<Vec<u8>> {
    let bytes = NUMBER.decode(text?).ok()?;
    let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
    Some(bytes[zeros..].to_vec())
}

/// Writes a number into the last bytes of `place`. `None` if it is too long.
fn coordinate(text: Option<String>, place: &mut [u8]) -> Option<()> {
    let number = number(text)?;
    let start = place.len().checked_sub(number.len())?;
    place[start..].copy_from_slice(&number);
    Some(())
}

#[derive(Deserialize)]
struct KeySet {
    keys: Vec<serde_json::Value>,
}

#[derive(Deserialize)]
struct Jwk {
    kty: String,
    kid: Option<String>,
    #[serde(rename = "use")]
    usage: Option<String>,
    alg: Option<String>,
    /// Entra states here whose tokens the key may sign.
    issuer: Option<String>,
    n: Option<String>,
    e: Option<String>,
    crv: Option<String>,
    x: Option<String>,
    y: Option<String>,
}

pub(crate) struct PublicKey {
    pub(crate) id: Option<String>,
    pub(crate) issuer: Option<String>,
    material: Material,
}

enum Material {
    /// Modulus and exponent, for RS256.
    Rsa { n: Vec<u8>, e: Vec<u8> },
    /// An uncompressed point, for ES256.
    P256([u8; 65]),
}

impl PublicKey {
    /// The only `alg` that a token signed with this key may have.
    pub(crate) fn algorithm(&self) -> &'static str {
        match self.material {
            Material::Rsa { .. } => "RS256",
            Material::P256(_) => "ES256",
        }
    }

    pub(crate) fn verify(&self, message: &[u8], signature: &[u8]) -> bool {
        match &self.material {
            Material::Rsa { n, e } => RsaPublicKeyComponents { n, e }
                .verify(&RSA_PKCS1_2048_8192_SHA256, message, signature)
                .is_ok(),
            Material::P256(point) => UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point)
                .verify(message, signature)
                .is_ok(),
        }
    }

    /// `None` for keys of other kinds and for other purposes, which a set may contain.
    fn from_jwk(jwk: Jwk) -> Option<Self> {
        if jwk.usage.is_some_and(|usage| usage != "sig") {
            return None;
        }
        let material = match jwk.kty.as_str() {
            "RSA" => Material::Rsa {
                n: number(jwk.n)?,
                e: number(jwk.e)?,
            },
            "EC" if jwk.crv.as_deref() == Some("P-256") => {
                let mut point = [0; 65];
                point[0] = 4;
                coordinate(jwk.x, &mut point[1..33])?;
                coordinate(jwk.y, &mut point[33..])?;
                Material::P256(point)
            }
            _ => return None,
        };
        let key = Self {
            id: jwk.kid,
            issuer: jwk.issuer,
            material,
        };
        jwk.alg.is_none_or(|alg| alg == key.algorithm()).then_some(key)
    }
}

/// The usable keys of a set.
///
/// # Errors
/// The document is not a key set.
pub(crate) fn parse(document: &[u8]) -> Result<Vec<PublicKey>, String> {
    let set: KeySet = serde_json::from_slice(document).map_err(|error| error.to_string())?;
    let keys = set.keys.into_iter().filter_map(|key| serde_json::from_value(key).ok());
    Ok(keys.filter_map(PublicKey::from_jwk).take(KEYS_MAX).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Both are against RFC 7518 §6, and published all the same: libraries for large numbers write and leave out zeros.
    #[test]
    fn numbers_may_have_too_many_or_too_few_zeros_and_padding() {
        assert_eq!(number(Some("AAEC".to_owned())), Some(vec![1, 2]));
        assert_eq!(number(Some("AQI=".to_owned())), Some(vec![1, 2]));
        let mut place = [0; 4];
        assert_eq!(coordinate(Some("AQI".to_owned()), &mut place), Some(()));
        assert_eq!(place, [0, 0, 1, 2]);
        assert_eq!(coordinate(Some("AQI".to_owned()), &mut place[..1]), None);
    }
}
