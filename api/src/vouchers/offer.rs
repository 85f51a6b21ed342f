//! `GET /api/v1/events/{id}/voucher`: what a code is good for, before anything is bought.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::text;
use ledger::seats::SeatStatus;
use ledger::voucher::Voucher;
use ledger::{SeatNo, SectionKey, SectionNo};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::change::counting_shard;
use super::tries::CodeTries;
use super::view::DiscountView;
use crate::events::event_in_path;
use crate::extract::{PathText, Query};
use crate::halls::Places;
use crate::orders::seat_id;
use crate::problem::{Code, Problem};
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OfferQuery {
    code: String,
}

#[derive(Serialize, ToSchema)]
pub struct OfferView {
    pub discount: DiscountView,
    /// Where it counts; everywhere if empty.
    pub categories: Vec<String>,
    /// Free seats that are kept for holders of the code.
    pub seats: Vec<String>,
    /// For how many tickets the code is still good. A common code may be good for fewer for one person, who is not known here.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub left: u32,
    /// How many tickets a single code is good for, or a person with a common one.
    #[schema(minimum = 1, maximum = 65535)]
    pub tickets_each: u16,
    /// From when its holders can buy before everybody else.
    pub opens_at: Option<String>,
    pub ends_at: Option<String>,
}

/// What a code is good for.
#[utoipa::path(get, path = "/api/v1/events/{id}/voucher", tag = "vouchers",
    params(("id" = String, Path), ("code" = String, Query, description = "as people type it")),
    responses((status = 200, body = OfferView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    tries: CodeTries,
    path: PathText,
    Query(query): Query<OfferQuery>,
) -> Result<axum::Json<OfferView>, Problem> {
    let record = state.event(event_in_path(&path)?)?;
    let unknown = || Problem::new(Code::VOUCHER_UNKNOWN, "no such code").at("code");
    let code = tries.find(&state, &record.plan.rules, &query.code)?;
    let code = code.ok_or_else(unknown)?;
    let voucher = record
        .plan
        .rules
        .voucher(code.voucher)
        .ok_or_else(unknown)?;
    if voucher.is_over(state.backend.now()) {
        return Err(Problem::new(Code::VOUCHER_OVER, "the code has ended").at("code"));
    }
    let event = record.plan.event;
    let left = state.read(counting_shard(&record), |ledger, _| {
        let nobody = ledger::BuyerId(0);
        ledger.voucher_uses().left(event, voucher, code, nobody)
    })?;
    let seats = free_seats(&state, &record, voucher)?.into_iter();
    let seats = seats.filter_map(|(section, seat)| seat_id(&record, section, seat));
    Ok(axum::Json(OfferView {
        discount: DiscountView::of(voucher.discount),
        categories: Places::of(&state, &record).categories(voucher.sections.iter().copied()),
        seats: seats.collect(),
        left,
        tickets_each: voucher.tickets_each_max,
        opens_at: voucher.opens_at.map(text::time),
        ends_at: voucher.ends_at.map(text::time),
    }))
}

/// Those of the voucher's seats that nobody has, as this node knows.
pub fn free_seats(
    state: &AppState,
    record: &EventRecord,
    voucher: &Voucher,
) -> Result<Vec<(SectionNo, SeatNo)>, Problem> {
    let event = record.plan.event;
    let Some(shard) = record.plan.sections.first().map(|section| section.shard) else {
        return Ok(Vec::new());
    };
    state.read(shard, |ledger, _| {
        let kept = voucher.seats.iter().flat_map(|kept| {
            let section = kept.section;
            let known = ledger.seats().section(SectionKey { event, section });
            let is_free = move |seat: &&SeatNo| {
                let status = known.and_then(|known| known.state_of(**seat));
                matches!(status, Some(SeatStatus::Blocked | SeatStatus::Available))
            };
            let free = kept.seats.iter().filter(is_free);
            free.map(move |seat| (section, *seat))
        });
        kept.collect()
    })
}
