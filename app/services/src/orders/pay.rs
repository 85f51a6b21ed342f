//! `POST /api/v1/orders/{id}/pay`: starts a payment and waits a bounded time for its outcome.
//!
//! The leader of the order's home shard talks to the payment provider. This handler only watches the local
//! replica for the result; it holds no lock and no log slot meanwhile. Repeating the request is safe.

use std::time::Duration;

use api_types::orders::Price;
use api_types::problem::Problem;
use hmac::Mac;
use ledger::command::Command;
use ledger::{Instrument, OrderId, Rejection, version};
use tokio::time::{Instant, timeout};

use super::{expected_price, find};
use crate::auth::hmac;
use crate::{Context, rejections};

/// A busy shard applies thousands of entries a second. The order is not read after each of them.
pub const READ_INTERVAL: Duration = Duration::from_millis(5);

/// A payment does not fail because the provider cannot tell cards apart at the moment.
const FINGERPRINT_WITHIN: Duration = Duration::from_secs(2);

/// Which card a payment method stands for; `None` if the provider does not say.
pub async fn instrument(
    context: &Context,
    order: OrderId,
    method: &str,
) -> Result<Option<Instrument>, Problem> {
    let version = context.read(order.home(), |ledger, _| ledger.version())?;
    if version < version::INSTRUMENTS_LIMITED {
        return Ok(None);
    }
    let fingerprint = timeout(FINGERPRINT_WITHIN, context.gateway.fingerprint(method)).await;
    Ok(fingerprint.ok().flatten().map(|fingerprint| {
        let hash = hmac(&context.config.instrument_key).chain_update(fingerprint);
        let hash: [u8; 32] = hash.finalize().into_bytes().into();
        let (number, _) = hash.split_first_chunk().expect("a hash has 32 bytes");
        Instrument(u64::from_be_bytes(*number))
    }))
}

/// Returns the log index of the entry that started the payment, or found it started.
pub async fn start_payment(
    context: &Context,
    order: OrderId,
    buyer: ledger::BuyerId,
    method: String,
    instrument: Option<Instrument>,
    price: Option<u64>,
) -> Result<u64, Problem> {
    let held_by = Instant::now() + find::HELD_WITHIN;
    let mut pause = Duration::from_millis(10);
    loop {
        let command = Command::StartPayment {
            order,
            buyer,
            method: method.clone(),
            instrument,
            price,
        };
        let committed = context
            .backend
            .propose(order.home(), command, context.config.limits.deadline)
            .await?;
        match committed.outcome {
            Ok(_) | Err(Rejection::OrderInPayment) => return Ok(committed.index),
            // A reservation is answered before the order's home shard has recorded all of its seats as held.
            Err(Rejection::OrderNotHeldYet) if Instant::now() < held_by => {
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(Duration::from_millis(250));
            }
            Err(Rejection::PriceChanged { price }) => {
                let found = find::read_local(context, order)?
                    .0
                    .ok_or_else(find::unknown)?;
                let record = context.event(found.event())?;
                return Err(expected_price::changed(&Price::of(&record, price)));
            }
            Err(why) => return Err(rejections::problem(why)),
        }
    }
}
