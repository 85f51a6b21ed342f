//! The cluster's own certificates in `tls/`, and `operator.env`, with which the operators' commands find them.
//!
//! Certificates that the operator manages are left alone: those of another directory, and those whose `ca.key` was
//! taken away.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::path::Path;
use std::time::Duration;

use raft_node::node_id;
use raft_node::platform::Platform;
use raft_node::platform::tls::{Expiry, Tls, TlsFiles, node_name, role_name};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use server::config::Config;

use super::directory::{ShopDir, read_if_present, resolve};
use super::settings::reachable;
use crate::CliError;
use crate::cert::AUTHORITY_DAYS;
use crate::cert::issue::{self, Issued, Usage, Validity};

const DAYS: u32 = 365;
/// Earlier than the alert about an expiring certificate.
const RENEW_BEFORE_S: u64 = 60 * 86_400;
const CHECK_INTERVAL: Duration = Duration::from_secs(3_600);

/// Creates what is missing, expires soon, or belongs to another cluster id.
pub fn ensure(dir: &ShopDir, config: &Config) -> Result<(), CliError> {
    let operator = TlsFiles {
        ca: dir.tls().join("ca.pem"),
        cert: dir.tls().join("operator.pem"),
        key: dir.tls().join("operator.key"),
    };
    let is_own = |ca: &Path| resolve(ca).ok() == resolve(&operator.ca).ok();
    let Some(node) = config.tls.as_ref().filter(|tls| is_own(&tls.ca)) else {
        return Ok(());
    };
    // That of a copied or moved directory names the former one.
    let variables = read_if_present(&dir.operator_env())?.unwrap_or_default();
    if !variables.contains(&format!("={}", shell_word(&operator.ca))) {
        let text = operator_env(dir, &operator);
        dir.write(&dir.operator_env(), text.as_bytes())?;
    }
    let Some(authority) = authority_key(dir, &operator.ca)? else {
        return Ok(());
    };
    let cluster = config.cluster_id.as_u128();
    let id = node_id::first(config.node_id);
    let node = TlsFiles {
        ca: node.ca.clone(),
        cert: node.cert.clone(),
        key: node.key.clone(),
    };
    let is_current = Tls::load(node.clone(), &node_name(cluster, id), &[]).is_ok()
        && Tls::load_client(operator.clone(), &[]).is_ok()
        && !expires_soon(&node.cert)
        && !expires_soon(&operator.cert);
    if is_current {
        return Ok(());
    }
    let renew = |files: &TlsFiles, owner: &str, names, usage| {
        let issued = issue::issue(&authority, owner, names, validity(DAYS), usage);
        write(dir, &files.cert, &files.key, &issued.map_err(failed)?)
    };
    let role = vec![role_name(cluster, server::OPERATOR)];
    renew(&operator, server::OPERATOR, role, Usage::Client)?;
    // The last one, because only its name is checked above.
    let names = [node_name(cluster, id)].into_iter().chain(hosts(config));
    let owner = format!("node-{id}");
    renew(&node, &owner, names.collect(), Usage::ClientAndServer)
}

/// The running node reloads changed files.
pub async fn keep_renewing(dir: &ShopDir, config: &Config) -> Infallible {
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        if let Err(error) = ensure(dir, config) {
            tracing::warn!(%error, "cannot renew the cluster's certificates");
        }
    }
}

/// Creates or renews the authority if necessary. `None` if its key is kept elsewhere.
fn authority_key(dir: &ShopDir, cert: &Path) -> Result<Option<String>, CliError> {
    let key_file = cert.with_extension("key");
    let issued = match read_if_present(&key_file)? {
        key if cert.exists() && (key.is_none() || !expires_soon(cert)) => return Ok(key),
        Some(key) => issue::renew_authority(&key, validity(AUTHORITY_DAYS)),
        None => issue::issue_authority(validity(AUTHORITY_DAYS)),
    };
    let issued = issued.map_err(failed)?;
    write(dir, cert, &key_file, &issued)?;
    Ok(Some(issued.key))
}

/// Whether the file has no certificate that stays valid for long enough.
fn expires_soon(path: &Path) -> bool {
    let renew_at_s = Platform::os_clock().now_ms() / 1_000 + RENEW_BEFORE_S;
    let certificates = CertificateDer::pem_file_iter(path).into_iter().flatten();
    let mut ends = certificates.filter_map(|it| Expiry::of(path, &it.ok()?));
    !ends.any(|end| end.at_s > renew_at_s)
}

/// The names and addresses at which operators reach the node.
fn hosts(config: &Config) -> BTreeSet<String> {
    let local = ["localhost", "127.0.0.1", "::1"].map(str::to_owned);
    let named = config.admin_host_names();
    let named = named.map(|host| host.trim_matches(['[', ']']).to_owned());
    let listener = reachable(config.admin).ip().to_string();
    local.into_iter().chain(named).chain([listener]).collect()
}

fn operator_env(dir: &ShopDir, operator: &TlsFiles) -> String {
    let variables = [
        ("USHER_CONFIG", &dir.settings()),
        ("USHER_TLS_CA", &operator.ca),
        ("USHER_TLS_CERT", &operator.cert),
        ("USHER_TLS_KEY", &operator.key),
    ];
    let lines = variables.map(|(name, path)| format!("export {name}={}\n", shell_word(path)));
    format!(
        "# For the operators' commands. Read it in a shell, then try `usher cluster status`.\n{}",
        lines.concat()
    )
}

/// The path as one word of a shell command.
pub fn shell_word(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "/._-".contains(letter);
    if text.chars().all(is_plain) {
        text
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

fn write(dir: &ShopDir, cert: &Path, key: &Path, issued: &Issued) -> Result<(), CliError> {
    dir.write(key, issued.key.as_bytes())?;
    dir.write(cert, issued.cert.as_bytes())
}

fn validity(days: u32) -> Validity {
    Validity::from_now(Platform::os_clock().now_ms(), days)
}

fn failed(error: rcgen::Error) -> CliError {
    CliError::Failed(format!("cannot create the certificates in tls/: {error}"))
}
