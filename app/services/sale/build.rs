//! Generator of the tables of texts.

fn main() {
    // The box office's reservations have documents and emails with the same words.
    let public = [
        "documents/invoice",
        "documents/reminder",
        "documents/reservation",
    ];
    text_tables::generate_with_public(&public);
}
