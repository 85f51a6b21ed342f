//! `usher config`: checks, shows and explains the settings of a node.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use super::{CliError, print_line};
use server::config::{Config, Role};
use server::settings::{DEFAULTS, Layers, Settings, print};

/// Checks, shows and explains a node's settings.
///
/// Settings come from the configuration file (TOML), from environment variables (USHER_HTTP sets `http`,
/// USHER_RAFT__HEARTBEAT_MS sets `heartbeat_ms` in `[raft]`), and from --set. Later sources override earlier
/// ones.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Checks the settings as `usher start` does, and names every refusal with its remedy.
    ///
    /// It changes nothing, and can run beside the node. Before an upgrade, run it with the new program.
    Check {
        /// The node's configuration file (TOML).
        #[arg(env = "USHER_CONFIG")]
        file: Option<PathBuf>,
        /// Overrides a setting, as with `usher start`.
        #[arg(long, value_name = "KEY=VALUE")]
        set: Vec<String>,
    },
    /// Shows all settings, and the source of each. Secrets are redacted.
    Print {
        /// The node's configuration file (TOML).
        #[arg(env = "USHER_CONFIG")]
        file: Option<PathBuf>,
        /// Overrides a setting, as with `usher start`.
        #[arg(long, value_name = "KEY=VALUE")]
        set: Vec<String>,
    },
    /// Prints a configuration file with every setting, its default and its description.
    Defaults,
}

pub fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Check { file, set } => {
            let source = match &file {
                Some(path) => path.display().to_string(),
                None => "environment".to_owned(),
            };
            let mut unknown = Vec::new();
            let settings = Layers::from_process(file, set).read(&mut unknown);
            let mut refusals: Vec<_> = unknown.into_iter().map(CliError::from).collect();
            let mut what = String::new();
            match settings {
                Ok(Settings { config, .. }) => {
                    let warn = |text| print_line(&format!("warning: {text}"));
                    refusals.extend(refusals_of(&config, warn));
                    if let Some(text) = config.local_access() {
                        print_line(&format!("note: {text}"));
                    }
                    // The settings do not show whether a program signs tokens.
                    if !config.dev {
                        print_line(
                            "note: tokens that your programs sign are accepted only with the role buyer. For other roles, they need an API \
                             key (usher key create)",
                        );
                    }
                    what = describe(&config);
                }
                Err(error) => refusals.push(error.into()),
            }
            combine(refusals)?;
            print_line(&format!("{source}: valid ({what})"));
        }
        Args::Print { file, set } => {
            let settings = Layers::from_process(file, set).resolve()?;
            print_line(print(&settings).trim_end());
        }
        Args::Defaults => print_line(DEFAULTS.trim_end()),
    }
    Ok(ExitCode::SUCCESS)
}

/// Checks the settings and the files that they name, as a start does. Returns a description of the node.
pub(crate) fn check(config: &Config, warn: impl FnMut(String)) -> Result<String, CliError> {
    combine(refusals_of(config, warn)).map(|()| describe(config))
}

fn refusals_of(config: &Config, warn: impl FnMut(String)) -> Vec<CliError> {
    let of_server = server::refusals(config).into_iter();
    let mut refusals: Vec<_> = of_server.map(CliError::from).collect();
    refusals.extend(crate::backup::schedule::check(config).err());
    let mut warnings = Vec::from_iter(config.implied_mail_tls());
    match server::texts::install_texts(config) {
        Ok(ignored) => warnings.extend(ignored),
        Err(error) => refusals.push(error.into()),
    }
    match config.check_authorities() {
        Ok(missing) => warnings.extend(missing),
        Err(error) => refusals.push(error.into()),
    }
    warnings.into_iter().for_each(warn);
    refusals
}

/// One error that lists all distinct refusals. A single one keeps its exit code.
fn combine(mut refusals: Vec<CliError>) -> Result<(), CliError> {
    let mut seen = BTreeSet::new();
    refusals.retain(|refusal| seen.insert(refusal.to_string()));
    if refusals.len() < 2 {
        return refusals.pop().map_or(Ok(()), Err);
    }
    let lines: Vec<_> = refusals.iter().map(|it| format!("- {it}")).collect();
    let (count, lines) = (lines.len(), lines.join("\n"));
    Err(CliError::Invalid(format!("{count} refusals:\n{lines}")))
}

fn describe(config: &Config) -> String {
    let (node, peers, shards) = (config.node_id, config.peers.len(), config.shards);
    match config.role {
        Role::Core => format!("node {node} of {peers}, {shards} shards"),
        Role::Shard => format!("shard node {node}"),
        Role::Front => "front".to_owned(),
    }
}
