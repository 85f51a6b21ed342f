//! Assignment of home shards to buyers and cards. The home shard enforces their purchase limit.
//!
//! The registrar shard decides: the first home claim that it applies is permanent, and is valid for all nights of a
//! tour. Any other shard learns the home through the same `ClaimHomes` command, before it counts tickets for that buyer
//! or card.

use std::collections::BTreeSet;

use probes::planted;

use super::{Claimant, Counter};
use crate::command::Command;
use crate::ids::{EventId, ShardId};
use crate::limits::CLAIMS_PER_COMMAND_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    /// The home shard of a buyer or card at an event. Returns `None` if this shard has not recorded a home for that
    /// buyer or card.
    pub fn home_of(&self, event: EventId, claimant: Claimant) -> Option<ShardId> {
        self.quotas.home(event, claimant)
    }

    /// The home shard of a buyer or card at this event ([`Self::home_of`]). If no home shard is assigned at this event,
    /// returns the home shard assigned at another event of the same tour.
    ///
    /// Other events are ignored if their archiving has ever begun. An event is not told about new assignments while it
    /// is archived, so its assignments may be outdated.
    pub fn home_in_tour(&self, event: EventId, claimant: Claimant) -> Option<ShardId> {
        self.home_of(event, claimant).or_else(|| {
            self.other_nights(event)
                .filter(|night| self.archive.mark(night.event).is_none())
                .find_map(|night| self.home_of(night.event, claimant))
        })
    }

    /// All buyers and cards that this shard knows from an order, a payment or a home assignment, each with its event.
    /// The call scans all of those tables.
    pub fn claimants(&self) -> BTreeSet<(EventId, Claimant)> {
        let buyers = self
            .buyers
            .sorted()
            .into_iter()
            .filter(|(key, _)| !self.event(key.event).is_some_and(|it| it.plan.is_phase()))
            .map(|(key, _)| (key.event, key.buyer));
        let closed = self.closed_orders().map(|order| (order.event, order.buyer));
        let people = buyers.chain(closed).map(|(event, it)| (event, Claimant::Person(it)));
        let cards = self
            .instruments
            .iter()
            .map(|(_, it)| (it.event, Claimant::Card(it.instrument)));
        let pending = self.pending_transactions().filter_map(|it| match &it.command {
            Command::OpenOrder(open) => Some((open.event, Claimant::Person(open.buyer))),
            _ => None,
        });
        let known = self.quotas.homes().map(|(event, claimant, _)| (event, claimant));
        people.chain(cards).chain(pending).chain(known).collect()
    }

    /// Handles [`Command::ClaimHomes`](crate::Command::ClaimHomes): assigns home shards to buyers and cards that have
    /// none, and returns the home of each.
    pub(crate) fn claim_homes(&mut self, event: EventId, claims: &[(Claimant, ShardId)]) -> Outcome {
        if !self.has_transactions() {
            return Err(Rejection::VersionOld);
        }
        if claims.len() > CLAIMS_PER_COMMAND_MAX {
            return Err(Rejection::Malformed);
        }
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        let has_seats = |shard| plan.sections.iter().any(|section| section.shard == shard);
        if !claims.iter().all(|(_, home)| has_seats(*home)) {
            return Err(Rejection::WrongShard);
        }
        let claims = claims.iter();
        let homes = claims.map(|(claimant, wanted)| {
            let known = self
                .home_in_tour(event, *claimant)
                .filter(|_| !planted!(SecondAllowance));
            let known = known.filter(|_| !planted!(SecondClaimWins));
            self.claim_home(event, *claimant, known.unwrap_or(*wanted))
        });
        Ok(Acceptance::HomesClaimed { homes: homes.collect() })
    }

    pub(crate) fn claim_home(&mut self, event: EventId, claimant: Claimant, wanted: ShardId) -> ShardId {
        if let Some(home) = self.home_of(event, claimant)
            && !planted!(SecondClaimWins)
        {
            return home;
        }
        self.quotas.set_home(event, claimant, wanted);
        // An earlier release may have counted tickets here.
        let counter = Counter::Of(claimant);
        if self.own_count(event, counter) > 0 {
            self.quotas.changed.push((event, counter));
        }
        wanted
    }
}
