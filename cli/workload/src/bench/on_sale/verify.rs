//! The checks of a sale: its draw, and what was sold.

use std::time::Duration;

use api_types::client::calls;
use http_client::Connection;
use ops::verify::online::verify_nodes;

use super::sale::Sale;
use super::visitor::Waiting;
use crate::bench::harness::{Error, draws, send};

/// People who look for themselves in the draw's file. Each search reads all of it.
const PROOFS: usize = 100;
/// A sale that buyers have found sold out may have one available seat for this many sold ones, such as a wheelchair
/// space.
const LEFT_ONE_IN: u64 = 20;
const PATIENCE: Duration = Duration::from_secs(120);

/// Repeats the draw from its published file, and compares it with the positions that people were told. `queue` is
/// sorted by them.
pub async fn draw(sale: &Sale<'_>, people: u32, queue: &[Waiting]) -> Result<(), Error> {
    let mut core = Connection::new(sale.cluster.newest().http);
    let file = draws::verify_file(&mut core, &sale.event.id, people.into()).await?;
    if !queue.is_sorted_by(|one, next| one.position < next.position) {
        return Err(Error::Failed("two people have one position".to_owned()));
    }
    let call = calls::queue_proof();
    for person in queue.iter().step_by(queue.len() / PROOFS + 1) {
        let bearer = person.bearer();
        let proof = sale.proxy.call(person.number, &call, &bearer).await?;
        draws::check_position(&file, &proof, person.position.into())?;
    }
    Ok(())
}

/// Compares the replicas with each other and with the payment provider, as `usher verify` does, and with what the
/// buyers have paid for.
pub async fn ledger(sale: &Sale<'_>) -> Result<(), Error> {
    let cluster = sale.cluster;
    let report = verify_nodes(&cluster.admin_addresses(), Some(cluster.provider.address), PATIENCE).await?;
    if report.is_broken() {
        return Err(Error::Failed(report.lines().join("\n")));
    }
    let (mut core, call) = (
        Connection::new(cluster.newest().http),
        calls::event_show(&sale.event.id),
    );
    let (counts, paid) = (send(&mut core, &call, "", "the event").await?.counts, sale.paid.get());
    if sale.is_sold_out.get() && counts.available * LEFT_ONE_IN > counts.sold {
        return Err(Error::Failed(format!(
            "buyers have found no seats, and the event has {counts:?}"
        )));
    }
    if (counts.sold, counts.held) == (paid.into(), 0) {
        Ok(())
    } else {
        Err(Error::Failed(format!(
            "buyers have paid for {paid} seats, and the event has {counts:?}"
        )))
    }
}
