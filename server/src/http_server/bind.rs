//! Binding of a listener's address, with errors that name the remedy.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};

use tokio::net::TcpListener;

/// An address on which the process cannot listen.
#[derive(Debug, thiserror::Error)]
#[error("cannot listen on {addr}: {source}{}", remedy(.addr, .source))]
pub struct ListenError {
    pub addr: SocketAddr,
    pub source: io::Error,
}

fn remedy(addr: &SocketAddr, error: &io::Error) -> String {
    let port = addr.port();
    match error.kind() {
        ErrorKind::AddrInUse => format!(
            ". Another program uses port {port}, and `ss -ltnp 'sport = :{port}'` names it. Stop that program, or choose \
             another address"
        ),
        ErrorKind::PermissionDenied if port < 1_024 => {
            ". Ports below 1024 need the capability CAP_NET_BIND_SERVICE. Grant it with AmbientCapabilities in the systemd \
             unit, or with `setcap cap_net_bind_service=+ep` on the program"
                .to_owned()
        }
        ErrorKind::AddrNotAvailable => ". This machine does not have that address".to_owned(),
        _ => String::new(),
    }
}

/// `[::]` stands for all addresses. Linux serves IPv4 on it too, and a machine without IPv6 listens on `0.0.0.0`
/// instead.
pub(crate) async fn bind(addr: SocketAddr) -> Result<TcpListener, ListenError> {
    let is_refused = |kind| matches!(kind, ErrorKind::AddrInUse | ErrorKind::PermissionDenied);
    let bound = match listen(addr).await {
        Err(error) if addr.ip() == Ipv6Addr::UNSPECIFIED && !is_refused(error.kind()) => {
            tracing::info!(%addr, %error, "IPv6 is not available; listening on IPv4 only");
            listen((Ipv4Addr::UNSPECIFIED, addr.port()).into()).await
        }
        bound => bound,
    };
    bound.map_err(|source| ListenError { addr, source })
}

/// `TcpListener::bind` queues 128 connections, and the kernel drops the others of a burst.
#[cfg(not(madsim))]
#[expect(clippy::unused_async, reason = "the simulator's version waits")]
async fn listen(addr: SocketAddr) -> io::Result<TcpListener> {
    use tokio::net::TcpSocket;

    /// The kernel lowers it to `net.core.somaxconn`.
    const BACKLOG: u32 = 65_535;

    let socket = if addr.is_ipv4() {
        TcpSocket::new_v4()
    } else {
        TcpSocket::new_v6()
    }?;
    socket.set_reuseaddr(true)?;
    socket.bind(addr)?;
    socket.listen(BACKLOG)
}

#[cfg(madsim)]
async fn listen(addr: SocketAddr) -> io::Result<TcpListener> {
    TcpListener::bind(addr).await
}
