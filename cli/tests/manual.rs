//! Goal: what the manual says about commands, routes, settings and names is true of this release.
//! Method: everything in its code blocks and between backticks is looked up in the program and in its sources.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::CommandFactory;
use server::settings::{KEYS, Key};

const FOLDERS_LEFT_OUT: [&str; 6] = ["docs", "target", "releases", "node_modules", ".git", "regressions"];

/// Names of other programs: Apple's, Python's, Caddy's, PostgreSQL's, Prometheus' and those of object stores.
const FOREIGN: [&str; 22] = [
    "compare_digest",
    "do_POST",
    "end_headers",
    "handle_request",
    "read_text",
    "rust_xlsxwriter",
    "send_response",
    "server_port",
    "write_text",
    "date_trunc",
    "pg_read_all_data",
    "AuthKey_KEY_ID",
    "SERVICES_ID",
    "TEAM_ID",
    "bit_length",
    "header_up",
    "reverse_proxy",
    "AWS_CHECKSUM_ALGORITHM",
    "AWS_VIRTUAL_HOSTED_STYLE_REQUEST",
    "tls_config",
    "ca_file",
    "cert_file",
];

pub fn project() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the workspace")
}

/// The README and all pages of the manual, by their paths in the repository. Architecture decisions are left
/// out, because they name alternatives and other programs.
pub fn manual() -> Vec<(String, String)> {
    let decisions = project().join("docs/adr");
    let mut paths = files(&project().join("docs"));
    paths.retain(|path| path.extension().is_some_and(|kind| kind == "md"));
    paths.retain(|path| !path.starts_with(&decisions));
    paths.push(project().join("README.md"));
    let read = |path: PathBuf| {
        let text = std::fs::read_to_string(&path).expect("a text");
        (name_in_project(&path), text)
    };
    paths.into_iter().map(read).collect()
}

/// All files below `folder`, without those in the folders that are left out.
pub fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("readable").path();
        if !path.is_dir() {
            found.push(path);
        } else if !FOLDERS_LEFT_OUT.iter().any(|name| path.ends_with(name)) {
            found.extend(files(&path));
        }
    }
    found
}

pub fn name_in_project(path: &Path) -> String {
    let relative = path.strip_prefix(project()).expect("a file of the project");
    relative.to_string_lossy().into_owned()
}

/// What stands in code blocks, line by line, and between backticks.
fn code(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    for (number, part) in text.split("```").enumerate() {
        match number % 2 {
            0 => found.extend(part.lines().flat_map(|line| line.split('`').skip(1).step_by(2))),
            _ => found.extend(part.lines().skip(1)),
        }
    }
    found
}

#[test]
fn commands_of_the_manual_exist_with_their_flags() {
    let program = cli::Cli::command();
    let mut unknown = BTreeSet::new();
    for (chapter, text) in manual() {
        for line in code(&text) {
            let line = line.split(" #").next().unwrap_or_default();
            for (_, words) in line
                .match_indices("usher ")
                .map(|(at, name)| (at, &line[at + name.len()..]))
                .filter(|(at, _)| {
                    // Not a folder, an address, a user, or the name of a package or a release.
                    let before = &line[..*at];
                    let is_argument = [" -u ", " -o ", " -g ", "uninstall "]
                        .iter()
                        .any(|word| before.ends_with(word));
                    before.is_empty() || (before.ends_with([' ', '(', '/']) && !is_argument)
                })
            {
                if let Some(wrong) = wrong_word(&program, words) {
                    unknown.insert(format!("{chapter}: usher {words}: {wrong}"));
                }
            }
        }
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

/// The first word that the program does not know.
fn wrong_word<'a>(program: &clap::Command, words: &'a str) -> Option<&'a str> {
    let mut command = program;
    let is_end = |word: &&str| !matches!(*word, "|" | ">" | "<" | "&&" | "&" | ";" | "\\");
    for word in words.split_whitespace().take_while(is_end) {
        if let Some(flag) = word.strip_prefix("--") {
            let name = flag.split(['=', ',', ')', '.']).next().unwrap_or_default();
            let known = |command: &clap::Command| {
                command.get_arguments().any(|argument| {
                    argument
                        .get_long_and_visible_aliases()
                        .is_some_and(|names| names.contains(&name))
                })
            };
            if !known(command) && !known(program) && !["help", "version", ""].contains(&name) {
                return Some(word);
            }
        } else if let Some(inner) = command.find_subcommand(word) {
            command = inner;
        } else if command.has_subcommands() {
            // `usher ...` in a sentence, or the name of the user.
            let is_command = word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
            return is_command.then_some(word);
        }
    }
    None
}

#[test]
fn routes_of_the_manual_exist() {
    let known: BTreeSet<String> = api::routes()
        .iter()
        .map(|route| format!("{} {}", route.method, without_names(route.path)))
        .collect();
    let mut unknown = BTreeSet::new();
    for (chapter, text) in manual() {
        for line in code(&text) {
            let words: Vec<&str> = line.split_whitespace().collect();
            for pair in words.windows(2) {
                let path = pair[1].split(['?', ',']).next().unwrap_or_default();
                let is_route =
                    ["GET", "POST", "PUT", "PATCH", "DELETE"].contains(&pair[0]) && path.starts_with("/api/v1/");
                if is_route && !known.contains(&format!("{} {}", pair[0], without_names(path))) {
                    unknown.insert(format!("{chapter}: {} {path}", pair[0]));
                }
            }
        }
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

/// A path with `{}` for each of its parameters, whatever they are called.
fn without_names(path: &str) -> String {
    let parts = path.split('/').map(|part| {
        if part.starts_with('{') || part.bytes().any(|byte| byte.is_ascii_uppercase()) {
            "{}"
        } else {
            part
        }
    });
    parts.collect::<Vec<_>>().join("/")
}

/// The line that declares the enum variant which serde writes as `name`.
fn variant(name: &str) -> String {
    let capitalized = |word: &str| {
        let (first, rest) = word.split_at(word.len().min(1));
        first.to_uppercase() + rest
    };
    format!("    {}", name.split('_').map(capitalized).collect::<String>())
}

/// Names with an underscore: settings, fields, metrics, errors, alarms' labels, checkers and variables.
#[test]
fn names_of_the_manual_are_in_the_sources() {
    let sources = sources();
    // Most names are whole words there, which saves a search through all sources.
    let whole: BTreeSet<&str> = names(&sources).collect();
    let variables: BTreeSet<String> = KEYS.iter().map(Key::variable).collect();
    let (mut searched, mut unknown) = (BTreeSet::new(), BTreeSet::new());
    for (chapter, text) in manual() {
        for quoted in code(&text) {
            for word in names(quoted) {
                if variables.contains(word) || !searched.insert(word.to_owned()) {
                    continue;
                }
                // A placeholder, or a metric, whose name is put together.
                let is_placeholder = word.bytes().all(|byte| !byte.is_ascii_lowercase())
                    && (word.ends_with("_ID") || word.ends_with("_DIR"));
                let plain = word.strip_prefix("usher_").unwrap_or(word);
                let plain = plain.strip_prefix("api_").unwrap_or(plain).trim_end_matches("_total");
                let is_known = whole.contains(plain) || sources.contains(plain) || sources.contains(&variant(plain));
                if !is_placeholder && !FOREIGN.contains(&word) && !is_known {
                    unknown.insert(format!("{chapter}: {word}"));
                }
            }
        }
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

fn names(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    words.filter(|word| word.len() > 2 && word.trim_matches('_').contains('_') && word.is_ascii())
}

fn sources() -> String {
    let kinds = [
        "rs", "toml", "yml", "yaml", "json", "proto", "js", "html", "service", "sql",
    ];
    let mut paths = files(project());
    paths.retain(|path| {
        let extension = path.extension().unwrap_or_default();
        kinds.iter().any(|kind| extension == *kind)
    });
    let read = |path: &PathBuf| std::fs::read_to_string(path).unwrap_or_default();
    paths.iter().map(read).collect()
}
