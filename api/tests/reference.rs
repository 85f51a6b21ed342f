//! Generated pages of the manual: the error codes, the routes with their permissions, and the facts of the feed.
//!
//! Each page has a written introduction. Everything after [`MARKER`] is generated here.

use api::Route;
use api::auth::access::Access;
use api_types::feed::FACT_TYPES;
use api_types::problem::Code;
use services::auth::Role;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference");
const MARKER: &str = "<!-- Generated below: cargo test -p api renew_the_reference -- --ignored -->";

/// The right that a member of a house needs, with the names of its routes. Handlers check these rights, so the route table does not
/// have them. Every route that is open to organizers must be listed.
#[rustfmt::skip] // grouped by right
const MEMBER_RIGHTS: &[(&str, &[&str])] = &[
    ("none", &[
        "me_change", "me_data", "me_erase", "me_show", "passkey_add", "passkey_add_options", "passkey_remove", "sign_out",
        "sign_out_everywhere",
    ]),
    ("`figures`", &[
        "archived_events", "charts_list", "event_archive_show", "event_live", "event_refunds", "event_tax", "house_show", "own_events",
        "standby_figures",
    ]),
    ("`sale`", &[
        "chart_create", "chart_delete", "draft_create", "draft_delete", "draft_publish", "draft_save", "draft_show", "drafts_list",
        "event_change", "event_create", "event_delete", "picture_create", "sale_change", "series_create", "standby_change",
        "event_archive", "event_restore", "voucher_change", "voucher_codes", "voucher_create", "vouchers_list",
    ]),
    ("`sale` and `doors`", &["imported_tickets_create", "imported_tickets_delete"]),
    ("`orders`", &[
        "closings_list", "feed", "feed_read", "guest_list_issue", "guest_list_preview", "office_pay", "office_release", "office_reserve", "order_history", "order_move",
        "order_credit", "order_voucher",
        "order_receipts", "order_refund", "order_show", "order_ticket_types", "reseating", "reseating_apply", "seats_change", "takings",
        "ticket_history", "till_close", "list_debts", "order_payout", "show_statement",
    ]),
    ("`orders`; for paid tickets and for seats with names or answers also `people`, or own sale", &["order_split"]),
    ("`orders`; for customers also `people`", &["reservation_create", "reservation_show", "reservations_list"]),
    ("`orders`, and `people` or own sale", &["reservation_change", "reservation_invoice", "reservation_pdf"]),
    ("`people`", &[
        "letter_create", "letters_list", "lists", "order_answers", "order_invoice_address", "order_mail_address", "order_names",
        "order_note", "order_note_delete", "orders_find", "review_decide", "review_list", "review_rules", "review_trial",
        "ticket_apple_wallet", "ticket_google_wallet", "ticket_renew",
    ]),
    ("`people`, or own sale", &[
        "order_apple_wallet", "order_calendar", "order_mail", "order_print", "order_receipt_pdf", "order_receipt_xml",
        "order_answers_change", "order_tickets_pdf",
    ]),
    ("`tickets`, or own sale", &["ticket_qr", "ticket_show"]),
    ("`doors`", &[
        "attendance", "attendees", "gate_changes", "gate_event", "gate_scanner_revoke", "gate_scanners_list", "gate_scans",
        "gate_search", "gate_setup_create", "gate_tickets",
    ]),
    ("`house`", &[
        "gate_old_codes_refuse", "house_change", "member_change", "member_invite", "members_list", "review_rules_change",
        "subscription_change", "subscription_create", "subscription_delete", "subscription_deliveries", "subscription_replay",
        "subscription_resend", "subscription_rotate", "subscription_secret", "subscription_show", "subscription_test",
        "subscriptions_list",
    ]),
    ("`house`; none to remove oneself", &["member_remove"]),
];

/// All error codes, sorted by status and code. The meaning is the code's doc comment.
fn error_table() -> String {
    let mut codes = Code::ALL.to_vec();
    codes.sort_by_key(|(code, _)| (code.status.as_u16(), code.error));
    let mut table = String::from("| Status | Code | Title | Meaning |\n|---|---|---|---|\n");
    for (code, comment) in codes {
        let words: Vec<&str> = comment.split_whitespace().collect();
        let mut meaning = words.join(" ");
        // A link to a Rust item means nothing to a client.
        if meaning.starts_with("See [`") {
            meaning.clear();
        }
        let (status, error, title) = (code.status.as_u16(), code.error, code.title);
        table.push_str(&format!("| {status} | `{error}` | {title} | {meaning} |\n"));
    }
    table
}

fn callers(route: &Route) -> String {
    match route.access {
        Access::Public => "anyone".to_owned(),
        Access::DevelopmentOnly => "anyone, on development nodes".to_owned(),
        Access::QueueToken => "queue token".to_owned(),
        Access::WebhookSignature => "provider's signature".to_owned(),
        Access::PassToken => "wallet token".to_owned(),
        Access::Roles(roles) => {
            let names: Vec<&str> = roles.iter().map(|role| role.name()).collect();
            names.join(", ")
        }
    }
}

/// Empty for a route that is not open to organizers.
fn member_right(route: &Route) -> &'static str {
    let is_open = matches!(route.access, Access::Roles(roles) if roles.contains(&Role::Organizer));
    let mut rights = MEMBER_RIGHTS.iter();
    let found = rights.find(|(_, names)| names.contains(&route.name));
    let name = route.name;
    assert_eq!(found.is_some(), is_open, "{name} in MEMBER_RIGHTS");
    found.map_or("", |(right, _)| *right)
}

/// All routes, sorted by path and method.
fn route_table() -> String {
    let mut routes = api::routes();
    routes.sort_by_key(|route| (route.path.clone(), route.method.to_string()));
    for name in MEMBER_RIGHTS.iter().flat_map(|(_, names)| names.iter()) {
        let exists = routes.iter().any(|route| route.name == *name);
        assert!(exists, "MEMBER_RIGHTS lists {name}, which is no route");
    }
    let mut table = String::from("| Route | Callers | Member's right | Load class | Name |\n");
    table.push_str("|---|---|---|---|---|\n");
    for route in &routes {
        let (method, path, class, name) = (&route.method, &route.path, route.class, route.name);
        let (callers, right) = (callers(route), member_right(route));
        table.push_str(&format!(
            "| `{method} {path}` | {callers} | {right} | {class:?} | `{name}` |\n"
        ));
    }
    table
}

fn fact_table() -> String {
    let mut table = String::from("| Type | Meaning | Further members |\n|---|---|---|\n");
    for kind in FACT_TYPES {
        let (name, meaning, members) = (kind.name, kind.description, kind.fields.join("`, `"));
        table.push_str(&format!("| `{name}` | {meaning} | `{members}` |\n"));
    }
    table
}

/// Path, present text and expected text of each page.
fn pages() -> [(String, String, String); 3] {
    let tables = [
        ("errors.md", error_table()),
        ("facts.md", fact_table()),
        ("routes.md", route_table()),
    ];
    tables.map(|(name, table)| {
        let path = format!("{FOLDER}/{name}");
        let present = std::fs::read_to_string(&path).expect("the project can be read");
        let (introduction, _) = present.split_once(MARKER).expect("the page has the marker");
        let expected = format!("{introduction}{MARKER}\n\n{table}");
        (path, present, expected)
    })
}

/// Writes the pages again after a route or an error code was added or changed on purpose.
#[test]
#[ignore = "it changes files of the project"]
fn renew_the_reference() {
    for (path, _, expected) in pages() {
        std::fs::write(path, expected).expect("the project can be written to");
    }
}

#[test]
fn the_reference_lists_every_error_code_and_every_route_with_its_permissions() {
    for (path, present, expected) in pages() {
        assert!(present == expected, "{path} is out of date. {MARKER}");
    }
}
