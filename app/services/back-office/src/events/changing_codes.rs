//! The setting for rotating ticket codes. It is fixed once a ticket is sold, because buyers may have printed their
//! codes.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use catalogue::{EventDetails, EventRecord};
use ledger::ShardId;

/// # Errors
/// Codes are to change from now on, and tickets are sold already.
pub(crate) fn check(context: &Context, record: &EventRecord, details: &EventDetails) -> Result<(), Problem> {
    if details.changing_codes && !record.details.changing_codes && has_sold(context, record)? {
        let detail = "tickets are sold already, and people have printed their codes";
        return Err(Problem::field("about.changing_codes", detail));
    }
    Ok(())
}

/// Whether a seat is sold or being paid for.
pub(super) fn has_sold(context: &Context, record: &EventRecord) -> Result<bool, Problem> {
    let sections = record.plan.sections.iter();
    let shards: BTreeSet<ShardId> = sections.map(|section| section.shard).collect();
    for shard in shards {
        let has_sold = context.read(shard, |ledger, _| {
            let mut sections = ledger.seats().sections(record.plan.event);
            sections.any(|section| section.counts().sold + section.counts().pinned > 0)
        })?;
        if has_sold {
            return Ok(true);
        }
    }
    Ok(false)
}
