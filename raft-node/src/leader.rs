//! Runs the tasks that only a group's leader has. They start when the leader has applied the first entry of
//! its own term, and are dropped when it loses the leadership.
//!
//! A leader that has applied an entry of its own term has also applied everything that earlier leaders
//! acknowledged, so its tasks read complete state.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use openraft::ServerState;

use crate::client::Client;
use crate::generation::{self, NO_LEADER};
use crate::group::{Group, Leader};
use crate::halt::Halt;
use crate::platform::Platform;
use crate::proposer::{ClockCommands, Proposer};
use crate::stamper::Stamper;
use crate::tasks::Task;
use crate::{health_exchange, watch};

/// Most by which a tick command is proposed after its due time.
const TICK_DELAY_MAX: Duration = Duration::from_millis(50);
/// The due time is checked again after this time, because the clocks may drift.
const TICK_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Work that only the leader of a group does, such as delivering messages to other groups.
pub trait LeaderTask: Send + Sync {
    /// Runs until this node loses the leadership, when the future is dropped. The next leader starts the task
    /// anew, so its commands must be idempotent.
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()>;
}

/// `None` until the application has given its tasks to the node.
pub(crate) type LeaderTasks = Option<Vec<Arc<dyn LeaderTask>>>;

/// This node's leadership of one group in one term.
#[derive(Clone)]
pub struct Leadership {
    pub group: u32,
    /// No other node leads the group in this term.
    pub term: u64,
    /// Reaches this group and all others.
    pub client: Client,
    stamper: Arc<Stamper>,
}

impl Leadership {
    /// The time that the leader's next entry would be stamped with, in ms since the Unix epoch.
    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.stamper.now_ms()
    }
}

/// Publishes the leader of a group, and runs the leader tasks while this node leads.
pub(crate) struct Supervisor {
    pub(crate) group: Arc<Group>,
    pub(crate) platform: Platform,
    pub(crate) client: Client,
    pub(crate) tasks: watch::Receiver<LeaderTasks>,
    pub(crate) leader: watch::Sender<Leader>,
    pub(crate) voters: watch::Sender<BTreeSet<u64>>,
}

impl Supervisor {
    /// Runs until consensus stops; returns the reason.
    pub(crate) async fn run(self, node: u64) -> String {
        let mut metrics = self.group.raft.server_metrics();
        let mut halts = self.group.halt.receiver();
        let mut leading: Option<(u64, Task)> = None;
        let mut was_superseded = false;
        loop {
            let (leader, leads, voters) = {
                let seen = metrics.borrow();
                let leader = Leader {
                    node: seen.current_leader.filter(|node| *node != NO_LEADER),
                    term: seen.vote.leader_id.term,
                };
                let members_at = seen.membership_config.log_id().as_ref();
                let is_superseded = generation::is_superseded(leader.term, members_at);
                // Each call wakes the consensus, which then publishes its metrics again.
                if std::mem::replace(&mut was_superseded, is_superseded) != is_superseded {
                    self.group.raft.runtime_config().elect(!is_superseded);
                }
                let leads = seen.state == ServerState::Leader && seen.vote.committed;
                let voters: BTreeSet<u64> = seen.membership_config.voter_ids().collect();
                (leader, leads && leader.node == Some(node), voters)
            };
            // A halted leader only replicates. Its tasks start anew when the group goes on.
            let leads = leads && halts.borrow().is_none();
            let still_leads = |(term, _): &(u64, Task)| leads && *term == leader.term;
            leading = leading.filter(still_leads);
            self.group.proposals.set_leader_hint(leader.node);
            self.leader.publish_if_new(leader);
            self.voters.publish_if_new(voters);
            if leads && leading.is_none() {
                leading = Some((leader.term, Task::spawn(self.lead(leader.term))));
            }
            tokio::select! {
                biased;
                changed = metrics.next_change() => {
                    if changed.is_err() {
                        break;
                    }
                }
                Ok(()) = halts.next_change() => {}
            }
        }
        match self.group.metrics().running_state {
            Ok(()) => "no error was reported".to_owned(),
            Err(fatal) => fatal.to_string(),
        }
    }

    fn lead(&self, term: u64) -> impl Future<Output = ()> + Send + 'static {
        let group = self.group.clone();
        let platform = self.platform.clone();
        let client = self.client.clone();
        let mut tasks = self.tasks.clone();
        let voters = self.voters.receiver();
        async move {
            let mut applied = group.applied.clone();
            match applied.until(|at| at.term >= term).await {
                Some(at) if at.term == term => {}
                _ => return,
            }
            health_exchange::await_clocks(&client, &group).await;
            tracing::info!(group = group.id, term, "this node leads");
            let (health, stamped_ms) = (client.context.health.clone(), group.replica.stamped_ms());
            let passed_ms = match stamped_ms {
                // An added shard has no stamp yet.
                0 => newest_stamp_ms(&client),
                _ => stamped_ms,
            };
            let stamper = Stamper::new(&platform, health, voters, stamped_ms, passed_ms);
            let stamper = Arc::new(stamper);
            group.set_stamper(&stamper);
            let proposer = Proposer::new(group.proposals.clone(), term);
            let commands = ClockCommands {
                first: group.replica.first_command(),
                reset: group.replica.reset_clock_command(),
            };
            let proposing = proposer.run(group.raft.clone(), stamper.clone(), commands);
            let ticks = propose_ticks(group.clone(), stamper.clone());
            let _own = [Task::spawn(proposing), Task::spawn(ticks)];
            let given = tasks.eventually(Option::is_some).await.unwrap_or_default();
            let lead = Leadership {
                group: group.id,
                term,
                client,
                stamper,
            };
            run_tasks(&given, &lead).await;
        }
    }
}

/// Runs the application's tasks until the future is dropped. They also read the node's first group, so they pause while
/// its state is hidden.
async fn run_tasks(tasks: &[Arc<dyn LeaderTask>], lead: &Leadership) {
    let context = &lead.client.context;
    let first = context.config.groups.first();
    let Some(mut halts) = first.and_then(|id| Some(context.groups.get(*id)?.halt.receiver())) else {
        return;
    };
    let is_hidden = |halt: &Option<Halt>| halt.as_ref().is_some_and(|halt| !halt.has_state);
    loop {
        halts.eventually(|halt| !is_hidden(halt)).await;
        let start = |task: &Arc<dyn LeaderTask>| Task::spawn(task.run(lead.clone()));
        let _running: Vec<Task> = tasks.iter().map(start).collect();
        halts.eventually(is_hidden).await;
    }
}

/// The newest stamp of all replicas on this node.
fn newest_stamp_ms(client: &Client) -> u64 {
    let groups = client.context.groups.all().into_iter();
    groups.fold(0, |newest, group| newest.max(group.replica.stamped_ms()))
}

/// Proposes a tick command whenever the state machine has something due.
async fn propose_ticks(group: Arc<Group>, stamper: Arc<Stamper>) {
    let mut applied = group.applied.clone();
    loop {
        let due = applied.borrow().next_due_ms;
        let now = stamper.now_ms();
        let wait = match due {
            Some(due) if due <= now => {
                let before = applied.borrow().index;
                let tick = group.replica.tick_command();
                let answer = group.proposals.submit_own(tick).await;
                let progress = matches!(answer, Ok(Ok(_))) && applied.borrow().index > before;
                if progress && applied.borrow().next_due_ms != Some(due) {
                    continue;
                }
                // Without progress the next attempt must wait, or the loop would spin.
                TICK_DELAY_MAX
            }
            Some(due) => Duration::from_millis(due - now).min(TICK_CHECK_INTERVAL),
            None => TICK_CHECK_INTERVAL,
        };
        tokio::select! {
            biased;
            changed = applied.next_change() => {
                if changed.is_err() {
                    return;
                }
                // Limits how often the clock is read while many entries are applied.
                if due.is_some() && applied.borrow().next_due_ms == due {
                    tokio::time::sleep(wait.min(TICK_DELAY_MAX)).await;
                }
            }
            () = tokio::time::sleep(wait) => {}
        }
    }
}
