//! Changes that users of an earlier release notice, and those of them that are intended.

use std::collections::BTreeSet;

use serde::Deserialize;

use super::folder::Folder;

const INTENDED: &str = include_str!("../../releases/intended.toml");

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Intended {
    #[serde(default)]
    change: Vec<Change>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Change {
    /// The line that a test prints for it.
    what: String,
    reason: String,
}

/// Compares the changes that were found in one `scope`, such as `0.6-17b40b0 settings: `, with the list. Returns those
/// that are not intended, and those that are listed and do not exist.
pub fn unexpected(scope: &str, found: &[String]) -> Vec<String> {
    let intended: Intended = toml::from_str(INTENDED).expect("releases/intended.toml is valid");
    unexpected_in(&intended, scope, found)
}

/// Whether all of these changes are listed. Others may be listed, too.
pub fn are_intended(scope: &str, found: &[String]) -> bool {
    let unexpected = unexpected(scope, found);
    !unexpected.iter().any(|line| line.starts_with(scope))
}

fn unexpected_in(intended: &Intended, scope: &str, found: &[String]) -> Vec<String> {
    let found: BTreeSet<String> = found.iter().map(|what| format!("{scope}{what}")).collect();
    let listed = intended.change.iter().filter(|change| change.what.starts_with(scope));
    let listed: BTreeSet<String> = listed
        .inspect(|change| assert!(!change.reason.is_empty(), "no reason: {}", change.what))
        .map(|change| change.what.clone())
        .collect();
    let obsolete = listed.difference(&found);
    let obsolete = obsolete.map(|what| format!("listed in intended.toml, but not found: {what}"));
    found.difference(&listed).cloned().chain(obsolete).collect()
}

/// Otherwise the entries about a release's interfaces would outlast them.
#[test]
fn each_listed_change_belongs_to_a_recording() {
    let previous = Folder::previous_release();
    let interfaces = ["routes", "fields", "commands", "settings", "metrics"];
    let mut scopes = interfaces.map(|kind| previous.scope(kind)).to_vec();
    let recordings = [Folder::releases(), Folder::killed()].concat();
    scopes.extend(recordings.iter().map(|it| it.scope("data")));
    let intended: Intended = toml::from_str(INTENDED).expect("releases/intended.toml is valid");
    for Change { what, .. } in intended.change {
        assert!(scopes.iter().any(|it| what.starts_with(it)), "{what}");
    }
}

#[test]
fn only_listed_changes_are_expected_and_all_of_them() {
    let intended = r#"
        change = [
            { what = "1 settings: a is gone", reason = "It had no effect." },
            { what = "1 settings: b is gone", reason = "It had no effect." },
            { what = "2 settings: c is gone", reason = "It had no effect." },
        ]"#;
    let intended = toml::from_str(intended).expect("valid");
    let found = ["a is gone", "c is gone"].map(str::to_owned);
    let expected = [
        "1 settings: c is gone",
        "listed in intended.toml, but not found: 1 settings: b is gone",
    ];
    assert_eq!(unexpected_in(&intended, "1 settings: ", &found), expected);
}
