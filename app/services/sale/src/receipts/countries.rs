//! Country codes, VAT id prefixes and postcodes as EN 16931 accepts them (rules BR-CL-14 and BR-CO-09).

/// ISO 3166-1 alpha-2, `XI` for Northern Ireland, and `XK` for Kosovo.
const COUNTRIES: &str = "\
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ CA CC CD CF CG \
    CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL \
    GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA \
    LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP \
    NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV \
    SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XI XK YE YT ZA ZM ZW";

/// Countries in which every address is known to have a postcode. In all other countries the postcode is optional, as
/// the e-invoicing standard EN 16931 allows.
const WITH_POSTCODES: &str = "\
    AT AU BE BG BR CA CH CY CZ DE DK EE ES FI FR GB GR HR HU IN IS IT JP LI LT LU LV MT MX NL NO NZ PL PT RO SE SI SK US XI";

fn contains(list: &str, code: &str) -> bool {
    list.split(' ').any(|known| known == code)
}

/// The ISO code of the country with these two capital letters; `None` if there is none. The EU's `UK` and `EL` become
/// `GB` and `GR`.
pub fn country(code: &str) -> Option<&str> {
    match code {
        "UK" => Some("GB"),
        "EL" => Some("GR"),
        _ => contains(COUNTRIES, code).then_some(code),
    }
}

/// Validates the country prefix of a VAT id; `None` if it is unknown. Greek ids keep their prefix `EL`.
pub fn vat_prefix(code: &str) -> Option<&str> {
    match code {
        "EL" => Some(code),
        _ => country(code),
    }
}

/// A country's code as an e-invoice writes it: unchanged, except that Kosovo is `1A`.
pub fn in_xml(code: &str) -> &str {
    match code {
        "XK" => "1A",
        _ => code,
    }
}

pub fn has_postcodes(country: &str) -> bool {
    contains(WITH_POSTCODES, country)
}
