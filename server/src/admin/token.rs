//! The operator token, which protects a loopback `admin` listener without certificates from the machine's other users.
//!
//! The node writes it into its private data directory, and a refusal names that file, so commands find it without a
//! setting. Each start draws a new one: a program that takes the port of a stopped node gets a token that will never be
//! valid again. The token ends with the listener's address, so that a command sends it to no other listener that names
//! the file.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use api_types::problem::{Code, Problem};
use axum::http::HeaderMap;
use sha2::{Digest, Sha256};

/// Name of the file in the data directory.
const FILE: &str = "operator-token";
/// The member of the problem document that has the file's path.
pub const FILE_FIELD: &str = "token_file";
/// A token is much shorter.
const FILE_BYTES_MAX: u64 = 256;

/// The token that a listener requires. The listener attaches it to every request.
#[derive(Clone)]
pub(crate) struct OperatorToken {
    /// Hashes are compared, so the time of a comparison reveals nothing about the token.
    hash: [u8; 32],
    file: PathBuf,
}

impl OperatorToken {
    /// Writes the token of the listener, which has to be bound already. If that fails, the node sells all the same, and
    /// API keys work.
    #[cfg_attr(madsim, allow(dead_code, reason = "used by the listeners"))]
    pub(crate) fn issue(data_dir: &Path, listener: SocketAddr, random: u128) -> Self {
        let token = format!("{random:032x}@{listener}");
        let file = data_dir.join(FILE);
        let file = std::path::absolute(&file).unwrap_or(file);
        if let Err(error) = overwrite(&file, &token) {
            let file = file.display();
            tracing::error!(%error, %file, "cannot write the operator token: commands need an API key until the next start");
        }
        let hash = Sha256::digest(token).into();
        Self { hash, file }
    }

    pub(super) fn check(&self, headers: &HeaderMap) -> Result<(), Problem> {
        let given = api::auth::bearer(headers);
        if given.is_ok_and(|given| Sha256::digest(given)[..] == self.hash) {
            return Ok(());
        }
        let file = self.file.display().to_string();
        let detail = format!("the token in {file} is required, or an API key");
        Err(Problem::new(Code::UNAUTHENTICATED, detail).with(FILE_FIELD, file))
    }
}

/// Reuses the file's block, which works on a full disk too.
fn overwrite(file: &Path, token: &str) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false).mode(0o600);
    let mut file = options.open(file)?;
    file.write_all(token.as_bytes())?;
    file.set_len(token.len() as u64)
}

/// Reads the token from the file that `listener` has named in a refusal.
///
/// # Errors
/// Also if it is any other file than the token of that listener, which is not trusted.
pub fn read(file: &Path, listener: SocketAddr) -> io::Result<String> {
    let foreign = || io::Error::other(format!("it is not the token of {listener}"));
    let metadata = file.metadata()?;
    if !file.ends_with(FILE) || !metadata.is_file() || metadata.len() > FILE_BYTES_MAX {
        return Err(foreign());
    }
    let token = std::fs::read_to_string(file)?;
    if token.ends_with(&format!("@{listener}")) {
        Ok(token)
    } else {
        Err(foreign())
    }
}
