//! Categories of a plan whose format has no keys for them. A price names a category by its key or its name, so no key
//! is the name of another category.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::rc::Rc;

use super::drawing::Placed;
use super::labels::clean;
use crate::Cause;
use crate::chart::{Category, is_key};

/// What chairs without a category have, if others have one.
const OTHERS: &str = "Other seats";
/// The category of a plan without any.
const ONLY: &str = "A";

/// The categories that chairs have: first the `defined` ones, then others in the order of the chairs. Each chair gets
/// the name of its category as the first one has spelled it.
pub(super) fn of(defined: &[String], chairs: &mut [Placed], notes: &mut Vec<Cause>) -> Vec<Category> {
    let without = chairs.iter().filter(|chair| chair.category.is_empty()).count();
    let missing: Rc<str> = match defined {
        _ if without < chairs.len() => OTHERS.into(),
        [] => ONLY.into(),
        [only] => (&**only).into(),
        _ => OTHERS.into(),
    };
    if (1..chairs.len()).contains(&without) {
        notes.push(Cause::CategoryAdded {
            count: without,
            name: OTHERS.to_owned(),
        });
    }
    let mut names: HashMap<Rc<str>, Rc<str>> = HashMap::new();
    let mut spelled: HashMap<String, Rc<str>> = HashMap::new();
    let mut order: Vec<Rc<str>> = Vec::new();
    let mut known = |name: &str| -> Rc<str> {
        let name = clean(name);
        let first = spelled.entry(name.to_lowercase()).or_insert_with(|| {
            order.push((&*name).into());
            order[order.len() - 1].clone()
        });
        first.clone()
    };
    for name in defined {
        names.insert((&**name).into(), known(name));
    }
    let mut used: HashSet<Rc<str>> = HashSet::new();
    for chair in chairs {
        if chair.category.is_empty() {
            chair.category = missing.clone();
        }
        let name = names
            .entry(chair.category.clone())
            .or_insert_with_key(|name| known(name));
        if !used.contains(name) {
            used.insert(name.clone());
        }
        chair.category = name.clone();
    }
    order.retain(|name| used.contains(name));
    with_keys(order)
}

fn with_keys(mut names: Vec<Rc<str>>) -> Vec<Category> {
    let is_letter = |name: &Rc<str>| name.chars().count() == 1 && is_key(name);
    // Names that are keys already, as in our own exports, stay what they are.
    if names.iter().all(is_letter) {
        names.sort();
        return names.iter().map(|name| category(name, name)).collect();
    }
    let letters: Vec<String> = (0..names.len()).map(letter).collect();
    let lower: BTreeSet<String> = names.iter().map(|name| name.to_lowercase()).collect();
    let is_clear = |(letter, name): (&String, &Rc<str>)| {
        let letter = letter.to_lowercase();
        !lower.contains(&letter) || letter == name.to_lowercase()
    };
    if letters.iter().zip(&names).all(is_clear) {
        return letters
            .iter()
            .zip(&names)
            .map(|(letter, name)| category(letter, name))
            .collect();
    }
    // A letter is the name of another category here: short names are their own keys, and others get letters that are no
    // names.
    let mut free = (0..)
        .map(letter)
        .filter(|letter| !lower.contains(&letter.to_lowercase()));
    let keyed = names.iter().map(|name| {
        if is_key(name) {
            category(name, name)
        } else {
            category(&free.next().unwrap_or_default(), name)
        }
    });
    keyed.collect()
}

fn category(key: &str, name: &str) -> Category {
    Category {
        key: key.to_owned(),
        name: name.to_owned(),
    }
}

/// `A` to `Z`, then `AA`, `AB` and so on.
fn letter(number: usize) -> String {
    let last = char::from(b'A' + (number % 26) as u8);
    match number / 26 {
        0 => last.to_string(),
        rest => letter(rest - 1) + &last.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(names: &str) -> String {
        let mut chairs: Vec<Placed> = names
            .split('|')
            .map(|name| Placed {
                category: name.into(),
                ..Placed::default()
            })
            .collect();
        let categories = of(&[], &mut chairs, &mut Vec::new());
        let keys = categories
            .iter()
            .map(|category| format!("{}={}", category.key, category.name));
        keys.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn no_key_is_the_name_of_another_category() {
        for (names, expected) in [
            ("Front|Back", "A=Front B=Back"),
            ("B|A|B", "A=A B=B"),
            // Each of them had the letter of another one.
            ("B|A|Box", "B=B A=A Box=Box"),
            ("Ground floor|a", "B=Ground floor a=a"),
            // Empty names are no category "A".
            ("A||Front", "A=A B=Other seats C=Front"),
            ("|", "A=A"),
            ("Front|front |FRONT|Back", "A=Front B=Back"),
        ] {
            assert_eq!(keys(names), expected);
        }
    }
}
