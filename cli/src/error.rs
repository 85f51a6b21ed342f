//! The error of all commands, and its exit code.

use std::path::PathBuf;

use ops::admin_client::AdminError;
use ops::backup::BackupError;
use ops::recover::RecoverError;
use server::RunError;
use server::config::ConfigError;
use server::settings::SettingsError;

#[derive(Debug, thiserror::Error)]
pub enum CliError {
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The node could not start, or stopped because of an error.
    #[error(transparent)]
    Run(#[from] RunError),
    /// Invalid arguments.
    #[error("{0}")]
    Invalid(String),
    #[error("{path}: {source}")]
    File { path: PathBuf, source: std::io::Error },
    #[error(transparent)]
    Admin(#[from] AdminError),
    #[error("{0}")]
    Failed(String),
}

impl CliError {
    /// See `usher --help`.
    pub fn exit_code(&self) -> u8 {
        match self {
            Self::Invalid(_)
            | Self::Config(_)
            | Self::Settings(_)
            | Self::Run(RunError::Config(_) | RunError::PanicWithoutDev)
            | Self::Admin(AdminError::Address(_) | AdminError::Path(_)) => 2,
            Self::Admin(AdminError::Unreachable { .. }) => 3,
            Self::Run(RunError::Stuck(_)) => 4,
            Self::Run(_) | Self::File { .. } | Self::Admin(_) | Self::Failed(_) => 1,
        }
    }
}

impl From<BackupError> for CliError {
    fn from(error: BackupError) -> Self {
        match error {
            BackupError::Node(error) => error.into(),
            BackupError::Invalid(reason) => Self::Invalid(reason),
            other => Self::Failed(other.to_string()),
        }
    }
}

impl From<RecoverError> for CliError {
    fn from(error: RecoverError) -> Self {
        match error {
            RecoverError::Invalid(reason) => Self::Invalid(reason),
            other => Self::Failed(other.to_string()),
        }
    }
}
