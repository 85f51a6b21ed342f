//! The API's answer about a running sale, as far as the page uses it.

use serde::Deserialize;

use super::super::events::Counts;
use crate::shop::answers::Sale;

#[derive(Debug, Deserialize)]
pub struct LiveSale {
    pub name: String,
    pub at: String,
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
    pub opens_at: String,
    pub chart_id: Option<String>,
    pub sale: Sale,
    pub currency: String,
    pub income: u64,
    pub counts: Counts,
    pub paying: u64,
    pub categories: Vec<Category>,
    /// The latest first.
    pub days: Vec<Day>,
    pub by_minute: Vec<u32>,
    pub sold_out: Option<Span>,
    pub queue: Option<Queue>,
    pub attention: Vec<Attention>,
}

#[derive(Debug, Deserialize)]
pub struct Category {
    pub zone: usize,
    pub name: Option<String>,
    pub sections: Vec<String>,
    #[serde(flatten)]
    pub counts: Counts,
}

#[derive(Debug, Deserialize)]
pub struct Day {
    pub date: String,
    pub sold: u64,
    pub price: u64,
    pub by_category: Vec<u64>,
}

#[derive(Debug, Deserialize)]
pub struct Span {
    pub from: String,
    pub to: String,
}

#[derive(Debug, Deserialize)]
pub struct Queue {
    pub waiting: u64,
    pub admitted: u64,
    pub admit_per_minute: u64,
    pub empty: Option<Span>,
}

#[derive(Debug, Deserialize)]
pub struct Attention {
    pub kind: Kind,
    pub count: u64,
    pub order_id: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    NotReady,
    DrawWaits,
    PaymentsStuck,
    RefundsFailed,
    RefundsWait,
    MailsRefused,
    MailsWait,
}
