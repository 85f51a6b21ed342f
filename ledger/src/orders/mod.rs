//! Orders: all or nothing (P2).
//!
//! An order lives in its home shard, which alone decides about it. The shards of its legs follow.
//!
//! ```text
//!            RecordHeld / LegHeld                StartPayment            all pinned
//! Opening ────────────────────────► Held ────────────────────► Pinning ────────────► AuthPending
//!    │                               │ ▲                          │                    │      │
//!    │ refused, expired, cancelled   │ └──────── 15 s, declined ──┴────────────────────┘      │
//!    ▼                               ▼ expired, cancelled                                     ▼
//! closed ◄───────────────────────── closed ◄──── Cancelling ◄──── AuthUnknown ◄───────────────┤
//!                                                                     │                       │
//!                       Refunded ◄── Refunding ◄── Paid ◄── Committed ◄──── COMMIT POINT ─────┘
//! ```
//!
//! If the home shard owns all legs ([`Order::is_local`]), each step that otherwise needs messages between
//! shards happens within one log entry. The steps of the payment itself are in [`crate::payments`].

mod admit;
mod change_buyer;
mod close;
mod closed;
mod exchange;
mod expire;
mod extend;
mod held;
mod invoice;
mod invoicing;
mod leg;
mod mail;
mod move_tickets;
mod moves;
mod of_event;
mod open;
mod opened_at;
mod order;
mod part;
mod pass_index;
mod prices;
mod provider_time;
mod refuse;
mod refused;
mod remembered;
mod resale;
mod resold;
mod rewind;
mod saved;
mod seat_price;
mod short_state;
mod split;
mod ticket_types;
mod validate;
mod voucher_uses;
mod vouchers;
mod with_credit;

pub use closed::{ClosedOrder, ClosedOrders};
pub(crate) use invoice::InvoiceCounts;
pub use invoice::{Correction, FurtherInvoice, Invoice, Issued};
pub use leg::{LegList, OrderLeg};
pub use moves::Move;
pub use of_event::OrdersOfEvent;
pub use opened_at::OpenedAt;
pub use order::{Order, OrderState};
pub use provider_time::ProviderTime;
pub use refused::RefusedOrder;
pub use remembered::Remembered;
pub use saved::{SavedOrder, SavedOrderLeg, SavedWant};
pub use seat_price::SeatPrice;
pub(crate) use voucher_uses::is_counted;
pub use voucher_uses::{VoucherUse, VoucherUses};
