//! Generated pages of the manual: the error codes, the routes with their permissions, and the facts of the feed.
//!
//! Each page has a written introduction. Everything after [`MARKER`] is generated here.

use std::collections::BTreeMap;

use api::Route;
use api::auth::access::Access;
use api_types::feed::FACT_TYPES;
use api_types::problem::Code;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference");
const MARKER: &str = "<!-- Generated below: cargo xtask check api renew_the_reference -- --run-ignored=only -->";

/// A list of the items below each heading. Headings are sorted, and items keep their order.
fn lists(items: Vec<(String, String)>) -> String {
    let mut lists = BTreeMap::<String, Vec<String>>::new();
    for (heading, item) in items {
        let line = format!("- {}\n", item.trim_end());
        lists.entry(heading).or_default().push(line);
    }
    let sections: Vec<String> = lists
        .iter()
        .map(|(heading, lines)| format!("{heading}\n\n{}", lines.concat()))
        .collect();
    sections.join("\n")
}

/// All error codes, sorted by status and code. The meaning is the code's doc comment.
fn error_lists() -> String {
    let mut codes = Code::ALL.to_vec();
    codes.sort_by_key(|(code, _)| (code.status.as_u16(), code.error));
    let mut items = Vec::new();
    for (code, comment) in codes {
        let words: Vec<&str> = comment.split_whitespace().collect();
        let mut meaning = words.join(" ");
        // A link to a Rust item means nothing to a client.
        if meaning.starts_with("See [`") {
            meaning.clear();
        }
        let (status, error, title) = (code.status.as_u16(), code.error, code.title);
        let item = format!("`{error}`: {title}. {meaning}");
        items.push((format!("## {status}"), item));
    }
    lists(items)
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

/// All routes, grouped by who may call them, and sorted by path and method.
fn route_lists() -> String {
    let mut routes = api::routes();
    routes.sort_by_key(|route| (route.path, route.method.to_string()));
    let mut items = Vec::new();
    for route in &routes {
        let (method, path, class) = (&route.method, route.path, route.class);
        let (callers, right) = (callers(route), route.member_right);
        let heading = if right.is_empty() {
            format!("### {callers}")
        } else {
            format!("### {callers} (member's right: {right})")
        };
        items.push((heading, format!("`{method} {path}`: {class:?}")));
    }
    lists(items)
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
        ("errors.md", error_lists()),
        ("facts.md", fact_table()),
        ("routes.md", route_lists()),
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
