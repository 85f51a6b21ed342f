//! The requests that a restored shop answers before it is resumed (ADR 0010).
//!
//! It may be a copy beside the real shop, and it may lack orders. So it changes nothing but what is listed here, and
//! shows buyers none of their own records.

use api_types::problem::{Code, Problem};
use base::identity::{Caller, Role};
use base::load_class::LoadClass;
use http::Method;

use crate::auth::access::Access;
use crate::route::Route;

/// The changes that are made in a closed shop.
const CHANGES: [&str; 15] = [
    // Doors.
    "gate_scans",
    "gate_setup_create",
    "gate_device_create",
    "gate_scanner_revoke",
    // Sessions that need no email.
    "session_start",
    "session_renew",
    "passkey_sign_in_options",
    "passkey_sign_in",
    "sign_out",
    "sign_out_everywhere",
    // Access that the restore has brought back.
    "member_change",
    "member_remove",
    "subscription_delete",
    // The page of a restored shop.
    "restore_decide",
    "restore_resume",
];

/// The callers whom a route answers while the shop is closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WhileClosed {
    All,
    Staff,
    None,
}

impl WhileClosed {
    pub(crate) fn of(route: &Route) -> Self {
        match (route.access, &route.method) {
            _ if route.class == LoadClass::Webhook || CHANGES.contains(&route.name) => Self::All,
            // The back office reads events, plans and pictures through public routes.
            (Access::DevelopmentOnly, _) | (Access::Public, &Method::GET) => Self::All,
            (Access::Roles(_), &Method::GET) => Self::Staff,
            _ => Self::None,
        }
    }

    /// `is_closed` is called only if its result matters.
    pub(crate) fn check(self, caller: Option<&Caller>, is_closed: impl FnOnce() -> bool) -> Result<(), Problem> {
        let is_answered = match self {
            Self::All => true,
            Self::Staff => caller.is_some_and(|caller| caller.role != Role::Buyer),
            Self::None => false,
        };
        if is_answered || !is_closed() {
            return Ok(());
        }
        let detail = "the shop was restored from a backup, and has not been resumed yet";
        Err(Problem::new(Code::SHOP_CLOSED, detail).retry_after_s(60))
    }
}
