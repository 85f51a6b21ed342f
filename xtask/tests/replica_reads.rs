//! Goal: no caller takes an absent replica for absent data.
//!
//! Method: a read of a replica returns a `Result`, but the compiler cannot forbid `.ok()` on it. So the sources are
//! searched for reads whose error is neither passed on nor handled in a branch of its own.

use std::fs;
use std::path::{Path, PathBuf};

/// What may follow a read: it is propagated, returned, or matched.
const HANDLED: [&str; 9] = ["?", ".map_err(", "}", ",", ")", "{", "else", "!= Ok(", "== Ok("];

fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() && !path.ends_with("tests") {
            sources(&path, found);
        } else if path.extension().is_some_and(|it| it == "rs") {
            found.push(path);
        }
    }
}

/// The arguments of a call and the text behind it. `text` begins behind the opening parenthesis.
fn split_call(text: &str) -> Option<(&str, &str)> {
    let mut depth = 1;
    let end = text.find(|character| {
        depth += i32::from(character == '(') - i32::from(character == ')');
        depth == 0
    })?;
    Some((&text[..end], text[end + 1..].trim_start()))
}

/// Whether these arguments are a shard and a closure with two parameters, the ledger and its freshness.
fn reads_replica(arguments: &str) -> bool {
    let mut parts = arguments.split('|');
    let has_shard = parts.next().is_some_and(|before| before.contains(','));
    has_shard && parts.next().is_some_and(|it| it.matches(',').count() == 1)
}

/// Whether a statement that begins like this returns the value of its last call.
fn returns(start: &str) -> bool {
    start.starts_with("return ") || start.contains("= |")
}

/// The number of reads in a source, and the lines of those that drop their error.
fn check(source: &str) -> (usize, Vec<usize>) {
    let (mut count, mut dropped) = (0, Vec::new());
    for name in ["read(", "read_current(", "read_seats("] {
        for (at, _) in source.match_indices(name) {
            let call = split_call(&source[at + name.len()..]);
            let Some((_, behind)) = call.filter(|(arguments, _)| reads_replica(arguments)) else {
                continue;
            };
            // Such as that of the feed. Replicas are read without waiting.
            if behind.starts_with(".await") {
                continue;
            }
            count += 1;
            let start = source[..at].rsplit([';', '{']).next().unwrap_or_default();
            let is_returned = behind.starts_with(';') && returns(start.trim_start());
            if !is_returned && !HANDLED.iter().any(|it| behind.starts_with(it)) {
                dropped.push(source[..at].lines().count());
            }
        }
    }
    (count, dropped)
}

#[test]
fn no_read_of_a_replica_drops_its_error() {
    let (root, mut files) = (Path::new(env!("CARGO_MANIFEST_DIR")).join(".."), Vec::new());
    for folder in ["app", "api/src", "server/src"] {
        sources(&root.join(folder), &mut files);
    }
    let (mut reads, mut dropped) = (0, Vec::new());
    for file in files {
        let (count, lines) = check(&fs::read_to_string(&file).expect("a text"));
        reads += count;
        dropped.extend(lines.iter().map(|line| format!("{}:{line}", file.display())));
    }
    assert!(reads > 100, "only {reads} reads were found");
    assert!(dropped.is_empty(), "{}", dropped.join("\n"));
}

#[test]
fn a_dropped_error_is_found() {
    let source = "{ let a = context.read(shard, |ledger, _| f(ledger))?;
        let b = context.read(shard, |ledger, _| f(ledger)).ok();
        let c = context.read(shard, |ledger, _| f(ledger));
        let d = |id| context.read(shard, |ledger, _| f(ledger, id));
        let e = state.read(|catalogue, _, _| f(catalogue)); }";
    assert_eq!(check(source), (4, vec![2, 3]));
}
