//! The sections `[apple_wallet]` and `[google_wallet]`: the accounts and keys that sign wallet passes.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AppleWallet {
    pub certificate: PathBuf,
    pub key: PathBuf,
    pub issuer: PathBuf,
    #[serde(default)]
    pub push: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GoogleWallet {
    pub issuer_id: String,
    pub key_file: PathBuf,
}
