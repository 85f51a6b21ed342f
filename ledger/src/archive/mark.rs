//! Progress of an event on its way into the archive, in one shard.

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ArchiveMark {
    /// Number of the latest attempt to archive the event that the shard has seen.
    pub seal: u64,
    pub state: MarkState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MarkState {
    /// The attempt to archive the event is over, and the event can change again: the attempt was given up, a message
    /// from another shard has ended it, or the event was restored.
    Open,
    /// The event is sealed: commands that would change it are refused.
    Sealed,
    /// The event has been archived, and its data has been removed from the shard. The shard keeps only the event's
    /// `ArchiveMark`.
    Dropped,
}
