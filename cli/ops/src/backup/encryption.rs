//! Authenticated encryption of a backup's files, with AES-256-GCM in chunks.
//!
//! Persisted: `docs/reference/encrypted-backups.md` specifies the format. A chunk's nonce has its number and marks the
//! last one, so chunks cannot be reordered or cut off (STREAM: Hoang, Reyhanitabar, Rogaway and Vizár, 2015). The
//! file's name is the associated data, and the hashes in the manifest tie the files of a chain together.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::Path;

use ring::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use ring::hkdf::{HKDF_SHA256, Salt};
use ring::rand::{SecureRandom, SystemRandom};
use server::admin::backup::key_id;

use super::BackupError;

const MAGIC: &[u8] = b"usher-encrypted-1\n";
const SALT_BYTES: usize = 32;
const CHECK_BYTES: usize = 32;
const CHUNK_BYTES: usize = 1 << 16;

/// The keys of a key file, at least one. The first encrypts, and all decrypt.
pub struct Keys(Vec<[u8; 32]>);

impl From<[u8; 32]> for Keys {
    fn from(key: [u8; 32]) -> Self {
        Self(vec![key])
    }
}

#[derive(Debug)]
pub(super) enum DecryptError {
    OtherKey,
    Damaged,
    Io(io::Error),
}

impl From<io::Error> for DecryptError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

pub(super) fn is_encrypted(path: &Path) -> io::Result<bool> {
    Ok(read_up_to(&mut File::open(path)?, MAGIC.len())? == MAGIC)
}

/// The size of an encrypted file with so many plain bytes.
pub(super) fn encrypted_bytes(plain: u64) -> u64 {
    let tags = (plain / CHUNK_BYTES as u64 + 1) * AES_256_GCM.tag_len() as u64;
    (MAGIC.len() + SALT_BYTES + CHECK_BYTES) as u64 + plain + tags
}

impl Keys {
    pub fn read(path: &Path) -> Result<Self, BackupError> {
        let invalid = |why: &str| BackupError::Invalid(format!("{}: {why}", path.display()));
        let text = fs::read_to_string(path).map_err(|error| invalid(&error.to_string()))?;
        let keys = text.split_whitespace().map(server::root_secret::parse_hex);
        let keys = keys.collect::<Option<Vec<_>>>().filter(|keys| !keys.is_empty());
        keys.map(Self)
            .ok_or_else(|| invalid("each line must be a key of 64 hex digits, as from `openssl rand -hex 32`"))
    }

    /// Whether the key that encrypts has one of these [`key_id`]s.
    pub(super) fn encrypts_with_one_of(&self, ids: &[String]) -> bool {
        ids.contains(&key_id(&self.0[0]))
    }

    pub(super) fn encrypt(&self, name: &str, from: &mut dyn Read, to: &mut dyn Write) -> io::Result<()> {
        let mut salt = [0; SALT_BYTES];
        let filled = SystemRandom::new().fill(&mut salt);
        filled.map_err(|_| io::Error::other("the system provides no random bytes"))?;
        let (key, check) = derive(&self.0[0], &salt);
        to.write_all(&[MAGIC, &salt, &check].concat())?;
        for number in 0.. {
            let mut chunk = read_up_to(from, CHUNK_BYTES)?;
            let is_last = chunk.len() < CHUNK_BYTES;
            key.seal_in_place_append_tag(nonce(number, is_last), Aad::from(name), &mut chunk)
                .expect("a chunk is far below the cipher's limit");
            to.write_all(&chunk)?;
            if is_last {
                break;
            }
        }
        Ok(())
    }

    /// After an error, the caller must discard what was written.
    pub(super) fn decrypt(&self, name: &str, from: &mut dyn Read, to: &mut dyn Write) -> Result<(), DecryptError> {
        let header = read_up_to(from, MAGIC.len() + SALT_BYTES + CHECK_BYTES)?;
        let header = header
            .strip_prefix(MAGIC)
            .filter(|rest| rest.len() == SALT_BYTES + CHECK_BYTES);
        let (salt, stored_check) = header.ok_or(DecryptError::Damaged)?.split_at(SALT_BYTES);
        let mut keys = self.0.iter().map(|key| derive(key, salt));
        let found = keys.find(|(_, check)| check == stored_check);
        let (key, _) = found.ok_or(DecryptError::OtherKey)?;
        let sealed_bytes = CHUNK_BYTES + AES_256_GCM.tag_len();
        for number in 0.. {
            let mut chunk = read_up_to(from, sealed_bytes)?;
            let is_last = chunk.len() < sealed_bytes;
            let plain = key.open_in_place(nonce(number, is_last), Aad::from(name), &mut chunk);
            to.write_all(plain.map_err(|_| DecryptError::Damaged)?)?;
            if is_last {
                break;
            }
        }
        Ok(())
    }
}

/// The key of one file, and the value that distinguishes a wrong key from damage.
fn derive(key: &[u8; 32], salt: &[u8]) -> (LessSafeKey, [u8; CHECK_BYTES]) {
    let secret = Salt::new(HKDF_SHA256, salt).extract(key);
    let expand = |label: &[u8]| {
        let mut bytes = [0; 32];
        let filled = secret
            .expand(&[label], HKDF_SHA256)
            .and_then(|output| output.fill(&mut bytes));
        filled.expect("SHA-256 has 32 bytes");
        bytes
    };
    let key = UnboundKey::new(&AES_256_GCM, &expand(b"usher backup key"));
    let key = LessSafeKey::new(key.expect("AES-256 takes 32 bytes"));
    (key, expand(b"usher backup check"))
}

fn nonce(number: u64, is_last: bool) -> Nonce {
    let mut bytes = [0; 12];
    bytes[3..11].copy_from_slice(&number.to_be_bytes());
    bytes[11] = is_last.into();
    Nonce::assume_unique_for_key(bytes)
}

fn read_up_to(from: &mut dyn Read, count: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(count + AES_256_GCM.tag_len());
    from.take(count as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER_BYTES: usize = MAGIC.len() + SALT_BYTES + CHECK_BYTES;

    fn encrypt(mut plain: &[u8]) -> Vec<u8> {
        let mut sealed = Vec::new();
        Keys(vec![[1; 32]])
            .encrypt("a", &mut plain, &mut sealed)
            .expect("in memory");
        sealed
    }

    /// With the key in second place, as after a rotation.
    fn decrypt(name: &str, mut sealed: &[u8]) -> Result<Vec<u8>, DecryptError> {
        let mut plain = Vec::new();
        Keys(vec![[2; 32], [1; 32]]).decrypt(name, &mut sealed, &mut plain)?;
        Ok(plain)
    }

    #[test]
    fn files_of_every_length_are_read_back() {
        for length in [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, 2 * CHUNK_BYTES + 1] {
            let plain = vec![7; length];
            assert_eq!(encrypt(&plain).len() as u64, encrypted_bytes(length as u64));
            assert!(decrypt("a", &encrypt(&plain)).expect("intact") == plain);
            assert!(encrypt(&plain) != encrypt(&plain), "each file has its own key");
        }
    }

    #[test]
    fn the_nodes_must_have_the_key_that_encrypts() {
        let of_nodes = [key_id(&[2; 32]), key_id(&[1; 32])];
        assert!(Keys(vec![[1; 32]]).encrypts_with_one_of(&of_nodes));
        assert!(!Keys(vec![[3; 32], [1; 32]]).encrypts_with_one_of(&of_nodes));
        assert!(!Keys(vec![[1; 32]]).encrypts_with_one_of(&[]));
    }

    /// The file was written with Python's `cryptography`, from the format's description.
    #[test]
    fn the_format_does_not_change() {
        let sealed = include_bytes!("../../tests/golden/encrypted-v1");
        assert_eq!(decrypt("a", sealed).expect("intact"), b"two seats");
    }

    #[test]
    fn changed_shortened_extended_reordered_and_renamed_files_are_refused() {
        let small = encrypt(b"two seats");
        for at in 0..small.len() {
            let mut changed = small.clone();
            changed[at] ^= 1;
            assert!(decrypt("a", &changed).is_err(), "byte {at}");
            assert!(decrypt("a", &small[..at]).is_err(), "{at} bytes");
        }
        assert!(decrypt("b", &small).is_err());
        assert!(decrypt("a", &[&small[..], &[0]].concat()).is_err());
        let (mut large, chunk) = (encrypt(&vec![7; 2 * CHUNK_BYTES]), CHUNK_BYTES + 16);
        assert!(decrypt("a", &large[..HEADER_BYTES + 2 * chunk]).is_err());
        large[HEADER_BYTES..][..2 * chunk].rotate_left(chunk);
        assert!(decrypt("a", &large).is_err());
    }
}
