//! The error of settings that cannot be read or used.

use std::path::PathBuf;

#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    #[error("{path}: {source}")]
    Read { path: PathBuf, source: std::io::Error },
    /// Not TOML, or fields are missing, unknown or of the wrong type.
    #[error("{path}: {reason}")]
    Parse { path: PathBuf, reason: String },
    #[error("{field}: {reason}")]
    Field { field: &'static str, reason: String },
}
