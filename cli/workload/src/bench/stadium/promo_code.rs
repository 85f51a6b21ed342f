//! Simultaneous reservations in all sections with one promo code, which is good for a tenth of them.

use api_types::client::calls;
use api_types::reserve::ReserveRequest;
use api_types::vouchers::{DiscountView, VoucherRequest};
use futures::future::try_join_all;
use tokio::time::{Instant, sleep};

use super::results::PromoCode;
use super::sale::{ANSWER_TIMEOUT, PRICE, RETRY_PAUSE, Sale, pay};
use crate::bench::harness::{Error, SETTLE_TIME, ask};

const CODE: &str = "STADIUM";
/// In cents.
const DISCOUNT: u64 = 1_000;
const PEOPLE_PER_TICKET: u32 = 10;

struct HeldOrder {
    /// Id of the discounted order; `None` if the code was used up.
    order: Option<String>,
    retries: u32,
}

/// # Errors
/// The buyers' answers or the organizer's count differ from the code's limit.
pub(super) async fn rush(sale: &Sale) -> Result<PromoCode, Error> {
    let people = sale.buyer_count();
    let tickets = people / PEOPLE_PER_TICKET;
    let voucher = VoucherRequest {
        name: "Rush".to_owned(),
        code: Some(CODE.to_owned()),
        discount: DiscountView {
            amount: Some(DISCOUNT),
            ..DiscountView::default()
        },
        tickets: Some(tickets),
        ..VoucherRequest::default()
    };
    let event = sale.organizer().event;
    let create = calls::voucher_create(&event, &voucher);
    ask(&mut sale.organizer(), &create, "a new promo code").await?;
    sleep(SETTLE_TIME).await;

    let reservations = try_join_all((0..people).map(|number| reserve(sale, number))).await?;
    let mut payments = Vec::new();
    for (number, reservation) in (0..).zip(&reservations) {
        if let Some(order) = &reservation.order {
            payments.push(async move { pay(&mut sale.buyer(number), order, number).await });
        }
    }
    let discounted = try_join_all(payments).await?.len() as u32;
    sleep(SETTLE_TIME).await;

    let list = calls::vouchers_list(&event);
    let list = ask(&mut sale.organizer(), &list, "the list of promo codes").await?;
    let counted: u32 = list.vouchers.iter().map(|voucher| voucher.used).sum();
    if discounted != tickets || counted != tickets {
        return Err(Error::Failed(format!(
            "a promo code for {tickets} tickets gave {discounted} discounts, and the organizer's count is {counted}"
        )));
    }
    let retries = reservations.iter().map(|it| it.retries).sum();
    Ok(PromoCode {
        people,
        tickets,
        discounted,
        counted,
        retries,
    })
}

/// So many requests at once can overload a node, which then asks for a retry with the same idempotency key.
async fn reserve(sale: &Sale, number: u32) -> Result<HeldOrder, Error> {
    let call = calls::reserve(&ReserveRequest {
        voucher: Some(CODE.to_owned()),
        ..sale.seats(number, 1)
    });
    let (mut buyer, start, mut retries) = (sale.buyer(number), Instant::now(), 0);
    let mut answer = buyer.call(&call).await;
    while matches!(answer.status, 503 | 504) && start.elapsed() < ANSWER_TIMEOUT {
        sleep(RETRY_PAUSE).await;
        retries += 1;
        answer = buyer.call(&call).await;
    }
    let order = match answer.of(&call) {
        Some(order) if order.price.amount == PRICE - DISCOUNT => Some(order.order_id),
        // A buyer does not lose the seat because the code is used up.
        Some(order) if order.price.amount == PRICE => None,
        _ => return Err(Error::refused("a reservation with a promo code", &answer)),
    };
    Ok(HeldOrder { order, retries })
}
