//! Starts the trial's node and its payment provider, on loopback and on the trial's clock.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use ops::entropy::random_hex;
use raft_node::platform::{Clock, Platform};
use serde_json::json;
use server::Server;
use server::config::Config;
use server::providers::Providers;
use workload::local_cluster::ports::{assign_port, free_address};
use workload::local_cluster::{Error, IMPRINT, RequestLimits};
use workload::sandbox::{self, Provider};

use super::clock::TrialClock;
use super::directory::{TrialDir, at};
use crate::{CliError, failed};

/// The provider runs until the process ends. The node does not listen yet.
pub async fn start(dir: &TrialDir, port: u16, clock: Arc<TrialClock>) -> Result<Server, CliError> {
    let free = || free_address().ok_or(Error::NoPort).map_err(failed);
    let requested = assign_port(port);
    let (http, peer) = (requested.map_or_else(free, Ok)?, free()?);
    // At the usual ports, operators' commands need no --admin.
    let usual = (http.port() == 8080).then_some(8091).and_then(assign_port);
    let admin = usual.map_or_else(free, Ok)?;

    let secret = format!("whsec_{}", random_hex(16));
    let options = sandbox::Options {
        listen: SocketAddr::from((Ipv4Addr::LOCALHOST, 0)),
        webhooks: vec![format!("http://{http}/webhooks/payments/sandbox")],
        secret: secret.clone(),
        ledger: Some(dir.payments()),
    };
    let provider_clock = clock.clone();
    let now = Arc::new(move || provider_clock.now_ms());
    let provider = Provider::bind_with_clock(options, now).await;
    let provider = provider.map_err(failed)?;

    let data_dir = dir.data();
    let data_dir_text = data_dir
        .to_str()
        .ok_or_else(|| CliError::Invalid(format!("{} is not valid UTF-8", data_dir.display())))?;
    let limits = RequestLimits::LOAD;
    let settings = json!({
        "cluster_id": dir.cluster_id, "node_id": 1, "data_dir": data_dir_text, "shards": 2, "bootstrap": true, "dev": true,
        "http": http, "peer": peer, "admin": admin, "peers": [{"id": 1, "addr": peer}],
        "shop_name": "Lindhaven Tickets", "legal": {"imprint": IMPRINT},
        "payments": {"gateway": "sandbox", "url": format!("http://{}", provider.address()), "webhook_secret": secret},
        "webhooks": {"allow": ["127.0.0.0/8", "::1"], "allow_http": true},
        // The simulated crowd has one address, and solves no challenges.
        "challenge": limits.challenge,
        "clients": {"person_per_second": limits.person_per_second, "program_per_second": limits.person_per_second},
        // A step of the clock would look like hours without progress.
        "health": {"stuck_after_s": 0},
    });
    let config: Config = serde_json::from_value(settings).map_err(failed)?;
    tokio::spawn(provider.serve());

    let platform = Platform::os(&data_dir).map_err(at(&data_dir))?;
    let providers = Providers::new(&config)?;
    Ok(server::run(config, Platform { clock, ..platform }, providers).await?)
}
