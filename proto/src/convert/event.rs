use ledger::events::*;
use ledger::queue::beacon::Beacon;
use ledger::vouchers::*;

use crate::error::DecodeError;
use crate::wire::{Wire, unless_default};
use crate::{messages, numbers, oneof, v1};

messages! {
    EventPlan = EventPlan { event, version, rules, sections }
    EventRules = EventRules {
        sale, opens_at: opens_at_ms, hold_ms, order_seats_max, buyer_seats_max, currency, queue,
    waiting_room_shard: room_shard, notice, release_window_ms, vouchers, invoice_facts,
    after_sale as unless_default, standby_sections, claimed_homes, tour, bank_transfer,
    counts_mailboxes,
    }
    BankTransferTerms = BankTransferTerms { days_to_pay, ends_days_before, unpaid_seats_max }
    Tour = Tour { id, registrars, phases_until: phases_until_ms, phase, sale_ends_at: sale_ends_at_ms }
    Phase = SalePhase { number, ends_at: ends_at_ms, share_percent, ceiling_percent, ballot }
    Ballot = Ballot { closes_at: closes_at_ms, winners }
    AfterSale = AfterSale { is_personal, ends_at: ends_at_ms, returns, resale, law }
    ReturnTerms = ReturnTerms { kept_share, as_credit }
    Voucher = Voucher {
        number, name, codes, discount, sections, seats, tickets_max, tickets_each_max,
        opens_at: opens_at_ms, ends_at: ends_at_ms,
    }
    KeptSeats = KeptSeats { section, seats }
    VoucherCode = VoucherCode { voucher, single }
    SectionPlan = SectionPlan { shard, layout, price, tier, type_prices, area }
    Area = Area { kind, audience, opens_at: opens_at_ms, ends_at: ends_at_ms, is_added, pools }
    CapacityPool = Pool { number, capacity }
    Grid = Seated { rows, seats_per_row, blocked, imported, accessible, absent, best_row, behind }
}

numbers! {
    Law { UnitedKingdom = 1, Quebec = 2, UnitedStates = 3 }
    AreaKind { Admission = 1, Extra = 2, Donation = 3 }
    Audience { Public = 1, Code = 2, Office = 3, Closed = 4 }
}

oneof! { Layout = section_plan::Layout {
    Seated(0),
    Standing(capacity),
}}

oneof! { VoucherCodes = voucher::Codes {
    Common(0),
    Single { key, count },
}}

oneof! { Discount = voucher::Discount {
    Nothing {},
    Amount(0),
    Share(0),
    Price(0),
}}

numbers! {
    Sale { Scheduled = 1, Open = 2, Paused = 3, Closed = 4, Cancelled = 5 }
    Beacon { Quicknet = 1, Test = 2 }
}

/// The fields of a secret draw are older than `public_draw`, which replaces them.
impl Wire<v1::QueueRules> for QueueRules {
    fn encode(&self) -> v1::QueueRules {
        let mut wire = v1::QueueRules {
            admit_per_minute: self.admit_per_minute,
            verify_at_turn: self.verify_at_turn,
            ..Default::default()
        };
        match &self.draw {
            DrawRules::Secret { secret, public_value } => {
                (wire.secret, wire.beacon) = (secret.encode(), public_value.encode())
            }
            DrawRules::Public { beacon, pseudonym_key } => {
                wire.public_draw = Some(v1::PublicDraw {
                    beacon: beacon.encode(),
                    pseudonym_key: pseudonym_key.encode(),
                });
            }
        }
        wire
    }

    fn decode(wire: v1::QueueRules, _: &'static str) -> Result<Self, DecodeError> {
        Ok(Self {
            admit_per_minute: wire.admit_per_minute,
            verify_at_turn: wire.verify_at_turn,
            draw: match wire.public_draw {
                Some(draw) => DrawRules::Public {
                    beacon: Wire::decode(draw.beacon, "PublicDraw.beacon")?,
                    pseudonym_key: Wire::decode(draw.pseudonym_key, "PublicDraw.pseudonym_key")?,
                },
                None => DrawRules::Secret {
                    secret: Wire::decode(wire.secret, "QueueRules.secret")?,
                    public_value: wire.beacon,
                },
            },
        })
    }
}
