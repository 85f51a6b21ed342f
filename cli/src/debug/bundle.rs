//! `usher debug bundle`: writes information about all nodes to one archive.

use std::fmt::Write as _;
use std::fs::File;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::collect::{CollectedNode, collect, file_descriptions};
use crate::{CliError, print_line};
use ops::admin_client::{AdminClient, AdminError};

/// Writes status, metrics, settings and logs of all nodes to one file, for a problem report.
///
/// For each node the archive has its status, members, releases, digests, metrics, the last records of the
/// audit log, its settings without secrets, the last lines of its log, information about its process, and the
/// names and sizes of its files. README.txt lists the contents, and what is missing and why. The archive has
/// no secrets, no tokens and no data about buyers, but it has the names of your API keys, nodes and events.
///
/// Exit codes: 0 complete; 1 something is missing (the archive is written and lists it), or the archive
/// cannot be written; 2 invalid command line; 3 no node answered, and no archive was written.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The archive to write (.tar.gz). An existing file is not replaced.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    /// Admin listeners of all nodes: HOST:PORT,HOST:PORT,...
    #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
    admin: Vec<String>,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let clients = args.admin.iter().map(|admin| AdminClient::new(admin));
    let clients: Vec<AdminClient> = clients.collect::<Result<_, _>>()?;
    // Created first, so that a wrong path is reported before the nodes are asked.
    let file = create(&args.out)?;
    let nodes = futures::future::join_all(clients.iter().map(collect)).await;
    if nodes.iter().all(|node| node.id.is_none()) {
        drop(file);
        let _ = std::fs::remove_file(&args.out);
        let reasons = nodes.iter().flat_map(|node| &node.missing);
        let reasons: Vec<&str> = reasons
            .map(|reason| reason.strip_prefix("everything: ").unwrap_or(reason))
            .collect();
        return Err(AdminError::Unreachable {
            node: args.admin.join(","),
            reason: format!("no node answered: {}", reasons.join("; ")),
        }
        .into());
    }
    write_archive(file, &nodes, now_s()).map_err(|source| CliError::File {
        path: args.out.clone(),
        source,
    })?;
    print_line(&format!("wrote {}", args.out.display()));
    let missing = missing(&nodes);
    for line in &missing {
        print_line(&format!("  missing: {line}"));
    }
    Ok(if missing.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

/// Only the owner can read the archive: it has no secrets, but it describes the cluster.
fn create(path: &Path) -> Result<File, CliError> {
    let mut options = std::fs::OpenOptions::new();
    let file = options.write(true).create_new(true).mode(0o600).open(path);
    file.map_err(|source| CliError::File {
        path: path.into(),
        source,
    })
}

fn now_s() -> u64 {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    now.map_or(0, |since| since.as_secs())
}

/// Writes the README and the nodes' files as a tar archive with gzip compression.
pub fn write_archive(file: File, nodes: &[CollectedNode], now_s: u64) -> std::io::Result<()> {
    let mut archive = tar::Builder::new(GzEncoder::new(file, Compression::default()));
    let mut add = |name: &str, bytes: &[u8]| {
        let mut header = tar::Header::new_ustar();
        header.set_size(bytes.len() as u64);
        header.set_mode(0o644);
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(now_s);
        archive.append_data(&mut header, format!("usher-debug/{name}"), bytes)
    };
    add("README.txt", readme(nodes, now_s).as_bytes())?;
    let mut used_ids = Vec::new();
    for node in nodes {
        let Some(id) = node.id else { continue };
        let name = directory_name(id, &mut used_ids);
        for (file, bytes) in &node.files {
            add(&format!("{name}/{file}"), bytes)?;
        }
    }
    archive.into_inner()?.finish()?.sync_all()
}

/// The directory of a node in the archive. It is unique also if two addresses lead to the same node.
pub fn directory_name(id: u64, used_ids: &mut Vec<u64>) -> String {
    let before = used_ids.iter().filter(|used| **used == id).count();
    used_ids.push(id);
    match before {
        0 => format!("node-{id}"),
        more => format!("node-{id}-again-{more}"),
    }
}

/// Files that a node did not deliver, and members that were not asked.
pub fn missing(nodes: &[CollectedNode]) -> Vec<String> {
    let mut lines = Vec::new();
    for node in nodes {
        let name = match node.id {
            Some(id) => format!("node {id} at {}", node.address),
            None => node.address.clone(),
        };
        let reasons = node.missing.iter();
        lines.extend(reasons.map(|reason| format!("{name}: {reason}")));
    }
    let answered: Vec<u64> = nodes.iter().filter_map(|node| node.id).collect();
    let mut members: Vec<u64> = nodes.iter().flat_map(|node| node.members.clone()).collect();
    members.sort_unstable();
    members.dedup();
    for id in members.iter().filter(|id| !answered.contains(id)) {
        lines.push(format!(
            "node {id}: it has none of the given addresses. Add its admin listener to --admin"
        ));
    }
    lines
}

pub fn readme(nodes: &[CollectedNode], now_s: u64) -> String {
    let mut text = String::from("Information about the nodes of an Usher cluster.\n\n");
    let at = catalogue::text::time(ledger::Timestamp(now_s * 1_000));
    let release = env!("CARGO_PKG_VERSION");
    let addresses: Vec<&str> = nodes.iter().map(|node| &*node.address).collect();
    // Writing to a string does not fail.
    let _ = writeln!(text, "Collected at {at} by usher {release}.");
    let _ = writeln!(text, "Addresses: {}.", addresses.join(", "));
    text.push_str("\nThe directory node-N has, for each node that answered:\n\n");
    for (file, description) in file_descriptions() {
        let _ = writeln!(text, "  {file:<14} {description}");
    }
    text.push_str("\nMISSING:\n\n");
    for line in missing(nodes) {
        let _ = writeln!(text, "  {line}");
    }
    text.push_str(
        "  secrets, tokens and keys: secret settings are redacted, and everything that looks like a key was removed\n  \
         data about buyers and payments, except counts and the ids of refunded orders (audit-log.json)\n",
    );
    text
}
