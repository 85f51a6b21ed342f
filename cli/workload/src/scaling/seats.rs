//! Measures the cost of an event by its number of seats, and the cost of held seats.

use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::{CreateRequest, SeatQuery};
use http_client::{Connection, Request};

use super::measurements::{EventCost, HeldSeats};
use super::resource_usage::{ResourceUsage, bytes_below};
use super::{Error, Measurements, Plan, restart, start_cluster};
use crate::client::{open_event, requests};
use crate::local_cluster::Cluster;
use crate::pauses::hold_seats::hold_all_seats;
use crate::progress::Progress;

const NODES: u64 = 3;
/// An event uses one shard for every 100,000 seats, so only the largest ones use all of these.
const SHARDS: u16 = 64;
const SEATS_PER_ROW: u32 = 100;
const SEATS_PER_SECTION_MAX: u32 = 50_000;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// Time until the event is installed in every shard and memory usage is stable.
const SETTLE_TIME: Duration = Duration::from_secs(3);

pub(super) async fn measure(
    plan: &Plan,
    measurements: &mut Measurements,
    progress: &Progress,
) -> Result<(), Error> {
    for &seats in &plan.seats {
        let (mut cluster, _) = start_cluster(&plan.dir, NODES, SHARDS).await?;
        tokio::time::sleep(SETTLE_TIME).await;
        let event = measure_event(&mut cluster, seats).await?;
        progress.print(&format!(
            "event with {seats} seats: created in {:.2} s, {:.1} bytes of memory per seat and node",
            event.created_s, event.rss_bytes_per_seat
        ));
        measurements.events.push(event);
        cluster.stop().await;
    }
    if plan.held > 0 {
        let (mut cluster, _) = start_cluster(&plan.dir, NODES, 8).await?;
        tokio::time::sleep(SETTLE_TIME).await;
        let before = ResourceUsage::read(&cluster).await?;
        let seats = hold_all_seats(&cluster.http_addresses(), plan.held).await?;
        tokio::time::sleep(SETTLE_TIME).await;
        let used = ResourceUsage::read(&cluster).await?.since(&before);
        let per_seat = |what: f64| what / used.nodes / f64::from(seats.max(1));
        let held = HeldSeats {
            seats,
            rss_bytes_per_seat: per_seat(used.rss_bytes),
            log_bytes_per_seat: per_seat(used.log_bytes),
            restart_s: restart(&mut cluster, 0).await?,
        };
        progress.print(&format!(
            "{seats} held seats: {:.0} bytes of memory and {:.0} bytes of log per seat and node",
            held.rss_bytes_per_seat, held.log_bytes_per_seat
        ));
        measurements.held = Some(held);
        cluster.stop().await;
    }
    Ok(())
}

async fn measure_event(cluster: &mut Cluster, seats: u32) -> Result<EventCost, Error> {
    let before = ResourceUsage::read(cluster).await?;
    let start = Instant::now();
    let event = open_event::submit(&cluster.http_addresses(), &event_with(seats)).await?;
    let created_s = start.elapsed().as_secs_f64();
    let page = calls::event_show(&event.id);
    let section = calls::seats(&event.id).query(&SeatQuery {
        section: Some("S0".to_owned()),
        consistency: None,
    });
    // The first request is repeated until this node has installed the event.
    let (page_ms, page_bytes) = first_get(cluster, page.target()).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let used = ResourceUsage::read(cluster).await?.since(&before);
    let (section_ms, section_bytes) = first_get(cluster, section.target()).await?;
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
        restart_s: restart(cluster, 0).await?,
        disk_mib: bytes_below(&cluster.nodes[0].dir)? as f64 / f64::from(1 << 20),
    })
}

/// An event with about this number of seats.
fn event_with(seats: u32) -> CreateRequest {
    let sections = seats.div_ceil(SEATS_PER_SECTION_MAX);
    let rows = (seats / sections / SEATS_PER_ROW).max(1);
    let section =
        |number| requests::seated_section(format!("S{number}"), rows, SEATS_PER_ROW, 1_000);
    let sections = (0..sections).map(section).collect();
    requests::event_on_fewest_shards("Scaling", "Bench", 600, (4, 65_535), sections)
}

/// Latency in milliseconds and size in bytes of the first successful answer.
async fn first_get(cluster: &Cluster, path: &str) -> Result<(f64, usize), Error> {
    let mut connection = Connection::new(cluster.nodes[0].http);
    let begin = Instant::now();
    loop {
        let start = Instant::now();
        let reply = connection
            .call(&Request::get(path), REQUEST_TIMEOUT)
            .await?;
        if reply.status == 200 {
            return Ok((start.elapsed().as_secs_f64() * 1e3, reply.body.len()));
        }
        if begin.elapsed() > REQUEST_TIMEOUT {
            return Err(Error::Missing(path.to_owned()));
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
