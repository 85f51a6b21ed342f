//! `usher top`: load, latency and replication of a running cluster, continuously.

mod page;
pub(crate) mod sample;

use std::io::{IsTerminal as _, Write as _};
use std::process::ExitCode;
use std::time::Duration;

use self::page::page;
use self::sample::Sample;
use super::{CliError, interrupted, print_line};
use ops::admin_client::AdminClient;

/// Shows load, latency and replication of a running cluster, every second until Ctrl-C.
///
/// Rates and latencies are those since the previous update. Latencies are upper bounds, taken from a
/// histogram. `lag` is the number of committed entries that a node has not applied yet, in the group where it
/// is greatest; `age` is the greatest possible age of the data that its replicas show. `outstanding` counts
/// messages and payment calls that are not done yet.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listeners of all nodes: HOST:PORT,HOST:PORT,...
    #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
    admin: Vec<String>,
    /// Seconds between two updates.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=3600))]
    every: u64,
    /// Print one update and exit.
    #[arg(long)]
    once: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let clients = args.admin.iter().map(|admin| AdminClient::new(admin));
    let clients: Vec<AdminClient> = clients.collect::<Result<_, _>>()?;
    let mut before = Sample::take(&clients).await;
    if before.answered().next().is_none() {
        // The sample has no reasons, so one node is asked again for its error.
        let _: serde_json::Value = clients[0].get_json("/admin/status").await?;
    }
    let overwrite = std::io::stdout().is_terminal() && !args.once;
    loop {
        tokio::select! {
            biased;
            () = interrupted() => return Ok(ExitCode::SUCCESS),
            () = tokio::time::sleep(Duration::from_secs(args.every)) => {}
        }
        let now = Sample::take(&clients).await;
        let page = page(&before, &now);
        if overwrite {
            overwrite_screen(&page);
        } else {
            print_line(&page);
        }
        if args.once {
            return Ok(ExitCode::SUCCESS);
        }
        before = now;
    }
}

/// Writes over the previous page without clearing the screen first, which would flicker.
fn overwrite_screen(page: &str) {
    let lines = page.replace('\n', "\x1b[K\n");
    let mut out = std::io::stdout();
    // Fails only if the terminal is closed.
    let _ = write!(out, "\x1b[H{lines}\x1b[J");
    let _ = out.flush();
}
