//! Connections of commands to a node on the same machine.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

use ops::admin_client::{AdminClient, Identity};
use raft_node::platform::tls::{Tls, TlsFiles};
use serde::de::DeserializeOwned;
use server::config::Config;
use tokio::net::TcpStream;

use super::directory::ShopDir;

/// A listener on this machine answers much faster.
const CONNECT_TIME_MAX: Duration = Duration::from_secs(2);

/// Reads from the operators' API of the shop in `dir`.
///
/// # Errors
/// Why there is no answer.
pub async fn ask_shop<T: DeserializeOwned>(dir: &ShopDir, path: &str) -> Result<T, String> {
    let config = dir.load_settings().map_err(|it| it.to_string())?;
    // The admin listener would log a connection without a handshake.
    if !accepts_connections(config.http).await {
        return Err("the shop is not running".to_owned());
    }
    use_operator_certificate(dir, &config)?;
    let client = AdminClient::new(&admin_address(&config)).map_err(|it| it.to_string())?;
    client.get_json(path).await.map_err(|it| it.to_string())
}

/// Makes calls to the node use the shop's own operator certificate, unless the command line has named an identity.
pub fn use_operator_certificate(dir: &ShopDir, config: &Config) -> Result<(), String> {
    if config.tls.is_none() {
        return Ok(());
    }
    let files = TlsFiles {
        ca: dir.tls().join("ca.pem"),
        cert: dir.tls().join("operator.pem"),
        key: dir.tls().join("operator.key"),
    };
    let tls = Tls::load_client(files, &["http/1.1"]).map_err(|error| error.to_string())?;
    let identity = Identity {
        tls: Some(tls.client()),
        api_key: None,
    };
    identity.set();
    Ok(())
}

pub async fn accepts_connections(listener: SocketAddr) -> bool {
    let connected = tokio::time::timeout(CONNECT_TIME_MAX, TcpStream::connect(local(listener)));
    matches!(connected.await, Ok(Ok(_)))
}

/// The address at which this machine reaches one of its own listeners.
fn local(listener: SocketAddr) -> SocketAddr {
    if listener.ip().is_unspecified() {
        SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), listener.port())
    } else {
        listener
    }
}

/// A certificate of a cluster on several machines names the host of the node's peer address.
pub fn admin_address(config: &Config) -> String {
    let is_named = config.tls.is_some() && !config.admin.ip().is_loopback();
    match config.admin_host_names().last().filter(|_| is_named) {
        Some(host) => format!("{host}:{}", config.admin.port()),
        None => local(config.admin).to_string(),
    }
}
