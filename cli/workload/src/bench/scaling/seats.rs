//! Measures the cost of an event by its number of seats, and the cost of held seats.

use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::CreateRequest;
use http_client::Connection;

use super::measurements::{EventCost, HeldSeats};
use super::{Measurements, Plan, SETTLE_TIME};
use crate::bench::harness::usage::{self, ResourceUsage};
use crate::bench::harness::{CORE_NODES, Error, Grid, Setup, Wait, get, process, section_map, settled, time_restart};
use crate::bench::pauses::hold_seats::hold_all_seats;
use crate::client::requests::TicketLimits;
use crate::client::{open_event, requests};
use crate::local_cluster::Cluster;
use crate::statistics::fractional_millis;

/// An event uses one shard for every 100,000 seats, so only the largest ones use all of these.
const SHARDS: u16 = 64;
const SEATS_PER_ROW: u32 = 100;
const SEATS_PER_SECTION_MAX: u32 = 50_000;
const INSTALL_TIMEOUT: Duration = Duration::from_secs(60);
const RESTART_TIMEOUT: Duration = Duration::from_secs(120);

pub(super) async fn measure(plan: &Plan<'_>, results: &mut Measurements) -> Result<(), Error> {
    for &seats in &plan.options.seats {
        let setup = Setup::next(plan.dir, CORE_NODES, SHARDS)?;
        let event = setup.run(async |it| measure_event(it, seats).await).await?;
        plan.progress.print(&format!(
            "event with {seats} seats: created in {:.2} s, {:.1} bytes of memory per seat and node",
            event.created_s, event.rss_bytes_per_seat
        ));
        results.events.push(event);
    }
    if let seats @ 1.. = plan.options.held {
        let setup = Setup::next(plan.dir, CORE_NODES, 8)?;
        let held = setup.run(async |it| measure_held(it, seats).await).await?;
        plan.progress.print(&format!(
            "{} held seats: {:.0} bytes of memory and {:.0} bytes of log per seat and node",
            held.seats, held.rss_bytes_per_seat, held.log_bytes_per_seat
        ));
        results.held = Some(held);
    }
    Ok(())
}

async fn measure_held(cluster: &mut Cluster, seats: u32) -> Result<HeldSeats, Error> {
    tokio::time::sleep(SETTLE_TIME).await;
    let nodes = cluster.http_addresses();
    let hold = settled(SETTLE_TIME, hold_all_seats(&nodes, seats));
    let (seats, used) = usage::during(cluster, hold).await?;
    let per_seat = |what: f64| what / used.nodes / f64::from(seats.max(1));
    Ok(HeldSeats {
        seats,
        rss_bytes_per_seat: per_seat(used.rss_bytes),
        log_bytes_per_seat: per_seat(used.log_bytes),
        restart_s: time_restart(cluster, RESTART_TIMEOUT).await?.as_secs_f64(),
    })
}

async fn measure_event(cluster: &mut Cluster, seats: u32) -> Result<EventCost, Error> {
    tokio::time::sleep(SETTLE_TIME).await;
    let before = ResourceUsage::read(cluster).await?;
    let start = Instant::now();
    let event = open_event::submit(&cluster.http_addresses(), &event_with(seats)).await?;
    let created_s = start.elapsed().as_secs_f64();
    let page = calls::event_show(&event.id);
    let section = section_map(&event.id, "S0");
    // The first request is repeated until this node has installed the event.
    let (page_ms, page_bytes) = first_get(cluster, page.target()).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let used = ResourceUsage::read(cluster).await?.since(&before);
    let (section_ms, section_bytes) = first_get(cluster, &section).await?;
    let per_seat = |what: f64| what / used.nodes / f64::from(seats);
    Ok(EventCost {
        seats,
        created_s,
        rss_bytes_per_seat: per_seat(used.rss_bytes),
        log_bytes_per_seat: per_seat(used.log_bytes),
        page_ms,
        page_bytes,
        section_ms,
        section_bytes,
        restart_s: time_restart(cluster, RESTART_TIMEOUT).await?.as_secs_f64(),
        disk_mib: process::bytes_below(&cluster.nodes[0].dir)? as f64 / f64::from(1 << 20),
    })
}

/// An event with about this number of seats.
fn event_with(seats: u32) -> CreateRequest {
    let sections = seats.div_ceil(SEATS_PER_SECTION_MAX);
    let rows = (seats / sections / SEATS_PER_ROW).max(1);
    let sections = Grid::new(rows, SEATS_PER_ROW, 1_000).sections(sections);
    requests::event_on_fewest_shards(
        "Scaling",
        "Bench",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 65_535,
        },
        sections,
    )
}

/// Latency in milliseconds and size in bytes of the first successful answer.
async fn first_get(cluster: &Cluster, path: &str) -> Result<(f64, usize), Error> {
    let mut connection = Connection::new(cluster.nodes[0].http);
    let wait = Wait::new(INSTALL_TIMEOUT, Duration::from_millis(50));
    loop {
        let start = Instant::now();
        let reply = get(&mut connection, path).await?;
        if reply.status == 200 {
            return Ok((fractional_millis(start.elapsed()), reply.body.len()));
        }
        wait.pause(path).await?;
    }
}
