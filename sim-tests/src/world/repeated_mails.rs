//! People who ask for their tickets again at the moment when the previous mail arrives, while its result is on its way
//! into the log. That result must not count for the new request.

use std::time::Duration;

use ledger::OrderId;
use ledger::mail::OrderMail;
use serde_json::Value;

use super::{RunningNode, World};
use crate::client::{Client, Reply};

const REQUESTS: usize = 4;
/// Much less than a log entry takes.
const LOOK_EVERY: Duration = Duration::from_millis(2);
const PATIENCE: Duration = Duration::from_secs(3);
/// After this time without a mail, the worker records the next result at once.
const QUIET: Duration = Duration::from_millis(600);

pub(super) async fn ask_again(world: &World, client: &Client<World>, order: OrderId) {
    let path = format!("/api/v1/orders/{}/mail", catalogue::text::id(order.0));
    for number in 0..REQUESTS {
        if number.is_multiple_of(2) {
            tokio::time::sleep(QUIET).await;
        }
        let before = world.mailbox.count_about(order);
        let reply = client.call("POST", &path, None, &Value::Null).await;
        if !matches!(reply, Reply::Answered(202, _)) {
            return;
        }
        world.lock(&world.mails_promised).insert(order, before + 1);
        let arrival = async {
            while world.mailbox.count_about(order) == before {
                tokio::time::sleep(LOOK_EVERY).await;
            }
        };
        if tokio::time::timeout(PATIENCE, arrival).await.is_err() {
            return;
        }
    }
}

/// If the latest mail about an order counts as sent, one has followed the last request.
pub(super) fn check(world: &World, running: &RunningNode) {
    for (id, promised) in world.lock(&world.mails_promised).iter() {
        let mail = running
            .replicas
            .ledgers
            .get(id.home())
            .expect("a core node has every shard")
            .read(|ledger, _, _| ledger.order(*id).map(|order| order.mail));
        if mail == Some(OrderMail::Sent) && world.mailbox.count_about(*id) < *promised {
            let found = format!("the tickets of {id} were asked for again, and no mail followed");
            world.report_violation("mails_are_sent", found);
        }
    }
}
