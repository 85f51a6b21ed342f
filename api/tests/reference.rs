//! Generated pages of the manual: the error codes, the routes with their permissions, and the facts of the feed.
//!
//! Each page has a written introduction. Everything after [`MARKER`] is generated here.

use api::Route;
use api::auth::access::Access;
use api_types::feed::FACT_TYPES;
use api_types::problem::Code;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference");
const MARKER: &str =
    "<!-- Generated below: cargo xtask check api renew_the_reference -- --run-ignored=only -->";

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

/// All routes, sorted by path and method.
fn route_table() -> String {
    let mut routes = api::routes();
    routes.sort_by_key(|route| (route.path, route.method.to_string()));
    let mut table = String::from("| Route | Callers | Member's right | Load class | Name |\n");
    table.push_str("|---|---|---|---|---|\n");
    for route in &routes {
        let (method, path, class, name) = (&route.method, route.path, route.class, route.name);
        let (callers, right) = (callers(route), route.member_right);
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
