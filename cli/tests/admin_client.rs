//! Goal: a command that pauses between two reads, as a backup does, survives that the node has closed the idle connection.
//! Method: a server that closes each connection after one answer, without announcing it.

use ops::admin_client::AdminClient;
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
