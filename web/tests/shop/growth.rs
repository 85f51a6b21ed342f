//! Goal: the benchmark `cli/tests/growth/` forgets no route and no page.
//! Method: the names in its file are compared with the table of routes, and with the paths of the shop's router.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use test_server::TestServer;

use crate::header_sizes::paths;
use crate::shop;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cli/tests/growth/requests.json");

/// Names of routes and paths of pages. A word after one makes a variant.
#[derive(Deserialize)]
struct Requests {
    /// By stage of the benchmark.
    timed: BTreeMap<String, Vec<String>>,
    /// By reason.
    untimed: BTreeMap<String, Vec<String>>,
}

#[tokio::test]
async fn every_route_and_page_has_a_request_or_a_reason_for_none() {
    let (server, routes) = (TestServer::start().await, api::routes());
    let mut pages = paths(&shop(&server, None));
    pages.retain(|path| routes.iter().all(|route| route.path != path.as_str()));
    let mut served: BTreeSet<&str> = routes.iter().map(|route| route.name).collect();
    served.extend(pages.iter().map(String::as_str));

    let text = std::fs::read_to_string(FILE).expect("the project can be read");
    let Requests { timed, untimed } = serde_json::from_str(&text).expect("valid requests");
    let names = timed.values().chain(untimed.values()).flatten();
    let listed: BTreeSet<&str> = names.filter_map(|it| it.split(' ').next()).collect();

    let forgotten: Vec<_> = served.difference(&listed).collect();
    assert!(forgotten.is_empty(), "add to {FILE}: {forgotten:?}");
    let unknown: Vec<_> = listed.difference(&served).collect();
    assert!(unknown.is_empty(), "remove from {FILE}: {unknown:?}");
}
