//! Goal: an operator's folder adds languages and overrides texts, and a mistake in it is named and breaks no page.

use locale::format::{LocalTime, amount, fill, price};
use locale::{Folder, Language, Message, Table, TableCache};
use serde::{Deserialize, Serialize};

static CART: Table = Table {
    name: "shop/cart",
    messages: &[("seats", &["count"]), ("title", &[])],
    files: &[(
        "en",
        "seats = { $count ->\n [one] one seat\n *[other] { $count } seats\n }\ntitle = Cart",
    )],
};

fn cart(code: &str) -> (Message<1>, &'static str) {
    static CACHE: TableCache<(Message<1>, &str)> = TableCache::empty();
    *CACHE.get(&CART, language(code), |all| (all[0].message(), all[1].text()))
}

fn language(code: &str) -> Language {
    Language::find(code).expect("a language")
}

fn read(files: &[(&str, impl AsRef<[u8]>)]) -> Result<Folder, String> {
    let root = tempfile::tempdir().expect("a folder");
    for (name, content) in files {
        let path = root.path().join(name);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("writable");
        std::fs::write(path, content).expect("writable");
    }
    Folder::read(root.path(), &[&CART, &locale::TABLES[0]]).map_err(|error| error.to_string())
}

/// The one test that uses languages, because a process installs only one folder.
#[test]
fn added_languages_have_their_plurals_and_fall_back_for_each_message() {
    let polish = "\u{feff}seats = { $count ->\r\n [one] miejsce\r\n [few] { $count } miejsca\r\n *[many] { $count } miejsc\r\n }\r\n";
    let folder = read(&[
        ("pl/format.ftl", "language-name = Polski"),
        ("pl/shop/cart.ftl", polish),
        ("pl/shop/._cart.ftl", "\0"),
        ("es-MX/format.ftl", "language-name = Español (México)"),
        ("hi/format.ftl", "language-name = हिन्दी"),
        ("nl/format.ftl", "language-name = Nederlands\ngroup-separator = '"),
        ("zh-Hans/format.ftl", "language-name = 简体中文"),
        ("zh-Hant/format.ftl", "language-name = 繁體中文"),
        ("zh-Hant/shop/cart.ftl", "title = 購物車"),
        ("zh-HK/format.ftl", "language-name = 中文（香港）"),
        ("de_at/format.ftl", "language-name = Deutsch (AT)"),
        ("en/shop/cart.ftl", "title = Basket\nseats = { $n } seats\ngone = x"),
        ("en/cart.ftl", "title = x"),
    ]);
    let folder = folder.expect("a valid folder");
    let causes = ["no English file", "gone: there is no such", "no variable $n"];
    assert_eq!(folder.warnings.len(), causes.len());
    for (warning, cause) in folder.warnings.iter().zip(causes) {
        assert!(warning.contains(cause), "{warning}");
    }
    folder.install().expect("the first use");

    let seats = |code, count| fill(cart(code).0, &[count]);
    let polish = ["1", "22", "1 002", "12"].map(|count| seats("pl", count));
    assert_eq!(polish, ["miejsce", "22 miejsca", "1 002 miejsca", "12 miejsc"]);
    let english = ["1", "1,001", "007", "{ $count }"].map(|count| seats("en", count));
    assert_eq!(english, ["one seat", "1,001 seats", "007 seats", "{ $count } seats"]);
    assert_eq!(seats("fr", "0"), "0 seats", "English text, English rules");
    assert_eq!([cart("pl").1, cart("en-US").1], ["Basket"; 2]);
    assert_eq!(price(language("de-AT"), 123_450, "EUR"), "1.234,50\u{a0}€");
    for (code, expected) in [
        ("pl", "123\u{a0}456,50"),
        ("es-MX", "123,456.50"),
        ("hi", "1,23,456.50"),
        ("nl", "123'456,50"),
    ] {
        assert_eq!(amount(language(code), 12_345_650, "EUR"), expected);
    }
    let closest = ["zh-TW", "zh-CN", "zh"].map(|tag| Language::parse(tag).map(Language::code));
    assert_eq!(closest, ["zh-Hant", "zh-Hans", "zh-Hans"].map(Some));
    assert_eq!(cart("zh-HK").1, "購物車");

    let time = LocalTime::new(1_814_463_000_000_u64, "Europe/Berlin");
    for (code, expected) in [
        ("en-US", "Thursday, July 1, 2027, 7:30\u{a0}PM"),
        ("fr", "jeudi 1er juillet 2027, 19:30"),
        ("es", "jueves, 1 de julio de 2027, 19:30"),
    ] {
        assert_eq!(time.date_and_clock(language(code)), expected);
    }
    stored_languages_stay_readable();
}

fn stored_languages_stay_readable() {
    #[derive(Serialize, Deserialize)]
    struct Profile {
        #[serde(flatten, with = "locale::stored")]
        language: Language,
    }
    let open = |json| serde_json::from_str::<Profile>(json).expect("readable");
    for (code, json) in [
        ("de", r#"{"language":"de"}"#),
        ("fr", r#"{"language":"en","locale":"fr"}"#),
        ("de-AT", r#"{"language":"de","locale":"de-AT"}"#),
        ("de-CH", r#"{"language":"de","locale":"de-CH"}"#),
    ] {
        assert_eq!(open(json).language.code(), code);
        assert_eq!(serde_json::to_string(&open(json)).expect("JSON"), json);
    }
    for json in ["{}", r#"{"language":"en","locale":"sv"}"#] {
        assert_eq!(open(json).language, Language::EN);
    }
}

#[test]
fn a_faulty_file_is_refused_with_its_cause() {
    for (name, content, cause) in [
        (
            "en/shop/cart.ftl",
            b"title = a\n\nseats = { $count".as_slice(),
            "cart.ftl: line 3",
        ),
        ("en/shop/cart.ftl", b"\nseats = { count }", "line 2: seats: attributes"),
        ("en/shop/cart.ftl", b"title = a\ntitle = b", "defined twice"),
        ("en/shop/cart.ftl", b"title = caf\xe9", "UTF-8"),
        ("en/shop/cart.ftl", b"t\0=\0a\0", "UTF-8"),
        ("cart.ftl", b"title = a", "language's folder"),
        ("dutch/format.ftl", b"", "not a language code"),
        ("nl/shop/cart.ftl", b"title = a", "language-name"),
    ] {
        let error = read(&[(name, content)]).expect_err(cause);
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn missing_and_unknown_messages_and_wrong_variables_are_differences() {
    let files = &[
        ("en", "seats = { $count }\ntitle = a"),
        ("de", "seats = { $n }\nold = b"),
    ];
    let expected = [
        "old: there is no such message",
        "seats: there is no variable $n",
        "seats: $count is not used",
        "title: the message is missing",
    ];
    let expected = expected.map(|it| format!("de/shop/cart.ftl: {it}"));
    assert_eq!(Table { files, ..CART }.differences("de"), expected);
}
