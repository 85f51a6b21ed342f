//! `usher bench reads` and `usher bench join`: requests of buyers before the sale opens and while they wait.
//!
//! Each person joins with a solved challenge, which the node verifies. The rate excludes the preparation of tokens and
//! challenges, which takes about eight minutes for two million people with a `dist` build.

use std::path::Path;
use std::time::Duration;

use super::harness::{Error, Setup, all_if_empty, positive, print};
use super::load::Row;
use super::load::waiting_room::{LOBBY_FOR_JOINS, Read, WaitingRoomLoad};
use crate::local_cluster::RequestLimits;

/// Reads are measured after the waiting room has opened.
const LOBBY_FOR_READS: Duration = Duration::from_secs(3);

#[derive(Clone, Debug, clap::Args)]
pub struct Reads {
    /// Requests to measure. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    what: Vec<Read>,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..))]
    clients: u16,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 8.0)]
    seconds: f64,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Print one JSON object per line instead of a table.
    #[arg(long)]
    json: bool,
}

/// Each buyer has solved a challenge before the measurement. The second row, `repeated` in JSON, is a repetition by the
/// same people.
#[derive(Clone, Debug, clap::Args)]
pub struct Join {
    /// Number of buyers who join.
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    people: u32,
    /// Number of concurrent clients.
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..))]
    clients: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Print JSON instead of a table.
    #[arg(long)]
    json: bool,
}

pub async fn reads(options: Reads, dir: &Path) -> Result<(), Error> {
    let (time, clients) = (positive(options.seconds)?, options.clients.into());
    let rows = Setup::new(dir, options.nodes, 8).run(async |cluster| {
        let room = WaitingRoomLoad::new(cluster, LOBBY_FOR_READS).await?;
        let tokens = room.enter(&room.create_buyers(clients).await?, 1).await?;
        let mut rows = Vec::new();
        for &what in all_if_empty(&options.what) {
            rows.push(room.read(what, &tokens, clients, time).await?);
        }
        Ok(rows)
    });
    print_rows(options.json, &rows.await?);
    Ok(())
}

pub async fn join(options: Join, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, options.nodes, 8).limits(RequestLimits::JOINING);
    let rows = setup.run(async |cluster| {
        let room = WaitingRoomLoad::new(cluster, LOBBY_FOR_JOINS).await?;
        let buyers = room.create_buyers(options.people as usize).await?;
        let buyers = room.solve_challenges(&buyers).await?;
        let mut first = room.join(&buyers, options.clients.into()).await?;
        // Every buyer has a position, which stays the same.
        let again = room.join(&buyers, options.clients.into()).await?;
        if !options.json {
            return Ok(vec![first, again]);
        }
        // Scripts read one object.
        first.repeated = Some(Box::new(again));
        Ok(vec![first])
    });
    print_rows(options.json, &rows.await?);
    Ok(())
}

fn print_rows(json: bool, rows: &[Row]) {
    Row::print_head(json);
    rows.iter().for_each(|row| print(json, row));
}
