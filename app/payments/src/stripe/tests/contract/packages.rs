//! Installation of the releases of Stripe's npm packages that match a given version of Stripe's API.

use std::path::{Path, PathBuf};

use crate::typescript::COMPILER;

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Installs Stripe's npm packages for an API version such as `2026-09-30.endive`, and returns their folder. Returns
/// `None` if the packages cannot be installed on this machine.
pub(super) fn install(version: &str) -> Option<PathBuf> {
    let (_, name) = version.split_once('.').expect("a date and a name");
    // The newest releases say which release belongs to a version. Their names here contain the version, so that a new
    // version is not searched in releases that were installed for an older one.
    let newest = format!("stripe-{version}@npm:stripe@latest stripe-js-{name}@npm:@stripe/stripe-js@latest");
    let newest = test_programs::npm_packages(&newest)?;
    let changes = read(&newest.join(format!("stripe-{version}/CHANGELOG.md")));
    let client = release_of_api(&changes, version);
    let client = client.unwrap_or_else(|| panic!("no release of stripe is for version {version}"));
    let table = read(&newest.join(format!("stripe-js-{name}/README.md")));
    let script = release_of_script(&table, name);
    let script = script.unwrap_or_else(|| panic!("no release of @stripe/stripe-js is for {name}"));

    let packages = format!("{COMPILER} stripe@{client} @stripe/stripe-js@{script}");
    let packages = test_programs::npm_packages(&packages)?;
    let pinned = read(&packages.join("stripe/esm/apiVersion.d.ts"));
    assert!(
        pinned.contains(&format!("\"{version}\"")),
        "stripe@{client} has {pinned}"
    );
    Some(packages)
}

/// Finds the release of the npm package `stripe` that switched to the Stripe API version `version`. `changes` is the
/// text of the package's changelog.
fn release_of_api<'a>(changes: &'a str, version: &str) -> Option<&'a str> {
    let (before, _) = changes.split_once(&format!("pinned API version to `{version}`"))?;
    let heading = before.lines().rfind(|line| line.starts_with("## "))?;
    heading.split("</a>").nth(1)?.split(' ').next()
}

/// Finds the major release of the npm package `@stripe/stripe-js` that matches a version of Stripe's API. `table` is
/// the table in the package's README. For example, the row `| v10 | endive |` gives `10` for the API version named
/// `endive`.
fn release_of_script<'a>(table: &'a str, name: &str) -> Option<&'a str> {
    let mut rows = table.lines().map(|line| line.split('|').map(str::trim));
    let row = rows.find(|row| row.clone().nth(2) == Some(name));
    row?.nth(1)?.strip_prefix('v')
}
