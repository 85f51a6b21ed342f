//! Public randomness for the draw (P6, ADR 0030).
//!
//! A beacon publishes one signed value per round, at times that are fixed years in advance. drand's beacon is run by
//! some twenty independent organizations (the League of Entropy). A value needs the keys of a majority of them, so it
//! is unknown before its round, and each round has exactly one valid signature. The signature is checked here without
//! a connection.

use bls12_381::hash_to_curve::{ExpandMsgXmd, HashToCurve};
use bls12_381::{G1Affine, G1Projective};
use drand_verify::{G2PubkeyRfc, Pubkey};
use sha2::{Digest as _, Sha256};

use super::merkle::Hash;
use crate::ids::Timestamp;

/// Length of a signature: a compressed point of BLS12-381's group G1.
pub const SIGNATURE_BYTES: usize = 48;

/// The chain hash that identifies `quicknet`, a public randomness beacon of the drand network. It takes the place of
/// `CHAIN` in the path `/CHAIN/public/ROUND` of drand's HTTP API.
pub const QUICKNET_CHAIN: &str = "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";

/// Domain of the hash that is signed (RFC 9380 §3.1), as in drand's scheme `bls-unchained-g1-rfc9380`.
const DOMAIN: &[u8] = b"BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";

/// A beacon that draws can use. The keys are constants, so no operator can replace one by their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Beacon {
    /// drand's network `quicknet`, <https://docs.drand.love>. A value every three seconds.
    Quicknet,
    /// For demonstrations and tests only: its secret key is the number 1, so anyone can compute all its values.
    Test,
}

struct Parameters {
    name: &'static str,
    /// The beacon's public key in hexadecimal: a compressed point of G2.
    public_key: &'static str,
    /// The time at which the randomness beacon published its first value (round 1), in milliseconds since the Unix
    /// epoch.
    genesis_ms: u64,
    period_ms: u64,
    /// Shortest time between the closing of a roster and the value that decides its draw.
    delay_ms: u64,
}

const QUICKNET: Parameters = Parameters {
    name: "drand quicknet",
    public_key: "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a",
    genesis_ms: 1_692_803_367_000,
    period_ms: 3_000,
    delay_ms: 30_000,
};

const TEST: Parameters = Parameters {
    name: "test",
    // The generator of G2, which is the public key of the secret key 1.
    public_key: "93e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e024aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8",
    genesis_ms: 0,
    period_ms: 1_000,
    delay_ms: 1_000,
};

impl Beacon {
    /// All beacons.
    pub const ALL: [Self; 2] = [Self::Quicknet, Self::Test];

    fn parameters(self) -> &'static Parameters {
        match self {
            Self::Quicknet => &QUICKNET,
            Self::Test => &TEST,
        }
    }

    /// The beacon's name in the API and in files.
    pub fn name(self) -> &'static str {
        self.parameters().name
    }

    /// The time at which this randomness beacon publishes the random value of the round with the number `round`.
    pub fn published_at(self, round: u64) -> Timestamp {
        let Parameters {
            genesis_ms, period_ms, ..
        } = self.parameters();
        let since_genesis = round.saturating_sub(1).saturating_mul(*period_ms);
        Timestamp(genesis_ms.saturating_add(since_genesis))
    }

    /// The number of the beacon round whose random value decides a draw. It is the first round that is published at
    /// least [`Self::delay_ms`] after the roster was closed at `closed_at`.
    pub fn deciding_round(self, closed_at: Timestamp) -> u64 {
        let after = closed_at.plus_ms(self.parameters().delay_ms);
        let since_genesis = after.0.saturating_sub(self.parameters().genesis_ms);
        since_genesis.div_ceil(self.parameters().period_ms) + 1
    }

    /// Minimum time, in milliseconds, between the closing of a waiting room's roster and the publication of the
    /// beacon's random value that decides the draw.
    pub fn delay_ms(self) -> u64 {
        self.parameters().delay_ms
    }

    /// Whether `signature` is the randomness beacon's authentic signature for the round `round`.
    pub fn is_valid(self, round: u64, signature: &[u8]) -> bool {
        let key = bytes_of_hex(self.parameters().public_key);
        let key = G2PubkeyRfc::from_fixed(key).expect("the constants are valid keys");
        key.verify(round, b"", signature).unwrap_or(false)
    }
}

/// Computes the random value that the test beacon ([`Beacon::Test`]) publishes in the given round. The value is
/// predictable, because the test beacon's secret key is 1.
pub fn test_value(round: u64) -> [u8; SIGNATURE_BYTES] {
    let message = Sha256::digest(round.to_be_bytes());
    // A signature is the hash's point times the secret key, which is 1.
    let point: G1Projective = HashToCurve::<ExpandMsgXmd<sha2_0_9::Sha256>>::hash_to_curve(message, DOMAIN);
    G1Affine::from(point).to_compressed()
}

/// Derives a beacon round's random value from the round's signature, by hashing it with SHA-256. The drand beacon
/// publishes the same value.
pub fn randomness(signature: &[u8]) -> Hash {
    Sha256::digest(signature).into()
}

fn bytes_of_hex<const N: usize>(text: &str) -> [u8; N] {
    std::array::from_fn(|at| u8::from_str_radix(&text[2 * at..2 * at + 2], 16).expect("the constants are hexadecimal"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Test data: the signature that quicknet, a public randomness beacon of drand, has published for round 123.
    /// Source: <https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/public/123>.
    const ROUND_123: &str =
        "b75c69d0b72a5d906e854e808ba7e2accb1542ac355ae486d591aa9d43765482e26cd02df835d3546d23c4b13e0dfc92";

    #[test]
    fn only_the_published_value_of_a_round_is_valid() {
        let genuine: [u8; SIGNATURE_BYTES] = bytes_of_hex(ROUND_123);
        assert!(Beacon::Quicknet.is_valid(123, &genuine));
        assert!(!Beacon::Quicknet.is_valid(124, &genuine));
        assert!(!Beacon::Test.is_valid(123, &genuine));
        assert!(!Beacon::Quicknet.is_valid(123, &test_value(123)));
        assert!(!Beacon::Quicknet.is_valid(123, &genuine[1..]));
        assert!(!Beacon::Quicknet.is_valid(123, &[]));
        for bit in 0..8 {
            let mut forged = genuine;
            forged[20] ^= 1 << bit;
            assert!(!Beacon::Quicknet.is_valid(123, &forged));
        }
    }

    #[test]
    fn the_test_beacons_values_are_valid_for_their_round() {
        assert!(Beacon::Test.is_valid(7, &test_value(7)));
        assert!(!Beacon::Test.is_valid(8, &test_value(7)));
    }

    #[test]
    fn the_deciding_round_is_the_first_after_the_delay() {
        for beacon in Beacon::ALL {
            let base = 1_800_000_000_000;
            for closed_at in (base..base + 7_000).step_by(250).map(Timestamp) {
                let round = beacon.deciding_round(closed_at);
                let earliest = closed_at.plus_ms(beacon.delay_ms());
                assert!(beacon.published_at(round) >= earliest);
                assert!(beacon.published_at(round - 1) < earliest);
            }
        }
        // Round 1000 was published 999 periods after the first one, on 23 August 2023 at 15:59:24 UTC.
        let published = Beacon::Quicknet.published_at(1_000);
        assert_eq!(published, Timestamp(1_692_806_364_000));
        assert_eq!(Beacon::Test.deciding_round(Timestamp(0)), 2);
    }
}
