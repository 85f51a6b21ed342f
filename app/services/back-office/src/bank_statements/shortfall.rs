//! The booking of an entry that is less than the price of its order.
//!
//! The order's price is lowered to what has arrived, so no refund can exceed that. Further listed payments for the
//! order count as instalments, and are merged into the entry when the booking begins. If it is refused, their money is
//! listed in that entry.

use api_types::bank::BankReason;
use api_types::problem::{Code, Problem};
use ledger::{Money, OrderId};
use serde_json::json;

use super::booking::Standing;
use super::records::{Books, Entry, Record};
use crate::office::pay::lower_price;

/// Prepares the booking of a related entry whose shortfall a clerk has accepted, and moves the money of the further
/// instalments into it. Returns these closed; they have to be saved together with the entry.
///
/// # Errors
/// `PAYMENT_SHORT` if the entry brings back only a part of a reversal: a sold order's price cannot be lowered.
pub(super) async fn accept(
    books: &Books,
    entry: &mut Record<Entry>,
    order: OrderId,
    standing: Standing,
) -> Result<Vec<Record<Entry>>, Problem> {
    let mut instalments = books.calculate(Books::open::<Entry>).await?;
    let (id, content) = (entry.id, &mut entry.content);
    let Some(price) = &mut content.price else {
        return Err(Problem::new(Code::INTERNAL, "a booking names no order"));
    };
    let mut arrived = content.rest;
    instalments.retain(|it| {
        let is_instalment = it.id != id
            && it.order == Some(order)
            && it.content.reason == BankReason::Short
            && it.content.currency == price.currency
            && it.content.rest <= price.amount.saturating_sub(arrived);
        arrived += if is_instalment { it.content.rest } else { 0 };
        is_instalment
    });
    if arrived < price.amount && content.restores.is_some() {
        let detail = "nothing was booked; wait for the rest of the reversed payment, or return this one";
        return Err(Problem::new(Code::PAYMENT_SHORT, detail).with("price", json!(price)));
    }
    // For an order that is paid already, a clerk has recorded the whole price.
    if arrived < price.amount && standing == Standing::Payable {
        lower_price(&books.context, order, Money(price.amount), Money(arrived)).await?;
        price.amount = arrived;
    }
    content.rest = arrived;
    content.is_pooled |= instalments.iter().any(|it| it.party.iban != entry.party.iban);
    instalments.iter_mut().for_each(Record::<Entry>::close);
    Ok(instalments)
}
