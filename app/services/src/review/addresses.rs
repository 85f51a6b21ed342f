//! E-mail addresses that were made after one pattern, such as `k.brandl01@example.org` to `k.brandl05@example.org`.
//!
//! Many people have a name with a number, so a pattern needs a long name and several numbers close to each other. Names behind a `+`
//! lead to the same mailbox, so two of them are enough.

use std::collections::BTreeMap;

use ledger::BuyerId;

/// Letters of a name before its number. Shorter ones belong to many people.
const NAME_CHARS_MIN: usize = 6;

const NUMBERED_MIN: usize = 3;

const SAME_MAILBOX_MIN: usize = 2;

/// The numbers of `n` addresses span less than this many times `n`.
const SPREAD_MAX: u64 = 3;

/// Addresses with one pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub count: usize,
    /// What stands before the `@` of the first and the last one.
    pub first: String,
    pub last: String,
}

/// An address by its number, with what stands before the `@`.
type Numbered<'a> = (u64, &'a str, BuyerId);

/// Address without its number, and the number.
fn numbered(local: &str) -> Option<(&str, u64)> {
    let name = local.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let number = local[name.len()..].parse().ok()?;
    (name.chars().count() >= NAME_CHARS_MIN).then_some((name, number))
}

/// The pattern of each address that has one.
pub fn patterns(addresses: &[(BuyerId, String)]) -> BTreeMap<BuyerId, Pattern> {
    // By name, domain, and whether it is one mailbox.
    let mut alike: BTreeMap<(&str, &str, bool), Vec<Numbered<'_>>> = BTreeMap::new();
    for (buyer, address) in addresses {
        let Some((local, domain)) = address.rsplit_once('@') else {
            continue;
        };
        if let Some((mailbox, _)) = local.split_once('+') {
            let same = alike.entry((mailbox, domain, true)).or_default();
            same.push((0, local, *buyer));
        } else if let Some((name, number)) = numbered(local) {
            let same = alike.entry((name, domain, false)).or_default();
            same.push((number, local, *buyer));
        }
    }
    let mut found = BTreeMap::new();
    for ((.., is_mailbox), mut same) in alike {
        same.sort_unstable();
        let (Some(first), Some(last)) = (same.first(), same.last()) else {
            continue;
        };
        let is_pattern = match is_mailbox {
            true => same.len() >= SAME_MAILBOX_MIN,
            false => {
                same.len() >= NUMBERED_MIN && last.0 - first.0 < SPREAD_MAX * same.len() as u64
            }
        };
        if is_pattern {
            let pattern = Pattern {
                count: same.len(),
                first: first.1.to_owned(),
                last: last.1.to_owned(),
            };
            found.extend(same.iter().map(|(.., buyer)| (*buyer, pattern.clone())));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_that_many_people_have_are_no_pattern() {
        let addresses = [
            "k.brandl01@example.org",
            "k.brandl02@example.org",
            "k.brandl05@example.org",
            "k.brandl04@example.com",
            // Short names, and numbers far from each other.
            "anna1@example.org",
            "anna2@example.org",
            "anna3@example.org",
            "katharina1@example.org",
            "katharina71@example.org",
            "katharina1988@example.org",
            "ben+1@example.org",
            "ben+theatre@example.org",
            "lena+theatre@example.org",
            "k.brandl@example.org",
            "no address",
        ];
        let addresses = (0..).zip(addresses);
        let addresses = addresses.map(|(id, address)| (BuyerId(id), address.to_owned()));
        let found = patterns(&addresses.collect::<Vec<_>>());
        let buyers: Vec<u128> = found.keys().map(|buyer| buyer.0).collect();
        assert_eq!(buyers, [0, 1, 2, 10, 11]);
        let pattern = Pattern {
            count: 3,
            first: "k.brandl01".to_owned(),
            last: "k.brandl05".to_owned(),
        };
        assert_eq!(found[&BuyerId(1)], pattern);
    }
}
