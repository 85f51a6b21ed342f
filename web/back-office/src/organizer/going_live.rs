//! `/organizer/go-live`: how a shop leaves test mode, and the orders that become void then.

use api_types::client::calls;
use api_types::test_orders::TestOrderView;
use askama::Template;
use locale::format::{fill, price};
use web::shop::{Frame, PageResult, Visitor, private_html};

use super::money::short_id;
use crate::texts::{GoLiveTexts, OrganizerTexts};

pub const PATH: &str = "/organizer/go-live";

#[derive(Template)]
#[template(path = "organizer/going_live.html")]
struct GoingLivePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    g: &'static GoLiveTexts,
    heading: String,
    rows: Vec<Row>,
    /// Empty if all orders are listed.
    more: String,
}

struct Row {
    order: TestOrderView,
    number: String,
    price: String,
}

pub async fn show(visitor: &Visitor) -> PageResult {
    let (language, g) = (visitor.language, GoLiveTexts::of(visitor.language));
    let list = visitor.person()?.send(calls::test_orders_list()).await?;
    let more = match list.total.saturating_sub(list.orders.len() as u64) {
        0 => String::new(),
        count => fill(g.more, &[&count.to_string()]),
    };
    let row = |order: TestOrderView| Row {
        number: short_id(&order.order_id),
        price: price(language, order.price.amount, &order.price.currency),
        order,
    };
    Ok(private_html(&GoingLivePage {
        frame: visitor.frame(g.title),
        o: OrganizerTexts::of(language),
        g,
        heading: fill(g.orders, &[&list.total.to_string()]),
        rows: list.orders.into_iter().map(row).collect(),
        more,
    }))
}
