//! The key file of a Google Cloud service account that may issue tickets.

use serde::Deserialize;

use crate::{Key, KeyError};

/// Signs links for Google Wallet.
pub struct ServiceAccount {
    issuer: String,
    email: String,
    key_id: String,
    key: Key,
}

/// Why a key file cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum AccountError {
    #[error("this is not the JSON key file of a service account, which Google Cloud creates under \"Keys\"")]
    NotAnAccount,
    #[error("the file contains an unusable key: {0}")]
    Key(#[from] KeyError),
}

#[derive(Deserialize)]
struct KeyFile {
    #[serde(rename = "type")]
    kind: String,
    client_email: String,
    private_key_id: String,
    private_key: String,
}

impl ServiceAccount {
    /// `issuer`: the number that the Google Pay & Wallet Console shows as "Issuer ID".
    pub fn read(file: &[u8], issuer: &str) -> Result<Self, AccountError> {
        let read = serde_json::from_slice(file).ok();
        let file: KeyFile = read
            .filter(|file: &KeyFile| file.kind == "service_account")
            .ok_or(AccountError::NotAnAccount)?;
        Ok(Self {
            issuer: issuer.to_owned(),
            email: file.client_email,
            key_id: file.private_key_id,
            key: Key::read(file.private_key.as_bytes())?,
        })
    }

    pub(super) fn issuer(&self) -> &str {
        &self.issuer
    }

    pub(super) fn email(&self) -> &str {
        &self.email
    }

    pub(super) fn key_id(&self) -> &str {
        &self.key_id
    }

    pub(super) fn key(&self) -> &Key {
        &self.key
    }
}
