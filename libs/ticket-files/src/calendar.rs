//! Calendar files (RFC 5545).

/// 2020-01-01, so that `SEQUENCE` is within its 31 bits until 2088.
const SEQUENCE_EPOCH_MS: u64 = 1_577_836_800_000;

/// An entry in the buyer's calendar. Times are in ms since the Unix epoch.
pub struct Entry {
    /// The same for every version of the entry, so that a moved event replaces the old one.
    pub uid: String,
    pub title: String,
    /// Where people have to go. Calendars look it up on a map.
    pub place: String,
    pub description: String,
    pub starts_at_ms: u64,
    pub ends_at_ms: Option<u64>,
    /// When this version was written.
    pub written_at_ms: u64,
    pub is_cancelled: bool,
}

/// A calendar file with these entries. `time` writes a time in UTC, in the form `20261218T201000Z`.
///
/// It has no `METHOD`, because it is no message between calendars (RFC 5546): people add the entries themselves.
pub fn file(entries: &[Entry], time: impl Fn(u64) -> String) -> String {
    let events: String = entries.iter().map(|entry| entry.component(&time)).collect();
    format!("BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Usher//Tickets//EN\r\n{events}END:VCALENDAR\r\n")
}

impl Entry {
    /// The [`file()`] with only this entry.
    pub fn file(&self, time: impl Fn(u64) -> String) -> String {
        file(std::slice::from_ref(self), time)
    }

    fn component(&self, time: &impl Fn(u64) -> String) -> String {
        let status = if self.is_cancelled { "CANCELLED" } else { "CONFIRMED" };
        // Calendars accept only an update with a higher number. A counter of changes would go back with a restore; the
        // time does not.
        let seconds = self.written_at_ms.saturating_sub(SEQUENCE_EPOCH_MS) / 1_000;
        let sequence = seconds + u64::from(self.is_cancelled);
        let lines = [
            "BEGIN:VEVENT".to_owned(),
            format!("UID:{}", escaped(&self.uid)),
            format!("SEQUENCE:{sequence}"),
            format!("DTSTAMP:{}", time(self.written_at_ms)),
            format!("DTSTART:{}", time(self.starts_at_ms)),
            // Without an end an event takes no time (RFC 5545 §3.6.1), so calendars show when it begins. Exchange does
            // not import an entry with neither DTEND nor DURATION ([MS-STANXICAL]).
            match self.ends_at_ms {
                Some(end) => format!("DTEND:{}", time(end)),
                None => "DURATION:PT0S".to_owned(),
            },
            format!("SUMMARY:{}", escaped(&self.title)),
            format!("LOCATION:{}", escaped(&self.place)),
            format!("DESCRIPTION:{}", escaped(&self.description)),
            format!("STATUS:{status}"),
            "END:VEVENT".to_owned(),
        ];
        lines.iter().map(|line| folded(line)).collect()
    }
}

/// RFC 5545 §3.3.11.
fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\\' | ';' | ',' => escaped.extend(['\\', letter]),
            // Some programs also end lines at the separators of Unicode.
            '\n' | '\u{2028}' | '\u{2029}' => escaped.push_str("\\n"),
            letter if letter.is_control() => {}
            letter => escaped.push(letter),
        }
    }
    escaped
}

/// A line in pieces of at most 75 bytes (RFC 5545 §3.1).
fn folded(line: &str) -> String {
    const BYTES_MAX: usize = 75;
    let (mut folded, mut length) = (String::with_capacity(line.len() + 8), 0);
    for letter in line.chars() {
        if length + letter.len_utf8() > BYTES_MAX {
            folded.push_str("\r\n ");
            length = 1;
        }
        folded.push(letter);
        length += letter.len_utf8();
    }
    folded.push_str("\r\n");
    folded
}
