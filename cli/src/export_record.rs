//! `usher export`: keeps the record of a cluster up to date in a database.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;

use export::{Database, Options};

use super::{CliError, interrupted};

/// Keeps events, orders, tickets and postings up to date in a database.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Copies the cluster's record to PostgreSQL, and follows its changes.
    ///
    /// It can be stopped at any time, and continues where it was. A second exporter for the same schema waits as a
    /// standby. Sales never wait for the database.
    Postgres(PostgresArgs),
}

#[derive(clap::Args)]
pub struct PostgresArgs {
    /// The database: postgres://USER:PASSWORD@HOST/DATABASE?sslmode=verify-full, or keyword=value pairs. The PG
    /// variables of libpq are its defaults. Other users of the machine can see a command line, so give a password
    /// through the variable or --url-file.
    ///
    /// Unlike in libpq, the host is required; for a Unix socket, name its directory. Without a root certificate,
    /// verify-full trusts the system's authorities, and the host must be a subject alternative name, not only the
    /// common name. allow and prefer both try TLS first, and continue without it if the server has none or pg_hba.conf
    /// rejects it, but not after a failed handshake. Certificates of X.509 version 1 work only with TLS 1.3 and without
    /// a root certificate. client_encoding is always UTF8.
    ///
    /// Client certificates and passfile are an error in the connection string, their variables cause a warning, and
    /// ~/.pgpass is not read. service, sslcrl, sslcrldir, require_auth, requirepeer, gssencmode=require and a minimum
    /// of TLS 1.3 are an error, also in their variables.
    #[arg(long, env = "USHER_POSTGRES_URL", hide_env_values = true)]
    url: Option<String>,
    /// A file with the URL. It takes precedence over --url.
    #[arg(long, value_name = "FILE")]
    url_file: Option<PathBuf>,
    /// The authority of the database's certificate (PEM), in place of sslrootcert in the URL.
    #[arg(long, value_name = "FILE")]
    root_cert: Option<PathBuf>,
    /// The schema for the tables. It is created if it does not exist.
    #[arg(long, default_value = "usher", value_name = "NAME")]
    schema: String,
    /// Admin listeners of the nodes: HOST:PORT,HOST:PORT,... The next one is used when one fails.
    #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
    admin: Vec<String>,
    /// Also export names and email addresses. Needs the role operator. Without it, those of earlier runs are deleted.
    #[arg(long)]
    personal_data: bool,
    /// Exit when the database is up to date, or after an error.
    #[arg(long)]
    once: bool,
    /// Serve /metrics at this address, without TLS.
    #[arg(long, value_name = "IP:PORT")]
    metrics: Option<SocketAddr>,
}

/// Without the URL, which can contain a password.
impl std::fmt::Debug for PostgresArgs {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PostgresArgs").finish_non_exhaustive()
    }
}

pub async fn run(Args::Postgres(args): Args) -> Result<ExitCode, CliError> {
    let url = match (args.url_file, args.url) {
        (Some(path), _) => std::fs::read_to_string(&path).map_err(|source| CliError::File { path, source })?,
        (None, Some(url)) => url,
        (None, None) => {
            let why = "name the database with --url, --url-file or USHER_POSTGRES_URL";
            return Err(CliError::Invalid(why.to_owned()));
        }
    };
    let options = Options {
        database: Database::new(url.trim(), args.root_cert.as_deref())?,
        schema: args.schema,
        nodes: args.admin,
        has_personal_data: args.personal_data,
        is_once: args.once,
        metrics: args.metrics,
    };
    tokio::select! {
        biased;
        () = interrupted() => if args.once {
            Err(CliError::Failed("interrupted before the database was up to date".to_owned()))
        } else {
            Ok(ExitCode::SUCCESS)
        },
        result = export::run(options) => Ok(result.map(|()| ExitCode::SUCCESS)?),
    }
}

impl From<export::Error> for CliError {
    fn from(error: export::Error) -> Self {
        match error {
            export::Error::Invalid(reason) => Self::Invalid(reason),
            export::Error::Node(error) => error.into(),
            other => Self::Failed(other.to_string()),
        }
    }
}
