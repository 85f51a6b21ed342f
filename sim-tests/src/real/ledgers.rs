//! Evidence that the operators' API does not show: money, closed orders and deadlines. It is read from a backup of the
//! running cluster.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::path::Path;

use catalogue::text;
use ledger::{Ledger, ShardId};
use ops::backup::chain::Chain;
use ops::backup::create::create;

use crate::checker::acked_is_durable::has_no_attempt_left;
use crate::checker::{Evidence, nothing_is_left_over};

/// The state of every shard.
pub struct Ledgers(BTreeMap<ShardId, Ledger>);

impl Ledgers {
    /// Takes a backup into `dir`, in place of an earlier one.
    pub async fn fetch(admins: &[SocketAddr], dir: &Path) -> Result<Self, String> {
        if let Err(error) = std::fs::remove_dir_all(dir)
            && error.kind() != ErrorKind::NotFound
        {
            return Err(format!("{}: {error}", dir.display()));
        }
        let admins: Vec<String> = admins.iter().map(ToString::to_string).collect();
        let created = Box::pin(create(dir, &admins, None)).await;
        let state = created.and_then(|_| Chain::open(dir)?.load());
        let state = state.map_err(|error| format!("no backup: {error}"))?;
        let ledgers = state.replicas.ledgers.iter();
        let ledgers = ledgers.map(|(shard, ledger)| (shard, ledger.copy().0));
        Ok(Self(ledgers.collect()))
    }

    /// Whether cancelled events have no orders left, and every held seat belongs to an order whose deadline has not
    /// passed.
    pub fn quiet(&self) -> Result<(), String> {
        for (shard, ledger) in &self.0 {
            if !ledger.orders_of_cancelled_events(1).is_empty() {
                return Err(format!("shard {shard} has not ended the orders of a cancelled event"));
            }
            for leg in nothing_is_left_over::unsold(ledger) {
                let home = self.0.get(&leg.order.home());
                let home = home.ok_or_else(|| format!("{} has no home shard", leg.order))?;
                if let Some(found) = nothing_is_left_over::judge(&leg, home) {
                    return Err(found);
                }
            }
        }
        Ok(())
    }

    pub fn add_to(&self, evidence: &mut Evidence) {
        for ledger in self.0.values() {
            evidence.add_money(ledger);
            let declined = ledger.closed_orders().filter(|it| has_no_attempt_left(it));
            evidence.declined.extend(declined.map(|it| text::id(it.id.0)));
            evidence.add_cancelled_events(ledger);
        }
    }
}
