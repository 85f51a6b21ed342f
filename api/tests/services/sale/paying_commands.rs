//! Goal: no service can give money or credit to a buyer without the check in `sale::outflows`.
//!
//! Method: the services' sources are searched for the paying commands, and for the function that skips the check.

use std::path::{Path, PathBuf};

const PAYING: [&str; 9] = [
    "ExchangeTickets",
    "MoveTickets",
    "OfficeRefund",
    "PayOut",
    "RefundTickets",
    "ResellTicket",
    "ReturnTickets",
    "SettleRefunds",
    "StartRefund",
];

fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("a folder");
    let paths = entries.map(|it| it.expect("an entry").path());
    let all = paths.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    all.filter(|it| it.extension().is_some_and(|it| it == "rs")).collect()
}

/// The files of services that have a line of code with one of these texts.
fn files_with(texts: &[String]) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../app/services");
    let has_text = |path: &&PathBuf| {
        let source = std::fs::read_to_string(path).expect("a text file");
        let mut code = source.lines().filter(|it| !it.trim().starts_with("//"));
        code.any(|line| texts.iter().any(|text| line.contains(text)))
    };
    let mut all = sources(&root);
    all.sort();
    let name = |path: &PathBuf| {
        let inner = path.strip_prefix(&root).expect("a file of the services");
        inner.display().to_string()
    };
    all.iter().filter(has_text).map(name).collect()
}

#[test]
fn only_the_check_builds_paying_commands() {
    let mut names = Vec::from(PAYING.map(|it| format!("Command::{it}")));
    // These would hide the names.
    names.extend(["Command::{", "Command::*", " Command as ", "::Command as "].map(str::to_owned));
    assert_eq!(files_with(&names), ["sale/src/outflows/outflow.rs"]);
}

#[test]
fn only_bank_records_and_existing_listings_skip_the_check() {
    let expected = [
        "after-sale/src/holders/resales.rs",
        "back-office/src/bank_statements/posting/mod.rs",
        "sale/src/outflows/outflow.rs",
    ];
    assert_eq!(files_with(&["exempt(".to_owned()]), expected);
}
