//! The options with which an operator authenticates to nodes.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use base::identity::key::ApiKey;
use ops::admin_client::Identity;
use raft_node::platform::tls::{Tls, TlsFiles};
use rustls::ClientConfig;

use super::CliError;

#[derive(Clone, Debug, Default, clap::Args)]
#[command(next_help_heading = "Authentication")]
pub struct Args {
    /// The cluster's certificate authority (PEM). Required, with --tls-cert and --tls-key, if the nodes have
    /// `[tls]`.
    #[arg(long, global = true, value_name = "FILE", env = "USHER_TLS_CA")]
    tls_ca: Option<PathBuf>,
    /// Your client certificate (PEM), from `usher cert create-client`.
    #[arg(long, global = true, value_name = "FILE", env = "USHER_TLS_CERT")]
    tls_cert: Option<PathBuf>,
    /// The private key of your client certificate (PEM).
    #[arg(long, global = true, value_name = "FILE", env = "USHER_TLS_KEY")]
    tls_key: Option<PathBuf>,
    /// A file with an API key from `usher key create`. The audit log names the key, and its role limits what
    /// you can do. Without `[tls]`, only root and the node's user need none.
    #[arg(long, global = true, value_name = "FILE", env = "USHER_API_KEY_FILE")]
    api_key_file: Option<PathBuf>,
}

/// Reads and checks the certificate and the API key, and uses them for all calls of this process. Without a
/// certificate, nodes are called over plain HTTP. Without either, a command can still choose its own identity.
pub fn set(args: &Args) -> Result<(), CliError> {
    let tls = tls(args)?;
    let api_key = args.api_key_file.as_deref().map(read_api_key).transpose()?;
    if tls.is_some() || api_key.is_some() {
        Identity { tls, api_key }.set();
    }
    Ok(())
}

fn tls(args: &Args) -> Result<Option<Arc<ClientConfig>>, CliError> {
    let files = match (&args.tls_ca, &args.tls_cert, &args.tls_key) {
        (None, None, None) => return Ok(None),
        (Some(ca), Some(cert), Some(key)) => TlsFiles {
            ca: ca.clone(),
            cert: cert.clone(),
            key: key.clone(),
        },
        _ => {
            return Err(CliError::Invalid(
                "--tls-ca, --tls-cert and --tls-key can only be used together".to_owned(),
            ));
        }
    };
    let tls = Tls::load_client(files, &["http/1.1"]);
    let tls = tls.map_err(|error| CliError::Invalid(error.to_string()))?;
    Ok(Some(tls.client()))
}

fn read_api_key(path: &Path) -> Result<String, CliError> {
    let text = std::fs::read_to_string(path).map_err(|source| CliError::File {
        path: path.into(),
        source,
    })?;
    let key = text.lines().next().unwrap_or_default().trim();
    match ApiKey::parse(key) {
        Some(_) => Ok(key.to_owned()),
        None => Err(CliError::Invalid(format!(
            "{}: the first line is not an API key",
            path.display()
        ))),
    }
}
