//! The refunds and disputes of an order in sentences, for its buyer.

use api_types::orders::{OrderState, OrderView, Price};
use catalogue::text;
use ledger::Money;
use ledger::journal::OrderMoney;
use sale::orders::refund_notice::{RefundNotice, paragraph};
use sale::tickets::words::order_name;

use crate::shop::Language;
use crate::shop::format::price;
use crate::shop::texts::fill;
use crate::texts::PageTexts;

/// `None` for an order without money.
fn notice(language: Language, order: &OrderView) -> Option<RefundNotice> {
    let money = order.money.as_ref()?;
    let amount = |known: &Option<Price>| known.as_ref().map_or(0, |known| known.amount);
    Some(RefundNotice {
        language,
        currency: money.paid.currency.clone(),
        order: order_name(text::parse_order(&order.order_id)?),
        money: OrderMoney {
            paid: Money(money.paid.amount),
            returned: Money(money.returned.amount),
            pending: Money(amount(&money.pending)),
            owed: Money(amount(&money.owed)),
            paid_out: Money(amount(&money.paid_out)),
            exchanged: Money(amount(&money.exchanged)),
            stuck: Money(amount(&money.stuck)),
            charged_back: Money(amount(&money.charged_back)),
            failed: Money(amount(&money.failed)),
            fees: Money(amount(&money.fees)),
        },
    })
}

fn with_details(notice: &RefundNotice, first: Option<String>) -> String {
    let (pending, stuck) = (notice.pending(), notice.stuck());
    paragraph([
        first,
        notice.exchanged(),
        pending,
        stuck,
        notice.owed(),
        notice.dispute(),
    ])
}

/// The paid and the refunded amount of an order with valid tickets. Empty if nothing was paid.
pub fn of_paid_order(language: Language, order: &OrderView) -> String {
    let Some(notice) = notice(language, order) else {
        return String::new();
    };
    let (t, money) = (PageTexts::of(language), notice.money);
    let [paid, returned] = [money.paid, money.refunded()].map(|amount| price(language, amount.0, &notice.currency));
    let text = if money.refunded() == Money::ZERO || notice.is_disputed() {
        fill(t.charged, &[&paid])
    } else {
        fill(t.partly_returned, &[&paid, &returned])
    };
    with_details(&notice, Some(text))
}

/// The money of an order whose tickets were returned, or whose event is cancelled. Empty if there is nothing to state.
pub fn of_ended_order(language: Language, order: &OrderView, is_cancelled: bool) -> String {
    let Some(notice) = notice(language, order) else {
        return String::new();
    };
    let money = notice.money;
    // The refunds of a cancelled event begin one after the other, and this one may still wait.
    let waiting = if is_cancelled && order.state() == OrderState::Paid {
        (order.price.amount).min(money.income().saturating_sub(money.fees).0)
    } else {
        0
    };
    let otherwise = money.owed + money.paid_out + notice.retried();
    let back = (money.refunded() + Money(waiting)).saturating_sub(otherwise);
    let first = paragraph([notice.refunded(back), notice.paid_out()]);
    with_details(&notice, Some(first))
}
