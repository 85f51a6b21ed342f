//! Resale listings in an organizer's figures. Buyers see the seat of a listed ticket as available, but the ticket is
//! still sold.

use api_types::events::CountsView;
use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use sale::events::browse::shards;

/// Turns the counts of each section that buyers see into those of the organizer.
///
/// # Errors
/// This node has no replica of a shard.
pub(super) fn with_listings_sold(
    context: &Context,
    record: &EventRecord,
    mut by_section: Vec<CountsView>,
) -> Result<Vec<CountsView>, Problem> {
    for shard in shards(record) {
        context.read_seats(shard, record.plan.event, |seats, _| {
            for section in seats.sections() {
                let number = section.key().section;
                let Some(counts) = by_section.get_mut(usize::from(number.0)) else {
                    continue;
                };
                let listed = seats.seats_on_sale(number).count() as u64;
                let unclaimed = seats.places_in_use(section) - section.counts().taken();
                // The others are reserved by a buyer, or kept for the waiting list.
                let available = counts.available.min(unclaimed.into());
                counts.available -= available;
                counts.held = counts.held.saturating_sub(listed - available);
                counts.sold += listed;
            }
        })?;
    }
    Ok(by_section)
}
