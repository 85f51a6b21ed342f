//! The changes in the provider's books, and which of them are reported to Usher. No webhook is delivered by itself.

use std::ops::Range;

use test_server::TestServer;

use super::oracle::{Movement, Returned};
use super::provider::Provider;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    Usher,
    /// A call by Usher whose answer was lost.
    Unanswered,
    Other,
}

/// What has happened at the provider during one step.
struct Change {
    cause: Cause,
    events: Range<usize>,
    /// The movements that have begun or ended, in their new state.
    movements: Vec<Movement>,
}

#[derive(Default)]
pub struct Webhooks {
    movements: Vec<Movement>,
    event_count: usize,
    undelivered: Vec<Change>,
    delivered: Vec<Change>,
}

impl Webhooks {
    /// Notes what has happened since the last call. Returns whether money has left.
    pub fn collect(&mut self, provider: &dyn Provider, cause: Cause) -> bool {
        let all = [provider.refunds(), provider.chargebacks()].concat();
        let new = all.iter().filter(|it| !self.movements.contains(it));
        let change = Change {
            cause,
            events: self.event_count..provider.events().end,
            movements: new.cloned().collect(),
        };
        (self.movements, self.event_count) = (all, change.events.end);
        let has_left = change.movements.iter().any(|it| it.is_live);
        if !change.events.is_empty() {
            self.undelivered.push(change);
        }
        has_left
    }

    pub fn undelivered_count(&self) -> usize {
        self.undelivered.len()
    }

    /// Returns whether Usher has accepted them. Otherwise they stay undelivered.
    pub async fn deliver(&mut self, at: usize, from: &dyn Provider, to: &TestServer) -> bool {
        let is_accepted = send(self.undelivered[at].events.clone(), from, to).await;
        if is_accepted {
            self.delivered.push(self.undelivered.remove(at));
        }
        is_accepted
    }

    pub async fn repeat(&self, at: usize, from: &dyn Provider, to: &TestServer) -> bool {
        match self.delivered.iter().nth_back(at) {
            Some(change) => send(change.events.clone().rev(), from, to).await,
            None => false,
        }
    }

    pub fn returned(&self) -> Returned {
        let is_unreported = |movement: &Movement, cause: Cause| {
            let mut changes = self.undelivered.iter();
            changes.any(|it| it.cause == cause && it.movements.contains(movement))
        };
        let sum = |is_live: bool, unreported: Option<Cause>| {
            let movements = self.movements.iter().filter(|it| it.is_live == is_live);
            let movements = movements.filter(|it| unreported.is_none_or(|cause| is_unreported(it, cause)));
            movements.map(|it| it.amount).sum()
        };
        Returned {
            actual: sum(true, None),
            unreported: sum(true, Some(Cause::Other)),
            unanswered: sum(true, Some(Cause::Unanswered)),
            unreported_ends: sum(false, Some(Cause::Other)),
        }
    }
}

async fn send(events: impl Iterator<Item = usize>, from: &dyn Provider, to: &TestServer) -> bool {
    let mut is_accepted = true;
    for event in events {
        let answer = to.send(from.webhook(event)).await;
        let is_repeated_later = answer.status == 503;
        assert!(answer.status == 200 || is_repeated_later, "{answer:?}");
        is_accepted &= !is_repeated_later;
    }
    is_accepted
}
