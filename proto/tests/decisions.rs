//! Goal: this release decides about every command as earlier releases did, as long as the cluster version was not
//! raised. During an upgrade, replicas of both releases apply the same log (ADR 0015).
//!
//! Method: a log of random commands that an earlier release recorded together with its outcomes and the digests of its
//! two shards, and with each repair from an earlier copy of a shard. This release applies the same log and must give
//! the same outcomes and digests.

use std::path::PathBuf;

use bytes::{Buf, Bytes};
use ledger::digest::Digest;
use ledger::{Ledger, ShardId, Stamp, Timestamp, version};
use test_ledger::Entry;

use crate::sequences::{CopyStep, Sequence};

const COMMANDS: usize = 4_000;

/// The first byte of a step in a file is the index of an entry's shard, or one of these. `KEEP` is followed by such an
/// index.
const KEEP: u8 = 254;
const CONTINUE: u8 = 255;

enum Step {
    Apply(Box<Entry>),
    Copy(CopyStep),
}

/// A log that an earlier release recorded.
struct Recorded {
    file: &'static str,
    /// The cluster version at which the release recorded it.
    version: u16,
    /// Number of hashes at the start of the file: see [`hashes`].
    hashes: usize,
}

const VERSION_1: Recorded = Recorded {
    file: "decisions_v1.bin",
    version: 1,
    hashes: 2,
};
const VERSION_3: Recorded = Recorded {
    file: "decisions_v3.bin",
    version: 3,
    hashes: 4,
};
const VERSION_4: Recorded = Recorded {
    file: "decisions_v4.bin",
    version: 4,
    hashes: 4,
};
const VERSION_5: Recorded = Recorded {
    file: "decisions_v5.bin",
    version: 5,
    hashes: 4,
};
const VERSION_6: Recorded = Recorded {
    file: "decisions_v6.bin",
    version: 6,
    hashes: 4,
};
const VERSION_7: Recorded = Recorded {
    file: "decisions_v7.bin",
    version: 7,
    hashes: 4,
};

impl Recorded {
    fn path(&self) -> PathBuf {
        PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden")).join(self.file)
    }

    /// The log, and the hashes of the two shards after it.
    fn read(&self) -> (Vec<Step>, Vec<[u8; 32]>) {
        let file = std::fs::read(self.path()).expect("the recorded log is part of the repository");
        let mut file = Bytes::from(file);
        let mut hashes = vec![[0; 32]; self.hashes];
        hashes.iter_mut().for_each(|hash| file.copy_to_slice(hash));
        let mut steps = Vec::new();
        while file.has_remaining() {
            let shard = match file.get_u8() {
                KEEP => {
                    let shard = ShardId(1 + u16::from(file.get_u8()));
                    steps.push(Step::Copy(CopyStep::Keep(shard)));
                    continue;
                }
                CONTINUE => {
                    steps.push(Step::Copy(CopyStep::Continue));
                    continue;
                }
                index => ShardId(1 + u16::from(index)),
            };
            let at = Timestamp(file.get_u64());
            let mut entropy = [0; 32];
            file.copy_to_slice(&mut entropy);
            let mut text = || {
                let length = file.get_u32() as usize;
                file.split_to(length)
            };
            steps.push(Step::Apply(Box::new((
                shard,
                Stamp { at, entropy },
                proto::decode_command(&text()).expect("a valid command"),
                proto::decode_outcome(&text()).expect("a valid outcome"),
            ))));
        }
        (steps, hashes)
    }
}

/// The digests of the shards, then the hashes of their snapshots.
fn hashes(shards: [&Ledger; 2]) -> Vec<[u8; 32]> {
    let snapshot = |shard: &Ledger| {
        let mut hash = Digest::new();
        let parts = proto::snapshot::save(shard);
        parts.iter().for_each(|part| hash.put_bytes(part));
        hash.finish()
    };
    [shards.map(Ledger::digest), shards.map(snapshot)].concat()
}

#[test]
fn a_cluster_whose_version_was_not_raised_decides_as_the_release_before() {
    for recorded in [VERSION_1, VERSION_3, VERSION_4, VERSION_5, VERSION_6, VERSION_7] {
        let (steps, expected) = recorded.read();
        let mut shards = [Ledger::new(ShardId(1)), Ledger::new(ShardId(2))];
        let index = |shard: ShardId| usize::from(shard.0) - 1;
        let mut copy = None;
        for (number, step) in steps.into_iter().enumerate() {
            match step {
                Step::Apply(entry) => {
                    let (shard, stamp, command, expected) = *entry;
                    let outcome = shards[index(shard)].apply(stamp, &command);
                    assert_eq!(outcome, expected, "{}, {number}: {command:?}", recorded.file);
                }
                Step::Copy(CopyStep::Keep(shard)) => copy = Some(shards[index(shard)].clone()),
                Step::Copy(CopyStep::Continue) => {
                    let mut copy = copy.take().expect("a copy was kept");
                    let shard = &mut shards[index(copy.shard())];
                    copy.begin_generation(shard.generation() + 1);
                    *shard = copy;
                }
            }
        }
        assert_eq!(hashes(shards.each_ref())[..recorded.hashes], expected);
    }
}

#[test]
#[ignore = "writes a recorded log; run it only with the release that the log is to come from"]
fn record() {
    let recorded = VERSION_7;
    assert_eq!(recorded.version, version::NEWEST);
    let mut sequence = Sequence::new(9, recorded.version);
    sequence.play(COMMANDS);
    let world = sequence.world;
    let mut file = hashes([&world.shards[0], &world.shards[1]]).concat();
    let mut copy_steps = sequence.copy_steps.into_iter().peekable();
    for (number, (shard, stamp, command, outcome)) in world.entries().iter().enumerate() {
        while let Some((_, step)) = copy_steps.next_if(|(before, _)| *before == number) {
            match step {
                CopyStep::Keep(shard) => file.extend([KEEP, shard.0 as u8 - 1]),
                CopyStep::Continue => file.push(CONTINUE),
            }
        }
        file.push(shard.0 as u8 - 1);
        file.extend(stamp.at.0.to_be_bytes());
        file.extend(stamp.entropy);
        for text in [proto::encode_command(command), proto::encode_outcome(outcome)] {
            file.extend((text.len() as u32).to_be_bytes());
            file.extend(text);
        }
    }
    std::fs::write(recorded.path(), file).expect("the directory is writable");
}
