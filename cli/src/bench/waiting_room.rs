//! `usher bench reads` and `usher bench join`: requests of buyers before the sale opens and while they wait.

use std::path::Path;
use std::time::Duration;

use super::{Error, positive, print_row, start, start_with};
use crate::print_line;
use workload::load::row::TABLE_HEAD;
use workload::load::waiting_room::{Read, WaitingRoomLoad};
use workload::load::{self, Row};
use workload::local_cluster::{Cluster, RequestLimits};

/// Long enough that the waiting room does not open during the measurement of joins.
const LOBBY_FOR_JOINS: Duration = Duration::from_secs(86_400);
/// Reads are measured after the waiting room has opened.
const LOBBY_FOR_READS: Duration = Duration::from_secs(3);

#[derive(Clone, Debug, clap::Args)]
pub struct Reads {
    /// Requests to measure. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    pub what: Vec<Read>,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..))]
    pub clients: u16,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 8.0)]
    pub seconds: f64,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Print one JSON object per line instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// Each buyer has solved a challenge before the measurement. The second row, `repeated` in JSON, is a repetition by the same
/// people.
#[derive(Clone, Debug, clap::Args)]
pub struct Join {
    /// Number of buyers who join.
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    pub people: u32,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..))]
    pub clients: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Print JSON instead of a table.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn reads(args: Reads, dir: &Path) -> Result<(), Error> {
    let time = positive(args.seconds)?;
    let what = match args.what.is_empty() {
        true => Read::ALL.to_vec(),
        false => args.what,
    };
    let clients = usize::from(args.clients);
    let rows = async |line: &WaitingRoomLoad| {
        let buyers = line.create_buyers(clients).await?;
        let mut tokens = Vec::new();
        for bearer in &buyers {
            tokens.push(line.queue_token(bearer).await?);
        }
        line.await_draw().await?;
        let mut rows = Vec::new();
        for what in what {
            rows.push(line.read(what, &tokens, clients, time).await?);
        }
        Ok(rows)
    };
    let cluster = start(dir, args.nodes, 8).await?;
    measure(cluster, LOBBY_FOR_READS, args.json, rows).await
}

pub(super) async fn join(args: Join, dir: &Path) -> Result<(), Error> {
    let rows = async |line: &WaitingRoomLoad| {
        let mut buyers = line.create_buyers(args.people as usize).await?;
        line.solve_challenges(&mut buyers).await?;
        let clients = args.clients.into();
        let first = line.join(&buyers, clients).await?;
        // Everybody has a position, which stays the same.
        let again = line.join(&buyers, clients).await?;
        // Scripts read one object.
        Ok(match args.json {
            true => vec![Row {
                repeated: Some(Box::new(again)),
                ..first
            }],
            false => vec![first, again],
        })
    };
    let cluster = start_with(dir, args.nodes, 8, RequestLimits::JOINING).await?;
    measure(cluster, LOBBY_FOR_JOINS, args.json, rows).await
}

/// Measures with an event whose waiting room opens after `lobby`.
async fn measure(
    cluster: Cluster,
    lobby: Duration,
    json: bool,
    rows: impl AsyncFnOnce(&WaitingRoomLoad) -> Result<Vec<Row>, load::Error>,
) -> Result<(), Error> {
    let (apis, pids) = (cluster.http_addresses(), cluster.node_pids());
    let done = match WaitingRoomLoad::new("usher", &apis, &pids, lobby).await {
        Ok(line) => rows(&line).await,
        Err(error) => Err(error),
    };
    cluster.stop().await;
    let done = done?;
    if !json {
        print_line(TABLE_HEAD);
    }
    for row in done {
        print_row(&row, json);
    }
    Ok(())
}
