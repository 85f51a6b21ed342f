//! Generates the structs of the back office's texts. Their files and tables are part of the crate `web`.

fn main() {
    text_tables::generate_part(&text_tables::Part {
        folder: "../texts",
        has_tables: false,
        has_struct: |table| table.starts_with("back-office/") && table != "back-office/navigation",
        public_messages: &[],
    });
}
