//! `usher bench beside`: what the work of a house costs a sale.

use std::path::Path;

use workload::beside::{self, Measured, Plan, Ratio, Work};

use super::{Error, start};
use crate::print_line;

/// Buyers reserve and pay without a pause, in a cluster that is started for it. Rounds with and without the other work take turns.
#[derive(Clone, Debug, clap::Args)]
pub struct Beside {
    /// What happens beside the sale.
    #[arg(value_enum)]
    pub work: Work,
    /// Number of pairs of rounds, each round with 2,000 purchases.
    #[arg(long, default_value_t = 30, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=150))]
    pub pairs: u16,
    /// Number of earlier orders among which the clerk searches, each of another person.
    #[arg(long, default_value_t = 200_000, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1_000..=1_000_000))]
    pub orders: u32,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Beside, dir: &Path) -> Result<(), Error> {
    let plan = Plan {
        work: args.work,
        pairs: args.pairs.into(),
        orders: args.orders as usize,
    };
    let cluster = start(dir, 3, 8).await?;
    let measured = beside::run(&cluster, plan).await;
    cluster.stop().await;
    let measured = measured?;
    match args.json {
        true => print_line(&serde_json::to_string(&measured).expect("plain data under plain keys")),
        false => print(&measured),
    }
    Ok(())
}

fn print(measured: &Measured) {
    print_line(&format!(
        "{:.0} purchases/s without the other work. With it, median and quartiles of the pairs:",
        measured.purchases_per_s
    ));
    let ratios = [
        ("purchases/s", measured.purchases),
        ("time to reserve", measured.reserve_time),
        ("time to pay", measured.pay_time),
    ];
    for (name, Ratio { low, median, high }) in ratios {
        print_line(&format!("{name:<16} x {median:.3} ({low:.3} to {high:.3})"));
    }
    if let Some(age) = measured.figures_ms_max {
        print_line(&format!(
            "the figures of the live pages were at most {age} ms old"
        ));
    }
    if let Some(found) = &measured.search {
        print_line(&format!(
            "{} searches in {} orders: median {:.0} ms, p90 {:.0} ms, p99 {:.0} ms; the first caller's pages took {:.0} ms",
            found.searches,
            found.orders,
            found.median_ms,
            found.p90_ms,
            found.p99_ms,
            found.caller_ms
        ));
    }
}
