//! The relational record of events, seats, orders and tickets, for `usher export postgres` (ADR 0093).
//!
//! Rows always follow from the present state or the archive, through [`Keys::page`]. The feed only names the keys that
//! have changed, and a copy lists all keys. Each request first catches up with all groups, so rows never go back in
//! time when the exporter changes nodes. Locks are held for one order, ticket or section at a time.
//!
//! | module | contents |
//! |---|---|
//! | `reader` | the thread on which rows are made |
//! | `keys` | the keys of a page, and the facts that change them |
//! | `events`, `orders`, `tickets` | their rows |
//! | `changes` | the keys that have changed after a cursor |
//! | `copy` | all keys, in parts |
//! | `people` | names and email addresses, which are not in the feed |

mod changes;
mod copy;
mod events;
mod keys;
mod orders;
pub mod people;
mod reader;
mod tickets;

use after_sale::feed::{Cursor, check_cluster};
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::catch_up_all;

pub use changes::{Changes, changes};
pub use copy::{part, start};
pub use events::sections;
pub use keys::Keys;
pub use reader::Reader;

/// Waits until this node has applied everything that was acknowledged before the call.
///
/// # Errors
/// A group has no leader.
pub async fn catch_up(context: &Context) -> Result<(), Problem> {
    catch_up_all(&*context.backend, context.config.limits.deadline).await?;
    Ok(())
}

/// Parses the cursor of a record.
///
/// # Errors
/// The record was made from another cluster, or before a restore.
pub fn own_cursor(context: &Context, text: &str) -> Result<Cursor, Problem> {
    let invalid = || Problem::new(Code::CURSOR_INVALID, "the cursor is malformed");
    let cursor = Cursor::parse(text).ok_or_else(invalid)?;
    check_cluster(context, &cursor)?;
    Ok(cursor)
}
