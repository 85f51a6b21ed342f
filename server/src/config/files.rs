//! Readers of a settings file, and of the files that its settings name.

use std::path::Path;

use serde::de::DeserializeOwned;

use super::ConfigError;

/// Reads the file that an optional setting names.
pub(crate) fn read_optional(field: &'static str, path: Option<&Path>) -> Result<Option<Vec<u8>>, ConfigError> {
    let read = |path: &Path| {
        std::fs::read(path).map_err(|error| ConfigError::Field {
            field,
            reason: format!("{}: {error}", path.display()),
        })
    };
    path.map(read).transpose()
}

/// Reads a TOML file. Errors name the line and do not show it, because it may contain a secret.
pub fn read_toml<T: DeserializeOwned>(path: &Path) -> Result<T, ConfigError> {
    let text = std::fs::read_to_string(path).map_err(|source| ConfigError::Read {
        path: path.into(),
        source,
    })?;
    toml::from_str(&text).map_err(|error| {
        let before = error.span().and_then(|span| text.get(..span.start));
        let line = before.map(|before| before.matches('\n').count() + 1);
        let line = line.map_or(String::new(), |line| format!("line {line}: "));
        ConfigError::Parse {
            path: path.into(),
            reason: format!("{line}{}", error.message()),
        }
    })
}
