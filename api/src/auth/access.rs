//! Access rules of routes. The route table (`crate::routes`) gives each route one; the middleware around the
//! route ([`crate::guard`]) enforces it before the handler runs.

use services::auth::Role;
use services::auth::Role::{Buyer, Gate, Operator, Organizer, ReadOnly};

/// Who may call a route.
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

/// What buyers do for themselves.
pub const BUYERS: Access = Access::Roles(&[Buyer]);
/// What changes an event, or an order as its organizer.
pub const ORGANIZERS: Access = Access::Roles(&[Organizer, Operator]);
/// What only the people who run an event may read.
pub const EVENT_READERS: Access = Access::Roles(&[Organizer, Operator, ReadOnly]);
pub const ORDER_READERS: Access = Access::Roles(&[Buyer, Organizer, Operator, ReadOnly]);
/// Files with the codes of tickets, which admit their reader.
pub const ORDER_FILES: Access = Access::Roles(&[Buyer, Organizer, Operator]);
/// A ticket admits its reader, so the role `read-only` is missing.
pub const TICKET_READERS: Access = Access::Roles(&[Buyer, Organizer, Operator, Gate]);

/// What happens at the doors of an event.
pub const DOORS: Access = Access::Roles(&[Gate, Organizer, Operator]);

/// What people see and change about themselves.
pub const SIGNED_IN: Access = Access::Roles(&[Buyer, Organizer, Operator, Gate]);

impl Access {
    /// Name of the OpenAPI security scheme, see [`crate::openapi`].
    pub(crate) fn security_scheme(self) -> Option<&'static str> {
        match self {
            Self::Roles(_) => Some("bearer"),
            Self::QueueToken => Some("queue_token"),
            Self::WebhookSignature => Some("webhook_signature"),
            Self::PassToken => Some("pass_token"),
            Self::Public | Self::DevelopmentOnly => None,
        }
    }
}
