//! Preview of a promo code before anything is bought.

use api_types::problem::{Code, Problem};
use api_types::vouchers::{DiscountView, OfferQuery, VoucherOfferView};
use base::events::parse_event_id;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use base::{Context, SaleContext};
use catalogue::{EventRecord, text};
use ledger::events::Audience;
use ledger::seats::SeatStatus;
use ledger::vouchers::Voucher;
use ledger::{BuyerId, SeatNo, SectionKey, SectionNo};

use super::tries::CodeTries;

/// Looks up a typed promo code, and returns its discount, its reserved seats and how many uses are left.
pub async fn show(
    context: &Context,
    tries: CodeTries,
    caller: Option<BuyerId>,
    event_id: &str,
    query: OfferQuery,
) -> Result<VoucherOfferView, Problem> {
    let record = context.event(parse_event_id(event_id)?)?;
    let unknown = || Problem::new(Code::VOUCHER_UNKNOWN, "no such code").at("code");
    let code = tries.find(context, &record.plan.rules, &query.code)?;
    let code = code.ok_or_else(unknown)?;
    let voucher = record.plan.rules.voucher(code.voucher).ok_or_else(unknown)?;
    if voucher.is_over(context.backend.now()) {
        return Err(Problem::new(Code::VOUCHER_OVER, "the code has ended").at("code"));
    }
    let event = record.plan.event;
    let (left, left_for_caller) = context.read(record.plan.first_shard(), |ledger, _| {
        let left = |buyer| ledger.voucher_left(event, voucher, code, buyer);
        (left(BuyerId(0)), caller.map(left))
    })?;
    let seats = free_seats(context, &record, voucher)?.into_iter();
    let seats = seats.filter_map(|(section, seat)| seat_id(&record, section, seat));
    Ok(VoucherOfferView {
        discount: DiscountView::of(voucher.discount),
        categories: Places::of(context, &record)?.categories(voucher.sections.iter().copied()),
        unlocks: unlocked_areas(&record, &voucher.sections),
        seats: seats.collect(),
        left,
        left_for_caller,
        tickets_each: voucher.tickets_each_max,
        opens_at: voucher.opens_at.map(text::time),
        ends_at: voucher.ends_at.map(text::time),
    })
}

/// Names of the areas that this promo code unlocks, and that cannot be bought without a code.
pub fn unlocked_areas(record: &EventRecord, sections: &[SectionNo]) -> Vec<String> {
    let hidden = record.details.areas.iter().filter(|it| it.audience == Audience::Code);
    let named = hidden.filter(|area| area.sections().any(|it| sections.contains(&it)));
    named.map(|area| area.name.clone()).collect()
}

/// The seats that are reserved for holders of this promo code and are still available, according to this node's
/// replicas.
pub(crate) fn free_seats(
    context: &SaleContext,
    record: &EventRecord,
    voucher: &Voucher,
) -> Result<Vec<(SectionNo, SeatNo)>, Problem> {
    let event = record.plan.event;
    let mut free = Vec::new();
    for kept in &voucher.seats {
        let section = kept.section;
        let Some(plan) = record.plan.section(section) else {
            continue;
        };
        context.read(plan.shard, |ledger, _| {
            let known = ledger.seats().section(SectionKey { event, section });
            let is_free = |seat: &&SeatNo| {
                let status = known.and_then(|known| known.state_of(**seat));
                matches!(status, Some(SeatStatus::Blocked | SeatStatus::Available))
                    && !record.details.is_imported_seat((section, **seat))
            };
            free.extend(kept.seats.iter().filter(is_free).map(|seat| (section, *seat)));
        })?;
    }
    Ok(free)
}
