//! Notifications for the service manager.

use std::os::unix::ffi::OsStrExt;
use std::os::unix::net::UnixDatagram;
use std::time::Duration;

use cli::parts::ServiceManager;
use server::ServerState;

fn receive(socket: &UnixDatagram) -> String {
    let mut bytes = [0; 256];
    let length = socket.recv(&mut bytes).expect("a notification");
    String::from_utf8_lossy(&bytes[..length]).into_owned()
}

#[tokio::test]
async fn the_service_manager_is_notified_when_the_node_is_ready_alive_and_stopping() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("notify");
    let socket = UnixDatagram::bind(&path).expect("a socket");
    let mut manager = ServiceManager::connect(path.as_os_str().as_bytes()).expect("connected");
    assert!(manager.start_watchdog().is_none(), "no watchdog is set");
    manager.notify(ServerState::Serving);
    assert!(receive(&socket).starts_with("READY=1\n"));
    manager.watchdog_timeout = Some(Duration::from_millis(3));
    let watchdog = manager.start_watchdog().expect("a watchdog is set");
    let receiving = tokio::task::spawn_blocking(move || {
        assert_eq!(receive(&socket), "WATCHDOG=1");
        assert_eq!(receive(&socket), "WATCHDOG=1");
        socket
    });
    let socket = receiving.await.expect("two notifications");
    drop(watchdog);
    tokio::task::yield_now().await;
    socket.set_nonblocking(true).expect("a socket");
    while socket.recv(&mut [0; 256]).is_ok() {}
    manager.notify(ServerState::Stopping);
    assert!(receive(&socket).starts_with("STOPPING=1\n"));
    assert!(ServiceManager::connect(b"/does/not/exist").is_err());
}
