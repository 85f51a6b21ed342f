//! What the pages say, in every language.
//!
//! Each text has one entry in a table. [`Texts`] are for all pages, [`AccountTexts`], [`CodeTexts`], [`DrawTexts`] and [`StandbyTexts`] for some of them, and
//! [`problem_text`] is for refusals of the API. Scripts use some texts as well.

mod account;
mod codes;
mod draw;
mod pages;
mod problems;
mod standby;

use charts::Feature;
pub use locale::Language;
pub use locale::format::fill;

pub use self::account::AccountTexts;
pub use self::codes::CodeTexts;
pub use self::draw::DrawTexts;
pub use self::pages::Texts;
pub use self::problems::{PageProblem, ProblemText, problem_text};
pub use self::standby::StandbyTexts;

impl Texts {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_replace_their_numbers() {
        assert_eq!(fill("{1} of {0}{2}", &["a", "{0}"]), "{0} of a");
        assert_eq!(fill("no values", &[]), "no values");
    }
}
