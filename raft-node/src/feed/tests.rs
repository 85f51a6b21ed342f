//! Tests of one replica's feed on real files. Fetching is tested in `tests/three_nodes.rs`, and crashes in the
//! simulator.

use std::path::{Path, PathBuf};

use bytes::Bytes;

use super::*;
use crate::platform::Platform;

const GROUP: u32 = 3;
const DAY_MS: u64 = 24 * 3_600_000;

/// Entry `index` has two facts, and is applied on day `index`.
fn entry(index: u64) -> Facts {
    Facts {
        first: 2 * index - 1,
        count: 2,
        index,
        at_ms: index * DAY_MS,
        bytes: vec![index as u8; 40].into(),
    }
}

fn entries(indexes: Range<u64>) -> Vec<Facts> {
    indexes.map(entry).collect()
}

async fn open(root: &Path, options: FeedOptions, end: u64) -> Feed {
    let files = Files::new(&Platform::os(root).unwrap(), 77, options, Arc::default());
    Feed::open(files, GROUP, end).await.unwrap()
}

/// Adds the entries as one durable segment.
async fn write(feed: &Feed, indexes: Range<u64>) {
    for facts in entries(indexes) {
        feed.append(facts).await.unwrap();
    }
    feed.seal();
    feed.write().await.unwrap();
}

async fn read_all(feed: &Feed, mut from: u64) -> Result<Vec<Facts>, FeedError> {
    let mut all: Vec<Facts> = Vec::new();
    loop {
        let read = feed.read(from, 3).await?;
        let Some(last) = read.last() else {
            return Ok(all);
        };
        from = last.end();
        all.extend(read);
    }
}

fn files(root: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(root.join("feed")).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|end| end == "seg"));
    files.sort();
    files
}

#[tokio::test]
async fn a_restart_keeps_the_facts_up_to_the_snapshot_and_the_replay_adds_the_rest() {
    let root = tempfile::tempdir().unwrap();
    let feed = open(root.path(), FeedOptions::default(), 1).await;
    write(&feed, 1..4).await;
    write(&feed, 4..6).await;
    feed.append(entry(6)).await.unwrap();
    assert_eq!(read_all(&feed, 1).await, Ok(entries(1..7)));
    assert_eq!(feed.read(4, 2).await, Ok(entries(2..4)), "whole entries");
    assert_eq!(feed.read(13, 2).await, Ok(Vec::new()));

    let feed = open(root.path(), FeedOptions::default(), entry(4).first).await;
    assert_eq!((feed.range(), files(root.path()).len()), (1..7, 1));
    write(&feed, 4..8).await;
    assert_eq!(read_all(&feed, 1).await, Ok(entries(1..8)));

    // The snapshot of a release without a feed can lie inside a segment.
    let feed = open(root.path(), FeedOptions::default(), entry(6).first).await;
    write(&feed, 6..9).await;
    assert_eq!(read_all(&feed, 1).await, Ok(entries(1..9)));
}

#[tokio::test]
async fn a_gap_is_never_passed_over_silently() {
    let root = tempfile::tempdir().unwrap();
    let feed = open(root.path(), FeedOptions::default(), 1).await;
    feed.append(entry(1)).await.unwrap();
    feed.skip_to(entry(6).first);
    write(&feed, 6..7).await;
    assert_eq!(feed.status().missing, 8);
    assert_eq!(read_all(&feed, 1).await, Err(FeedError::Unavailable));

    assert!(!feed.fill(entries(4..7)).await.unwrap(), "it has the last");
    assert!(feed.fill(vec![entry(3), entry(5)]).await.is_err());
    assert!(feed.fill(entries(4..6)).await.unwrap());
    feed.index().lose(&(3..7));
    assert_eq!((feed.range(), feed.status().missing), (1..13, 0));
    assert_eq!(read_all(&feed, 1).await, Err(FeedError::Gone { first: 7 }));

    assert_eq!(feed.read(1, 1).await, Ok(entries(1..2)), "older facts stay");

    assert!(feed.fill(entries(2..4)).await.unwrap(), "a node came back");
    let feed = open(root.path(), FeedOptions::default(), 13).await;
    assert_eq!(read_all(&feed, 1).await, Ok(entries(1..7)));
}

#[tokio::test]
async fn old_segments_expire_by_age_and_by_size() {
    let by_age = FeedOptions {
        keep_ms: 3 * DAY_MS,
        ..FeedOptions::default()
    };
    let permanent = FeedOptions {
        permanent_groups: vec![GROUP],
        ..by_age.clone()
    };
    let by_size = FeedOptions {
        bytes_max: 200,
        ..permanent.clone()
    };
    for (options, oldest) in [(by_age, 5), (permanent, 1), (by_size, 7)] {
        let root = tempfile::tempdir().unwrap();
        let feed = open(root.path(), options.clone(), 1).await;
        for first in [1, 3, 5, 7] {
            write(&feed, first..first + 2).await;
        }
        let first = entry(oldest).first;
        let feed = open(root.path(), options, 17).await;
        assert_eq!((feed.range(), feed.status().missing), (first..17, 0));
        assert_eq!(read_all(&feed, first).await, Ok(entries(oldest..9)));
        assert_eq!(files(root.path()).len() as u64, (9 - oldest) / 2);
        if oldest > 1 {
            assert_eq!(feed.read(first - 1, 1).await, Err(FeedError::Gone { first }));
        }
    }
}

#[tokio::test]
async fn a_damaged_segment_becomes_a_gap() {
    let root = tempfile::tempdir().unwrap();
    let feed = open(root.path(), FeedOptions::default(), 1).await;
    write(&feed, 1..3).await;
    write(&feed, 3..5).await;
    let path = &files(root.path())[0];
    let mut bytes = std::fs::read(path).unwrap();
    bytes[70] ^= 1;
    std::fs::write(path, bytes).unwrap();

    let feed = open(root.path(), FeedOptions::default(), 9).await;
    assert_eq!(feed.read(1, 1).await, Err(FeedError::Unavailable));
    assert_eq!((feed.status().damaged, feed.status().missing), (1, 4));
    assert!(feed.fill(entries(1..3)).await.unwrap());
    assert!(path.with_extension("seg.damaged").exists());
    let feed = open(root.path(), FeedOptions::default(), 9).await;
    assert_eq!(read_all(&feed, 1).await, Ok(entries(1..5)));
}

#[test]
fn the_format_of_a_segment_is_fixed_and_every_change_of_it_is_noticed() {
    let facts = Facts {
        bytes: Bytes::from_static(b"ab"),
        at_ms: 5,
        ..entry(4)
    };
    let bytes = segment::encode(77, GROUP, std::slice::from_ref(&facts));
    let number = |value: u128, width: usize| value.to_be_bytes()[16 - width..].to_vec();
    let numbers = [(77, 16), (3, 4), (7, 8), (2, 4), (4, 8), (5, 8), (2, 4)];
    let numbers = numbers.map(|(value, width)| number(value, width)).concat();
    let body = [b"USHFEED1", &numbers[..], b"ab"].concat();
    assert_eq!(bytes, [&body[..], &crc32fast::hash(&body).to_be_bytes()].concat());
    assert_eq!(segment::decode(77, GROUP, bytes.clone()), Some(vec![facts]));
    assert_eq!(segment::decode(78, GROUP, bytes.clone()), None);
    assert_eq!(segment::decode(77, GROUP + 1, bytes.clone()), None);
    for at in 0..bytes.len() {
        assert_eq!(segment::decode(77, GROUP, bytes.slice(..at)), None);
        let mut changed = bytes.to_vec();
        changed[at] ^= 0x10;
        assert_eq!(segment::decode(77, GROUP, changed.into()), None);
    }
}
