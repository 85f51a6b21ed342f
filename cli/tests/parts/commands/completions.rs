//! Shell completions and manual pages.

use clap::CommandFactory as _;
use cli::Cli;

use crate::support::succeed;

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

/// Generating them also runs clap's checks of the command line's definition.
#[tokio::test]
async fn completions_and_manual_pages_contain_every_subcommand() {
    let mut typed = Vec::new();
    list_commands(&Cli::command(), "usher", &mut typed);
    assert!(typed.len() > 30, "{typed:?}");
    for shell in ["bash", "zsh", "fish"] {
        let text = succeed(&["completions", shell]).await;
        for words in &typed {
            let last = words.rsplit(' ').next().expect("a word");
            assert!(text.contains(last), "{shell}: {words}");
        }
    }
    let dir = tempfile::tempdir().expect("a directory");
    succeed(&["man", dir.path().to_str().expect("UTF-8")]).await;
    for words in &typed {
        let page = dir.path().join(format!("{}.1", words.replace(' ', "-")));
        let text = std::fs::read_to_string(&page).unwrap_or_default();
        assert!(text.contains(".SH"), "{words}: {}", page.display());
    }
}
