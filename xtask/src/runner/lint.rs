//! Build of the tests, with clippy's lints (ADR 0131).

use std::process::Stdio;

use serde_json::Value;

use crate::run::follow;
use crate::shared_build::{Packages, require_clippy, shared_cargo};

/// Builds `targets`, which are cargo's options such as `--tests`. A warning is a failure.
pub fn lint(packages: Packages<'_>, targets: &[&str]) -> Result<(), String> {
    require_clippy()?;
    let mut build = shared_cargo(&["test", "--no-run", "--message-format=json"], packages);
    build.args(targets);
    eprintln!("+ clippy, and the build of {}", targets.join(" "));
    let mut warnings = 0;
    let status = follow(build.stdout(Stdio::piped()), |line| {
        if let Some(text) = warning(line) {
            eprint!("{text}");
            warnings += 1;
        }
    })?;
    match (status.success(), warnings) {
        (true, 0) => Ok(()),
        (false, 0) => Err(format!("cargo ended with {status}")),
        _ => Err(format!("the build has {warnings} warnings and errors")),
    }
}

/// What the compiler reports in this line of `--message-format=json`.
fn warning(line: &str) -> Option<String> {
    let line: Value = serde_json::from_str(line).ok()?;
    let message = &line["message"];
    // The compiler's last line only counts its warnings.
    let is_count = message["level"] == "warning" && message["spans"] == Value::Array(Vec::new());
    let text = message["rendered"].as_str()?;
    (!is_count).then(|| text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::warning;

    #[test]
    fn warnings_and_errors_are_found_and_their_count_is_not_one_of_them() {
        let line = |level, spans| format!(r#"{{"message":{{"level":"{level}","spans":{spans},"rendered":"unused"}}}}"#);
        assert_eq!(warning(&line("warning", "[{}]")).as_deref(), Some("unused"));
        assert_eq!(warning(&line("error", "[]")).as_deref(), Some("unused"));
        assert_eq!(warning(&line("warning", "[]")), None);
        assert_eq!(warning(r#"{"reason":"build-finished","success":true}"#), None);
    }
}
