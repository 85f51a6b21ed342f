//! `usher bench years`: the growth of a node while events are sold and archived.

use std::path::Path;

use clap::value_parser;
use workload::years::stage::{self, Stage};
use workload::years::{self, Measured, Size};

use super::{Error, start};
use crate::print_line;

const MIB: f64 = 1_048_576.0;

/// One node with eight shards is started on this machine.
#[derive(Clone, Debug, clap::Args)]
pub struct Years {
    /// Number of events. The node is measured after a tenth of them, and after all.
    #[arg(long, default_value_t = 5_000, default_value_if("stadiums", "true", "1000"), value_parser = value_parser!(u32).range(10..))]
    pub events: u32,
    /// Number of events that stay in memory. Older ones are archived.
    #[arg(
        long,
        default_value_t = 200,
        default_value_if("stadiums", "true", "100")
    )]
    pub live_events: u32,
    /// Numbered seats of each event.
    #[arg(long, default_value_t = 2_000, default_value_if("stadiums", "true", "70000"), value_parser = value_parser!(u32).range(2..=100_000))]
    pub seats: u32,
    /// Paid orders of each event, with two seats each.
    #[arg(long, default_value_t = 1_000, default_value_if("stadiums", "true", "10"), value_parser = value_parser!(u32).range(1..))]
    pub orders_per_event: u32,
    /// Other defaults: 1,000 events of 70,000 seats with 10 orders each, of which 100 stay in memory.
    #[arg(long)]
    pub stadiums: bool,
    /// Number of sign-ins, and of reservations, whose cost is measured.
    #[arg(long, default_value_t = 1_000, value_parser = value_parser!(u32).range(1..=10_000))]
    pub requests: u32,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Runs a part of the sale, as a child process of the benchmark.
    #[arg(long, hide = true, value_name = "JSON", value_parser = parse_stage)]
    pub stage: Option<Stage>,
}

fn parse_stage(text: &str) -> Result<Stage, serde_json::Error> {
    serde_json::from_str(text)
}

pub(super) async fn measure(args: Years, dir: &Path) -> Result<(), Error> {
    if let Some(stage) = args.stage {
        let outcome = stage::run(stage).await?;
        print_line(&serde_json::to_string(&outcome).expect("plain data under plain keys"));
        return Ok(());
    }
    let size = Size {
        events: args.events,
        live_events: args.live_events,
        seats: args.seats,
        orders_per_event: args.orders_per_event,
        requests: args.requests,
    };
    let program = std::env::current_exe().map_err(years::Error::from)?;
    let mut cluster = start(dir, 1, 8).await?;
    let measured = years::measure(&mut cluster, &program, size).await;
    cluster.stop().await;
    let [first, last] = measured?;
    match args.json {
        true => print_line(&serde_json::json!({ "first": first, "last": last }).to_string()),
        false => print_table(&first, &last),
    }
    Ok(())
}

fn print_table(first: &Measured, last: &Measured) {
    let row = |name: &str, decimals: usize, value: &dyn Fn(&Measured) -> f64| {
        let (first, last) = (value(first), value(last));
        let ratio = match first > 0.0 {
            true => format!("{:.2}", last / first),
            false => "-".to_owned(),
        };
        print_line(&format!(
            "{name:<36}{first:>12.decimals$}{last:>12.decimals$}{ratio:>8}"
        ));
    };
    print_line(&format!(
        "{:<36}{:>12}{:>12}{:>8}",
        "", "a tenth", "all", "ratio"
    ));
    row("events", 0, &|it| it.events.into());
    row("archived events", 0, &|it| it.archived_events as f64);
    row("paid orders", 0, &|it| it.orders as f64);
    row("time to sell and archive (s)", 0, &|it| it.seconds);
    row("memory while running (MiB)", 0, &|it| it.running_mib as f64);
    row("memory at most (MiB)", 0, &|it| it.running_peak_mib as f64);
    row("memory after a restart (MiB)", 0, &|it| {
        it.restarted_mib as f64
    });
    row("snapshots (MiB)", 2, &|it| it.snapshot_bytes as f64 / MIB);
    row("start until ready (ms)", 0, &|it| it.start_ms);
    row("CPU time of a sign-in (µs)", 0, &|it| it.sign_in_us);
    row("CPU time of a reservation (µs)", 0, &|it| {
        it.reservation_us
    });
    for folder in last.disk_bytes.keys() {
        let size = |it: &Measured| it.disk_bytes.get(folder).copied().unwrap_or(0) as f64 / MIB;
        row(&format!("disk: {folder}/ (MiB)"), 1, &size);
    }
    print_line(&format!(
        "{} archived orders were compared, and read the same as before",
        last.compared_orders
    ));
}
