//! Goal: a reset of the clock moves the deadlines in the ledger's lists (ADR 0002).
//!
//! Method: the entry of a row with `rewind: None` may have no `Timestamp` field but `at`, the time of a past change.
//! Nested types are not read.

use crate::ledger_hooks::{sources, tokens};

#[test]
fn a_list_with_a_deadline_has_a_rewind() {
    let sources = sources();
    let all: Vec<&str> = sources.values().flat_map(|text| tokens(text)).collect();
    let state = tokens(&sources["state/mod.rs"]);
    let mut lists = 0;
    for row in state.split(|it| *it == ";") {
        let [table, ":", "Lists", "<", _, ",", entry, rest @ ..] = row else {
            continue;
        };
        lists += 1;
        let definition = all.windows(2).position(|it| it == ["struct", *entry]);
        let body = definition.and_then(|at| all[at..].split(|it| ["}", ";"].contains(it)).next());
        let mut fields = body.unwrap_or_default().split(|it| *it == ",");
        let has_deadline =
            *entry == "Timestamp" || fields.any(|field| field.contains(&"Timestamp") && !field.contains(&"at"));
        assert!(
            !has_deadline || !rest.windows(3).any(|it| it == ["rewind", ":", "None"]),
            "`{table}` needs `rewind`; a date that people chose stays with `Some(|_, _| {{}})`"
        );
    }
    assert!(lists > 0, "the notation of the rows has changed");
}
