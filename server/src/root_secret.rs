//! The cluster's root secret, from which every signing key is derived.

use sha2::{Digest, Sha256};

/// The root secret of a development cluster. It is worthless as a secret: the cluster id determines it.
pub fn dev_secret(cluster_id: u128) -> [u8; 32] {
    let mut hash = Sha256::new();
    hash.update(b"usher development secret");
    hash.update(cluster_id.to_be_bytes());
    hash.finalize().into()
}

/// 32 bytes from 64 hex digits.
pub fn parse_hex(hex: &str) -> Option<[u8; 32]> {
    catalogue::text::parse_hex(hex)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clusters_have_different_secrets() {
        assert_ne!(dev_secret(7), dev_secret(8));
    }

    #[test]
    fn only_64_hex_digits_are_a_secret() {
        assert_eq!(parse_hex(&"0f".repeat(32)), Some([15; 32]));
        for bad in ["", "0f", &"+f".repeat(32), &"0g".repeat(32), &"0f".repeat(33)] {
            assert_eq!(parse_hex(bad), None, "{bad}");
        }
    }
}
