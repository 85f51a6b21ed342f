//! The simulator's network, which has no TLS.

use tonic::Request;
use tonic::transport::{Channel, Endpoint, Server};

use super::NotConnected;
use crate::config::NodeConfig;
use crate::platform::tls::ClientCertificate;
use crate::transport::peer::peer_server::Peer;

pub(crate) async fn connect(endpoint: Endpoint, _: &NodeConfig, _: u64) -> Result<Channel, NotConnected> {
    let connected = endpoint.connect().await;
    connected.map_err(|error| NotConnected::because(&error))
}

/// The simulator has no certificates.
pub(crate) fn caller<T>(_: &Request<T>) -> Option<ClientCertificate> {
    None
}

/// Serves peers until `stop` completes, and then until their links are closed.
pub(crate) async fn serve(
    service: impl Peer,
    config: &NodeConfig,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), String> {
    Server::builder()
        .add_service(with_message_limit!(service))
        .serve_with_shutdown(config.listen, stop)
        .await
        .map_err(|error| error.to_string())
}
