//! The slug that follows from an event's name.

use back_office::parts::slug_words;
use catalogue::slugs::SLUG_BYTES_MAX;

const NAME_BYTES_MAX: usize = SLUG_BYTES_MAX - 20;

#[test]
fn a_name_becomes_its_first_words_without_accents() {
    for (name, slug) in [
        ("A Midsummer Night’s Dream!", "a-midsummer-nights-dream"),
        ("Großes Café – Łódź 2027", "grosses-cafe-lodz-2027"),
        ("../<script>", "script"),
        ("歌舞伎", ""),
    ] {
        assert_eq!(slug_words(name), slug);
    }
    assert_eq!(slug_words(&"seven77 ".repeat(20)), ["seven77"; 7].join("-"));
    assert_eq!(slug_words(&"a".repeat(200)).len(), NAME_BYTES_MAX);
}
