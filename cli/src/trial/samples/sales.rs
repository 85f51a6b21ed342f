//! Carries out the sample sales and refunds, with the requests of a buyer or a clerk.

use api_types::client::calls;
use api_types::office::{OfficePayRequest, OfficeRequest};
use api_types::orders::{PayRequest, RefundRequest};
use api_types::queue::JoinQuery;
use api_types::reserve::{ReserveRequest, StandingWant};
use base::Context;
use base::sources::SourceName;
use catalogue::text::parse_event;

use super::house::{SOURCES, organizer_token};
use super::plan::{Channel, Places, STANDING, Sale};
use crate::trial::api::{Api, Error, Patience};

/// The sandbox's card that always pays.
const CARD: &str = "pm_ok";
/// For each of the house's tracking links, the visits that lead to one order.
const VISITS_PER_ORDER: [u8; SOURCES.len()] = [6, 23, 11];

/// Returns the id of the paid order.
pub async fn sell(api: &Api, sale: &Sale) -> Result<String, Error> {
    let Sale { customer, .. } = sale;
    let (seat_ids, general_admission) = match &sale.places {
        Places::Seats(seats) => (seats.clone(), Vec::new()),
        Places::Standing(count) => (Vec::new(), vec![standing(STANDING, *count)]),
        Places::Areas(areas) => (Vec::new(), current_tiers(api, &sale.event, areas).await?),
    };
    match &sale.channel {
        Channel::BoxOffice(method) => {
            let order = OfficeRequest {
                event_id: sale.event.clone(),
                seat_ids,
                general_admission,
                name: Some(customer.name.clone()),
                email: Some(customer.email.clone()),
                ..OfficeRequest::default()
            };
            sell_at_box_office(api, &order, method).await
        }
        Channel::Shop {
            source,
            promo_code,
            phase,
        } => {
            let token = api.sign_in(&customer.email, &customer.name).await?.token;
            let queue_token = match phase {
                Some(phase) => Some(wait_for_turn(api, &token, phase).await?),
                None => None,
            };
            let order = ReserveRequest {
                event_id: sale.event.clone(),
                seat_ids,
                general_admission,
                queue_token,
                voucher: promo_code.map(str::to_owned),
                source: source.map(str::to_owned),
                ..ReserveRequest::default()
            };
            buy(api, &token, &order).await
        }
    }
}

/// Counts the visits of the tracking link through which a buyer has come, as the event's page does.
pub fn count_visits(context: &Context, sale: &Sale) -> Result<(), Error> {
    let Channel::Shop { source, .. } = sale.channel else {
        return Ok(());
    };
    let event = parse_event(&sale.event).expect("the API has returned this id");
    let record = context.event(event)?;
    let mut links = SOURCES.into_iter().zip(VISITS_PER_ORDER);
    if let Some((link, visits)) = links.find(|(link, _)| source == Some(*link)) {
        let link = SourceName::parse(link).expect("it is the name of a link");
        (0..visits).for_each(|_| context.count_visit(&record, &link));
    }
    Ok(())
}

pub async fn refund(api: &Api, order: &str) -> Result<(), Error> {
    let call = calls::order_refund(order, &RefundRequest::default());
    api.send(call.token(&organizer_token(api).await?)).await?;
    Ok(())
}

async fn buy(api: &Api, token: &str, order: &ReserveRequest) -> Result<String, Error> {
    let order = api.send(calls::reserve(order).token(token)).await?.order_id;
    let payment = PayRequest {
        payment_method: Some(CARD.to_owned()),
        price: None,
        account: None,
    };
    // The same key repeats the request.
    let pay = || calls::order_pay(&order, &payment).token(token).key(&order);
    let patience = Patience::new("a payment");
    while api.send(pay()).await?.status != "paid" {
        patience.pause().await?;
    }
    Ok(order)
}

async fn sell_at_box_office(api: &Api, order: &OfficeRequest, method: &str) -> Result<String, Error> {
    let token = organizer_token(api).await?;
    let order = api.send(calls::office_reserve(order).token(&token));
    let order = order.await?.order_id;
    let payment = OfficePayRequest {
        method: method.to_owned(),
        price: None,
        received: None,
    };
    let pay = || calls::office_pay(&order, &payment).token(&token).key(&order);
    let patience = Patience::new("a payment at the box office");
    while api.send(pay()).await?.status != "paid" {
        patience.pause().await?;
    }
    Ok(order)
}

/// Joins the waiting room of a sale phase, and returns the queue token once it is admitted.
async fn wait_for_turn(api: &Api, token: &str, phase: &str) -> Result<String, Error> {
    let query = JoinQuery {
        event_id: phase.to_owned(),
        code: None,
    };
    let joined = api.send(calls::queue_join().query(&query).token(token));
    let queue_token = joined.await?.queue_token;
    let status = || calls::queue_status().token(&queue_token);
    let patience = Patience::new("a turn in the waiting room");
    while api.send(status()).await?.status != "admitted" {
        patience.pause().await?;
    }
    Ok(queue_token)
}

async fn current_tiers(api: &Api, event: &str, areas: &[(&str, u8)]) -> Result<Vec<StandingWant>, Error> {
    let event = api.send(calls::event_show(event)).await?;
    let tiers = areas.iter().map(|(name, count)| {
        let area = event.areas.iter().find(|area| area.name == *name);
        let tier = area.and_then(|area| event.tier_for(area, (*count).into()));
        let tier = tier.ok_or_else(|| Error::Unexpected(format!("{name} is not on sale")))?;
        Ok(standing(&tier.name, *count))
    });
    tiers.collect()
}

fn standing(section: &str, count: u8) -> StandingWant {
    let section = section.to_owned();
    StandingWant { section, count }
}
