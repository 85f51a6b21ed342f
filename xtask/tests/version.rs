//! Goal: program, packages, chart and image tag have the version of the changelog's newest release.

use std::path::Path;

fn read(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    std::fs::read_to_string(root.join(path)).expect("it is in the repository")
}

#[test]
fn everything_has_the_version_of_the_newest_release_in_the_changelog() {
    let changelog = read("CHANGELOG.md");
    let headings = changelog.lines().filter_map(|it| it.strip_prefix("## "));
    let releases: Vec<&str> = headings.filter_map(|it| it.split(' ').next()).collect();
    // All crates have the workspace's version, which also names the archives and the Debian package.
    let version = env!("CARGO_PKG_VERSION");
    assert_eq!(releases[0], version);
    assert!(!releases[1..].contains(&version), "{releases:?}");

    // The image's tag is the `appVersion`.
    let chart = read("deploy/helm/usher/Chart.yaml");
    for key in ["version: ", "appVersion: "] {
        let value = chart.lines().find_map(|it| it.strip_prefix(key));
        assert_eq!(value.map(|it| it.trim_matches('"')), Some(version), "{key}");
    }
}
