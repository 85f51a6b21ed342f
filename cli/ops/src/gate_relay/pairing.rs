//! Keys of the phones at a relay. A setup code names a door and is signed by the relay, and serves as the phone's key
//! as well.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac::{HMAC_SHA256, Key, sign, verify};

pub struct Pairing(Key);

impl Pairing {
    /// `secret` is random and kept with the relay's data, so that phones stay paired after a restart.
    pub fn new(secret: &[u8]) -> Self {
        Self(Key::new(HMAC_SHA256, secret))
    }

    pub fn setup_code(&self, door: &str) -> String {
        let name = URL_SAFE_NO_PAD.encode(door);
        let tag = URL_SAFE_NO_PAD.encode(sign(&self.0, door.as_bytes()));
        format!("{name}.{tag}")
    }

    /// The door of a setup code.
    pub fn door(&self, code: &str) -> Option<String> {
        let (name, tag) = code.trim().split_once('.')?;
        let name = URL_SAFE_NO_PAD.decode(name).ok()?;
        let tag = URL_SAFE_NO_PAD.decode(tag).ok()?;
        verify(&self.0, &name, &tag).ok()?;
        String::from_utf8(name).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phone_belongs_to_the_door_that_the_relay_has_named() {
        let pairing = Pairing::new(b"secret");
        let code = pairing.setup_code("Tür 2");
        assert_eq!(pairing.door(&code).as_deref(), Some("Tür 2"));
        assert_eq!(Pairing::new(b"other").door(&code), None);
        let (_, tag) = code.split_once('.').expect("two parts");
        let other = format!("{}.{tag}", URL_SAFE_NO_PAD.encode("Tür 3"));
        assert_eq!(pairing.door(&other), None);
    }
}
