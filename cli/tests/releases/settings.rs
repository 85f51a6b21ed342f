//! Settings files of a release, which contain every setting, and the values that they had.

use std::path::Path;
use std::process::Command;

use server::settings::{KEYS, Layers, print};
use toml::{Table, Value};

use super::folder::Folder;

/// Values for settings whose example is not valid, or says nothing.
const VALUES: [(&str, &str); 9] = [
    ("admin_names", r#"["ops.example"]"#),
    ("allowed_origins", r#"["https://club.example"]"#),
    ("challenge", r#""always""#),
    // A node can only join a cluster that has other members.
    (
        "peers",
        r#"[{ id = 1, addr = "127.0.0.1:8090" }, { id = 2, addr = "127.0.0.1:8190" }]"#,
    ),
    ("retention.inactive_account_days", "1095"),
    (
        "secret",
        r#""1111111111111111111111111111111111111111111111111111111111111111""#,
    ),
    ("shop_name", r#""Old Theatre""#),
    ("telemetry.otlp", r#""127.0.0.1:4318""#),
    ("zone", r#""rack-1""#),
];

/// A setting that need not be in a file: its section (empty for the first one), name and value.
type Setting = (String, String, Value);

/// Writes a file with the required settings, and as many as are needed to contain all others, because some exclude each
/// other.
pub fn record(program: &Path, folder: &Folder) {
    let defaults = usher(program, &["config", "defaults"]).expect("all settings");
    let (required, mut left) = parse_defaults(&defaults);
    let judge = Judge { program };
    judge.write(folder, 0, &required);
    for number in 1.. {
        if left.is_empty() {
            return;
        }
        let (mut table, mut refused) = judge.fill(&required, &left);
        if refused.len() == left.len() {
            (table, refused) = judge.fill(&single_node(&required), &left);
        }
        assert!(refused.len() < left.len(), "the release refuses {refused:?}");
        judge.write(folder, number, &table);
        left = refused;
    }
}

/// The required settings for a public shop on one node, which `[acme]` needs.
fn single_node(required: &Table) -> Table {
    let mut table = required.clone();
    table["peers"].as_array_mut().expect("a list").truncate(1);
    set(&mut table, "", "public_url", "https://tickets.example".into());
    table
}

/// The required settings, and a value that differs from the default for each of the others.
fn parse_defaults(text: &str) -> (Table, Vec<Setting>) {
    let (mut required, mut optional) = (Table::new(), Vec::new());
    let mut section = String::new();
    for line in text.lines() {
        let (is_optional, line) = match line.strip_prefix('#') {
            Some(line) => (true, line),
            None => (false, line),
        };
        if let Some(name) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
            name.clone_into(&mut section);
            continue;
        }
        // Descriptions begin with a space.
        if !line.starts_with(|first: char| first.is_ascii_lowercase()) {
            continue;
        }
        let parsed: Table = line.parse().expect("a setting with its value");
        for (name, default) in parsed {
            let path = path(&section, &name);
            // The secret is only optional in development.
            if is_optional && name != "secret" {
                optional.push((section.clone(), name, other_value(&path, default)));
            } else {
                let value = valid_value(&path).unwrap_or(default);
                set(&mut required, &section, &name, value);
            }
        }
    }
    (required, optional)
}

fn path(section: &str, name: &str) -> String {
    match section {
        "" => name.to_owned(),
        section => format!("{section}.{name}"),
    }
}

fn set(table: &mut Table, section: &str, name: &str, value: Value) {
    let table = match section {
        "" => table,
        section => {
            let section = table.entry(section).or_insert(Value::Table(Table::new()));
            section.as_table_mut().expect("sections are tables")
        }
    };
    table.insert(name.to_owned(), value);
}

fn valid_value(path: &str) -> Option<Value> {
    let (_, value) = VALUES.iter().find(|(known, _)| *known == path)?;
    let table: Table = format!("value = {value}").parse().expect("TOML");
    table.get("value").cloned()
}

/// A value that shows whether the setting is used.
fn other_value(path: &str, default: Value) -> Value {
    match (valid_value(path), default) {
        (Some(value), _) => value,
        (None, Value::Integer(number)) => Value::Integer(number + 1),
        (None, Value::Boolean(is_set)) => Value::Boolean(!is_set),
        (None, example) => example,
    }
}

/// The release decides which settings go together.
struct Judge<'a> {
    program: &'a Path,
}

impl Judge<'_> {
    /// The values that the release uses with a file; `None` if it refuses the file.
    fn printed(&self, table: &Table) -> Option<Table> {
        let file = tempfile::NamedTempFile::new().expect("a file");
        std::fs::write(file.path(), table.to_string()).expect("a file");
        let path = file.path().to_str().expect("UTF-8");
        let printed = usher(self.program, &["config", "print", path])?;
        Some(printed.parse().expect("TOML"))
    }

    fn write(&self, folder: &Folder, number: usize, table: &Table) {
        let printed = self.printed(table).expect("the release accepts the file");
        folder.write(&format!("settings/{number}.toml"), &table.to_string());
        folder.write(&format!("settings/{number}.printed.toml"), &printed.to_string());
    }

    /// Adds all settings that the release accepts together, and returns the others.
    fn fill(&self, required: &Table, settings: &[Setting]) -> (Table, Vec<Setting>) {
        let (mut table, mut refused) = (required.clone(), Vec::new());
        for section in settings.chunk_by(|one, other| one.0 == other.0) {
            match self.fill_section(&table, section) {
                Some((filled, without)) => {
                    table = filled;
                    refused.extend(without);
                }
                None => refused.extend_from_slice(section),
            }
        }
        (table, refused)
    }

    /// Adds all settings of a section, or all but one, which excludes another one. A single setting can replace a
    /// required one.
    fn fill_section(&self, table: &Table, section: &[Setting]) -> Option<(Table, Option<Setting>)> {
        let with = |table: &Table, settings: &[Setting]| {
            let mut table = table.clone();
            for (section, name, value) in settings {
                set(&mut table, section, name, value.clone());
            }
            self.printed(&table).map(|_| table)
        };
        if let Some(filled) = with(table, section) {
            return Some((filled, None));
        }
        if let [(name, ..)] = section {
            let replaceable = table.get(name).and_then(Value::as_table)?.keys();
            return replaceable.into_iter().find_map(|replaced| {
                let mut table = table.clone();
                table[name].as_table_mut()?.remove(replaced);
                Some((with(&table, section)?, None))
            });
        }
        (0..section.len()).find_map(|without| {
            let mut others = section.to_vec();
            let one = others.remove(without);
            Some((with(table, &others)?, Some(one)))
        })
    }
}

fn usher(program: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).output();
    let output = output.expect("the program starts");
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    output.status.success().then_some(text)
}

/// What an operator finds changed who goes on with the settings of the release, in a file or in the environment.
pub fn compare(folder: &Folder) -> Vec<String> {
    let mut changes = Vec::new();
    for number in 0.. {
        let file = folder.path.join(format!("settings/{number}.toml"));
        if !file.exists() {
            assert!(number > 0, "{} is missing", file.display());
            return changes;
        }
        let mut read = |name: String| {
            let mut table: Table = folder.read(&name).parse().expect("TOML");
            changes.extend(take_removed(&mut table));
            table
        };
        let given = read(format!("settings/{number}.toml"));
        let printed = read(format!("settings/{number}.printed.toml"));
        let file = tempfile::NamedTempFile::new().expect("a file");
        std::fs::write(file.path(), given.to_string()).expect("a file");
        let in_file = Layers {
            file: Some(file.path().to_owned()),
            ..Layers::default()
        };
        let in_environment = Layers {
            variables: flat(&given)
                .map(|(path, value)| (variable(&path), text(value)))
                .collect(),
            ..Layers::default()
        };
        for (place, layers) in [("file", in_file), ("environment", in_environment)] {
            let settings = match layers.resolve() {
                Ok(settings) => print(&settings).parse::<Table>().expect("TOML"),
                Err(refusal) => {
                    changes.push(format!("{number}.toml in the {place}: refused: {refusal}"));
                    continue;
                }
            };
            for (path, old) in flat(&printed) {
                let new = flat(&settings).find(|(new, _)| *new == path);
                let new = new.map_or("nothing".to_owned(), |(_, value)| value.to_string());
                if new != old.to_string() {
                    changes.push(format!("{path} of {number}.toml in the {place}: {old} -> {new}"));
                }
            }
        }
    }
    changes
}

/// Takes out the settings that this release does not have, so that the others can be compared. Returns a change for
/// each.
fn take_removed(table: &mut Table) -> Vec<String> {
    let paths = flat(table).map(|(path, _)| path);
    let is_removed = |path: &String| KEYS.iter().all(|key| key.variable() != variable(path));
    let removed: Vec<String> = paths.filter(is_removed).collect();
    for path in &removed {
        match path.split_once('.') {
            Some((section, name)) => table[section].as_table_mut().and_then(|it| it.remove(name)),
            None => table.remove(path),
        };
    }
    removed.iter().map(|it| format!("{it} is gone")).collect()
}

/// All settings with their paths.
fn flat(table: &Table) -> impl Iterator<Item = (String, &Value)> {
    table.iter().flat_map(|(name, value)| match value {
        Value::Table(section) => {
            let inner = section.iter();
            inner.map(|(inner, value)| (path(name, inner), value)).collect()
        }
        value => vec![(name.clone(), value)],
    })
}

/// `USHER_RAFT__HEARTBEAT_MS` for `raft.heartbeat_ms`.
fn variable(path: &str) -> String {
    format!("USHER_{}", path.replace('.', "__").to_uppercase())
}

fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        value => value.to_string(),
    }
}
