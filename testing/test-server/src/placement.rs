//! Tests that run with an event on one shard and on several.

use cluster::route::registrar;
use ledger::ShardId;
use ledger::events::EventPlan;
use ledger::quotas::Claimant;
use serde_json::{Value, json};

use super::server::SHARDS;
use super::{LocalBackend, TestServer};

/// Makes the tests `name::one_shard` and `name::several_shards` of an `async fn name(Placement)`.
#[macro_export]
macro_rules! in_both_placements {
    ($name:ident) => {
        mod $name {
            use $crate::Placement;

            #[::tokio::test]
            async fn one_shard() {
                super::$name(Placement::OneShard).await;
            }

            #[::tokio::test]
            async fn several_shards() {
                super::$name(Placement::SeveralShards).await;
            }
        }
    };
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Placement {
    OneShard,
    /// No buyer and no card gets the home that it claims, so orders and their seats are in different shards.
    SeveralShards,
}

impl Placement {
    pub async fn server(self) -> TestServer {
        self.server_at(catalogue::version::NEWEST).await
    }

    /// With [`catalogue::version::PREVIOUS`], a server during a rolling upgrade, which [`LocalBackend::upgrade`]
    /// finishes.
    pub async fn server_at(self, version: u16) -> TestServer {
        let backend = LocalBackend::at_version(SHARDS, version).placed(self);
        TestServer::with_backend(backend, |_| ()).await
    }

    /// Sets `spread` in the request for an event. A shard that would have no section gets one with a single blocked
    /// seat.
    pub fn apply(self, event: &mut Value) {
        let shards = match self {
            Self::OneShard => 1,
            Self::SeveralShards => SHARDS,
        };
        event["spread"] = json!(shards);
        let sections = event["sections"].as_array_mut().expect("sections");
        for number in sections.len()..shards.into() {
            let name = format!("Spare{number}");
            let mut spare = json!({"name": name, "rows": 1, "seats_per_row": 1, "blocked": [format!("{name}-1-1")]});
            for field in ["price", "type_prices"] {
                if let Some(value) = sections[0].get(field) {
                    spare[field] = value.clone();
                }
            }
            sections.push(spare);
        }
    }
}

/// Changes the claims for which `shard` is the registrar, as if each claimant had first tried a section of another
/// shard.
pub(super) fn divert_claims(plan: &EventPlan, shard: ShardId, claims: &mut [(Claimant, ShardId)]) {
    for (claimant, wanted) in claims {
        if registrar(plan, *claimant) == shard {
            let others: Vec<_> = plan.shards().into_iter().filter(|it| it != wanted).collect();
            let number = match claimant {
                Claimant::Person(buyer) => buyer.0 as usize,
                Claimant::Card(card) => card.0 as usize,
            };
            *wanted = others[number % others.len()];
        }
    }
}
