//! `usher bench counts`: instructions and allocations of a join, a poll and a reservation through the API, and of an
//! arrival and a purchase through the pages.
//!
//! One node runs under callgrind, and people send one request at a time, so every change has a log entry of its own.
//! The work of the idle node for the same time is subtracted. Unlike times, these figures hardly depend on the
//! machine's load.
//!
//! 300 signed-in people send the requests. At a second node, 30 people go through the pages one after the other; their
//! figures include the emails and the read model. That event has a logo, a photograph and a description, and its
//! visitors have a source.

mod callgrind;

use std::fmt;
use std::path::Path;
use std::time::{Duration, Instant};

use charts::halls::Example;
use serde::Serialize;

use self::callgrind::Callgrind;
use super::harness::{Error, Program, Setup, print};
use super::load::Servers;
use super::load::whole_sale::{SalePlan, WholeSale};
use super::on_sale::{self, MailServer, Sale, Sample, Step, Terms};
use crate::local_cluster::{Cluster, RequestLimits};

const PEOPLE: u32 = 300;
/// People who use the pages.
const VISITORS: u32 = 30;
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

/// The counts of one request of each kind, and of one person's way through the pages.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Report {
    pub join: Counts,
    pub poll: Counts,
    pub reservation: Counts,
    pub arrival: Counts,
    pub purchase: Counts,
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
    let node = || {
        let setup = Setup::next(dir, 1, 1)?.program(&options.program);
        Ok::<_, Error>(setup.wrapper(callgrind::command(dir)))
    };
    let setup = node()?.limits(RequestLimits::SIGNING_IN);
    let requests = setup.run(async |cluster| count_requests(cluster, dir).await);
    let [join, poll, reservation] = requests.await?;
    let mail = MailServer::start().await?;
    let setup = on_sale::shop(node()?, &mail, None);
    let pages = setup.run(async |cluster| count_pages(cluster, &mail, dir).await);
    let [arrival, purchase] = pages.await?;
    let report = Report {
        join,
        poll,
        reservation,
        arrival,
        purchase,
    };
    print(options.json, &report);
    Ok(())
}

async fn count_requests(cluster: &Cluster, dir: &Path) -> Result<[Counts; 3], Error> {
    let mut sale = WholeSale::prepare(SalePlan {
        servers: Servers::of(cluster, ""),
        people: PEOPLE,
        clients: 1,
        lobby: LOBBY,
    })
    .await?;
    let mut node = Callgrind::attach(cluster.node_pids()[0], dir)?;
    let join = count(&mut node, PEOPLE, sale.join()).await?;
    sale.await_admission().await?;
    let poll = count(&mut node, PEOPLE, sale.poll()).await?;
    Ok([join, poll, count(&mut node, PEOPLE, sale.reserve()).await?])
}

async fn count_pages(cluster: &Cluster, mail: &MailServer, dir: &Path) -> Result<[Counts; 2], Error> {
    let sale = Sale::create(cluster, mail, Terms::of_sample(Example::Stadium, false)).await?;
    let mut sample = Sample::new(&sale, VISITORS, 1);
    let (arrival, purchase) = (Step::arrival(false), Step::PURCHASE);
    sample.warm_up(&arrival).await?;
    let mut node = Callgrind::attach(cluster.node_pids()[0], dir)?;
    let arrival = count(&mut node, VISITORS, sample.take(&arrival)).await?;
    sample.admit().await?;
    sample.warm_up(&purchase).await?;
    let purchase = count(&mut node, VISITORS, sample.take(&purchase)).await?;
    Ok([arrival, purchase])
}

/// The counts of a step, for each of the people who take it.
async fn count<T>(
    node: &mut Callgrind,
    people: u32,
    step: impl Future<Output = Result<T, Error>>,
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
    let each = |busy: f64, idle: f64| ((busy - idle * idle_share) / f64::from(people)).round();
    Ok(Counts {
        instructions: each(busy.instructions, idle.instructions),
        allocations: each(busy.allocations, idle.allocations),
    })
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "| | instructions | allocations |\n|---|--:|--:|")?;
        for (name, it) in [
            ("join", self.join),
            ("poll", self.poll),
            ("reservation", self.reservation),
            ("arrival", self.arrival),
            ("purchase", self.purchase),
        ] {
            write!(f, "\n| {name} | {} | {} |", it.instructions, it.allocations)?;
        }
        Ok(())
    }
}
