//! `usher bench counts`: instructions and allocations of a join, a poll and a reservation.
//!
//! One node runs under callgrind, and signed-in people send one request at a time, so every change has a log entry of its own. The
//! work of the idle node for the same time is subtracted. Unlike times, these figures hardly depend on the machine's load.

mod callgrind;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use serde::Serialize;

use self::callgrind::Callgrind;
use crate::load::whole_sale::{SalePlan, WholeSale};
use crate::load::{self, Row};
use crate::local_cluster::{self, Cluster, Plan, RequestLimits};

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

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Load(#[from] load::Error),
    #[error("this benchmark needs valgrind: {0}")]
    NoValgrind(std::io::Error),
    #[error("callgrind: {0}")]
    Callgrind(String),
}

/// Measures `program`, or this program without one. Keeps all files in `dir`.
pub fn run(dir: &Path, program: Option<PathBuf>) -> BoxFuture<'_, Result<Report, Error>> {
    Box::pin(async move {
        callgrind::check_installed()?;
        let plan = Plan {
            limits: RequestLimits::SIGNING_IN,
            ..Plan::new(1, 1, dir)
        };
        let started = Cluster::start_adapted(&plan, |node| {
            node.program.clone_from(&program);
            node.wrapper = callgrind::command(dir);
        });
        let cluster = started.await?;
        let report = measure(&cluster, dir).await;
        cluster.stop().await;
        report
    })
}

async fn measure(cluster: &Cluster, dir: &Path) -> Result<Report, Error> {
    let pids = cluster.node_pids();
    let mut sale = WholeSale::prepare(SalePlan {
        label: String::new(),
        targets: cluster.http_addresses(),
        pids: pids.clone(),
        people: PEOPLE,
        clients: 1,
        lobby: LOBBY,
    })
    .await?;
    let mut node = Callgrind::attach(pids[0], dir)?;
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
    step: impl Future<Output = Result<Row, load::Error>>,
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
        return Err(Error::Callgrind(reason.to_owned()));
    }
    let idle_share = busy_time.div_duration_f64(started.elapsed());
    let each = |busy: f64, idle: f64| ((busy - idle * idle_share) / f64::from(PEOPLE)).round();
    Ok(Counts {
        instructions: each(busy.instructions, idle.instructions),
        allocations: each(busy.allocations, idle.allocations),
    })
}
