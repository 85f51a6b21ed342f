//! The user of the process at the other end of a loopback connection, from Linux's table of TCP sockets.

use std::fmt::Write as _;
use std::fs::File;
use std::io::{self, BufRead, BufReader};
use std::net::{IpAddr, SocketAddr};

const ROOT: u32 = 0;
/// The owner of a socket that was closed is reported as root, so no other state counts.
const ESTABLISHED: &str = "01";

/// Whether root or this process's user has connected from `client` to `listener`. Always true on a system without the
/// table. Blocks its thread.
pub(crate) fn is_own_user(client: SocketAddr, listener: SocketAddr) -> io::Result<bool> {
    let path = match listener {
        SocketAddr::V4(_) => "/proc/self/net/tcp",
        SocketAddr::V6(_) => "/proc/self/net/tcp6",
    };
    let table = match File::open(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(true),
        table => BufReader::new(table?),
    };
    let own = rustix::process::geteuid().as_raw();
    Ok(owner(table, client, listener)?.is_some_and(|user| user == own || user == ROOT))
}

fn owner(table: impl BufRead, client: SocketAddr, listener: SocketAddr) -> io::Result<Option<u32>> {
    let (client, listener) = (column(client), column(listener));
    for line in table.lines() {
        let line = line?;
        let columns: Vec<_> = line.split_whitespace().collect();
        if let [_, local, remote, ESTABLISHED, _, _, _, user, ..] = columns[..]
            && local == client
            && remote == listener
        {
            return Ok(user.parse().ok());
        }
    }
    Ok(None)
}

/// An address as the table has it: words of four bytes in the machine's byte order, and the port.
fn column(address: SocketAddr) -> String {
    let bytes = match address.ip() {
        IpAddr::V4(ip) => ip.octets().to_vec(),
        IpAddr::V6(ip) => ip.octets().to_vec(),
    };
    let mut text = String::new();
    for word in bytes.as_chunks::<4>().0 {
        write!(text, "{:08X}", u32::from_ne_bytes(*word)).expect("a string accepts all text");
    }
    format!("{text}:{:04X}", address.port())
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn only_an_open_connection_has_an_owner() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let to = listener.local_addr().unwrap();
        let connection = TcpStream::connect(to).unwrap();
        let from = connection.local_addr().unwrap();
        // The kernel can skip a line while other tests change the table.
        assert!((0..5).any(|_| is_own_user(from, to).unwrap()));
        drop(connection);
        assert!((0..5).any(|_| !is_own_user(from, to).unwrap()));

        let (client, listener) = (column(from), column(to));
        let table =
            format!("0: {listener} {client} 01 0:0 0:0 0 1000 0 7\n1: {client} {listener} 01 0:0 0:0 0 33 0 8\n");
        assert_eq!(owner(table.as_bytes(), from, to).unwrap(), Some(33));
    }
}
