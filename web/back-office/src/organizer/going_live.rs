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
    /// Those that have rows.
    tables: Vec<Table>,
}

struct Table {
    heading: String,
    effect: &'static str,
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
    let row = |order: TestOrderView| Row {
        number: short_id(&order.order_id),
        price: price(language, order.price.amount, &order.price.currency),
        order,
    };
    let table = |heading, effect, orders: Vec<TestOrderView>, total: u64| Table {
        heading: fill(heading, &[&total.to_string()]),
        effect,
        more: match total.saturating_sub(orders.len() as u64) {
            0 => String::new(),
            count => fill(g.more, &[&count.to_string()]),
        },
        rows: orders.into_iter().map(row).collect(),
    };
    let mut tables = vec![
        table(g.unmarked, g.unmarked_effect, list.unmarked, list.unmarked_total),
        table(g.orders, g.effect, list.orders, list.total),
    ];
    tables.retain(|it| !it.rows.is_empty());
    Ok(private_html(&GoingLivePage {
        frame: visitor.frame(g.title),
        o: OrganizerTexts::of(language),
        g,
        tables,
    }))
}
