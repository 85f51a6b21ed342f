//! The list of test orders that `usher payments connect` shows before it stores the first live keys.

use api_types::test_orders::TestOrderList;
use locale::Language;
use locale::format::price;

use super::directory::ShopDir;
use super::local_node::ask_shop;
use super::terminal;
use crate::{CliError, print_line};

const EFFECT: &str = "When the shop restarts with live keys, the orders that were paid with test money become void, and their seats go back on sale. Free orders stay, and so do those that were paid at the box office or by bank transfer.";

/// Lists the orders that become void. On a terminal, it asks whether to go on.
pub async fn announce(dir: &ShopDir) -> Result<(), CliError> {
    match ask_shop(dir, "/admin/payments/test-orders").await {
        Ok(TestOrderList { total: 0, .. }) => return Ok(()),
        Ok(list) => lines(&list).iter().for_each(|line| print_line(line)),
        Err(why) => print_line(&format!("The test orders cannot be listed: {why}")),
    }
    print_line(EFFECT);
    match terminal::confirms("Go live? [y/N]")? {
        true => Ok(()),
        false => Err(CliError::Failed("nothing was changed".to_owned())),
    }
}

fn lines(list: &TestOrderList) -> Vec<String> {
    let orders = list.orders.iter().map(|it| {
        let amount = price(Language::EN, it.price.amount, &it.price.currency);
        let buyer = it.email.as_deref().unwrap_or("no email address");
        format!(
            "  {}  {}, {buyer}, tickets: {}, {amount}",
            it.order_id, it.event_name, it.tickets
        )
    });
    let more = list.total.saturating_sub(list.orders.len() as u64);
    let more = (more > 0).then(|| format!("  and {more} more"));
    let heading = format!("Test orders: {}", list.total);
    std::iter::once(heading).chain(orders).chain(more).collect()
}
