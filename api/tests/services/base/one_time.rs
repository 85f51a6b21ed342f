//! Rotating digits behind ticket codes (TOTP).

use base::keys::code::ShortCode;
use base::keys::one_time::{CodeKey, CodeSecret, digits_behind, typed_with_digits};
use ledger::{TicketId, Timestamp};

/// The length of a signed code.
const CHARS: usize = 144;

/// RFC 6238, appendix B, whose values have two digits more before these.
#[test]
fn digits_are_those_of_the_standard() {
    let secret = CodeSecret(*b"12345678901234567890");
    for (at_s, digits) in [
        (59, "287082"),
        (1_111_111_109, "081804"),
        (1_111_111_111, "050471"),
        (1_234_567_890, "005924"),
        (2_000_000_000, "279037"),
        (20_000_000_000, "353130"),
    ] {
        assert_eq!(secret.digits(Timestamp(at_s * 1_000)), digits, "{at_s}");
    }
    // RFC 4226, appendix D.
    assert_eq!(secret.printed(), "755224");
}

#[test]
fn digits_are_good_for_two_minutes_and_paper_for_ever() {
    let key = CodeKey([7; 32]);
    let short = ShortCode::of(TicketId(1), 0);
    let secret = key.secret(short);
    let shown_at = Timestamp(1_800_000_000_000);
    let digits = secret.digits(shown_at);
    for (later_s, is_good) in [(-121, false), (-120, true), (149, true), (150, false)] {
        let at = shown_at.0.checked_add_signed(later_s * 1_000);
        let at = Timestamp(at.expect("a time"));
        assert_eq!(secret.accepts(&digits, at), is_good, "{later_s}");
        assert!(secret.accepts(&secret.printed(), at));
    }
    let renewed = key.secret(ShortCode::of(TicketId(1), 1));
    assert!(!renewed.accepts(&digits, shown_at));
    assert!(!secret.accepts("", shown_at));
    assert!(CodeKey::parse(&key.text()) == Some(key));
}

/// The tests of the gate's page have the same example.
#[test]
fn the_secret_follows_from_the_key_and_the_short_code() {
    let secret = CodeKey([7; 32]).secret(ShortCode([1; 10]));
    assert_eq!(
        catalogue::text::hex(&secret.0),
        "a6950a5cfdf271dd0f6a857311f44a9729b61fd5"
    );
    assert_eq!(secret.digits(Timestamp(1_800_000_000_000)), "874355");
}

#[test]
fn digits_are_found_behind_each_form_of_a_code() {
    let code = "A".repeat(CHARS);
    let address = format!("HTTPS://TICKETS.EXAMPLE/T/{code}");
    for text in [&code, &address] {
        let whole = format!("{text}/123456\n");
        assert_eq!(digits_behind(&whole), Some("123456"));
        assert_eq!(digits_behind(text), None);
        assert_eq!(digits_behind(&format!("{text}/12345")), None);
    }
    let short = ShortCode::of(TicketId(1), 0);
    let typed = format!(" {}-123 456", short.text().to_lowercase());
    let digits = "123456".to_owned();
    assert_eq!(typed_with_digits(&typed), Some((short, digits)));
    assert_eq!(typed_with_digits(&short.text()), None);
    assert_eq!(typed_with_digits("ü".repeat(30).as_str()), None);
}
