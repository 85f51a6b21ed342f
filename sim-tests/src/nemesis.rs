//! Fault injection: [`draw`] plans faults from the seed, and [`inject`] carries them out. [`combined`] has those that
//! need several steps.

mod combined;
mod disks;
mod draw;
mod inject;
mod network;
mod processes;
mod target;

pub(crate) use draw::LEAD_AHEAD_MS_MAX;

use std::sync::Arc;
use std::time::Duration;

use crate::fault::TimedFault;
use crate::history::History;
use crate::scenario::Scenario;
use crate::seed::Stream;
use crate::world::World;

/// The faults of a scenario.
pub fn plan(scenario: &Scenario) -> Vec<TimedFault> {
    let random = Stream::new(scenario.seed, "nemesis");
    let mut faults: Vec<TimedFault> = (0..scenario.fault_count)
        .filter(|_| !scenario.kinds.is_empty())
        .map(|_| {
            let kind = scenario.kinds[random.below(scenario.kinds.len() as u64) as usize];
            TimedFault {
                at_ms: random.between(1_500, scenario.duration_ms.max(2_000)),
                fault: draw::fault(kind, scenario, &random),
            }
        })
        .collect();
    let random = Stream::new(scenario.seed, "aimed blows");
    for kind in &scenario.combined {
        faults.extend((0..random.between(1, 2)).map(|_| TimedFault {
            at_ms: random.between(3_000, scenario.duration_ms.max(4_000)),
            fault: draw::fault(*kind, scenario, &random),
        }));
    }
    faults.sort_by_key(|fault| fault.at_ms);
    faults
}

/// Injects each fault at its time, even while an earlier one is still active.
pub async fn run(world: Arc<World>, history: Arc<History>, faults: Vec<TimedFault>) {
    let injections: Vec<_> = faults
        .into_iter()
        .map(|fault| {
            let (world, history) = (world.clone(), history.clone());
            tokio::spawn(async move {
                pause(fault.at_ms).await;
                history.note(&format!("nemesis: {:?}", fault.fault));
                let injected = inject::inject(&world, &history, fault.fault).await;
                history.note(match injected {
                    Some(()) => "nemesis: over",
                    None => "nemesis: no node suits the fault",
                });
            })
        })
        .collect();
    for injection in injections {
        injection.await.expect("a fault panics only on a bug of the simulator");
    }
}

async fn pause(ms: u64) {
    tokio::time::sleep(Duration::from_millis(ms)).await;
}
