//! The single codes of a voucher, to print or to send.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::vouchers::{CodeList, SingleCode};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use ledger::vouchers::VoucherCodes;
use sale::vouchers::text::code_of;

use super::manage::{find, unknown};

/// The single codes of a voucher.
pub async fn list(context: &Context, caller: Caller, event: &str, number: &str) -> Result<CodeList, Problem> {
    let record = context.event(parse_event_id(event)?)?;
    context.require(&caller, Task::Sale, &record)?;
    let number: u16 = number.parse().map_err(|_| unknown())?;
    let voucher = find(&record, number)?;
    let VoucherCodes::Single { count, .. } = &voucher.codes else {
        return Ok(CodeList { codes: Vec::new() });
    };
    let event = record.plan.event;
    let used: BTreeMap<u32, u32> = context.read(record.plan.first_shard(), |ledger, _| {
        ledger.used_single_codes(event, number)
    })?;
    let code = |single| SingleCode {
        code: code_of(voucher, single),
        used: used.get(&single).copied().unwrap_or(0),
    };
    let codes = (1..=*count).map(code).collect();
    Ok(CodeList { codes })
}
