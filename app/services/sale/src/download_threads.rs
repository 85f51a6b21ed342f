//! The threads that write files for download: tickets, receipts and wallet passes.

use base::Context;
use base::identity::{Caller, Role};
use base::pools::{Calculations, Tenant};

/// The threads as `caller` uses them. They are those of the pool `figures`, so that downloads neither wait behind long
/// reports nor take the places of visitors who join a queue. Emails use no pool, because they must not be refused.
pub fn of(context: &Context, caller: &Caller) -> Calculations {
    let tenant = match caller.role {
        Role::Buyer => Tenant::of_buyer(caller.person),
        _ => context.tenant,
    };
    Calculations::new(&context.pools.figures, tenant)
}
