//! A house's share of the memory for imported tickets.

use back_office::imported_tickets::ImportedBytes;
use people::HouseId;

const IMPORTED_BYTES_MAX: usize = 1 << 30;

#[test]
fn a_house_leaves_room_for_others_unless_it_is_alone() {
    let (eighth, [full, other]) = (IMPORTED_BYTES_MAX / 8, [1, 2].map(HouseId));
    let used = ImportedBytes::new([(Some(full), 7 * eighth)].into());
    assert_eq!((used.room(full, false), used.room(full, true)), (0, eighth));
    assert_eq!(used.room(other, false), eighth / 8 * 7);
    let [_, share] = used.caps();
    assert_eq!(share.used, share.max);
}
