//! Goal: a newer release decodes what an older one wrote, and replicas of both releases encode identically.
//!
//! Method: golden files that were written once and are never changed, one for every kind of command, receipt
//! and snapshot part. If a file does not match any more, the format has changed: revert the change, or add a
//! new version beside `v1` and keep decoding this one.

use std::fmt::Debug;
use std::path::PathBuf;

use bytes::Bytes;
use ledger::snapshot::Part;
use ledger::{Command, Ledger, ShardId};
use proto::snapshot::{restore, save};

use crate::examples::archive::{parts_with_archive, slice};
use crate::examples::areas;
use crate::examples::commands::{self, EVENT, outcomes};
use crate::examples::exchanges::{parts_with_exchanges, parts_with_line_terms, parts_with_losses};
use crate::examples::facts::changes;
use crate::examples::journal::{
    parts_with_journal, parts_with_refund_reports, parts_with_suspensions, parts_with_void_time,
};
use crate::examples::refunds;
use crate::examples::rollbacks::parts_with_rollbacks;
use crate::examples::snapshots::*;
use crate::examples::tours::{self, parts_with_phase};
use crate::examples::transactions::parts_with_transactions;
use crate::examples::{mailboxes, sources};

fn path(name: &str) -> PathBuf {
    let golden = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/v1");
    PathBuf::from(golden).join(name).with_extension("bin")
}

fn read(name: &str) -> Bytes {
    let path = path(name);
    let bytes = std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    bytes.into()
}

/// The files of a snapshot or a slice with `count` parts.
fn read_parts(name: &str, count: usize) -> Vec<Bytes> {
    let parts = (0..count).map(|index| read(&format!("{name}_{index:02}")));
    parts.collect()
}

fn commands() -> Vec<(&'static str, Command)> {
    [
        commands::commands(),
        tours::commands().into(),
        areas::commands().into(),
        sources::commands().into(),
        refunds::commands().into(),
        mailboxes::commands().into(),
    ]
    .concat()
}

/// Snapshots of later releases, by the name of their files.
fn later_snapshots() -> Vec<(&'static str, Vec<Part>)> {
    vec![
        ("snapshot_marks", parts_with_request_hash()),
        ("snapshot_version_3", parts_of_version_3()),
        ("snapshot_waiting", parts_with_waiting_payment()),
        ("snapshot_ticket_types", parts_with_ticket_types()),
        ("snapshot_closed_roster", parts_with_closed_roster()),
        ("snapshot_limits", parts_with_limits()),
        ("snapshot_version_4", parts_of_version_4()),
        ("snapshot_other_states", parts_with_other_states()),
        ("snapshot_bank_transfer", parts_with_bank_transfer()),
        ("snapshot_transfer_budget", parts_with_transfer_budget()),
        ("snapshot_pass_owner", parts_with_pass_owner()),
        ("snapshot_claimed_listing", parts_with_claimed_listing()),
        ("snapshot_doors", parts_with_scans()),
        ("snapshot_old_codes", parts_with_old_codes()),
        ("snapshot_first_orders", parts_with_first_orders()),
        ("snapshot_vouchers", parts_with_vouchers()),
        ("snapshot_credit", parts_with_credit()),
        ("snapshot_invoices", parts_with_invoices()),
        ("snapshot_journal", parts_with_journal()),
        ("snapshot_refund_reports", parts_with_refund_reports()),
        ("snapshot_suspensions", parts_with_suspensions()),
        ("snapshot_archive", parts_with_archive()),
        ("snapshot_transactions", parts_with_transactions()),
        ("snapshot_exchanges", parts_with_exchanges()),
        ("snapshot_losses", parts_with_losses()),
        ("snapshot_line_terms", parts_with_line_terms()),
        ("snapshot_claims", parts_with_claims()),
        ("snapshot_phase", parts_with_phase()),
        ("snapshot_lost_draw", tours::parts_with_lost_draw()),
        ("snapshot_exits", areas::parts_with_exits()),
        ("snapshot_sources", sources::parts_with_sources()),
        ("snapshot_rollbacks", parts_with_rollbacks()),
        ("snapshot_refunds", refunds::parts_with_refunds()),
        ("snapshot_test_payment", refunds::parts_with_test_payment()),
        ("snapshot_mailboxes", mailboxes::parts_with_mailboxes()),
        ("snapshot_pause", mailboxes::parts_with_pause()),
        ("snapshot_void_time", parts_with_void_time()),
    ]
}

fn snapshot() -> Ledger {
    Ledger::from_parts(parts()).expect("valid parts")
}

/// Kinds that have no golden file of their own yet. This list may only shrink.
const WITHOUT_EXAMPLE: &[&str] = &["claim_homes", "exchange_tickets", "closed_since", "expired"];

/// The fields of the `oneof` in `message` for which `examples` has no variant with the same name.
fn without_example<'a>(schema: &'a str, message: &str, examples: &[impl Debug]) -> Vec<&'a str> {
    let variant = |example| {
        let text = format!("{example:?}").to_lowercase();
        text.chars().take_while(char::is_ascii_alphanumeric).collect()
    };
    let variants: Vec<String> = examples.iter().map(variant).collect();
    let lines = schema.lines().skip_while(|line| *line != message);
    let lines = lines.skip_while(|line| !line.contains("oneof "));
    lines
        .take_while(|line| line.trim() != "}")
        .filter(|line| !line.trim().starts_with("//"))
        .filter_map(|line| line.split_once(" = ")?.0.rsplit(' ').next())
        .filter(|field| !variants.contains(&field.replace('_', "")))
        .collect()
}

#[test]
fn every_kind_of_command_and_part_has_a_golden_file() {
    let commands: Vec<_> = commands().into_iter().map(|it| it.1).collect();
    let schema = include_str!("../proto/usher/v1/ledger.proto");
    let mut missing = without_example(schema, "message Command {", &commands);
    let mut parts = parts();
    parts.extend(later_snapshots().into_iter().flat_map(|it| it.1));
    let schema = include_str!("../proto/usher/v1/snapshot.proto");
    missing.extend(without_example(schema, "message SnapshotPart {", &parts));
    assert_eq!(missing, WITHOUT_EXAMPLE, "see `proto/tests/examples/`");
}

#[test]
fn golden_commands_are_decoded_and_encoded_as_before() {
    for (name, command) in commands() {
        let bytes = read(&format!("command_{name}"));
        let decoded = proto::decode_command(&bytes);
        assert_eq!(decoded.as_ref(), Ok(&command), "{name}");
        assert_eq!(proto::encode_command(&command), bytes, "{name}");
    }
}

#[test]
fn golden_outcomes_are_decoded_and_encoded_as_before() {
    for (name, outcome) in outcomes() {
        let bytes = read(&format!("outcome_{name}"));
        let decoded = proto::decode_outcome(&bytes);
        assert_eq!(decoded.as_ref(), Ok(&outcome), "{name}");
        assert_eq!(proto::encode_outcome(&outcome), bytes, "{name}");
    }
}

#[test]
fn golden_facts_are_decoded_and_encoded_as_before() {
    let bytes = read("facts");
    assert_eq!(proto::facts::decode(&bytes), Ok(changes()));
    assert_eq!(proto::facts::encode(&changes()), bytes);
    let mut numbers: Vec<u8> = changes().iter().map(ledger::Change::number).collect();
    numbers.dedup();
    assert!(numbers.into_iter().eq(1..=39));
    for length in 0..bytes.len() {
        let decoded = proto::facts::decode(&bytes[..length]).unwrap_or_default();
        assert!(changes().starts_with(&decoded), "cut after {length} bytes");
    }
}

#[test]
fn the_golden_snapshot_is_restored_and_saved_as_before() {
    let expected = parts();
    let golden = read_parts("snapshot", expected.len());
    let restored = restore(ShardId(2), &golden).expect("a valid snapshot");
    let found: Vec<_> = restored.parts().collect();
    assert_eq!(found.len(), expected.len());
    for (found, expected) in found.iter().zip(&expected) {
        assert_eq!(found, expected);
    }
    assert_eq!(restored.digest(), snapshot().digest());
    for (index, (written, golden)) in save(&restored).iter().zip(&golden).enumerate() {
        assert_eq!(written, golden, "snapshot_{index:02}");
    }
}

#[test]
fn golden_snapshots_of_later_releases_are_restored_and_saved_as_before() {
    for (name, expected) in later_snapshots() {
        let golden = read_parts(name, expected.len());
        let restored = restore(ShardId(2), &golden).expect("a valid snapshot");
        assert_eq!(restored.parts().collect::<Vec<_>>(), expected, "{name}");
        assert_eq!(save(&restored), golden, "{name}");
    }
}

/// Archive files keep slices for as long as a cluster exists.
#[test]
fn the_golden_slice_is_decoded_and_encoded_as_before() {
    let expected = slice();
    let golden = read_parts("slice", expected.len());
    let decoded = proto::archive::decode(ShardId(2), &golden).expect("a valid slice");
    assert_eq!(decoded.event_parts(EVENT).as_ref(), Some(&expected));
    assert_eq!(proto::archive::encode(expected), golden);
    assert!(proto::archive::decode(ShardId(2), &golden[..golden.len() - 1]).is_err());
}

#[test]
#[ignore = "writes the golden files; run it only to add new kinds, never to make a test pass"]
fn regenerate() {
    let write = |name: &str, bytes: &[u8]| {
        let path = path(name);
        std::fs::create_dir_all(path.parent().expect("the path has a parent")).expect("the directory is writable");
        std::fs::write(path, bytes).expect("the directory is writable");
    };
    for (name, command) in commands() {
        write(&format!("command_{name}"), &proto::encode_command(&command));
    }
    for (name, outcome) in outcomes() {
        write(&format!("outcome_{name}"), &proto::encode_outcome(&outcome));
    }
    write("facts", &proto::facts::encode(&changes()));
    let write_parts = |name: &str, parts: Vec<Bytes>| {
        for (index, bytes) in parts.iter().enumerate() {
            write(&format!("{name}_{index:02}"), bytes);
        }
    };
    write_parts("snapshot", save(&snapshot()));
    for (name, parts) in later_snapshots() {
        write_parts(name, save(&Ledger::from_parts(parts).expect("valid parts")));
    }
    write_parts("slice", proto::archive::encode(slice()));
}
