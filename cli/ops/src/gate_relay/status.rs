//! State of the relay as its operator sees it.

use std::fmt;

/// Result of the latest exchange with the shop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Connection {
    Connecting,
    Online,
    Offline,
    /// With the shop's reason, such as a revoked key.
    Refused(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// Name and start of the event.
    pub event: String,
    pub connection: Connection,
    /// Scans on disk that the shop has not confirmed.
    pub undelivered: usize,
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} | shop: ", self.event)?;
        match &self.connection {
            Connection::Connecting => write!(f, "connecting"),
            Connection::Online => write!(f, "connected"),
            Connection::Offline => write!(f, "offline"),
            Connection::Refused(why) => write!(f, "refused ({why})"),
        }?;
        write!(f, " | undelivered scans: {}", self.undelivered)
    }
}
