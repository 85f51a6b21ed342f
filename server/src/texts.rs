//! The setting `texts_dir`.

use locale::Folder;

use super::config::{Config, ConfigError};

/// Loads the operator's languages and texts for the whole process, and returns warnings about what is ignored.
///
/// # Errors
/// A file is unreadable or malformed, or the process has already used a text.
pub fn install_texts(config: &Config) -> Result<Vec<String>, ConfigError> {
    let Some(path) = &config.texts_dir else {
        return Ok(Vec::new());
    };
    let invalid = |reason: String| ConfigError::Field {
        field: "texts_dir",
        reason,
    };
    let folder = Folder::read(path, &web::text_tables());
    let folder = folder.map_err(|error| invalid(error.to_string()))?;
    let warnings = folder.warnings.clone();
    folder.install().map_err(|reason| invalid(reason.to_owned()))?;
    Ok(warnings)
}
