use ledger::buyers::MailboxLink;
use ledger::queue::{
    BallotMails, Calls, Claim, ClosedRoster, CursorMark, EntryDetails, Exemption, GroupTag, LostDraw, Mailbox, Pause,
    PublishedDraw, Rollback, SavedDraw, SavedWaitingRoom, Standing, TurnClock,
};
use ledger::seats::Stock;
use ledger::snapshot::RosterPart;
use ledger::{EventId, ShardId, Timestamp};

use crate::wire::{Wire, counter, unless_default};
use crate::{DecodeError, messages, numbered, patterns, v1};

messages! {
    SavedWaitingRoom = SavedRoom {
        event, draw, closed, cursor as counter, credit as counter, stepped_at: stepped_at_ms, marks,
        calls as unless_default, stock, ballot_mails as unless_default, rollbacks,
        is_closing_in_doubt, lost_draw, exemptions, clock as unless_default,
    }
    TurnClock = SavedTurnClock { paused_ms, pause }
    Pause = SavedPause { since: since_ms }
    Rollback = SavedRollback { mark, entries, late }
    PublishedDraw = PublishedDraw { root, round }
    BallotMails = SavedBallotMails { won, lost }
    Calls = SavedCalls {
        called as counter, overdue as counter, pending, passed as counter, late as counter,
        late_admitted as counter,
    }
    SavedDraw = SavedDraw { at: at_ms, people as counter, root, public_value: beacon, seed }
    ClosedRoster = ClosedRoster { at: at_ms, people as counter, root, round }
    CursorMark = SavedMark {
        at: at_ms, cursor as counter, available as counter, first_orders as counter,
        passed as counter, late_admitted as counter,
    }
    RosterPart = SavedRoster { event, first as counter, buyers, claims, codes, details }
    EntryDetails = SavedEntryDetails { index, group, account, was_unverified }
    Mailbox = Mailbox { id, group }
    Exemption = Exemption { group, domain }
}

impl Wire<Option<v1::Id>> for GroupTag {
    fn encode(&self) -> Option<v1::Id> {
        (*self != Self::NONE).then(|| self.0.encode())
    }

    fn decode(wire: Option<v1::Id>, field: &'static str) -> Result<Self, DecodeError> {
        wire.map_or(Ok(Self::NONE), |id| Wire::decode(id, field).map(Self))
    }
}

numbered! { LostDraw = SavedLostDraw {
    Undecided { closes_at: closes_at_ms, people } = 1,
    Repeated = 2,
    Redrawn = 3,
    Possible = 4,
}}

patterns! {
    (ShardId, Stock): (shard, stock) = SavedShardStock { shard, stock }
    (Timestamp, u64): (ends_ms, called) = SavedCall { ends_ms, called }
    (EventId, Pause): (event, pause) = SavedEventPause { event, pause }
    (EventId, MailboxLink): (event, MailboxLink { from, to }) = SavedMailboxLink { event, from, to }
}

impl Wire<u64> for Claim {
    fn encode(&self) -> u64 {
        let standing = match self.standing {
            Standing::Verified => 0,
            Standing::Late(late) => late << 2 | 1,
            Standing::Unverified(linked) => linked << 2 | 2,
            Standing::Moved(to) => to << 2 | 3,
        };
        u64::from(self.attempt) << 32 | u64::from(standing)
    }

    fn decode(wire: u64, _: &'static str) -> Result<Self, DecodeError> {
        let (attempt, number) = ((wire >> 32) as u32, wire as u32 >> 2);
        let standing = match wire & 3 {
            0 => Standing::Verified,
            1 => Standing::Late(number),
            2 => Standing::Unverified(number),
            _ => Standing::Moved(number),
        };
        Ok(Self { attempt, standing })
    }
}
