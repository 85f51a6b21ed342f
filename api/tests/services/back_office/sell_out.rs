//! Goal: the time to sell out follows from the lowest rate, and a sale without enough buyers has none.

use api_types::readiness::SaleLimit::{Admission, Emails, Machine, Payments};
use back_office::parts::Demand;

/// 27,000 buyers, for whom 30,000 people have to get their turn.
const TOUR: Demand = Demand {
    people: 300_000,
    tickets: 54_000,
    tickets_per_buyer: 2,
    draw_s: 30,
    verifies_at_turn: false,
    admissions: Some(1_200),
    payments: Some(1_500),
    emails: Some(8_400),
    arrivals: 20_000,
    purchases: 2_700,
};

#[test]
#[rustfmt::skip] // a table
fn the_lowest_rate_decides_the_time() {
    let after = |minutes: u64| Some(30 + minutes * 60 + 60);
    let unlimited = Demand { admissions: None, payments: None, emails: None, ..TOUR };
    // The demand; its limit, people a minute, buyers and time.
    let cases = [
        (TOUR, Admission, 1_200, 27_000, after(25)),
        (Demand { payments: Some(900), ..TOUR }, Payments, 1_000, 27_000, after(30)),
        (Demand { emails: Some(1_000), ..TOUR }, Emails, 1_000, 27_000, after(30)),
        (Demand { emails: Some(1_000), verifies_at_turn: true, ..TOUR }, Emails, 500, 27_000, after(60)),
        (Demand { purchases: 450, ..TOUR }, Machine, 500, 27_000, after(60)),
        (Demand { arrivals: 600, ..TOUR }, Machine, 600, 27_000, after(50)),
        (unlimited, Machine, 3_000, 27_000, after(10)),
        (Demand { tickets_per_buyer: 1, ..TOUR }, Admission, 1_200, 54_000, after(50)),
        (Demand { people: 30_000, ..TOUR }, Admission, 1_200, 27_000, after(25)),
        (Demand { people: 29_999, ..TOUR }, Admission, 1_200, 27_000, None),
        (Demand { people: 10, ..TOUR }, Admission, 1_200, 10, None),
        (Demand { tickets: 1, ..TOUR }, Admission, 1_200, 1, after(0)),
        (Demand { tickets: 0, ..TOUR }, Admission, 1_200, 0, None),
        (Demand { admissions: Some(0), ..TOUR }, Admission, 0, 27_000, None),
    ];
    for (demand, limit, rate, buyers, time) in cases {
        let it = demand.forecast();
        let found = (it.limited_by, it.people_per_minute, it.buyers, it.sell_out_s);
        assert_eq!(found, (limit, rate, buyers, time), "{demand:?}");
    }
}
