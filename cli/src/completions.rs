//! `usher completions` and `usher man`: shell completions and manual pages, generated from the command line's
//! definition.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::CommandFactory;

use super::{Cli, CliError};

/// Prints a completion script for a shell.
///
///   bash   usher completions bash > /etc/bash_completion.d/usher
///   zsh    usher completions zsh  > "${fpath[1]}/_usher"
///   fish   usher completions fish > ~/.config/fish/completions/usher.fish
#[derive(Debug, clap::Args)]
#[command(verbatim_doc_comment)]
pub struct Completions {
    #[arg(value_parser = ["bash", "zsh", "fish"])]
    pub shell: String,
}

/// Writes manual pages for all commands.
#[derive(Debug, clap::Args)]
pub struct Man {
    /// Directory for the pages.
    pub dir: PathBuf,
}

pub fn completions(args: &Completions) -> Result<ExitCode, CliError> {
    super::print_line(completion(&args.shell)?.trim_end());
    Ok(ExitCode::SUCCESS)
}

fn completion(shell: &str) -> Result<String, CliError> {
    let shell: clap_complete::Shell = shell.parse().map_err(CliError::Invalid)?;
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "usher", &mut text);
    String::from_utf8(text).map_err(|error| CliError::Failed(error.to_string()))
}

pub fn man(args: &Man) -> Result<ExitCode, CliError> {
    write_pages(&args.dir).map_err(|source| CliError::File {
        path: args.dir.clone(),
        source,
    })?;
    Ok(ExitCode::SUCCESS)
}

fn write_pages(dir: &Path) -> std::io::Result<()> {
    std::fs::create_dir_all(dir)?;
    let mut command = Cli::command();
    // Needed for the names of the subcommands' pages: usher-cluster-drain.1.
    command.build();
    clap_mangen::generate_to(command, dir)?;
    // The generated `help` subcommands need no pages.
    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with("usher") && name.contains("-help") {
            std::fs::remove_file(&path)?;
        }
    }
    Ok(())
}
