//! A closing with the sums that follow from it.

use api_types::office::{ClosingSum, ClosingView};
use base::Context;
use catalogue::{ClosedSum, Closing, text};
use ledger::Money;
use ledger::office::OfficeWay;

use super::content::Content;
use super::till::way;
use crate::lists::money::whole;

pub fn closing_view(context: &Context, number: u32, closing: &Closing) -> ClosingView {
    let content = Content::open(context, &closing.content);
    let clerk = context.profile_at(closing.clerk, closing.at);
    let sums = closing.sums.iter();
    ClosingView {
        number,
        series: content.series,
        at: text::time(closing.at),
        time_zone: content.time_zone,
        clerk: clerk.map(|clerk| clerk.name.unwrap_or(clerk.email)),
        clerk_id: text::id(closing.clerk.0),
        till: content.till,
        currency: closing.currency.clone(),
        opening: closing.opening.0,
        sums: sums.filter_map(|sum| closing_sum(sum, closing.opening)).collect(),
        remark: content.remark,
    }
}

pub(crate) fn closing_sum(sum: &ClosedSum, opening: Money) -> Option<ClosingSum> {
    let way = way(sum.way)?;
    let before = match way {
        OfficeWay::Cash => whole(opening.0),
        _ => 0,
    };
    let expected = before
        .saturating_add(whole(sum.taken.0))
        .saturating_sub(whole(sum.returned.0));
    Some(ClosingSum {
        method: way.name().into(),
        taken: sum.taken.0,
        returned: sum.returned.0,
        payments: sum.payments,
        expected,
        counted: sum.counted.map(|counted| counted.0),
        difference: sum.counted.map(|counted| whole(counted.0).saturating_sub(expected)),
    })
}
