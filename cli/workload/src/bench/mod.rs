//! The benchmarks of `usher bench`. Each module has the options of a command, its measurement, and its output.
//!
//! `harness` has what they share, and `load` is the load generator. To add a benchmark, write `Options` and `run`, and
//! add both here.
//!
//! Clients repeat a request whose outcome is unknown for up to a minute, with the same `Idempotency-Key`, and log a
//! warning. Its latency includes the repetitions. A benchmark ends with an error when a group of its cluster applies
//! nothing for `--stall-seconds` while it lacks a majority or a leader, or has pending entries. After any error it
//! keeps the nodes' logs and data, and prints their directory.

mod attackers;
mod beside;
mod counts;
pub mod doors;
mod first_copy;
mod harness;
mod idle_clients;
mod load;
mod on_sale;
mod overload;
mod pauses;
pub mod rehearsal;
mod reservations;
mod ring;
mod sale;
mod scale_out;
mod scaling;
mod scalper;
mod sign_ins;
mod stadium;
mod waiting_room;
mod years;

use std::path::Path;

use futures::future::LocalBoxFuture;

pub use self::harness::Error;
pub use self::load::Row;

#[derive(Clone, Debug, clap::Subcommand)]
pub enum Command {
    /// Measures a sale through the shop's pages, from the event page to the email with the tickets.
    OnSale(on_sale::Options),
    /// Measures reservations in a running cluster, which must have `dev = true`, or what attackers and resellers gain.
    Rush(reservations::Rush),
    /// Measures reservations in a cluster that is started on this machine.
    Local(reservations::Local),
    /// Measures each step of a sale to 200,000 signed-in people: joining, polling, reserving and paying.
    Sale(sale::Options),
    /// Counts the instructions and allocations of a join, a poll, a reservation, an arrival and a purchase.
    Counts(counts::Options),
    /// Measures how long shards are unavailable after leaders are transferred or killed, and how long it
    /// takes to replace a lost node.
    Pauses(pauses::Options),
    /// Measures the log, memory and pauses of the system group while 2,000,000 people sign in.
    SignIns(sign_ins::Options),
    /// Measures purchases beside thousands of clients that keep connections open and send nothing.
    IdleClients(idle_clients::Options),
    /// Measures purchases while ten times as many clients send requests as the cluster can answer.
    Overload(overload::Options),
    /// Measures requests of buyers who wait: polls and event pages.
    Reads(waiting_room::Reads),
    /// Measures how fast buyers can join a waiting room.
    Join(waiting_room::Join),
    /// Measures the cost of each node, shard, seat, buyer and reservation in clusters of different sizes, for
    /// docs/internals/resource-costs.md.
    Scaling(scaling::Options),
    /// Measures how shard nodes and fronts share the work, and calculates the cluster for 200,000 seat operations a
    /// second.
    ScaleOut(scale_out::Options),
    /// Measures one event on up to 16 shards: commands per order, the work of shard nodes, and a rush for a promo code.
    Stadium(stadium::Options),
    /// Simulates an evening at the doors, with copied tickets and doors without a connection.
    Door(doors::Options),
    /// Measures what the live page, searches at the box office, or tickets that change hands cost a sale.
    Beside(beside::Options),
    /// Measures time and memory of the first copy by `usher export postgres`.
    Export(first_copy::Options),
    /// Measures how a node's memory, snapshots, start and costs grow while thousands of events are sold and archived.
    Years(years::Options),
}

impl Command {
    /// Measures, and prints the results to standard output. Clusters keep their files in `dir`.
    pub fn run(self, dir: &Path) -> LocalBoxFuture<'_, Result<(), Error>> {
        match self {
            Self::OnSale(options) => Box::pin(on_sale::run(options, dir)),
            Self::Rush(options) => Box::pin(reservations::rush(options, dir)),
            Self::Local(options) => Box::pin(reservations::local(options, dir)),
            Self::Sale(options) => Box::pin(sale::run(options, dir)),
            Self::Counts(options) => Box::pin(counts::run(options, dir)),
            Self::Pauses(options) => Box::pin(pauses::run(options, dir)),
            Self::SignIns(options) => Box::pin(sign_ins::run(options, dir)),
            Self::IdleClients(options) => Box::pin(idle_clients::run(options, dir)),
            Self::Overload(options) => Box::pin(overload::run(options, dir)),
            Self::Reads(options) => Box::pin(waiting_room::reads(options, dir)),
            Self::Join(options) => Box::pin(waiting_room::join(options, dir)),
            Self::Scaling(options) => Box::pin(scaling::run(options, dir)),
            Self::ScaleOut(options) => Box::pin(scale_out::run(options, dir)),
            Self::Stadium(options) => Box::pin(stadium::run(options, dir)),
            Self::Door(options) => Box::pin(doors::run(options, dir)),
            Self::Beside(options) => Box::pin(beside::run(options, dir)),
            Self::Export(options) => Box::pin(first_copy::run(options, dir)),
            Self::Years(options) => Box::pin(years::run(options, dir)),
        }
    }
}
