//! Goal: limits and defaults in the manual are those of this release.
//! Method: sentences of the manual are compared with the constant that each number stands for. Most of these are
//! private, so they are found by name in the sources of all crates. Settings that are followed by a number in
//! parentheses are compared with `usher config defaults`.

use std::collections::BTreeSet;

use crate::manual::{files, manual, name_in_project, project};
use crate::support::succeed;

/// A page, a sentence with `{}` for the number, the constant, and the unit of the number.
///
/// If several constants have the same name, `part::NAME` selects those in files whose path contains `part`.
type Claim = (&'static str, &'static str, &'static str, u64);

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;
const KIB: u64 = 1 << 10;
const MIB: u64 = 1 << 20;

#[rustfmt::skip] // one claim a line
const CLAIMS: &[Claim] = &[
    ("operators/access-control.md", "A node answers more than {} per second with 429", "WRONG_PER_S_MAX", 1),
    ("operators/access-control.md", "The cluster stores up to {} keys", "catalogue::KEYS_MAX", 1),
    ("operators/bot-protection.md", "while more than {} people a second join at a node", "FREE_PER_S", 1),
    ("operators/alerts.md", "more than {} wrong sign-in codes", "WRONG_CODES_USUAL", 1),
    ("operators/upgrades.md", "An event has at most {} numbered seats", "SEATS_PER_EVENT_MAX", 1),
    ("operators/upgrades.md", "serves at the cluster versions 7 to {}.", "ledger::NEWEST", 1),
    ("operators/proxy.md", "It keeps files for {} minutes", "FILE_LIFETIME_S", 60),
    ("operators/proxy.md", "for a second, in at most {} MiB", "public_cache::CACHE_BYTES_MAX", MIB),
    ("operators/sign-in.md", "is valid for {} minutes and", "CODE_MS", MINUTE_MS),
    ("operators/sign-in.md", "minutes and {} tries", "CODE_TRIES", 1),
    ("operators/sign-in.md", "While more than {} wrong codes were entered", "WRONG_CODES_USUAL", 1),
    ("operators/sign-in.md", "an address gets at most {} codes", "CODES_PER_PERSON_MAX", 1),
    ("operators/sign-in.md", "codes within {} minutes, and", "CODES_WINDOW_MS", MINUTE_MS),
    ("operators/sign-in.md", "minutes, and {} from all", "CODES_PER_PERSON_OF_ALL", 1),
    ("operators/sign-in.md", "tokens that are valid for {} minutes", "TOKEN_MS", MINUTE_MS),
    ("operators/sign-in.md", "It can be renewed for {} days", "SESSION_MS", DAY_MS),
    ("operators/sign-in.md", "A person has at most {} sessions", "SESSIONS_PER_PERSON_MAX", 1),
    ("operators/sign-in.md", "for an address, {} from a client", "FREE_PER_CLIENT", 1),
    ("operators/sign-in.md", "or {} queued emails", "FREE_WAITING", 1),
    ("reference/events-api.md", "at most one per {} tickets", "CAPACITY_PER_SHARD_MIN", 1),
    ("reference/events-api.md", "in any case one per {}.", "CAPACITY_PER_SHARD_MAX", 1),
    ("reference/audit-log.md", "The state has the last {} records", "catalogue::AUDIT_RECORDS_MAX", 1),
    ("reference/limits.md", "An event has at most {} numbered seats", "SEATS_PER_EVENT_MAX", 1),
    ("reference/hall-plan-formats.md", "`key` and `name`, at most {}, the best first", "charts/src/limits::CATEGORIES_MAX", 1),
    ("reference/hall-plan-formats.md", "A plan has at most {} MiB in this format", "CHART_BYTES_MAX", MIB),
    ("reference/hall-plan-formats.md", "MiB in this format, {} chairs", "charts/src/limits::CHAIRS_MAX", 1),
    ("reference/hall-plan-formats.md", "chairs ({} places with standing areas)", "charts/src/limits::PLACES_MAX", 1),
    ("reference/hall-plan-formats.md", "with standing areas), {} rows", "charts/src/limits::ROWS_MAX", 1),
    ("reference/hall-plan-formats.md", "rows, {} blocks", "charts/src/limits::BLOCKS_MAX", 1),
    ("reference/hall-plan-formats.md", "categories and {} marks", "charts/src/limits::MARKS_MAX", 1),
    ("reference/hall-plan-formats.md", "have at most {} corners", "charts/src/limits::CORNERS_MAX", 1),
    ("reference/hall-plan-formats.md", "corners, those of stages {}", "STAGE_CORNERS_MAX", 1),
    ("reference/hall-plan-formats.md", "Names have at most {} characters", "charts/src/limits::NAME_CHARS_MAX", 1),
    ("reference/hall-plan-formats.md", "labels of rows and chairs {}.", "charts/src/limits::LABEL_CHARS_MAX", 1),
    ("reference/hall-plan-formats.md", "Files in other formats have at most {} MiB", "base/src/input::FILE_BYTES_MAX", MIB),
    ("reference/scanner-api.md", "carries at most {} scans", "SCANS_PER_COMMAND_MAX", 1),
    ("organizers/waiting-room.md", "A waiting room takes up to {} people", "WAITING_ROOM_BUYERS_MAX", 1),
    ("organizers/waiting-room.md", "Each has {} minutes to choose seats", "PASS_DURATION_MS", MINUTE_MS),
    ("organizers/announcements.md", "The subject is limited to {} characters", "SUBJECT_CHARS_MAX", 1),
    ("organizers/branding.md", "together are limited to {} kB", "HOUSE_BYTES_MAX", KIB),
    ("organizers/event-settings.md", "A house has at most {} drafts", "DRAFTS_PER_ORGANIZER_MAX", 1),
    ("organizers/event-settings.md", "drafts of up to {} kB each", "DRAFT_BYTES_MAX", KIB),
    ("organizers/event-settings.md", "An event has at most {} ticket types", "TICKET_TYPES_MAX", 1),
    ("organizers/event-settings.md", "an order at most {} tickets", "ledger::SEATS_PER_ORDER_MAX", 1),
    ("organizers/fraud-review.md", "up to {} events of your house", "OTHER_EVENTS_MAX", 1),
    ("organizers/fraud-review.md", "at most {} sold tickets in total", "OTHER_SEATS_MAX", 1),
    ("organizers/promo-codes.md", "An event has at most {} vouchers", "VOUCHERS_PER_EVENT_MAX", 1),
    ("organizers/promo-codes.md", "at most {} single-use codes", "ledger::SINGLE_CODES_MAX", 1),
    ("organizers/team.md", "A house has at most {} members", "MEMBERS_PER_HOUSE_MAX", 1),
    ("organizers/transfers.md", "#limits) {}.", "TRANSFERRED_MAX", 1),
    ("organizers/waiting-list.md", "A list holds at most {} people", "STANDBY_PER_EVENT_MAX", 1),
    ("organizers/waiting-list.md", "but at least {} minutes", "OFFER_MS_MIN", MINUTE_MS),
    ("box-office/find-order.md", "An order can have {} notes", "NOTES_PER_ORDER_MAX", 1),
    ("box-office/find-order.md", "notes of up to {} characters", "office::NOTE_CHARS_MAX", 1),
    ("box-office/guest-list.md", "A list has at most {} tickets", "GUESTS_MAX", 1),
    ("box-office/imported-tickets.md", "An event can have {} imported tickets", "IMPORTED_PER_EVENT_MAX", 1),
    ("box-office/offline.md", "Lists of up to {} tickets can be sorted", "SORTED_MAX", 1),
    ("box-office/reservations.md", "the latest {} expired reservations", "EXPIRED_RESERVATIONS_PER_EVENT_MAX", 1),
    ("box-office/reservations.md", "A reservation lasts at most {} days", "OFFICE_HOLD_MS_MAX", DAY_MS),
];

/// The Rust sources of all crates without their integration tests, by path.
fn sources() -> Vec<(String, String)> {
    let mut sources = Vec::new();
    for path in files(project()) {
        let name = name_in_project(&path);
        if name.contains("/src/") && name.ends_with(".rs") {
            sources.push((name, std::fs::read_to_string(&path).expect("a text")));
        }
    }
    sources
}

/// The values of all constants with this name. Those that only repeat another constant are left out.
fn values(sources: &[(String, String)], constant: &str) -> BTreeSet<u64> {
    let (part, name) = constant.split_once("::").unwrap_or(("", constant));
    let definition = format!("const {name}: ");
    let selected = sources.iter().filter(|(path, _)| path.contains(part));
    let definitions = selected.flat_map(|(_, text)| text.split(definition.as_str()).skip(1));
    definitions.filter_map(value).collect()
}

/// The value of a definition's end, such as `u64 = 30 * 60_000;` or `usize = 4 << 20;`.
fn value(definition: &str) -> Option<u64> {
    let value = definition.split_once(';')?.0.split_once('=')?.1;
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
    let (sources, mut wrong) = (sources(), Vec::new());
    for &(page, sentence, constant, unit) in CLAIMS {
        let text = std::fs::read_to_string(project().join("docs").join(page)).expect(page);
        let values = Vec::from_iter(values(&sources, constant));
        let [value] = values[..] else {
            wrong.push(format!("{constant} needs one value, and has {values:?}"));
            continue;
        };
        let expected = sentence.replace("{}", &with_commas(value / unit));
        if !text.contains(&expected) {
            wrong.push(format!("{page} lacks: {expected}"));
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
    let proxy = std::fs::read_to_string(project().join("docs/operators/proxy.md")).expect("a page");
    let connections = default_of("connections_max").and_then(|text| text.parse().ok());
    let row = format!(
        "| `connections_max` | {} |",
        with_commas(connections.expect("a number"))
    );
    assert!(proxy.contains(&row), "operators/proxy.md lacks: {row}");
    let mut compared = 0;
    for (page, text) in manual() {
        // `keep_free_mib` (512
        for (at, _) in text.match_indices("` (") {
            let name = text[..at].rsplit('`').next().unwrap_or_default();
            let digits = text[at + 3..].chars().take_while(char::is_ascii_digit);
            let (digits, setting) = (digits.collect::<String>(), name.rsplit('.').next());
            let default = setting.and_then(default_of);
            if let Some(default) = default.filter(|_| !digits.is_empty() && name.contains('_')) {
                assert_eq!(default, digits, "{page}: {name}");
                compared += 1;
            }
        }
    }
    assert!(compared >= 4, "{compared}");
}
