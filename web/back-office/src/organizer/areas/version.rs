//! The cluster version that pages need for areas.

use catalogue::version;
use web::shop::Shop;

/// Whether the cluster version has areas, conditions of ticket types, and questions for a date.
pub fn are_ready(shop: &Shop) -> bool {
    shop.state.backend.version() >= version::AREAS
}
