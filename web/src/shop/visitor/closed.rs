//! The pages of a restored shop that has not been resumed. The API refuses the changes that their forms ask for.

use api_types::problem::Code;
use base::legal::LegalPage;
use catalogue::Catalogue;
use catalogue::backend::read_catalogue;

use super::session::SitePart;
use super::{Failure, Visitor};

/// The first segments of the shop's pages that staff need to sign in and out.
const FOR_STAFF: [&str; 4] = ["signin", "account", "language", "dev"];

/// Refuses the pages of buyers while the shop is closed.
pub(super) fn check(visitor: &Visitor, path: &str) -> Result<(), Failure> {
    let first = path.split('/').nth(1).unwrap_or_default();
    let is_shown = visitor.site_part == SitePart::Organizer
        || FOR_STAFF.contains(&first)
        || LegalPage::ALL.iter().any(|page| page.name() == first)
        || !read_catalogue(&*visitor.shop.state.backend, Catalogue::is_closed);
    if is_shown {
        Ok(())
    } else {
        Err(Failure::Refused(Code::SHOP_CLOSED.into()))
    }
}
