//! Resolves a node's settings from its file (TOML), the environment and flags. Later sources override earlier
//! ones; the source of each value is remembered for `usher config print`.
//!
//! Unknown keys and variables are errors: a misspelled setting must not silently keep its default.

mod keys;
mod print;
mod suggestion;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use toml::{Table, Value};

pub use self::keys::{DEFAULTS, KEYS, Key};
pub use self::print::{REDACTED, print, print_config};
use crate::config::{Config, ConfigError, read_toml};
use keys::parse_value;
use suggestion::{REMOVED, suggestion};

/// Variables of the command line that are not settings of a node.
const COMMAND_LINE_VARIABLES: [&str; 7] = [
    "USHER_CONFIG",
    "USHER_POSTGRES_URL",
    "USHER_LOG",
    "USHER_API_KEY_FILE",
    "USHER_TLS_CA",
    "USHER_TLS_CERT",
    "USHER_TLS_KEY",
];

/// Where a value came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    Default,
    File(PathBuf),
    Variable(String),
    Flag(String),
}

#[derive(Debug, thiserror::Error)]
pub enum SettingsError {
    /// A value is missing or invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error("{place}: unknown key `{key}`{hint}")]
    UnknownKey {
        /// The file or flag.
        place: String,
        key: String,
        hint: String,
    },
    #[error("unknown setting {name} in the environment{hint}; unset it")]
    UnknownVariable { name: String, hint: String },
    /// A value does not have its key's type.
    #[error("{place}: {reason}")]
    Value {
        /// The variable or flag.
        place: String,
        /// Does not contain the value, which may be a secret.
        reason: String,
    },
}

/// The sources of settings, in the order in which they override each other.
#[derive(Clone, Debug, Default)]
pub struct Layers {
    pub file: Option<PathBuf>,
    /// All variables of the environment.
    pub variables: BTreeMap<String, String>,
    /// `key=value`.
    pub flags: Vec<String>,
}

/// Resolved settings.
#[derive(Clone, Debug)]
pub struct Settings {
    pub config: Config,
    /// By path of the key; keys with their default are absent.
    sources: BTreeMap<String, Source>,
}

impl Layers {
    /// A file, this process's environment, and flags.
    pub fn from_process(file: Option<PathBuf>, flags: Vec<String>) -> Self {
        // Variables that are not valid UTF-8 cannot be settings.
        let variables =
            std::env::vars_os().filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)));
        Self {
            file,
            variables: variables.collect(),
            flags,
        }
    }

    pub fn resolve(&self) -> Result<Settings, SettingsError> {
        let mut unknown = Vec::new();
        let settings = self.read(&mut unknown);
        if let Some(error) = unknown.into_iter().next() {
            return Err(error);
        }
        let settings = settings?;
        settings.config.validate()?;
        Ok(settings)
    }

    /// The settings before their validation. Unknown keys of the file and unknown variables are left out, and added to
    /// `unknown`.
    pub fn read(&self, unknown: &mut Vec<SettingsError>) -> Result<Settings, SettingsError> {
        let mut table = Table::new();
        let mut sources = BTreeMap::new();
        if let Some(path) = &self.file {
            table = read_toml(path)?;
            // Files that `usher config print` or `usher recover` of release 0.6.0 wrote state this default.
            table.retain(|name, value| (name, value.as_bool()) != (REMOVED, Some(false)));
            for key in retain_known(&mut table, path, unknown) {
                sources.insert(key.path(), Source::File(path.clone()));
            }
        }
        for (name, text) in &self.variables {
            match key_of_variable(name) {
                Ok(Some(key)) => {
                    set(&mut table, key, text, name)?;
                    sources.insert(key.path(), Source::Variable(name.clone()));
                }
                Ok(None) => {}
                Err(error) => unknown.push(error),
            }
        }
        for flag in &self.flags {
            let (path, text) = flag.split_once('=').ok_or_else(|| SettingsError::Value {
                place: format!("--set {flag}"),
                reason: "is not KEY=VALUE".to_owned(),
            })?;
            let place = format!("--set {path}");
            let key = Key::find(path).ok_or_else(|| unknown_key(&place, path))?;
            set(&mut table, key, text, &place)?;
            sources.insert(key.path(), Source::Flag(place));
        }
        let mut config: Config = serde_path_to_error::deserialize(table).map_err(|error| {
            let path = self.file.clone();
            ConfigError::Parse {
                path: path.unwrap_or_else(|| "the environment".into()),
                reason: explain(&error),
            }
        })?;
        config.identify()?;
        Ok(Settings { config, sources })
    }
}

impl Settings {
    pub fn source(&self, key: &Key) -> &Source {
        self.sources.get(&key.path()).unwrap_or(&Source::Default)
    }
}

/// Returns the keys that a file sets, and moves the unknown ones from `table` to `unknown`.
fn retain_known(table: &mut Table, path: &Path, unknown: &mut Vec<SettingsError>) -> Vec<&'static Key> {
    let place = path.display().to_string();
    let mut keys = Vec::new();
    let mut is_known = |path: &str| {
        let key = Key::find(path);
        match key {
            Some(key) => keys.push(key),
            None => unknown.push(unknown_key(&place, path)),
        }
        key.is_some()
    };
    table.retain(|name, value| match value {
        Value::Table(section) if KEYS.iter().any(|key| key.section() == name) => {
            section.retain(|key, _| is_known(&format!("{name}.{key}")));
            true
        }
        _ => is_known(name),
    });
    keys
}

/// Names the setting that is wrong, and its type if the value has another one.
fn explain(error: &serde_path_to_error::Error<toml::de::Error>) -> String {
    let (path, reason) = (error.path().to_string(), error.inner().message());
    let key = Key::find(&path).filter(|_| reason.starts_with("invalid type"));
    match key {
        Some(key) => key.expectation(),
        None if path == "." => reason.to_owned(),
        None => format!("{path}: {reason}"),
    }
}

fn unknown_key(place: &str, key: &str) -> SettingsError {
    SettingsError::UnknownKey {
        place: place.to_owned(),
        key: key.to_owned(),
        hint: suggestion(key, KEYS.iter().map(Key::path)),
    }
}

/// The key that an environment variable sets; `None` for variables that are not meant for a node.
fn key_of_variable(name: &str) -> Result<Option<&'static Key>, SettingsError> {
    if !name.starts_with("USHER_") || COMMAND_LINE_VARIABLES.contains(&name) {
        return Ok(None);
    }
    let key = KEYS.iter().find(|key| key.variable() == name);
    if key.is_none() && describes_service(name) {
        return Ok(None);
    }
    key.map(Some).ok_or_else(|| {
        let known = KEYS.iter().map(Key::variable);
        let known = known.chain(COMMAND_LINE_VARIABLES.map(str::to_owned));
        SettingsError::UnknownVariable {
            name: name.to_owned(),
            hint: suggestion(name, known),
        }
    })
}

/// Kubernetes and Docker describe each service in variables of every container beside it: `USHER_SERVICE_HOST` and
/// `USHER_PORT_8080_TCP_ADDR` for a service called `usher`, `USHER_SHOP_SERVICE_PORT_HTTP` for `usher-shop`.
fn describes_service(name: &str) -> bool {
    let rest = |mark: &str| name.split_once(mark).map(|(_, rest)| rest);
    let is_port = |rest: &str| rest.is_empty() || rest.starts_with('_');
    name.ends_with("_SERVICE_HOST") || rest("_SERVICE_PORT").is_some_and(is_port) || rest("_PORT").is_some_and(is_port)
}

/// Sets a key to a value from a variable or flag (`place`). Strings need no quotes there.
fn set(table: &mut Table, key: &Key, text: &str, place: &str) -> Result<(), SettingsError> {
    let error = |reason| SettingsError::Value {
        place: place.to_owned(),
        reason,
    };
    let value = if key.example.is_str() {
        Some(Value::String(text.to_owned()))
    } else {
        parse_value(text).filter(|value| value.same_type(&key.example))
    };
    let value = value.ok_or_else(|| error(key.expectation()))?;
    let table = match key.section() {
        "" => table,
        section => table
            .entry(section)
            .or_insert_with(|| Value::Table(Table::new()))
            .as_table_mut()
            .ok_or_else(|| error(format!("{section} is not a table in the file")))?,
    };
    table.insert(key.name().to_owned(), value);
    Ok(())
}

#[cfg(test)]
mod tests;
