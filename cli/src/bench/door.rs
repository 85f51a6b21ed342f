//! `usher bench door`: an evening with copied tickets and doors without a connection.

use std::path::Path;

use super::{Error, start};
use crate::print_line;
use workload::doors::{self, Measured, Outcome, Plan};
use workload::progress::Progress;

/// People come over two hours of simulated time, in a cluster that is started for it. Some doors have no connection for half an hour.
#[derive(Clone, Debug, clap::Args)]
pub struct Door {
    /// Number of tickets. One person comes with each.
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(1..=70_000))]
    pub people: u32,
    /// Number of tickets that were copied, with which another person comes.
    #[arg(long, default_value_t = 300, value_name = "COUNT")]
    pub copies: u32,
    /// Number of doors.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u8).range(1..=64))]
    pub doors: u8,
    /// Number of doors that lose their connection.
    #[arg(long, default_value_t = 3, value_name = "COUNT")]
    pub offline: u8,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Also measure what scans cost a sale in the same cluster (about two minutes).
    #[arg(long)]
    pub beside_sale: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Door, dir: &Path) -> Result<(), Error> {
    let plan = Plan {
        people: args.people as usize,
        copies: args.copies.min(args.people) as usize,
        doors: args.doors.into(),
        offline: args.offline.min(args.doors).into(),
        beside_sale: args.beside_sale,
    };
    let cluster = start(dir, args.nodes, 8).await?;
    let measured = doors::run(&cluster, &plan, &Progress::plain_lines()).await;
    cluster.stop().await;
    let measured = measured?;
    if args.json {
        print_line(&serde_json::to_string(&measured).expect("plain data under plain keys"));
    } else {
        print(&measured);
    }
    Ok(())
}

fn print(measured: &Measured) {
    print_line("                  people  admitted  refused  two with one ticket  refused wrongly");
    let row = |name: &str, outcome: &Outcome| {
        print_line(&format!(
            "{name:<16} {:>7} {:>9} {:>8} {:>20} {:>16}",
            outcome.came, outcome.admitted, outcome.refused, outcome.doubles, outcome.wronged
        ));
    };
    row("with connection", &measured.online);
    row("without", &measured.offline);
    row("with a relay", &measured.with_relay);
    print_line(&format!(
        "\n{} entries with a used ticket were reported within {} ms after the connection returned",
        measured.reported, measured.reported_after_ms
    ));
    print_line(&format!(
        "{:.0} scans/s, median {:.1} ms, 99 % within {:.1} ms; a phone loads {:.1} MB in {} ms",
        measured.scans_per_s,
        measured.scan_median_ms,
        measured.scan_p99_ms,
        measured.list_bytes as f64 / 1e6,
        measured.list_ms
    ));
    if let Some(beside) = &measured.beside_sale {
        print_line(&format!(
            "beside a sale: {:.0} purchases/s with scans and {:.0} without; {:.0} scans/s with the sale and {:.0} without",
            beside.purchases_per_s_with_scans,
            beside.purchases_per_s,
            beside.scans_per_s_with_sale,
            beside.scans_per_s
        ));
    }
}
