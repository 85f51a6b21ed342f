//! Generates Rust types from the schemas of earlier releases, whose nodes take part in simulated upgrades.

use std::error::Error;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    for version in 2..=6 {
        let release = format!("version-{version}");
        let folder = format!("releases/{release}");
        println!("cargo:rerun-if-changed={folder}");
        let files = std::fs::read_dir(format!("{folder}/usher/v1"))?;
        let files = files.map(|file| file.map(|file| file.path()));
        let mut files = files.collect::<Result<Vec<_>, _>>()?;
        files.sort_unstable();
        let descriptors = protox::compile(files, [&folder])?;
        let out = PathBuf::from(std::env::var("OUT_DIR")?).join(release);
        std::fs::create_dir_all(&out)?;
        prost_build::Config::new()
            .out_dir(out)
            .compile_fds(descriptors)?;
    }
    Ok(())
}
