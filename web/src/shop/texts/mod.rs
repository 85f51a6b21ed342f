//! Choice of texts for problems and for features of seats. The texts are in `web/texts/`.

mod codes;
mod problems;

use api_types::events::EventView;
use charts::Feature;

use crate::texts::PageTexts;
pub use locale::Language;
pub use locale::format::fill;

pub use self::problems::{PageProblem, ProblemText, problem_text};

impl PageTexts {
    /// The text of the link to the page on which seats or quantities are chosen.
    pub fn choose(&self, event: &EventView) -> &'static str {
        if event.has_seats() {
            self.choose_seats
        } else {
            self.choose_tickets
        }
    }

    /// The ticket type as it is shown.
    pub fn type_label(&self, name: Option<&str>, is_complimentary: bool) -> Option<String> {
        let label = is_complimentary.then_some(self.complimentary).or(name);
        label.map(str::to_owned)
    }

    /// A feature of a chair in words; `None` for those that buyers do not choose by.
    pub fn feature(&self, feature: Feature) -> Option<&'static str> {
        match feature {
            Feature::Wheelchair => Some(self.wheelchair),
            Feature::Companion => Some(self.companion),
            Feature::RestrictedView => Some(self.restricted_view),
            Feature::ExtraLegroom => Some(self.extra_legroom),
            Feature::Transfer | Feature::Hearing | Feature::SignLanguage | Feature::Aisle => None,
        }
    }
}
