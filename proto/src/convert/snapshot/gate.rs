//! The doors of events, and what was done with tickets.

use ledger::gate::{Door, EventDoors, ImportedRecord};
use ledger::scan::{Movement, RecordedScan};
use ledger::seats::{OldCodes, TicketRecord};
use ledger::{EventId, TicketId};

use crate::{messages, numbers, patterns};

numbers! {
    Movement { Entry = 1, Exit = 2, Clash = 3 }
}

messages! {
    Door = SavedDoor { name, entered, left, clashes }
    TicketRecord = SavedTicketRecord { ticket, revision, scans, holder, offer, resale }
    OldCodes = SavedOldCodes { generation, unsold, revisions }
    ImportedRecord = SavedImportedTicket { event, ticket, scans }
    RecordedScan = SavedScan { id, door, at_s, movement, is_undone }
}

patterns! {
    (EventId, EventDoors): (event, EventDoors { doors, entries, exits })
        = SavedEventDoors { event, doors, entries, exits }

    (u32, u32): (minute, people) = SavedEntries { minute, people }

    (TicketId, u16): (ticket, revision) = SavedRevision { ticket, revision }
}
