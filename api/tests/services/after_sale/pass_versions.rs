//! `Last-Modified` of Apple Wallet passes.

use after_sale::wallet::PassVersions;
use ledger::{TicketId, Timestamp};
use locale::format::http_time;

#[test]
fn a_changed_pass_has_a_later_date_even_within_a_second_or_after_a_change_at_another_node() {
    let node = PassVersions::default();
    let date = |second: u64| http_time(Timestamp(second * 1_000));
    let fetch = |content, since, now_s: u64| {
        node.date_to_send(TicketId(1), content, Some(&date(since)), Timestamp(now_s * 1_000))
    };
    assert_eq!(fetch(7, 0, 10), Some(date(10)));
    assert_eq!(fetch(8, 10, 10), Some(date(11)));
    assert_eq!(fetch(8, 11, 20), None);
    // At 30, another node has sent a change, which was then reverted.
    assert_eq!(fetch(8, 30, 40), Some(date(40)));
}
