//! Steps at which crashes are injected, and orders that reach them.

use crate::seed::Stream;

use super::step::{MessageKind, Step};

/// When the leader dies, relative to the step's entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// The leader has proposed the entry and not applied it.
    Appended,
    /// The leader has applied the entry and not answered yet.
    Applied,
}

/// The shard whose leader dies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CrashedSide {
    /// The step's own shard.
    StepShard,
    /// The other side: a leg's shard if the step belongs to the home shard, and the home shard if it belongs to
    /// a leg.
    OtherShard,
}

/// A planned crash.
#[derive(Clone, Copy, Debug)]
pub struct PlannedCrash {
    pub step: Step,
    pub moment: Moment,
    pub side: CrashedSide,
    /// Whether unsynced writes are lost.
    pub power: bool,
    /// Delay between the proposal and the crash, for entries that must not be applied.
    pub delay_us: u64,
    pub down_ms: u64,
}

impl PlannedCrash {
    /// A crash at this step with random parameters.
    pub fn at(step: Step, random: &Stream) -> Self {
        let applied = step.shows_when_applied() || random.percent(50);
        Self {
            step,
            moment: if applied { Moment::Applied } else { Moment::Appended },
            side: if random.percent(70) {
                CrashedSide::StepShard
            } else {
                CrashedSide::OtherShard
            },
            power: random.percent(50),
            delay_us: random.below(9_000),
            down_ms: random.between(100, 2_000),
        }
    }

    /// A crash at a random step.
    pub fn anywhere(random: &Stream) -> Self {
        let steps = Step::all();
        Self::at(steps[random.below(steps.len() as u64) as usize], random)
    }
}

/// What a buyer does with an order that spans sections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behaviour {
    /// Reserves and pays.
    Pay,
    /// Pays with a card that is declined, then possibly with a valid one.
    Decline,
    /// Pays while the provider does not answer.
    Doubt,
    /// Cancels.
    Cancel,
    /// Leaves, so that the order has to expire.
    Abandon,
    /// Pays after the deadline seems to have passed.
    Late,
    /// Requests a seat that is taken, among others.
    Refuse,
}

/// A planned order.
#[derive(Clone, Debug)]
pub struct Plan {
    pub behaviour: Behaviour,
    /// Whether the API server dies right after opening the order, so that the outbox relay continues it.
    pub orphan: bool,
    /// The crashes, in any order.
    pub crashes: Vec<PlannedCrash>,
}

impl Plan {
    /// Draws a step with equal probabilities, and then an order that reaches it.
    pub fn draw(random: &Stream) -> Self {
        use Behaviour::{Abandon, Cancel, Decline, Doubt, Late, Pay, Refuse};
        let mut steps = Step::all();
        // Half of these crashes do not happen, because they need two conditions at once.
        for rare in [
            Step::ExpireLeg,
            Step::Deliver(MessageKind::PinRefused),
            Step::Acknowledge(MessageKind::PinRefused),
        ] {
            steps.extend([rare; 3]);
        }
        let step = steps[random.below(steps.len() as u64) as usize];
        let one = |of: &[Behaviour]| of[random.below(of.len() as u64) as usize];
        let mut crashes = Vec::new();
        let mut orphan = false;
        let behaviour = match step {
            Step::Open | Step::HoldLeg => one(&[Pay, Decline, Cancel, Abandon, Refuse]),
            Step::RefuseLeg => Refuse,
            Step::RecordHeld => one(&[Pay, Cancel, Abandon]),
            Step::Close => one(&[Cancel, Refuse]),
            Step::Drive
            | Step::Deliver(MessageKind::Hold | MessageKind::LegHeld)
            | Step::Acknowledge(MessageKind::Hold | MessageKind::LegHeld) => {
                orphan = true;
                one(&[Pay, Pay, Abandon, Refuse])
            }
            Step::Deliver(MessageKind::LegRefused) | Step::Acknowledge(MessageKind::LegRefused) => {
                orphan = true;
                Refuse
            }
            Step::Expire => Abandon,
            Step::ExpireLeg => {
                // The home shard has to be unavailable when the leg's own deadline passes.
                crashes.push(home_dies_expiring(random));
                Abandon
            }
            Step::StartPayment | Step::Commit | Step::Capture | Step::Message(..) => Pay,
            Step::Decline => Decline,
            Step::Doubt => Doubt,
            Step::Deliver(kind) | Step::Acknowledge(kind) => match kind {
                MessageKind::Unpin => Decline,
                MessageKind::Release => one(&[Cancel, Refuse, Abandon]),
                MessageKind::PinRefused => {
                    // The home shard's leader dies at the deadline, and its successor extends the hold while the
                    // leg's deadline passes.
                    crashes.push(home_dies_expiring(random));
                    Late
                }
                MessageKind::Extend => {
                    // An outage of the home shard is what extends a hold.
                    crashes.push(PlannedCrash {
                        moment: Moment::Applied,
                        side: CrashedSide::StepShard,
                        ..PlannedCrash::at(Step::RecordHeld, random)
                    });
                    one(&[Abandon, Late])
                }
                _ => Pay,
            },
        };
        crashes.push(PlannedCrash::at(step, random));
        if random.percent(10) {
            // A second crash during the recovery from the first one.
            crashes.push(PlannedCrash::anywhere(random));
        }
        Self {
            behaviour,
            orphan,
            crashes,
        }
    }
}

fn home_dies_expiring(random: &Stream) -> PlannedCrash {
    PlannedCrash {
        moment: Moment::Appended,
        side: CrashedSide::StepShard,
        delay_us: 0,
        down_ms: 2_000,
        ..PlannedCrash::at(Step::Expire, random)
    }
}
