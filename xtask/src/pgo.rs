//! Profile-guided optimization: a first build counts its branches during sales, and a second build is optimized for
//! those counts.
//!
//! The first build runs three benchmark sales. To count the instructions of the result, use Cargo's copy of the program
//! in `target/HOST/release/deps/`, which has the symbols. `HOST` is the output of `rustc --print host-tuple`.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::dist;
use crate::files::empty_folder;
use crate::run::{check, said, target};

const PROFDATA: &str = "llvm-profdata";

/// Arguments of `usher`. Code that none of these runs is optimized for size.
const TRAINING: [&str; 3] = [
    "bench on-sale --verify-at-turn --people 5000 --seats 1000 --left-percent 50 --sample 0",
    "bench on-sale --people 500 --fronts 0 --sample 0",
    "bench local --shards 1 --clients 256",
];

pub fn build(profile: &str) -> Result<PathBuf, String> {
    check_profdata()?;
    let folder = target().join("pgo");
    let (counts, merged) = (folder.join("counts"), folder.join("usher.profdata"));
    empty_folder(&counts)?;
    let counting = build_with(profile, "profile-generate", &counts)?;
    for arguments in TRAINING {
        let mut sale = Command::new(&counting);
        sale.args(arguments.split(' '));
        check(sale)?;
    }
    let mut merge = Command::new(PROFDATA);
    merge.args(["merge", "-o"]).arg(&merged).arg(&counts);
    check(merge)?;
    build_with(profile, "profile-use", &merged)
}

/// Another version of LLVM would refuse the counts, but only after the first build.
fn check_profdata() -> Result<(), String> {
    let compiler = said(Command::new("rustc").arg("-vV"))?;
    let wanted = llvm_major(&compiler).ok_or("rustc names no version of LLVM")?;
    let found = said(Command::new(PROFDATA).arg("--version"));
    match found.as_deref().map(llvm_major) {
        Ok(Some(major)) if major == wanted => Ok(()),
        _ => Err(format!(
            "--pgo needs {PROFDATA} of LLVM {wanted} on the PATH; it is in the package llvm-tools of rustup or conda-forge"
        )),
    }
}

fn llvm_major(version_text: &str) -> Option<&str> {
    let (_, version) = version_text.split_once("LLVM version")?;
    version.trim_start_matches([':', ' ']).split('.').next()
}

/// With `--target`, cargo does not pass the option to build scripts and macros.
fn build_with(profile: &str, option: &str, path: &Path) -> Result<PathBuf, String> {
    let host = said(Command::new("rustc").args(["--print", "host-tuple"]))?;
    let own = std::env::var("RUSTFLAGS").unwrap_or_default();
    let added = format!("-C{option}={}", path.display());
    let flags: Vec<&str> = own.split_whitespace().chain([added.as_str()]).collect();
    let mut build = dist::cargo_build(profile);
    build.args(["--target", host.trim()]);
    build.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    check(build)?;
    Ok(dist::program(&target().join(host.trim()), profile))
}
