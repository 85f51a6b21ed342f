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

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    /// Every subcommand with its parents: `usher cluster drain`.
    fn list_commands(command: &clap::Command, typed: &str, found: &mut Vec<String>) {
        for inner in command.get_subcommands() {
            if inner.is_hide_set() || inner.get_name() == "help" {
                continue;
            }
            let typed = format!("{typed} {}", inner.get_name());
            found.push(typed.clone());
            list_commands(inner, &typed, found);
        }
    }

    /// `trail` and `audit` were the names of these commands up to release 0.2; operators' scripts still use
    /// them.
    #[test]
    fn former_names_of_commands_still_work() {
        for (former, args) in [("trail", "--json"), ("audit", "127.0.0.1:8091")] {
            let parsed = Cli::try_parse_from(["usher", former, args]);
            assert!(parsed.is_ok(), "{former}: {parsed:?}");
        }
    }

    /// Generating them also runs clap's checks of the command line's definition.
    #[test]
    fn completions_and_manual_pages_contain_every_subcommand() {
        let mut typed = Vec::new();
        list_commands(&Cli::command(), "usher", &mut typed);
        assert!(typed.len() > 30, "{typed:?}");
        for shell in ["bash", "zsh", "fish"] {
            let text = completion(shell).expect("a supported shell");
            for words in &typed {
                let last = words.rsplit(' ').next().expect("a word");
                assert!(text.contains(last), "{shell}: {words}");
            }
        }
        let dir = tempfile::tempdir().expect("a directory");
        write_pages(dir.path()).expect("pages");
        for words in &typed {
            let page = dir.path().join(format!("{}.1", words.replace(' ', "-")));
            let text = std::fs::read_to_string(&page).unwrap_or_default();
            assert!(text.contains(".SH"), "{words}: {}", page.display());
        }
    }
}
