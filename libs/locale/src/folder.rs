//! The operator's folder of Fluent files, which adds languages and overrides texts for the whole process.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::OnceLock;

use text_tables::{File, FileError};
use unic_langid::LanguageIdentifier;

use crate::language::{BUILT_IN, LANGUAGES_MAX};
use crate::table::Table;

static INSTALLED: OnceLock<Folder> = OnceLock::new();

#[derive(Debug, PartialEq, Eq)]
pub struct Folder {
    /// Codes of the built-in languages, and then of the added ones.
    pub(crate) codes: Vec<String>,
    /// By language code and table.
    sources: BTreeMap<String, BTreeMap<String, String>>,
    /// Files and messages that are ignored. They are no errors, because a release can remove a message or a variable,
    /// and a node must still start.
    pub warnings: Vec<String>,
}

impl Folder {
    fn empty() -> Self {
        Self {
            codes: BUILT_IN.map(str::to_owned).into(),
            sources: BTreeMap::new(),
            warnings: Vec::new(),
        }
    }

    /// Reads a folder, and compares it with all tables of the program.
    ///
    /// # Errors
    /// A file is unreadable or malformed, or an added language has no name.
    pub fn read(path: &Path, tables: &[&Table]) -> Result<Self, FileError> {
        let (mut folder, mut named) = (Self::empty(), BTreeSet::new());
        let files = text_tables::read_folder(path)?;
        if files.is_empty() {
            folder.warn(path, "there are no .ftl files");
        }
        for file in files {
            let code = folder.add_language(&file)?;
            let definitions = text_tables::parse(&file.source);
            let definitions = definitions.map_err(|error| FileError::new(&file.path, error))?;
            let Some(table) = tables.iter().find(|table| table.name == file.table) else {
                folder.warn(&file.path, "there is no English file of this name");
                continue;
            };
            for (id, definition) in &definitions {
                match table.check(id, definition) {
                    Err(reason) => folder.warn(&file.path, &reason),
                    Ok(()) if *id == "language-name" => drop(named.insert(code.clone())),
                    Ok(()) => {}
                }
            }
            let sources = folder.sources.entry(code).or_default();
            sources.insert(file.table, file.source);
        }
        let mut added = folder.codes.iter().skip(BUILT_IN.len());
        if let Some(code) = added.find(|code| !named.contains(*code)) {
            let reason = "a new language needs the message language-name";
            return Err(FileError::new(&path.join(code).join("format.ftl"), reason));
        }
        Ok(folder)
    }

    /// Makes these the texts of the process.
    ///
    /// # Errors
    /// The process has already used other texts.
    pub fn install(self) -> Result<(), &'static str> {
        match INSTALLED.set(self) {
            Err(other) if other != *Self::installed() => Err("other texts are already in use"),
            _ => Ok(()),
        }
    }

    /// The operator's files that the process uses, by language code and table.
    pub fn installed_sources() -> &'static BTreeMap<String, BTreeMap<String, String>> {
        &Self::installed().sources
    }

    pub(crate) fn installed() -> &'static Self {
        INSTALLED.get_or_init(Self::empty)
    }

    pub(crate) fn source(&self, code: &str, table: &str) -> Option<&str> {
        self.sources.get(code)?.get(table).map(String::as_str)
    }

    /// Returns the canonical code of the file's language.
    fn add_language(&mut self, file: &File) -> Result<String, FileError> {
        let id = file.language.parse::<LanguageIdentifier>().ok();
        let Some(id) = id.filter(|id| id.language.as_str().len() <= 3) else {
            let reason = format!("{} is not a language code such as nl or pt-BR", file.language);
            return Err(FileError::new(&file.path, reason));
        };
        let code = id.to_string();
        if !self.codes.contains(&code) {
            self.codes.push(code.clone());
        }
        if self.codes.len() > LANGUAGES_MAX {
            let reason = format!("the shop is limited to {LANGUAGES_MAX} languages");
            return Err(FileError::new(&file.path, reason));
        }
        Ok(code)
    }

    fn warn(&mut self, path: &Path, reason: &str) {
        self.warnings.push(format!("{}: {reason}", path.display()));
    }
}
