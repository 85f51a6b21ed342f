//! `usher bench counts`: instructions and allocations of a join, a poll and a reservation.
//!
//! One node runs under callgrind, and signed-in people send one request at a time, so every change has a log entry of its own. The
//! work of the idle node for the same time is subtracted. Unlike times, these figures hardly depend on the machine's load.

mod callgrind;

use std::fmt;
use std::path::Path;
use std::time::{Duration, Instant};

use serde::Serialize;

use self::callgrind::Callgrind;
use super::harness::{Error, Program, Setup, print};
use super::load::whole_sale::{SalePlan, WholeSale};
use super::load::{Row, Servers};
use crate::local_cluster::{Cluster, RequestLimits};

const PEOPLE: u32 = 300;
/// Enough for all joins under callgrind.
const LOBBY: Duration = Duration::from_secs(15);
/// How long the idle node is observed.
const IDLE_TIME: Duration = Duration::from_secs(4);
/// Time after a step in which the read model follows it.
const SETTLING_TIME: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Counts {
    pub instructions: f64,
    pub allocations: f64,
}

/// The counts of one request of each kind.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Report {
    pub join: Counts,
    pub poll: Counts,
    pub reservation: Counts,
}

/// One node runs under callgrind, and gets one request at a time. Needs valgrind.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    #[command(flatten)]
    program: Program,
    /// Print JSON instead of a table.
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    callgrind::check_installed()?;
    let setup = Setup::new(dir, 1, 1)
        .limits(RequestLimits::SIGNING_IN)
        .program(&options.program)
        .wrapper(callgrind::command(dir));
    let report = setup.run(async |cluster| measure(cluster, dir).await);
    print(options.json, &report.await?);
    Ok(())
}

async fn measure(cluster: &Cluster, dir: &Path) -> Result<Report, Error> {
    let mut sale = WholeSale::prepare(SalePlan {
        servers: Servers::of(cluster, ""),
        people: PEOPLE,
        clients: 1,
        lobby: LOBBY,
    })
    .await?;
    let mut node = Callgrind::attach(cluster.node_pids()[0], dir)?;
    let join = count(&mut node, sale.join()).await?;
    sale.await_admission().await?;
    Ok(Report {
        join,
        poll: count(&mut node, sale.poll()).await?,
        reservation: count(&mut node, sale.reserve()).await?,
    })
}

/// The counts of one request of a step in which every person sends one.
async fn count(
    node: &mut Callgrind,
    step: impl Future<Output = Result<Row, Error>>,
) -> Result<Counts, Error> {
    node.take()?;
    let started = Instant::now();
    step.await?;
    tokio::time::sleep(SETTLING_TIME).await;
    let (busy, busy_time) = (node.take()?, started.elapsed());
    let started = Instant::now();
    tokio::time::sleep(IDLE_TIME).await;
    let idle = node.take()?;
    if busy.allocations == 0.0 {
        let reason = "no allocation was found; the program must have its symbols";
        return Err(callgrind::failed(reason));
    }
    let idle_share = busy_time.div_duration_f64(started.elapsed());
    let each = |busy: f64, idle: f64| ((busy - idle * idle_share) / f64::from(PEOPLE)).round();
    Ok(Counts {
        instructions: each(busy.instructions, idle.instructions),
        allocations: each(busy.allocations, idle.allocations),
    })
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "| request | instructions | allocations |\n|---|--:|--:|")?;
        let names = ["join", "poll", "reservation"];
        for (name, it) in names.iter().zip([self.join, self.poll, self.reservation]) {
            write!(f, "\n| {name} | {} | {} |", it.instructions, it.allocations)?;
        }
        Ok(())
    }
}
