//! Choice of new seats for orders that are reseated.

use back_office::parts::{Chair, Placed, Room};
use charts::Point;
use ledger::{Money, SeatNo, SectionNo};

/// A hall with rows of ten seats. Rows from 5 on cost less, and the first seat of each row is for a wheelchair.
fn chair(row: u16, column: u16) -> Chair {
    Chair {
        section: SectionNo(u16::from(row >= 5)),
        seat: SeatNo(row * 10 + column),
        row,
        column,
        at: Point::new(i32::from(column) * 50, i32::from(row) * 100),
        price: if row < 5 { Money(5_000) } else { Money(3_000) },
        is_wheelchair_place: column == 0,
    }
}

fn chairs(row: u16, columns: impl IntoIterator<Item = u16>) -> Vec<Chair> {
    let columns = columns.into_iter();
    columns.map(|column| chair(row, column)).collect()
}

fn places(placed: &Option<Placed>) -> Vec<(u16, u16)> {
    let chairs = placed.iter().flat_map(|placed| &placed.chairs);
    chairs.map(|chair| (chair.row, chair.column)).collect()
}

#[test]
fn people_stay_together_and_near_and_pay_for_no_worse_place() {
    let free = [chairs(1, 1..10), chairs(2, [3, 4, 7, 8, 9]), chairs(7, 0..10)];
    let orders = [chairs(3, [3, 4]), chairs(3, [5, 6, 7])];
    let placed = Room::new(free.concat()).place(&orders);
    assert_eq!(places(&placed[0]), [(2, 3), (2, 4)]);
    assert_eq!(places(&placed[1]), [(2, 7), (2, 8), (2, 9)]);
    assert!(placed.iter().flatten().all(|placed| placed.is_together));
}

#[test]
fn wheelchair_places_are_for_those_who_had_one() {
    let free = [chairs(2, [0, 1]), chairs(1, [0, 1])];
    let orders = [chairs(3, [2, 1]), chairs(3, [4, 0])];
    let placed = Room::new(free.concat()).place(&orders);
    // The wheelchair user is the second of the order, also on the new seats.
    assert_eq!(places(&placed[1]), [(2, 1), (2, 0)]);
    assert_eq!(placed[0], None, "no two ordinary seats are left");
    let room = Room::new(chairs(1, 1..10));
    assert_eq!(room.place(&[chairs(3, [0])]), [None]);
}

#[test]
fn an_order_is_divided_only_if_it_must_be_and_never_half_placed() {
    let free = [chairs(1, [1, 2, 3]), chairs(2, [1, 2, 8])];
    let orders = [chairs(3, 1..6)];
    let placed = Room::new(free.concat()).place(&orders);
    assert_eq!(places(&placed[0]), [(1, 1), (1, 2), (1, 3), (2, 1), (2, 2)]);
    assert!(placed[0].as_ref().is_some_and(|placed| !placed.is_together));
    // Too few for the large order: the small one gets them.
    let orders = [chairs(3, 1..9), chairs(4, [1, 2])];
    let placed = Room::new(free.concat()).place(&orders);
    assert_eq!(placed[0], None);
    assert_eq!(places(&placed[1]).len(), 2);
    assert!(placed[1].as_ref().is_some_and(|placed| placed.is_together));
}

#[test]
fn five_hundred_orders_get_different_seats() {
    let wide = |row: u16| (0..100).map(move |column| (row, column));
    let seat = |(row, column)| Chair {
        seat: SeatNo(row * 100 + column),
        price: Money(5_000),
        section: SectionNo(0),
        is_wheelchair_place: false,
        ..chair(row, column)
    };
    let free = (10..20).flat_map(wide).map(seat).collect();
    let orders: Vec<Vec<Chair>> = (0..10)
        .flat_map(wide)
        .map(seat)
        .collect::<Vec<_>>()
        .chunks(2)
        .map(<[Chair]>::to_vec)
        .collect();
    let placed = Room::new(free).place(&orders);
    assert!(placed.iter().flatten().all(|placed| placed.is_together));
    let seats = placed.iter().flatten().flat_map(|placed| &placed.chairs);
    let seats: std::collections::BTreeSet<SeatNo> = seats.map(|chair| chair.seat).collect();
    assert_eq!((placed.len(), seats.len()), (500, 1_000));
}
