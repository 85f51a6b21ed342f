//! The macro that generates the struct `Ledger`, the list `TABLES` and the `match` expressions over `Part` from the
//! table declarations in `mod.rs`.

macro_rules! declare_tables {
    ($(
        $(#[$doc:meta])*
        $field:ident: $type:ty
        $(as $List:ident { name: $name:literal, since: $since:expr, rewind: $rewind:expr $(,)? })?
        $(=> $table:path { $($Part:ident => $restore:path),* $(,)? })?;
    )*) => {
        /// The state of one shard.
        #[derive(Clone, Debug)]
        pub struct Ledger {
            // The head of a snapshot and the beginning of the digest have these values. All other state is a row in
            // `mod.rs`.
            pub(crate) shard: ShardId,
            /// The cluster version whose rules this shard applies to commands.
            pub(crate) version: u16,
            pub(crate) clock: Clock,
            pub(crate) applied: u64,
            pub(crate) feed: Feed,
            /// The random bytes that the leader has put into the log entry that is being applied. They are not part of
            /// the ledger's replicated state.
            pub(crate) entropy: [u8; 32],
            $($(#[$doc])* pub(crate) $field: $type,)*
        }

        static TABLES: &[(&str, Table)] = &[$((stringify!($field), {
            $(Table {
                save: |ledger| lists::save(&ledger.$field, Part::$List),
                digest: |ledger, digest| lists::digest(&ledger.$field, $name, digest),
                scope: Scope::Archived {
                    slice: |ledger, slice| lists::slice(&ledger.$field, slice, Part::$List),
                    drop: |ledger, slice| lists::drop(&mut ledger.$field, slice),
                },
                close: Some(|ledger, order| lists::close(&mut ledger.$field, order)),
                dry_run: Some(|ledger, order, copy| lists::copy(&ledger.$field, order, &mut copy.$field)),
                rewind: Some(|ledger, rewind| lists::rewind(ledger, |it| &mut it.$field, $rewind, rewind)),
                repair: None,
            })?
            $($table)?
        }),)*];

        impl Ledger {
            pub fn new(shard: ShardId) -> Self {
                Self {
                    shard,
                    version: version::OLDEST,
                    clock: Clock::default(),
                    applied: 0,
                    feed: Feed::default(),
                    entropy: [0; 32],
                    $($field: Default::default(),)*
                }
            }

            /// Restores one part of a snapshot into this ledger. The snapshot's first part, its head, is refused here.
            pub(crate) fn restore_part(&mut self, part: Part) -> Result<(), RestoreError> {
                match part {
                    Part::Head(_) => Err(RestoreError::Head),
                    $(
                        $(Part::$List(entries) => lists::restore(&mut self.$field, entries),)?
                        $($(Part::$Part(content) => $restore(self, content),)*)?
                    )*
                }
            }

            /// A consistency check of the tables that store a list for each order or event. Returns the name of the
            /// first inconsistent table, or `None`. A table is inconsistent if it has a list for an unknown order or
            /// event. It is also inconsistent if it has any list before the cluster version that introduced the table.
            pub(crate) fn table_with_stray_list(&self) -> Option<&'static str> {
                $($(if lists::has_stray(self, &self.$field, $since) {
                    return Some($name);
                })?)*
                None
            }
        }

        impl Part {
            /// Number of records in this part of a snapshot. The total for a table is the same however the table is
            /// split into parts.
            pub(crate) fn entries(&self) -> usize {
                match self {
                    Self::Head(_) => 1,
                    $(
                        $(Self::$List(entries) => entries.len(),)?
                        $($(Self::$Part(content) => content.entries(),)*)?
                    )*
                }
            }

            /// Splits this part of a snapshot in two: removes the second half of its records, and returns them as a new
            /// part. Returns `None` if the part cannot be split.
            pub fn split_off_half(&mut self) -> Option<Self> {
                match self {
                    Self::Head(_) => None,
                    $(
                        $(Self::$List(entries) => entries.split_off_half().map(Self::$List),)?
                        $($(Self::$Part(content) => content.split_off_half().map(Self::$Part),)*)?
                    )*
                }
            }

            pub(crate) fn belongs_in_slice(&self) -> bool {
                let is_archived = match self {
                    Self::Head(_) => true,
                    $(
                        $(Self::$List(_) => true,)?
                        $($(Self::$Part(_) => matches!($table.scope, Scope::Archived { .. }),)*)?
                    )*
                };
                // Of the seats, only the ended legs belong to the shard.
                is_archived && !matches!(self, Self::Ended(_))
            }
        }
    };
}
