//! Front nodes: machines without a disk that get most requests of clients, and are killed and disconnected during the
//! faults.
//!
//! They are cut off from the core nodes, or from all nodes.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use madsim::runtime::{Handle, NodeHandle};
use server::config::{Config, Role};
use server::{Front, FrontPlatform, Instruments};
use tokio::sync::mpsc;

use super::machine::{Environment, config, ip};
use super::{Call, World, serve};
use crate::history::History;
use crate::platform::{SimClock, SimEntropy};
use crate::seed::Stream;

type Inbox = Arc<Mutex<Option<mpsc::Sender<Call>>>>;

pub struct FrontMachine {
    /// Index among all machines.
    pub node: usize,
    pub handle: NodeHandle,
    /// `None` while no process runs.
    inbox: Inbox,
}

impl FrontMachine {
    /// Starts the machine and its process.
    pub fn start(node: usize, environment: Environment) -> Self {
        let inbox = Inbox::default();
        let own = inbox.clone();
        let random = Arc::new(Stream::new(environment.scenario.entropy, &format!("front {node}")));
        let runtime = Handle::current();
        let machine = runtime.create_node();
        let machine = machine.name(format!("front-{}", node + 1)).ip(ip(node));
        let process = move || live(node, random.next(), own.clone(), environment.clone());
        let handle = machine.init(process).build();
        Self { node, handle, inbox }
    }

    pub fn inbox(&self) -> Option<mpsc::Sender<Call>> {
        self.inbox.lock().expect(POISONED).clone()
    }

    fn kill(&self) {
        *self.inbox.lock().expect(POISONED) = None;
        Handle::current().kill(self.handle.id());
    }
}

const POISONED: &str = "no holder of the lock panics";

async fn live(node: usize, entropy: u64, inbox: Inbox, environment: Environment) {
    let scenario = &environment.scenario;
    let config = Config {
        role: Role::Front,
        node_id: 0,
        ..config(scenario, 0)
    };
    // Its clock is like that of a core node.
    let at = |knob: &[i64]| knob.get(node % scenario.nodes).copied().unwrap_or(0);
    let platform = FrontPlatform {
        clock: Arc::new(SimClock::new(at(&scenario.skew_ms), at(&scenario.drift_ppm))),
        entropy: Arc::new(SimEntropy(Stream::new(entropy, "front"))),
    };
    let instruments = Instruments {
        faults: Some(environment.faults.clone()),
        ..Instruments::default()
    };
    let front = Front::start_with(config, platform, environment.providers(node), instruments);
    let front = front.expect("the settings are valid");
    let (sender, calls) = mpsc::channel(1_024);
    *inbox.lock().expect(POISONED) = Some(sender);
    serve(front.router(), calls, environment.faults.clone()).await;
}

/// Kills fronts, and cuts them off from the core nodes or from all nodes, for as long as the sale lasts.
pub async fn disturb(world: Arc<World>, history: Arc<History>) {
    let scenario = &world.scenario;
    if scenario.fronts == 0 || scenario.fault_count == 0 {
        return;
    }
    let random = Stream::new(scenario.entropy, "front faults");
    let pause = |low, high| tokio::time::sleep(Duration::from_millis(random.between(low, high)));
    for _ in 0..scenario.duration_ms / 12_000 {
        pause(1_000, 12_000).await;
        let front = &world.fronts[random.below(scenario.fronts as u64) as usize];
        let (row, cut) = match random.below(3) {
            0 => ("38 a front is killed", None),
            1 => ("38 a front reaches no core node", Some(world.members())),
            _ => ("38 a front is disconnected", Some(world.nodes_with_disks())),
        };
        history.note(&format!("{row}: machine {}", front.node + 1));
        world.count(row);
        let Some(nodes) = cut else {
            front.kill();
            pause(50, 3_000).await;
            Handle::current().restart(front.handle.id());
            continue;
        };
        let both_ways = |node| [(front.node, node), (node, front.node)];
        let links: Vec<_> = nodes.into_iter().flat_map(both_ways).collect();
        world.connectivity.cut(&links);
        pause(500, 8_000).await;
        world.connectivity.restore(&links);
    }
}
