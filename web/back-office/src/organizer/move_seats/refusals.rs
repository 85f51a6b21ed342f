//! Explanations of refused moves and exchanges.

use api_types::problem::Code;
use http::StatusCode;
use ledger::limits::{LEGS_PER_ORDER_MAX, SEATS_PER_LEG_MAX, SEATS_PER_ORDER_MAX};
use locale::Language;
use locale::format::fill;
use web::shop::pages::explained;
use web::shop::{Failure, Refusal};

use super::Moving;
use crate::texts::{ExchangeTexts, MoveTexts};

impl Moving {
    pub(super) fn explained(&self, language: Language, refusal: Refusal) -> Result<(StatusCode, String), Failure> {
        let (m, x) = (MoveTexts::of(language), ExchangeTexts::of(language));
        let own = match (refusal.code(), refusal.text("field")) {
            (Some(Code::TOO_MANY_SEATS), Some(_)) => {
                let [sections, seats] = [LEGS_PER_ORDER_MAX, SEATS_PER_LEG_MAX].map(|max| max.to_string());
                Some(fill(m.too_scattered, &[&sections, &seats]))
            }
            (Some(Code::TOO_MANY_SEATS), None) => refusal.count("left").map(|left| {
                let limit = fill(m.order_full, &[&SEATS_PER_ORDER_MAX.to_string()]);
                format!("{limit} {}", fill(m.changes_left, &[&left.to_string()]))
            }),
            _ if refusal.text("reason") == Some("too_many_refunds") => Some(x.too_many_refunds.to_owned()),
            (_, Some("pay_out")) => Some(x.difference_held.to_owned()),
            _ if self.origin.is_none() => None,
            (Some(Code::PAYMENT_DISPUTED), _) => Some(x.disputed.to_owned()),
            (Some(Code::TICKETS_LATER), _) => Some(x.delayed.to_owned()),
            (Some(Code::TICKET_PASSED_ON), _) => Some(x.transferred.to_owned()),
            (Some(Code::TICKET_UNKNOWN), _) => Some(x.void.to_owned()),
            (_, Some("tickets")) => Some(x.companion.to_owned()),
            (_, Some("event_id")) => refusal.count("max").map(|max| fill(x.too_often, &[&max.to_string()])),
            _ => None,
        };
        let (status, general) = explained(language, refusal)?;
        Ok((status, own.unwrap_or(general)))
    }
}
