//! The API at a house's domain (ADR 0141). Routes that are not listed here do not exist there.
//!
//! A token of a house's session is accepted only together with that house's `Host` ([`AppState::caller`]), so this list also limits
//! what such a token can do anywhere.

use api_types::problem::Problem;
use axum::extract::Request;
use base::rejections::unknown_event;
use catalogue::text;
use people::HouseId;
use sale::orders::find;
use sale::tickets::show;

use crate::AppState;
use crate::auth::bearer;

/// The index of `{id}` in `/api/v1/events/{id}` and its like.
const ID_SEGMENT: usize = 4;

/// The part of a request whose house the guard checks.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Subject {
    Event,
    Order,
    Ticket,
    QueueToken,
    /// The route has no data of a house, or its handler or service checks the house.
    Other,
}

/// The routes of a house's domain, by name.
#[rustfmt::skip] // several names a line
pub const HOUSE_DOMAIN_ROUTES: &[&str] = &[
    // The guard checks the id in the path, or the queue token.
    "event_show", "house_of_event", "queue_document", "queue_draw", "queue_draw_submit", "seats", "standby_join", "standby_leave",
    "standby_show", "tour_show", "voucher_show",
    "order_answers", "order_answers_change", "order_apple_wallet", "order_bank_transfer", "order_buyer", "order_calendar",
    "order_cancel", "order_credit", "order_invoice_address", "order_mail", "order_pay", "order_pay_abandon", "order_pay_resume",
    "order_pro_forma_pdf", "order_pro_forma_xml", "order_receipt_pdf", "order_receipt_xml", "order_receipts", "order_show",
    "order_ticket_types", "order_tickets_pdf", "order_voucher",
    "ticket_apple_wallet", "ticket_google_wallet", "ticket_history", "ticket_qr", "ticket_renew", "ticket_show",
    "queue_proof", "queue_status",
    // These check the event or the tickets in the query or the body.
    "queue_join", "queue_join_unverified", "reserve", "ticket_offer_accept", "ticket_offer_create", "ticket_offer_preview",
    "ticket_offer_withdraw", "ticket_resale_create", "ticket_resale_withdraw", "ticket_return",
    // These leave out other houses.
    "credit_list", "events_list", "orders_list", "standby_own", "ticket_offers_list", "tickets_list",
    // Codes and sessions are bound to the house, and the profile is reduced.
    "code_request", "session_start", "session_renew", "sign_out", "me_show", "me_change",
    // Public files, which are named by their hash, and routes about the node.
    "chart_map", "chart_way", "picture_show", "ticket_keys", "livez", "readyz", "dev_mails",
];

impl Subject {
    /// `None` for a route that a house's domain does not have.
    pub(crate) fn of(name: &str, path: &str) -> Option<Self> {
        let subject = match path.split_once("/{id}").map(|(before, _)| before) {
            Some("/api/v1/events") => Self::Event,
            Some("/api/v1/orders") => Self::Order,
            Some("/api/v1/tickets") => Self::Ticket,
            _ if matches!(name, "queue_proof" | "queue_status") => Self::QueueToken,
            _ => Self::Other,
        };
        HOUSE_DOMAIN_ROUTES.contains(&name).then_some(subject)
    }

    /// The subject's id or token as it was sent. An id with escapes counts as unknown, so the handler cannot read another one.
    pub(crate) fn id_in(self, request: &Request) -> Result<String, Problem> {
        let id = match self {
            Self::QueueToken => Some(bearer(request.headers())?),
            _ => request.uri().path().split('/').nth(ID_SEGMENT),
        };
        Ok(id.unwrap_or_default().to_owned())
    }

    /// # Errors
    /// The refusal of an unknown id, unless the subject belongs to `house`. `NO_REPLICA` if a front cannot tell.
    pub(crate) async fn check(
        self,
        state: &AppState,
        house: HouseId,
        id: &str,
    ) -> Result<(), Problem> {
        let (event, unknown): (_, fn() -> Problem) = match self {
            Self::Other => return Ok(()),
            Self::Event => {
                let event = text::parse_event(id).ok_or_else(unknown_event)?;
                (event, unknown_event)
            }
            Self::QueueToken => (state.queue_tokens.authenticate(id)?.event, unknown_event),
            Self::Order => {
                let order = text::parse_order(id).ok_or_else(find::unknown)?;
                let live = state.core()?;
                let archived = live.for_order(order).await?;
                let found = find::find(archived.as_ref().unwrap_or(live), order, false);
                (found.await?.event(), find::unknown)
            }
            Self::Ticket => {
                let ticket = text::parse_ticket(id).ok_or_else(show::unknown)?;
                let live = state.core()?;
                let archived = live.for_ticket(ticket).await?;
                let found = show::find_any(archived.as_ref().unwrap_or(live), ticket);
                (found.await?.record.plan.event, show::unknown)
            }
        };
        match state.organizer_of(event) {
            Some(organizer) if organizer == house => Ok(()),
            Some(_) => Err(unknown()),
            None => {
                // A front may lack the view.
                state.core()?;
                Err(unknown())
            }
        }
    }
}
