//! Fields that few orders have. They are boxed, so that an ordinary order stays small.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::LazyLock;

use super::Order;
use super::pass_index::PassOwner;
use super::provider_time::ProviderTime;
use super::seat_price::SeatPrice;
use crate::Money;
use crate::after_sale::Move;
use crate::credit::OrderCredit;
use crate::exchanges::ExchangeLink;
use crate::ids::TicketId;
use crate::invoices::{Correction, FurtherInvoice, Reissue};
use crate::payments::BuyerAction;
use crate::seats::SeatMask;
use crate::text::Text;
use crate::vouchers::VoucherUse;

/// The rarely used fields of an order. They are allocated only while one differs from its default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct RareFields {
    /// The payment method that the buyer has chosen. It is stored here while the order's legs are being pinned, until
    /// the payment attempt begins.
    pub(super) method: Text,
    /// The ticket ids of a leg are normally computed from the leg's key. This field stores the ids of the legs for
    /// which that is not possible.
    pub(super) tickets: BTreeMap<u8, Vec<TicketId>>,
    pub(super) buyer_action: Option<BuyerAction>,
    /// The seats of each leg that were returned after the sale.
    pub(super) returned: BTreeMap<u8, SeatMask>,
    /// Type and price of each seat, in the order of the legs; empty if all have the ordinary type and their leg's
    /// price.
    pub(super) seat_prices: Vec<SeatPrice>,
    pub(super) provider_time: ProviderTime,
    /// For each leg, the prices that the ticket types other than the ordinary one had when the seats were reserved.
    /// Empty unless the event's prices have been corrected since then.
    pub(super) shown_prices: Vec<Vec<Money>>,
    pub(super) voucher: Option<VoucherUse>,
    /// Whether the box office opened the order.
    pub(super) by_office: bool,
    /// Corrections of the invoice, oldest first.
    pub(super) corrections: Vec<Correction>,
    /// Moves of tickets to other seats, oldest first.
    pub(super) moves: Vec<Move>,
    pub(super) further_invoices: Vec<FurtherInvoice>,
    pub(super) credit: Option<OrderCredit>,
    pub(super) reissues: Vec<Reissue>,
    /// Whether the order may be buying seats that are listed for resale. It is set only for orders across shards, from
    /// the pinning of their legs until their commit.
    pub(super) has_listed_seats: bool,
    /// Links to the orders that are related to this order by a ticket exchange, oldest first. If an exchange has
    /// created this order, one link leads to the original order. Each exchange of this order's own tickets adds a link
    /// to the resulting new order.
    pub(super) exchanges: Vec<ExchangeLink>,
    pub(super) pass_owner: Option<Box<PassOwner>>,
    /// Number of seats that count towards the event's limit of unpaid bank transfers; `None` unless the buyer has
    /// chosen a transfer.
    pub(super) transfer_seats: Option<u16>,
}

impl Hash for RareFields {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            method,
            tickets,
            buyer_action,
            returned,
            seat_prices,
            provider_time,
            shown_prices,
            voucher,
            by_office,
            corrections,
            moves,
            further_invoices,
            credit,
            reissues,
            has_listed_seats,
            exchanges,
            pass_owner,
            transfer_seats,
        } = self;
        method.hash(state);
        tickets.hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if let Some(action) = buyer_action {
            action.hash(state);
        }
        if !returned.is_empty() {
            returned.hash(state);
        }
        if !seat_prices.is_empty() {
            seat_prices.hash(state);
        }
        if *provider_time != ProviderTime::default() {
            provider_time.hash(state);
        }
        if !shown_prices.is_empty() {
            shown_prices.hash(state);
        }
        if let Some(voucher) = voucher {
            voucher.hash(state);
        }
        if *by_office {
            by_office.hash(state);
        }
        if !corrections.is_empty() {
            corrections.hash(state);
        }
        if !moves.is_empty() {
            moves.hash(state);
        }
        if !further_invoices.is_empty() {
            further_invoices.hash(state);
        }
        if let Some(credit) = credit {
            credit.hash(state);
        }
        if !reissues.is_empty() {
            ("reissues", reissues).hash(state);
        }
        if !exchanges.is_empty() {
            ("exchanges", exchanges).hash(state);
        }
        if let Some(owner) = pass_owner {
            ("pass owner", owner).hash(state);
        }
        if *has_listed_seats {
            "listed seats".hash(state);
        }
        if let Some(seats) = transfer_seats {
            ("bank transfer", seats).hash(state);
        }
    }
}

impl Order {
    /// Applies the callback `change` to the order's rarely used fields. If all of these fields have their default
    /// values afterwards, their memory is freed.
    pub(super) fn change_rare<R>(&mut self, change: impl FnOnce(&mut RareFields) -> R) -> R {
        static NONE: LazyLock<RareFields> = LazyLock::new(RareFields::default);
        let mut rare = self.rare.take().unwrap_or_default();
        let result = change(&mut rare);
        if *rare != *NONE {
            self.rare = Some(rare);
        }
        result
    }
}
