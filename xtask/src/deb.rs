//! `cargo xtask deb`: builds a Debian package with `dpkg-deb`, unpacks it and checks its program.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::dist;
use crate::files::{at, copy_folder, empty_folder, listed, put};
use crate::run::{check_quietly, root, said, target};

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    build: dist::Args,
    /// Takes this binary instead of building one. The package is made quickly, and becomes larger.
    #[arg(long, value_name = "FILE", conflicts_with = "pgo")]
    binary: Option<PathBuf>,
}

/// Files of the repository and their paths in the package.
const FILES: [(&str, &str); 7] = [
    (
        "deploy/systemd/usher-serve@.service",
        "usr/lib/systemd/system/usher-serve@.service",
    ),
    ("deploy/systemd/usher.service", "usr/lib/systemd/system/usher.service"),
    (
        "deploy/systemd/usher-export.service",
        "usr/lib/systemd/system/usher-export.service",
    ),
    ("deploy/prometheus/alerts.yml", "usr/share/usher/prometheus/alerts.yml"),
    ("deploy/grafana/usher.json", "usr/share/usher/grafana/usher.json"),
    ("CHANGELOG.md", "usr/share/doc/usher/CHANGELOG.md"),
    ("deploy/debian/copyright", "usr/share/doc/usher/copyright"),
];
const SCRIPTS: [&str; 3] = ["postinst", "prerm", "postrm"];
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "usr/share/bash-completion/completions/usher"),
    ("zsh", "usr/share/zsh/vendor-completions/_usher"),
    ("fish", "usr/share/fish/vendor_completions.d/usher.fish"),
];
const MAINTAINER: &str = "The Usher developers <usher@usher.invalid>";
const EXAMPLE: &str = "usr/share/doc/usher/node.toml.example";
/// Receives `docs/` as a whole, so that the links of the manual and of the changelog work.
const MANUAL: &str = "usr/share/doc/usher/docs";
const PAGES: &str = "usr/share/man/man1";

/// A package that was built and checked.
pub struct Package {
    pub file: PathBuf,
    /// Its contents, unpacked.
    pub tree: PathBuf,
    /// The symbols of its program.
    pub symbols: PathBuf,
}

pub fn run(args: &Args) -> Result<(), String> {
    let package = build(args)?;
    println!("{}\n{}", package.file.display(), package.symbols.display());
    Ok(())
}

pub fn build(args: &Args) -> Result<Package, String> {
    let binary = match &args.binary {
        Some(binary) => binary.clone(),
        None => dist::build(&args.build)?,
    };
    let version = env!("CARGO_PKG_VERSION");
    let machine = said(Command::new("dpkg-deb").arg("--version")).and_then(|_| architecture())?;
    let name = format!("usher_{version}_{machine}");
    let dir = target().join("deb");
    let tree = dir.join(&name);
    empty_folder(&tree)?;
    let symbols = dir.join(format!("{name}.debug"));
    lay_out(&tree, &binary, &symbols)?;
    changelog(&tree, version)?;
    control(&tree, version, &machine)?;
    let package = dir.join(format!("{name}.deb"));
    let mut pack = Command::new("dpkg-deb");
    pack.args(match args.binary {
        Some(_) => ["-Zgzip", "-z1"],
        None => ["-Zxz", "-z6"],
    });
    pack.args(["--root-owner-group", "--build"]);
    check_quietly(pack.arg(&tree).arg(&package))?;
    inspect(&package, &dir.join("unpacked"))?;
    Ok(Package {
        file: package,
        tree,
        symbols,
    })
}

fn lay_out(tree: &Path, binary: &Path, symbols: &Path) -> Result<(), String> {
    let usher = tree.join("usr/bin/usher");
    put(&usher, &fs::read(binary).map_err(at(binary))?, 0o755)?;
    dist::split_symbols(&usher, symbols)?;
    for (from, to) in FILES {
        let from = root().join(from);
        put(&tree.join(to), &fs::read(&from).map_err(at(&from))?, 0o644)?;
    }
    copy_folder(&root().join("docs"), &tree.join(MANUAL))?;
    fs::create_dir_all(tree.join("etc/usher")).map_err(at(tree))?;
    let example = said(Command::new(&usher).args(["config", "defaults"]))?;
    put(&tree.join(EXAMPLE), example.as_bytes(), 0o644)?;
    for (shell, to) in COMPLETIONS {
        let text = said(Command::new(&usher).args(["completions", shell]))?;
        put(&tree.join(to), text.as_bytes(), 0o644)?;
    }
    let pages = tree.join(PAGES);
    said(Command::new(&usher).arg("man").arg(&pages))?;
    for page in listed(&pages)? {
        check_quietly(Command::new("gzip").args(["-9", "-n"]).arg(page))?;
    }
    Ok(())
}

/// The changelog that Debian's tools read.
fn changelog(tree: &Path, version: &str) -> Result<(), String> {
    let date = said(Command::new("date").arg("--rfc-email"))?;
    let text = format!(
        "usher ({version}) unstable; urgency=medium\n\n  \
         * The changes are listed in /usr/share/doc/usher/CHANGELOG.md.\n\n \
         -- {MAINTAINER}  {date}"
    );
    let file = tree.join("usr/share/doc/usher/changelog");
    put(&file, text.as_bytes(), 0o644)?;
    check_quietly(Command::new("gzip").args(["-9", "-n"]).arg(file))
}

fn control(tree: &Path, version: &str, machine: &str) -> Result<(), String> {
    let libc = said(Command::new("getconf").arg("GNU_LIBC_VERSION"))?;
    let libc = libc.split_whitespace().last().unwrap_or("2.31").to_owned();
    let bytes: u64 = sizes(tree)?;
    let text = format!(
        "Package: usher\n\
         Version: {version}\n\
         Architecture: {machine}\n\
         Maintainer: {MAINTAINER}\n\
         Installed-Size: {}\n\
         Depends: libc6 (>= {libc}), libgcc-s1, passwd, ca-certificates\n\
         Section: net\n\
         Priority: optional\n\
         Description: sells seats when everyone comes at once\n \
         A self-hosted, replicated engine for selling seats: waiting room, holds,\n \
         payments, tickets. One binary; a cluster needs no database beside it.\n",
        bytes.div_ceil(1_024)
    );
    put(&tree.join("DEBIAN/control"), text.as_bytes(), 0o644)?;
    for script in SCRIPTS {
        let from = root().join("deploy/debian").join(script);
        let text = fs::read(&from).map_err(at(&from))?;
        put(&tree.join("DEBIAN").join(script), &text, 0o755)?;
    }
    Ok(())
}

/// Unpacks the package and checks the program's version and its example configuration.
fn inspect(package: &Path, scratch: &Path) -> Result<(), String> {
    empty_folder(scratch)?;
    check_quietly(Command::new("dpkg-deb").arg("-x").arg(package).arg(scratch))?;
    let listing = said(Command::new("dpkg-deb").arg("-c").arg(package))?;
    let wanted = FILES.iter().chain(&COMPLETIONS).map(|(_, to)| *to);
    let samples = [
        "usr/share/man/man1/usher-cluster-drain.1.gz",
        "usr/share/doc/usher/docs/operators/alerts.md",
    ];
    for file in wanted.chain([EXAMPLE]).chain(samples) {
        if !scratch.join(file).is_file() || !listing.contains(file) {
            return Err(format!("the package lacks {file}"));
        }
    }
    let other = listing.lines().find(|line| !line.contains(" root/root "));
    if let Some(other) = other {
        return Err(format!("not owned by root: {other}"));
    }
    let usher = scratch.join("usr/bin/usher");
    check_version(&usher)?;
    // The example deliberately lacks the secret.
    let mut example = Command::new(&usher);
    example.args(["config", "check"]).arg(scratch.join(EXAMPLE));
    said(example.env("USHER_SECRET", "0".repeat(64)))?;
    Ok(())
}

/// Checks that a packed program runs, and has the version of the workspace.
pub fn check_version(usher: &Path) -> Result<(), String> {
    let reported = said(Command::new(usher).arg("--version"))?;
    if reported.trim() != concat!("usher ", env!("CARGO_PKG_VERSION")) {
        return Err(format!("the packed program reports {reported}"));
    }
    Ok(())
}

fn architecture() -> Result<String, String> {
    said(Command::new("dpkg").arg("--print-architecture")).map(|text| text.trim().to_owned())
}

fn sizes(path: &Path) -> Result<u64, String> {
    if !path.is_dir() {
        return Ok(fs::metadata(path).map_err(at(path))?.len());
    }
    listed(path)?.iter().map(|path| sizes(path)).sum()
}
