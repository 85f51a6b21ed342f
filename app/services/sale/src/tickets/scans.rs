//! Representation of scans in requests and responses, shared by nodes and venue relays.

use api_types::tickets::Instead;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::{DoorRefusal, text};
use ledger::outcome::ScanResult;
use ledger::scan::{Movement, Period, RecordedScan, ScanId};
use serde_json::{Value, json};

/// Derives a scan's id from the random UUID that the scanner has given it; `None` if the text is no UUID.
pub fn scan_id(uuid: &str) -> Option<ScanId> {
    // Both halves are random.
    text::parse_id(uuid).map(|id| ScanId((id >> 64) as u64 ^ id as u64))
}

/// The scan result for an outdated rotating ticket code, which indicates a screenshot.
pub const COPIED: &str = "copied";

/// The scan result for a valid ticket whose money has gone back to the buyer.
pub const UNPAID: &str = "unpaid";

/// The name of a scan's result, as scanners receive it.
pub fn result_name(result: &ScanResult) -> &'static str {
    match result {
        ScanResult::Admitted => "admitted",
        ScanResult::Left => "left",
        ScanResult::Undone => "undone",
        ScanResult::AlreadyIn(_) => "already_in",
        ScanResult::Clash(_) => "clash",
        ScanResult::Void => "void",
        ScanResult::Renewed => "renewed",
        ScanResult::Unknown => "unknown",
        ScanResult::NotInside => "not_inside",
    }
}

/// The result that scanners receive if their door does not admit the holder of a valid ticket.
pub fn refusal_of(refusal: DoorRefusal) -> (&'static str, Instead) {
    let (result, doors, opens_at, closed_at) = match refusal {
        DoorRefusal::WrongDoor { doors } => ("wrong_door", doors, None, None),
        DoorRefusal::TooEarly { opens_at, doors } => ("too_early", doors, Some(opens_at), None),
        DoorRefusal::TooLate { closed_at, doors } => ("too_late", doors, None, Some(closed_at)),
    };
    let instead = Instead {
        doors,
        opens_at: opens_at.map(text::time),
        closed_at: closed_at.map(text::time),
        days: Vec::new(),
    };
    (result, instead)
}

/// Tells scanners how a ticket has been used. The state is `left` if the holder's latest scan was an exit, and
/// otherwise `used`. It is returned together with the ticket's first scan. `None` if the ticket has not been used.
pub fn use_of(scans: &[RecordedScan]) -> Option<(&'static str, &RecordedScan)> {
    use_during(scans, None)
}

/// Like [`use_of`], returns whether a ticket's holder has entered (`used`) or exited again (`left`), together with the
/// ticket's first scan. Only scans within `period` count.
pub fn use_during(scans: &[RecordedScan], period: Option<Period>) -> Option<(&'static str, &RecordedScan)> {
    let counts = |scan: &&RecordedScan| !scan.is_undone && scan.movement != Movement::Clash && scan.is_within(period);
    let first = scans.iter().find(counts)?;
    let last = scans.iter().rfind(counts)?;
    let state = match last.movement {
        Movement::Exit => "left",
        Movement::Entry | Movement::Clash => "used",
    };
    Some((state, first))
}

/// The update that scanners receive when a scan is recorded or undone; `None` if the ticket's state does not change. If
/// an entry is undone at a multi-day event (`has_days`), the update includes the entry's time, so that scanners know
/// which day is affected.
pub fn change_by(
    hash: [u8; 8],
    scan: &RecordedScan,
    has_days: bool,
    door: impl FnOnce() -> Option<String>,
) -> Option<Value> {
    let hash = URL_SAFE_NO_PAD.encode(hash);
    match (scan.movement, scan.is_undone) {
        (Movement::Clash, _) => None,
        (Movement::Entry, true) if has_days => Some(json!([hash, "valid", door(), scan.at_s])),
        (Movement::Entry, true) => Some(json!([hash, "valid"])),
        (Movement::Exit, false) => Some(json!([hash, "left", door(), scan.at_s])),
        (Movement::Entry, false) | (Movement::Exit, true) => Some(json!([hash, "used", door(), scan.at_s])),
    }
}
