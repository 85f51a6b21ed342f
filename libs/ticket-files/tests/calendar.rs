//! Goal: calendars of others read what is written for them.
//!
//! Method: two calendar libraries for Python, which are independent of each other and of this project, read the file.

use std::io::Write;
use std::process::{Command, Stdio};

use test_programs::python;
use ticket_files::calendar::Entry;

const PACKAGES: &str = "icalendar==7.3.3 ics==0.7.3";

/// Prints the title, the place, the description, the status, the beginning and the end, as each library reads them.
const READ: &str = r#"
import sys, icalendar, ics
text = sys.stdin.buffer.read().decode()
calendar = icalendar.Calendar.from_ical(text)
[event] = calendar.events
assert not calendar.errors and not event.errors, (calendar.errors, event.errors)
assert "METHOD" not in calendar and "DTEND" not in event
print([str(event[name]) for name in ("SUMMARY", "LOCATION", "DESCRIPTION", "STATUS", "UID", "SEQUENCE")], event.start.isoformat(), event.end.isoformat())
[event] = ics.Calendar(text).events
print([event.name, event.location, event.description, event.status, event.uid, "2"], event.begin.isoformat(), event.end.isoformat())
"#;

fn entry() -> Entry {
    Entry {
        uid: "0190b1a0-0000-7000-8000-000000000009".to_owned(),
        title: "Möbius, live; one night \\ 🎭".to_owned(),
        place: "Old Theatre, Harbour Street 4".to_owned(),
        description: format!("Doors 18:45.\n{}", "ä🎭, ".repeat(60)),
        starts_at_ms: 5,
        ends_at_ms: None,
        written_at_ms: 1_577_836_802_001,
        is_cancelled: false,
    }
}

fn write(entry: &Entry) -> String {
    entry.file(|ms| format!("20261218T20100{}Z", ms % 10))
}

#[test]
fn calendars_of_others_read_the_entry() {
    let file = write(&entry());
    let lines = file.strip_suffix("\r\n").expect("a complete last line");
    for line in lines.split("\r\n") {
        assert!(line.len() <= 75 && !line.contains(['\r', '\n']), "{line:?}");
    }
    let Some(program) = python("icalendar", PACKAGES) else {
        return;
    };
    let mut reader = Command::new(program.with_file_name("python"));
    reader.args(["-c", READ]).env("PYTHONIOENCODING", "utf-8");
    let mut reader = reader
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("python starts");
    let mut input = reader.stdin.take().expect("a pipe");
    input.write_all(file.as_bytes()).expect("python reads");
    drop(input);
    let output = reader.wait_with_output().expect("python ends");
    assert!(output.status.success());
    let entry = entry();
    let texts = [
        &entry.title,
        &entry.place,
        &entry.description,
        "CONFIRMED",
        &entry.uid,
        "2",
    ];
    // Python writes text as Rust does, in other quotes.
    let texts = texts.map(|text| format!("'{}'", text.replace('\\', "\\\\").replace('\n', "\\n")));
    let at = "2026-12-18T20:10:05+00:00";
    let read = format!("[{}] {at} {at}", texts.join(", "));
    let output = String::from_utf8(output.stdout).expect("UTF-8");
    assert_eq!(output.lines().collect::<Vec<_>>(), [&read, &read]);
}

#[test]
fn a_cancelled_event_is_marked() {
    let mut entry = entry();
    entry.is_cancelled = true;
    assert!(write(&entry).contains("\r\nSTATUS:CANCELLED\r\n"));
}
