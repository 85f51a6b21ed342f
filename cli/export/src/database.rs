//! Connections to the database, with libpq's meaning of `sslmode`. Unlike there, its default is `verify-full` for
//! another machine.

use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio_postgres::config::{Host, SslMode};
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Config};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::error::{Error, with_cause};
use crate::parameters::Parameters;
use crate::tls::{self, Verification};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
const LOGIN_TIMEOUT: Duration = Duration::from_secs(30);
/// A connection ends after the server has not acknowledged packets for this time.
const SILENCE_MAX: Duration = Duration::from_secs(60);

/// Not `Debug`, because it contains the password.
pub struct Database {
    config: Config,
    tls: MakeRustlsConnect,
}

impl Database {
    /// Reads a connection string and the `PG` variables as libpq does. `root_cert` replaces their `sslrootcert`.
    ///
    /// # Errors
    /// [`Error::Invalid`], without a part of the text that could be the password.
    pub fn new(url: &str, root_cert: Option<&Path>) -> Result<Self, Error> {
        let (config, tls) = configure(url, root_cert, |name| std::env::var(name).ok())?;
        Ok(Self { config, tls })
    }

    /// The connection ends, and its transaction is rolled back, when the client is dropped.
    pub(crate) async fn connect(&self) -> Result<Client, Error> {
        let login = async {
            let first = self.config.connect(self.tls.clone()).await;
            // `pg_hba.conf` can allow a user only without TLS.
            let is_rejected =
                |error: &tokio_postgres::Error| error.code() == Some(&SqlState::INVALID_AUTHORIZATION_SPECIFICATION);
            if self.config.get_ssl_mode() != SslMode::Prefer || !first.as_ref().is_err_and(is_rejected) {
                return first;
            }
            let mut plain = self.config.clone();
            plain.ssl_mode(SslMode::Disable);
            plain.connect(self.tls.clone()).await.or(first)
        };
        let silent = |_| Error::Unavailable("it does not answer".to_owned());
        let (client, connection) = tokio::time::timeout(LOGIN_TIMEOUT, login).await.map_err(silent)??;
        tokio::spawn(async move {
            if let Err(error) = connection.await {
                let error = with_cause(&error);
                tracing::warn!(error, "the connection to the database has ended");
            }
        });
        Ok(client)
    }
}

/// The settings of the driver and of TLS for [`Database::new`]. `variable` reads the environment.
pub fn configure(
    url: &str,
    root_cert: Option<&Path>,
    variable: impl Fn(&str) -> Option<String>,
) -> Result<(Config, MakeRustlsConnect), Error> {
    let invalid = |why: String| Error::Invalid(format!("the connection to the database: {why}"));
    let parameters = Parameters::read(url, &variable).map_err(invalid)?;
    let mut config = config_with_defaults(&parameters).map_err(invalid)?;
    let in_home = variable("HOME").map(|home| PathBuf::from(home).join(".postgresql/root.crt"));
    let root = root_cert.or(parameters.get("sslrootcert").map(Path::new));
    let root = root.or(in_home.as_deref().filter(|file| file.exists()));
    let is_socket = |host: &Host| !matches!(host, Host::Tcp(_));
    let (ssl_mode, verification) = if config.get_hosts().iter().all(is_socket) && config.get_hostaddrs().is_empty() {
        (SslMode::Disable, Verification::None)
    } else {
        tls_level(&parameters, root, is_local(&config)).map_err(|why| invalid(why.to_owned()))?
    };
    config.ssl_mode(ssl_mode);
    let tls = MakeRustlsConnect::new(tls::client_config(verification)?);
    Ok((config, tls))
}

fn config_with_defaults(parameters: &Parameters) -> Result<Config, String> {
    let mut config = parameters.driver_config()?;
    if config.get_hosts().is_empty() {
        return Err("it names no host, or directory of a Unix socket".to_owned());
    }
    // libpq counts milliseconds, and the driver would read seconds.
    let silence_ms = parameters.get("tcp_user_timeout").map(str::parse::<u64>).transpose();
    match silence_ms.map_err(|_| "tcp_user_timeout must be a number of milliseconds")? {
        None | Some(0) => config.tcp_user_timeout(SILENCE_MAX),
        Some(ms) => config.tcp_user_timeout(Duration::from_millis(ms)),
    };
    if parameters.get("keepalives_idle").is_none() {
        config.keepalives_idle(SILENCE_MAX / 2);
    }
    if config.get_keepalives_interval().is_none() {
        config.keepalives_interval(SILENCE_MAX / 6);
    }
    if config.get_connect_timeout().is_none() {
        config.connect_timeout(CONNECT_TIMEOUT);
    }
    if config.get_application_name().is_none() {
        config.application_name(parameters.get("fallback_application_name").unwrap_or("usher export"));
    }
    Ok(config)
}

/// Whether all servers are on this machine. Addresses replace the hosts' names.
fn is_local(config: &Config) -> bool {
    let is_loopback = |host: &Host| match host {
        Host::Tcp(name) => name == "localhost" || name.parse().is_ok_and(|ip: IpAddr| ip.is_loopback()),
        Host::Unix(_) => true,
    };
    match config.get_hostaddrs() {
        [] => config.get_hosts().iter().all(is_loopback),
        addresses => addresses.iter().all(IpAddr::is_loopback),
    }
}

fn tls_level<'a>(
    parameters: &Parameters,
    root: Option<&'a Path>,
    is_local: bool,
) -> Result<(SslMode, Verification<'a>), &'static str> {
    let file = root.filter(|path| *path != Path::new("system"));
    let wants_system = root.is_some() && file.is_none();
    let default = match parameters.get("requiressl") {
        Some("1") => "require",
        _ if wants_system || !is_local => "verify-full",
        _ => "prefer",
    };
    Ok(match (parameters.get("sslmode").unwrap_or(default), file) {
        ("verify-full", file) => (SslMode::Require, Verification::Name(file)),
        // Anyone can get a certificate from a public authority.
        _ if wants_system => return Err("sslrootcert=system needs sslmode=verify-full"),
        ("disable", _) => (SslMode::Disable, Verification::None),
        ("allow" | "prefer", None) => (SslMode::Prefer, Verification::None),
        ("allow" | "prefer", Some(file)) => (SslMode::Prefer, Verification::Authority(file)),
        ("require", None) => (SslMode::Require, Verification::None),
        ("require" | "verify-ca", Some(file)) => (SslMode::Require, Verification::Authority(file)),
        ("verify-ca", None) => return Err("sslmode=verify-ca needs --root-cert"),
        _ => {
            return Err("sslmode must be disable, allow, prefer, require, verify-ca or verify-full");
        }
    })
}
