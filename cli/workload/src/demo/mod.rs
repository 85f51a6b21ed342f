//! `usher demo`: sells out a stadium on a real cluster, and verifies afterwards that every promise held.
//!
//! It can also sell a [tour] or a [festival]. Simulated [buyers](buyer) send requests over HTTP and keep a
//! [record](client_record) of what they were promised. Meanwhile nodes may be [killed](node_kills), the cluster
//! [scaled](scale), its program [upgraded](upgrade), its [roles] changed, or a shard [halted](planted_panic) or
//! [lost](lost_shard), or a payment provider [stopped](outage). In the end the record is [compared](verify) with every
//! replica and with the payment provider's ledger. Only the public and the admin API are used, so the result does not
//! depend on the cluster's internals.

mod buyer;
mod client_record;
mod festival;
mod last_seats;
mod leaders;
mod lost_shard;
mod maintenance;
mod node_kills;
mod outage;
mod payment;
mod planted_panic;
mod rate_limiter;
pub mod report;
mod roles;
mod sale;
mod scale;
mod seat_choice;
pub mod stadium;
mod steps;
mod tour;
mod tour_audit;
mod upgrade;
mod verify;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use api_types::client::calls;
use festival::Festival;
use futures::future::BoxFuture;
use last_seats::{LastSeats, Look};
use maintenance::MaintenanceLog;
use node_kills::NodeKill;
use ops::verify::online::{VerificationReport, fetch};
use planted_panic::Plant;
use rate_limiter::{Disturbances, RateLimiter};
use report::{Processes, Report, SaleSummary};
use sale::Sale;
use server::config::Role;
use stadium::Stadium;
use tour::Tour;
use tour_audit::TourReport;

use crate::client::ClusterClient;
use crate::client::open_event::{self, OpenedEvent};
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::local_cluster::{self, Cluster, Plan, Roles};
use crate::progress::{Progress, SaleStatus};
use crate::random::Rng;
use crate::sandbox::Faults;

#[derive(Clone, Debug)]
pub struct Options {
    /// Number of core nodes.
    pub nodes: u64,
    /// They are added before the sale, or during it after an upgrade. With kills, they also change during the sale.
    pub roles: Roles,
    pub shards: u16,
    /// Capacity of the stadium, of all nights of a tour together, or of each day of a festival.
    pub seats: u32,
    pub show: Show,
    /// Number of concurrent buyers.
    pub buyers: usize,
    /// Number of leaders to kill before all nodes are killed at once. 0 for a sale without kills.
    pub kills: u64,
    /// What the payment provider simulates during the sale.
    pub provider_faults: Faults,
    /// Number of nodes to scale to before the first node is removed.
    pub scale_to: Option<u64>,
    /// The program of the previous release, from which the cluster is upgraded during the sale.
    pub upgrade_from: Option<PathBuf>,
    /// Whether one shard halts at a planted panic during the sale, and is restored.
    pub plants_panic: bool,
    /// Whether the voters of a shard are destroyed during the sale, and the shard is repaired.
    pub loses_shard: bool,
    /// Whether there are two payment providers, of which the first is down for a minute.
    pub provider_outage: bool,
    pub hold_seconds: u64,
    /// The sale ends after this time even if the event is not sold out.
    pub seconds_max: u64,
    /// Directory for configuration, data and logs of all processes.
    pub dir: PathBuf,
    /// The file for the report. It lists the cluster's processes as soon as they are ready.
    pub json: Option<PathBuf>,
}

/// What a demo sells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Show {
    Stadium,
    Tour,
    Festival,
}

impl Options {
    fn seats_per_night(&self) -> u32 {
        self.seats / if self.show == Show::Tour { tour::NIGHTS } else { 1 }
    }
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    OpenEvent(#[from] open_event::Error),
    #[error("the sale cannot be verified: {0}")]
    Verify(#[from] fetch::Error),
    #[error("{path}: {source}")]
    File { path: PathBuf, source: std::io::Error },
    /// The options contradict each other.
    #[error("{0}")]
    Invalid(String),
    #[error("the planted panic: {0}")]
    Halt(String),
    #[error("the repair of the lost shard: {0}")]
    Repair(String),
    #[error("the journal cannot be read: {0}")]
    Journal(#[from] ops::admin_client::AdminError),
    #[error("the second payment provider has charged no order while the first one was down")]
    NoTakeover,
    #[error("interrupted")]
    Interrupted,
}

/// What happens to one shard.
enum Fault {
    Panic(Plant),
    Loss(lost_shard::Loss),
}

/// Estimated duration of the sale up to the end of a [`Fault`].
const ESTIMATED_SECONDS_OF_FAULT: u64 = 45;
/// A sale ends if no seat was sold for this time and the duration of a hold.
const STALL_TIMEOUT: Duration = Duration::from_secs(20);
/// How long buyers may take to complete their last order.
const BUYERS_TIMEOUT: Duration = Duration::from_secs(90);
const CONNECTIONS_PER_NODE: usize = 64;
/// During an upgrade, the payment provider takes at least this long.
const PAYMENT_DELAY_MS: u64 = 500;
const DISPLAY_INTERVAL: Duration = Duration::from_millis(250);

/// Runs a demo. The returned cluster is still running.
pub fn run<'a>(options: &'a Options, progress: &'a Progress) -> BoxFuture<'a, Result<(Report, Cluster), Error>> {
    Box::pin(async move {
        let plan = Plan {
            has_second_provider: options.provider_outage,
            ..Plan::new(options.nodes, options.shards, options.dir.clone())
        };
        let providers = if plan.has_second_provider {
            "two payment providers"
        } else {
            "a payment provider"
        };
        progress.print(&format!(
            "starting {} nodes and {providers} in {}",
            plan.nodes,
            plan.dir.display()
        ));
        let mut cluster = match &options.upgrade_from {
            Some(release) => Cluster::start_release(&plan, release).await?,
            None => Cluster::start(&plan).await?,
        };
        if options.roles.count() > 0 && options.upgrade_from.is_none() {
            cluster.add_roles(options.roles).await?;
            progress.print(&roles::describe(options.roles));
        }
        // Adding shard nodes has spread the leaders already.
        if options.nodes > 1 && cluster.with_role(Role::Shard).count() == 0 {
            cluster.rebalance().await?;
        }
        let mut faults = options.provider_faults;
        if options.upgrade_from.is_some() {
            // Payments are under way whenever a node is restarted.
            faults.delay_ms = faults.delay_ms.max(PAYMENT_DELAY_MS);
        }
        cluster.provider.set_faults(faults).await?;
        if let Some(path) = &options.json {
            write_json(path, &Processes::of(&cluster))?;
        }
        let loss = if options.loses_shard {
            Some(lost_shard::prepare(&cluster).await?)
        } else {
            None
        };
        let (tour, festival, event) = create_events(&cluster, options, progress).await?;
        let fault = if options.plants_panic {
            Some(Fault::Panic(planted_panic::plant(&mut cluster, &event.id).await?))
        } else {
            loss.map(Fault::Loss)
        };
        let disturbed = options.kills > 0
            || fault.is_some()
            || options.provider_outage
            || options.scale_to.is_some()
            || options.upgrade_from.is_some();
        let rate_limiter = if disturbed {
            RateLimiter::enabled()
        } else {
            RateLimiter::disabled()
        };
        let client = ClusterClient::new(&cluster.http_addresses(), CONNECTIONS_PER_NODE);
        let sale = Arc::new(Sale::new(
            client,
            event.id,
            tour,
            festival,
            rate_limiter,
            event.ticket_keys,
            options,
        ));
        let monitor = Arc::new(NodeMonitor::new(&cluster));

        let start = Instant::now();
        let (kills, maintenance, last_seats) = sell(&sale, &monitor, &mut cluster, fault, options, progress).await?;
        let duration = start.elapsed();
        let seats = u64::from(options.seats_per_night());
        let (mut findings, counts) = verify::verify_sale(&sale, &cluster, seats, progress).await?;
        let tour = audit_tour(&sale, options, &mut findings).await?;
        let accounts = outage::audit(&cluster, &mut findings).await?;
        let record = sale.record();
        let festival = sale.festival.as_ref();
        let festival = festival.map(|it| it.audit(&record.claims(), counts, &mut findings));
        let end = record.grants.last().copied().unwrap_or(start);
        let summary = SaleSummary {
            kills: node_kills::measure_pauses(&kills, &record.grants, start, end),
            maintenance: maintenance.map(|log| log.report(&record)),
            duration,
            buyers: options.buyers,
            last_seats,
            tour,
            festival,
            accounts,
        };
        let processes = Processes::of(&cluster);
        let report = Report::new(counts, &findings, &record, summary, processes);
        drop(record);
        if let Some(path) = &options.json {
            write_json(path, &report)?;
        }
        Ok((report, cluster))
    })
}

/// Creates the event, or the tour with its first night.
async fn create_events(
    cluster: &Cluster,
    options: &Options,
    progress: &Progress,
) -> Result<(Option<Tour>, Option<Festival>, OpenedEvent), Error> {
    let (addresses, seats) = (cluster.http_addresses(), options.seats_per_night());
    if options.show == Show::Festival {
        let request = festival::event(options);
        let event = open_event::submit(&addresses, &request).await?;
        progress.print(&format!(
            "festival {} with {seats} places on each of {} days; its waiting room accepts joins",
            event.id,
            festival::DAYS.len()
        ));
        return Ok((None, Some(Festival::new(&request)), event));
    }
    if options.show == Show::Tour {
        let (tour, first) = Tour::create(&addresses, options).await?;
        progress.print(&format!(
            "tour {} with {} nights of {seats} seats; ballot {} accepts registrations",
            first.id,
            tour::NIGHTS,
            tour.phases[tour::BALLOT]
        ));
        return Ok((Some(tour), None, first));
    }
    let event = open_event::submit(&addresses, &stadium::demo_event(options)).await?;
    progress.print(&format!(
        "event {} with {seats} seats; its waiting room accepts joins",
        event.id
    ));
    for line in leaders::describe(cluster, &Stadium::with_seats(seats)).await? {
        progress.print(&line);
    }
    Ok((None, None, event))
}

async fn audit_tour(
    sale: &Sale,
    options: &Options,
    findings: &mut VerificationReport,
) -> Result<Option<TourReport>, Error> {
    let Some(tour) = &sale.tour else {
        return Ok(None);
    };
    let call = calls::phases_list(&tour.nights[0]);
    let figures = open_event::send(&sale.client, &call, &tour.organizer, 200, "the phases").await?;
    let (record, stadium) = (sale.record(), Stadium::with_seats(options.seats_per_night()));
    let report = tour_audit::audit(record.entries(), &tour.nights, &stadium, &figures, findings);
    Ok(Some(report))
}

/// Runs the sale with all its buyers, and kills nodes or does maintenance meanwhile.
async fn sell(
    sale: &Arc<Sale>,
    monitor: &Arc<NodeMonitor>,
    cluster: &mut Cluster,
    fault: Option<Fault>,
    options: &Options,
    progress: &Progress,
) -> Result<(Vec<NodeKill>, Option<MaintenanceLog>, LastSeats), Error> {
    let (has_roles, changes) = (options.roles.count() > 0, roles::changes(options.roles));
    let disturbances = Arc::new(match (options.scale_to, &options.upgrade_from) {
        (Some(target), _) => {
            let additional = target.saturating_sub(options.nodes);
            Disturbances::maintenance(scale::estimated_seconds(additional))
        }
        (None, Some(_)) => {
            let adding = u64::from(has_roles) * roles::ESTIMATED_SECONDS_TO_ADD;
            Disturbances::maintenance(upgrade::estimated_seconds(options.nodes) + adding)
        }
        (None, None) if fault.is_some() => Disturbances::maintenance(ESTIMATED_SECONDS_OF_FAULT),
        (None, None) if options.provider_outage => Disturbances::maintenance(outage::ESTIMATED_SECONDS),
        // A change takes about as long as a kill.
        (None, None) => Disturbances::kills(options.kills + changes.len() as u64),
    });
    let mut background = Tasks::default();
    let (polled, refreshed) = (sale.clone(), monitor.clone());
    background.spawn(async move {
        while !polled.is_over() {
            refreshed.refresh().await;
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    });
    let polled = sale.clone();
    background.spawn(async move { polled.poll_pages().await });
    let (limited, rate) = (sale.clone(), disturbances.clone());
    background.spawn(async move {
        let per_second = || rate.reserves_per_second(limited.counts().available);
        limited.rate_limiter.refill(per_second).await;
    });
    let mut buyers = Tasks::default();
    let seed = Rng::from_entropy().next_u64();
    for number in 0..options.buyers {
        buyers.spawn(buyer::run(sale.clone(), number, seed));
    }
    let disturb = async {
        let (mut kills, mut maintenance) = (Vec::new(), None);
        if let Some(target) = options.scale_to {
            let log = scale::scale(cluster, sale, monitor, target, progress).await?;
            maintenance = Some(log);
        } else if let Some(release) = &options.upgrade_from {
            let mut log = upgrade::upgrade(cluster, sale, monitor, release, progress).await?;
            if has_roles {
                let step = roles::add(options.roles, cluster, sale, monitor).await?;
                log.add(progress, step);
            }
            maintenance = Some(log);
        } else if let Some(Fault::Loss(loss)) = &fault {
            let log = lost_shard::destroy_and_repair(cluster, sale, monitor, loss, progress).await?;
            maintenance = Some(log);
        } else if let Some(Fault::Panic(plant)) = &fault {
            let log = planted_panic::halt_and_restore(cluster, sale, plant, progress).await?;
            maintenance = Some(log);
        } else if options.provider_outage {
            maintenance = Some(outage::stop_first_provider(cluster, sale, progress).await?);
        } else if options.kills > 0 {
            sale.wait_until(|pages| pages.counts.sold > 0).await;
            for change in changes {
                progress.print(&roles::apply(change, cluster, sale, monitor).await?);
                disturbances.kill_done();
            }
            let planned = options.kills;
            kills = node_kills::kill_nodes(planned, cluster, sale, monitor, &disturbances, progress).await?;
        }
        sale.rate_limiter.disable();
        Ok::<_, Error>((kills, maintenance))
    };
    let watch = async { Ok(watch(sale, monitor, options, progress).await) };
    let organize = async {
        if let Some(tour) = &sale.tour {
            tour.run_phases(sale, progress).await;
        }
        Ok(())
    };
    let ((kills, maintenance), last_seats, ()) = tokio::try_join!(disturb, watch, organize)?;
    progress.print("the sale is over; buyers complete their last orders");
    buyers.finish(BUYERS_TIMEOUT).await;
    background.finish(Duration::from_secs(1)).await;
    Ok((kills, maintenance, last_seats))
}

/// Shows the progress, and ends the sale when the event is sold out, the time is over, or sales have stalled.
async fn watch(sale: &Sale, monitor: &NodeMonitor, options: &Options, progress: &Progress) -> LastSeats {
    let mut observer = last_seats::Observer::default();
    let start = Instant::now();
    let stall_timeout = STALL_TIMEOUT + Duration::from_secs(options.hold_seconds);
    let (mut sold, mut sold_at, mut grants) = (0, Instant::now(), Vec::new());
    loop {
        tokio::time::sleep(DISPLAY_INTERVAL).await;
        let counts = sale.counts();
        let (granted, joined) = {
            let record = sale.record();
            (record.grants.len(), record.joins.len())
        };
        grants.push((Instant::now(), granted));
        grants.retain(|(at, _)| at.elapsed() < Duration::from_secs(1) + DISPLAY_INTERVAL);
        let second_ago = grants.first().map_or(0, |&(_, granted)| granted);
        let waiting_room = sale.pages().waiting_room.clone();
        observer.add(&Look {
            at: Instant::now(),
            counts,
            granted,
            has_queue: waiting_room.as_ref().is_some_and(|room| {
                let winners = room.winners.map_or(u64::MAX, u64::from);
                room.state == "open" && room.admitted < room.joined.min(winners)
            }),
        });
        progress.show(&SaleStatus {
            phase: waiting_room.map(|room| room.state.into_owned()).unwrap_or_default(),
            total: counts.capacity - counts.blocked,
            sold: counts.sold,
            held: counts.held,
            available: counts.available,
            joined: joined as u64,
            reserves_per_s: (granted - second_ago) as u64,
            nodes: monitor.statuses(),
        });
        if counts.sold != sold || counts.capacity == 0 {
            (sold, sold_at) = (counts.sold, Instant::now());
        }
        let sold_out = counts.capacity > 0 && counts.available == 0 && counts.held == 0;
        let too_long = start.elapsed() > Duration::from_secs(options.seconds_max);
        if sold_out || too_long || sold_at.elapsed() > stall_timeout {
            sale.end();
            return observer.found();
        }
    }
}

/// Tasks that are aborted when this is dropped.
#[derive(Default)]
struct Tasks(Vec<tokio::task::JoinHandle<()>>);

impl Tasks {
    fn spawn(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.0.push(tokio::spawn(task));
    }

    /// Waits for all tasks, and aborts those that are not done in time.
    async fn finish(mut self, timeout: Duration) {
        let all = async {
            for task in &mut self.0 {
                // If a buyer's task has panicked, the verification finds its incomplete record.
                let _ = task.await;
            }
        };
        // After a time-out, `drop` aborts the remaining tasks.
        let _ = tokio::time::timeout(timeout, all).await;
    }
}

impl Drop for Tasks {
    fn drop(&mut self) {
        self.0.iter().for_each(|task| task.abort());
    }
}

fn write_json(path: &Path, value: &impl serde::Serialize) -> Result<(), Error> {
    let text = serde_json::to_string_pretty(value).expect("plain data under plain keys");
    std::fs::write(path, text + "\n").map_err(|source| Error::File {
        path: path.to_owned(),
        source,
    })
}
