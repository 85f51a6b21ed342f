//! Plans that earlier releases can open. During an upgrade their nodes serve the shop as well.

use crate::{Hall, Places};

const NAME_CHARS_MAX: usize = 48;
const LABEL_CHARS_MAX: usize = 8;
const CATEGORIES_MAX: usize = 8;
const CHAIRS_MAX: usize = 300_000;

impl Hall {
    /// Whether releases before 0.3 can open the plan: they know shorter names, fewer letters and no best rows.
    pub(crate) fn opens_in_earlier_releases(&self) -> bool {
        let is_name = |name: &str| name.chars().count() <= NAME_CHARS_MAX;
        let is_plain = |letter: char| letter.is_alphanumeric() || " _.-".contains(letter);
        let is_label =
            |label: &str| label.chars().count() <= LABEL_CHARS_MAX && !label.contains(' ');
        let rows = self
            .sections
            .iter()
            .flat_map(|section| match &section.places {
                Places::Seated { rows, .. } => rows.as_slice(),
                Places::Standing { .. } => &[],
            });
        let chairs: usize = rows.clone().map(|row| row.chairs.len()).sum();
        let mut labels = rows.flat_map(|row| {
            row.chairs
                .iter()
                .map(|chair| &*chair.number)
                .chain([&*row.label])
        });
        let mut categories = self.categories.iter().map(|category| &*category.name);
        let mut marks = self.marks.iter().filter_map(|mark| mark.label.as_deref());
        is_name(&self.name)
            && self.categories.len() <= CATEGORIES_MAX
            && chairs <= CHAIRS_MAX
            && self.blocks.iter().all(|block| {
                is_name(&block.name) && block.name.chars().all(is_plain) && block.best_row.is_none()
            })
            && categories.all(is_name)
            && marks.all(is_name)
            && labels.all(is_label)
    }
}
