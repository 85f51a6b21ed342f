//! Signed ticket codes, their short form and their ids.

use base::keys::code::{CodeFacts, ShortCode, sign, verify};
use base::keys::code_id::{CodeIds, CodeMarks};
use ed25519_dalek::{SigningKey, VerifyingKey};
use ledger::{SeatNo, SectionNo, ShardId, TicketId};

/// The length of a signed code.
const CHARS: usize = 144;

fn facts() -> CodeFacts {
    CodeFacts {
        ticket: TicketId(0x0190_b1a0_7c3e_8001_8000_0000_0000_00aa),
        revision: 3,
        event: 0x0190_b1a0_7c3e_7000,
        section: SectionNo(7),
        seat: Some(SeatNo(512)),
    }
}

fn keys(seed: u8) -> (SigningKey, Vec<(String, VerifyingKey)>) {
    let key = SigningKey::from_bytes(&[seed; 32]);
    let public = vec![("t1".to_owned(), key.verifying_key())];
    (key, public)
}

#[test]
fn a_code_is_valid_as_an_address_and_alone_but_not_changed_or_with_another_key() {
    let (key, public) = keys(1);
    let code = sign(&facts(), "t1", &key);
    assert_eq!(code.len(), CHARS);
    let address = format!("HTTPS://TICKETS.EXAMPLE/T/{code}");
    for text in [&code, &address, &format!("{address}/123456")] {
        assert_eq!(verify(text, &public), Some(facts()), "{text}");
    }
    assert_eq!(verify(&code, &keys(2).1), None);
    for at in 0..code.len() {
        let mut changed = code.clone().into_bytes();
        changed[at] = if changed[at] == b'7' { b'8' } else { b'7' };
        let changed = String::from_utf8(changed).expect("ASCII");
        assert_eq!(verify(&changed, &public), None, "letter {at}");
    }
}

#[test]
fn a_short_code_is_read_as_people_type_it() {
    let short = ShortCode::of(facts().ticket, 0);
    let text = short.text();
    assert_eq!((text.len(), text.matches('-').count()), (19, 3));
    let typed = text
        .to_lowercase()
        .replace('-', " ")
        .replace('1', "l")
        .replace('0', "o");
    assert_eq!(ShortCode::parse(&typed), Some(short));
    assert_eq!(ShortCode::parse(&text[1..]), None);
    assert_ne!(ShortCode::of(facts().ticket, 1), short);
    assert_eq!(ShortCode::read(&typed), short);
}

#[test]
fn only_retail_barcodes_have_other_lengths() {
    // The tests of the gate's page have the same examples.
    for (text, others) in [
        ("412345678903", &["0412345678903", "00412345678903"][..]),
        ("0 412345 678903", &["412345678903", "00412345678903"]),
        ("4012345678901", &["04012345678901"]),
        ("047", &[]),
        ("0A12345678903", &[]),
    ] {
        let others: Vec<_> = others.iter().map(|it| ShortCode::read(it)).collect();
        assert_eq!(ShortCode::other_lengths(text), others, "{text}");
    }
}

#[test]
fn codes_of_other_systems_are_read_as_people_type_them() {
    // The tests of the gate's page have the same example.
    for text in ["TK-0047 1a", "tk00471A\n"] {
        assert_eq!(catalogue::text::hex(&ShortCode::read(text).0), "430185467fed247e7f1e");
    }
}

#[test]
fn a_code_id_depends_on_key_and_revision_and_leads_back_to_its_ticket() {
    let (ids, ticket) = (CodeIds([1; 32]), TicketId::new(ShardId(3), 7 << 70 | 9));
    let restore = catalogue::Restore {
        mark: u32::MAX,
        cuts_s: vec![1; 3],
        code_series: vec![0; 3],
    };
    let marks = CodeMarks::new(&[restore], ShardId(3));
    for revision in [0, 1, u16::MAX] {
        let id = ids.of(ticket, revision, marks);
        assert_eq!((ids.ticket(id, revision, marks), id.shard()), (ticket, ShardId(3)));
        assert_ne!(id, CodeIds([2; 32]).of(ticket, revision, marks));
        assert_ne!(id.0 >> 80, ids.of(ticket, revision ^ 1, marks).0 >> 80);
    }
    assert_eq!(ids.ticket(ticket, 1, marks), ticket);
}
