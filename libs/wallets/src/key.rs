//! RSA keys from files, and signatures with them.

use ring::rand::SystemRandom;
use ring::signature::{RSA_PKCS1_SHA256, RsaKeyPair};
use rustls_pki_types::PrivateKeyDer;
use rustls_pki_types::pem::PemObject;

/// An RSA key of 2048 to 4096 bits.
pub struct Key(RsaKeyPair);

/// Why a file contains no usable key. The sentences say what to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    #[error("the key is protected by a password; write it without one: openssl rsa -in FILE -out NEW_FILE")]
    Encrypted,
    #[error(
        "this is a .p12 file; take the key out of it: openssl pkcs12 -legacy -in FILE -nocerts -nodes -out NEW_FILE"
    )]
    Archive,
    #[error("there is no private key in the file; it has to begin with -----BEGIN PRIVATE KEY-----")]
    Missing,
    #[error("the key has to be an RSA key of 2048 to 4096 bits")]
    NotRsa,
}

impl Key {
    /// Reads a PEM file, or PKCS #8 in DER.
    pub fn read(file: &[u8]) -> Result<Self, KeyError> {
        if is_archive(file) {
            return Err(KeyError::Archive);
        }
        if is_encrypted(file) {
            return Err(KeyError::Encrypted);
        }
        let key = match PrivateKeyDer::from_pem_slice(file) {
            Ok(PrivateKeyDer::Pkcs8(key)) => RsaKeyPair::from_pkcs8(key.secret_pkcs8_der()),
            Ok(PrivateKeyDer::Pkcs1(key)) => RsaKeyPair::from_der(key.secret_pkcs1_der()),
            Ok(_) => return Err(KeyError::NotRsa),
            Err(_) if file.first() == Some(&0x30) => RsaKeyPair::from_pkcs8(file),
            Err(_) => return Err(KeyError::Missing),
        };
        key.map(Self).map_err(|_| KeyError::NotRsa)
    }

    /// The public key, as certificates contain it (PKCS #1).
    pub(crate) fn public(&self) -> &[u8] {
        self.0.public().as_ref()
    }

    /// Signs with PKCS #1 v1.5 and SHA-256, which has the name `RS256` in tokens.
    pub(crate) fn sign(&self, message: &[u8]) -> Vec<u8> {
        let mut signature = vec![0; self.0.public().modulus_len()];
        self.0
            .sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), message, &mut signature)
            .expect("a key that ring has accepted signs, and the signature has the length of its modulus");
        signature
    }
}

/// Both PKCS #8 and older programs write this word into PEM files.
fn is_encrypted(file: &[u8]) -> bool {
    let has = |text: &[u8]| file.windows(text.len()).any(|part| part == text);
    has(b"ENCRYPTED")
}

/// Whether a file begins like PKCS #12: a sequence with the version 3. Keys have the version 0.
pub(crate) fn is_archive(file: &[u8]) -> bool {
    file.first() == Some(&0x30)
        && file
            .get(2..8)
            .is_some_and(|start| start.windows(3).any(|part| part == [2, 1, 3]))
}
