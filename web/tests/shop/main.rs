//! Goal: a person buys tickets in a browser without scripts, and no click, reload or refusal costs money or seats.
//!
//! Method: pages are requested from the router, and their forms are sent as a browser would. The API behind them runs
//! on real ledgers with a clock that tests can move.

mod api_paths;
mod archive;
mod backups;
mod brand;
mod browser;
mod checkout;
mod choice;
mod confirmations;
mod corrections;
mod counter;
mod counter_basket;
mod counter_proposal;
mod doors;
mod entries;
mod events;
mod exchanges;
mod festival;
mod festival_planning;
mod first_time;
mod free;
mod growth;
mod hall_plans;
mod halls;
mod header_sizes;
mod headers;
mod holders;
mod houses;
mod human_check;
mod imports;
mod languages;
mod latest_order;
mod lists;
mod live;
mod names;
mod navigation;
mod new_event;
mod news;
mod office;
mod office_threads;
mod ordinary_actions;
mod organizer;
mod passing_on;
mod phase_planning;
mod postponing;
mod prices;
mod productions;
mod purchase;
mod queue_address;
mod queue_groups;
mod ready;
mod receipts;
mod resale_protection;
mod reservations;
mod restored;
mod review;
mod season;
mod seating;
mod settlement;
mod sharing;
mod shop_problems;
mod signin;
mod simple_event;
mod sources;
mod stale_forms;
mod standby;
mod test_mode;
mod tours;
mod transfer_link;
mod translations;
mod units;
mod vouchers;
mod wallets;
mod webhooks;

use axum::Router;
use browser::Browser;
use serde_json::json;
use test_server::TestServer;
use web::shop::ShopConfig;

/// The shop at a test server.
pub fn shop(server: &TestServer, public_url: Option<&str>) -> Router {
    let config = ShopConfig {
        public_url: public_url.map(str::to_owned),
        has_tls: false,
        name: "Old <Theatre>".into(),
        dev_mailbox: false,
    };
    web_back_office::router(server.state.clone(), config)
}

/// A browser in which this person is signed in.
pub async fn signed_in(server: &TestServer, person: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.token(person, "buyer").await;
    browser.cookies.insert("usher_session".to_owned(), token);
    browser
}

/// A theatre with 60 seats at two prices and 20 standing places, on sale.
pub async fn theatre(server: &TestServer) -> String {
    let change = |event: &mut serde_json::Value| {
        event["name"] = json!("The Night Ferry");
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800, "tier": 0},
            {"name": "Circle", "rows": 2, "seats_per_row": 10, "price": 4250, "tier": 1},
            {"name": "Floor", "capacity": 20, "price": 1500, "tier": 2},
        ]);
    };
    server.event(change).await
}

/// The path with the event's slug.
pub async fn readable_path(server: &TestServer, event: &str) -> String {
    let call = api_types::client::calls::event_show(event);
    let slug = server.call(call, 200).await.slug;
    format!("/e/{}", slug.expect("a slug"))
}
