//! Every command with its arguments, read from the program's help and compared with the present definition.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use clap::CommandFactory;
use serde::{Deserialize, Serialize};

/// A command, or one of its arguments.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Entry {
    /// Without `usher`; empty for `usher` itself.
    command: String,
    /// `--flag`, `-f`, or `<NAME>` and `[NAME]` of a positional argument. `None`: the command itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    argument: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    takes_value: bool,
    #[serde(skip_serializing_if = "is_default")]
    is_required: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    default: Option<String>,
    /// The environment variable that replaces it.
    #[serde(skip_serializing_if = "Option::is_none")]
    env: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    values: BTreeSet<String>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// All commands of a program.
pub fn describe(program: &Path) -> Vec<Entry> {
    let mut entries = Vec::new();
    describe_command(program, "", &mut entries);
    entries
}

fn describe_command(program: &Path, command: &str, entries: &mut Vec<Entry>) {
    let mut help = Command::new(program);
    help.args(command.split_whitespace()).arg("--help");
    // The help shows the values of variables.
    help.env_clear();
    let output = help.output().expect("the program starts");
    assert!(output.status.success(), "{command}: {output:?}");
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    let inner = parse_help(command, &text, entries);
    for name in inner {
        describe_command(program, format!("{command} {name}").trim_start(), entries);
    }
}

/// Adds the command with its arguments, and returns the names of its subcommands.
fn parse_help(command: &str, text: &str, entries: &mut Vec<Entry>) -> Vec<String> {
    let entry = |argument| Entry {
        command: command.to_owned(),
        argument,
        ..Entry::default()
    };
    entries.push(entry(None));
    let usage = text.lines().find_map(|line| line.strip_prefix("Usage: "));
    let usage: Vec<&str> = usage.expect("a usage").split(' ').collect();
    let (mut inner, mut section, mut current) = (Vec::new(), "", entries.len()..entries.len());
    for line in text.lines() {
        let (trimmed, depth) = (line.trim_start(), line.len() - line.trim_start().len());
        if depth == 0 && line.ends_with(':') {
            section = line;
            continue;
        }
        let names_argument = match section {
            "" | "Commands:" => false,
            "Arguments:" => depth == 2 && trimmed.starts_with(['<', '[']),
            _ => (2..=6).contains(&depth) && trimmed.starts_with('-'),
        };
        if section == "Commands:" && depth == 2 {
            let name = trimmed.split(' ').next().expect("a name");
            if name != "help" {
                inner.push(name.to_owned());
            }
        } else if names_argument {
            let described = trimmed.split("  ").next().expect("a name");
            let takes_value = section == "Arguments:" || described.contains(['<', '[']);
            let names = match section {
                "Arguments:" => vec![described],
                _ => described
                    .split(", ")
                    .map(|name| name.split([' ', '=']).next().expect("a name"))
                    .collect(),
            };
            // Every command has a help.
            let names = names.into_iter().filter(|name| !["-h", "--help"].contains(name));
            let first = entries.len();
            entries.extend(names.map(|name| Entry {
                takes_value,
                is_required: usage.contains(&name),
                ..entry(Some(name.to_owned()))
            }));
            current = first..entries.len();
        }
        for argument in &mut entries[current.clone()] {
            add_remark(argument, trimmed);
        }
    }
    inner
}

/// Reads what a line of the help says about an argument's values.
fn add_remark(argument: &mut Entry, line: &str) {
    let remark = |name: &str| {
        let (_, rest) = line.split_once(name)?;
        Some(rest.split_once(']')?.0.to_owned())
    };
    if let Some(default) = remark("[default: ") {
        // The help shows an empty one as "".
        argument.default = Some(default.trim_matches('"').to_owned());
    }
    if let Some(variable) = remark("[env: ") {
        argument.env = Some(variable.trim_end_matches('=').to_owned());
    }
    if let Some(values) = remark("[possible values: ") {
        argument.values.extend(values.split(", ").map(str::to_owned));
    }
    // A list with a line for each value.
    if let Some((value, _)) = line.strip_prefix("- ").and_then(|line| line.split_once(':')) {
        argument.values.insert(value.to_owned());
    }
}

/// What scripts that were written for `old` find changed.
pub fn compare(old: &[Entry]) -> Vec<String> {
    let mut present = cli::Cli::command();
    // Passes global arguments on to the commands.
    present.build();
    let mut changes = Vec::new();
    for command in old.iter().filter(|entry| entry.argument.is_none()) {
        let arguments = old.iter().filter(|entry| entry.command == command.command);
        let arguments: Vec<&Entry> = arguments.filter(|entry| entry.argument.is_some()).collect();
        let mut words = command.command.split_whitespace();
        let found = words.try_fold(&present, |command, word| command.find_subcommand(word));
        match found {
            None => changes.push(format!("usher {}: is gone", command.command)),
            Some(found) => compare_command(found, &arguments, &mut changes),
        }
    }
    changes
}

fn compare_command(present: &clap::Command, old: &[&Entry], changes: &mut Vec<String>) {
    let mut positionals = present.get_positionals();
    let mut known = Vec::new();
    for entry in old {
        let name = entry.argument.as_deref().expect("an argument");
        let found = match name.strip_prefix('-') {
            None => positionals.next(),
            Some(_) => present.get_arguments().find(|argument| has_name(argument, name)),
        };
        let mut changed = |what: String| {
            let command = format!("usher {}", entry.command);
            changes.push(format!("{} {name}: {what}", command.trim_end()));
        };
        let Some(found) = found else {
            changed("is gone".to_owned());
            continue;
        };
        known.push(found.get_id());
        if found.get_action().takes_values() != entry.takes_value {
            changed("takes a value, or does so no more".to_owned());
        }
        if found.is_required_set() && !entry.is_required {
            changed("is required".to_owned());
        }
        let defaults = found.get_default_values().iter().map(|value| value.to_string_lossy());
        let default = defaults.collect::<Vec<_>>().join(" ");
        if entry.default.as_ref().is_some_and(|old| *old != default) {
            changed(format!("default {:?} -> {default:?}", entry.default));
        }
        let env = found.get_env().map(|name| name.to_string_lossy().into_owned());
        if entry.env.is_some() && entry.env != env {
            changed(format!("environment variable {:?} -> {env:?}", entry.env));
        }
        let values = found.get_possible_values();
        let lacks = |old: &&String| !values.iter().any(|value| value.matches(old, false));
        let refused: Vec<&String> = entry.values.iter().filter(lacks).collect();
        if !refused.is_empty() && !values.is_empty() {
            changed(format!("refuses {refused:?}"));
        }
    }
    let required = present.get_arguments().filter(|argument| argument.is_required_set());
    for new in required.filter(|argument| !known.contains(&argument.get_id())) {
        changes.push(format!("usher {}: requires {new}", present.get_name()));
    }
}

/// Whether an argument is called `--name` or `-n`, also if the help does not show it.
fn has_name(argument: &clap::Arg, name: &str) -> bool {
    match name.strip_prefix("--") {
        Some(long) => {
            let mut aliases = argument.get_all_aliases().into_iter().flatten();
            argument.get_long() == Some(long) || aliases.any(|alias| alias == long)
        }
        None => {
            let short = name.chars().nth(1);
            let mut aliases = argument.get_all_short_aliases().into_iter().flatten();
            argument.get_short() == short || aliases.any(|alias| Some(alias) == short)
        }
    }
}

#[test]
fn arguments_are_read_from_both_layouts_of_the_help() {
    let short = "Makes it.\n\nUsage: usher make [OPTIONS] --to <DIR> <FILE>\n\nArguments:\n  <FILE>  The file\n\nOptions:\n      --to <DIR>   Where\n  -n, --number <N>  How many [default: 3]\n      --fast       Soon\n  -h, --help       Print help\n";
    let mut entries = Vec::new();
    assert_eq!(parse_help("make", short, &mut entries), [""; 0]);
    let names = entries.iter().map(|entry| entry.argument.as_deref().unwrap_or("make"));
    let names: Vec<&str> = names.collect();
    assert_eq!(names, ["make", "<FILE>", "--to", "-n", "--number", "--fast"]);
    let required = entries.iter().filter(|entry| entry.is_required).count();
    assert_eq!(required, 2);
    assert!(entries[4].takes_value && !entries[5].takes_value);
    assert_eq!(entries[4].default.as_deref(), Some("3"));

    let long = "Usage: usher [OPTIONS] <COMMAND>\n\nCommands:\n  make  Makes it\n  help  Print this message\n\nOptions:\n      --config <FILE>\n          The file\n          \n          [env: USHER_CONFIG=]\n\n      --how <HOW>\n          Possible values:\n          - fast: Soon\n          - slow: Late\n";
    let mut entries = Vec::new();
    assert_eq!(parse_help("", long, &mut entries), ["make"]);
    assert_eq!(entries[1].env.as_deref(), Some("USHER_CONFIG"));
    assert_eq!(entries[2].values.iter().collect::<Vec<_>>(), ["fast", "slow"]);
}
