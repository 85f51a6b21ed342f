//! A front whose settings are derived from the file of a core node, as the manual describes it.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use http_client::Request;
use toml::Table;
use workload::local_cluster::ports::free_address;

use super::{USHER, call, eventually};

/// The process is killed when this is dropped.
pub struct FrontProcess {
    pub http: SocketAddr,
    pub admin: SocketAddr,
    child: Child,
}

impl FrontProcess {
    /// `changes` is a TOML document with the settings that differ from the core node's.
    pub fn start(core_config: &Path, changes: &str) -> Self {
        let mut settings: Table = std::fs::read_to_string(core_config).unwrap().parse().unwrap();
        settings.retain(|name, _| !["node_id", "data_dir", "peer"].contains(&name));
        let [http, admin] = [(); 2].map(|()| free_address().unwrap());
        let own = format!("role = 'front'\nhttp = '{http}'\nadmin = '{admin}'\n{changes}");
        settings.extend(own.parse::<Table>().unwrap());
        let file = core_config.with_file_name(format!("front-{}.toml", http.port()));
        std::fs::write(&file, settings.to_string()).unwrap();
        let mut command = Command::new(USHER);
        command.args(["start", "--exit-with-parent", "--config"]);
        let child = command.arg(file).stdin(Stdio::piped()).spawn().unwrap();
        Self { http, admin, child }
    }

    /// Waits until `/readyz` has this status, and its answer contains `text`.
    pub async fn await_readiness(&self, expected: u16, text: &str) {
        eventually(async || {
            let (status, body) = call(self.http, &Request::get("/readyz")).await;
            let is_expected = status == expected && body.to_string().contains(text);
            is_expected.then_some(()).ok_or(format!("{status} {body}"))
        })
        .await;
    }
}

impl Drop for FrontProcess {
    fn drop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }
}
