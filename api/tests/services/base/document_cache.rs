//! Eviction from the cache of hall plans and pictures.

use base::caches::documents::DocumentCache;
use bytes::Bytes;
use catalogue::DocumentId;

const RECENT_BYTES_MAX: usize = 32 << 20;

#[test]
fn only_pinned_and_recently_used_documents_stay_in_memory() {
    let cache = DocumentCache::default();
    let quarter = Bytes::from(vec![0; RECENT_BYTES_MAX / 4]);
    let insert = |id| cache.insert(DocumentId(id), quarter.clone());
    let is_kept = |id| cache.get(DocumentId(id)).is_some();
    let (first, second) = (insert(0), insert(0));
    drop(first);
    for id in 1..10 {
        insert(id);
        assert!(is_kept(1), "it is used all the time");
    }
    assert_eq!([0, 2, 6, 7, 9].map(is_kept), [true, false, false, true, true]);
    drop(second);
    assert!(!is_kept(0));
}
