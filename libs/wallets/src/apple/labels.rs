//! Labels on a ticket, and their translations.

use super::fields::message;

macro_rules! labels {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// The labels of a ticket in one language.
        #[derive(Clone, Copy, Debug)]
        pub struct Labels {
            $($(#[$doc])* pub $name: &'static str,)*
        }

        impl Labels {
            fn all(&self) -> impl Iterator<Item = &'static str> {
                [$(self.$name),*].into_iter()
            }
        }
    };
}

labels! {
    /// A word for tickets in general. With the event's name it describes the ticket to people who cannot see it.
    ticket,
    event,
    when,
    place,
    door,
    section,
    seat,
    kind,
    days,
    holder,
    doors,
    address,
    order,
    terms,
    contact,
    seller,
    /// Of the page with the order.
    page,
    /// What a phone says when the value beside the label has changed, as in `Your seat is now {0}.`
    when_changed,
    place_changed,
    section_changed,
    door_changed,
    seat_changed,
    holder_changed,
}

/// The file `pass.strings` with the translations of `own` labels into `other` ones.
///
/// A phone replaces every text of a ticket that it finds in the file. A label that is also a text of this ticket, for
/// example the name of an event, is therefore left out.
pub(super) fn strings(own: &Labels, other: &Labels, texts: &[&str]) -> Vec<u8> {
    let mut lines = Vec::new();
    for (own, other) in own.all().zip(other.all()) {
        let (own, other) = (message(own), message(other));
        let line = format!("\"{}\" = \"{}\";\n", escape(&own), escape(&other));
        if !texts.contains(&own.as_str()) && !lines.contains(&line) {
            lines.push(line);
        }
    }
    lines.concat().into_bytes()
}

fn escape(text: &str) -> String {
    text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
