//! Goal: what the manifests do for a short build leaves out no test, and no optimization of the released program.
//!
//! Method: the manifests are compared with each other and with the files of their crates.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use toml::Value;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn manifest(folder: &Path) -> Value {
    toml::from_str(&read(&folder.join("Cargo.toml"))).expect("it is TOML")
}

/// The folder and the manifest of each crate.
fn members() -> Vec<(PathBuf, Value)> {
    let workspace = manifest(&root());
    let members = workspace["workspace"]["members"].as_array();
    let names = members.expect("a list").iter().filter_map(Value::as_str);
    let folders = names.map(|name| root().join(name));
    folders.map(|it| (it.clone(), manifest(&it))).collect()
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    entries.map(|entry| entry.expect("an entry").path())
}

fn has_tests(path: &Path) -> bool {
    if path.is_dir() {
        return entries(path).any(|inner| has_tests(&inner));
    }
    let is_test = |line: &str| {
        let line = line.trim_start();
        line.starts_with("#[test]") || line.starts_with("#[tokio::test")
    };
    path.extension().is_some_and(|it| it == "rs") && read(path).lines().any(is_test)
}

fn is_off(manifest: &Value, table: &str, key: &str) -> bool {
    manifest.get(table).and_then(|table| table.get(key)) == Some(&Value::Boolean(false))
}

/// A profile inherits the exceptions of its parent, so each has to be named again.
#[test]
fn dist_takes_back_every_exception_of_release() {
    let profiles = &manifest(&root())["profile"];
    let level = |profile: &str, package: &str| {
        let settings = profiles[profile]["package"].get(package)?;
        settings.get("opt-level")?.as_integer()
    };
    let exceptions = profiles["release"]["package"].as_table().expect("a table");
    let slow = exceptions.keys().filter(|it| level("dist", it) != Some(3));
    let slow: Vec<_> = slow.collect();
    assert!(
        slow.is_empty(),
        "[profile.dist.package] lacks `opt-level = 3` for {slow:?}"
    );
    for profile in ["release", "dist"] {
        assert_eq!(profiles[profile].get("opt-level"), None, "{profile}");
    }
}

/// `cargo xtask dist` overrides this one key. A `strip` in another place would leave it no symbols to publish.
#[test]
fn dist_strips_the_program_in_one_place() {
    let profiles = &manifest(&root())["profile"];
    let usher = &profiles["dist"]["package"]["usher"];
    assert_eq!(usher.get("strip"), Some(&Value::Boolean(true)));
    for profile in ["release", "dist"] {
        assert_eq!(profiles[profile].get("strip"), None, "{profile}");
    }
}

#[test]
fn a_library_whose_unit_tests_are_not_built_has_none() {
    for (folder, manifest) in members() {
        assert!(
            !(is_off(&manifest, "lib", "test") && has_tests(&folder.join("src"))),
            "{} has unit tests: move them to `tests`, or remove `test = false`",
            folder.display()
        );
    }
}

#[test]
fn every_file_with_integration_tests_is_part_of_a_program() {
    let mut members = members();
    members.retain(|(_, manifest)| is_off(manifest, "package", "autotests"));
    assert!(!members.is_empty());
    for (folder, manifest) in members {
        // The main file of each program, whose text declares its modules.
        let programs = manifest["test"].as_array().expect("a list").iter();
        let main_file = |program: &Value| match program.get("path").and_then(Value::as_str) {
            Some(path) => folder.join(path),
            None => folder.join(format!("tests/{}.rs", program["name"].as_str().expect("a name"))),
        };
        let mains: Vec<_> = programs.map(main_file).collect();
        let declarations: String = mains.iter().map(|main| read(main)).collect();
        for path in entries(&folder.join("tests")).filter(|path| has_tests(path)) {
            let name = path.file_stem().expect("a name").to_string_lossy();
            assert!(
                mains.iter().any(|main| main.starts_with(&path)) || declarations.contains(&format!("mod {name};")),
                "{} never runs: add `mod {name};` to `tests/main.rs`",
                path.display()
            );
        }
    }
}

/// Each dependency of the selected `packages` with its features, in lines such as `ring v0.17.14|alloc,std`.
fn features(packages: &str, compiler_wrapper: &Path) -> BTreeSet<String> {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--locked", "--prefix=none", "--format={p}|{f}", packages])
        .env("RUSTC_WRAPPER", compiler_wrapper);
    let tree = tree.current_dir(root()).output().expect("cargo starts");
    assert!(tree.status.success(), "{}", String::from_utf8_lossy(&tree.stderr));
    let text = String::from_utf8(tree.stdout).expect("UTF-8");
    let lines = text.lines().map(|it| it.trim_end_matches(" (*)"));
    lines.filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// Otherwise they would compile a dependency, and all crates that use it, a second time.
#[test]
fn one_package_and_the_simulator_get_the_features_of_the_whole_workspace() {
    let all = features("--workspace", Path::new(""));
    let selected = features("--package=shared-features", Path::new(""));
    let missing: Vec<_> = all.difference(&selected).collect();
    assert!(missing.is_empty(), "xtask/features/Cargo.toml lacks {missing:#?}");

    let package = |line: &String| line.split('|').next().map(str::to_owned);
    let shared: BTreeSet<_> = all.iter().map(package).collect();
    let simulated = features("--workspace", &root().join("xtask/src/sim/rustc.sh"));
    assert!(!simulated.is_subset(&all), "madsim has more dependencies");
    let other = simulated.difference(&all).filter(|it| shared.contains(&package(it)));
    let other: Vec<_> = other.collect();
    assert!(
        other.is_empty(),
        "the simulator has other features, which xtask/features/Cargo.toml has to unify: {other:#?}"
    );
}

/// The simulator shares all other crates with the tests, and `xtask/src/sim/rustc.sh` does not give them the flag.
#[test]
fn only_crates_that_use_tokio_have_simulated_parts() {
    fn names_madsim(path: &Path) -> bool {
        let is_condition = |line: &str| {
            line.contains("madsim") && (line.contains("#[cfg") || line.contains("#![cfg") || line.contains("cfg!("))
        };
        if path.is_dir() {
            entries(path).any(|inner| names_madsim(&inner))
        } else {
            path.extension().is_some_and(|it| it == "rs") && read(path).lines().any(is_condition)
        }
    }
    for (folder, manifest) in members() {
        let uses_tokio = manifest.get("dependencies").is_some_and(|it| it.get("tokio").is_some());
        assert!(
            uses_tokio || !names_madsim(&folder.join("src")),
            "`cfg(madsim)` is never set in {}",
            folder.display()
        );
    }
}
