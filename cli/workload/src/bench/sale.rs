//! `usher bench sale`: the requests of signed-in people, from joining to paying.
//!
//! People sign in with an emailed code, which is not measured, and join without a challenge.

use std::path::Path;
use std::time::Duration;

use super::harness::{Error, Program, Setup, print};
use super::load::whole_sale::{SalePlan, WholeSale};
use super::load::{Row, Servers};
use crate::local_cluster::RequestLimits;
use crate::one_thread::on_one_thread;

const LOBBY_MIN: Duration = Duration::from_secs(2);
/// Two cores are a little faster than this.
const LOBBY_PER_PERSON: Duration = Duration::from_micros(100);

/// All people join a waiting room and read their position. The first 35,000 then reserve two of 70,000 seats each, and
/// pay. The sign-ins are not measured, and take most of the time.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of signed-in people. Their tokens expire after 15 minutes, which limits it on a slow machine.
    #[arg(long, default_value_t = 200_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    people: u32,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 256, value_parser = clap::value_parser!(u16).range(1..))]
    clients: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    #[command(flatten)]
    program: Program,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    label: String,
    /// Print one JSON object per step instead of a table.
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, options.nodes, 1).program(&options.program);
    let setup = setup.limits(RequestLimits::SIGNING_IN);
    let measured = setup.run(async |cluster| {
        let plan = SalePlan {
            servers: Servers::of(cluster, &options.label),
            people: options.people,
            clients: options.clients.into(),
            lobby: LOBBY_MIN + LOBBY_PER_PERSON * options.people,
        };
        let json = options.json;
        on_one_thread(move || print_steps(plan, json)).await
    });
    measured.await
}

async fn print_steps(plan: SalePlan, json: bool) -> Result<(), Error> {
    Row::print_head(json);
    let mut sale = WholeSale::prepare(plan).await?;
    print(json, &sale.join().await?);
    sale.await_admission().await?;
    print(json, &sale.poll().await?);
    print(json, &sale.reserve().await?);
    print(json, &sale.pay().await?);
    Ok(())
}
