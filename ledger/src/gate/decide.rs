//! The rules that decide whether a scanned ticket admits its holder. The decision depends only on the ticket's recorded
//! data, so an on-site server (relay) at the venue reaches the same result as the cluster.

use crate::scan::*;

/// The input of the decision about one scan of a ticket.
#[derive(Clone, Copy, Debug)]
pub struct Question {
    pub id: ScanId,
    pub action: ScanAction,
    /// Whether the door's scanner was offline, and has already decided about the ticket without asking the server. See
    /// [`Scan::is_offline`].
    pub is_offline: bool,
    /// Whether people who have left may come in again.
    pub re_entry: bool,
    /// The event day to which this scan belongs, if the ticket allows one entry per day; see [`Scan::period`]. Scans on
    /// other days then do not count as earlier entries. They can still be recognized as duplicates, and can still be
    /// undone.
    pub period: Option<Period>,
}

/// The change that a scan makes to the ticket's recorded scans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Nothing,
    Record(Movement),
    /// The given recorded scan is marked as undone, so that later decisions ignore it.
    Undo(RecordedScan),
    /// A door has undone the scan with this id before the scan itself has arrived. If that scan arrives later, it does
    /// not count.
    Preclude(ScanId),
}

/// Decides whether a scan of a ticket admits the visitor, and how the ticket's recorded scans change.
///
/// `scans` are the ticket's earlier scans, oldest first. `refusal` is set if the ticket or its code is not valid, and
/// contains the result to report. `describe` returns the door name and the time of an earlier scan.
pub fn decide(
    question: &Question,
    refusal: Option<ScanResult>,
    scans: &[RecordedScan],
    describe: impl Fn(&RecordedScan) -> FirstEntry,
) -> (ScanResult, Effect) {
    let known = |id| scans.iter().find(move |known| known.id == id).copied();
    if let ScanAction::Undo(undone) = question.action {
        return match known(undone) {
            None => (ScanResult::Undone, Effect::Preclude(undone)),
            Some(known) if known.is_undone => (ScanResult::Undone, Effect::Nothing),
            Some(known) => (ScanResult::Undone, Effect::Undo(known)),
        };
    }
    let first = |scans: &[RecordedScan]| {
        let is_entry = |it: &&RecordedScan| it.is(Movement::Entry) && it.is_within(question.period);
        let first = scans.iter().find(is_entry);
        first.map(&describe).unwrap_or_default()
    };
    if let Some(known) = known(question.id) {
        let result = match known.movement {
            _ if known.is_undone => ScanResult::Undone,
            Movement::Entry => ScanResult::Admitted,
            Movement::Exit => ScanResult::Left,
            Movement::Clash => refusal.unwrap_or_else(|| {
                let place = scans.iter().position(|scan| scan.id == known.id);
                ScanResult::Clash(first(&scans[..place.unwrap_or(0)]))
            }),
        };
        return (result, Effect::Nothing);
    }
    let counts =
        |scan: &&RecordedScan| !scan.is_undone && scan.movement != Movement::Clash && scan.is_within(question.period);
    let last = scans.iter().rfind(counts).map(|last| last.movement);
    if question.action == ScanAction::Exit {
        return match last {
            Some(Movement::Entry) => (ScanResult::Left, Effect::Record(Movement::Exit)),
            _ => (ScanResult::NotInside, Effect::Nothing),
        };
    }
    let may_enter = match last {
        None => true,
        Some(Movement::Exit) => question.re_entry,
        Some(_) => probes::planted!(TicketAdmitsAgain),
    };
    let refused = match (refusal, question.is_offline) {
        (Some(refusal), _) => refusal,
        (None, _) if may_enter => {
            return (ScanResult::Admitted, Effect::Record(Movement::Entry));
        }
        (None, true) => ScanResult::Clash(first(scans)),
        (None, false) => ScanResult::AlreadyIn(first(scans)),
    };
    if question.is_offline {
        (refused, Effect::Record(Movement::Clash))
    } else {
        (refused, Effect::Nothing)
    }
}
