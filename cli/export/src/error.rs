//! Errors of the export. None of them contains the database's URL.

use ops::admin_client::AdminError;
use tokio_postgres::error::SqlState;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// An option cannot be used.
    #[error("{0}")]
    Invalid(String),
    #[error(transparent)]
    Node(#[from] AdminError),
    /// The certificate or the key is not accepted, or its role is too low.
    #[error("{node} refused: {reason}")]
    Unauthorized { node: String, reason: String },
    /// The changes after the cursor cannot be read.
    #[error("{0}")]
    CopyNeeded(String),
    #[error(
        "the schema contains the record of another cluster than that of {node}: check --admin, choose another --schema, or drop the schema"
    )]
    OtherCluster { node: String },
    #[error("another exporter is writing to this schema")]
    Locked,
    #[error(
        "the schema has version {found}, and this release supports up to {supported}: use a newer release, or another --schema"
    )]
    NewerSchema { found: i32, supported: i32 },
    #[error("the database has the encoding {0}: create one with ENCODING 'UTF8'")]
    Encoding(String),
    #[error("the database is read-only: connect to the primary, and check default_transaction_read_only")]
    ReadOnly,
    #[error(
        "the URL leads to a pooler in transaction or statement mode, and the exporter needs a session of its own: connect to the database directly, or through a pooler in session mode"
    )]
    Pooler,
    #[error("the database is full: {0}")]
    Full(String),
    #[error("another session has locked a table or a row of the schema (see pg_locks): {0}")]
    Blocked(String),
    #[error("the database is unavailable: {0}")]
    Unavailable(String),
    /// The database rejects the login or a statement, and will do so again.
    #[error("the database refused: {0}")]
    Refused(String),
}

impl Error {
    /// Whether it can end without a change of the exporter's options or release.
    pub(crate) fn is_temporary(&self) -> bool {
        matches!(
            self,
            Self::Node(_) | Self::ReadOnly | Self::Full(_) | Self::Blocked(_) | Self::Unavailable(_)
        )
    }
}

impl From<tokio_postgres::Error> for Error {
    fn from(error: tokio_postgres::Error) -> Self {
        let Some(refusal) = error.as_db_error() else {
            let mut reason = with_cause(&error);
            if reason.contains("TLS handshake") {
                reason.push_str(". Name the server's authority with --root-cert, or choose another sslmode in the URL");
            }
            return Self::Unavailable(reason);
        };
        let (code, message) = (refusal.code(), refusal.message().to_owned());
        // Invalid data, constraints, authorization, unknown database or schema, and syntax or privileges.
        let is_of = |class| code.code().starts_with(class);
        if *code == SqlState::READ_ONLY_SQL_TRANSACTION {
            Self::ReadOnly
        } else if *code == SqlState::DISK_FULL {
            Self::Full(message)
        } else if *code == SqlState::LOCK_NOT_AVAILABLE {
            Self::Blocked(message)
        } else if ["22", "23", "28", "3D", "3F", "42"].into_iter().any(is_of) {
            Self::Refused(message)
        } else {
            Self::Unavailable(message)
        }
    }
}

pub(crate) fn with_cause(error: &tokio_postgres::Error) -> String {
    match std::error::Error::source(error) {
        Some(cause) => format!("{error}: {cause}"),
        None => error.to_string(),
    }
}
