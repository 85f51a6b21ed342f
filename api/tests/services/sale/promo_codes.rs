//! The text format of promo codes.

use std::collections::BTreeSet;

use ledger::examples;
use ledger::limits::SINGLE_CODES_MAX;
use ledger::vouchers::{Discount, Voucher, VoucherCode, VoucherCodes};
use sale::vouchers::text::{code_of, find_code};

fn voucher(number: u16, codes: VoucherCodes) -> Voucher {
    Voucher {
        number,
        name: String::new(),
        codes,
        discount: Discount::Nothing,
        sections: Vec::new(),
        seats: Vec::new(),
        tickets_max: 1,
        tickets_each_max: 1,
        opens_at: None,
        ends_at: None,
    }
}

#[test]
fn every_single_code_is_found_however_it_is_typed_and_no_other() {
    let single = |key| VoucherCodes::Single { key, count: 5_000 };
    let mut rules = examples::rules();
    rules.vouchers = vec![
        voucher(1, VoucherCodes::Common("Früh-ling 25".to_owned())),
        voucher(2, single([1; 16])),
        voucher(7, single([2; 16])),
    ];
    let mut codes = BTreeSet::new();
    for number in [1, 2, 77, 4_999, 5_000] {
        for voucher in &rules.vouchers[1..] {
            let code = code_of(voucher, number);
            let expected = Some(VoucherCode {
                voucher: voucher.number,
                single: number,
            });
            assert_eq!(find_code(&rules, &code), expected, "{code}");
            let typed = code.replace('-', " ").replace('0', "o").replace('1', "l");
            assert_eq!(find_code(&rules, &typed.to_lowercase()), expected, "{typed}");
            assert!(codes.insert(code));
        }
    }
    let common = Some(VoucherCode { voucher: 1, single: 0 });
    for typed in ["FRÜHLING25", "früh ling-25", " Früh-Ling 25 "] {
        assert_eq!(find_code(&rules, typed), common, "{typed}");
    }
    // One more than there are, one of another key, and mistypings.
    let other = voucher(2, single([3; 16]));
    let first = code_of(&rules.vouchers[1], 1);
    for wrong in [
        code_of(&rules.vouchers[1], 5_001),
        code_of(&rules.vouchers[1], SINGLE_CODES_MAX),
        code_of(&other, 1),
        first[1..].to_owned(),
        format!("{first}0"),
        String::new(),
        "Frühling".to_owned(),
        "🎟".repeat(12),
    ] {
        assert_eq!(find_code(&rules, &wrong), None, "{wrong}");
    }
}
