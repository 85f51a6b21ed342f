//! Goal: comments are no wider than the code. `rustfmt` does not wrap them.
//!
//! Method: the characters of each line with a comment are counted, in every Rust file.

use crate::manual_links::{files, read, root};

/// As `max_width` in `rustfmt.toml`.
const COLUMNS_MAX: usize = 120;

fn is_wide_comment(line: &str) -> bool {
    let mut outside_strings = line.split('"').step_by(2);
    line.chars().count() > COLUMNS_MAX && outside_strings.any(|code| code.contains("// ") || code.contains("//! "))
}

#[test]
fn comments_are_no_wider_than_the_code() {
    let sources = files(root(), &["rs"]);
    assert!(sources.len() > 1000, "only {} files were found", sources.len());
    let mut wide = Vec::new();
    for path in sources {
        for (at, line) in read(&path).lines().enumerate() {
            if is_wide_comment(line) {
                wide.push(format!("{}:{}", path.display(), at + 1));
            }
        }
    }
    assert!(
        wide.is_empty(),
        "Wrap these at {COLUMNS_MAX} columns:\n{}",
        wide.join("\n")
    );
}

#[test]
fn a_wide_comment_is_found() {
    for start in ["// ", "    /// ", "//! ", "f(\"a\"); // "] {
        let fitting = format!("{start}{}", "é".repeat(COLUMNS_MAX - start.len()));
        assert!(!is_wide_comment(&fitting), "{fitting}");
        assert!(is_wide_comment(&format!("{fitting}.")), "{fitting}");
    }
    assert!(!is_wide_comment(&format!("f(\"// {}\");", "a".repeat(COLUMNS_MAX))));
}
