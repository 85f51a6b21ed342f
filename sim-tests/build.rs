//! Generates Rust types from the schemas of the previous release, whose nodes take part in simulated upgrades.

use std::error::Error;

const SCHEMAS: &str = "releases/version-7";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo:rerun-if-changed={SCHEMAS}");
    println!("cargo:rustc-env=PREVIOUS_SCHEMAS={SCHEMAS}");
    let files = std::fs::read_dir(format!("{SCHEMAS}/usher/v1"))?;
    let files = files.map(|file| file.map(|file| file.path()));
    let mut files = files.collect::<Result<Vec<_>, _>>()?;
    files.sort_unstable();
    let descriptors = protox::compile(files, [SCHEMAS])?;
    prost_build::Config::new().compile_fds(descriptors)?;
    Ok(())
}
