//! libpq's connection parameters: their environment variables, and which of them are supported. None is ignored
//! silently.

use std::collections::BTreeMap;

use tokio_postgres::Config;

use self::Support::{Driver, Own, Protection, Unsupported};
use crate::connection_string;
use crate::error::with_cause;

#[derive(Clone, Copy)]
enum Support {
    /// `tokio_postgres` reads it.
    Driver,
    /// This crate reads it, or it cannot make a difference.
    Own,
    /// Only these values are supported. Another one is an error in the connection string, and a warning in the
    /// environment, which is shared with other programs.
    Unsupported(&'static [&'static str]),
    /// The same, but always an error, because the connection would be less protected than was asked for.
    Protection(&'static [&'static str]),
}

/// Keyword, variable and support.
#[rustfmt::skip]
const PARAMETERS: &[(&str, Option<&str>, Support)] = &[
    ("host", Some("PGHOST"), Driver),
    ("hostaddr", Some("PGHOSTADDR"), Driver),
    ("port", Some("PGPORT"), Driver),
    ("dbname", Some("PGDATABASE"), Driver),
    ("user", Some("PGUSER"), Driver),
    ("password", Some("PGPASSWORD"), Driver),
    ("options", Some("PGOPTIONS"), Driver),
    ("application_name", Some("PGAPPNAME"), Driver),
    ("connect_timeout", Some("PGCONNECT_TIMEOUT"), Driver),
    ("channel_binding", Some("PGCHANNELBINDING"), Driver),
    ("sslnegotiation", Some("PGSSLNEGOTIATION"), Driver),
    ("target_session_attrs", Some("PGTARGETSESSIONATTRS"), Driver),
    ("load_balance_hosts", Some("PGLOADBALANCEHOSTS"), Driver),
    ("keepalives", None, Driver),
    ("keepalives_idle", None, Driver),
    ("keepalives_interval", None, Driver),
    ("keepalives_retries", None, Driver),
    ("sslmode", Some("PGSSLMODE"), Own),
    ("sslrootcert", Some("PGSSLROOTCERT"), Own),
    ("requiressl", Some("PGREQUIRESSL"), Own),
    ("tcp_user_timeout", None, Own),
    ("fallback_application_name", None, Own),
    ("client_encoding", None, Own),
    ("sslcompression", None, Own),
    ("passfile", Some("PGPASSFILE"), Unsupported(&[])),
    ("sslcert", Some("PGSSLCERT"), Unsupported(&[])),
    ("sslkey", Some("PGSSLKEY"), Unsupported(&[])),
    ("sslcertmode", Some("PGSSLCERTMODE"), Unsupported(&["disable", "allow"])),
    ("sslsni", Some("PGSSLSNI"), Unsupported(&["1"])),
    ("ssl_max_protocol_version", Some("PGSSLMAXPROTOCOLVERSION"), Unsupported(&["TLSv1.3"])),
    ("ssl_min_protocol_version", Some("PGSSLMINPROTOCOLVERSION"), Protection(&["TLSv1", "TLSv1.1", "TLSv1.2"])),
    ("gssencmode", Some("PGGSSENCMODE"), Protection(&["disable", "prefer"])),
    ("sslcrl", Some("PGSSLCRL"), Protection(&[])),
    ("sslcrldir", Some("PGSSLCRLDIR"), Protection(&[])),
    ("requirepeer", Some("PGREQUIREPEER"), Protection(&[])),
    ("require_auth", Some("PGREQUIREAUTH"), Protection(&[])),
    // A service can set any of the others.
    ("service", Some("PGSERVICE"), Protection(&[])),
];

/// Values by keyword, none of them empty. Not `Debug`, because one is the password.
pub struct Parameters(BTreeMap<&'static str, String>);

impl Parameters {
    /// Reads a connection string. `variable` looks up the environment, which has the defaults.
    ///
    /// # Errors
    /// What is invalid or not supported, without a value.
    pub fn read(text: &str, variable: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let keyword = |name: &str| PARAMETERS.iter().map(|it| it.0).find(|keyword| *keyword == name);
        let mut given = BTreeMap::new();
        for (name, value) in connection_string::parse(text, |name| keyword(name).is_some())? {
            let (name, value) = match (name.as_str(), value.as_str()) {
                ("ssl", "true") | ("requiressl", "1") => ("sslmode", "require"),
                ("keepalives_count", count) => ("keepalives_retries", count),
                other => other,
            };
            let name = keyword(name).ok_or_else(|| format!("{name} is not supported"))?;
            given.insert(name, value.to_owned());
        }
        let mut values = BTreeMap::new();
        for &(keyword, variable_name, support) in PARAMETERS {
            let from_text = given.remove(keyword).map(|value| (keyword, value));
            let found = from_text.or_else(|| Some((variable_name?, variable(variable_name?)?)));
            let Some((source, value)) = found.filter(|(_, value)| !value.is_empty()) else {
                continue;
            };
            match support {
                Driver | Own => drop(values.insert(keyword, value)),
                Unsupported(allowed) | Protection(allowed) if allowed.contains(&value.as_str()) => {}
                Unsupported(_) if source != keyword => {
                    tracing::warn!("{source} is not supported, and is ignored")
                }
                Unsupported([]) | Protection([]) => {
                    return Err(format!("{source} is not supported"));
                }
                Unsupported(allowed) | Protection(allowed) => {
                    return Err(format!("{source} is supported only as {}", allowed.join(" or ")));
                }
            }
        }
        Ok(Self(values))
    }

    pub fn get(&self, keyword: &str) -> Option<&str> {
        self.0.get(keyword).map(String::as_str)
    }

    /// The parameters that `tokio_postgres` reads.
    pub fn driver_config(&self) -> Result<Config, String> {
        let mut text = String::new();
        for (keyword, ..) in PARAMETERS.iter().filter(|it| matches!(it.2, Driver)) {
            let value = match (*keyword, self.get(keyword)) {
                // The driver begins TLS only with a host.
                ("host", None) => self.get("hostaddr"),
                // The driver lacks this value, and the export needs a primary that accepts writes.
                ("target_session_attrs", Some("primary")) => Some("read-write"),
                (_, value) => value,
            };
            if let Some(value) = value {
                let value = value.replace('\\', r"\\").replace('\'', r"\'");
                text.push_str(&format!("{keyword}='{value}' "));
            }
        }
        text.parse().map_err(|error| with_cause(&error))
    }
}
