//! Goal: `usher doctor` asks each address of the shop's domain, because browsers and Let's Encrypt may use any of them.

use std::net::IpAddr;

use cli::parts::ExpectedShop;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;

async fn answer_all(listener: TcpListener, answer: &'static str) {
    while let Ok((stream, _)) = listener.accept().await {
        let mut stream = BufReader::new(stream);
        let mut line = String::new();
        while stream.read_line(&mut line).await.expect("a request") > 2 {
            line.clear();
        }
        stream.write_all(answer.as_bytes()).await.expect("it is sent");
    }
}

// Other systems have only one loopback address of IPv4.
#[cfg_attr(not(target_os = "linux"), ignore = "needs 127.0.0.2")]
#[tokio::test]
async fn an_address_that_leads_elsewhere_fails_beside_the_right_one() {
    let shop = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = shop.local_addr().expect("an address").port();
    let parked = TcpListener::bind(("127.0.0.2", port)).await.expect("a port");
    tokio::spawn(answer_all(shop, "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nkeys"));
    tokio::spawn(answer_all(
        parked,
        "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n",
    ));

    let expected = ExpectedShop {
        keys: b"keys".to_vec(),
        is_running: true,
        is_set_up: true,
    };
    let url = format!("http://tickets.example:{port}");
    let addresses = [1, 2].map(|last| IpAddr::from([127, 0, 0, last]));
    let found = expected.check_addresses(&url, &addresses).await;
    let lines: Vec<String> = found.iter().map(ToString::to_string).collect();
    let [own, stray] = lines.as_slice() else {
        panic!("{lines:?}");
    };
    assert!(
        own.starts_with("ok") && own.contains("(127.0.0.1) leads to this shop"),
        "{own}"
    );
    assert!(
        stray.starts_with("FAILED") && stray.contains("(127.0.0.2) leads to another site"),
        "{stray}"
    );
}
