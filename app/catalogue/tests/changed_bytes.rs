//! Goal: a node that gets damaged commands or snapshots from another one refuses them or stays consistent, and never
//! panics.
//!
//! Method: random changes of each golden example; the golden files have an example of every command. A changed command
//! is applied to the state that the examples before it have built, and to the state after all of them. A changed part
//! of a snapshot is restored together with the other parts.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use catalogue::Catalogue;
use catalogue::codec::{self, SystemCommand};
use catalogue::version::NEWEST;
use ledger::{ShardId, Timestamp};
use people::People;
use test_changes::try_changed;

/// The time of the golden examples.
const NOW: Timestamp = Timestamp(1_800_000_000_001);
/// The shard of the ledger's golden snapshots.
const SHARD: ShardId = ShardId(2);

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(relative)
}

/// The encoded examples in a file of `golden/`.
fn examples(file: &str) -> Vec<Vec<u8>> {
    let text = std::fs::read_to_string(path("tests/golden").join(file));
    let decode = |line: &str| {
        let byte = |at| u8::from_str_radix(&line[at..at + 2], 16).expect("hexadecimal digits");
        (0..line.len()).step_by(2).map(byte).collect()
    };
    let text = text.expect("the file is in the repository");
    text.lines().map(decode).collect()
}

/// The state of the system group.
#[derive(Clone, Default)]
struct System {
    catalogue: Catalogue,
    people: People,
}

impl System {
    /// The state after all examples of both files, at the newest version.
    fn populated() -> Self {
        let mut system = Self::default();
        for example in examples("catalogue_commands.txt") {
            system.apply(&example);
        }
        system.catalogue = system.catalogue.at_version(NEWEST);
        for example in examples("people_commands.txt") {
            system.apply(&example);
        }
        system
    }

    /// Applies a command and checks the invariants. Returns whether it was decoded and accepted.
    fn apply(&mut self, bytes: &[u8]) -> bool {
        match codec::decode_system_command(bytes) {
            Err(_) => false,
            Ok((entry, SystemCommand::Catalogue(command))) => {
                let outcome = self.catalogue.apply_audited(NOW, entry.as_ref(), &command);
                let violated = self.catalogue.violated_invariants();
                assert!(violated.is_empty(), "{violated:?} after {command:?}");
                outcome.is_ok()
            }
            Ok((_, SystemCommand::People(command))) => {
                let outcome = self.people.apply(NOW, NEWEST, &command);
                assert_eq!(self.people.check_invariants(), Ok(()), "{command:?}");
                outcome.is_ok()
            }
        }
    }
}

#[test]
fn changed_commands_are_refused_or_keep_the_invariants() {
    let populated = System::populated();
    for file in ["catalogue_commands.txt", "people_commands.txt"] {
        let mut before = System::default();
        let accepted = Cell::new(0);
        for (index, example) in examples(file).into_iter().enumerate() {
            codec::decode_system_command(&example).expect("it was not changed");
            let name = format!("{file}, line {}", index + 1);
            try_changed(&name, std::slice::from_ref(&example), |bytes| {
                // Most changes cannot be decoded, and need no copy of the state.
                if codec::decode_system_command(&bytes).is_ok() {
                    for state in [&before, &populated] {
                        accepted.set(accepted.get() + u32::from(state.clone().apply(&bytes)));
                    }
                }
            });
            before.apply(&example);
        }
        assert!(accepted.get() > 100, "{file}: {accepted:?} accepted");
    }
}

/// Changes each part of a valid snapshot in turn. `restore` returns whether it accepts the snapshot.
fn try_changed_parts(name: &str, valid: &[Bytes], restore: impl Fn(&[Bytes]) -> bool) {
    assert!(valid.len() > 1 && restore(valid), "{name} is valid");
    for (index, part) in valid.iter().enumerate() {
        let name = format!("{name}, part {index}");
        try_changed(&name, &[part.to_vec()], |bytes| {
            let mut parts = valid.to_vec();
            parts[index] = bytes.into();
            restore(&parts);
        });
    }
}

#[test]
fn changed_snapshots_of_the_system_group_are_refused_or_restored() {
    let System { catalogue, people } = System::populated();
    try_changed_parts("catalogue", &codec::save(&catalogue), |parts| {
        codec::restore(parts).is_ok()
    });
    try_changed_parts("people", &people::codec::save(&people), |parts| {
        people::codec::restore(parts).is_ok()
    });
}

/// The ledger's golden snapshots by name. Each part is a file `<name>_<two digits>.bin`.
fn ledger_snapshots() -> BTreeMap<String, Vec<Bytes>> {
    let folder = std::fs::read_dir(path("../../proto/tests/golden/v1"));
    let entries = folder.expect("the folder is in the repository");
    let mut files: Vec<_> = entries.map(|entry| entry.expect("readable").path()).collect();
    files.sort();
    let mut snapshots: BTreeMap<String, Vec<Bytes>> = BTreeMap::new();
    for file in files {
        let stem = file.file_stem().expect("a name").to_string_lossy();
        if let Some((name, _)) = stem.rsplit_once('_').filter(|_| stem.starts_with("snapshot_")) {
            let part = std::fs::read(&file).expect("readable");
            snapshots.entry(name.to_owned()).or_default().push(part.into());
        }
    }
    snapshots
}

#[test]
fn changed_snapshots_of_a_ledger_are_refused_or_restored() {
    let snapshots = ledger_snapshots();
    assert!(snapshots.len() >= 15, "{:?}", snapshots.keys());
    for (name, parts) in snapshots {
        try_changed_parts(&name, &parts, |parts| proto::snapshot::restore(SHARD, parts).is_ok());
    }
}
