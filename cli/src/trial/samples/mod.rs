//! The samples of a trial: an invented house, its events, and a month of their sales.
//!
//! Everything goes through the node's ordinary commands. The orders come in waves, and the clock steps from one wave to
//! the next while nothing is in progress.

mod backlog;
mod events;
mod house;
mod names;
mod plan;
mod sales;
mod seats;

use std::sync::atomic::{AtomicUsize, Ordering};

use api_types::client::calls;
use api_types::tickets::TicketView;
use futures::future::try_join_all;
use raft_node::platform::Clock;

pub use self::events::open_waiting_room;
pub use self::house::{ORGANIZER_EMAIL, organizer_session, organizer_token};
pub use self::names::{VISITOR_EMAIL, VISITOR_NAME};
pub use self::plan::PERIOD_MS;
use self::plan::{Calendar, Plan};
use super::api::{Api, Error};
use super::clock::TrialClock;
use super::shared::{ORDERS, Progress, Samples, Trial};
pub use crate::dev::events::DOOR;

/// Needs an empty node whose clock is [`PERIOD_MS`] behind, and leaves the clock at the present.
pub async fn create(trial: &Trial, clock: &TrialClock) -> Result<Samples, Error> {
    let (api, context) = (&trial.api, &trial.context);
    let calendar = Calendar::beginning_at(clock.now_ms());
    house::found(api, context).await?;
    let (mut samples, presale) = events::publish(api, &calendar).await?;
    let mut halls = Vec::new();
    for date in &samples.season.events {
        halls.push(seats::FreeSeats::of(api, date).await?);
    }
    let plan = Plan::new(&calendar, &samples, &presale, halls);
    backlog::settle(context).await?;

    let (mut orders, mut to_refund) = (0, Vec::<String>::new());
    for (at_ms, wave) in plan.waves {
        clock.advance_to(at_ms);
        for order in to_refund.drain(..) {
            sales::refund(api, &order).await?;
        }
        for sale in &wave {
            sales::count_visits(context, sale)?;
        }
        let sold = try_join_all(wave.iter().map(|sale| sales::sell(api, sale))).await?;
        let refunded = sold.into_iter().zip(&wave).filter(|(_, it)| it.is_refunded);
        to_refund.extend(refunded.map(|(order, _)| order));
        orders += wave.len() as u32;
        let total = ORDERS;
        trial.set_progress(Progress::Selling { orders, total });
        backlog::settle(context).await?;
        backlog::mark_mails_sent(context).await?;
    }
    clock.advance_to(u64::MAX);
    api.ready().await?;
    context.report_visits().await;
    samples.on_sale = Some(events::publish_on_sale(api).await?);
    // Its email stays in the mailbox.
    sales::sell(api, &plan.of_visitor).await?;
    backlog::settle(context).await?;
    Ok(samples)
}

/// A ticket for [`Samples::door_event`] that has not been scanned. Each call returns another one, because a scanner
/// decides by itself, and may not have reported the previous one yet.
pub async fn unused_ticket(api: &Api, samples: &Samples) -> Result<TicketView, Error> {
    static CALLS: AtomicUsize = AtomicUsize::new(0);
    let token = organizer_token(api).await?;
    let list = api.send(calls::attendees(&samples.door_event).token(&token));
    let mut absent = list.await?.attendees;
    absent.retain(|it| it.came_at.is_none() && it.order_id.is_some());
    let all_used = || Error::Unexpected("all tickets have been scanned".to_owned());
    let call = CALLS.fetch_add(1, Ordering::Relaxed);
    let index = call.checked_rem(absent.len()).ok_or_else(all_used)?;
    let ticket = calls::ticket_show(&absent[index].ticket_id);
    api.send(ticket.token(&token)).await
}
