//! The exporter's metrics, and their listener.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::Router;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;
use tokio::net::TcpListener;

use crate::Error;

#[derive(Clone)]
pub struct Metrics(Arc<Mutex<Values>>);

#[derive(Clone, Copy)]
pub struct Values {
    /// The lag at a time. It grows from then on.
    pub lag: (Duration, Instant),
    pub lag_facts: u64,
    pub is_active: bool,
}

impl Metrics {
    pub fn new() -> Self {
        Self(Arc::new(Mutex::new(Values {
            lag: (Duration::ZERO, Instant::now()),
            lag_facts: 0,
            is_active: false,
        })))
    }

    pub fn update(&self, change: impl FnOnce(&mut Values)) {
        change(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner));
    }

    /// Serves `GET /metrics`. Returns only after an error.
    pub async fn serve(self, address: SocketAddr) -> Result<(), Error> {
        let failed = |error| Error::Invalid(format!("--metrics {address}: {error}"));
        let listener = TcpListener::bind(address).await.map_err(failed)?;
        let scrape = move || {
            let headers = [(CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")];
            std::future::ready((headers, self.text()))
        };
        let router = Router::new().route("/metrics", get(scrape));
        axum::serve(listener, router).await.map_err(failed)
    }

    fn text(&self) -> String {
        let values = *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let gauge = |name, help, value: f64| format!("# HELP {name} {help}\n# TYPE {name} gauge\n{name} {value}\n");
        let gauges = [
            gauge(
                "usher_export_lag_seconds",
                "The database contains everything that the cluster had acknowledged this long ago.",
                (values.lag.0 + values.lag.1.elapsed()).as_secs_f64(),
            ),
            gauge(
                "usher_export_lag_facts",
                "Facts of the feed that were left after the last response of a node.",
                values.lag_facts as f64,
            ),
            gauge(
                "usher_export_active",
                "1 while this exporter is connected to the database and has the lock of the schema.",
                u8::from(values.is_active).into(),
            ),
        ];
        gauges.concat()
    }
}
