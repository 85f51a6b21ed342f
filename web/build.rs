//! Generates the tables of texts, and lists the files of the gate's page, so that the program contains each file in `assets/gate/`.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

fn main() {
    text_tables::generate();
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
        writeln!(list, "    ({name:?}, include_bytes!({path:?}).as_slice()),")
            .expect("memory can be written");
    }
    let list = format!("&{list}]");
    let target = env::var("OUT_DIR").expect("Cargo sets it");
    fs::write(Path::new(&target).join("gate_files.rs"), list).expect("Cargo's folder is writable");
}
