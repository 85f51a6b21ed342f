//! Goal: a repair waits only for the accounts that houses use, and names the one that it waits for.
//!
//! Method: the providers of the fallback `reserve` and of the unused account `spare` are down.

use catalogue::{Catalogue, CatalogueCommand, version};
use cluster::members::{GroupPlacement, NodeRecord};
use ledger::ShardId;
use payments::Accounts;

use super::*;

/// The catalogue of one node that has reported these accounts.
fn catalogue_with(accounts: &Accounts) -> Catalogue {
    let (node, shards) = (1, SHARDS);
    let record = NodeRecord {
        peer: "node-1:1".to_owned(),
        ..NodeRecord::default()
    };
    let placement = GroupPlacement {
        voters: [node].into(),
        leader: None,
    };
    let mut catalogue = Catalogue::default().at_version(version::NEWEST);
    for command in [
        CatalogueCommand::FixShards { shards },
        CatalogueCommand::AddNode {
            node,
            record,
            shards,
            supports: version::NEWEST,
        },
        CatalogueCommand::SetPlacement {
            expected: 0,
            replication: 1,
            groups: (0..=shards)
                .map(|group| (u32::from(group), placement.clone()))
                .collect(),
        },
        CatalogueCommand::ReportSettings {
            node,
            report: accounts.report(),
        },
    ] {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

#[tokio::test]
async fn an_unused_account_keeps_no_shard_closed() {
    let (reserve, spare) = (ScriptedGateway::new(), ScriptedGateway::new());
    let both = || {
        vec![
            named("reserve", reserve.clone(), &[]),
            named("spare", spare.clone(), &[]),
        ]
    };
    let accounts = Accounts::new(ScriptedGateway::new(), Some("reserve".to_owned()), both());
    let backend = LocalBackend::with_catalogue(catalogue_with(&accounts), SHARDS, version::NEWEST);
    let server = start(backend, Some("reserve"), both()).await;
    let is_closed = || server.backend.read_ledger(ShardId(1), |it| it.closed_since().is_some());
    let bank = back_office::bank_statements::Comparison(server.context.clone());
    server.backend.close_for_repair(ShardId(1));
    *spare.down.lock().unwrap() = true;

    *reserve.down.lock().unwrap() = true;
    let repaired = Box::pin(::after_sale::restore::repair_shards(&server.context, &bank)).await;
    assert_eq!(repaired.expect_err("it waits").cause, "payment account reserve");
    assert!(is_closed());

    *reserve.down.lock().unwrap() = false;
    let repaired = Box::pin(::after_sale::restore::repair_shards(&server.context, &bank)).await;
    repaired.expect("all used accounts answer");
    assert!(!is_closed());
}
