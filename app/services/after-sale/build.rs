//! Generator of the tables of texts.

fn main() {
    text_tables::generate();
}
