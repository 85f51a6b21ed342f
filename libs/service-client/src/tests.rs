//! The client against scripted servers: which failures count as not sent, that nothing is sent twice, limits and TLS.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::server::conn::http2;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo};
use rustls::ServerConfig;
use rustls::pki_types::PrivateKeyDer;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

use super::{Client, Error, FORM, Limits, Request, system_trust};

const LIMITS: Limits = Limits::with_deadline(Duration::from_secs(10));
const OK: &str = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
/// Instead of an answer: the server closes the connection.
const CLOSE: &str = "";

/// The heads of the requests that a server has received, each with the number of its connection.
type Received = Arc<Mutex<Vec<(usize, String)>>>;

/// Answers each request with the next of `answers`. It closes the connection after [`CLOSE`] and after an answer in
/// HTTP/1.0.
async fn serve(answers: &'static [&'static str], limits: Limits) -> (Client, Received) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let received = Received::default();
    let log = received.clone();
    tokio::spawn(async move {
        for connection in 0..=usize::MAX {
            let (mut stream, _) = listener.accept().await.unwrap();
            let log = log.clone();
            tokio::spawn(async move {
                let mut head = String::new();
                while let Ok(byte) = stream.read_u8().await {
                    head.push(byte.into());
                    if !head.ends_with("\r\n\r\n") {
                        continue;
                    }
                    let answer = {
                        let mut log = log.lock().unwrap();
                        log.push((connection, std::mem::take(&mut head)));
                        answers[log.len() - 1]
                    };
                    stream.write_all(answer.as_bytes()).await.unwrap();
                    if answer == CLOSE || answer.starts_with("HTTP/1.0") {
                        return;
                    }
                }
            });
        }
    });
    (Client::without_tls(&url, limits).unwrap(), received)
}

fn connections(received: &Received) -> Vec<usize> {
    let received = received.lock().unwrap();
    received.iter().map(|(connection, _)| *connection).collect()
}

/// A reused connection that closes without an answer is the case in which other clients repeat a request.
#[tokio::test]
async fn a_request_that_may_have_arrived_is_not_repeated_and_its_outcome_is_unknown() {
    for request in [Request::get("/"), Request::post("/", b"")] {
        let (client, received) = serve(&[OK, CLOSE, OK], LIMITS).await;
        assert_eq!(client.call(&request).await.unwrap().body, b"ok");
        let error = client.call(&request).await.unwrap_err();
        assert!(matches!(error, Error::Broken { .. }), "{error}");
        assert!(!error.is_unsent());
        assert_eq!(connections(&received), [0, 0]);
        assert_eq!(client.call(&request).await.unwrap().status, 200);
    }
}

#[tokio::test]
async fn a_repeatable_request_is_repeated_once_on_a_new_connection() {
    let (client, received) = serve(&[OK, CLOSE, OK, CLOSE, CLOSE], LIMITS).await;
    let request = Request::get("/");
    for _ in 0..2 {
        assert_eq!(client.call_repeatable(&request).await.unwrap().body, b"ok");
    }
    let error = client.call_repeatable(&request).await.unwrap_err();
    assert!(matches!(error, Error::Broken { .. }), "{error}");
    assert_eq!(connections(&received), [0, 0, 1, 1, 2]);
}

#[tokio::test]
async fn incomplete_and_invalid_answers_leave_the_outcome_unknown() {
    const STALLED: &str = "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\nshort";
    const CUT_OFF: &str = "HTTP/1.0 200 OK\r\nContent-Length: 50\r\n\r\nshort";
    let request = Request::get("/");
    let (client, _) = serve(&[CUT_OFF, "SMTP ready\r\n\r\n"], LIMITS).await;
    let cut_off = client.call(&request).await.unwrap_err();
    assert!(matches!(cut_off, Error::Broken { .. }), "{cut_off}");
    let foreign = client.call(&request).await.unwrap_err();
    assert!(matches!(foreign, Error::Malformed { .. }), "{foreign}");
    let (client, _) = serve(&[STALLED], Limits::with_deadline(Duration::from_secs(1))).await;
    let stalled = client.call(&request).await.unwrap_err();
    assert!(matches!(stalled, Error::Deadline), "{stalled}");
    assert!(![cut_off, foreign, stalled].iter().any(Error::is_unsent));
}

#[tokio::test]
async fn a_refused_connection_and_an_invalid_request_are_not_sent() {
    // The socket keeps the port, and does not listen.
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let address = socket.local_addr().unwrap();
    let client = Client::without_tls(&format!("http://{address}"), LIMITS).unwrap();
    let error = client.call(&Request::get("/")).await.unwrap_err();
    assert!(error.is_unsent(), "{error}");
    let expected = format!("cannot connect to {address}: Connection refused");
    assert!(error.to_string().starts_with(&expected), "{error}");

    let (client, received) = serve(&[], LIMITS).await;
    let two_lines = Request::get("/").with_headers(&[("Authorization", "a\r\nb")]);
    for request in [two_lines, Request::get("/a b")] {
        let error = client.call(&request).await.unwrap_err();
        assert!(matches!(error, Error::InvalidRequest(_)), "{error}");
        assert!(error.is_unsent());
    }
    assert!(connections(&received).is_empty());
}

#[tokio::test]
async fn a_failure_closes_the_idle_connections() {
    let limits = Limits { calls_max: 2, ..LIMITS };
    let (client, received) = serve(&[OK, OK, CLOSE, OK], limits).await;
    let request = Request::get("/");
    let both = futures::future::try_join(client.call(&request), client.call(&request));
    both.await.unwrap();
    client.call(&request).await.unwrap_err();
    client.call(&request).await.unwrap();
    assert_eq!(connections(&received)[3], 2);
}

#[tokio::test]
async fn callers_above_the_limit_wait_and_reuse_the_connection() {
    let (client, received) = serve(&[OK; 20], LIMITS).await;
    let request = Request::get("/");
    let calls = (0..20).map(|_| client.call(&request));
    futures::future::try_join_all(calls).await.unwrap();
    assert_eq!(connections(&received), [0; 20]);
}

#[tokio::test]
async fn an_answer_above_the_limit_is_refused_in_every_framing() {
    const FRAMINGS: [&str; 3] = [
        "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nhel\r\n2\r\nlo\r\n0\r\n\r\n",
        "HTTP/1.0 200 OK\r\n\r\nhello",
    ];
    let limits = |answer_bytes_max| Limits {
        answer_bytes_max,
        ..LIMITS
    };
    let (fitting, _) = serve(&FRAMINGS, limits(5)).await;
    let (smaller, _) = serve(&FRAMINGS, limits(4)).await;
    let request = Request::get("/");
    for framing in FRAMINGS {
        assert_eq!(fitting.call(&request).await.unwrap().body, b"hello");
        let error = smaller.call(&request).await.unwrap_err();
        assert!(matches!(error, Error::TooLarge { max: 4 }), "{framing}");
        assert!(!error.is_unsent());
    }
}

#[tokio::test]
async fn a_request_names_its_program_its_content_type_and_its_length() {
    const MOVED: &str = "HTTP/1.1 302 Found\r\nLocation: /b\r\nContent-Length: 0\r\n\r\n";
    let (client, received) = serve(&[MOVED; 3], LIMITS).await;
    let post = Request::post("/", b"");
    for request in [Request::get("/a?b[]=c"), post, post.with_headers(&[FORM])] {
        assert_eq!(client.call(&request).await.unwrap().status, 302);
    }
    let received = received.lock().unwrap();
    let [(_, get), (_, json), (_, form)] = &received[..] else {
        panic!("a redirect was followed: {received:?}");
    };
    assert!(get.starts_with("GET /a?b[]=c HTTP/1.1\r\n"), "{get}");
    assert!(get.contains("\r\nUser-Agent: usher/"), "{get}");
    assert!(get.contains("\r\nHost: 127.0.0.1:"), "{get}");
    assert!(!get.contains("Content-"), "{get}");
    assert!(json.contains("Content-Type: application/json\r\n"), "{json}");
    assert!(json.contains("Content-Length: 0\r\n"), "{json}");
    assert!(form.contains(FORM.1) && !form.contains("json"), "{form}");
}

#[test]
fn urls_of_other_forms_are_refused() {
    assert!(Client::without_tls("http://[::1]:9000/", LIMITS).is_ok());
    for url in ["http://a", "http://a:b", "http://a:1/b", "https://a:1", "a:1"] {
        assert!(Client::without_tls(url, LIMITS).is_err(), "{url}");
    }
    let tls = system_trust(None).unwrap();
    let client = |url: &str| Client::new(&url.parse().unwrap(), &tls, LIMITS);
    assert!(client("https://[2001:db8::1]/a").is_ok());
    for url in ["ftp://a", "a:1", "/a"] {
        assert!(client(url).is_err(), "{url}");
    }
}

#[tokio::test]
async fn tls_requires_a_trusted_certificate_for_the_host_and_can_carry_http2() {
    let identity = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let key = PrivateKeyDer::try_from(identity.signing_key.serialize_der()).unwrap();
    let trusting = system_trust(Some(identity.cert.pem().as_bytes())).unwrap();
    let config = ServerConfig::builder_with_provider(trusting.crypto_provider().clone())
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![identity.cert.der().clone()], key);
    let acceptor = TlsAcceptor::from(Arc::new(config.unwrap()));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            if let Ok(stream) = acceptor.accept(stream).await {
                let ok = |_| async { http::Response::builder().body(Full::<Bytes>::from("ok")) };
                let server = http2::Builder::new(TokioExecutor::new());
                tokio::spawn(server.serve_connection(TokioIo::new(stream), service_fn(ok)));
            }
        }
    });
    let call = async |host: &str, tls: &Arc<rustls::ClientConfig>| {
        let mut tls = (**tls).clone();
        tls.alpn_protocols = vec![b"h2".to_vec()];
        let url = format!("https://{host}:{port}").parse().unwrap();
        let client = Client::new(&url, &Arc::new(tls), LIMITS).unwrap();
        client.call(&Request::post("/", b"{}")).await
    };
    assert_eq!(call("localhost", &trusting).await.unwrap().body, b"ok");
    let system = system_trust(None).unwrap();
    for (host, tls) in [("localhost", &system), ("127.0.0.1", &trusting)] {
        let error = call(host, tls).await.unwrap_err();
        assert!(error.is_unsent(), "{error}");
        assert!(error.to_string().contains("certificate"), "{error}");
    }
}
