//! `cargo xtask mail-domains`: writes the lists of `libs/mail-domains/data/`, whose README names the sources and the
//! rules.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use mail_domains::names::{check_listable, with_parents};

use crate::files::{at, empty_folder, listed, put};
use crate::run::{check, root, target};

/// swot lists these, but the public has got mailboxes or subdomains there.
const UNTRUSTED: [&str; 4] = ["berlin.de", "chat.ru", "forthnet.gr", "vnn.vn"];

/// Before a top-level domain, these labels form a suffix, also where the Public Suffix List lacks it.
const SUFFIX_LABELS: [&str; 6] = ["ac", "co", "com", "edu", "net", "org"];

type Domains = BTreeSet<String>;

#[derive(clap::Args)]
pub struct Args {
    /// A clone of JetBrains/swot, instead of a new one.
    #[arg(long, value_name = "DIR")]
    swot: Option<PathBuf>,
    /// A clone of disposable-email-domains/disposable-email-domains, instead of a new one.
    #[arg(long, value_name = "DIR")]
    disposable: Option<PathBuf>,
}

pub fn run(args: &Args) -> Result<(), String> {
    let swot = source(args.swot.as_deref(), "JetBrains/swot")?.join("lib/domains");
    let repository = "disposable-email-domains/disposable-email-domains";
    let disposable = source(args.disposable.as_deref(), repository)?;
    let disposable = read(&disposable.join("disposable_email_blocklist.conf"))?;
    let data = root().join("libs/mail-domains/data");

    let providers = read(&data.join("providers.txt"))?;
    if let Some(domain) = providers.iter().find(|it| covers(&disposable, it)) {
        return Err(format!("{domain} is disposable: remove it from providers.txt"));
    }
    let mut blocked = disposable;
    blocked.extend(read(&swot.join("stoplist.txt"))?);
    blocked.extend(read(&swot.join("abused.txt"))?);
    blocked.extend(UNTRUSTED.map(str::to_owned));
    blocked.extend(providers.iter().cloned());
    let mut schools = Domains::new();
    // The files beside these folders are swot's other lists.
    for folder in listed(&swot)?.iter().filter(|it| it.is_dir()) {
        collect(folder, "", &mut schools)?;
    }
    let (universities, exceptions) = select(schools, blocked);
    if universities.is_empty() {
        return Err(format!("{} has no universities", swot.display()));
    }
    for (name, domains) in [
        ("providers.txt", providers),
        ("universities.txt", universities),
        ("university-exceptions.txt", exceptions),
    ] {
        let text: String = domains.iter().flat_map(|it| [it, "\n"]).collect();
        put(&data.join(name), text.as_bytes(), 0o644)?;
        println!("{name}: {} domains", domains.len());
    }
    Ok(())
}

/// The given folder, or else a new clone of a repository on GitHub.
fn source(given: Option<&Path>, repository: &str) -> Result<PathBuf, String> {
    if let Some(folder) = given {
        return Ok(folder.to_owned());
    }
    let folder = target().join("mail-domains").join(repository);
    empty_folder(&folder)?;
    let mut git = Command::new("git");
    let url = format!("https://github.com/{repository}.git");
    git.args(["clone", "--depth", "1", &url]).arg(&folder);
    check(git).map(|()| folder)
}

/// A file with one domain per line.
fn read(path: &Path) -> Result<Domains, String> {
    let text = fs::read_to_string(path).map_err(at(path))?;
    Ok(text.split_whitespace().map(str::to_lowercase).collect())
}

/// Adds the domains of swot's tree, in which `uk/ac/ox.txt` stands for `ox.ac.uk`. `parent` is empty, or begins with a
/// dot.
fn collect(path: &Path, parent: &str, domains: &mut Domains) -> Result<(), String> {
    let name = path.file_name().expect("an entry has a name");
    let name = name.to_string_lossy().to_lowercase();
    if path.is_dir() {
        for entry in listed(path)? {
            collect(&entry, &format!(".{name}{parent}"), domains)?;
        }
    } else if let Some(label) = name.strip_suffix(".txt") {
        domains.insert(format!("{label}{parent}"));
    }
    Ok(())
}

/// The universities, and their blocked subdomains. Neither list has an entry that another of its entries covers.
fn select(mut schools: Domains, mut blocked: Domains) -> (Domains, Domains) {
    let is_suffix = |domain: &str| {
        let labels = domain.split_once('.');
        labels.is_some_and(|(label, top)| SUFFIX_LABELS.contains(&label) && !top.contains('.'))
    };
    schools.retain(|it| check_listable(it).is_ok() && !is_suffix(it) && !covers(&blocked, it));
    blocked.retain(|it| covers(&schools, it));
    (topmost(&schools), topmost(&blocked))
}

/// Whether the list has the domain or one above it.
fn covers(list: &Domains, domain: &str) -> bool {
    with_parents(domain).any(|name| list.contains(name))
}

fn topmost(list: &Domains) -> Domains {
    let is_top = |domain: &&String| !with_parents(domain).skip(1).any(|it| list.contains(it));
    list.iter().filter(is_top).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn domains(text: &str) -> Domains {
        text.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn suffixes_and_blocked_domains_are_no_universities() {
        let schools = "a.edu law.a.edu alumni.a.edu b.edu law.b.edu c.tk edu.pl d.edu.pl edu.zz eu.org a_b.edu";
        let blocked = "alumni.a.edu old.alumni.a.edu b.edu tk unrelated.com";
        assert_eq!(
            select(domains(schools), domains(blocked)),
            (domains("a.edu d.edu.pl"), domains("alumni.a.edu"))
        );
    }
}
