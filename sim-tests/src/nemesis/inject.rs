//! Injects faults. Each fault ends by itself; [`World::heal`] ends all of them.

use std::sync::Arc;

use super::disks::Damage;
use super::network::Cut;
use super::{combined, disks, network, processes};
use crate::fault::Fault;
use crate::history::History;
use crate::world::World;

/// Injects a fault and ends it. `None` if no node suits it.
#[rustfmt::skip] // one fault a line
pub async fn inject(world: &Arc<World>, history: &History, fault: Fault) -> Option<()> {
    match fault {
        Fault::Kill { node, power, down_ms } => processes::kill(world, node, power, down_ms).await,
        Fault::PowerCut { down_ms } => processes::power_cut(world, down_ms).await,
        Fault::KillMajority { power, down_ms } => processes::kill_majority(world, power, down_ms).await,
        Fault::CrashLoop { node, times, every_ms, power: false } => processes::kill_repeatedly(world, node, times, every_ms).await,
        Fault::CrashLoop { node, times, every_ms, power: true } => processes::tear_writes(world, node, times, every_ms).await,
        Fault::Pause { node, for_ms } => processes::stop(world, node, for_ms).await,
        Fault::Panic { group } => processes::panic(world, group),
        Fault::ClockJump { node, by_ms, for_ms } => processes::clock_jump(world, node, by_ms, for_ms).await,
        Fault::Wipe { node } => processes::wipe(world, node),
        Fault::Replace { node } => processes::replace(world, node),
        Fault::MoveLeader { group, to } => processes::move_leader(world, history, group, to).await,
        Fault::StartElection { group, node } => processes::start_election(world, group, node).await,
        Fault::Burst { node, requests } => processes::burst(world, history, node, requests).await,

        Fault::CutOff { node, for_ms } => network::cut_off(world, node, Cut::Both, for_ms).await,
        Fault::CutInbound { node, for_ms } => network::cut_off(world, node, Cut::Inbound, for_ms).await,
        Fault::CutOutbound { node, for_ms } => network::cut_off(world, node, Cut::Outbound, for_ms).await,
        Fault::PortClosed { node, for_ms } => network::close_port(world, node, for_ms).await,
        Fault::NoWayOut { node, for_ms } => network::block_services(world, node, for_ms).await,
        Fault::Bridge { node, for_ms } => network::bridge(world, node, for_ms).await,
        Fault::Ring { for_ms } => network::ring(world, for_ms).await,
        Fault::Swizzle { out, back, every_ms } => network::swizzle(world, &out, &back, every_ms).await,
        Fault::Flap { from, to, times, every_ms } => network::flap(world, (from, to), times, every_ms).await,
        Fault::Lossy { from, to, percent, for_ms } => network::lossy(world, (from, to), percent, for_ms).await,
        Fault::RepeatFrames { percent, late_ms, for_ms } => network::repeat(world, percent, late_ms, for_ms).await,
        Fault::DelayFrames { percent, late_ms, for_ms } => network::delay(world, percent, late_ms, for_ms).await,
        Fault::LostReplies { percent, for_ms } => network::lose_replies(world, percent, for_ms).await,
        Fault::RepeatForwarded { percent, late_ms, for_ms } => network::repeat_forwarded(world, percent, late_ms, for_ms).await,
        Fault::LoseForwarded { first, second, for_ms, later_ms } => network::lose_forwarded(world, [first, second], for_ms, later_ms).await,
        Fault::ShardOutage { group, for_ms } => network::shard_outage(world, group, for_ms).await,

        Fault::CorruptFile { node, corruption, file, position, down_ms } => {
            let damage = Damage { corruption, file, position };
            disks::corrupt(world, history, node, damage, down_ms).await
        }
        Fault::SyncError { node, power_after_ms } => disks::sync_error(world, node, power_after_ms).await,
        Fault::Unsynced { node, file, for_ms, down_ms } => disks::unsynced(world, node, file, for_ms, down_ms).await,
        Fault::DiskFull { node, for_ms } => disks::full(world, node, for_ms).await,
        Fault::Stall { node, for_ms } => disks::stall(world, node, for_ms).await,
        Fault::Compact { group, node } => disks::compact(world, group, node).await,

        Fault::PowerCutAfterVotes { group, down_ms } => combined::power_cut_after_votes(world, group, down_ms).await,
        Fault::PowerCutAfterInstall { group, down_ms } => combined::power_cut_after_install(world, group, down_ms).await,
        Fault::WrongClockElected { group, node, by_ms, after_ms, for_ms } => combined::elect_wrong_clock(world, group, node, by_ms, after_ms, for_ms).await,
        Fault::LeadAhead { group, node, by_ms, for_ms } => combined::lead_ahead(world, group, node, by_ms, for_ms).await,
    }
}
