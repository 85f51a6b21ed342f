//! `cargo xtask release`: the files of a release for this machine's architecture, with their checksums.
//!
//! The archive is made from the contents of the Debian package, so both have the same program and manual.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::deb::{self, Package};
use crate::files::{at, copy_folder, empty_folder, listed};
use crate::run::{check_quietly, root, said, target};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const CHECKSUMS: &str = "SHA256SUMS";

pub fn run(args: &deb::Args) -> Result<(), String> {
    let package = deb::build(args)?;
    let (output, scratch) = (target().join("archives"), target().join("archives.tmp"));
    empty_folder(&output)?;
    empty_folder(&scratch)?;

    let name = format!("usher-{VERSION}-{ARCH}-{OS}");
    lay_out(&package, &scratch.join(&name))?;
    let archive = output.join(format!("{name}.tar.gz"));
    pack(&scratch.join(&name), &archive)?;
    let symbols = output.join(format!("{name}-symbols.tar.gz"));
    pack(&package.symbols, &symbols)?;
    let chart = output.join(format!("usher-chart-{VERSION}.tgz"));
    pack(&root().join("deploy/helm/usher"), &chart)?;
    copy_into(&package.file, &output)?;

    empty_folder(&scratch)?;
    let mut unpack = Command::new("tar");
    check_quietly(unpack.arg("-xzf").arg(&archive).arg("-C").arg(&scratch))?;
    deb::check_version(&scratch.join(&name).join("bin/usher"))?;
    fs::remove_dir_all(&scratch).map_err(at(&scratch))?;

    write_checksums(&output)?;
    for file in listed(&output)? {
        println!("{}", file.display());
    }
    Ok(())
}

fn lay_out(package: &Package, tree: &Path) -> Result<(), String> {
    for folder in ["bin", "share"] {
        copy_folder(&package.tree.join("usr").join(folder), &tree.join(folder))?;
    }
    copy_folder(&root().join("deploy"), &tree.join("deploy"))?;
    copy_into(&root().join("LICENSE"), tree)
}

fn copy_into(file: &Path, folder: &Path) -> Result<(), String> {
    let copy = folder.join(file.file_name().expect("a file has a name"));
    fs::copy(file, copy).map(drop).map_err(at(file))
}

/// Packs a file or folder under its own name, without the builder's user and umask.
fn pack(path: &Path, archive: &Path) -> Result<(), String> {
    let mut tar = Command::new("tar");
    tar.args(["--sort=name", "--owner=0", "--group=0", "--mode=u+w,go=rX"]);
    tar.arg("-czf").arg(archive);
    tar.arg("-C").arg(path.parent().expect("it is in a folder"));
    check_quietly(tar.arg(path.file_name().expect("it has a name")))
}

fn write_checksums(folder: &Path) -> Result<(), String> {
    let files = listed(folder)?;
    let names = files.iter().filter_map(|file| file.file_name());
    let sums = said(Command::new("sha256sum").args(names).current_dir(folder))?;
    let path = folder.join(CHECKSUMS);
    fs::write(&path, sums).map_err(at(&path))
}
