//! The emails with the results of the ballots in one shard. The waiting room records which are finished, so a new
//! leader continues.

use std::collections::BTreeMap;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::{BackendError, read, read_people, take_turns};
use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::queue::LostDraw;
use ledger::{Command, EventId, Ledger, ShardId};
use mail::{DueMails, Lane, MailSource, Message, NoMessage};
use sale::brand::Letterhead;

use super::ballot_email::{BallotEmail, about_draw};

const RECORD_DEADLINE: Duration = Duration::from_secs(5);

pub struct BallotMails {
    pub context: Context,
    pub shard: ShardId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BallotResult {
    phase: EventId,
    /// From 0.
    position: u32,
    has_won: bool,
    /// The round of a draw that has replaced a lost one. Its emails must not be taken for repetitions of the earlier
    /// ones.
    new_round: Option<u64>,
}

impl BallotMails {
    fn due_in_turns(
        &self,
        max: usize,
        is_wanted: &dyn Fn(&BallotResult) -> bool,
    ) -> Result<DueMails<BallotResult>, Problem> {
        self.context.read(self.shard, |ledger, freshness| {
            let ballots = ledger.all_phases().filter(|it| it.rules.ballot().is_some());
            let queues = ballots.map(|it| it.event).map(|phase| {
                let room = ledger.waiting_room(phase);
                let redrawn = room.filter(|it| it.lost_draw() == Some(LostDraw::Redrawn));
                let new_round = redrawn.and_then(|it| Some(it.closed_roster()?.round));
                let results = due_of(ledger, phase).flat_map(move |(has_won, positions)| {
                    positions.map(move |position| BallotResult {
                        phase,
                        position,
                        has_won,
                        new_round,
                    })
                });
                results.filter(is_wanted)
            });
            DueMails {
                ids: take_turns(&*self.context.backend, queues).take(max).collect(),
                waiting: 0,
                applied: freshness.index,
            }
        })
    }

    fn write(&self, result: BallotResult) -> Result<Message, NoMessage> {
        let context = &self.context;
        let not_now = |problem: Problem| NoMessage::NotNow(problem.code().error.to_owned());
        let found = context
            .read(self.shard, |ledger, _| {
                let room = ledger.waiting_room(result.phase)?;
                let index = room.draw()?.index(result.position.into())?;
                let night = night_on_sale(ledger, result.phase)?;
                let draw = (room.closed_roster().copied(), room.lost_draw());
                let nights = Vec::from_iter(ledger.other_nights(result.phase).map(|it| it.event));
                Some((room.account(index)?, night, nights, draw))
            })
            .map_err(not_now)?;
        let never = |why: &str| NoMessage::Never(why.to_owned());
        let (person, night, nights, (roster, lost_draw)) = found.ok_or_else(|| never("the tour is gone"))?;
        let phase = context.event_or_phase(result.phase).map_err(not_now)?;
        let night = context.event(night).map_err(not_now)?;
        let sealed = read_people(&*context.backend, |people, _| {
            Some(people.person(person)?.profile.clone())
        });
        let sealed = sealed.ok_or_else(|| never("the person is gone"))?;
        let profile = context.open_profile(&sealed).map_err(not_now)?;
        let language = profile.language;
        let ballot = BallotEmail {
            context,
            phase: &phase,
            night: &night,
            nights: &nights,
            profile: &profile,
            position: result.position,
            about_draw: about_draw(roster, lost_draw, language),
        };
        let email = if result.has_won { ballot.won() } else { ballot.lost() };
        Ok(Letterhead::of_event(context, &night, language).message(profile.email, &email))
    }
}

fn night_on_sale(ledger: &Ledger, phase: EventId) -> Option<EventId> {
    let mut nights = ledger.other_nights(phase);
    Some(nights.find(|it| !it.rules.has_night_ended(ledger.now()))?.event)
}

/// The due results of a ballot, those of the winners first. They wait while no night sells.
fn due_of(ledger: &Ledger, phase: EventId) -> impl Iterator<Item = (bool, std::ops::Range<u32>)> {
    let found = ledger.event(phase).zip(ledger.waiting_room(phase));
    let found = found.filter(|_| night_on_sale(ledger, phase).is_some());
    found.into_iter().flat_map(move |(event, room)| {
        [true, false].into_iter().flat_map(move |has_won| {
            let due = room.ballot_mails_due(&event.plan.rules, has_won, ledger.now());
            due.map(move |positions| (has_won, positions))
        })
    })
}

impl MailSource for BallotMails {
    type Id = BallotResult;

    const LANE: Lane = Lane::Bulk;

    fn group(&self) -> u16 {
        self.shard.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&Self::Id) -> bool) -> DueMails<Self::Id> {
        // After an error the worker looks again after its pause: no index is higher than this one.
        self.due_in_turns(max, is_wanted).unwrap_or(DueMails {
            ids: Vec::new(),
            waiting: 0,
            applied: u64::MAX,
        })
    }

    fn is_due(&self, id: &Self::Id) -> bool {
        // Without a replica the worker keeps what it knows, so that it does not send a finished mail again.
        read(&*self.context.backend, self.shard, |ledger, _| {
            due_of(ledger, id.phase).any(|(has_won, it)| has_won == id.has_won && it.contains(&id.position))
        }) != Ok(false)
    }

    fn message(&self, id: Self::Id) -> BoxFuture<'_, Result<Message, NoMessage>> {
        async move { self.write(id) }.boxed()
    }

    fn name(&self, id: &Self::Id) -> String {
        let kind = if id.has_won { "won" } else { "lost" };
        let round = id.new_round.map_or(String::new(), |it| format!(".{it}"));
        format!("ballot.{}.{kind}.{}{round}", text::id(id.phase.0), id.position)
    }

    fn record(&self, finished: Vec<(Self::Id, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        let mut by_phase = BTreeMap::<EventId, [Vec<u32>; 2]>::new();
        for (id, _) in finished {
            by_phase.entry(id.phase).or_default()[usize::from(id.has_won)].push(id.position);
        }
        async move {
            for (event, [lost, won]) in by_phase {
                let command = Command::RecordBallotMails { event, won, lost };
                let committed = self
                    .context
                    .backend
                    .propose(self.shard, command, RECORD_DEADLINE)
                    .await?;
                if let Err(why) = committed.outcome {
                    tracing::warn!(%why, "cannot record the emails of a ballot");
                }
            }
            Ok(())
        }
        .boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(self.shard, applied)
    }
}
