//! The check before a refund call of a shard node (ADR 0152).
//!
//! The check reads the orders of earlier exchanges, which can be in other shards or in the archive. A shard node has
//! neither, so it asks the leader of the system group, which is a core node.

use std::sync::Arc;
use std::time::Duration;

use base::Context;
use bytes::Bytes;
use cluster::SYSTEM_GROUP;
use futures::FutureExt;
use ledger::OrderId;
use payments::MayRefund;
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use proto::wire::Wire;
use raft_node::Client;

/// The check includes calls of the payment provider.
const DEADLINE: Duration = Duration::from_secs(30);

pub(crate) fn at_core_node(client: Client, context: &Context) -> Arc<MayRefund> {
    let context = context.clone();
    Arc::new(move |order| {
        let (client, context) = (client.clone(), context.clone());
        async move {
            let checked = ask(&client, &context, order).await;
            if let Err(why) = &checked {
                tracing::debug!(%order, why, "a refund waits");
            }
            checked.is_ok()
        }
        .boxed()
    })
}

async fn ask(client: &Client, context: &Context, order: OrderId) -> Result<(), String> {
    let kind = Some(Kind::RefundCheck(Wire::encode(&order)));
    let query = v1::FrontQuery { kind }.encode_to_vec().into();
    client.query_leader(SYSTEM_GROUP, query, DEADLINE).await?;
    // The check can have changed or ended the claim.
    catch_up(context, order).await
}

/// The core node's part.
pub(crate) async fn answer(context: &Context, order: v1::Id) -> Result<Bytes, String> {
    let order = <OrderId as Wire<v1::Id>>::decode(order, "order").map_err(|it| it.to_string())?;
    catch_up(context, order).await?;
    let is_allowed = sale::outflows::may_refund(context)(order).await;
    let allowed = is_allowed.then(Bytes::new);
    allowed.ok_or_else(|| "the check holds it".to_owned())
}

async fn catch_up(context: &Context, order: OrderId) -> Result<(), String> {
    let deadline = context.config.limits.deadline;
    let caught_up = context.backend.catch_up(order.home(), deadline).await;
    caught_up.map_err(|error| error.to_string())
}
