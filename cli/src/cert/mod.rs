//! `usher cert`: creates the certificate authority of a cluster, and certificates for nodes and operators.

mod cluster;
pub(crate) mod issue;

use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raft_node::front;
use raft_node::platform::Platform;
use raft_node::platform::tls::{node_name, role_name};
use server::durable_file::{self, PRIVATE, PUBLIC};
use uuid::Uuid;

use super::CliError;
use issue::{Issued, Usage, Validity};

const AUTHORITY: &str = "ca";
pub(crate) const AUTHORITY_DAYS: u32 = 3_650;

/// Creates the certificates of a cluster.
///
/// A cluster needs one certificate authority, and one certificate for each node and each operator.
/// `usher cert create-cluster --config FILE` creates all of them. Or one by one:
///
///   usher cert create-ca
///   usher cert create-node --cluster-id ID --node 1 --host 10.0.0.1 --host n1.example.org
///   usher cert create-client --cluster-id ID --role operator --name anna
///
/// Set `ca`, `cert` and `key` in section `[tls]` of each node's configuration file. Operators use
/// --tls-ca, --tls-cert and --tls-key, or USHER_TLS_CA, USHER_TLS_CERT and USHER_TLS_KEY. Do not
/// store `ca.key` on a node: with it, certificates for any node or operator can be created.
#[derive(Debug, clap::Subcommand)]
#[command(verbatim_doc_comment)]
#[expect(clippy::enum_variant_names, reason = "they are the names of the commands")]
pub enum Args {
    /// Creates what is missing of the authority, a certificate for every node in `peers`, and the certificates
    /// `operator` and `reader`.
    CreateCluster {
        #[command(flatten)]
        directory: Directory,
        /// A node's configuration file, of which only `cluster_id` and `peers` are read.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
        /// Validity in days, except that of the authority.
        #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
        days: u32,
    },
    /// Creates the certificate authority: `ca.pem`, for all nodes and operators, and `ca.key`, which must
    /// stay secret.
    CreateCa {
        #[command(flatten)]
        directory: Directory,
        /// Validity in days.
        #[arg(long, default_value_t = AUTHORITY_DAYS, value_parser = clap::value_parser!(u32).range(1..=36_500))]
        days: u32,
    },
    /// Creates the certificate of a node: `node-ID.pem` and `node-ID.key`.
    CreateNode {
        #[command(flatten)]
        directory: Directory,
        /// The `cluster_id` of the configuration files.
        #[arg(long)]
        cluster_id: Uuid,
        /// The `node_id` of the configuration file.
        #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
        node: u64,
        /// IP addresses and host names at which operators reach the node. May be repeated.
        #[arg(long, required = true)]
        host: Vec<String>,
        /// Validity in days.
        #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
        days: u32,
    },
    /// Creates the certificate of one or more front nodes: `NAME.pem` and `NAME.key`. It permits reserving
    /// and releasing seats, joining waiting rooms, reading views and forwarding requests.
    CreateFront {
        #[command(flatten)]
        directory: Directory,
        /// The `cluster_id` of the configuration files.
        #[arg(long)]
        cluster_id: Uuid,
        /// Name of the files.
        #[arg(long, default_value = "front", value_parser = parse_name)]
        name: String,
        /// IP addresses and host names at which operators reach the fronts. May be repeated.
        #[arg(long, required = true)]
        host: Vec<String>,
        /// Validity in days.
        #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
        days: u32,
    },
    /// Creates the certificate of an operator or a program: `NAME.pem` and `NAME.key`.
    CreateClient {
        #[command(flatten)]
        directory: Directory,
        /// The `cluster_id` of the configuration files.
        #[arg(long)]
        cluster_id: Uuid,
        /// What the certificate permits at the admin listener.
        #[arg(long, value_enum)]
        role: Role,
        /// Name of the person or program. It appears in the audit log.
        #[arg(long, value_parser = parse_name)]
        name: String,
        /// Validity in days.
        #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
        days: u32,
    },
}

#[derive(Debug, clap::Args)]
pub struct Directory {
    /// Directory of the certificate authority and of all certificates.
    #[arg(long, default_value = "certs", value_name = "DIR")]
    dir: PathBuf,
    /// Replace existing certificates. The authority is never replaced.
    #[arg(long)]
    renew: bool,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
pub enum Role {
    /// All requests.
    Operator,
    /// Only requests that change nothing, for example for Prometheus.
    Reader,
}

impl Role {
    fn name(self) -> &'static str {
        match self {
            Self::Operator => server::OPERATOR,
            Self::Reader => server::READER,
        }
    }
}

fn parse_name(text: &str) -> Result<String, String> {
    let permitted = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let is_valid = (1..=40).contains(&text.len()) && text.chars().all(permitted);
    let is_reserved = text == "ca" || text.starts_with("node-");
    if is_valid && !is_reserved {
        Ok(text.to_owned())
    } else {
        Err("a name has 1 to 40 letters, digits and hyphens, and is not `ca` or `node-...`".to_owned())
    }
}

pub fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::CreateCluster {
            directory,
            config,
            days,
        } => cluster::create(&directory, &config, days)?,
        Args::CreateCa { directory, days } => directory.create_authority(days)?,
        Args::CreateNode {
            directory,
            cluster_id,
            node,
            host,
            days,
        } => {
            let names = with_hosts(node_name(cluster_id.as_u128(), node), host)?;
            let stem = format!("node-{node}");
            directory.issue(&stem, names, days, Usage::ClientAndServer)?;
        }
        Args::CreateFront {
            directory,
            cluster_id,
            name,
            host,
            days,
        } => {
            let names = with_hosts(role_name(cluster_id.as_u128(), front::ROLE), host)?;
            directory.issue(&name, names, days, Usage::ClientAndServer)?;
        }
        Args::CreateClient {
            directory,
            cluster_id,
            role,
            name,
            days,
        } => {
            let names = vec![role_name(cluster_id.as_u128(), role.name())];
            directory.issue(&name, names, days, Usage::Client)?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// The names in the certificate of a node that operators reach at `hosts`.
fn with_hosts(name: String, hosts: Vec<String>) -> Result<Vec<String>, CliError> {
    for host in &hosts {
        if host.parse::<IpAddr>().is_err() && host.contains([':', '/', ' ']) {
            return Err(CliError::Invalid(format!(
                "--host {host}: expected an IP address or host name, without port and scheme"
            )));
        }
    }
    Ok(std::iter::once(name).chain(hosts).collect())
}

impl Directory {
    fn create_authority(&self, days: u32) -> Result<(), CliError> {
        let issued = issue::issue_authority(validity(&self.dir, days)?).map_err(failed)?;
        self.write(AUTHORITY, &issued)
    }

    /// Issues a certificate and writes it to `STEM.pem` and `STEM.key`.
    fn issue(&self, stem: &str, names: Vec<String>, days: u32, usage: Usage) -> Result<(), CliError> {
        let key = self.dir.join("ca.key");
        let pem = std::fs::read_to_string(&key).map_err(|source| CliError::File {
            path: key.clone(),
            source,
        })?;
        let validity = validity(&self.dir, days)?;
        let issued = issue::issue(&pem, stem, names, validity, usage).map_err(failed)?;
        self.write(stem, &issued)
    }

    /// Writes both files, or none if one of them exists and may not be replaced.
    fn write(&self, stem: &str, issued: &Issued) -> Result<(), CliError> {
        durable_file::create_dirs(&self.dir, 0o777).map_err(|source| CliError::File {
            path: self.dir.clone(),
            source,
        })?;
        let cert = self.dir.join(format!("{stem}.pem"));
        let key = self.dir.join(format!("{stem}.key"));
        for path in [&cert, &key] {
            if path.exists() && (stem == AUTHORITY || !self.renew) {
                let remedy = if stem == AUTHORITY {
                    "Create a new authority with another --dir"
                } else {
                    "Add --renew to replace it"
                };
                let text = format!("{} exists and is not replaced. {remedy}", path.display());
                return Err(CliError::Invalid(text));
            }
        }
        for (path, text, mode) in [(&key, &issued.key, PRIVATE), (&cert, &issued.cert, PUBLIC)] {
            let written = durable_file::replace_from(path, text.as_bytes(), mode);
            written.map_err(|source| CliError::File {
                path: path.clone(),
                source,
            })?;
        }
        crate::print_line(&format!("{} and {}", cert.display(), key.display()));
        Ok(())
    }
}

fn validity(dir: &Path, days: u32) -> Result<Validity, CliError> {
    let platform = Platform::os(dir).map_err(|source| CliError::File {
        path: dir.to_owned(),
        source,
    })?;
    Ok(Validity::from_now(platform.clock.now_ms(), days))
}

fn failed(error: rcgen::Error) -> CliError {
    CliError::Failed(format!("cannot create the certificate: {error}"))
}
