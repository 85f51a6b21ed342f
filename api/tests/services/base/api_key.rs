//! The text of API keys, and the rate limit of invalid ones.

use base::identity::key::{ApiKey, WRONG_PER_S_MAX, WrongKeys};
use ledger::Timestamp;

#[test]
fn a_key_parses_from_its_text_and_from_no_other() {
    let key = ApiKey::from_random(&std::array::from_fn(|at| at as u8));
    let text = key.text();
    assert_eq!(text.len(), 6 + 16 + 1 + 64);
    assert!(ApiKey::parse(&text) == Some(key));
    for wrong in [
        "",
        "usher_",
        &text[1..],
        &text[..text.len() - 1],
        &format!("{text}0"),
        &text.to_uppercase(),
        &text.replace("usher_0", "usher_+"),
        &text.replace('1', "\u{661}"),
    ] {
        assert!(ApiKey::parse(wrong).is_none(), "{wrong}");
    }
}

#[test]
fn the_limit_of_wrong_keys_starts_again_every_second() {
    let wrong = WrongKeys::default();
    let at = |second: u64| Timestamp(second * 1_000 + 7);
    let below = (0..100).filter(|_| !wrong.exceeds_limit(at(5))).count();
    assert_eq!(below, WRONG_PER_S_MAX as usize);
    assert!(!wrong.exceeds_limit(at(6)));
}
