//! Interpretation of uploaded ticket lists and guest lists.
//!
//! Goal: no list is misread silently, and no ordinary one is refused.
//!
//! Method: the files in `cases/` have lists with their results. `## ` starts a case, `? ` gives its query as JSON, `= `
//! is a ticket, a guest, a fault, or a question that does not stop the import (with a `?`), and `! ` is a part of a
//! note. Tickets and guests can be given as a count. Each list is also read as Windows and Excel save it.

use api_types::imports::{ImportQuery, ListFinding, ListPreview};
use back_office::parts::{Choices, ListKind, read_guests, read_tickets};

fn read(kind: ListKind, query: &ImportQuery, file: &[u8]) -> (Vec<String>, ListPreview) {
    let choices = Choices::parse(kind, query).expect("a valid query");
    if kind == ListKind::Guests {
        let (listed, preview) = read_guests(file, &choices);
        let guests = listed.iter().map(|it| &it.guest).map(|guest| {
            let email = guest.email.as_deref().unwrap_or_default();
            format!("{}|{email}|{}", guest.name, guest.tickets())
        });
        return (guests.collect(), preview);
    }
    let (tickets, preview) = read_tickets(file, &choices);
    let tickets = tickets.into_iter().map(|ticket| {
        let (it, status) = (ticket.details, if ticket.is_void { "void" } else { "valid" });
        let parts = [it.name, it.ticket_type, it.section, it.seat].map(Option::unwrap_or_default);
        format!("{status} {}|{}", it.code, parts.join("|"))
            .trim_end_matches('|')
            .to_owned()
    });
    (tickets.collect(), preview)
}

/// Of the valid tickets.
fn count(kind: ListKind, found: &[String]) -> String {
    let tickets = found.iter().map(|item| match (kind, item.rsplit_once('|')) {
        (ListKind::Guests, Some((_, count))) => count.parse().expect("a number"),
        _ => usize::from(item.starts_with("valid")),
    });
    format!("count {}", tickets.sum::<usize>())
}

fn difference(kind: ListKind, case: &str) -> Option<String> {
    let (name, case) = case.split_once('\n').expect("a name");
    let marked = |mark| {
        case.lines()
            .filter_map(move |line: &str| line.strip_prefix::<&str>(mark))
    };
    let query = serde_json::from_str(marked("? ").next().unwrap_or("{}")).expect("a query");
    let is_list = |line: &&str| !["? ", "= ", "! "].iter().any(|mark| line.starts_with(mark));
    let list = case.lines().filter(is_list).collect::<Vec<_>>().join("\n");
    let windows = format!("\u{feff}{}", list.replace('\n', "\r\n"));
    let utf_16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    [list.as_bytes(), windows.as_bytes(), &utf_16]
        .into_iter()
        .find_map(|file| {
            let (mut found, preview) = read(kind, &query, file);
            if marked("= ").next().is_some_and(|first| first.starts_with("count ")) {
                found = vec![count(kind, &found)];
            }
            for (findings, mark) in [(&preview.faults, ""), (&preview.questions, "?")] {
                let named = |it: &ListFinding| format!("{:?}{mark} {}", it.code, it.line.unwrap_or(0));
                found.extend(findings.iter().map(named));
            }
            let notes: Vec<_> = preview.notes.iter().map(|note| &note.detail).collect();
            let has_notes = marked("! ").all(|part| notes.iter().any(|note| note.contains(part)));
            (!found.iter().eq(marked("= ")) || !has_notes).then(|| format!("{name}: {found:?} {notes:?}"))
        })
}

fn check(kind: ListKind, cases: &str) {
    let cases: Vec<&str> = cases.split("\n## ").skip(1).collect();
    let wrong: Vec<_> = cases.iter().filter_map(|case| difference(kind, case)).collect();
    assert!(!cases.is_empty() && wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn exports_of_other_systems_are_read() {
    check(ListKind::Tickets, include_str!("cases/systems.txt"));
}

#[test]
fn ticket_lists_are_read_or_refused_with_the_reason() {
    check(ListKind::Tickets, include_str!("cases/tickets.txt"));
}

#[test]
fn guest_lists_are_read_as_clerks_write_them() {
    check(ListKind::Guests, include_str!("cases/guests.txt"));
}

#[test]
fn the_structure_of_a_ticket_list_raises_questions_in_any_language() {
    check(ListKind::Tickets, include_str!("cases/ticket-structure.txt"));
}

#[test]
fn the_structure_of_a_guest_list_raises_questions_in_any_language() {
    check(ListKind::Guests, include_str!("cases/guest-structure.txt"));
}
