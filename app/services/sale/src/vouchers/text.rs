//! The text format of promo codes.
//!
//! Single-use codes are not stored. Each is computed from its voucher's key and a serial number, so even a hundred
//! thousand codes take no space. A code has twelve characters, from an alphabet without easily confused letters. It
//! encodes the obfuscated serial number and a 40-bit check value, which makes guessing impractical.

use ledger::events::EventRules;
use ledger::vouchers::{Voucher, VoucherCode, VoucherCodes};
use sha2::{Digest, Sha256};

/// The characters of generated promo codes: Crockford's Base32 alphabet, which has the digits and all capital letters
/// except I, L, O and U.
const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

const LENGTH: usize = 12;

const CHECK_BITS: u32 = 40;

/// The text of a promo code: the shared code, or the single-use code with the number `single`.
pub fn code_of(voucher: &Voucher, single: u32) -> String {
    match &voucher.codes {
        VoucherCodes::Common(code) => code.clone(),
        VoucherCodes::Single { key, .. } => generated_code(key, single),
    }
}

/// The name of a voucher in reports whose readers must not learn its code. A name is by default the code itself; one
/// that contains a code of the event is replaced by the voucher's number.
pub fn name_without_code(rules: &EventRules, voucher: &Voucher) -> String {
    let name = letters(&voucher.name);
    let is_revealed = |it: &Voucher| matches!(&it.codes, VoucherCodes::Common(code) if name.contains(&letters(code)));
    if rules.vouchers.iter().any(is_revealed) {
        format!("#{}", voucher.number)
    } else {
        voucher.name.clone()
    }
}

/// Finds the promo code that a buyer has typed, in any spelling.
pub fn find_code(rules: &EventRules, typed: &str) -> Option<VoucherCode> {
    let wanted = letters(typed);
    let value = read(&wanted);
    rules.vouchers.iter().find_map(|voucher| {
        let single = match &voucher.codes {
            VoucherCodes::Common(code) => (letters(code) == wanted).then_some(0),
            VoucherCodes::Single { key, count } => {
                value.and_then(|value| number(key, value).filter(|single| single <= count))
            }
        };
        let voucher = voucher.number;
        single.map(|single| VoucherCode { voucher, single })
    })
}

/// Decodes a single-use code that a buyer has typed, and returns its serial number; `None` if the code is invalid. Case
/// and punctuation are ignored. This is the inverse of [`generated_code`].
pub fn generated_number(key: &[u8; 16], typed: &str) -> Option<u32> {
    number(key, read(&letters(typed))?)
}

/// Normalizes a typed code to its letters and digits, in capitals. People add or omit spaces and hyphens.
pub fn letters(text: &str) -> String {
    let letters = text.chars().filter(|letter| letter.is_alphanumeric());
    letters.flat_map(char::to_uppercase).collect()
}

/// Generates the text of the single-use code with the number `single`, which is at most 1,048,575.
pub fn generated_code(key: &[u8; 16], single: u32) -> String {
    let check = check(key, single);
    let masked = u64::from(single) ^ mask(key, check);
    let value = masked << CHECK_BITS | check;
    let letter = |at: usize| char::from(LETTERS[(value >> (5 * (LENGTH - 1 - at)) & 31) as usize]);
    let mut code = String::with_capacity(LENGTH + 2);
    for at in 0..LENGTH {
        if at > 0 && at % 4 == 0 {
            code.push('-');
        }
        code.push(letter(at));
    }
    code
}

fn read(letters: &str) -> Option<u64> {
    let value = |letter: char| {
        let meant = match letter {
            'O' => '0',
            'I' | 'L' => '1',
            other => other,
        };
        let at = LETTERS.iter().position(|known| char::from(*known) == meant)?;
        Some(at as u64)
    };
    let is_long_enough = letters.chars().count() == LENGTH;
    let mut letters = letters.chars();
    is_long_enough
        .then(|| letters.try_fold(0, |sum: u64, letter| Some(sum << 5 | value(letter)?)))
        .flatten()
}

fn number(key: &[u8; 16], value: u64) -> Option<u32> {
    let checked = value & ((1 << CHECK_BITS) - 1);
    let single = u32::try_from((value >> CHECK_BITS) ^ mask(key, checked)).ok()?;
    (single > 0 && check(key, single) == checked).then_some(single)
}

fn check(key: &[u8; 16], single: u32) -> u64 {
    hash(b"usher voucher check 1", key, single.into()) & ((1 << CHECK_BITS) - 1)
}

/// A pseudo-random mask that is combined with the serial number of a single-use promo code by XOR, so that consecutive
/// codes do not look alike.
fn mask(key: &[u8; 16], check: u64) -> u64 {
    hash(b"usher voucher mask 1", key, check) & ((1 << (5 * LENGTH as u32 - CHECK_BITS)) - 1)
}

fn hash(use_of: &[u8], key: &[u8; 16], value: u64) -> u64 {
    let hash = Sha256::new().chain_update(use_of).chain_update(key);
    let hash: [u8; 32] = hash.chain_update(value.to_be_bytes()).finalize().into();
    let (first, _) = hash.split_first_chunk().expect("a hash has 32 bytes");
    u64::from_be_bytes(*first)
}
