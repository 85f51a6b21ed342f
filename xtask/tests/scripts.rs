//! Goal: scripts have no unknown names, unused values and other slips that a browser would show only to its user.
//! Method: ESLint with its recommended rules, on every script of the project.

use std::path::{Path, PathBuf};
use std::process::Command;

const PACKAGES: &str = "eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0";
const FOLDERS: [&str; 7] = [
    "cli/assets",
    "cli/tests",
    "app/payments/src",
    "testing/test-stripe/src",
    "web/assets",
    "web/back-office/src",
    "web/tests",
];
const CONFIG: &str = r#"import js from "@eslint/js";
import globals from "globals";
export default [
  js.configs.recommended,
  { languageOptions: { sourceType: "module", globals: { ...globals.browser, ...globals.worker, ...globals.node } } },
];
"#;

#[test]
fn scripts_have_no_slips() {
    let Some(packages) = test_programs::npm_packages(PACKAGES) else {
        return;
    };
    // Its imports are searched from where it is.
    let config: PathBuf = packages.with_file_name("eslint.config.mjs");
    std::fs::write(&config, CONFIG).expect("written");
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the workspace");
    let mut lint = Command::new(packages.join(".bin/eslint"));
    lint.current_dir(project).arg("--config").arg(&config).args(FOLDERS);
    let told = lint.output().expect("eslint runs");
    let text = String::from_utf8_lossy(&told.stdout);
    assert!(
        told.status.success(),
        "{text}\n{}",
        String::from_utf8_lossy(&told.stderr)
    );
}
