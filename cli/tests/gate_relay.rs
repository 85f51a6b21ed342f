//! Goal: with a relay, a ticket admits once at all doors of a venue, also after a power cut and without the cluster,
//! and the cluster learns of every scan. Method: a real node, and a relay that is dropped in the middle of the evening.

use crate::support;

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use http_client::{Request, bearer};
use jiff::ToSpan;
use ops::gate_relay::{Connection, GateRelay, Options, Status};
use serde_json::{Value, json};
use support::call;
use support::in_process::{TestCluster, TestProvider, configs};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use workload::bench::doors::{Sold, sell};
use workload::client::ClusterClient;

const TIMEOUT: Duration = Duration::from_secs(60);

struct Venue {
    relay: JoinHandle<()>,
    address: SocketAddr,
    status: Box<dyn Fn() -> Status>,
    /// Headers of the phones at two doors.
    phones: [String; 2],
}

impl Venue {
    async fn open(directory: &Path, shop: &str, setup_code: Option<String>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let relay = GateRelay::open(Options {
            directory: directory.to_owned(),
            listener,
            certificate: None,
            shop: shop.to_owned(),
            setup_code,
        });
        let relay = relay.await.unwrap();
        let phones = ["Door 1", "Door 2"].map(|door| bearer(&relay.setup_code(door)));
        let status = Box::new(relay.status_reader());
        let relay = tokio::spawn(async { relay.serve().await.unwrap() });
        Self {
            relay,
            address,
            status,
            phones,
        }
    }

    async fn scan(&self, phone: usize, id: u8, code: &str) -> Value {
        let scan_id = format!("00000000-0000-4000-8000-0000000000{id:02x}");
        let at = jiff::Timestamp::now().to_string();
        let body = json!({"scans": [{"scan_id": scan_id, "code": code, "at": at}]}).to_string();
        let scans = Request::post("/api/v1/gate/scans", body.as_bytes());
        let (status, answer) = call(self.address, &scans.with_headers(&self.phones[phone])).await;
        assert_eq!(status, 200, "{answer}");
        answer["results"][0]["result"].clone()
    }

    /// The status of a search, and the first ticket that it finds.
    async fn search(&self, text: &str) -> (u16, Value) {
        let path = format!("/api/v1/gate/search?text={text}");
        let (status, found) = call(self.address, &Request::get(&path).with_headers(&self.phones[0])).await;
        (status, found["tickets"][0].clone())
    }

    /// The organizer changes the event, and the relay learns of it.
    async fn hear(&self, shop: SocketAddr, sold: &Sold, about: Value) {
        let path = format!("/api/v1/events/{}", sold.event);
        let body = json!({ "about": about }).to_string();
        let change = Request {
            method: "PATCH",
            ..Request::post(&path, body.as_bytes())
        };
        let (status, changed) = call(shop, &change.with_headers(&sold.organizer)).await;
        assert_eq!(status, 200, "{changed}");
        let event = Request::get("/api/v1/gate/event").with_headers(&self.phones[0]);
        let heard = async {
            while call(self.address, &event).await.1["version"] != changed["version"] {
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        };
        tokio::time::timeout(TIMEOUT, heard).await.unwrap();
    }

    /// Like a power cut: nothing is finished.
    async fn cut(self) {
        self.relay.abort();
        assert!(self.relay.await.unwrap_err().is_cancelled());
    }
}

async fn setup_code(address: SocketAddr, sold: &Sold) -> String {
    let path = format!("/api/v1/events/{}/gate/setups", sold.event);
    let request = Request::post(&path, b"{\"door\": \"Relay\"}");
    let (status, setup) = call(address, &request.with_headers(&sold.organizer)).await;
    assert_eq!(status, 201, "{setup}");
    setup["setup_code"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_relay_admits_each_ticket_once_through_a_power_cut_and_without_the_cluster() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let cluster = TestCluster::start_new(configs(root.path(), 1, provider.address)).await;
    let addresses = cluster.http_addresses();
    let sold = sell(&addresses, &ClusterClient::new(&addresses, 8), 10).await;
    let sold = sold.unwrap();
    let shop = format!("http://{}", addresses[0]);
    let directory = root.path().join("relay");
    std::fs::create_dir(&directory).unwrap();

    // The hall is full.
    let import = format!("/api/v1/events/{}/imported-tickets?accept_seats=true", sold.event);
    let import = Request::post(&import, "code,name\nTK-0047,Cy Möller\n".as_bytes());
    let (status, _) = call(addresses[0], &import.with_headers(&sold.organizer)).await;
    assert_eq!(status, 201);

    let code = setup_code(addresses[0], &sold).await;
    let venue = Venue::open(&directory, &shop, Some(code)).await;
    assert_eq!(venue.scan(0, 1, &sold.codes[0]).await, "admitted");
    assert_eq!(venue.scan(0, 1, &sold.codes[0]).await, "admitted");
    assert_eq!(venue.scan(1, 2, &sold.codes[0]).await, "already_in");
    assert_eq!(venue.scan(1, 3, "a menu").await, "unknown");
    let found = venue.search("moller").await.1;
    let handle = found["code"].as_str().unwrap();
    assert_eq!(venue.scan(1, 10, handle).await, "unknown");
    assert_eq!(venue.search("m").await.0, 422);
    let (status, _) = call(venue.address, &Request::get("/gate")).await;
    assert_eq!(status, 200, "phones get the page from the relay");
    venue.cut().await;

    let venue = Venue::open(&directory, &shop, None).await;
    assert_eq!(venue.scan(1, 4, &sold.codes[0]).await, "already_in");
    let attendance = format!("/api/v1/events/{}/attendance", sold.event);
    let attendance = Request::get(&attendance).with_headers(&sold.organizer);
    let delivered = async {
        while call(addresses[0], &attendance).await.1["people_in"] != 1 {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, delivered).await.unwrap();

    // The doors open later than planned, and then at once.
    let in_hours = |hours: i64| (jiff::Timestamp::now() + hours.hours()).to_string();
    let later = json!({"starts_at": in_hours(3), "doors_at": in_hours(2)});
    venue.hear(addresses[0], &sold, later).await;
    assert_eq!(venue.scan(0, 8, &sold.codes[1]).await, "too_early");
    let doors = ["Door 1", "Door 2"].map(|name| json!({"name": name, "from": in_hours(-1)}));
    venue.hear(addresses[0], &sold, json!({ "doors": doors })).await;
    let status = (venue.status)();
    assert_eq!((status.connection, status.undelivered), (Connection::Online, 0));
    venue.cut().await;

    cluster.stop().await;
    let venue = Venue::open(&directory, &shop, None).await;
    assert_eq!(venue.scan(0, 5, &sold.codes[0]).await, "already_in");
    assert_eq!(venue.scan(0, 6, &sold.codes[1]).await, "admitted");
    assert_eq!(venue.scan(1, 7, &sold.codes[1]).await, "already_in");
    assert_eq!(venue.search("moeller").await, (409, Value::Null));
    assert_eq!(venue.scan(1, 9, "TK-0047").await, "admitted");
    assert_eq!((venue.status)().undelivered, 2);
    venue.cut().await;
    for file in std::fs::read_dir(&directory).unwrap() {
        let stored = std::fs::read(file.unwrap().path()).unwrap();
        assert!(!String::from_utf8_lossy(&stored).contains("Möller"));
    }
}
