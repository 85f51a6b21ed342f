//! Risk signals of an order, as sentences.

use api_types::review::ReviewReason;
use locale::format::fill;

use crate::texts::ReviewTexts;

/// A reason as the page shows it.
pub struct Line {
    /// With a sign.
    pub points: String,
    /// Of the bar. The page draws the longest one as wide as it can.
    pub length: u32,
    pub speaks_for_buyer: bool,
    pub words: String,
    pub more: String,
}

impl Line {
    pub fn new(t: &ReviewTexts, reason: &ReviewReason) -> Self {
        let speaks_for_buyer = reason.points < 0;
        let (words, more) = describe(t, reason);
        let length = reason.points.unsigned_abs();
        Self {
            points: if speaks_for_buyer {
                // A minus sign is as wide as a digit.
                format!("−{length}")
            } else {
                length.to_string()
            },
            length,
            speaks_for_buyer,
            words,
            more: match more {
                more if more.is_empty() && speaks_for_buyer => t.speaks_for.to_owned(),
                more => more,
            },
        }
    }
}

/// A sentence, and the line below it.
fn describe(t: &ReviewTexts, reason: &ReviewReason) -> (String, String) {
    let (count, events) = (reason.count.to_string(), reason.events.to_string());
    let name = |at: usize| reason.names.get(at).map_or("", String::as_str);
    let counted = |text| (fill(text, &[&count]), String::new());
    let (accounts, variant) = (reason.accounts.to_string(), reason.variant.as_deref());
    let in_group = |words: String| match reason.accounts {
        0 | 1 => (words, String::new()),
        _ => (words, fill(t.accounts, &[&accounts])),
    };
    match &*reason.sign {
        "shared_card" if variant == Some("several_cards") => counted(t.shared_cards),
        "shared_card" => counted(t.shared_card),
        "address_pattern" => match variant {
            Some("domain") => (fill(t.same_domain, &[&count]), name(2).to_owned()),
            Some("name") => (fill(t.same_name, &[&count]), name(2).to_owned()),
            _ => {
                let from_to = fill(t.from_to, &[name(0), name(1)]);
                (fill(t.address_pattern, &[&count]), from_to)
            }
        },
        "passed_on" if variant == Some("one_recipient") => in_group(fill(t.one_recipient, &[&count])),
        "passed_on" => in_group(fill(t.passed_on, &[&count])),
        "at_once" => in_group(fill(t.at_once, &[&count])),
        "many_events" => {
            let tickets = fill(t.tickets, &[&count]);
            (fill(t.many_events, &[&events]), tickets)
        }
        "refused_payments" => in_group(fill(t.refused_payments, &[&count])),
        "fast" => in_group(fill(t.fast, &[&count])),
        "many_tickets" => in_group(t.many_tickets.to_owned()),
        "came_before" if reason.names.is_empty() => (t.sign_came_before.to_owned(), String::new()),
        "came_before" => (fill(t.came_before, &[name(0)]), String::new()),
        "regular" => (t.regular.to_owned(), String::new()),
        // Of a later release of another node.
        other => (other.replace('_', " "), String::new()),
    }
}

/// The description of a risk signal, for the table of all signals.
pub fn meaning(t: &ReviewTexts, sign: &str) -> String {
    let known = match sign {
        "shared_card" => t.sign_shared_card,
        "address_pattern" => t.sign_address_pattern,
        "passed_on" => t.sign_passed_on,
        "at_once" => t.sign_at_once,
        "many_events" => t.sign_many_events,
        "refused_payments" => t.sign_refused_payments,
        "fast" => t.sign_fast,
        "many_tickets" => t.sign_many_tickets,
        "came_before" => t.sign_came_before,
        "regular" => t.sign_regular,
        other => return other.replace('_', " "),
    };
    known.to_owned()
}
