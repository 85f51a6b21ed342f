//! Goal: spans of a traced request are sent to the configured collector, from the node that received the
//! request and from the leader that committed it.
//!
//! Method: three real processes, and a collector that stores all spans.

use crate::support;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use axum::Json;
use axum::routing::post;
use http_client::{Request, bearer};
use serde_json::{Value, json};
use support::{USHER, call};
use workload::client::ClusterClient;
use workload::client::open_event;
use workload::client::requests::TicketLimits;
use workload::local_cluster::{Cluster, Plan};

const TIMEOUT: Duration = Duration::from_secs(60);
const PARENT_SPAN: &str = "00f067aa0ba902b7";

/// A span, and the node that sent it.
type Span = (String, Value);

/// Starts an OpenTelemetry collector. Returns its address.
async fn start_collector(spans: Arc<Mutex<Vec<Span>>>) -> String {
    let store = move |Json(message): Json<Value>| async move {
        for resource in message["resourceSpans"].as_array().expect("resources") {
            let attributes = resource["resource"]["attributes"].as_array();
            let mut attributes = attributes.expect("a list").iter();
            let name = attributes.find(|attribute| attribute["key"] == "service.instance.id");
            let node = name.expect("a name")["value"]["stringValue"].to_string();
            let new_spans = resource["scopeSpans"][0]["spans"].as_array();
            for span in new_spans.expect("spans") {
                spans.lock().unwrap().push((node.clone(), span.clone()));
            }
        }
        Json(json!({}))
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let router = axum::Router::new().route("/v1/traces", post(store));
    tokio::spawn(async move { axum::serve(listener, router).await });
    address
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_traced_request_has_spans_of_the_receiving_node_and_of_the_leader() {
    let spans = Arc::default();
    let address = start_collector(Arc::clone(&spans)).await;
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(3, 1, dir.path());
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    for index in 0..3 {
        let setting = format!("telemetry.otlp={address}");
        let args = ["--set".to_owned(), setting];
        cluster.start_node_with(index, &args).expect("a node");
    }
    cluster.initialize().await.expect("all nodes are ready");
    let sections = json!([{ "name": "A", "rows": 1, "seats_per_row": 10, "price": 1_000 }]);
    let event = open_event::event_on_sale(
        "Traced",
        "Here",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 10,
        },
        sections,
    );
    let opened = open_event::create(&cluster.http_addresses(), &event)
        .await
        .expect("an event");
    let all_apis = ClusterClient::new(&cluster.http_addresses(), 1);
    let token = open_event::token(&all_apis, "ann", "buyer").await.expect("a token");
    for (number, api) in cluster.http_addresses().into_iter().enumerate() {
        let body = json!({ "event_id": opened.id, "best_available": { "count": 1 } }).to_string();
        let trace = format!("{:032x}", number + 1);
        let headers = format!("{}traceparent: 00-{trace}-{PARENT_SPAN}-01\r\n", bearer(&token));
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes()).with_headers(&headers);
        let start = Instant::now();
        loop {
            let (status, body) = call(api, &request).await;
            if status == 201 {
                break;
            }
            assert!(start.elapsed() < TIMEOUT, "{status} {body}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    let mut leaders = BTreeSet::new();
    for number in 1..=3 {
        let trace = format!("{number:032x}");
        let find_spans = |spans: &[Span]| {
            let of_trace = spans.iter().filter(|(_, span)| span["traceId"] == trace);
            let of_trace: Vec<Span> = of_trace.cloned().collect();
            let granted = json!({ "key": "http.response.status_code", "value": { "intValue": "201" } });
            let request = of_trace.iter().find(|(_, span)| {
                let attributes = span["attributes"].as_array().expect("a list");
                attributes.contains(&granted)
            });
            let request = request.cloned()?;
            let is_child = |span: &Value| span["parentSpanId"] == request.1["spanId"];
            let commit = of_trace.into_iter().find(|(_, span)| is_child(span))?;
            Some((request, commit))
        };
        let start = Instant::now();
        let (request, commit) = loop {
            let found = find_spans(&spans.lock().unwrap());
            if let Some(found) = found {
                break found;
            }
            assert!(start.elapsed() < TIMEOUT, "{trace}: {:?}", spans.lock().unwrap());
            tokio::time::sleep(Duration::from_millis(100)).await;
        };
        assert_eq!(request.0, format!("\"node-{number}\""));
        assert_eq!(request.1["name"], "reserve");
        assert_eq!(request.1["parentSpanId"], PARENT_SPAN);
        assert_eq!(commit.1["name"], "commit");
        leaders.insert(commit.0);
    }
    assert_eq!(leaders.len(), 1, "one leader committed all of them: {leaders:?}");
}
