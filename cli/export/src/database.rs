//! The database's URL, and connections to it.

use std::path::{Path, PathBuf};
use std::time::Duration;

use percent_encoding::percent_decode_str;
use tokio_postgres::config::{Host, SslMode};
use tokio_postgres::{Client, Config};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::error::{Error, with_cause};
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

/// The parameters that `tokio_postgres` does not know, and the URL without them.
#[derive(Debug, Default, PartialEq, Eq)]
struct TlsParameters {
    mode: Option<String>,
    root: Option<PathBuf>,
    rest: String,
}

impl Database {
    /// Reads a URL as libpq does. `root_cert` replaces its `sslrootcert`.
    ///
    /// # Errors
    /// [`Error::Invalid`], without a part of the URL that could be the password.
    pub fn new(url: &str, root_cert: Option<&Path>) -> Result<Self, Error> {
        let invalid = |why: &str| Error::Invalid(format!("the database's URL: {why}"));
        if !url.starts_with("postgres://") && !url.starts_with("postgresql://") {
            return Err(invalid("expected postgres://USER:PASSWORD@HOST/DATABASE"));
        }
        let TlsParameters { mode, root, rest } = TlsParameters::take_from(url);
        let config = rest.parse::<Config>();
        let mut config = config.map_err(|error| invalid(&with_cause(&error)))?;
        let has_at = |host: &Host| matches!(host, Host::Tcp(name) if name.contains('@'));
        if config.get_hosts().iter().any(has_at) {
            return Err(invalid("write @ in a password as %40"));
        }
        if config.get_hosts().is_empty() && config.get_hostaddrs().is_empty() {
            return Err(invalid("it names no host"));
        }
        let root = root_cert.or(root.as_deref());
        let file = root.filter(|path| *path != Path::new("system"));
        let wants_system = root.is_some() && file.is_none();
        let default = if wants_system {
            "verify-full"
        } else {
            "prefer"
        };
        let (ssl_mode, verification) = match (mode.as_deref().unwrap_or(default), file) {
            ("verify-full", file) => (SslMode::Require, Verification::Name(file)),
            // Anyone can get a certificate from a public authority.
            _ if wants_system => {
                return Err(invalid("sslrootcert=system needs sslmode=verify-full"));
            }
            ("disable", _) => (SslMode::Disable, Verification::None),
            ("allow" | "prefer", None) => (SslMode::Prefer, Verification::None),
            ("allow" | "prefer", Some(file)) => (SslMode::Prefer, Verification::Authority(file)),
            ("require", None) => (SslMode::Require, Verification::None),
            ("require" | "verify-ca", Some(file)) => {
                (SslMode::Require, Verification::Authority(file))
            }
            ("verify-ca", None) => return Err(invalid("sslmode=verify-ca needs --root-cert")),
            _ => {
                let modes = "disable, allow, prefer, require, verify-ca or verify-full";
                return Err(invalid(&format!("sslmode must be {modes}")));
            }
        };
        config.ssl_mode(ssl_mode).tcp_user_timeout(SILENCE_MAX);
        config.keepalives_idle(SILENCE_MAX / 2);
        config.keepalives_interval(SILENCE_MAX / 6);
        if config.get_connect_timeout().is_none() {
            config.connect_timeout(CONNECT_TIMEOUT);
        }
        if config.get_application_name().is_none() {
            config.application_name("usher export");
        }
        if let (None, Ok(password)) = (config.get_password(), std::env::var("PGPASSWORD")) {
            config.password(password);
        }
        let tls = MakeRustlsConnect::new(tls::client_config(verification)?);
        Ok(Self { config, tls })
    }

    /// The connection ends, and its transaction is rolled back, when the client is dropped.
    pub(crate) async fn connect(&self) -> Result<Client, Error> {
        let login = tokio::time::timeout(LOGIN_TIMEOUT, self.config.connect(self.tls.clone()));
        let silent = |_| Error::Unavailable("it does not answer".to_owned());
        let (client, connection) = login.await.map_err(silent)??;
        tokio::spawn(async move {
            if let Err(error) = connection.await {
                let error = with_cause(&error);
                tracing::warn!(error, "the connection to the database has ended");
            }
        });
        Ok(client)
    }
}

impl TlsParameters {
    fn take_from(url: &str) -> Self {
        // A password can contain a question mark.
        let host = url.find('@').unwrap_or(0);
        let query = url[host..].find('?').map_or(url.len(), |at| host + at);
        let (mut found, mut others) = (Self::default(), Vec::new());
        let decoded = |value| percent_decode_str(value).decode_utf8_lossy().into_owned();
        for parameter in url.get(query + 1..).unwrap_or("").split_terminator('&') {
            match parameter.split_once('=') {
                Some(("sslmode", value)) => found.mode = Some(decoded(value)),
                Some(("sslrootcert", value)) => found.root = Some(decoded(value).into()),
                _ => others.push(parameter),
            }
        }
        found.rest = format!("{}?{}", &url[..query], others.join("&"));
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tls_parameters_are_taken_out_of_the_url() {
        let url = "postgres://u:a?b@db/x?sslmode=verify-ca&connect_timeout=3&sslrootcert=%2Fca.pem";
        let expected = TlsParameters {
            mode: Some("verify-ca".to_owned()),
            root: Some("/ca.pem".into()),
            rest: "postgres://u:a?b@db/x?connect_timeout=3".to_owned(),
        };
        assert_eq!(TlsParameters::take_from(url), expected);
        let plain = Database::new("postgres://u:p@db/x", None).expect("it is valid");
        assert_eq!(plain.config.get_ssl_mode(), SslMode::Prefer);
        assert_eq!(plain.config.get_dbname(), Some("x"));
    }

    #[test]
    fn an_invalid_url_is_explained_without_its_password() {
        for (url, expected) in [
            ("mysql://u:hunter2@db/x", "expected postgres://"),
            ("postgres://u:a@hunter2@db/x", "%40"),
            ("postgres://u:hunter2@db:port/x", "port"),
            ("postgres://u:hunter2@/x", "no host"),
            ("postgres://u:hunter2@db/x?sslmode=yes", "sslmode must be"),
            ("postgres://u:hunter2@db/x?sslmode=verify-ca", "--root-cert"),
            (
                "postgres://u:hunter2@db/x?sslmode=require&sslrootcert=system",
                "verify-full",
            ),
            (
                "postgres://u:hunter2@db/x?sslrootcert=/no/such.pem",
                "/no/such.pem",
            ),
        ] {
            let error = Database::new(url, None).err().expect(url).to_string();
            assert!(
                error.contains(expected) && !error.contains("hunter2"),
                "{url}: {error}"
            );
        }
    }
}
