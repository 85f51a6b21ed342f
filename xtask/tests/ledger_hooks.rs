//! Goal: the core of the ledger neither calls a side feature nor touches one of its tables.
//!
//! Method: a method of `Ledger` or a field needs no import, so the test compares names. It collects those that the side
//! features define, and looks for them in the core. `ledger/src/lib.rs` states which folder is which.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The text of each file, by its path in `ledger/src`.
pub type Sources = BTreeMap<String, String>;

pub fn sources() -> Sources {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ledger/src");
    let (mut sources, mut open) = (Sources::new(), vec![root.clone()]);
    while let Some(path) = open.pop() {
        if path.is_dir() {
            let entries = fs::read_dir(&path).expect("a readable folder");
            open.extend(entries.map(|entry| entry.expect("a readable entry").path()));
        } else if path.extension().is_some_and(|kind| kind == "rs") {
            let name = path.strip_prefix(&root).expect("it is below the root");
            let text = fs::read_to_string(&path).expect("a readable file");
            sources.insert(name.to_string_lossy().replace('\\', "/"), text);
        }
    }
    sources
}

/// The folders (`seats/`) and files in the table below a heading of `lib.rs`.
fn listed<'a>(sources: &'a Sources, heading: &str) -> BTreeSet<&'a str> {
    let mut sections = sources["lib.rs"].split("//! # ");
    let section = sections.find(|it| it.starts_with(heading));
    let lines = section.expect("lib.rs has the heading").lines();
    let rows = lines.filter(|line| line.starts_with("//! |"));
    rows.flat_map(|row| row.split('`').skip(1).step_by(2)).collect()
}

/// The folder of a path as [`listed`] names it, or the file if it is in none.
fn top(path: &str) -> &str {
    path.split_inclusive('/').next().unwrap_or(path)
}

/// Identifiers and single punctuation marks, without comments and strings.
pub fn tokens(text: &str) -> Vec<&str> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let code = text.lines().flat_map(|line| {
        let code = line.split("//").next().unwrap_or_default();
        code.split('"').step_by(2)
    });
    let pieces = code.flat_map(|code| code.split_inclusive(move |c| !is_word(c)));
    let pieces = pieces.flat_map(|it| <[_; 2]>::from(it.split_at(it.trim_end_matches(|c| !is_word(c)).len())));
    pieces.filter(|it| !it.trim().is_empty()).collect()
}

/// The functions that a file of a side feature offers to other folders, except the methods of the features' own `types`
/// that get no ledger.
fn functions<'a>(path: &str, text: &'a str, types: &BTreeSet<&str>) -> Vec<&'a str> {
    let mut names = Vec::new();
    // Only items at the top level end in the first column.
    for item in text.split("\n}\n").map(tokens) {
        let mut header = item.iter().skip_while(|it| **it != "impl" && **it != "fn");
        let is_of_own_type =
            header.next() == Some(&"impl") && header.take_while(|it| **it != "{").any(|it| types.contains(it));
        for signature in item.split(|it| ["{", "}"].contains(it)) {
            if let Some(at) = signature.iter().position(|it| *it == "fn")
                && signature[..at].contains(&"pub")
                && (path.ends_with("/mod.rs") || !signature[..at].ends_with(&["super", ")"]))
                && signature[at + 1] != "("
                && (!is_of_own_type || signature.contains(&"Ledger"))
            {
                names.push(signature[at + 1]);
            }
        }
    }
    names
}

/// The fields of `Ledger` whose row names a type that `state/mod.rs` has from one of the `features`.
fn tables<'a>(sources: &'a Sources, features: &BTreeSet<&str>) -> Vec<&'a str> {
    let all = tokens(&sources["state/mod.rs"]);
    let start = all.iter().position(|it| *it == "declare_tables");
    let (imports, rows) = all.split_at(start.expect("the tables are declared"));
    let is_from_feature = |statement: &[&str]| {
        let mut paths = statement.windows(4);
        paths.any(|it| it[0] == "crate" && features.contains(&*format!("{}/", it[3])))
    };
    let imports = imports.split(|it| *it == ";").filter(|it| is_from_feature(it));
    let types: Vec<_> = imports
        .flatten()
        .filter(|it| it.starts_with(char::is_uppercase))
        .collect();
    let rows = rows[3..].split(|it| *it == ";");
    let rows = rows.filter(|row| is_from_feature(row) || row.iter().any(|it| types.contains(&it)));
    rows.map(|row| row[0]).collect()
}

/// One line for each use of a side feature by the core.
fn violations(sources: &Sources) -> Vec<String> {
    let (features, wiring) = (listed(sources, "Side features"), listed(sources, "Wiring"));
    let (of_features, others): (Vec<_>, Vec<_>) = sources.iter().partition(|(path, _)| features.contains(top(path)));
    let words: Vec<&str> = of_features.iter().flat_map(|(_, text)| tokens(text)).collect();
    let definitions = words.windows(2).filter(|it| ["struct", "enum"].contains(&it[0]));
    let types = definitions.map(|it| it[1]).collect();
    let functions: BTreeSet<&str> = of_features
        .iter()
        .flat_map(|(path, text)| functions(path, text, &types))
        .collect();
    let tables = tables(sources, &features);
    let mut found = Vec::new();
    for (path, text) in others.into_iter().filter(|(path, _)| !wiring.contains(top(path))) {
        for window in tokens(text).windows(3) {
            let (before, name, after) = (window[0], window[1], window[2]);
            // A call, or a path such as `Ledger::name`.
            let is_called =
                after == "(" && before != "fn" || before == ":" && after != ":" || (before, after) == (".", ":");
            if is_called && functions.contains(name) || tables.contains(&name) {
                found.push(format!("{path}: {name}"));
            }
        }
    }
    found
}

#[test]
fn every_folder_of_the_ledger_is_core_or_a_side_feature_or_wiring() {
    let sources = sources();
    let groups = ["Core", "Side features", "Wiring"].map(|it| listed(&sources, it));
    let existing: BTreeSet<&str> = sources.keys().map(|path| top(path)).collect();
    for folder in existing.iter().filter(|it| it.ends_with('/')) {
        let tables = groups.iter().filter(|it| it.contains(folder)).count();
        assert_eq!(tables, 1, "list {folder} in one table of ledger/src/lib.rs");
    }
    for name in groups.iter().flatten() {
        assert!(existing.contains(name), "ledger/src has no {name}");
    }
}

#[test]
fn the_core_of_the_ledger_reaches_side_features_only_through_hooks() {
    let found = violations(&sources());
    assert!(
        found.is_empty(),
        "The core uses names of side features. Call a hook, or rename what only has the same name:\n{}",
        found.join("\n")
    );
}

#[test]
fn calls_and_field_accesses_are_found_without_an_import() {
    let planted = "self.schedule_mail(id, reason);
        ids.for_each(Ledger::issue_invoice);
        if order.needs_voucher(plan) {}
        copy.balances.add(account, 1);
        let Self { earlier_terms, .. } = self;";
    let mut sources = sources();
    sources.insert("orders/planted.rs".to_owned(), planted.to_owned());
    let found = violations(&sources);
    let names = found.iter().filter_map(|it| it.strip_prefix("orders/planted.rs: "));
    assert_eq!(
        names.collect::<Vec<_>>().join(" "),
        "schedule_mail issue_invoice needs_voucher balances earlier_terms"
    );
}
