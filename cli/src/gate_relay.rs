//! `usher gate-relay`: the doors of a venue without internet.

use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use ops::gate_relay::{GateRelay, Options, Status, certificate_for};
use server::durable_file::{self, PUBLIC};
use tokio::net::TcpListener;

use super::gate_setup::print_code;
use super::{CliError, outgoing_proxy, print_line};

/// Shortest time between two status lines.
const STATUS_PAUSE: Duration = Duration::from_secs(2);

/// Serves the scanners of a venue over its own network, so that a ticket admits once although there is no internet.
///
/// Start it while there is a connection: it loads the event and its tickets. From then on it decides for all doors,
/// stores every scan before it answers, and delivers the scans to the shop whenever the connection is back. The
/// stewards' phones scan the codes that it prints, one for each door.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// The shop, as in https://tickets.example.
    #[arg(long, value_name = "URL")]
    pub shop: String,
    /// A setup code of the event (`POST /api/v1/events/{id}/gate/setups`, or the part after # in its address). Needed
    /// at the first start.
    #[arg(long, value_name = "CODE")]
    pub setup_code: Option<String>,
    /// Name of a door. Repeat it for each one.
    #[arg(long, required = true, value_name = "NAME")]
    pub door: Vec<String>,
    /// Directory for the tickets and scans of this event. Keep it until all scans are delivered.
    #[arg(long, value_name = "DIR")]
    pub dir: PathBuf,
    /// Address to listen at.
    #[arg(long, default_value = "0.0.0.0:8443")]
    pub listen: SocketAddr,
    /// Name or address of this machine in the venue's network, as phones reach it.
    #[arg(long, value_name = "HOST")]
    pub host: String,
    /// Certificate chain for this host in PEM. Without one, the relay makes its own, and each phone warns once.
    #[arg(long, requires = "key", value_name = "FILE")]
    pub certificate: Option<PathBuf>,
    /// Key of the certificate in PEM.
    #[arg(long, requires = "certificate", value_name = "FILE")]
    pub key: Option<PathBuf>,
    #[command(flatten)]
    proxy: outgoing_proxy::OutgoingProxy,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    args.proxy.apply()?;
    let failed = |error: &dyn std::fmt::Display| CliError::Failed(error.to_string());
    durable_file::create_dirs(&args.dir, 0o777).map_err(|error| failed(&error))?;
    let listener = TcpListener::bind(args.listen).await;
    let listener = listener.map_err(|error| failed(&format!("{}: {error}", args.listen)))?;
    let address = listener.local_addr().map_err(|error| failed(&error))?;
    let certificate = certificate(&args).map_err(|error| failed(&error))?;
    let options = Options {
        directory: args.dir.clone(),
        listener,
        certificate: Some(certificate),
        shop: args.shop.trim_end_matches('/').to_owned(),
        setup_code: args.setup_code.as_deref().map(code_in_address),
    };
    let relay = GateRelay::open(options).await;
    let relay = relay.map_err(|error| failed(&error))?;
    let host = match args.host.parse::<IpAddr>() {
        Ok(IpAddr::V6(address)) => format!("[{address}]"),
        _ => args.host.clone(),
    };
    for door in &args.door {
        let code = relay.setup_code(door);
        let url = format!("https://{host}:{}/gate#{code}", address.port());
        print_code(door, &url)?;
    }
    let status = relay.status_reader();
    let served = tokio::select! {
        served = relay.serve() => served,
        () = print_changes(&status) => Ok(()),
        () = super::interrupted() => Ok(()),
    };
    match status().undelivered {
        0 => print_line("All scans were delivered to the shop."),
        count => print_line(&format!(
            "WARNING: undelivered scans: {count}. Keep the directory `{}`, and start the relay again with an internet connection.",
            args.dir.display()
        )),
    }
    served.map_err(|error| failed(&error))?;
    Ok(ExitCode::SUCCESS)
}

/// Prints the status whenever it has changed, until the future is dropped.
async fn print_changes(status: impl Fn() -> Status) {
    let mut printed = None;
    loop {
        let current = status();
        if printed.as_ref() != Some(&current) {
            print_line(&current.to_string());
            printed = Some(current);
        }
        tokio::time::sleep(STATUS_PAUSE).await;
    }
}

/// People paste the whole address of a setup code.
fn code_in_address(text: &str) -> String {
    let code = text.rsplit('#').next().unwrap_or(text);
    code.trim().to_owned()
}

/// The given certificate, or the relay's own, which it keeps, so that phones trust it after a restart.
fn certificate(args: &Args) -> Result<(Vec<u8>, Vec<u8>), String> {
    let read = |path: &Path| std::fs::read(path).map_err(|error| format!("{}: {error}", path.display()));
    if let (Some(certificate), Some(key)) = (&args.certificate, &args.key) {
        return Ok((read(certificate)?, read(key)?));
    }
    let [chain, key] = ["certificate.pem", "certificate-key.pem"].map(|name| args.dir.join(name));
    if !key.exists() {
        let (new_chain, new_key) = certificate_for(vec![args.host.clone()]).map_err(|error| error.to_string())?;
        // The key comes last, so that a pair is complete if the key exists.
        durable_file::replace_from(&chain, new_chain.as_slice(), PUBLIC).map_err(|error| error.to_string())?;
        durable_file::replace(&key, &new_key).map_err(|error| error.to_string())?;
    }
    Ok((read(&chain)?, read(&key)?))
}
