//! Helpers of tests that run nodes: the `usher` program, single requests, and clusters in the test's own
//! process.

#![allow(dead_code, reason = "no test uses all of it")]
pub mod front_process;
pub mod in_process;
pub mod purchases;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Command, Output};
use std::time::{Duration, Instant};

use http_client::{Connection, Request};
use serde_json::Value;
use server::metric_rates::Scrape;
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;

/// The program under test.
pub const USHER: &str = env!("CARGO_BIN_EXE_usher");
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// A hall with a place for a wheelchair.
pub const HALL: &str =
    "block,row,number,x,y,category,flags\nBarn,A,1,0,0,Front,wheelchair\nBarn,A,2,55,0,Front,\nBarn,B,1,0,90,Back,\n";
/// A picture of one pixel (PNG).
pub const PICTURE: &[u8] = &[
    137, 80, 78, 71, 13, 10, 26, 10, 0, 0, 0, 13, 73, 72, 68, 82, 0, 0, 0, 1, 0, 0, 0, 1, 8, 0, 0, 0, 0, 58, 126, 155,
    85, 0, 0, 0, 10, 73, 68, 65, 84, 120, 156, 99, 96, 0, 0, 0, 2, 0, 1, 72, 175, 164, 113, 0, 0, 0, 0, 73, 69, 78, 68,
    174, 66, 96, 130,
];

/// The same engine as in `chromium`, without the windows and toolbars around each page, which take much of its time.
const CHROMIUM: &str = "chromium-headless-shell";

/// The folder in which `node` finds these npm packages, `playwright-core` among them, and the program of a browser.
/// `None`: one is missing, and the calling test is skipped.
pub async fn browser(packages: &'static str) -> Option<(PathBuf, PathBuf)> {
    let install = move || {
        let playwright = test_programs::npm("playwright-core", packages)?;
        let chromium = test_programs::debian(CHROMIUM, CHROMIUM)?;
        let packages = playwright.ancestors().nth(3);
        Some((packages.expect("it is in node_modules/.bin").to_owned(), chromium))
    };
    let installed = tokio::task::spawn_blocking(install).await;
    installed.expect("nothing is missing")
}

async fn run(args: &[&str]) -> Output {
    let args: Vec<String> = args.iter().map(ToString::to_string).collect();
    eprintln!("$ usher {}", args.join(" "));
    let mut usher = Command::new(USHER);
    // No query about the tests' domains leaves this machine.
    usher.args(args).env("RES_OPTIONS", "attempts:0");
    let run = tokio::task::spawn_blocking(move || usher.output());
    run.await.expect("no panic").expect("usher starts")
}

/// Runs `usher` with these arguments, and returns its exit code, and its output and errors.
pub async fn usher(args: &[&str]) -> (i32, String) {
    let output = run(args).await;
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8_lossy(&text).into_owned();
    eprintln!("{text}");
    (output.status.code().expect("an exit code"), text)
}

/// Runs a command that must succeed, and returns its output.
pub async fn succeed(args: &[&str]) -> String {
    let output = run(args).await;
    assert!(output.status.success(), "{args:?}: {output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

/// The metrics of the node with this admin address.
pub async fn metrics(admin: SocketAddr) -> Scrape {
    let mut connection = Connection::new(admin);
    let request = Request::get("/metrics");
    let reply = connection.call(&request, REQUEST_TIMEOUT).await;
    Scrape::parse(&String::from_utf8_lossy(reply.expect("an answer").body))
}

/// Tries until `attempt` succeeds. After a minute the test fails with its last error.
pub async fn eventually<T>(mut attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    let start = Instant::now();
    loop {
        match attempt().await {
            Ok(result) => return result,
            Err(error) => assert!(start.elapsed() < REQUEST_TIMEOUT, "{error}"),
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Sends one request. Returns the status, 0 if there is no response, and the JSON body or the error.
pub async fn call(address: SocketAddr, request: &Request<'_>) -> (u16, Value) {
    let mut connection = Connection::new(address);
    match connection.call(request, REQUEST_TIMEOUT).await {
        Ok(reply) => (reply.status, serde_json::from_slice(reply.body).unwrap_or_default()),
        Err(error) => (0, Value::String(error.to_string())),
    }
}

/// The head of the next request, for servers of tests; `None` if the client has closed the connection.
pub async fn read_head(client: &mut TcpStream) -> Option<String> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(client.read_u8().await.ok()?.into());
    }
    Some(head)
}
