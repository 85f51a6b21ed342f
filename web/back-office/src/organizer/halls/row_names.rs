//! Names of rows. The editor makes the same ones (`web/assets/shop/halls/numbers.js`).

const ROWS_MAX: usize = 200;

/// The names of rows from `first` to `last`: letters, of which AA follows Z, or numbers. Empty if they do not belong
/// together.
pub fn row_names(first: &str, last: &str, without_i: bool) -> Vec<String> {
    let last = if last.is_empty() { first } else { last };
    let (first, last) = (first.to_uppercase(), last.to_uppercase());
    let names_i = |name: &str| name.contains(['I', 'O']);
    let letters: Vec<char> = ('A'..='Z')
        .filter(|letter| !without_i || names_i(&first) || names_i(&last) || !"IO".contains(*letter))
        .collect();
    let place = |name: &str| -> Option<usize> {
        if name.is_empty() || name.len() > 3 {
            return None;
        }
        if name.bytes().all(|digit| digit.is_ascii_digit()) {
            return name.parse().ok();
        }
        name.chars().try_fold(0, |sum, letter| {
            let at = letters.iter().position(|known| *known == letter)?;
            Some(sum * letters.len() + at + 1)
        })
    };
    let is_number = |name: &str| name.starts_with(|letter: char| letter.is_ascii_digit());
    let (Some(from), Some(to)) = (place(&first), place(&last)) else {
        return Vec::new();
    };
    if is_number(&first) != is_number(&last) || from.abs_diff(to) >= ROWS_MAX {
        return Vec::new();
    }
    let name = |at: usize| {
        if is_number(&first) {
            at.to_string()
        } else {
            letters_of(at, &letters)
        }
    };
    if from <= to {
        (from..=to).map(name).collect()
    } else {
        (to..=from).rev().map(name).collect()
    }
}

/// The name with this place, from 1.
pub fn letters_of(mut place: usize, letters: &[char]) -> String {
    let mut name = Vec::new();
    while place > 0 {
        name.push(letters[(place - 1) % letters.len()]);
        place = (place - 1) / letters.len();
    }
    name.into_iter().rev().collect()
}
