//! Checks of the dependencies by the rules in `deny.toml`.

use std::process::Command;

use crate::run::{check, root};

const VERSION: &str = "cargo-deny@0.22.2";

/// Known vulnerabilities. Not a part of `cargo xtask test`, because their list is downloaded and changes on its own.
pub fn check_advisories() -> Result<(), String> {
    let program = test_programs::cargo("cargo-deny", VERSION);
    let mut deny = Command::new(program.ok_or("cargo-deny cannot be installed")?);
    deny.args(["--all-features", "--locked", "check", "advisories"]);
    deny.current_dir(root());
    check(deny)
}

#[cfg(test)]
mod tests {
    use serde_json::Value;
    use spdx::{Expression, ParseMode, license_id};

    use crate::run::{cargo, root, said};

    const CRATES_IO: &str = "registry+https://github.com/rust-lang/crates.io-index";

    /// The rules of `deny.toml` without cargo-deny, which takes minutes to build.
    #[test]
    fn licences_and_sources_of_dependencies_are_allowed() {
        let rules = std::fs::read_to_string(root().join("deny.toml")).expect("the rules");
        let rules: toml::Value = toml::from_str(&rules).expect("the rules are TOML");
        let allowed = rules["licenses"]["allow"].as_array().expect("a list");
        let allowed: Vec<_> = allowed.iter().filter_map(toml::Value::as_str).collect();
        let banned = rules["bans"]["deny"].as_array().expect("a list");
        let banned: Vec<_> = banned.iter().filter_map(|ban| ban["name"].as_str()).collect();
        assert!(!allowed.is_empty() && !banned.is_empty());

        let metadata = ["metadata", "--format-version", "1", "--all-features", "--locked"];
        let metadata = said(&mut cargo(&metadata)).expect("cargo knows the dependencies");
        let metadata: Value = serde_json::from_str(&metadata).expect("JSON");
        let packages = metadata["packages"].as_array().expect("a list");
        let foreign: Vec<_> = packages.iter().filter(|it| !it["source"].is_null()).collect();
        assert!(foreign.len() > 100, "{}", foreign.len());
        for package in foreign {
            let name = package["name"].as_str().expect("a name");
            assert_eq!(package["source"], CRATES_IO, "the source of {name}");
            assert!(!banned.contains(&name), "{name} is banned");
            let licence = package["license"].as_str().unwrap_or_default();
            let expression = Expression::parse_mode(licence, ParseMode::LAX);
            let expression = expression.unwrap_or_else(|error| panic!("{name}: {error}"));
            let is_allowed = expression.evaluate(|requirement| {
                let id = requirement.license.id().map(|id| id.name);
                id.is_some_and(|id| allowed.contains(&id))
            });
            assert!(is_allowed, "{name} has the licence {licence:?}");
        }
        assert!(allowed.iter().all(|name| license_id(name).is_some()));
    }
}
