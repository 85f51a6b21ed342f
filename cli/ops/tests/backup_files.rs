//! Tests with the backups that release 0.1.0 made (`golden/backup-v1`): they remain readable, and whatever
//! was damaged, mixed up or belongs to another cluster is refused before anything is written.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use catalogue::CatalogueCommand;
use cluster::SYSTEM_GROUP;
use ledger::events::Sale;
use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::cut::{self, Dependency};
use ops::backup::manifest::{self, Manifest};
use ops::backup::restore::restore;
use raft_node::Stamp;
use raft_node::backup::{LogEntry, LogPosition};
use server::config::Config;
use sha2::{Digest, Sha256};

fn golden(name: &str) -> PathBuf {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/backup-v1");
    dir.join(name)
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for file in fs::read_dir(from).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), to.join(file.file_name())).unwrap();
    }
}

/// Configuration of a node into which the golden backups can be restored.
fn successor(root: &Path) -> Config {
    let (manifest, _) = Manifest::read(&golden("full")).unwrap();
    let path = root.join("node-1.toml");
    let text = format!(
        "cluster_id = \"0190b1a0-0000-7000-8000-000000000001\"\nlineage = \"{}\"\nnode_id = 1\ndata_dir = {:?}\n\
         http = \"127.0.0.1:1\"\npeer = \"127.0.0.1:2\"\nadmin = \"127.0.0.1:3\"\nshards = {}\nsecret = \"{}\"\n\
         dev = true\npeers = [{{ id = 1, addr = \"127.0.0.1:2\" }}]\n\
         [payments]\ngateway = \"sandbox\"\nurl = \"http://127.0.0.1:4\"\nwebhook_secret = \"whsec_0123456789\"\n",
        manifest.lineage,
        root.join("restored"),
        manifest.shards,
        "0123456789abcdef".repeat(4),
    );
    fs::write(&path, text).unwrap();
    Config::load(&path).unwrap()
}

/// A pseudo-random number below `max`, which depends only on `seed`.
fn random_below(max: usize, seed: &str) -> usize {
    let hash = Sha256::digest(seed.as_bytes());
    let number = u64::from_le_bytes(hash[..8].try_into().unwrap());
    (number % max as u64) as usize
}

fn flip_bit(bytes: &mut [u8], seed: &str) -> usize {
    let bit = random_below(bytes.len() * 8, seed);
    bytes[bit / 8] ^= 1 << (bit % 8);
    bit
}

#[test]
fn a_backup_of_an_older_release_still_gives_the_state_in_its_manifest() {
    let chain = Chain::open(&golden("later")).unwrap();
    assert_eq!(chain.backups().len(), 2);
    let state = chain.load().unwrap();
    let ledgers = state.replicas.ledgers.values();
    let tickets = ledgers.map(|ledger| ledger.read(|ledger, _, _| ledger.tickets().len()));
    assert!(tickets.sum::<usize>() > 0);

    // A group that is ahead of all others has an unmet dependency. That happened when a snapshot was taken
    // after the second commit indexes were read.
    let mut ahead = chain.load_snapshots().unwrap();
    for entry in &chain.all_entries().unwrap()[&1] {
        ahead.apply(1, entry).unwrap();
    }
    let unmet = cut::make_consistent(&mut ahead, &BTreeMap::new()).unwrap();
    assert!(unmet.iter().any(Dependency::is_strict), "{unmet:?}");
}

#[test]
fn a_dependency_on_a_shard_that_the_backup_lacks_stays_unmet() {
    let mut state = Chain::open(&golden("later")).unwrap().load().unwrap();
    state.groups.remove(&1);
    state.replicas.ledgers.remove(ledger::ShardId(1));
    let unmet = cut::make_consistent(&mut state, &BTreeMap::new()).unwrap();
    assert!(unmet.iter().any(|it| it.required_group() == 1), "{unmet:?}");
}

#[test]
fn a_shard_may_have_an_event_that_the_catalogue_has_just_deleted() {
    let mut state = Chain::open(&golden("full")).unwrap().load().unwrap();
    let catalogue = state.replicas.catalogue.clone();
    let record = catalogue.read(|catalogue, _, _| catalogue.events().next().cloned());
    let plan = &record.unwrap().plan;
    let (event, expected) = (plan.event, plan.version);
    let mut rules = Box::new(plan.rules.clone());
    rules.sale = Sale::Closed;
    let to = catalogue::version::NEWEST;
    for command in [
        CatalogueCommand::RaiseVersion { to },
        CatalogueCommand::ChangeRules { event, expected, rules },
        CatalogueCommand::DeleteEvent {
            event,
            expected: expected + 1,
        },
    ] {
        let system = state.group(SYSTEM_GROUP);
        let last = system.last().unwrap();
        let (term, index) = (last.term, last.index + 1);
        let stamp = Stamp {
            at_ms: system.stamped_ms(),
            draw: [0; 32],
        };
        let command = catalogue::codec::encode_audited(None, &command);
        let entry = LogEntry::with_command(LogPosition { term, index }, stamp, command);
        state.apply(SYSTEM_GROUP, &entry).unwrap();
    }
    assert!(catalogue.read(|catalogue, _, _| catalogue.event(event).is_none()));
    let unmet = cut::unmet_dependencies(&state.replicas);
    assert!(!unmet.iter().any(Dependency::is_strict), "{unmet:?}");
}

#[tokio::test]
async fn a_damaged_backup_is_refused_with_the_name_of_the_damaged_file() {
    let root = tempfile::tempdir().unwrap();
    let config = successor(root.path());
    for round in 0..100 {
        let name = if round % 2 == 0 { "full" } else { "later" };
        let dir = root.path().join(format!("damaged-{round}"));
        copy(&golden("full"), &dir.join("full"));
        copy(&golden(name), &dir.join(name));
        let files = fs::read_dir(dir.join(name)).unwrap();
        let mut files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
        files.sort();
        let path = &files[random_below(files.len(), &format!("file {round}"))];
        let file = path.file_name().unwrap().to_string_lossy().into_owned();
        let mut bytes = fs::read(path).unwrap();
        let seed = format!("damage {round}");
        let damage = match random_below(2, &format!("kind {round}")) {
            0 => format!("bit {} of {file} flipped", flip_bit(&mut bytes, &seed)),
            _ => {
                bytes.truncate(random_below(bytes.len(), &seed));
                format!("{file} truncated to {} bytes", bytes.len())
            }
        };
        fs::write(path, bytes).unwrap();
        let refused = restore(&dir.join(name), std::slice::from_ref(&config), None, None, &[]).await;
        let refused = refused.expect_err(&damage).to_string();
        let is_named = refused.contains(&file) || file.starts_with("manifest");
        assert!(is_named, "{damage}: {refused}");
        assert!(!config.data_dir.exists(), "{damage}: something was written");
    }
}

/// The hashes in the manifest are those of the damaged file, so the entries' own checksums have to detect it.
#[tokio::test]
async fn a_damaged_log_with_a_matching_hash_is_refused() {
    let root = tempfile::tempdir().unwrap();
    let config = successor(root.path());
    for round in 0..40 {
        let dir = root.path().join(format!("forged-{round}"));
        copy(&golden("full"), &dir);
        let (mut manifest, _) = Manifest::read(&dir).unwrap();
        let group = random_below(manifest.groups.len(), &format!("group {round}"));
        let log = &mut manifest.groups[group].log;
        let mut bytes = fs::read(dir.join(&log.file)).unwrap();
        let bit = flip_bit(&mut bytes, &format!("bit {round}"));
        log.sha256 = Sha256::digest(&bytes)
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        fs::write(dir.join(&log.file), bytes).unwrap();
        for name in [manifest::FILE, manifest::HASH_FILE] {
            fs::remove_file(dir.join(name)).unwrap();
        }
        manifest.write(&dir).unwrap();
        let refused = restore(&dir, std::slice::from_ref(&config), None, None, &[]).await;
        assert!(refused.is_err(), "round {round}: bit {bit} of group {group}");
        assert!(!config.data_dir.exists());
    }
}

#[tokio::test]
async fn missing_additional_and_exchanged_files_are_refused() {
    let root = tempfile::tempdir().unwrap();
    let config = successor(root.path());
    let dir = root.path().join("mixed");
    let log = |group| dir.join(manifest::log_file(group));
    let cases: [(&str, &dyn Fn()); 5] = [
        ("is missing", &|| fs::remove_file(log(2)).unwrap()),
        ("does not belong", &|| fs::write(dir.join("x"), b"").unwrap()),
        ("SHA-256", &|| {
            fs::rename(log(1), dir.join("x")).unwrap();
            fs::copy(log(2), log(1)).unwrap();
            fs::rename(dir.join("x"), log(2)).unwrap();
        }),
        ("incomplete", &|| {
            fs::remove_file(dir.join(manifest::HASH_FILE)).unwrap();
        }),
        ("incomplete", &|| {
            fs::remove_file(dir.join(manifest::FILE)).unwrap();
        }),
    ];
    for (reason, change) in cases {
        copy(&golden("full"), &dir);
        change();
        let refused = restore(&dir, std::slice::from_ref(&config), None, None, &[]).await;
        let refused = refused.unwrap_err().to_string();
        let other = "bytes, and should have";
        assert!(
            refused.contains(reason) || refused.contains(other),
            "{reason}: {refused}"
        );
        assert!(!config.data_dir.exists());
        fs::remove_dir_all(&dir).unwrap();
    }
    copy(&golden("later"), &dir);
    let refused = restore(&dir, &[config], None, None, &[]).await;
    let refused = refused.unwrap_err().to_string();
    assert!(refused.contains("does not exist"), "{refused}");
}

#[tokio::test]
async fn a_configuration_that_does_not_fit_the_backup_is_refused() {
    type Change = fn(&mut Config, &Manifest);
    let root = tempfile::tempdir().unwrap();
    let config = successor(root.path());
    let full = golden("full");
    let (manifest, _) = Manifest::read(&full).unwrap();
    let cases: [(&str, Change); 4] = [
        ("cluster_id", |config, old| {
            config.cluster_id = old.cluster_id;
        }),
        ("lineage", |config, _| config.lineage = None),
        ("shards", |config, _| config.shards += 1),
        ("not empty", |config, _| config.data_dir = golden("")),
    ];
    for (reason, change) in cases {
        let mut config = config.clone();
        change(&mut config, &manifest);
        let refused = restore(&full, &[config], None, None, &[]).await;
        let refused = refused.unwrap_err().to_string();
        assert!(refused.contains(reason), "{reason}: {refused}");
    }
    assert!(!config.data_dir.exists());

    fs::create_dir(&config.data_dir).unwrap();
    fs::write(config.data_dir.join("identity"), b"").unwrap();
    let refused = restore(&full, &[config], None, None, &[]).await;
    let refused = refused.unwrap_err().to_string();
    assert!(refused.contains("the data directory of a node"), "{refused}");
    let refused = create(&full, &[], None).await.unwrap_err().to_string();
    assert!(refused.contains("contains a backup already"), "{refused}");
}
