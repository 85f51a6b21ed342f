//! The sockets of the transport. In production they are TCP, with TLS where the node has certificates; the
//! simulator has its own network.

/// Limits the messages of a service to the size that links send. A macro, because the generated type has
/// other parameters in the simulator.
macro_rules! with_message_limit {
    ($service:expr) => {
        crate::transport::peer::peer_server::PeerServer::new($service)
            .max_decoding_message_size(crate::config::MESSAGE_BYTES_MAX)
            .max_encoding_message_size(crate::config::MESSAGE_BYTES_MAX)
    };
}

#[cfg(madsim)]
mod simulated;
#[cfg(not(madsim))]
mod tcp;

#[cfg(madsim)]
pub(crate) use simulated::{caller, connect, serve};
#[cfg(not(madsim))]
pub(crate) use tcp::{caller, connect, serve};

use std::error::Error;
use std::io;

/// Why a connection could not be made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NotConnected {
    pub(crate) text: String,
    /// The connection was refused: no process listens at the address.
    pub(crate) refused: bool,
}

impl NotConnected {
    /// Describes the error with all its causes; a certificate error is the innermost one.
    pub(crate) fn because(error: &(dyn Error + 'static)) -> Self {
        let (mut text, mut refused) = (error.to_string(), is_refusal(error));
        let mut cause = error.source();
        while let Some(inner) = cause {
            text = format!("{text}: {inner}");
            refused |= is_refusal(inner);
            cause = inner.source();
        }
        Self { text, refused }
    }
}

impl From<String> for NotConnected {
    fn from(text: String) -> Self {
        let refused = false;
        Self { text, refused }
    }
}

fn is_refusal(error: &(dyn Error + 'static)) -> bool {
    let error = error.downcast_ref::<io::Error>();
    error.is_some_and(|error| error.kind() == io::ErrorKind::ConnectionRefused)
}
