//! Alphabetical order by language.

use base::collation::Collation;

#[test]
fn each_language_has_its_own_order() {
    for (language, names) in [
        ("de", ["Cy Ñandú", "Bo Nuñez", "Di Öberg", "Zorn, Al", ""]),
        ("es", ["Bo Nuñez", "Cy Ñandú", "Di Öberg", "Zorn, Al", ""]),
        ("sv", ["Cy Ñandú", "Bo Nuñez", "Zorn, Al", "Di Öberg", ""]),
    ] {
        let collation = Collation::of(language);
        let keys = names.map(|name| collation.name_key(Some(name)));
        assert!(keys.is_sorted(), "{language}");
    }
}
