//! Values as text for a cookie or an address: JSON in base64, compressed if it is long. A list of seats shrinks to a
//! few bytes for each.

use std::io::Read;

use base::gzip::gzip_best;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::read::GzDecoder;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// An order of a few tickets is not worth an encoder.
const PLAIN_BYTES_MAX: usize = 512;
/// Limits the work for a value that a browser sends.
const JSON_BYTES_MAX: usize = 64 << 10;

/// `None` if the text would be longer than `bytes_max`.
pub fn pack(value: &impl Serialize, bytes_max: usize) -> Option<String> {
    let json = serde_json::to_vec(value).ok()?;
    let text = match json.len() {
        length if length > JSON_BYTES_MAX => return None,
        length if length > PLAIN_BYTES_MAX => URL_SAFE_NO_PAD.encode(gzip_best(&json)),
        _ => URL_SAFE_NO_PAD.encode(json),
    };
    (text.len() <= bytes_max).then_some(text)
}

/// `None` for a text that [`pack`] has not made from a `T`.
pub fn unpack<T: DeserializeOwned>(text: &str) -> Option<T> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return serde_json::from_slice(&bytes).ok();
    }
    let mut json = Vec::new();
    let mut decoder = GzDecoder::new(&bytes[..]).take(JSON_BYTES_MAX as u64);
    decoder.read_to_end(&mut json).ok()?;
    serde_json::from_slice(&json).ok()
}
