//! Generates Rust types from the `.proto` files with protox, so that `protoc` does not have to be installed.

use std::path::PathBuf;

use prost::Message;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let files = [
        "proto/usher/v1/ledger.proto",
        "proto/usher/v1/catalogue.proto",
        "proto/usher/v1/people.proto",
        "proto/usher/v1/snapshot.proto",
        "proto/usher/v1/feed.proto",
        "proto/usher/v1/front.proto",
    ];
    for file in files {
        println!("cargo:rerun-if-changed={file}");
    }
    let descriptors = protox::compile(files, ["proto"])?;
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    std::fs::write(out.join("usher.bin"), descriptors.encode_to_vec())?;
    prost_build::Config::new().compile_fds(descriptors)?;
    Ok(())
}
