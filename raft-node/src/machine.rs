//! The interface of the state machine that a group replicates.
//!
//! State machines must be deterministic: the same entries give the same outcomes and the same digest on every
//! replica, also when the state went through a snapshot. They never read a clock or a random number
//! generator, and never depend on the order of a hash map. Time and randomness come with each entry, in its
//! [`Stamp`].

use bytes::Bytes;
use sha2::{Digest, Sha256};

/// Time and randomness of one log entry, set by the leader that proposes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    /// Milliseconds since the Unix epoch. Never goes back along a log, except in an entry with
    /// [`Machine::reset_clock_command`].
    pub at_ms: u64,
    /// Unpredictable bytes, from which the state machine derives what each command needs.
    pub draw: [u8; 32],
}

/// A committed log entry.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// Index in the group's log. There are gaps where consensus has entries of its own.
    pub index: u64,
    pub term: u64,
    pub stamp: Stamp,
    pub commands: &'a [Bytes],
    /// Whether a caller waits for the outcomes. Always false on followers.
    pub awaited: bool,
}

/// The facts of one log entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Facts {
    /// Number of the first one. A group numbers its facts from 1 without gaps.
    pub first: u64,
    /// At least 1.
    pub count: u32,
    /// Index of the entry.
    pub index: u64,
    /// Time of the entry, in ms since the Unix epoch.
    pub at_ms: u64,
    /// As the state machine encodes them.
    pub bytes: Bytes,
}

impl Facts {
    /// Number of the fact that follows.
    pub fn end(&self) -> u64 {
        self.first.saturating_add(self.count.into())
    }

    /// Bytes in memory, which are more than those in a file.
    pub(crate) fn size(&self) -> usize {
        size_of::<Self>() + self.bytes.len()
    }
}

/// A deterministic state machine with encoded commands. Each replica of a group has one.
pub trait Machine: Send + 'static {
    /// Applies an entry. Returns one outcome per command, in order; may return none when they are not
    /// awaited. The outcome of a rejected command is its rejection.
    ///
    /// # Errors
    /// When this release cannot decode a command. Nothing is applied then, and the replica stops: if it
    /// skipped the entry, its state would differ from the other replicas'.
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry>;

    /// Removes the facts that the entry applied last has added to the group's [feed](crate::feed).
    fn take_facts(&mut self) -> Option<Facts> {
        None
    }

    /// Number that the next fact will have. It is part of the state.
    fn feed_end(&self) -> u64 {
        1
    }

    /// The time, in ms since the Unix epoch, at which the leader must propose [`Machine::tick_command`];
    /// `None` when nothing will become due.
    fn next_due_ms(&self) -> Option<u64>;

    /// Time of the newest stamp in the state, in ms since the Unix epoch, also after [`Machine::restore`]. A
    /// new leader's stamps continue from it. 0 when nothing in the state depends on time.
    fn stamped_ms(&self) -> u64 {
        0
    }

    /// The command that handles everything that has become due.
    fn tick_command(&self) -> Bytes;

    /// The command that a new leader proposes before all others, and any leader when its time steps forward.
    fn first_command(&self) -> Option<Bytes>;

    /// The command that sets the state's clock to the stamp of its entry, also backwards. When a client
    /// proposes exactly these bytes, the leader stamps the time on which a majority of the voters agrees, and
    /// continues from there. `None` if the state machine has no such command.
    fn reset_clock_command(&self) -> Option<Bytes> {
        None
    }

    /// A stable hash of the whole state. Replicas that have applied the same index must have equal digests.
    fn digest(&self) -> [u8; 32];

    /// Whether every replica runs a release that compares states and respects a quarantine. Such a state machine
    /// implements [`Machine::discard`].
    fn is_checkable(&self) -> bool {
        false
    }

    /// Encodes the whole state as parts of bounded size, for [`Machine::restore`].
    fn save(&self) -> Vec<Bytes>;

    /// Captures the state, to be encoded on another thread. No entry is applied while this runs, so a state
    /// machine with much state should only copy it here.
    fn freeze(&self) -> Box<dyn FrozenState> {
        Box::new(self.save())
    }

    /// Replaces the state with a saved one. After an error the state is unusable, and the node must stop.
    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError>;

    /// [`Machine::restore`] from parts that are read on demand. A state machine with much state should decode
    /// one at a time. After an error among the parts, it must not show the incomplete state to readers.
    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        self.restore(parts.collect::<Result<_, _>>()?)
    }

    /// Called after [`Machine::apply`] has panicked, or when the state differs. Hides the state from all readers until
    /// [`Machine::restore`], and returns an empty machine without readers, in which the state before the entry
    /// is rebuilt. With `None` the panic is not contained, and the node fails.
    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        None
    }
}

impl Machine for Box<dyn Machine> {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        (**self).apply(entry)
    }

    fn take_facts(&mut self) -> Option<Facts> {
        (**self).take_facts()
    }

    fn feed_end(&self) -> u64 {
        (**self).feed_end()
    }

    fn next_due_ms(&self) -> Option<u64> {
        (**self).next_due_ms()
    }

    fn stamped_ms(&self) -> u64 {
        (**self).stamped_ms()
    }

    fn tick_command(&self) -> Bytes {
        (**self).tick_command()
    }

    fn first_command(&self) -> Option<Bytes> {
        (**self).first_command()
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        (**self).reset_clock_command()
    }

    fn digest(&self) -> [u8; 32] {
        (**self).digest()
    }

    fn is_checkable(&self) -> bool {
        (**self).is_checkable()
    }

    fn save(&self) -> Vec<Bytes> {
        (**self).save()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        (**self).freeze()
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        (**self).restore(parts)
    }

    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        (**self).restore_from(parts)
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        (**self).discard()
    }
}

/// The parts of a snapshot, each read when it is requested.
pub type PartReader<'a> = dyn Iterator<Item = Result<Bytes, RestoreError>> + 'a;

/// The parts of a snapshot, each encoded when it is requested.
pub type EncodedParts<'a> = Box<dyn Iterator<Item = Bytes> + Send + 'a>;

/// A state that [`Machine::freeze`] has captured.
pub trait FrozenState: Send + Sync {
    /// The parts that [`Machine::save`] would have returned. Called again if the disk was full.
    fn parts(&self) -> EncodedParts<'_>;

    /// The hash by which replicas are compared. A state whose parts depend on its history needs its own.
    fn digest(&self) -> [u8; 32] {
        digest_of_parts(self.parts())
    }
}

/// SHA-256 of the parts, each preceded by its length.
pub fn digest_of_parts(parts: impl IntoIterator<Item = Bytes>) -> [u8; 32] {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    hash.finalize().into()
}

impl FrozenState for Vec<Bytes> {
    fn parts(&self) -> EncodedParts<'_> {
        Box::new(self.iter().cloned())
    }
}

/// A committed entry that this release cannot decode.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("entry {index} was written by a newer release ({reason}): run that release, or a newer one")]
pub struct UnsupportedEntry {
    pub index: u64,
    pub reason: String,
}

/// A snapshot that the state machine cannot decode.
#[derive(Debug, thiserror::Error)]
#[error("snapshot part {part}: {reason}")]
pub struct RestoreError {
    /// Number of the part, from 0.
    pub part: usize,
    pub reason: String,
}
