//! `usher bench sale` and `usher bench counts`: the requests of signed-in people, from joining to paying.

use std::path::Path;
use std::time::Duration;

use workload::counts;
use workload::load::row::TABLE_HEAD;
use workload::load::whole_sale::{SalePlan, WholeSale};
use workload::load::{self, on_one_thread};
use workload::local_cluster::RequestLimits;

use super::{Error, Program, print_row, start_program};
use crate::print_line;

const LOBBY_MIN: Duration = Duration::from_secs(2);
/// Two cores are a little faster than this.
const LOBBY_PER_PERSON: Duration = Duration::from_micros(100);

/// All people join a waiting room and read their position. The first 35,000 then reserve two of 70,000 seats each, and pay. The
/// sign-ins are not measured, and take most of the time.
#[derive(Clone, Debug, clap::Args)]
pub struct Sale {
    /// Number of signed-in people. Their tokens expire after 15 minutes, which limits it on a slow machine.
    #[arg(long, default_value_t = 200_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    pub people: u32,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 256, value_parser = clap::value_parser!(u16).range(1..))]
    pub clients: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    #[command(flatten)]
    pub program: Program,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    pub label: String,
    /// Print one JSON object per step instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// One node runs under callgrind, and gets one request at a time. Needs valgrind.
#[derive(Clone, Debug, clap::Args)]
pub struct Counts {
    #[command(flatten)]
    pub program: Program,
    /// Print JSON instead of a table.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Sale, dir: &Path) -> Result<(), Error> {
    let limits = RequestLimits::SIGNING_IN;
    let cluster = start_program(dir, args.nodes, 1, limits, &args.program).await?;
    let plan = SalePlan {
        label: args.label,
        targets: cluster.http_addresses(),
        pids: cluster.node_pids(),
        people: args.people,
        clients: args.clients.into(),
        lobby: LOBBY_MIN + LOBBY_PER_PERSON * args.people,
    };
    let done = on_one_thread(move || print_steps(plan, args.json)).await;
    cluster.stop().await;
    Ok(done?)
}

async fn print_steps(plan: SalePlan, json: bool) -> Result<(), load::Error> {
    if !json {
        print_line(TABLE_HEAD);
    }
    let mut sale = WholeSale::prepare(plan).await?;
    print_row(&sale.join().await?, json);
    sale.await_admission().await?;
    print_row(&sale.poll().await?, json);
    print_row(&sale.reserve().await?, json);
    print_row(&sale.pay().await?, json);
    Ok(())
}

pub(super) async fn count(args: Counts, dir: &Path) -> Result<(), Error> {
    let report = counts::run(dir, args.program.program).await?;
    if args.json {
        print_line(&serde_json::to_string(&report).expect("plain data under plain keys"));
        return Ok(());
    }
    print_line("| request | instructions | allocations |\n|---|--:|--:|");
    for (name, counts) in [
        ("join", report.join),
        ("poll", report.poll),
        ("reservation", report.reservation),
    ] {
        print_line(&format!(
            "| {name} | {} | {} |",
            counts.instructions, counts.allocations
        ));
    }
    Ok(())
}
