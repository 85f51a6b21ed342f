//! Waiting for the nodes' read models, whose work for a reservation follows its answer.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::calls;
use api_types::history::ListQuery;
use http_client::Connection;

use crate::bench::harness::{Error, Wait, send};

/// A read model notices within this time that it is behind.
const NOTICE_TIME: Duration = Duration::from_millis(300);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(300);

/// Returns when each node says that a buyer's list is complete. `bearer` is the buyer's header line.
pub(super) async fn await_complete(nodes: &[SocketAddr], bearer: &str) -> Result<(), Error> {
    if nodes.is_empty() {
        return Ok(());
    }
    tokio::time::sleep(NOTICE_TIME).await;
    let call = calls::orders_list().query(&ListQuery {
        after: None,
        limit: Some(1),
    });
    let wait = Wait::new(TIMEOUT, POLL_INTERVAL);
    for node in nodes {
        let mut connection = Connection::new(*node);
        while !send(&mut connection, &call, bearer, "a buyer's orders").await?.complete {
            wait.pause("the read models").await?;
        }
    }
    Ok(())
}
