//! Comparison of cells and rows by their form, in any language.

use std::collections::BTreeSet;

use spreadsheets::Row;

use super::content::has_digit;

/// A season has fewer dates.
pub const GROUPS_MAX: usize = 100;

/// Whether two cells look like values of one column of codes, numbers or email addresses.
pub fn are_alike(one: &str, other: &str) -> bool {
    let signs = |text| str::chars(text).filter(|letter| !letter.is_alphanumeric());
    one.contains('@') && other.contains('@')
        || has_digit(one)
            && has_digit(other)
            && one.len().abs_diff(other.len()) <= one.len().max(other.len()) / 4
            && signs(one).eq(signs(other))
}

pub fn have_alike_cells(one: Row<'_>, other: Row<'_>) -> bool {
    let mut pairs = one.cells().zip(other.cells());
    pairs.any(|(one, other)| are_alike(one, other))
}

/// As in `Ada Quill` and `Urs von Bär`.
pub fn is_full_name(text: &str) -> bool {
    let capitals = text.split(' ').filter(|word| word.starts_with(char::is_uppercase));
    text.starts_with(char::is_alphabetic) && !text.contains('@') && capitals.count() > 1
}

/// The values of a column, the empty one included, if they divide the rows into a few groups: up to 3 of 5 rows, or 20
/// of 200.
pub fn few_groups<'a>(rows: impl Iterator<Item = Row<'a>>, column: usize) -> Option<BTreeSet<&'a str>> {
    let (mut values, mut count) = (BTreeSet::new(), 0);
    for row in rows {
        values.insert(row.text(column));
        count += 1;
        if values.len() > GROUPS_MAX {
            return None;
        }
    }
    let groups = values.len();
    ((2..count).contains(&groups) && groups * groups <= 2 * count).then_some(values)
}

/// Whether more than half of the items pass a test.
pub fn most<T>(items: &[T], test: impl Fn(&T) -> bool) -> bool {
    items.iter().filter(|item| test(item)).count() * 2 > items.len()
}
