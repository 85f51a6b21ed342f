//! Goal: a command that pauses between two reads, as a backup does, survives that the node has closed the idle
//! connection, and a failed call names its reason. Method: servers that close each connection after one answer, without
//! announcing it.

use ops::admin_client::{AdminClient, AdminError};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;

use crate::support::read_head;

#[tokio::test]
async fn a_read_on_a_closed_connection_is_repeated() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let admin = AdminClient::new(&listener.local_addr().unwrap().to_string()).unwrap();
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            read_head(&mut client).await.unwrap();
            let answer = b"HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n7";
            client.write_all(answer).await.unwrap();
        }
    });
    for _ in 0..2 {
        assert_eq!(admin.get_json::<u8>("/admin/status").await.unwrap(), 7);
    }
}

#[tokio::test]
async fn a_failed_call_names_the_node_and_the_reason() {
    const TLS_ALERT: &[u8] = b"\x15\x03\x03\x00\x02\x02\x32";
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let node = listener.local_addr().unwrap().to_string();
    let admin = AdminClient::new(&node).unwrap();
    let server = tokio::spawn(async move {
        let (mut client, _) = listener.accept().await.unwrap();
        read_head(&mut client).await.unwrap();
        client.write_all(TLS_ALERT).await.unwrap();
    });
    let failure = async |path: &str| admin.get_bytes(path).await.unwrap_err();
    assert!(matches!(failure("/admin/keys/a b").await, AdminError::Path(_)));
    let text = failure("/admin/status").await.to_string();
    assert!(text.contains("If the node has [tls], set USHER_TLS_CA"), "{text}");
    server.await.unwrap();
    let text = failure("/admin/status").await.to_string();
    let refused = format!("{node}: cannot connect to {node}: Connection refused");
    assert!(text.starts_with(&refused), "{text}");
}
