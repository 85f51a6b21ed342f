//! Notifications for the service manager (systemd's `Type=notify` and `WatchdogSec=`): the node is ready, is
//! stopping, and, at regular intervals, is alive. Without a service manager nothing is sent.
//!
//! The protocol is text lines in a datagram (sd_notify(3)), so no library is needed.

use std::os::linux::net::SocketAddrExt;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::sync::Arc;
use std::time::Duration;

use tokio::task::JoinHandle;

use server::ServerState;

#[derive(Clone)]
pub struct ServiceManager {
    socket: Arc<UnixDatagram>,
    /// After this time without a notification the service manager restarts the node. `None`: it has no
    /// watchdog.
    pub watchdog_timeout: Option<Duration>,
}

impl ServiceManager {
    /// The service manager that started this process, if it expects notifications.
    pub fn from_env() -> Option<Self> {
        let name = std::env::var_os("NOTIFY_SOCKET")?;
        let manager = Self::connect(name.as_bytes());
        let mut manager = manager
            .map_err(|error| tracing::warn!(%error, "cannot connect to the service manager"))
            .ok()?;
        let timeout_us = std::env::var("WATCHDOG_USEC").ok();
        let timeout_us = timeout_us.and_then(|text| text.parse().ok());
        let pid = std::env::var("WATCHDOG_PID").ok();
        let is_for_this_process = pid.is_none_or(|pid| pid == std::process::id().to_string());
        manager.watchdog_timeout = timeout_us.filter(|_| is_for_this_process).map(Duration::from_micros);
        Some(manager)
    }

    /// `name` is the value of `NOTIFY_SOCKET`: a path, or `@` and an abstract name.
    pub fn connect(name: &[u8]) -> std::io::Result<Self> {
        let address = match name.strip_prefix(b"@") {
            Some(name) => SocketAddr::from_abstract_name(name)?,
            None => SocketAddr::from_pathname(std::ffi::OsStr::from_bytes(name))?,
        };
        let socket = UnixDatagram::unbound()?;
        socket.set_nonblocking(true)?;
        socket.connect_addr(&address)?;
        Ok(Self {
            socket: Arc::new(socket),
            watchdog_timeout: None,
        })
    }

    pub fn notify(&self, state: ServerState) {
        self.send(match state {
            ServerState::Serving => "READY=1\nSTATUS=serving",
            ServerState::Stopping => "STOPPING=1\nSTATUS=transferring leaderships",
        });
    }

    /// Reports that the process has started, although its node does not run yet.
    pub(crate) fn notify_waiting(&self, status: &str) {
        self.send(&format!("READY=1\nSTATUS={status}"));
    }

    fn send(&self, message: &str) {
        // A lost notification is not repeated: the next one of the watchdog follows soon.
        if let Err(error) = self.socket.send(message.as_bytes()) {
            tracing::debug!(%error, "a notification to the service manager was lost");
        }
    }

    /// Sends watchdog notifications from the runtime's threads, which also serve requests: if these hang, the
    /// notifications stop. `None` if the service manager has no watchdog.
    pub fn start_watchdog(&self) -> Option<Watchdog> {
        let interval = self.watchdog_timeout? / 3;
        let manager = self.clone();
        Some(Watchdog(tokio::spawn(async move {
            loop {
                manager.send("WATCHDOG=1");
                tokio::time::sleep(interval).await;
            }
        })))
    }
}

/// The task that sends watchdog notifications. Dropping this stops it.
pub struct Watchdog(JoinHandle<()>);

impl Drop for Watchdog {
    fn drop(&mut self) {
        self.0.abort();
    }
}
