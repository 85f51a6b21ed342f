//! `usher bench beside`: what the work of a house costs a sale in the same cluster.
//!
//! Buyers reserve and pay without a pause. Short rounds with and without the other work follow each other in pairs, and every other pair
//! begins with the other kind, so that a change of the machine's speed meets both alike. The result is the median of the pairs' ratios.

mod holders;
mod office;
mod sale;

use std::net::SocketAddr;
use std::time::Duration;

use futures::future::BoxFuture;
use serde::Serialize;

use self::holders::Holders;
pub use self::office::Found;
use self::office::Office;
use self::sale::{Round, Sale};
use crate::client::{Answer, open_event};
use crate::load::watchers::Watchers;
use crate::load::{self, on_one_thread};
use crate::local_cluster::Cluster;
use crate::statistics::nearest_rank;

/// Of one event.
const PAIRS_PER_EVENT: usize = 15;
const WATCHERS: usize = 5;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Watchers(#[from] load::Error),
    #[error("{what} was answered with status {status}: {body}")]
    Refused {
        what: &'static str,
        /// 0 if there was no answer.
        status: u16,
        body: String,
    },
}

/// What happens beside the sale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Work {
    /// Nothing, which shows the noise of the method.
    Nothing,
    /// Five organizers watch the live page.
    Live,
    /// A clerk searches for names twice a second.
    Search,
    /// Thousands of tickets are for resale, and holders offer ten more a second for resale or to friends.
    AfterSale,
}

#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub work: Work,
    pub pairs: usize,
    /// Of other people at other events, among which the clerk searches.
    pub orders: usize,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Measured {
    /// Median of the rounds without the other work.
    pub purchases_per_s: f64,
    /// With the other work, as a multiple of the same without.
    pub purchases: Ratio,
    pub reserve_time: Ratio,
    pub pay_time: Ratio,
    /// How old the figures of a live page were at most, when the next ones came.
    pub figures_ms_max: Option<u64>,
    pub search: Option<Found>,
}

/// Quartiles of the pairs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Ratio {
    pub low: f64,
    pub median: f64,
    pub high: f64,
}

impl Ratio {
    fn of(values: impl Iterator<Item = f64>) -> Self {
        let mut values: Vec<f64> = values.collect();
        values.sort_by(f64::total_cmp);
        let [low, median, high] =
            [25, 50, 75].map(|percent| nearest_rank(&values, percent).unwrap_or_default());
        Self { low, median, high }
    }
}

pub fn run(cluster: &Cluster, plan: Plan) -> BoxFuture<'_, Result<Measured, Error>> {
    Box::pin(async move {
        let nodes = cluster.http_addresses();
        on_one_thread(move || async move { measure(&nodes, plan).await }).await
    })
}

async fn measure(nodes: &[SocketAddr], plan: Plan) -> Result<Measured, Error> {
    let mut office = match plan.work {
        Work::Search => Some(Office::prepare(nodes, plan.orders).await?),
        _ => None,
    };
    let mut figures_ms_max = None;
    // Without the other work, and with it.
    let mut pairs: Vec<[Round; 2]> = Vec::new();
    while pairs.len() < plan.pairs {
        let mut sale = Sale::open(nodes, None).await?;
        let mut holders = match plan.work {
            Work::AfterSale => Some(Holders::prepare(nodes).await?),
            _ => None,
        };
        for number in 0..PAIRS_PER_EVENT.min(plan.pairs - pairs.len()) {
            let mut pair = [Round::default(); 2];
            for kind in [number % 2, 1 - number % 2] {
                pair[kind] = match (kind, plan.work, &mut office, &mut holders) {
                    (1, Work::Live, ..) => {
                        let (event, organizer) = (&sale.event.id, &sale.event.organizer_header);
                        let mut watchers = Watchers::start(nodes, WATCHERS, event, organizer);
                        let round = sale.round().await?;
                        figures_ms_max =
                            figures_ms_max.max(watchers.finish()?.map(|ages| ages.most));
                        round
                    }
                    (1, _, Some(office), _) => beside(sale.round(), office.search()).await?,
                    (1, .., Some(holders)) => holders.round().await?,
                    _ => sale.round().await?,
                };
            }
            pairs.push(pair);
        }
    }
    let ratio = |of: fn(&Round) -> f64| {
        Ratio::of(pairs.iter().map(|[without, with]| of(with) / of(without)))
    };
    Ok(Measured {
        purchases_per_s: Ratio::of(pairs.iter().map(|[without, _]| without.per_s)).median,
        purchases: ratio(|round| round.per_s),
        reserve_time: ratio(|round| round.reserve_ms),
        pay_time: ratio(|round| round.pay_ms),
        figures_ms_max,
        search: office.map(Office::finish),
    })
}

/// A round, beside work that ends only if it fails.
async fn beside(
    round: impl Future<Output = Result<Round, Error>>,
    work: impl Future<Output = Result<std::convert::Infallible, Error>>,
) -> Result<Round, Error> {
    tokio::select! {
        round = round => round,
        Err(error) = work => Err(error),
    }
}

/// # Errors
/// The answer has another status.
fn expect(what: &'static str, status: u16, answer: Answer) -> Result<Answer, Error> {
    if answer.status == status {
        return Ok(answer);
    }
    let body = String::from_utf8_lossy(&answer.body);
    Err(Error::Refused {
        what,
        status: answer.status,
        body: body.chars().take(400).collect(),
    })
}

fn milliseconds(time: Duration) -> f64 {
    time.as_secs_f64() * 1e3
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_disturbed_pair_does_not_move_the_result() {
        let ratio = Ratio::of([1.01, 0.2, 0.99, 1.0, 1.02].into_iter());
        assert_eq!([ratio.low, ratio.median, ratio.high], [0.99, 1.0, 1.01]);
    }
}
