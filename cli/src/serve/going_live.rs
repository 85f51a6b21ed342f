//! The list of test orders that `usher payments connect` shows before it stores the first live keys.

use api_types::test_orders::{TestOrderList, TestOrderView};
use locale::Language;
use locale::format::price;

use super::directory::ShopDir;
use super::local_node::ask_shop;
use super::terminal;
use crate::{CliError, print_line};

const EFFECT: &str = "When the shop restarts with live keys, the orders that are marked as tests become void, and their seats go back on sale. Free orders stay, and so do those that were paid at the box office or by bank transfer.";
const UNMARKED: &str = "These orders stay valid, because the shop cannot tell whether their money was real. If Stripe's test dashboard shows the payment of one, refund that order in the back office before you restart the shop.";

/// Lists the orders that become void, and those that may be tests. On a terminal, it asks whether to go on.
pub async fn announce(dir: &ShopDir) -> Result<(), CliError> {
    match ask_shop(dir, "/admin/payments/test-orders").await {
        Ok(TestOrderList {
            total: 0,
            unmarked_total: 0,
            ..
        }) => return Ok(()),
        Ok(list) => {
            if list.unmarked_total > 0 {
                print_orders("Orders that may be tests", &list.unmarked, list.unmarked_total);
                print_line(UNMARKED);
            }
            if list.total > 0 {
                print_orders("Test orders", &list.orders, list.total);
            }
        }
        Err(why) => print_line(&format!("The test orders cannot be listed: {why}")),
    }
    print_line(EFFECT);
    if terminal::confirms("Go live? [y/N]")?.unwrap_or(true) {
        Ok(())
    } else {
        Err(CliError::Failed("nothing was changed".to_owned()))
    }
}

fn print_orders(title: &str, listed: &[TestOrderView], total: u64) {
    let orders = listed.iter().map(|it| {
        let amount = price(Language::EN, it.price.amount, &it.price.currency);
        let buyer = it.email.as_deref().unwrap_or("no email address");
        format!(
            "  {}  {}, {buyer}, tickets: {}, {amount}",
            it.order_id, it.event_name, it.tickets
        )
    });
    let more = total.saturating_sub(listed.len() as u64);
    let more = (more > 0).then(|| format!("  and {more} more"));
    let heading = format!("{title}: {total}");
    for line in std::iter::once(heading).chain(orders).chain(more) {
        print_line(&line);
    }
}
