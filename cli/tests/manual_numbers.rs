//! Goal: limits and defaults in the manual are those of this release.
//! Method: sentences of the manual with the constant that each number stands for, read from the sources, and all settings that
//! stand with a number in parentheses, compared with `usher config defaults`.

use std::path::Path;

use crate::support::succeed;

/// A chapter, a sentence with `{}` for the number, the constant's file and name, and by how much the number is smaller.
type Claim = (&'static str, &'static str, &'static str, &'static str, u64);

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;
const MIB: u64 = 1 << 20;

#[rustfmt::skip] // one claim a line
const CLAIMS: [Claim; 33] = [
    ("access.md", "A node answers more than {} per second with 429", "api/src/auth/key.rs", "WRONG_PER_S_MAX", 1),
    ("access.md", "The cluster stores up to {} keys", "cluster/src/catalogue/keys.rs", "KEYS_MAX", 1),
    ("bots.md", "while more than {} people a second join at a node", "api/src/queue/challenge.rs", "FREE_PER_S", 1),
    ("charts.md", "`key` and `name`, at most {}, the best first", "charts/src/limits.rs", "CATEGORIES_MAX", 1),
    ("charts.md", "A plan has at most {} MiB in this format", "charts/src/limits.rs", "CHART_BYTES_MAX", MIB),
    ("charts.md", "MiB in this format, {} chairs", "charts/src/limits.rs", "CHAIRS_MAX", 1),
    ("charts.md", "chairs ({} places with standing areas)", "charts/src/limits.rs", "PLACES_MAX", 1),
    ("charts.md", "with standing areas), {} rows", "charts/src/limits.rs", "ROWS_MAX", 1),
    ("charts.md", "rows, {} blocks", "charts/src/limits.rs", "BLOCKS_MAX", 1),
    ("charts.md", "categories and {} marks", "charts/src/limits.rs", "MARKS_MAX", 1),
    ("charts.md", "have at most {} corners", "charts/src/limits.rs", "CORNERS_MAX", 1),
    ("charts.md", "corners, those of stages {}", "charts/src/limits.rs", "STAGE_CORNERS_MAX", 1),
    ("charts.md", "Names have at most {} characters", "charts/src/limits.rs", "NAME_CHARS_MAX", 1),
    ("charts.md", "labels of rows and chairs {}.", "charts/src/limits.rs", "LABEL_CHARS_MAX", 1),
    ("operations.md", "An event has at most {} numbered seats", "ledger/src/limits.rs", "SEATS_PER_EVENT_MAX", 1),
    ("scaling.md", "An event has at most {} numbered seats", "ledger/src/limits.rs", "SEATS_PER_EVENT_MAX", 1),
    ("scaling.md", "one shard per {} seats", "cluster/src/sharding.rs", "CAPACITY_PER_SHARD", 1),
    ("signing-in.md", "is valid for {} minutes and", "people/src/limits.rs", "CODE_MS", MINUTE_MS),
    ("signing-in.md", "minutes and {} tries", "people/src/limits.rs", "CODE_TRIES", 1),
    ("signing-in.md", "While more than {} wrong codes were entered", "people/src/limits.rs", "WRONG_CODES_USUAL", 1),
    ("operations.md", "more than {} wrong codes for signing in", "people/src/limits.rs", "WRONG_CODES_USUAL", 1),
    ("signing-in.md", "an address gets at most {} codes", "people/src/limits.rs", "CODES_PER_PERSON_MAX", 1),
    ("signing-in.md", "codes within {} minutes, and", "people/src/limits.rs", "CODES_WINDOW_MS", MINUTE_MS),
    ("signing-in.md", "minutes, and {} from all", "people/src/limits.rs", "CODES_PER_PERSON_OF_ALL", 1),
    ("signing-in.md", "tokens that are valid for {} minutes", "api/src/accounts/sessions.rs", "TOKEN_MS", MINUTE_MS),
    ("signing-in.md", "It can be renewed for {} days", "people/src/limits.rs", "SESSION_MS", DAY_MS),
    ("signing-in.md", "A person has at most {} sessions", "people/src/limits.rs", "SESSIONS_PER_PERSON_MAX", 1),
    ("signing-in.md", "for an address, {} from a client", "api/src/accounts/code_demand.rs", "FREE_PER_CLIENT", 1),
    ("signing-in.md", "or {} waiting mails", "api/src/accounts/code_demand.rs", "FREE_WAITING", 1),
    ("operations.md", "A node serves at most {} connections", "server/src/http_server/mod.rs", "PUBLIC_CONNECTIONS_MAX", 1),
    ("charts.md", "Files in other formats have at most {} MiB", "api/src/extract.rs", "FILE_BYTES_MAX", MIB),
    ("waiting-room.md", "A waiting room takes up to {} people", "ledger/src/limits.rs", "WAITING_ROOM_BUYERS_MAX", 1),
    ("waiting-room.md", "Each has {} minutes to choose seats", "ledger/src/limits.rs", "PASS_DURATION_MS", MINUTE_MS),
];

fn project() -> &'static Path {
    let parent = Path::new(env!("CARGO_MANIFEST_DIR")).parent();
    parent.expect("the workspace")
}

/// The value of a constant such as `30 * 60_000`.
fn constant(file: &str, name: &str) -> Option<u64> {
    let source = std::fs::read_to_string(project().join(file)).ok()?;
    let line = source
        .lines()
        .find(|line| line.contains(&format!("const {name}: ")))?;
    let value = line.split_once(" = ")?.1.trim_end_matches(';');
    let number = |text: &str| text.trim().replace('_', "").parse::<u64>().ok();
    match value.split_once("<<") {
        Some((number_of, bits)) => Some(number(number_of)? << number(bits)?),
        None => value.split('*').map(number).product(),
    }
}

fn with_commas(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[test]
fn limits_of_the_manual_are_those_of_the_program() {
    let mut wrong = Vec::new();
    for (chapter, sentence, file, name, unit) in CLAIMS {
        let text = std::fs::read_to_string(project().join("docs").join(chapter));
        let text = text.expect("a chapter");
        let value = constant(file, name).unwrap_or_else(|| panic!("{file} has no {name}"));
        let expected = sentence.replace("{}", &with_commas(value / unit));
        if !text.contains(&expected) {
            wrong.push(format!("{chapter}: {expected}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[tokio::test]
async fn defaults_of_the_manual_are_those_of_the_program() {
    let defaults = succeed(&["config", "defaults"]).await;
    let default_of = |setting: &str| {
        let lines = defaults.lines().map(|line| line.trim_start_matches('#'));
        let mut values = lines.filter_map(|line| line.split_once(" = "));
        values.find(|(name, _)| *name == setting).map(|it| it.1)
    };
    let mut compared = 0;
    for entry in std::fs::read_dir(project().join("docs")).expect("the manual") {
        let path = entry.expect("readable").path();
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        // `keep_free_mib` (512
        for (at, _) in text.match_indices("` (") {
            let name = text[..at].rsplit('`').next().unwrap_or_default();
            let digits = text[at + 3..].chars().take_while(char::is_ascii_digit);
            let (digits, setting) = (digits.collect::<String>(), name.rsplit('.').next());
            let default = setting.and_then(default_of);
            if let Some(default) = default.filter(|_| !digits.is_empty() && name.contains('_')) {
                assert_eq!(default, digits, "{}: {name}", path.display());
                compared += 1;
            }
        }
    }
    assert!(compared >= 4, "{compared}");
}
