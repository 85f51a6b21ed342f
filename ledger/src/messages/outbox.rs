//! The outbox: messages to other shards that those shards have not acknowledged yet. The outbox is replicated, so a new
//! leader of the sending shard continues to deliver the messages.

use std::collections::{BTreeMap, VecDeque};

use probes::planted;

use super::Message;
use crate::ids::ShardId;
use crate::limits::OUTBOX_MESSAGES_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::shard_generation::{self, rebase};

/// Messages to one shard in order, numbered without gaps from 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Outbox {
    first: u64,
    messages: VecDeque<Message>,
}

impl Default for Outbox {
    fn default() -> Self {
        Self {
            first: 1,
            messages: VecDeque::new(),
        }
    }
}

impl Outbox {
    pub(crate) fn restored(first: u64, messages: VecDeque<Message>) -> Self {
        Self { first, messages }
    }

    /// Number of the first unacknowledged message, or of the next message if the outbox is empty.
    pub fn first(&self) -> u64 {
        self.first
    }

    pub fn len(&self) -> usize {
        self.messages.len()
    }

    pub fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    /// The unacknowledged messages; the first one has the number [`Outbox::first`].
    pub fn messages(&self) -> impl Iterator<Item = &Message> + '_ {
        self.messages.iter()
    }

    /// Reads up to `limit` messages from the outbox, starting at the sequence number `number`. Returns the sequence
    /// number of the first message that was read, and the messages.
    pub fn from(&self, number: u64, limit: usize) -> (u64, impl Iterator<Item = &Message> + '_) {
        let skipped = number.saturating_sub(self.first).min(self.messages.len() as u64);
        (
            self.first + skipped,
            self.messages.iter().skip(skipped as usize).take(limit),
        )
    }

    /// Number of the next message to be sent.
    pub fn next(&self) -> u64 {
        self.first + self.messages.len() as u64
    }
}

#[derive(Clone, Debug, Default)]
pub struct Outboxes {
    boxes: BTreeMap<ShardId, Outbox>,
}

impl Outboxes {
    pub fn get(&self, to: ShardId) -> Option<&Outbox> {
        self.boxes.get(&to)
    }

    /// All outboxes by receiver, including empty ones.
    pub fn iter(&self) -> impl Iterator<Item = (ShardId, &Outbox)> + '_ {
        let Self { boxes } = self;
        boxes.iter().map(|(to, outbox)| (*to, outbox))
    }

    pub(crate) fn is_full(&self, to: ShardId) -> bool {
        self.boxes.get(&to).map_or(0, Outbox::len) >= probes::limit(OUTBOX_MESSAGES_MAX, 2)
    }

    pub(crate) fn restore(&mut self, to: ShardId, outbox: Outbox) {
        self.boxes.insert(to, outbox);
    }

    /// Adds a message to the outbox for its receiver. This function never refuses a message. Outboxes stay bounded
    /// because the shard rejects new orders while an outbox is too full.
    pub(crate) fn send(&mut self, to: ShardId, message: Message) {
        self.boxes.entry(to).or_default().messages.push_back(message);
    }

    /// Rebuilds the outbox for the shard `to` after a shard was repaired. The messages up to number `received` are
    /// removed, because they have arrived. Later messages are removed if `kept` returns `false` for them. The remaining
    /// messages get new numbers in the range of the shard generation `epoch`.
    pub(crate) fn restart(&mut self, to: ShardId, epoch: u8, received: u64, kept: fn(&Message) -> bool) {
        let before = self.boxes.entry(to).or_default();
        let next = rebase(received, shard_generation::of(before.first)) + 1;
        let messages = before.from(next, usize::MAX).1.filter(|it| kept(it));
        *before = Outbox::restored(rebase(received, epoch) + 1, messages.cloned().collect());
    }

    /// Removes the messages up to number `through`, which the receiver has applied.
    pub(crate) fn acknowledge(&mut self, to: ShardId, through: u64) -> Outcome {
        let Some(outbox) = self.boxes.get_mut(&to) else {
            return Err(Rejection::DeliveryGap { expected: 1 });
        };
        if through >= outbox.next() {
            return Err(Rejection::DeliveryGap {
                expected: outbox.next(),
            });
        }
        while outbox.first <= through {
            outbox.messages.pop_front();
            outbox.first += 1;
        }
        if !outbox.is_empty() && planted!(AcknowledgeForgetsOneMore) {
            outbox.messages.pop_front();
            outbox.first += 1;
        }
        Ok(Acceptance::Acknowledged)
    }
}
