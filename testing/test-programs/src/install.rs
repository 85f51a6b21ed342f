//! Finding and installing programs. Tests run in parallel, so each installation has a lock file.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Where packages of other languages are installed.
fn directory() -> PathBuf {
    let test = std::env::current_exe().expect("a test has a path");
    // Cargo writes this file.
    let is_target = |dir: &&Path| dir.join("CACHEDIR.TAG").is_file();
    let target = test.ancestors().find(is_target);
    target.expect("a build directory").join("test-programs")
}

pub(super) fn on_path(name: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    // Not in every user's path.
    let more = [PathBuf::from("/usr/sbin"), PathBuf::from("/sbin")];
    let mut folders = std::env::split_paths(&path).chain(more);
    folders.find_map(|folder| Some(folder.join(name)).filter(|file| file.is_file()))
}

pub(super) fn postgres() -> Option<PathBuf> {
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten();
    let folders = versions.flatten().map(|version| version.path().join("bin"));
    let newest = folders.filter(|it| it.join("initdb").is_file()).max();
    newest.or_else(|| Some(on_path("initdb")?.parent()?.to_owned()))
}

/// Installs a Debian package if this is Debian and the user is root. Whether it worked shows in the path.
pub(super) fn apt(package: &str) {
    let is_root = Command::new("id").arg("-u").output();
    let is_root = is_root.is_ok_and(|output| output.stdout == b"0\n");
    if !is_root || on_path("apt-get").is_none() {
        return;
    }
    let _lock = lock("apt");
    let install = |update: bool| {
        let mut command = Command::new("apt-get");
        command.env("DEBIAN_FRONTEND", "noninteractive");
        command.args(["-q", "-y", "-o", "DPkg::Lock::Timeout=300"]);
        if update {
            command.arg("update");
        } else {
            command.args(["install", "--no-install-recommends", package]);
        };
        run(&mut command).is_ok()
    };
    if !install(false) {
        install(true);
        install(false);
    }
}

pub(super) fn python(name: &str, package: &str) -> Result<PathBuf, String> {
    let dir = directory().join(folder(package));
    let program = dir.join("bin").join(name);
    let _lock = lock(&folder(package));
    if program.is_file() {
        return Ok(program);
    }
    let mut install = Command::new(pip()?);
    let environment = ["-m", "venv", "--without-pip"];
    run(Command::new("python3").args(environment).arg(&dir))?;
    install.arg("--python").arg(dir.join("bin/python"));
    // Most modules are never imported, and Python compiles the others at their first use.
    run(install
        .args(["install", "--quiet", "--no-compile"])
        .args(package.split(' ')))?;
    Ok(program)
}

/// One pip for all environments, because its own installation takes longer than that of most packages. It needs version
/// 22.3.
fn pip() -> Result<PathBuf, String> {
    let dir = directory().join("pip");
    let program = dir.join("bin/pip");
    let _lock = lock("pip");
    if !program.is_file() {
        if on_path("python3").is_none() || !has_venv() {
            apt("python3-venv");
        }
        run(Command::new("python3").args(["-m", "venv"]).arg(&dir))?;
    }
    Ok(program)
}

fn has_venv() -> bool {
    run(Command::new("python3").args(["-m", "ensurepip", "--version"])).is_ok()
}

pub(super) fn npm(name: &str, package: &str) -> Result<PathBuf, String> {
    Ok(npm_packages(package)?.join(".bin").join(name))
}

pub(super) fn npm_packages(package: &str) -> Result<PathBuf, String> {
    let dir = directory().join(folder(package));
    let modules = dir.join("node_modules");
    let _lock = lock(&folder(package));
    // npm writes this file at the end.
    if modules.join(".package-lock.json").is_file() {
        return Ok(modules);
    }
    if on_path("npm").is_none() {
        apt("npm");
    }
    std::fs::create_dir_all(&dir).map_err(|error| error.to_string())?;
    let mut install = Command::new("npm");
    install.args(["install", "--silent", "--no-audit", "--no-fund", "--prefix"]);
    run(install.arg(&dir).args(package.split(' ')))?;
    Ok(modules)
}

pub(super) fn cargo(name: &str, package: &str) -> Result<PathBuf, String> {
    let dir = directory().join(folder(package));
    let program = dir.join("bin").join(name);
    let _lock = lock(&folder(package));
    if program.is_file() {
        return Ok(program);
    }
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    // Without optimisation it is built in half the time.
    let mut install = Command::new(cargo);
    // It would keep the build directory locked.
    install.env_remove("CARGO_TARGET_DIR");
    install.args(["install", "--quiet", "--locked", "--debug", package, "--root"]);
    run(install.arg(&dir))?;
    Ok(program)
}

/// A name for the folder of a package.
fn folder(package: &str) -> String {
    let plain = |letter: char| {
        if letter.is_alphanumeric() { letter } else { '-' }
    };
    package.chars().map(plain).collect()
}

/// Held until the file is dropped.
pub(super) fn lock(name: &str) -> File {
    let dir = directory();
    std::fs::create_dir_all(&dir).expect("the build directory can be written");
    let file = File::create(dir.join(format!("{name}.lock"))).expect("the build directory can be written");
    file.lock().expect("files can be locked");
    file
}

fn run(command: &mut Command) -> Result<(), String> {
    let output = command.stdin(Stdio::null()).output();
    let output = output.map_err(|error| format!("{command:?}: {error}"))?;
    if output.status.success() {
        Ok(())
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into_owned())
    }
}
