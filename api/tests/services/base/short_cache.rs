//! The cache of short-lived values.

use base::short_cache::ShortCache;
use ledger::Timestamp;

#[test]
fn a_value_is_computed_again_after_its_lifetime_and_after_an_error() {
    let cache = ShortCache::new(100, 2);
    let get = |key, now, value| cache.get(key, Timestamp(now), || value);
    assert_eq!(get("a", 1_000, Err("no")), Err("no"));
    assert_eq!(get("a", 1_000, Ok(1)), Ok(1));
    assert_eq!(get("a", 1_099, Ok(2)), Ok(1));
    assert_eq!(get("a", 1_100, Ok(3)), Ok(3));
    assert_eq!(get("a", 1_000, Ok(4)), Ok(4), "the clock was set back");
    assert_eq!(get("b", 1_000, Ok(5)), Ok(5));
    assert_eq!(get("c", 1_000, Ok(6)), Ok(6));
    assert_eq!(get("a", 1_001, Ok(7)), Ok(4), "the key in use is kept");
    assert_eq!(get("b", 1_001, Ok(8)), Ok(8), "the other was evicted");
}

/// The computation of one list delayed all others.
#[test]
fn a_slow_computation_delays_only_its_own_key() {
    let cache = ShortCache::new(100, 8);
    let get = |key, compute: &dyn Fn() -> i32| cache.get(key, Timestamp(0), || Ok::<_, ()>(compute()));
    let slow = || get("b", &|| 2).expect("it is not locked") + 1;
    assert_eq!(get("a", &slow), Ok(3));
}
