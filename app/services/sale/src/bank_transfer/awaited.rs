//! Records, kept in the system group, of the orders that wait for a bank transfer.
//!
//! A buyer may send the money days after ordering. If the repair of a shard loses the order meanwhile, the record is
//! used to tell the house about the lost order (ADR 0140).

use api_types::orders::Price;
use api_types::problem::Problem;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::Timestamp;
use ledger::orders::Order;
use people::secrets::Purpose;
use people::{BankRecord, HouseId, PeopleCommand, PeopleRejection};
use serde::{Deserialize, Serialize};

use super::reference;

/// How long the record of an order that waits for a bank transfer is kept after the payment deadline. If the repair of
/// a shard loses the order, this record is used to tell the organizer about the loss. Such a repair can happen after
/// the deadline.
const KEPT_MS: u64 = 7 * 24 * 3_600_000;

/// The record of an order that waits for a bank transfer. It is stored as JSON in a [`BankRecord`], so its fields must
/// not be renamed.
#[derive(Serialize, Deserialize)]
pub struct AwaitedTransfer {
    /// The time at which the buyer chose to pay by bank transfer, in milliseconds since 1970.
    pub chosen_at: u64,
    pub reference: String,
    pub price: Price,
}

impl AwaitedTransfer {
    /// The first byte of the decrypted record, which distinguishes an awaited transfer from the back office's kinds of
    /// bank records.
    pub const TAG: u8 = 10;

    pub fn of(record: &EventRecord, order: &Order, chosen_at: Timestamp) -> Self {
        Self {
            chosen_at: chosen_at.0,
            reference: reference(order).to_string(),
            price: Price::of(record, order.amount().0),
        }
    }
}

/// Records in the system group that an order waits for a bank transfer. An existing record for the same order id is
/// replaced.
pub(crate) async fn store(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    chosen_at: Timestamp,
) -> Result<(), Problem> {
    let (house, secrets) = (HouseId(record.organizer), &context.config.people);
    let id = secrets.bank_record_id(&format!("{} awaited {}", house.0, order.id.0));
    let stored = read_people(&*context.backend, |people, _| {
        people.bank_record(house, id).map_or(0, |it| it.revision)
    });
    let mut content = vec![AwaitedTransfer::TAG];
    let awaited = AwaitedTransfer::of(record, order, chosen_at);
    serde_json::to_writer(&mut content, &awaited).expect("records are JSON");
    let records = vec![BankRecord {
        house,
        id,
        revision: stored + 1,
        content: secrets.seal(Purpose::BankRecord, context.random_bytes(), &content),
        party: Bytes::new(),
        person: None,
        order: Some(order.id),
        until: Some(order.until.plus_ms(KEPT_MS)),
    }];
    let command = PeopleCommand::SaveBankRecords { records };
    match Box::pin(context.propose_for(Some(house), None, command)).await? {
        // A repetition of the request has stored it.
        Ok(_) | Err(PeopleRejection::BankRecordChanged) => Ok(()),
        // The order already waits, so its buyer has to get the payment details.
        Err(PeopleRejection::Full) => {
            tracing::warn!(order = %order.id, "no space is left to record an awaited bank transfer");
            Ok(())
        }
        Err(why) => Err(rejections::people(why, context.backend.now())),
    }
}
