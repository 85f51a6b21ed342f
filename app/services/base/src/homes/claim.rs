//! Finding and claiming homes.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use catalogue::Lookup;
use catalogue::backend::{BackendError, read};
use cluster::route::{fixed_home, registrar};
use ledger::events::EventPlan;
use ledger::quotas::{Claimant, Counter};
use ledger::{Acceptance, BuyerId, Command, EventId, Ledger, Rejection, ShardId};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until, timeout};

use crate::caches::claims::{Lane, WaitingClaim};
use crate::{SaleContext, rejections};

/// A node claims cards at most this often. A payment takes longer than that anyway.
const CARD_INTERVAL: Duration = Duration::from_millis(100);

impl SaleContext {
    /// `None` if there is no home yet, or if this node has not learned it.
    pub fn known_home(&self, plan: &EventPlan, claimant: Claimant) -> Option<ShardId> {
        let event = plan.event;
        fixed_home(plan, claimant).or_else(|| {
            match read(&*self.backend, registrar(plan, claimant), |ledger, _| {
                ledger.home_of(event, claimant)
            }) {
                Ok(home) => home,
                // A front has no replica.
                Err(_) => self.claims.cached(event, claimant, self.restore_count()),
            }
        })
    }

    fn restore_count(&self) -> u16 {
        self.backend.restores().len() as u16
    }

    /// As [`Self::known_home`]. A front asks a core node.
    pub async fn look_up_home(&self, plan: &EventPlan, buyer: BuyerId) -> Result<Option<ShardId>, Problem> {
        let (event, person) = (plan.event, Claimant::Person(buyer));
        if let Some(home) = self.known_home(plan, person) {
            return Ok(Some(home));
        }
        let home = self
            .backend
            .look_up(registrar(plan, person), Lookup::Home { event, buyer });
        Ok(home.await?.map(|shard| ShardId(shard as u16)))
    }

    /// `None` only if no claim has been acknowledged.
    pub async fn current_home(&self, plan: &EventPlan, claimant: Claimant) -> Result<Option<ShardId>, Problem> {
        if let Some(home) = self.known_home(plan, claimant) {
            return Ok(Some(home));
        }
        let registrar = registrar(plan, claimant);
        self.backend.catch_up(registrar, self.config.limits.deadline).await?;
        self.read(registrar, |ledger, _| ledger.home_of(plan.event, claimant))
    }

    /// The home of a buyer or a card, which is `wanted` if they had none.
    pub async fn claim_home(&self, plan: &EventPlan, claimant: Claimant, wanted: ShardId) -> Result<ShardId, Problem> {
        if let Some(home) = self.known_home(plan, claimant) {
            return Ok(home);
        }
        let lane = Lane {
            event: plan.event,
            registrar: registrar(plan, claimant),
            is_for_cards: matches!(claimant, Claimant::Card(_)),
        };
        let (home, answer) = oneshot::channel();
        if self.claims.enqueue(lane, WaitingClaim { claimant, wanted, home })? {
            self.tasks.spawn_always(self.clone().propose_batches(lane));
        }
        match timeout(self.config.limits.deadline, answer).await {
            Ok(answer) => answer.map_err(|_| BackendError::Stopping)?,
            Err(_) => Err(BackendError::NoLeader { shard: lane.registrar }.into()),
        }
    }

    /// As [`Self::require_version`] for all shards of an event.
    pub fn require_feature(&self, plan: &EventPlan, version: u16) -> Result<(), Problem> {
        plan.shards()
            .into_iter()
            .try_for_each(|shard| self.require_version(shard, version))
    }

    /// Waits until the local replicas have all acknowledged changes of an event's seats and orders.
    pub async fn catch_up_event(&self, plan: &EventPlan) -> Result<(), Problem> {
        let all = plan
            .shards()
            .into_iter()
            .map(|shard| self.backend.catch_up(shard, self.config.limits.deadline));
        futures::future::try_join_all(all).await?;
        Ok(())
    }

    /// The tickets that count towards a person's limit, according to the local replicas.
    pub fn tickets_of(&self, plan: &EventPlan, person: BuyerId) -> Result<u32, Problem> {
        let mut accounts = self.other_accounts(plan, person)?;
        accounts.push(person);
        let count = |ledger: &Ledger, _| {
            let nights = ledger.other_nights(plan.event).chain([plan]);
            let counters = accounts.iter().map(|it| Counter::Of(Claimant::Person(*it)));
            nights
                .flat_map(|night| counters.clone().map(|it| ledger.own_count(night.event, it)))
                .sum::<u32>()
        };
        plan.shards().into_iter().map(|shard| self.read(shard, count)).sum()
    }

    /// Lets a shard count tickets of a buyer or a card: it becomes their home, or learns which one is. Returns the
    /// home.
    pub async fn introduce(&self, plan: &EventPlan, claimant: Claimant, shard: ShardId) -> Result<ShardId, Problem> {
        if !plan.is_spread() {
            return Ok(shard);
        }
        let home = self.claim_home(plan, claimant, shard).await?;
        // A person's tickets can be moved to a third shard, which then learns the home from this one.
        let has_to_know = home != shard || matches!(claimant, Claimant::Person(_));
        if has_to_know
            && self
                .read(shard, |ledger, _| ledger.home_of(plan.event, claimant))?
                .is_none()
        {
            self.propose_claims(plan.event, shard, vec![(claimant, home)]).await?;
        }
        Ok(home)
    }

    async fn propose_batches(self, lane: Lane) {
        let restores = self.restore_count();
        let has_replica = self.read(lane.registrar, |_, _| ()) == Ok(());
        while let Some(batch) = self.claims.next_batch(lane) {
            let started = Instant::now();
            let claims = batch.iter().map(|it| (it.claimant, it.wanted)).collect();
            let homes = self.propose_claims(lane.event, lane.registrar, claims).await;
            for (at, claim) in batch.into_iter().enumerate() {
                let home = homes.as_ref().map(|homes| homes[at]).map_err(Problem::clone);
                if let (Ok(home), false) = (&home, has_replica) {
                    self.claims.remember(lane.event, claim.claimant, *home, restores);
                }
                // Fails if the request has ended.
                let _ = claim.home.send(home);
            }
            if lane.is_for_cards {
                sleep_until(started + CARD_INTERVAL).await;
            }
        }
    }

    async fn propose_claims(
        &self,
        event: EventId,
        shard: ShardId,
        claims: Vec<(Claimant, ShardId)>,
    ) -> Result<Vec<ShardId>, Problem> {
        let count = claims.len();
        let claim = Command::ClaimHomes { event, claims };
        match self.propose_unseen(shard, claim).await? {
            Acceptance::HomesClaimed { homes } if homes.len() == count => Ok(homes),
            _ => Err(rejections::unexpected_acceptance()),
        }
    }

    /// Proposes a command whose effect the caller cannot see, so that an unknown outcome is an ordinary failure.
    pub(super) async fn propose_unseen(&self, shard: ShardId, command: Command) -> Result<Acceptance, Problem> {
        let deadline = self.config.limits.deadline;
        let proposed = self.backend.propose(shard, command, deadline).await;
        let committed = proposed.map_err(|error| match error {
            BackendError::OutcomeUnknown => BackendError::NoLeader { shard },
            error => error,
        })?;
        committed.outcome.map_err(|why| match why {
            Rejection::EventUnknown => Problem::new(Code::NOT_READY, "the event is being installed"),
            why => rejections::problem(why),
        })
    }
}
