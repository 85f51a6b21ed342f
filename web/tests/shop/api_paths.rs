//! Goal: pages name routes only through the typed client, so that a changed route or answer is a compile error.
//!
//! Method: the crate's Rust sources are searched for the prefix of the API's paths.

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
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut files = rust_files(&sources);
    assert!(files.contains(&sources.join("shop/pages/order.rs")));
    files.retain(|file| {
        let code = fs::read_to_string(file).expect("a source file");
        code.contains("/api/v1")
    });
    assert!(files.is_empty(), "use api_types::client::calls: {files:#?}");
}
