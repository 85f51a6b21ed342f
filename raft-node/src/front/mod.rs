//! The protocol for front nodes, which have no id, no disk and no vote (ADR 0100).
//!
//! A front can do three things at a node's listener for peers: propose the commands that the application allows, ask
//! the application a query, and open a stream to it. Its frames have the sender [`FRONT`], and with TLS its certificate
//! has the role [`ROLE`]. Such a certificate is accepted for nothing else.

mod client;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::BoxStream;

pub use self::client::{FrontClient, FrontError};
pub(crate) use self::client::{pack, unpack};

/// The sender in the frames of a front. No node has this id.
pub const FRONT: u64 = 0;
/// The role in the certificate of a front: see [`crate::platform::tls::role_name`].
pub const ROLE: &str = "front";
/// Metadata of a status with which a node refuses a stream that it has done nothing for.
pub(crate) const REFUSED: &str = "usher-refused";

/// One direction of a stream. An error aborts it; the receiver can tell that from its end.
pub type Pieces = BoxStream<'static, Result<Bytes, String>>;

/// What a node does for fronts. Errors are texts for the front's log.
pub trait FrontService: Send + Sync {
    /// Whether a front may propose this command.
    fn allows(&self, group: u32, command: &[u8]) -> bool;

    /// May wait for a change, but not for longer than the front does.
    fn query(&self, query: Bytes) -> BoxFuture<'static, Result<Bytes, String>>;

    /// Takes the pieces that the front sends, and returns those for the front.
    ///
    /// # Errors
    /// Nothing was done, so the front can ask another node.
    fn open_stream(&self, inbound: Pieces) -> Result<Pieces, String>;
}
