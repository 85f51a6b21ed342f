//! Audit records of one request about a reservation. A repetition finds them, and so adds neither a record nor an email
//! again.

use api_types::problem::Problem;
use base::Context;
use base::auth::{AuditContext, audit};
use base::idempotency::RequestKey;
use base::input::id_of_key;
use catalogue::backend::SYSTEM;
use catalogue::text;
use ledger::{EventId, OrderId};
use people::PeopleCommand;

pub struct Request<'a> {
    pub context: &'a Context,
    audit: AuditContext,
    /// A repetition has the same one.
    pub key: String,
}

impl<'a> Request<'a> {
    pub fn new(context: &'a Context, audit: AuditContext, key: RequestKey) -> Self {
        let key = key.key.unwrap_or_else(|| text::id(context.random_id()));
        Self { context, audit, key }
    }

    /// Commits a record, in one entry with a command about an event, unless the order has it. `about` contains the
    /// order's id.
    pub async fn record(
        &self,
        action: &'static str,
        order: OrderId,
        about: String,
        command: Option<(EventId, PeopleCommand)>,
    ) -> Result<(), Problem> {
        let (context, deadline) = (self.context, self.context.config.limits.deadline);
        context.backend.catch_up(SYSTEM, deadline).await?;
        // A failure must not stop all reservations. At worst, a repetition that comes thousands of records later is
        // recorded again.
        let known = audit::audit_records(context, order.0, Some(action)).await.records;
        if known.iter().any(|record| record.entry.about == about) {
            return Ok(());
        }
        let entry = self.audit.entry(context, action, about);
        if let Some((event, command)) = command {
            context.store_for(event, Some(entry), command).await?;
        } else {
            context.add_audit_entry(entry).await?;
        }
        Ok(context.backend.catch_up(SYSTEM, deadline).await?)
    }

    /// Distinguishes this request from others about the order.
    pub fn id(&self, order: OrderId) -> u128 {
        id_of_key("usher reservation request 1", order.0, &self.key)
    }
}
