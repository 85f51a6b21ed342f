//! Goal: pages name routes only through the typed client, so that a changed route or answer is a compile error.
//!
//! Method: the Rust sources of both crates of pages are searched for the prefix of the API's paths.

use std::fs;
use std::path::{Path, PathBuf};

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder of sources") {
        let path = entry.expect("an entry of the folder").path();
        if path.is_dir() {
            files.extend(rust_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files
}

#[test]
fn rust_code_has_no_literal_api_path() {
    let web = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut files = ["src", "back-office/src"]
        .map(|folder| rust_files(&web.join(folder)))
        .concat();
    assert!(files.contains(&web.join("src/shop/pages/order.rs")));
    assert!(files.contains(&web.join("back-office/src/organizer/order.rs")));
    files.retain(|file| {
        let code = fs::read_to_string(file).expect("a source file");
        code.contains("/api/v1")
    });
    assert!(files.is_empty(), "use api_types::client::calls: {files:#?}");
}
