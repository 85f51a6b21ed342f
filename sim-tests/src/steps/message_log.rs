//! The numbers of messages between shards, which show what an acknowledgement refers to.

use std::collections::BTreeMap;

use ledger::OrderId;
use ledger::messages::Message;

use super::step::MessageKind;

/// Sending and receiving shard.
type Pair = (u32, u32);

/// Delivered messages that have not been acknowledged.
#[derive(Default)]
pub struct MessageLog {
    unacknowledged: BTreeMap<Pair, BTreeMap<u64, (OrderId, MessageKind)>>,
    /// Numbers under which two different messages were delivered.
    pub changed: Vec<String>,
}

impl MessageLog {
    /// Records a delivery. Returns its messages by order.
    pub fn deliver(&mut self, from: u32, to: u32, first: u64, messages: &[Message]) -> Vec<(OrderId, MessageKind)> {
        let pending = self.unacknowledged.entry((from, to)).or_default();
        let mut delivered = Vec::new();
        for (number, message) in (first..).zip(messages) {
            let Some(kind) = MessageKind::of(message) else {
                continue;
            };
            delivered.push(kind);
            let before = pending.insert(number, kind);
            if before.is_some_and(|before| before != kind) {
                self.changed.push(format!(
                    "message {number} from shard {from} to {to} was {before:?} and is {kind:?}"
                ));
            }
        }
        delivered
    }

    /// The messages that an acknowledgement up to `through` refers to. They are kept until [`MessageLog::forget`],
    /// because the acknowledgement can be repeated.
    pub fn acknowledged(&self, from: u32, to: u32, through: u64) -> Vec<(OrderId, MessageKind)> {
        let pending = self.unacknowledged.get(&(from, to));
        pending
            .into_iter()
            .flat_map(|pending| pending.range(..=through))
            .map(|(_, kind)| *kind)
            .collect()
    }

    /// The sender has removed them from its outbox.
    pub fn forget(&mut self, from: u32, to: u32, through: u64) {
        if let Some(pending) = self.unacknowledged.get_mut(&(from, to)) {
            *pending = pending.split_off(&(through + 1));
        }
    }
}
