//! `usher cluster`: shows and changes the members of a cluster.

mod change;
pub(crate) mod check;
pub mod members;
mod repair_shard;
mod reset_clock;
mod scrub;
mod skip_entry;
mod status;
pub(crate) mod upgrade;
mod watch;

use std::process::ExitCode;

use super::CliError;

/// Shows the state of a cluster; adds, drains, removes and rebalances nodes.
///
/// Every change is recorded in the cluster's log as the desired state. The cluster then reaches it by itself,
/// in safe steps, also if nodes crash meanwhile. --dry-run shows the steps and changes nothing; --wait
/// returns when they are done.
///
/// To add a node: `usher start --join --config FILE` on the new machine, then `usher cluster rebalance`. To
/// remove a node: `usher cluster remove ID --wait`, then stop it. To repair a node: `usher cluster drain ID
/// --wait`, and afterwards `usher cluster undrain ID` and `usher cluster rebalance`.
///
/// Exit codes: 0 done; 1 refused, or not done in time; 2 invalid command line; 3 the node could not be
/// reached.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Shows the replicas of the given nodes, then the members.
    Status(status::Args),
    /// Shows all nodes with their votes and leaderships, the remaining steps of changes, and what blocks
    /// them.
    Members(members::Args),
    /// Shows the members whenever they change, until all changes are done.
    Watch(watch::Args),
    /// Registers a node before it is started. `usher start --join` does it automatically.
    Add(change::Add),
    /// Moves all votes and leaderships away from a node, which remains a member.
    Drain(change::Node),
    /// Permits a drained node to vote again, from the next `usher cluster rebalance` on.
    Undrain(change::Node),
    /// Removes a node from the cluster for good. Its id cannot be used again.
    Remove(change::Remove),
    /// Removes a node and gives its votes to another one, which has joined already.
    Replace(change::Replace),
    /// Records the new peer address of a node that keeps its data. The other nodes follow without a restart.
    SetAddress(change::SetAddress),
    /// Spreads voters and leaders evenly over nodes and zones. Leaders are spread by the current write load
    /// of their shards. Shard nodes get the votes in shards.
    Rebalance(change::Rebalance),
    /// Adds shards. No data moves: new events go to the least loaded shards.
    AddShards(change::AddShards),
    /// Transfers the leadership of a group to another of its voters.
    MoveLeader(change::MoveLeader),
    /// Sets the clocks of shards and of the system group to the time of the nodes, after a jump.
    ResetClock(reset_clock::Args),
    /// Makes one node read back all its stored files now, and repair damaged ones.
    ///
    /// It waits for the report. The node continues if the command is interrupted. Exit code 1: a file could not be
    /// checked or repaired.
    Scrub(scrub::Args),
    /// Compares the states of all replicas now, each group at one log entry.
    ///
    /// Sales go on meanwhile. A replica that differs from the majority stops serving, and is rebuilt. Exit code 1: a
    /// replica differs, or was not compared.
    Check(check::Args),
    /// Resumes a group that has halted because no majority of its replicas is equal.
    ///
    /// The named voter goes on with the state in its files, and the other replicas replace theirs by it.
    TrustReplica(check::Trust),
    /// Makes a group that has halted at an entry go on without that entry.
    ///
    /// For a defect that makes an entry panic, when there is no corrected release yet. It is refused unless
    /// all replicas have halted at this entry, so no acknowledged change is lost.
    SkipEntry(skip_entry::Args),
    /// Continues a shard that has lost its voters for good from its best copy, while the other shards sell.
    ///
    /// It shows what may be missing, and asks first. The shard sells again when it agrees with the other shards and the
    /// payment provider. The command then lists the seats, orders and payments that need attention.
    RepairShard(repair_shard::Args),
    /// Shows the release of each node; with --finish, completes a rolling upgrade.
    Upgrade(upgrade::Args),
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Status(args) => status::run(args).await,
        Args::Members(args) => members::run(args).await,
        Args::Watch(args) => watch::run(args).await,
        Args::Add(args) => change::add(args).await,
        Args::Drain(args) => change::drain(args).await,
        Args::Undrain(args) => change::undrain(args).await,
        Args::Remove(args) => change::remove(args).await,
        Args::Replace(args) => change::replace(args).await,
        Args::SetAddress(args) => change::set_address(args).await,
        Args::Rebalance(args) => change::rebalance(args).await,
        Args::AddShards(args) => change::add_shards(args).await,
        Args::MoveLeader(args) => change::move_leader(args).await,
        Args::ResetClock(args) => reset_clock::run(args).await,
        Args::Scrub(args) => scrub::run(args).await,
        Args::Check(args) => check::run(args).await,
        Args::TrustReplica(args) => check::trust(args).await,
        Args::SkipEntry(args) => skip_entry::run(args).await,
        Args::RepairShard(args) => repair_shard::run(args).await,
        Args::Upgrade(args) => upgrade::run(args).await,
    }
}
