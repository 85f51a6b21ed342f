//! Categories as people name them, and the sections that belong to them. An event without a hall plan has sections
//! only.

use std::collections::BTreeSet;

use ledger::SectionNo;

use super::place::Places;

impl Places<'_> {
    /// The sections of the areas and categories with these keys or names, or with these names themselves, sorted.
    ///
    /// # Errors
    /// The index of the first name that is unknown, or adds nothing to those before it.
    pub fn sections_called(&self, names: &[String]) -> Result<Vec<SectionNo>, usize> {
        let mut sections = BTreeSet::new();
        for (at, name) in names.iter().enumerate() {
            let before = sections.len();
            match (self.record().details.area_named(name), self.hall()) {
                (Some(area), _) => sections.extend(area.sections()),
                (None, Some(hall)) => {
                    let is_meant =
                        |section: &charts::Section| hall.categories[usize::from(section.category)].is_called(name);
                    let of_hall = (0..).zip(&hall.sections);
                    let meant = of_hall.filter(|(_, section)| is_meant(section));
                    sections.extend(meant.map(|(number, _)| SectionNo(number)));
                }
                (None, None) => sections.extend(self.record().section_no(name)),
            }
            if sections.len() == before {
                return Err(at);
            }
        }
        Ok(sections.into_iter().collect())
    }

    /// Names of the categories to which these sections belong, or of the sections.
    pub fn categories(&self, sections: impl IntoIterator<Item = SectionNo>) -> Vec<String> {
        let (mut names, mut known) = (Vec::new(), BTreeSet::new());
        for section in sections {
            let of_hall = self.hall().and_then(|hall| {
                let section = hall.sections.get(usize::from(section.0))?;
                Some(hall.categories[usize::from(section.category)].name.clone())
            });
            let name = of_hall.unwrap_or_else(|| self.record().product_name(section).to_owned());
            if known.insert(name.clone()) {
                names.push(name);
            }
        }
        names
    }
}
