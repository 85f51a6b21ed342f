use ledger::Money;
use ledger::after_sale::Move;
use ledger::credit::OrderCredit;
use ledger::exchanges::ExchangeLink;
use ledger::invoices::{Correction, ExactAmount, FurtherInvoice, Invoice, Issued, Reissue};
use ledger::mail::{MailReason, OrderMail};
use ledger::orders::{
    ClosedOrder, OrderState, PassOwner, ProviderTime, RefusedOrder, SavedOrder, SavedOrderLeg, SavedWant, SeatPrice,
};
use ledger::payments::BuyerAction;
use ledger::vouchers::VoucherUse;

use crate::error::{DecodeError, required};
use crate::wire::{Wire, counter, unless_default};
use crate::{messages, oneof, patterns, v1};

messages! {
    SavedOrder = SavedOrder {
        id: order, event, buyer, pass_index, opened_at: opened_at_ms, opened_s, until: until_ms,
        legs, state, attempts, method, buyer_action, mail, mail_number, provider_time as unless_default,
    seat_prices, shown_prices, voucher, by_office, invoice as unless_default, moves, credit, has_listed_seats, exchanges,
        transfer_seats, source, pass_owner,
    }
    PassOwner = PassOwner { buyer, phase }
    Invoice = SavedInvoice { issued, facts, corrections, further, reissues }
    Reissue = SavedReissue { invoice, recipient, cancellation, replacement }
    FurtherInvoice = SavedFurtherInvoice { issued, facts, seats, next_correction }
    Move = SavedMove { from, to }
    ExchangeLink = SavedExchange { order, event, places, clerk, at: at_ms, loss as unless_default }
    Issued = Issued { number, at_s }
    Correction = SavedCorrection { issued, seats, kept_share, exact }
    ExactAmount = SavedExactAmount { invoice, amount, is_reversal }
    BuyerAction = BuyerAction { url, until: until_ms }
    OrderCredit = OrderCredit { issuer, spent, granted, withheld, claimed, frozen }
    SeatPrice = SeatPrice { ticket_type, price, discount, credit, complimentary }
    VoucherUse = VoucherUse { code, places }
    ProviderTime = ProviderTime { ms as counter, since: since_ms }
    ClosedOrder = SavedClosedOrder {
        id: order, event, buyer, content, why, closed_at: closed_at_ms, attempts,
    }
    RefusedOrder = SavedRefusedOrder { id: order, content, why, refused_at: refused_at_ms }
}

patterns! {
    Vec<Money>: prices = Prices { prices }
}

oneof! { OrderState = saved_order_state::Kind in SavedOrderState {
    Opening(driven),
    Held {},
    Pinning(deadline),
    AuthPending(deadline),
    AuthUnknown(deadline),
    AwaitingBuyer(deadline),
    AuthAccepted(deadline),
    Cancelling {},
    Committed(captured),
    Paid {},
    Refunding {},
    Refunded {},
}}

/// The number of a mail that is due follows from that of its reason.
impl Wire<u32> for OrderMail {
    fn encode(&self) -> u32 {
        match self {
            Self::None => 0,
            Self::Sent => 1,
            Self::Undeliverable => 2,
            Self::Due(reason) => 2 + reason.encode(),
        }
    }

    fn decode(wire: u32, field: &'static str) -> Result<Self, DecodeError> {
        Ok(match wire {
            0 => Self::None,
            1 => Self::Sent,
            2 => Self::Undeliverable,
            due => Self::Due(MailReason::decode(due - 2, field)?),
        })
    }
}

/// A leg that holds seats has only a fingerprint of what was requested, beside the message for the request.
impl Wire<v1::SavedOrderLeg> for SavedOrderLeg {
    fn encode(&self) -> v1::SavedOrderLeg {
        let (want, want_fingerprint) = match &self.want {
            SavedWant::Full(want) => (want.encode(), None),
            SavedWant::Fingerprint(mark) => (None, Some(*mark)),
        };
        let shard = self.shard.encode();
        v1::SavedOrderLeg {
            want: Some(v1::LegWant { shard, want }),
            held: self.held.encode(),
            pins_unanswered: self.pins_unanswered.encode(),
            pinned: self.pinned,
            tickets: self.tickets.encode(),
            want_fingerprint,
            returned: self.returned.encode(),
        }
    }

    fn decode(wire: v1::SavedOrderLeg, _: &'static str) -> Result<Self, DecodeError> {
        let request = required(wire.want, "SavedOrderLeg.want")?;
        Ok(Self {
            shard: Wire::decode(request.shard, "SavedOrderLeg.want.shard")?,
            want: match wire.want_fingerprint {
                Some(mark) => SavedWant::Fingerprint(mark),
                None => SavedWant::Full(Wire::decode(request.want, "SavedOrderLeg.want.want")?),
            },
            held: Wire::decode(wire.held, "SavedOrderLeg.held")?,
            pins_unanswered: Wire::decode(wire.pins_unanswered, "SavedOrderLeg.pins_unanswered")?,
            pinned: wire.pinned,
            tickets: Wire::decode(wire.tickets, "SavedOrderLeg.tickets")?,
            returned: Wire::decode(wire.returned, "SavedOrderLeg.returned")?,
        })
    }
}
