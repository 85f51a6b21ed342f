//! `usher bench beside`: what an organizer's other work costs a sale in the same cluster.
//!
//! Buyers reserve and pay without a pause. Short rounds with and without the other work follow each other in pairs, and
//! every other pair begins with the other kind, so that a change of the machine's speed meets both alike. The result is
//! the median of the pairs' ratios.
//!
//! `usher bench beside nothing` shows the noise. The other work has a fixed rate, so it takes a larger share of a
//! slower host.

mod holders;
mod office;
mod sale;

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;

use serde::Serialize;

use self::holders::Holders;
use self::office::{Office, Searches};
use self::sale::{Round, Sale};
use super::harness::{CORE_NODES, Error, Setup, print};
use super::load::watchers::Watchers;
use crate::one_thread::on_one_thread;
use crate::statistics::percentiles;

/// Of one event.
const PAIRS_PER_EVENT: usize = 15;
const WATCHERS: usize = 5;

/// The other work during the sale.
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

/// Buyers reserve and pay without a pause, in a cluster that is started for it. Rounds with and without the other work
/// take turns.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// What happens beside the sale.
    #[arg(value_enum)]
    work: Work,
    /// Number of pairs of rounds, each round with 2,000 purchases.
    #[arg(long, default_value_t = 30, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=150))]
    pairs: u16,
    /// Number of earlier orders among which the clerk searches, each of another person.
    #[arg(long, default_value_t = 200_000, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1_000..=1_000_000))]
    orders: u32,
    /// Print JSON.
    #[arg(long)]
    json: bool,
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
    pub search: Option<Searches>,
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
        let [low, median, high] = percentiles(values.collect(), [25, 50, 75]);
        Self { low, median, high }
    }
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let json = options.json;
    let measured = Setup::new(dir, CORE_NODES, 8).run(async |cluster| {
        let nodes = cluster.http_addresses();
        on_one_thread(move || async move { measure(&nodes, options).await }).await
    });
    print(json, &measured.await?);
    Ok(())
}

async fn measure(nodes: &[SocketAddr], options: Options) -> Result<Measured, Error> {
    let (work, pair_count) = (options.work, usize::from(options.pairs));
    let mut office = match work {
        Work::Search => Some(Office::prepare(nodes, options.orders as usize).await?),
        _ => None,
    };
    let mut figures_ms_max = None;
    // Without the other work, and with it.
    let mut pairs: Vec<[Round; 2]> = Vec::new();
    while pairs.len() < pair_count {
        let mut sale = Sale::open(nodes, None).await?;
        let mut holders = match work {
            Work::AfterSale => Some(Holders::prepare(nodes).await?),
            _ => None,
        };
        for number in 0..PAIRS_PER_EVENT.min(pair_count - pairs.len()) {
            let mut pair = [Round::default(); 2];
            for kind in [number % 2, 1 - number % 2] {
                pair[kind] = match (kind, work, &mut office, &mut holders) {
                    (1, Work::Live, ..) => {
                        let (event, organizer) = (&sale.event.id, &sale.event.organizer_header);
                        let mut watchers = Watchers::start(nodes, WATCHERS, event, organizer);
                        let round = sale.round().await?;
                        figures_ms_max = figures_ms_max.max(watchers.finish()?.map(|ages| ages.most));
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
    let ratio = |of: fn(&Round) -> f64| Ratio::of(pairs.iter().map(|[without, with]| of(with) / of(without)));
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

impl fmt::Display for Measured {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{:.0} purchases/s without the other work. With it, median and quartiles of the pairs:",
            self.purchases_per_s
        )?;
        let ratios = [
            ("purchases/s", self.purchases),
            ("time to reserve", self.reserve_time),
            ("time to pay", self.pay_time),
        ];
        for (name, Ratio { low, median, high }) in ratios {
            write!(f, "\n{name:<16} x {median:.3} ({low:.3} to {high:.3})")?;
        }
        if let Some(age) = self.figures_ms_max {
            write!(f, "\nthe figures of the live pages were at most {age} ms old")?;
        }
        if let Some(it) = &self.search {
            write!(
                f,
                "\n{} searches in {} orders: median {:.0} ms, p90 {:.0} ms, p99 {:.0} ms; the first caller's pages took {:.0} ms",
                it.searches, it.orders, it.median_ms, it.p90_ms, it.p99_ms, it.caller_ms
            )?;
        }
        Ok(())
    }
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
