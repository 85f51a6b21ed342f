//! Details of an imported ticket, stored encrypted because they name people.

use api_types::gate::Details;
use base::Context;
use base::keys::code::ShortCode;
use ledger::{EventId, ShardId, TicketId};
use people::secrets::Purpose;
use sha2::{Digest, Sha256};

pub fn plain_details(details: &Details) -> Vec<u8> {
    serde_json::to_vec(details).expect("texts are JSON")
}

pub fn seal_details(details: &Details, context: &Context) -> Vec<u8> {
    let plain = plain_details(details);
    let secrets = &context.config.people;
    let sealed = secrets.seal(Purpose::ImportedTicket, context.random_bytes(), &plain);
    sealed.to_vec()
}

/// `None` if they were damaged, or encrypted with the secret of another cluster.
pub fn open_details(context: &Context, sealed: &[u8]) -> Option<Details> {
    let plain = context.config.people.open(Purpose::ImportedTicket, sealed);
    let details = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
    if details.is_none() {
        tracing::error!("an imported ticket cannot be decrypted; do all nodes have the same `secret`?");
    }
    details
}

/// The same code always has the same id, so that a list can be imported again.
pub fn ticket_id(event: EventId, shard: ShardId, code: ShortCode) -> TicketId {
    let hash = Sha256::new().chain_update(b"usher imported ticket 1");
    let hash = hash.chain_update(event.0.to_be_bytes());
    let hash = hash.chain_update(code.0).finalize();
    let chosen = std::array::from_fn(|at| hash[at]);
    TicketId::new(shard, u128::from_be_bytes(chosen))
}
