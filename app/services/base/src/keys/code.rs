//! The code of a ticket, as short as an offline signature allows: 45 x 45 modules, which phones read in dim light.
//!
//! Its layout is documented for makers of scanners in `docs/integrators/ticket-codes.md`. Codes of earlier releases
//! ([`super::tickets::verify`]) are read as well, and a code can be typed ([`ShortCode`]).

use ed25519_dalek::{Signature, Signer, VerifyingKey};
use ledger::{EventId, SeatNo, SectionNo, TicketId};
use sha2::{Digest, Sha256};

/// Letters that QR codes write in 5.5 bits, and that addresses contain as they are.
const ALPHABET: &[u8; 41] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-.+*$";

const LAYOUT: u8 = 2;

const SIGNED: usize = 32;

const BYTES: usize = SIGNED + 64;

pub(super) const CHARS: usize = BYTES / 2 * 3;

/// Domain separation prefix of the signed bytes, so that no other signature of the key can be a ticket.
const PURPOSE: &[u8] = b"usher ticket 2";

const STANDING: u16 = u16::MAX;

/// The ticket data that a code contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeFacts {
    /// The ticket's code id, or its own id in a code that was issued below cluster version 5.
    pub ticket: TicketId,
    /// How often the ticket got a new code.
    pub revision: u16,
    /// First half of the event's id.
    pub event: u64,
    pub section: SectionNo,
    /// `None` in a standing section.
    pub seat: Option<SeatNo>,
}

/// The first half of an event's id, as codes contain it.
pub fn event_half(event: EventId) -> u64 {
    (event.0 >> 64) as u64
}

/// The first byte of the hash of a key's id.
fn key_tag(key_id: &str) -> u8 {
    Sha256::digest(key_id)[0]
}

pub fn sign(facts: &CodeFacts, key_id: &str, key: &impl Signer<Signature>) -> String {
    let mut bytes = Vec::with_capacity(BYTES);
    bytes.extend([LAYOUT, key_tag(key_id)]);
    bytes.extend(facts.ticket.0.to_be_bytes());
    bytes.extend(facts.event.to_be_bytes());
    bytes.extend(facts.revision.to_be_bytes());
    bytes.extend(facts.section.0.to_be_bytes());
    bytes.extend(facts.seat.map_or(STANDING, |seat| seat.0).to_be_bytes());
    let signature = key.sign(&[PURPOSE, &bytes].concat());
    bytes.extend(signature.to_bytes());
    encode(&bytes)
}

/// The content of a code that one of `keys` has signed. `text` is everything that a scanner has read.
pub fn verify(text: &str, keys: &[(String, VerifyingKey)]) -> Option<CodeFacts> {
    let bytes = decode(text)?;
    let (signed, signature) = bytes.split_at(SIGNED);
    let signature = Signature::from_slice(signature).ok()?;
    let message = [PURPOSE, signed].concat();
    let mut candidates = keys.iter().filter(|(id, _)| key_tag(id) == signed[1]);
    let is_signed = candidates.any(|(_, key)| key.verify_strict(&message, &signature).is_ok());
    if signed[0] != LAYOUT || !is_signed {
        return None;
    }
    let number = |at: usize| u16::from_be_bytes([signed[at], signed[at + 1]]);
    let seat = Some(number(30)).filter(|seat| *seat != STANDING);
    Some(CodeFacts {
        ticket: TicketId(u128::from_be_bytes(signed[2..18].try_into().ok()?)),
        event: u64::from_be_bytes(signed[18..26].try_into().ok()?),
        revision: number(26),
        section: SectionNo(number(28)),
        seat: seat.map(SeatNo),
    })
}

fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len() / 2 * 3);
    for pair in bytes.as_chunks().0 {
        let number = usize::from(u16::from_be_bytes(*pair));
        let digits = [number / 1681, number / 41 % 41, number % 41];
        text.extend(digits.map(|digit| char::from(ALPHABET[digit])));
    }
    text
}

/// The first part of an address that has the length of a code. Other parts are left for later additions.
fn decode(text: &str) -> Option<Vec<u8>> {
    let code = text.trim().split('/').find(|part| part.len() == CHARS)?;
    let digit = |letter: &u8| {
        let letter = letter.to_ascii_uppercase();
        ALPHABET.iter().position(|known| *known == letter)
    };
    let mut bytes = Vec::with_capacity(BYTES);
    for letters in code.as_bytes().as_chunks::<3>().0 {
        let digits: Option<Vec<usize>> = letters.iter().map(digit).collect();
        let number = digits?.into_iter().fold(0, |sum, digit| sum * 41 + digit);
        bytes.extend(u16::try_from(number).ok()?.to_be_bytes());
    }
    Some(bytes)
}

/// The code for manual entry when scanning fails: 80 bits, too many to guess. Lists for offline doors are
/// encrypted with keys derived from it, so that they reveal nothing about tickets that were not scanned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ShortCode(pub [u8; 10]);

/// Crockford's Base32, without letters that look like digits.
const TYPED: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

impl ShortCode {
    /// The typed code of a signed code with this id. It is as secret as the id: see [`CodeFacts::ticket`].
    pub fn of(ticket: TicketId, revision: u16) -> Self {
        let hash = Sha256::new().chain_update(b"usher ticket short code 1");
        let hash = hash.chain_update(ticket.0.to_be_bytes());
        let hash = hash.chain_update(revision.to_be_bytes()).finalize();
        Self(std::array::from_fn(|at| hash[at]))
    }

    /// As in `K7QM-2PXR-9TAB-CDEF`.
    pub fn text(self) -> String {
        let mut text = String::with_capacity(19);
        for (number, five) in self.0.as_chunks::<5>().0.iter().enumerate() {
            let bits = five.iter().fold(0u64, |bits, byte| bits << 8 | u64::from(*byte));
            for at in 0..8 {
                if at % 4 == 0 && number + at > 0 {
                    text.push('-');
                }
                let digit = bits >> (35 - 5 * at) & 31;
                text.push(char::from(TYPED[digit as usize]));
            }
        }
        text
    }

    /// Letter case, spaces and dashes do not matter, nor do letters that look like digits.
    pub fn parse(text: &str) -> Option<Self> {
        let letters = text.chars().filter(|letter| !letter.is_whitespace() && *letter != '-');
        let digits: Option<Vec<u64>> = letters
            .map(|letter| {
                let letter = match letter.to_ascii_uppercase() {
                    'O' => '0',
                    'I' | 'L' => '1',
                    other => other,
                };
                let known = TYPED.iter().position(|known| char::from(*known) == letter);
                known.map(|digit| digit as u64)
            })
            .collect();
        let digits = digits.filter(|digits| digits.len() == 16)?;
        let mut bytes = [0; 10];
        let (fives, _) = bytes.as_chunks_mut::<5>();
        for (five, digits) in fives.iter_mut().zip(digits.as_chunks::<8>().0) {
            let bits = digits.iter().fold(0, |bits, digit| bits << 5 | digit);
            five.copy_from_slice(&bits.to_be_bytes()[3..]);
        }
        Some(Self(bytes))
    }

    /// The code that people have typed, or what stands for the code of another system. There, letter case, spaces and
    /// dashes do not matter either.
    pub fn read(text: &str) -> Self {
        let text = text.trim();
        Self::parse(text).unwrap_or_else(|| {
            let letters = text
                .bytes()
                .filter(|letter| !matches!(letter, b' ' | b'\t' | b'\r' | b'\n' | b'-'));
            let letters: Vec<u8> = letters.map(|letter| letter.to_ascii_uppercase()).collect();
            let hash = Sha256::new().chain_update(b"usher other code 1");
            let hash = hash.chain_update(letters).finalize();
            Self(std::array::from_fn(|at| hash[at]))
        })
    }

    /// The same retail barcode with other numbers of leading zeros. UPC-A has 12 digits, EAN-13 has 13 and GTIN-14 has
    /// 14, and readers add or drop zeros to convert between them. Empty for other texts.
    pub fn other_lengths(text: &str) -> Vec<Self> {
        let others = Self::other_spellings(text);
        others.iter().map(|other| Self::read(other)).collect()
    }

    /// The digits of [`Self::other_lengths`].
    pub fn other_spellings(text: &str) -> Vec<String> {
        const LENGTHS: [usize; 3] = [12, 13, 14];
        let digits = text.trim().replace([' ', '-'], "");
        if !LENGTHS.contains(&digits.len()) || !digits.bytes().all(|it| it.is_ascii_digit()) {
            return Vec::new();
        }
        let number = digits.trim_start_matches('0');
        let lengths = LENGTHS
            .into_iter()
            .filter(|it| *it != digits.len() && *it >= number.len());
        lengths.map(|length| format!("{number:0>length$}")).collect()
    }

    /// Names the ticket in lists for doors.
    pub fn hash(self) -> [u8; 8] {
        let hash = Sha256::new().chain_update(b"usher gate hash 1");
        let hash = hash.chain_update(self.0).finalize();
        std::array::from_fn(|at| hash[at])
    }

    /// Leads from a signed code to the row of its ticket, if that has another [`Self::hash`]. Never used for typed
    /// codes.
    pub fn link(self) -> [u8; 8] {
        let hash = Sha256::new().chain_update(b"usher gate link 1");
        let hash = hash.chain_update(self.0).finalize();
        std::array::from_fn(|at| hash[at])
    }

    /// Encrypts the ticket's details in lists for doors (AES-128-GCM).
    pub fn key(self) -> [u8; 16] {
        let hash = Sha256::new().chain_update(b"usher gate key 1");
        let hash = hash.chain_update(self.0).finalize();
        std::array::from_fn(|at| hash[at])
    }
}
