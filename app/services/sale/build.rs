//! Generator of the tables of texts.

/// Messages that the box office's reservations use too. All others are private, so that the compiler finds unused ones.
const SHARED_MESSAGES: &[(&str, &str)] = &[
    ("documents/invoice", "number order replaces total"),
    ("documents/reminder", "pay pay-online seats subject"),
    (
        "documents/reservation",
        "confirmation due invoice-subject no-tax no-ticket outdated pay-invoice pro-forma \
         replaces-earlier subject total transfer",
    ),
];

fn main() {
    text_tables::generate_part(&text_tables::Part {
        public_messages: SHARED_MESSAGES,
        ..text_tables::Part::ALL
    });
}
