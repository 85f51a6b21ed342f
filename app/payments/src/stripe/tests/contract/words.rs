//! Check that the field names, statuses, error codes and event types that the gateway reads exist in Stripe's types. A
//! misspelt one would never match.

use std::collections::BTreeSet;
use std::path::Path;

use super::Talk;

/// Exceptions to the test that every string literal in the Stripe gateway's code appears in Stripe's TypeScript types.
/// The list is for strings that Usher defines itself, and for codes that only Stripe's changelog documents.
const OWN: [&str; 0] = [];

/// Collects into `words` the vocabulary of Stripe's TypeScript type definitions in the folder `types`. The vocabulary
/// consists of field names, enumeration values, and values that are quoted in comments.
fn known(types: &Path, words: &mut BTreeSet<String>) {
    let entries = std::fs::read_dir(types).expect("the packages are installed");
    for entry in entries {
        let path = entry.expect("a readable folder").path();
        if path.is_dir() {
            known(&path, words);
        } else if path.to_string_lossy().ends_with(".d.ts") {
            let text = std::fs::read_to_string(&path).expect("a readable file");
            for line in text.lines() {
                // Values of enumerations, and those that only comments name.
                for mark in ['\'', '`'] {
                    words.extend(line.split(mark).skip(1).step_by(2).map(str::to_owned));
                }
                // Names of fields.
                let name = line.trim_start().split([':', '?']).next();
                words.insert(name.unwrap_or_default().to_owned());
            }
        }
    }
}

/// Finds the string literals in the Rust source `code`, ignoring comment lines and the test module. Each literal is
/// returned between the source text that precedes it and the source text that follows it on the same line.
fn literals(code: &str) -> Vec<(&str, &str, &str)> {
    let code = code.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
    let mut found = Vec::new();
    for line in code.lines().filter(|line| !line.trim_start().starts_with("//")) {
        let parts: Vec<&str> = line.split('"').collect();
        let inner = (1..parts.len().saturating_sub(1)).step_by(2);
        found.extend(inner.map(|at| (parts[at - 1], parts[at], parts[at + 1])));
    }
    found
}

/// Guesses whether the gateway's source code uses the string literal `word` to read a response from Stripe, either as a
/// field name or as a value in a comparison. `before` and `after` are the source text around the literal.
fn is_read(before: &str, word: &str, after: &str) -> bool {
    let (before, after) = (before.trim_end(), after.trim_start());
    let is_word = |byte: u8| byte.is_ascii_lowercase() || matches!(byte, b'_' | b'.');
    let is_index = before.ends_with('[') && after.starts_with(']');
    let is_pattern = after.starts_with("=>") || after.starts_with('|') || before.ends_with('|');
    let is_compared = before.ends_with("==") || before.ends_with("Some(");
    let is_whole = !word.is_empty() && !word.ends_with('_') && word.bytes().all(is_word);
    is_whole && (is_index || is_pattern || is_compared)
}

pub(super) fn check(talk: &Talk, packages: &Path) {
    let mut words = BTreeSet::new();
    known(&packages.join("stripe/esm"), &mut words);
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/stripe");
    let (mut read, mut unknown) = (0, Vec::new());
    for entry in std::fs::read_dir(folder).expect("the gateway's folder") {
        let path = entry.expect("a readable folder").path();
        let is_code = path.extension().is_some_and(|extension| extension == "rs");
        if !is_code || path.ends_with("tests.rs") {
            continue;
        }
        let code = std::fs::read_to_string(&path).expect("a readable file");
        for (before, word, after) in literals(&code) {
            if is_read(before, word, after) && !OWN.contains(&word) {
                read += 1;
                let is_known = words.contains(word);
                if !is_known {
                    unknown.push(format!("{}: {word}", path.display()));
                }
            }
        }
    }
    assert!(
        unknown.is_empty(),
        "Stripe's types do not know:\n{}",
        unknown.join("\n")
    );
    assert!(read > 30, "only {read} words were found");
    for event in &talk.events {
        assert!(words.contains(event.kind), "{}", event.kind);
    }
}
