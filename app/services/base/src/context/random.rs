//! Random bytes and ids.

use crate::SaleContext;

impl SaleContext {
    /// 128 random bits: an id that is unique without coordination.
    pub fn random_id(&self) -> u128 {
        let mut bytes = [0; 16];
        self.backend.entropy(&mut bytes);
        u128::from_be_bytes(bytes)
    }

    /// Bytes from a cryptographic random number generator.
    pub fn random_bytes<const LENGTH: usize>(&self) -> [u8; LENGTH] {
        let mut bytes = [0; LENGTH];
        self.backend.entropy(&mut bytes);
        bytes
    }
}
