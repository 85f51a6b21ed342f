//! `cargo xtask dist`: the released program without symbols, which are several times larger, and the symbols beside it.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::pgo;
use crate::run::{cargo, check, check_quietly, target};

#[derive(clap::Args)]
#[group(skip)]
pub struct Args {
    /// The build profile.
    #[arg(long, default_value = "dist")]
    profile: String,
    /// Use profile-guided optimization. It takes two builds, and needs llvm-profdata.
    #[arg(long)]
    pgo: bool,
}

pub fn run(args: &Args) -> Result<(), String> {
    let program = build(args)?;
    let symbols = program.with_extension("debug");
    split_symbols(&program, &symbols)?;
    println!("{}\n{}", program.display(), symbols.display());
    Ok(())
}

/// Builds `usher` with its symbols.
pub fn build(args: &Args) -> Result<PathBuf, String> {
    if args.pgo {
        pgo::build(&args.profile)
    } else {
        plain_build(&args.profile)
    }
}

pub fn plain_build(profile: &str) -> Result<PathBuf, String> {
    check(cargo_build(profile))?;
    Ok(program(&target(), profile))
}

/// The profile `dist` strips the program. This build keeps the symbols for [`split_symbols`], and shares all other
/// crates with it.
pub fn cargo_build(profile: &str) -> Command {
    let mut build = cargo(&["build", "--locked", "--profile", profile]);
    build.args(["--package", "usher", "--bin", "usher"]);
    build.args(["--config", "profile.dist.package.usher.strip=false"]);
    build
}

pub fn program(output: &Path, profile: &str) -> PathBuf {
    let folder = if profile == "dev" { "debug" } else { profile };
    output.join(folder).join("usher")
}

/// Moves a program's symbols and debug information to the file `symbols`. `gdb` finds it beside the program and in
/// `/usr/lib/debug`.
pub fn split_symbols(program: &Path, symbols: &Path) -> Result<(), String> {
    let mut keep = Command::new("objcopy");
    check_quietly(keep.arg("--only-keep-debug").arg(program).arg(symbols))?;
    let mut link = OsString::from("--add-gnu-debuglink=");
    link.push(symbols);
    // A new file, because Cargo keeps a hard link to the old one.
    let stripped = program.with_extension("stripped");
    let mut strip = Command::new("objcopy");
    check_quietly(strip.arg("--strip-all").arg(link).arg(program).arg(&stripped))?;
    std::fs::rename(&stripped, program).map_err(|error| format!("{}: {error}", program.display()))
}
