use ledger::messages::Message;

use crate::oneof;
use crate::wire::unless_default;

oneof! { Message = message::Kind in Message {
    Hold(0),
    LegHeld { order, held },
    LegRefused { leg, why },
    Pin { leg, generation },
    LegPinned(leg),
    PinRefused(leg),
    Unpin { leg, until: until_ms },
    Sell(leg),
    LegSold { leg, tickets },
    Release(leg),
    Extend { leg, until: until_ms },
    Stock { event, available, held, first_orders as unless_default },
    ReturnSeats { leg, seats },
    Credit { account, amount },
    Prepare { transaction, index, step },
    Prepared { transaction, index, answer },
    Finish { transaction, committed },
    Count { event, counter, tickets },
    LegListed(leg),
    EndListing(ticket),
    ReportStock(event),
}}
