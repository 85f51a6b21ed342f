//! Goal: a newer release decodes what an older one wrote, and replicas of both releases encode identically.
//!
//! Method: golden files that were written once and are never changed, one for every kind of command, receipt
//! and snapshot part. If a file does not match any more, the format has changed: revert the change, or add a
//! new version beside `v1` and keep decoding this one.

mod common;

use std::path::PathBuf;

use bytes::Bytes;
use common::golden_archive::{parts_with_archive, slice};
use common::golden_commands::{EVENT, commands, outcomes};
use common::golden_exchanges::{parts_with_exchanges, parts_with_losses};
use common::golden_facts::changes;
use common::golden_journal::parts_with_journal;
use common::golden_snapshots::{
    parts, parts_of_version_3, parts_of_version_4, parts_with_closed_roster, parts_with_credit,
    parts_with_first_orders, parts_with_invoices, parts_with_limits, parts_with_old_codes,
    parts_with_other_states, parts_with_request_hash, parts_with_scans, parts_with_ticket_types,
    parts_with_vouchers, parts_with_waiting_payment,
};
use common::golden_transactions::parts_with_transactions;
use ledger::snapshot::Part;
use ledger::{Ledger, ShardId};
use proto::snapshot::{restore, save};

fn path(name: &str) -> PathBuf {
    let golden = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/v1");
    PathBuf::from(golden).join(name).with_extension("bin")
}

fn read(name: &str) -> Bytes {
    let path = path(name);
    let bytes = std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    bytes.into()
}

fn part_name(index: usize) -> String {
    format!("snapshot_{index:02}")
}

fn request_hash_name(index: usize) -> String {
    format!("snapshot_marks_{index:02}")
}

fn version_3_name(index: usize) -> String {
    format!("snapshot_version_3_{index:02}")
}

fn version_4_name(index: usize) -> String {
    format!("snapshot_version_4_{index:02}")
}

fn waiting_name(index: usize) -> String {
    format!("snapshot_waiting_{index:02}")
}

fn ticket_types_name(index: usize) -> String {
    format!("snapshot_ticket_types_{index:02}")
}

fn closed_roster_name(index: usize) -> String {
    format!("snapshot_closed_roster_{index:02}")
}

fn other_states_name(index: usize) -> String {
    format!("snapshot_other_states_{index:02}")
}
fn scans_name(index: usize) -> String {
    format!("snapshot_scans_{index:02}")
}

fn old_codes_name(index: usize) -> String {
    format!("snapshot_old_codes_{index:02}")
}

fn first_orders_name(index: usize) -> String {
    format!("snapshot_first_orders_{index:02}")
}

fn vouchers_name(index: usize) -> String {
    format!("snapshot_vouchers_{index:02}")
}

fn credit_name(index: usize) -> String {
    format!("snapshot_credit_{index:02}")
}

fn invoices_name(index: usize) -> String {
    format!("snapshot_invoices_{index:02}")
}

fn journal_name(index: usize) -> String {
    format!("snapshot_journal_{index:02}")
}

fn archive_name(index: usize) -> String {
    format!("snapshot_archive_{index:02}")
}

fn transactions_name(index: usize) -> String {
    format!("snapshot_transactions_{index:02}")
}

fn losses_name(index: usize) -> String {
    format!("snapshot_losses_{index:02}")
}

fn exchanges_name(index: usize) -> String {
    format!("snapshot_exchanges_{index:02}")
}

fn slice_name(index: usize) -> String {
    format!("slice_{index:02}")
}

fn limits_name(index: usize) -> String {
    format!("snapshot_limits_{index:02}")
}

fn snapshot() -> Ledger {
    Ledger::from_parts(parts()).expect("valid parts")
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
    let names = (0..expected.len()).map(part_name);
    let golden: Vec<Bytes> = names.map(|name| read(&name)).collect();
    let restored = restore(ShardId(2), &golden).expect("a valid snapshot");
    let found: Vec<_> = restored.parts().collect();
    assert_eq!(found.len(), expected.len());
    for (found, expected) in found.iter().zip(&expected) {
        assert_eq!(found, expected);
    }
    assert_eq!(restored.digest(), snapshot().digest());
    for (index, (written, golden)) in save(&restored).iter().zip(&golden).enumerate() {
        assert_eq!(written, golden, "{}", part_name(index));
    }
}

#[test]
fn golden_snapshots_of_later_releases_are_restored_and_saved_as_before() {
    let check = |expected: Vec<Part>, name: fn(usize) -> String| {
        let golden: Vec<Bytes> = (0..expected.len()).map(|at| read(&name(at))).collect();
        let restored = restore(ShardId(2), &golden).expect("a valid snapshot");
        assert_eq!(restored.parts().collect::<Vec<_>>(), expected);
        assert_eq!(save(&restored), golden);
    };
    check(parts_with_request_hash(), request_hash_name);
    check(parts_of_version_3(), version_3_name);
    check(parts_with_waiting_payment(), waiting_name);
    check(parts_with_ticket_types(), ticket_types_name);
    check(parts_with_closed_roster(), closed_roster_name);
    check(parts_with_limits(), limits_name);
    check(parts_of_version_4(), version_4_name);
    check(parts_with_other_states(), other_states_name);
    check(parts_with_scans(), scans_name);
    check(parts_with_old_codes(), old_codes_name);
    check(parts_with_first_orders(), first_orders_name);
    check(parts_with_vouchers(), vouchers_name);
    check(parts_with_credit(), credit_name);
    check(parts_with_invoices(), invoices_name);
    check(parts_with_journal(), journal_name);
    check(parts_with_archive(), archive_name);
    check(parts_with_transactions(), transactions_name);
    check(parts_with_exchanges(), exchanges_name);
    check(parts_with_losses(), losses_name);
}

/// Archive files keep slices for as long as a cluster exists.
#[test]
fn the_golden_slice_is_decoded_and_encoded_as_before() {
    let expected = slice();
    let golden: Vec<Bytes> = (0..expected.len())
        .map(|at| read(&slice_name(at)))
        .collect();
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
        std::fs::create_dir_all(path.parent().expect("the path has a parent"))
            .expect("the directory is writable");
        std::fs::write(path, bytes).expect("the directory is writable");
    };
    for (name, command) in commands() {
        write(&format!("command_{name}"), &proto::encode_command(&command));
    }
    for (name, outcome) in outcomes() {
        write(&format!("outcome_{name}"), &proto::encode_outcome(&outcome));
    }
    write("facts", &proto::facts::encode(&changes()));
    for (index, bytes) in save(&snapshot()).iter().enumerate() {
        write(&part_name(index), bytes);
    }
    let write_all = |parts, name: fn(usize) -> String| {
        let ledger = Ledger::from_parts(parts).expect("valid parts");
        for (index, bytes) in save(&ledger).iter().enumerate() {
            write(&name(index), bytes);
        }
    };
    write_all(parts_with_request_hash(), request_hash_name);
    write_all(parts_of_version_3(), version_3_name);
    write_all(parts_with_waiting_payment(), waiting_name);
    write_all(parts_with_ticket_types(), ticket_types_name);
    write_all(parts_with_closed_roster(), closed_roster_name);
    write_all(parts_with_limits(), limits_name);
    write_all(parts_of_version_4(), version_4_name);
    write_all(parts_with_other_states(), other_states_name);
    write_all(parts_with_scans(), scans_name);
    write_all(parts_with_old_codes(), old_codes_name);
    write_all(parts_with_first_orders(), first_orders_name);
    write_all(parts_with_vouchers(), vouchers_name);
    write_all(parts_with_invoices(), invoices_name);
    write_all(parts_with_journal(), journal_name);
    write_all(parts_with_archive(), archive_name);
    write_all(parts_with_transactions(), transactions_name);
    write_all(parts_with_exchanges(), exchanges_name);
    write_all(parts_with_losses(), losses_name);
    for (index, bytes) in proto::archive::encode(slice()).iter().enumerate() {
        write(&slice_name(index), bytes);
    }
}
