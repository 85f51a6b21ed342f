//! `usher bench door`: a simulated evening of a real cluster, with copied tickets and doors that lose their connection.
//!
//! People come over two hours of simulated time, which passes as fast as the cluster answers. Some tickets were copied,
//! and both people come. Some doors have no connection for half an hour: they decide as phones do, with the list that
//! they have loaded, and report afterwards. The same evening is then repeated with a relay, which decides for all
//! doors. At the end, the doors can scan beside a sale.

mod beside_sale;
mod evening;
mod sale;

use std::fmt;
use std::path::Path;

use serde_json::Value;

use self::beside_sale::BesideSale;
use self::evening::{Evening, Visit};
pub use self::sale::{Sold, sell};
use super::harness::{Error, Setup, print};
use crate::client::ClusterClient;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

/// People come over two hours of simulated time, in a cluster that is started for it. Some doors have no connection for
/// half an hour.
#[derive(Clone, Copy, Debug, clap::Args)]
pub struct Options {
    /// Number of tickets. One person comes with each.
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(1..=70_000))]
    people: u32,
    /// Number of tickets that were copied, with which another person comes.
    #[arg(long, default_value_t = 300, value_name = "COUNT")]
    copies: u32,
    /// Number of doors.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u8).range(1..=64))]
    doors: u8,
    /// Number of doors that lose their connection.
    #[arg(long, default_value_t = 3, value_name = "COUNT")]
    offline: u8,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Also measure what scans cost a sale in the same cluster (about two minutes).
    #[arg(long)]
    beside_sale: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Whether a door has a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Link {
    Online,
    Offline,
}

/// The results of some doors.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
struct Outcome {
    /// People who came, with copies too.
    came: usize,
    admitted: usize,
    refused: usize,
    /// Tickets with which two people came in. If one of them used a door without a connection, they count there.
    doubles: usize,
    /// People without a copied ticket who were refused.
    wronged: usize,
}

#[derive(Clone, Debug, serde::Serialize)]
struct Measured {
    online: Outcome,
    offline: Outcome,
    /// The same people, if a relay decides for all doors.
    with_relay: Outcome,
    /// Doubles that the organizer sees.
    reported: usize,
    /// From the return of the connection until all of them were reported.
    reported_after_ms: u64,
    scans_per_s: f64,
    scan_median_ms: f64,
    scan_p99_ms: f64,
    /// Size and duration of a phone's first load.
    list_bytes: usize,
    list_ms: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    beside_sale: Option<BesideSale>,
}

pub(super) async fn run(mut options: Options, dir: &Path) -> Result<(), Error> {
    options.copies = options.copies.min(options.people);
    options.offline = options.offline.min(options.doors);
    let setup = Setup::new(dir, options.nodes, 8);
    let measured = setup.run(async |cluster| measure(cluster, &options).await);
    print(options.json, &measured.await?);
    Ok(())
}

async fn measure(cluster: &Cluster, options: &Options) -> Result<Measured, Error> {
    let progress = Progress::plain_lines();
    let addresses = cluster.http_addresses();
    let client = ClusterClient::new(&addresses, 64);
    progress.print(&format!("selling {} tickets", options.people));
    let sold = sale::sell(&addresses, &client, options.people as usize).await?;
    progress.print("the doors open");
    let visits = evening::visits(options);
    let evening = Evening::open(&client, options, &sold).await?;
    let with_relay = relay(&evening, &visits, options)?;
    let mut measured = evening.run(&visits, with_relay).await?;
    if options.beside_sale {
        progress.print("the doors scan beside a sale");
        measured.beside_sale = Some(beside_sale::measure(&evening, &addresses).await?);
    }
    Ok(measured)
}

/// One book for all doors, without any connection.
fn relay(evening: &Evening<'_>, visits: &[Visit], options: &Options) -> Result<Outcome, Error> {
    let mut book = evening.book(&evening.list)?;
    let mut outcome = Outcome::default();
    let mut inside = vec![None; options.people as usize];
    for visit in visits {
        let door = evening::door_name(visit.door);
        let request = evening.request(visit, false);
        let is_admitted = is_admitted(&book.scan(&door, &request, None));
        let doubles = outcome.count(visit, is_admitted, &mut inside[visit.ticket], Link::Online);
        outcome.doubles += usize::from(doubles.is_some());
    }
    Ok(outcome)
}

/// Reads a decision of a `Book`.
fn is_admitted(answer: &Value) -> bool {
    answer["result"] == "admitted"
}

impl Outcome {
    /// `inside`: the kind of door at which the ticket was used before. Returns it if another person is admitted now.
    fn count(&mut self, visit: &Visit, is_admitted: bool, inside: &mut Option<Link>, door: Link) -> Option<Link> {
        self.came += 1;
        if is_admitted {
            self.admitted += 1;
            inside.replace(door)
        } else {
            self.refused += 1;
            self.wronged += usize::from(!visit.is_copied);
            None
        }
    }
}

impl fmt::Display for Measured {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "                  people  admitted  refused  two with one ticket  refused wrongly"
        )?;
        let rows = [
            ("with connection", self.online),
            ("without", self.offline),
            ("with a relay", self.with_relay),
        ];
        for (name, it) in rows {
            write!(
                f,
                "\n{name:<16} {:>7} {:>9} {:>8} {:>20} {:>16}",
                it.came, it.admitted, it.refused, it.doubles, it.wronged
            )?;
        }
        writeln!(
            f,
            "\n\n{} entries with a used ticket were reported within {} ms after the connection returned",
            self.reported, self.reported_after_ms
        )?;
        write!(
            f,
            "{:.0} scans/s, median {:.1} ms, 99 % within {:.1} ms; a phone loads {:.1} MB in {} ms",
            self.scans_per_s,
            self.scan_median_ms,
            self.scan_p99_ms,
            self.list_bytes as f64 / 1e6,
            self.list_ms
        )?;
        if let Some(it) = &self.beside_sale {
            write!(
                f,
                "\nbeside a sale: {:.0} purchases/s with scans and {:.0} without; {:.0} scans/s with the sale and {:.0} without",
                it.purchases_per_s_with_scans, it.purchases_per_s, it.scans_per_s_with_sale, it.scans_per_s
            )?;
        }
        Ok(())
    }
}
