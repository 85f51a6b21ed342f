//! Goal: an operator adds a language and changes a text with a folder, without compiling.

use std::time::Duration;

use http_client::{Connection, Request};
use workload::local_cluster::{Cluster, Plan};

use crate::support::{USHER, call, eventually, succeed, usher};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_language_from_a_folder_is_used_for_pages_and_emails() {
    let dir = tempfile::tempdir().expect("a directory");
    let texts = dir.path().join("texts");
    let write = |name: &str, content: &str| {
        let file = texts.join(name);
        std::fs::create_dir_all(file.parent().expect("a folder")).expect("writable");
        std::fs::write(file, content).expect("writable");
    };
    write("nl/format.ftl", "language-name = Nederlands");
    write("nl/shop/page.ftl", "skip = Naar de <inhoud>");
    write("nl/documents/code-mail.ftl", "subject = Uw code: { $code }");
    write("en/shop/page.ftl", "\nskip = {");

    let plan = Plan::new(1, 1, dir.path().join("cluster"));
    let cluster = Cluster::start_program(&plan, USHER.into()).await;
    let mut cluster = cluster.expect("a cluster");
    let config = plan.dir.join("node-1.toml").display().to_string();
    let setting = format!("--set=texts_dir={}", texts.display());
    let check = ["config", "check", &config, &setting];
    let (code, text) = usher(&check).await;
    assert!(code != 0 && text.contains("page.ftl: line 2"), "{text}");
    write("en/shop/page.ftl", "skip = Jump ahead\nskipp = x");
    assert!(succeed(&check).await.contains("skipp: there is no such"));

    cluster.kill_node(0);
    cluster.start_node_with(0, &[setting]).expect("a process");
    let node = cluster.http_addresses()[0];
    let request = br#"{"email": "ann@example.org", "language": "nl"}"#;
    eventually(async || {
        let (status, body) = call(node, &Request::post("/api/v1/signin/codes", request)).await;
        (200..300).contains(&status).then_some(()).ok_or(body.to_string())
    })
    .await;
    eventually(async || {
        let mails = call(node, &Request::get("/dev/mails")).await.1.to_string();
        mails.contains("Uw code: ").then_some(()).ok_or(mails)
    })
    .await;
    for (language, expected) in [
        ("nl-BE", ["<html lang=\"nl\"", "Naar de &#60;inhoud"]),
        ("en", ["Jump ahead", "Nederlands"]),
    ] {
        let headers = format!("Accept-Language: {language}\r\n");
        let (mut connection, request) = (Connection::new(node), Request::get("/").with_headers(&headers));
        let reply = connection.call(&request, Duration::from_secs(60)).await;
        let page = String::from_utf8_lossy(reply.expect("a page").body);
        assert!(expected.iter().all(|text| page.contains(text)), "{page}");
    }
    cluster.stop().await;
}
