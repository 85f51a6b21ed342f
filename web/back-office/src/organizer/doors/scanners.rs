//! Scanners with their connection state.

use api_types::gate::ScannerView;
use catalogue::text;
use ledger::Timestamp;
use locale::format::fill;
use web::shop::Language;
use web::shop::format::event_time;

use crate::texts::DoorTexts;

/// A contact is recorded once a minute, and a failed attempt is repeated after half a minute.
const OFFLINE_AFTER_MS: u64 = 2 * 60_000;

pub struct ScannerLine {
    pub id: String,
    pub door: String,
    pub state: &'static str,
    /// CSS class of the state.
    pub class: &'static str,
    /// Empty if none is recorded.
    pub contact: String,
    /// When it was set up, and by which member.
    pub origin: String,
    pub revoke_question: String,
    pub is_revoked: bool,
}

/// By door, revoked ones last.
pub fn lines(language: Language, zone: Option<&str>, now: Timestamp, scanners: Vec<ScannerView>) -> Vec<ScannerLine> {
    let d = DoorTexts::of(language);
    let time = |at: &str| event_time(language, Some(at), zone);
    let line = |scanner: ScannerView| {
        let is_revoked = scanner.status == "revoked";
        let contact = scanner.last_contact_at.as_deref();
        let (state, class) = match contact.and_then(text::parse_time) {
            _ if is_revoked => (d.revoked, ""),
            None => (d.no_contact, ""),
            Some(at) if at.0.abs_diff(now.0) < OFFLINE_AFTER_MS => (d.online, "online"),
            Some(_) => (d.offline, "offline"),
        };
        let mut origin = vec![fill(d.set_up_at, &[&time(&scanner.created_at)])];
        origin.extend(scanner.set_up_by);
        ScannerLine {
            id: scanner.scanner_id,
            state,
            class,
            contact: contact.map_or(String::new(), |at| fill(d.last_contact, &[&time(at)])),
            origin: origin.join(", "),
            revoke_question: fill(d.revoke_question, &[&scanner.door]),
            door: scanner.door,
            is_revoked,
        }
    };
    let mut lines: Vec<ScannerLine> = scanners.into_iter().map(line).collect();
    lines.sort_by_cached_key(|line| (line.is_revoked, line.door.clone()));
    lines
}
