//! Goal: a backup in an object store can be created, verified and restored with the commands of the handbook. Method:
//! the `usher` program, one node, and an S3 server on this machine (the Python package `moto`), behind a relay that
//! stalls an upload and a download.

use crate::support;

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::process::{Child, Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use http_client::Request;
use support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event, successor_configs};
use support::{USHER, call, read_head};
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy, copy_bidirectional, sink};
use tokio::net::TcpStream;

/// The beginnings of the requests that the relay has yet to stall.
type Stalls = Arc<Mutex<Vec<&'static str>>>;

/// Leaves a stalled upload without an answer, and a stalled download without most of its body. The store closes each
/// connection after one request.
async fn relay(mut client: TcpStream, store: SocketAddr, stalls: Stalls) -> std::io::Result<()> {
    let head = read_head(&mut client).await.unwrap_or_default();
    let stall = stalls.lock().unwrap().pop_if(|next| head.starts_with(*next));
    let mut store = TcpStream::connect(store).await?;
    match stall {
        None => {
            store.write_all(head.as_bytes()).await?;
            return copy_bidirectional(&mut client, &mut store).await.map(drop);
        }
        Some(request) if request.starts_with("GET") => {
            store.write_all(head.as_bytes()).await?;
            let answer = read_head(&mut store).await.unwrap_or_default();
            client.write_all(answer.as_bytes()).await?;
            client.write_u8(store.read_u8().await?).await?;
        }
        Some(_) => {}
    }
    copy(&mut client, &mut sink()).await.map(drop)
}

struct ObjectStore {
    address: SocketAddr,
    process: Child,
    stalls: Stalls,
}

impl Drop for ObjectStore {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl ObjectStore {
    async fn start(program: &std::path::Path) -> Self {
        let free = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|free| free.local_addr());
        let address = free.expect("a free port");
        let process = Command::new(program)
            .args(["-H", "127.0.0.1", "-p", &address.port().to_string()])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn();
        let process = process.expect("the object store starts");
        let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await;
        let listener = listener.expect("a free port");
        let stalls = vec!["GET /backups/tuesday/manifest.json ", "PUT /backups/tuesday/"];
        let store = Self {
            address: listener.local_addr().expect("an address"),
            process,
            stalls: Arc::new(Mutex::new(stalls)),
        };
        let stalls = store.stalls.clone();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(relay(client, address, stalls.clone()));
            }
        });
        let bucket = Request {
            method: "PUT",
            ..Request::get("/backups")
        };
        while call(address, &bucket).await.0 != 200 {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        store
    }

    /// Runs `usher` with the environment that the handbook describes.
    async fn usher(&self, args: &[&str]) -> Output {
        let mut command = Command::new(USHER);
        command
            .args(args)
            .env("AWS_ACCESS_KEY_ID", "test")
            .env("AWS_SECRET_ACCESS_KEY", "test")
            .env("AWS_REGION", "us-east-1")
            .env("AWS_ENDPOINT", format!("http://{}", self.address))
            .env("AWS_READ_TIMEOUT", "2s")
            .env("AWS_ALLOW_HTTP", "true");
        let run = tokio::task::spawn_blocking(move || command.output());
        run.await.expect("no panic").expect("usher starts")
    }

    async fn succeed(&self, args: &[&str]) {
        let output = self.usher(args).await;
        assert!(output.status.success(), "{args:?}: {output:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_in_an_object_store_is_created_verified_and_restored() {
    // `moto[server]` would add the dependencies of a hundred other services.
    let packages = "moto[s3]==5.2.7 flask flask-cors";
    let moto = tokio::task::spawn_blocking(|| test_programs::python("moto_server", packages));
    let Some(moto) = moto.await.expect("no panic") else {
        return;
    };
    let store = ObjectStore::start(&moto).await;
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let old_config = old[0].clone();
    let old = TestCluster::start_new(old).await;
    let event = open_event(&old).await.id;
    let buyers = Buyers::start(&old, &event, 4, 1).await;
    buyers.await_paid(20).await;

    let url = "s3://backups/tuesday";
    let admin = old.admin_addresses()[0].to_string();
    store
        .succeed(&["backup", "create", "--to", url, "--admin", &admin])
        .await;
    let paid = buyers.stop().await.len();
    old.await_nothing_outstanding().await;
    let later = "s3://backups/wednesday";
    store
        .succeed(&["backup", "create", "--to", later, "--since", url, "--admin", &admin])
        .await;
    old.stop().await;
    store.succeed(&["backup", "verify", url]).await;
    assert_eq!(*store.stalls.lock().unwrap(), [""; 0]);
    store.succeed(&["backup", "show", url]).await;
    let listed = store.usher(&["backup", "list", "s3://backups"]).await;
    let listed = String::from_utf8_lossy(&listed.stdout);
    let names: Vec<_> = listed
        .lines()
        .filter_map(|line| line.split_once("  20"))
        .map(|(name, _)| name)
        .collect();
    assert_eq!(names, [url, later], "{listed}");
    let absent = store.usher(&["backup", "verify", "s3://backups/monday"]).await;
    assert!(!absent.status.success(), "{absent:?}");

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    let file = root.path().join("node.toml");
    let text = toml::to_string(&new[0]).expect("settings are plain data");
    std::fs::write(&file, text).expect("the directory can be written");
    let file = file.to_str().expect("a UTF-8 path");
    store
        .succeed(&["backup", "restore", "--from", "s3://backups", "--config", file])
        .await;
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let event = format!("/api/v1/events/{event}");
    let (status, shown) = call(new.http_addresses()[0], &Request::get(&event)).await;
    assert_eq!(status, 200, "{shown}");
    let sold = shown["counts"]["sold"].as_u64().expect("a number");
    assert!(
        (2 * paid as u64..=8 * paid as u64).contains(&sold),
        "{sold} seats, {paid} orders"
    );
    new.stop().await;
}
