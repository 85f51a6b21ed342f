//! Every route of organizers, called by limited members. A new route counts as one about an event unless it is listed
//! here. `requests.json` has the queries and bodies that routes need; the default body is `{}`.

use api::Route;
use api::auth::access::Access;
use base::identity::Role;
use serde_json::{Value, json};
use test_server::server::{Answer, with_json};

use super::{Date, Season, text};

const REQUESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/limited_members/requests.json");
const ABSENT: &str = "00000000-0000-4000-8000-000000000000";

/// Beginnings of the names of routes about the caller's own account, till or upload.
const PERSONAL: &[&str] = &["me_", "news_", "passkey_", "sign_out", "till_close", "picture_create"];

/// Routes that answer with the member's part.
#[rustfmt::skip] // a list of names
const FILTERED: &[&str] = &[
    "archived_events", "charts_list", "closings_list", "drafts_list", "list_debts", "orders_find", "own_events", "show_statement",
    "season_show", "home_show", "takings",
];

/// Routes that need the whole house or an admin.
#[rustfmt::skip] // a list of names
const OF_HOUSE: &[&str] = &[
    "backup_place_", "bank_entry", "bank_file", "bank_import", "bank_show",
    "chart_", "draft_", "event_create", "house_change", "imported_tickets", "member", "restore_", "review_rules_change",
    "series_create", "settlement_recipients", "shop_problems", "subscribers", "subscription", "test_orders_", "tracking_links",
];

fn is_in(list: &[&str], route: &Route) -> bool {
    list.iter().any(|start| route.name.starts_with(start))
}

fn is_refused(answer: &Answer) -> bool {
    let hidden = ["ORDER_UNKNOWN", "TICKET_UNKNOWN", "DRAFT_UNKNOWN", "WEBHOOK_UNKNOWN"];
    answer.status == 403 || hidden.contains(&answer.error().as_str())
}

/// The right in a route's row, if it is a single one. No member has sold the orders of the season.
fn single_right(route: &Route) -> Option<&'static str> {
    let right = route.member_right.trim_end_matches(", or own sale");
    let right = right.strip_prefix('`')?.strip_suffix('`')?;
    (!right.contains('`')).then_some(right)
}

async fn call(season: &Season, route: &Route, date: &Date, draft: &str, token: &str) -> Answer {
    let requests = std::fs::read_to_string(REQUESTS).expect("the project can be read");
    let requests = requests
        .replace("EVENT", &date.event)
        .replace("ORDER", &date.order)
        .replace("TICKET", &date.ticket);
    let requests: Value = serde_json::from_str(&requests).expect("JSON");
    let request = &requests[route.name];
    let mut segments: Vec<&str> = Vec::new();
    for segment in route.path.split('/') {
        let value = match segments.last().copied() {
            _ if !segment.starts_with('{') => segment,
            Some("events") => &date.event,
            Some("orders") => &date.order,
            Some("tickets") => &date.ticket,
            Some("drafts") => draft,
            Some("lists") => "orders",
            Some("vouchers" | "phases") => "1",
            _ => ABSENT,
        };
        segments.push(value);
    }
    let query = request["query"].as_str().unwrap_or_default();
    let path = format!("{}?{query}", segments.join("/"));
    let body = match route.method.as_str() {
        "GET" | "DELETE" => Value::Null,
        _ => request.get("body").cloned().unwrap_or_else(|| json!({})),
    };
    let request = with_json(route.method.as_str(), &path, token, &body);
    season.server.send(request).await
}

#[tokio::test]
async fn every_route_serves_the_events_of_a_member_and_no_others() {
    let season = Season::new().await;
    let (server, other) = (&season.server, &season.other);
    let draft = server.post("/api/v1/drafts", &season.olga, json!({})).await;
    let draft = text(&draft.expect(201)["draft_id"]);
    let mut members = Vec::new();
    for role in ["sale", "box_office", "cashier", "gate", "numbers"] {
        let (_, token) = season.member(role).await;
        let house = server.get("/api/v1/house", &token).await.expect(200);
        let rights = house["may"].as_array().expect("rights").clone();
        members.push((role, token, rights));
    }
    let mut routes = api::routes();
    routes.retain(|route| {
        matches!(route.access, Access::Roles(roles) if roles.contains(&Role::Organizer)) && !is_in(PERSONAL, route)
    });
    assert!(routes.len() > 100);
    let mut faults = Vec::new();
    for route in &routes {
        let mut is_served = false;
        for (role, token, rights) in &members {
            let answer = call(&season, route, other, &draft, token).await;
            let body = String::from_utf8_lossy(&answer.bytes);
            let mut secrets = [&other.event, &other.order, &draft].into_iter();
            let is_filtered = is_in(FILTERED, route) && answer.status == 200 && !secrets.any(|id| body.contains(id));
            if !is_refused(&answer) && !is_filtered {
                faults.push(format!("{} at another event: {body}", route.name));
            }
            let is_allowed = !is_refused(&call(&season, route, &season.own, &draft, token).await);
            is_served |= is_allowed;
            if let Some(right) = single_right(route)
                && !is_in(OF_HOUSE, route)
                && !is_in(FILTERED, route)
                && is_allowed != rights.contains(&json!(right))
            {
                let name = route.name;
                faults.push(format!("{name} needs {right}; for {role}: {is_allowed}"));
            }
        }
        if is_served == is_in(OF_HOUSE, route) {
            faults.push(format!("{} at their event: {is_served}", route.name));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
