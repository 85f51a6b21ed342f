//! The paths in a shop's settings, when its directory is copied, moved or restored.
//!
//! They are absolute, because a relative one would depend on the folder in which a command is started. A path is judged
//! by where it leads, and not by its spelling. Those that lead into no shop's directory are the operator's choice, and
//! never change.

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use base::origin::Origin;
use server::config::Config;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::cluster_tls::{self, shell_word};
use super::directory::{ShopDir, in_file, resolve};
use crate::{CliError, print_line};

/// Files without which a shop does not start. If the settings name one that is gone, the rest of its path is the former
/// directory.
const LANDMARKS: [&str; 2] = ["tls/ca.pem", "secrets/backup.key"];

/// Refuses settings that lead into the directory from which this one was copied or moved.
pub fn check_are_own(dir: &ShopDir, config: &Config) -> Result<(), CliError> {
    let url = config.shop_url();
    let origin = Origin::parse(&url);
    let domain = origin.as_ref().map_or(&*url, Origin::authority);
    let text = read_settings(dir)?;
    let former = former_directory(&text, dir);
    for (_, path) in paths_in(&text) {
        if let Some((other, _)) = split(&path, dir, former.as_deref())
            && other != dir.root()
        {
            return Err(CliError::Invalid(format!(
                "{} was moved or copied: its node.toml has paths in {}. To make it use its own files, run: usher serve {domain} --dir {} --moved",
                dir.root().display(),
                other.display(),
                shell_word(dir.root())
            )));
        }
    }
    Ok(())
}

/// `usher serve --moved`. The caller holds the directory's lock.
pub fn adopt(dir: &ShopDir) -> Result<ExitCode, CliError> {
    let text = read_settings(dir)?;
    let changed = move_into(&text, dir, former_directory(&text, dir).as_deref());
    dir.write(&dir.settings(), changed.as_bytes())?;
    cluster_tls::ensure(dir, &dir.load_settings()?)?;
    print_line(&format!(
        "The shop in {} now uses its own files. Start it without --moved.\n\
         Never run both a shop and its copy: they have the same keys for payments and email, and share all paths outside the directory.",
        dir.root().display()
    ));
    for link in [dir.data(), dir.backups()] {
        if let Ok(target) = link.read_link() {
            print_line(&format!(
                "warning: {} is a link to {}. A copy shares that folder with its original, so replace the link before you start a copy.",
                link.display(),
                target.display()
            ));
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// The settings with each path into `former`, or into any shop's directory, replaced by the same place in `dir`.
/// Comments stay.
pub fn move_into(text: &str, dir: &ShopDir, former: Option<&Path>) -> String {
    let mut changed = text.to_owned();
    for (span, path) in paths_in(text).into_iter().rev() {
        if let Some((_, rest)) = split(&path, dir, former) {
            let moved = dir.root().join(rest).display().to_string();
            changed.replace_range(span, &toml::Value::from(moved).to_string());
        }
    }
    changed
}

/// Whether `path` leads into this shop's directory, or into another's.
pub fn is_in_a_shop(path: &Path, dir: &ShopDir) -> bool {
    split(path, dir, None).is_some()
}

pub fn read_settings(dir: &ShopDir) -> Result<String, CliError> {
    let path = dir.settings();
    std::fs::read_to_string(&path).map_err(in_file(&path))
}

/// The shop's directory into which `path` leads, and the rest of the path.
fn split(path: &Path, dir: &ShopDir, former: Option<&Path>) -> Option<(PathBuf, PathBuf)> {
    let is_shop = |it: &&Path| *it == dir.root() || Some(*it) == former || holds_a_shop(it);
    // As written first, because `backups` can be a link to another disk, and `former` can be on another machine.
    let candidates = [Some(path.to_owned()), resolve(path).ok()];
    candidates.into_iter().flatten().find_map(|path| {
        let root = path.ancestors().find(is_shop)?;
        let rest = path.strip_prefix(root).ok()?;
        let stays_inside = !rest.iter().any(|name| name == "..");
        stays_inside.then_some((resolve(root).ok()?, rest.to_owned()))
    })
}

fn holds_a_shop(directory: &Path) -> bool {
    let has_any = |names: [&str; 2]| names.iter().any(|name| directory.join(name).exists());
    has_any(["node.toml", "setup"]) && has_any(["operator.env", "tls/operator.pem"])
}

fn former_directory(text: &str, dir: &ShopDir) -> Option<PathBuf> {
    paths_in(text).into_iter().find_map(|(_, path)| {
        let landmark = LANDMARKS.into_iter().find(|it| path.ends_with(it))?;
        let has_moved = !path.exists() && dir.root().join(landmark).exists();
        let former = path.ancestors().nth(2).filter(|_| has_moved)?;
        Some(former.to_owned())
    })
}

/// The paths with their places in the text, in its order. Invalid TOML has none, and is reported when it is loaded.
fn paths_in(text: &str) -> Vec<(Range<usize>, PathBuf)> {
    let mut paths = Vec::new();
    if let Ok(table) = DeTable::parse(text) {
        for (key, value) in table.get_ref() {
            collect(key.get_ref(), value, &mut paths);
        }
    }
    paths.sort_by_key(|(span, _)| span.start);
    paths
}

fn collect(key: &str, value: &Spanned<DeValue<'_>>, paths: &mut Vec<(Range<usize>, PathBuf)>) {
    match value.get_ref() {
        DeValue::String(text) if is_path(key, text) => {
            paths.push((value.span(), PathBuf::from(&**text)));
        }
        DeValue::Array(items) => items.iter().for_each(|item| collect(key, item, paths)),
        DeValue::Table(table) => {
            for (key, value) in table {
                collect(key.get_ref(), value, paths);
            }
        }
        _ => {}
    }
}

/// A relative path differs from other texts only by its setting's name, and by the file that it names.
fn is_path(key: &str, text: &str) -> bool {
    let last_word = key.rsplit('_').next().unwrap_or(key);
    let names_a_file = ["file", "dir", "to", "ca", "cert", "key"].contains(&last_word);
    text.starts_with('/') || names_a_file && Path::new(text).exists()
}
