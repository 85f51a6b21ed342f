//! Generates the tables of texts, and lists the files of the gate's page, so that the program contains each file in
//! `assets/gate/`.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

/// Messages that the back office uses too. All others are private, so that the compiler finds unused ones.
const SHARED_MESSAGES: &[(&str, &str)] = &[
    ("back-office/navigation", "end postpone"),
    ("shop/code", "code saved use-"),
    ("shop/holder", "choose name optional save saved ticket"),
    (
        "shop/page",
        "account all-events at-most companion-only fees-included hall-plan how-many kept \
         kept-more list many-seats map map-help my-tickets no-single-seats on-sale-from \
         only-accessible only-full-view organizer prices refund-rules resold restricted-view \
         row seat sign-in sign-in-next skip sold-by stays-alone take-these tap-seats \
         to-calendar try-again wheelchair whole-hall your-seats zoom-in zoom-out",
    ),
    ("shop/past", "incomplete link"),
    (
        "shop/receipt",
        "address company country for-programs look-again postcode reference town vat-id",
    ),
    ("shop/ticket-state", "extra"),
];

fn main() {
    text_tables::generate_part(&text_tables::Part {
        has_struct: |table| table.starts_with("shop/") || table == "back-office/navigation",
        public_messages: SHARED_MESSAGES,
        ..text_tables::Part::ALL
    });
    let package = env::var("CARGO_MANIFEST_DIR").expect("Cargo sets it");
    let folder = Path::new(&package).join("assets/gate");
    println!("cargo::rerun-if-changed={}", folder.display());
    let files = fs::read_dir(&folder).expect("the folder exists");
    let names = files.map(|file| file.expect("the folder can be read").file_name());
    let mut names: Vec<String> = names.filter_map(|name| name.into_string().ok()).collect();
    names.sort_unstable();
    let mut list = "[\n".to_owned();
    for name in &names {
        let path = folder.join(name);
        writeln!(list, "    ({name:?}, include_bytes!({path:?}).as_slice()),").expect("memory can be written");
    }
    let list = format!("&{list}]");
    let target = env::var("OUT_DIR").expect("Cargo sets it");
    fs::write(Path::new(&target).join("gate_files.rs"), list).expect("Cargo's folder is writable");
}
