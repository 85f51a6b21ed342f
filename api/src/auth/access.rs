//! Access rules of routes. The route table (`app/api-types/src/routes/`) gives each route one; the middleware around
//! the route ([`crate::guard`]) enforces it before the handler runs.

use base::identity::Role;
use base::identity::Role::{Buyer, Gate, Operator, Organizer, ReadOnly};

/// The callers that a route admits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Public,
    /// Public on a node with the development issuer ([`crate::ApiConfig::dev`]). Other nodes do not have the
    /// route.
    DevelopmentOnly,
    /// The handler verifies the queue token that the request carries as its bearer token.
    QueueToken,
    /// The handler verifies the signature of the payment provider.
    WebhookSignature,
    /// The handler verifies the token in the file of a ticket for Apple Wallet.
    PassToken,
    /// Callers with one of these roles. The handler may still refuse them, for example the organizer of
    /// another event.
    Roles(&'static [Role]),
}

/// For a buyer's own orders and tickets.
pub const BUYERS: Access = Access::Roles(&[Buyer]);
/// For changes of an event, or of an order by its organizer.
pub const ORGANIZERS: Access = Access::Roles(&[Organizer, Operator]);
/// For reads that are restricted to an event's staff.
pub const EVENT_READERS: Access = Access::Roles(&[Organizer, Operator, ReadOnly]);
pub const ORDER_READERS: Access = Access::Roles(&[Buyer, Organizer, Operator, ReadOnly]);
/// Files with the codes of tickets, which admit their reader.
pub const ORDER_FILES: Access = Access::Roles(&[Buyer, Organizer, Operator]);
/// A ticket admits its reader, so the role `read-only` is missing.
pub const TICKET_READERS: Access = Access::Roles(&[Buyer, Organizer, Operator, Gate]);

/// For the doors of an event.
pub const DOORS: Access = Access::Roles(&[Gate, Organizer, Operator]);

/// For the caller's own account.
pub const SIGNED_IN: Access = Access::Roles(&[Buyer, Organizer, Operator, Gate]);

impl Access {
    pub(crate) const fn admits_organizers(self) -> bool {
        let Self::Roles(mut roles) = self else {
            return false;
        };
        while let [role, rest @ ..] = roles {
            if matches!(role, Organizer) {
                return true;
            }
            roles = rest;
        }
        false
    }
}
