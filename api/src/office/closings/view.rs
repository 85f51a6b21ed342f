//! A closing with the sums that follow from it.

use catalogue::text;
use catalogue::{ClosedSum, Closing};
use payments::OfficeWay;
use serde::Serialize;
use utoipa::ToSchema;

use super::content::Content;
use super::till::way;
use crate::office::Contact;
use crate::office::people_search::contact;
use crate::state::AppState;

/// A till that was counted. All amounts are in minor units.
#[derive(Serialize, ToSchema)]
pub struct ClosingView {
    /// Closings of a house are numbered from 1 without gaps.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub number: u32,
    pub at: String,
    /// Name or e-mail address; null for programs, and for people who have deleted their account.
    pub clerk: Option<String>,
    /// Tells people apart who have the same name.
    clerk_id: String,
    pub till: String,
    /// ISO 4217.
    pub currency: String,
    /// What was in the till before.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub opening: u64,
    /// By way of payment. There is always one for cash.
    pub sums: Vec<ClosingSum>,
    pub remark: String,
}

#[derive(Serialize, ToSchema)]
pub struct ClosingSum {
    /// `cash`, `card` or `transfer`.
    pub method: &'static str,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub taken: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub returned: u64,
    /// Number of payments.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub payments: u32,
    /// What was taken less what was returned, for cash with the opening money.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub expected: i64,
    /// Null if nobody has counted it.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub counted: Option<u64>,
    /// `counted` less `expected`: below 0, money is missing.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub difference: Option<i64>,
}

impl ClosingView {
    pub fn new(state: &AppState, number: u32, closing: &Closing) -> Self {
        let content = Content::open(state, &closing.content);
        let clerk = contact(state, closing.clerk);
        let sums = closing.sums.iter();
        Self {
            number,
            at: text::time(closing.at),
            clerk: clerk.map(Contact::called),
            clerk_id: text::id(closing.clerk.0),
            till: content.till,
            currency: closing.currency.clone(),
            opening: closing.opening,
            sums: sums
                .filter_map(|sum| ClosingSum::new(sum, closing.opening))
                .collect(),
            remark: content.remark,
        }
    }
}

pub fn whole(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}

impl ClosingSum {
    fn new(sum: &ClosedSum, opening: u64) -> Option<Self> {
        let way = way(sum.way)?;
        let before = match way {
            OfficeWay::Cash => whole(opening),
            _ => 0,
        };
        let expected = before
            .saturating_add(whole(sum.taken))
            .saturating_sub(whole(sum.returned));
        Some(Self {
            method: way.name(),
            taken: sum.taken,
            returned: sum.returned,
            payments: sum.payments,
            expected,
            counted: sum.counted,
            difference: sum
                .counted
                .map(|counted| whole(counted).saturating_sub(expected)),
        })
    }
}
