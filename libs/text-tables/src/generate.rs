//! Generator of a struct for each English file.
//!
//! `shop/ticket-history.ftl` becomes `TicketHistoryTexts`, with a field for each message: a string, or a
//! `locale::Message` if it has variables. So the compiler finds unknown and unused messages, and a wrong number of
//! values. A comment `# Variables: $seat, $price` gives the order of the values, and is required for more than one.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::{Definition, File, FileError, parse, read_folder};

/// The share of one crate in a folder of texts that several crates use.
pub struct Part {
    /// Relative to the package.
    pub folder: &'static str,
    /// Whether the crate defines `TABLES`, with all files of the folder. Otherwise it imports them from the crate that
    /// does.
    pub has_tables: bool,
    /// Whether the crate defines the struct of a table, such as `shop/account`.
    pub has_struct: fn(&str) -> bool,
    /// Names of tables, each with the ids of the messages that other crates can read, separated by spaces.
    pub public_messages: &'static [(&'static str, &'static str)],
}

impl Part {
    /// The whole folder `texts` of the package.
    pub const ALL: Self = Self {
        folder: "texts",
        has_tables: true,
        has_struct: |_| true,
        public_messages: &[],
    };

    fn is_public(&self, table: &str, id: &str) -> bool {
        let mut tables = self.public_messages.iter();
        tables.any(|(name, ids)| *name == table && ids.split(' ').any(|public| public == id))
    }
}

/// Writes `texts.rs` into Cargo's `OUT_DIR`, from the package's folder `texts`. A faulty file fails the build.
pub fn generate() {
    generate_part(&Part::ALL);
}

/// Like [`generate`], for a part of a folder.
#[expect(clippy::print_stdout, reason = "Cargo reads a build script's output")]
pub fn generate_part(part: &Part) {
    let from_cargo = |name| PathBuf::from(env::var_os(name).expect("Cargo sets it"));
    println!("cargo::rerun-if-changed={}", part.folder);
    match module(&from_cargo("CARGO_MANIFEST_DIR").join(part.folder), part) {
        Ok(code) => fs::write(from_cargo("OUT_DIR").join("texts.rs"), code).expect("Cargo's folder is writable"),
        Err(error) => println!("cargo::error={error}"),
    }
}

fn module(folder: &Path, part: &Part) -> Result<String, FileError> {
    let files = read_folder(folder)?;
    let (mut structs, mut tables) = (Vec::new(), Vec::new());
    for file in &files {
        let fault = |reason: String| FileError::new(&file.path, reason);
        let definitions = parse(&file.source).map_err(|error| fault(error.to_string()))?;
        let versions: Vec<&File> = files.iter().filter(|it| it.table == file.table).collect();
        if !versions.iter().any(|it| it.language == "en") {
            return Err(fault("there is no English file of this name".to_owned()));
        }
        if file.language != "en" {
            continue;
        }
        let messages = definitions.iter().map(|(id, definition)| {
            let unlisted = || fault(format!("{id}: list all variables in `# Variables: $a, $b`"));
            Ok((*id, variables(definition).ok_or_else(unlisted)?))
        });
        let messages = messages.collect::<Result<Vec<_>, FileError>>()?;
        if (part.has_struct)(&file.table) {
            structs.push(table_struct(&file.table, tables.len(), &messages, part));
        }
        tables.push(table(&file.table, &messages, &versions));
    }
    let (count, tables, structs) = (tables.len(), tables.join(",\n"), structs.concat());
    if !part.has_tables {
        return Ok(structs);
    }
    Ok(format!(
        "/// The Fluent files of this crate.\npub static TABLES: [locale::Table; {count}] = [{tables}];\n{structs}"
    ))
}

/// In the order of the values; `None` if that is not defined.
fn variables<'a>(definition: &Definition<'a>) -> Option<Vec<&'a str>> {
    let (used, mut lines) = (&definition.variables, definition.comment.iter());
    let listed: Vec<&str> = match lines.find_map(|line| line.strip_prefix("Variables: $")) {
        Some(list) => list.trim_end().split(", $").collect(),
        None => used.first().copied().into_iter().collect(),
    };
    used.iter().all(|it| listed.contains(it)).then_some(listed)
}

fn table(name: &str, messages: &[(&str, Vec<&str>)], versions: &[&File]) -> String {
    let messages = messages.iter().map(|(id, it)| format!("({id:?}, &{it:?})"));
    let messages = messages.collect::<Vec<_>>().join(", ");
    let files: Vec<_> = versions.iter().map(|it| (&it.language, &it.source)).collect();
    format!("locale::Table {{ name: {name:?}, messages: &[{messages}], files: &{files:?} }}")
}

fn table_struct(table: &str, index: usize, messages: &[(&str, Vec<&str>)], part: &Part) -> String {
    let stem = table.rsplit('/').next().unwrap_or(table);
    let capitalized = |word: &str| word[..1].to_uppercase() + &word[1..];
    let name: String = stem.split('-').map(capitalized).collect();
    let (mut fields, mut values) = (Vec::new(), Vec::new());
    for (at, (id, variables)) in messages.iter().enumerate() {
        let field = id.replace('-', "_");
        let (kind, getter) = match variables.len() {
            0 => ("&'static str".to_owned(), "text"),
            count => (format!("locale::Message<{count}>"), "message"),
        };
        let visibility = if part.is_public(table, id) { "pub" } else { "pub(crate)" };
        fields.push(format!("{visibility} {field}: {kind},\n"));
        values.push(format!("{field}: all[{at}].{getter}(),\n"));
    }
    let (fields, values) = (fields.concat(), values.concat());
    format!(
        "/// The messages of `{table}.ftl`.
        pub struct {name}Texts {{ {fields} }}
        impl {name}Texts {{
            pub(crate) const TABLE: &'static locale::Table = &TABLES[{index}];
            pub fn of(language: locale::Language) -> &'static Self {{
                static CACHE: locale::TableCache<{name}Texts> = locale::TableCache::empty();
                CACHE.get(Self::TABLE, language, |all| Self {{ {values} }})
            }}
        }}\n"
    )
}
