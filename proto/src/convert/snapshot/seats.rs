use ledger::seats::{Leg, LegState, SavedEndedLeg, Ticket, TicketState};
use ledger::{LegKey, SectionKey};

use crate::wire::counter;
use crate::{messages, numbers, patterns};

messages! {
    SavedEndedLeg = Until { leg, until: until_ms }
}

patterns! {
    Leg: (Leg {
        key: LegKey { order, leg },
        event, buyer, section, seats: places, price_each, generation, until: until_ms, state,
        home_is_elsewhere, content, returned, on_sale, claimed,
    }) = SavedLeg {
        order,
        held { leg, section, places as distinct_seats, generation as counter, price_each },
        event, buyer, until_ms, state as leg_state, home_is_elsewhere, content, returned, on_sale, claimed,
    }

    Ticket: (Ticket {
        id: ticket, order, leg, ordinal, buyer, section: SectionKey { event, section }, seat, state,
    }) = SavedTicket {
        ticket, leg { order, leg }, ordinal, buyer, event, section, seat, state,
    }
}

numbers! {
    LegState { Held = 1, Pinned = 2, Sold = 3, Releasing = 4 }
    TicketState { Valid = 1, Void = 2 }
}

mod leg_state {
    use ledger::seats::LegState;
    use probes::planted;

    use crate::error::DecodeError;
    use crate::wire::Wire;

    pub fn encode(state: &LegState) -> u32 {
        state.encode()
    }

    pub fn decode(wire: u32, field: &'static str) -> Result<LegState, DecodeError> {
        match Wire::decode(wire, field)? {
            LegState::Pinned if planted!(SnapshotForgetsPins) => Ok(LegState::Held),
            state => Ok(state),
        }
    }
}

/// Refuses a leg that contains a seat twice, which the ledger assumes never happens.
mod distinct_seats {
    use ledger::outcome::LegSeats;

    use crate::error::DecodeError;
    use crate::v1::held_leg::Places;
    use crate::wire::Wire;

    pub fn encode(places: &LegSeats) -> Option<Places> {
        places.encode()
    }

    pub fn decode(wire: Option<Places>, field: &'static str) -> Result<LegSeats, DecodeError> {
        let places = LegSeats::decode(wire, field)?;
        if let LegSeats::Numbered(seats) = &places {
            let seats = seats.as_slice();
            let repeated = |(index, seat)| seats[..index].contains(seat);
            if seats.iter().enumerate().any(repeated) {
                return Err(DecodeError::Range(field));
            }
        }
        Ok(places)
    }
}
