//! Goal: `apply` of the catalogue is total, keeps the invariants, changes nothing when it rejects, and survives
//! snapshots.
//!
//! Method: seeded random sequences of all commands against small stores, at cluster version 4, at version 5 and across
//! the raise. `USHER_PROPERTY_SECONDS` sets the length of a longer run, and `USHER_PROPERTY_SEED` its first seed.

mod archive;
mod areas;
mod generator;
mod settings;
mod slugs;
mod subscriptions;
mod tours;

use std::collections::BTreeSet;

use catalogue::codec;
use catalogue::version;
use catalogue::{
    Actor, AuditEntry, Capacity, Catalogue, CatalogueCommand, CatalogueOutcome, CatalogueRejection, KEYS_MAX, KeyId,
    SCANNERS_PER_MEMBER_MAX,
};
use cluster::members::NODES_MAX;
use generator::{Generator, Kind};

/// Sequences of every run. They accept each command and reach each limit.
const SEQUENCES_MIN: u64 = 120;
const COMMANDS_PER_SEQUENCE: u64 = 150;
/// Snapshots of a full store of API keys are large, so these sequences are shorter.
const COMMANDS_WITH_FULL_STORES: u64 = 30;
const SEQUENCES_PER_FULL_STORES: u64 = 30;

const CAPACITY: Capacity = Capacity {
    events: 5,
    deleted_events: 2,
    sections: 12,
    documents: 4,
    document_bytes: 64,
    document_file_bytes: 80,
    drafts_per_house: 2,
    draft_bytes: 40,
    house_bytes: 30,
    translation_bytes: 80,
    subscriptions: 3,
    inbox_items: 4,
    audit_records: 3,
    idempotency_keys: 4,
    idempotency_keys_per_caller: 2,
};

/// Rejections that some sequence has to reach.
const LIMITS: [&str; 15] = [
    "InboxMax",
    "KeysMax",
    "EventsMax",
    "HouseShareMax",
    "EventSeatsMax",
    "ClusterSectionsMax",
    "DocumentsMax",
    "DraftsMax",
    "DraftTooLarge",
    "HousesMax",
    "HouseTooLarge",
    "ClosingTooLarge",
    "SubscriptionsMax",
    "NodesMax",
    "IdempotencyKeyReused",
];

#[derive(Default)]
struct Coverage {
    commands: u64,
    accepted: BTreeSet<Kind>,
    rejections: BTreeSet<String>,
    has_restored: bool,
    phases_max: usize,
    areas_max: usize,
}

/// Names the failed step if `apply` or a check panics.
struct Step<'a>(u64, u64, &'a CatalogueCommand);

impl Drop for Step<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let Self(seed, number, command) = self;
            eprintln!("USHER_PROPERTY_SEED={seed}, command {number}: {command:.2000?}");
        }
    }
}

#[test]
#[allow(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "real time decides only how many seeds are tried, which the test reports"
)]
fn every_command_in_every_combination_keeps_the_invariants() {
    let setting = |name| std::env::var(name).map_or(0, |text| text.parse().expect("a number"));
    let (first, seconds): (u64, u64) = (setting("USHER_PROPERTY_SEED"), setting("USHER_PROPERTY_SECONDS"));
    let began = std::time::Instant::now();
    let (mut coverage, mut sequences) = (Coverage::default(), 0);
    while sequences < SEQUENCES_MIN || began.elapsed().as_secs() < seconds {
        play(first + sequences, &mut coverage);
        sequences += 1;
    }
    let commands = coverage.commands;
    println!("catalogue: {sequences} sequences, {commands} commands");
    println!("rejections: {:?}", coverage.rejections);
    for kind in Kind::ALL {
        assert!(coverage.accepted.contains(kind), "never accepted: {kind:?}");
    }
    assert!(coverage.has_restored, "no event returned from the archive");
    assert!(coverage.phases_max >= 2, "no catalogue had several phases");
    assert!(coverage.areas_max >= 3, "no event had several areas");
    for limit in LIMITS {
        let is_reached = coverage.rejections.contains(limit);
        assert!(is_reached, "never reached: {limit}");
    }
}

fn play(seed: u64, coverage: &mut Coverage) {
    let is_full = seed % SEQUENCES_PER_FULL_STORES == 1;
    let (count, kinds) = if is_full {
        (
            COMMANDS_WITH_FULL_STORES,
            &[Kind::CreateKey, Kind::RevokeKey, Kind::AddNode][..],
        )
    } else {
        (COMMANDS_PER_SEQUENCE, Kind::ALL)
    };
    // The first command at which the version may be raised: never, at once, or halfway.
    let (version, raise_from) = match (seed + seed / SEQUENCES_PER_FULL_STORES) % 3 {
        0 => (4, u64::MAX),
        1 => (version::NEWEST, 0),
        _ => (4, count / 2),
    };
    let mut generator = Generator::new(seed);
    let mut catalogue = Catalogue::default().at_version(version).with_capacity(CAPACITY);
    if is_full || generator.below(8) > 0 {
        let shards = CatalogueCommand::FixShards { shards: 2 };
        catalogue.apply(&shards).expect("a new cluster");
    }
    if is_full {
        fill(&mut catalogue, &mut generator);
    } else if catalogue.router().is_some() && seed.is_multiple_of(2) {
        for node in 1..=3 {
            let command = generator::add_node(node, node, 2, version::NEWEST);
            catalogue.apply(&command).expect("a new node");
        }
    }
    // Too slow for the ordinary run.
    if is_full && seed >= SEQUENCES_MIN && version >= version::SCANNERS {
        fill_scanners(&mut catalogue, &mut generator);
    }
    // Some kinds are more frequent in each sequence, so that their stores fill up.
    let frequent = [(); 3].map(|()| generator.pick(kinds));
    let mut earlier: Vec<CatalogueCommand> = Vec::new();
    for number in 0..count {
        let raise_to = if number >= raise_from { version::NEWEST } else { version };
        let kind = match generator.below(10) {
            _ if number == raise_from => Kind::RaiseVersion,
            0..3 => generator.pick(&frequent),
            3 if !is_full => generator.pick(&[Kind::CreateEvent, Kind::StorePiece]),
            _ => generator.pick(kinds),
        };
        let mut command = generator.command(kind, &catalogue, raise_to);
        assert_eq!(Kind::of(&command), kind);
        // The way into the archive and back takes six commands in the right order.
        if seed % 4 == 3 && !is_full && generator.below(3) == 0 {
            let step = generator.command(Kind::Archive, &catalogue, raise_to);
            let install = archive::missing_install(&catalogue);
            command = generator.pick(&[install.unwrap_or_else(|| step.clone()), step]);
        }
        // A removal takes a placement, its start, a placement without the node, and its end.
        if seed % 8 == 2 && !is_full && generator.below(3) == 0 {
            let steps = [Kind::SetPlacement, Kind::RemoveNode, Kind::FinishNodeRemoval];
            let kind = generator.pick(&steps);
            command = generator.command(kind, &catalogue, raise_to);
        }
        if seed.is_multiple_of(5) && !is_full && generator.below(2) == 0 {
            command = tours::command(&mut generator, &catalogue).unwrap_or(command);
        }
        if seed % 5 == 1 && !is_full && generator.below(4) == 0 {
            command = areas::command(&mut generator, &catalogue).unwrap_or(command);
        }
        if seed % 5 == 3 && !is_full && generator.below(8) == 0 {
            command = slugs::command(&mut generator, &catalogue).unwrap_or(command);
        }
        if !earlier.is_empty() && generator.below(10) == 0 {
            // A proposal is repeated, or arrives late.
            command = generator.pick(&earlier[earlier.len().saturating_sub(5)..]);
        }
        let step = Step(seed, number, &command);
        match apply_and_check(&mut catalogue, &mut generator, &command) {
            Ok(_) => coverage.accepted.insert(Kind::of(&command)),
            Err(rejection) => {
                let name = format!("{rejection:?}");
                let name = name.split(' ').next().unwrap_or_default();
                coverage.rejections.insert(name.to_owned())
            }
        };
        drop(step);
        coverage.commands += 1;
        let is_restored = |event| catalogue.archive().restored_at(event).is_some();
        coverage.has_restored |= catalogue.events().any(|it| is_restored(it.plan.event));
        let phases = catalogue.events().filter(|it| it.plan.is_phase());
        coverage.phases_max = coverage.phases_max.max(phases.count());
        let areas = catalogue.events().map(|it| it.plan.areas().count());
        coverage.areas_max = areas.fold(coverage.areas_max, usize::max);
        earlier.push(command);
    }
}

/// Fills the stores of API keys and nodes, whose sizes are constants.
fn fill(catalogue: &mut Catalogue, generator: &mut Generator) {
    for number in 0..KEYS_MAX as u64 {
        let key = KeyId(1_000 + number);
        let record = Box::new(generator.valid_key());
        let command = CatalogueCommand::CreateKey { key, record };
        catalogue.apply(&command).expect("there is room");
    }
    for node in 1_000..1_000 + NODES_MAX as u64 {
        let command = generator::add_node(node, node, 2, version::NEWEST);
        catalogue.apply(&command).expect("there is room");
    }
}

fn fill_scanners(catalogue: &mut Catalogue, generator: &mut Generator) {
    let event = loop {
        let command = generator.command(Kind::CreateEvent, catalogue, version::NEWEST);
        if let (Ok(_), CatalogueCommand::CreateEvent(record)) = (catalogue.apply(&command), &command) {
            break record.plan.event;
        }
    };
    for number in 0..SCANNERS_PER_MEMBER_MAX as u64 {
        let key = KeyId(10_000 + number);
        let record = Box::new(generator.scanner(event));
        let command = CatalogueCommand::CreateKey { key, record };
        catalogue.apply(&command).expect("there is room");
    }
}

fn apply_and_check(
    catalogue: &mut Catalogue,
    generator: &mut Generator,
    command: &CatalogueCommand,
) -> CatalogueOutcome {
    let entry = AuditEntry {
        id: generator.below(50).into(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: "test".to_owned(),
        about: "ü".repeat(generator.pick(&[1, 200])),
    };
    // Replicas apply what they decode from the log.
    let logged = codec::encode_audited(Some(&entry), command);
    let (entry, command) = codec::decode_audited(&logged).expect("its own encoding");
    let before = catalogue.clone();
    let outcome = catalogue.apply_audited(generator.time(), entry.as_ref(), &command);

    let answered = codec::decode_outcome(&codec::encode_outcome(&outcome));
    assert_eq!(answered.as_ref(), Ok(&outcome));
    // Version 4 drops an upload whose hash is wrong.
    let drops_upload =
        before.version() < version::DOCUMENTS_SHARED && outcome == Err(CatalogueRejection::DocumentInvalid);
    if outcome.is_err() && !drops_upload {
        assert!(*catalogue == before, "{outcome:?} changed the state");
        // The state before the command has passed the other checks.
        return outcome;
    }
    if changes_without_new_version(&before, catalogue) {
        // Version 4 lets a correction overwrite a concurrent one unchecked. The sequence continues without its result.
        let is_correction = Kind::of(&command) == Kind::CorrectEvent;
        assert!(is_correction && before.version() < version::CORRECTIONS_CONFLICT);
        *catalogue = before;
        return outcome;
    }
    assert_eq!(catalogue.violated_invariants(), [""; 0]);
    if let Some(event) = command.changed_event() {
        tours::check(&before, catalogue, event);
    }
    let restored = codec::restore(&codec::save(catalogue)).expect("its own snapshot");
    assert!(restored.with_capacity(CAPACITY) == *catalogue, "the snapshot differs");
    outcome
}

/// Shards install an event only if its version is new.
fn changes_without_new_version(before: &Catalogue, after: &Catalogue) -> bool {
    before.events().any(|known| {
        let now = after.event(known.plan.event);
        now.is_some_and(|now| now != known && now.plan.version <= known.plan.version)
    })
}
