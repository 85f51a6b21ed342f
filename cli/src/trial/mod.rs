//! `usher try`: a shop with sample sales, and pages that lead to what is worth trying.
//!
//! The node, the sandbox payment provider and the trial's pages run in this process, on the trial's clock.

mod api;
mod clock;
mod directory;
mod node;
pub(crate) mod pages;
mod samples;
mod shared;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use self::clock::TrialClock;
use self::directory::TrialDir;
use self::shared::{Progress, Samples, Trial};
use crate::demo::announce_debug_build;
use crate::{CliError, interrupted, print_line};

/// Starts a trial on this machine: a shop whose invented organizer has sold about half of a season, a tour and a
/// festival. Payments are simulated, and no email is sent.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Port of the shop, on 127.0.0.1. If it is in use, another free port is taken.
    #[arg(long, default_value_t = 8080)]
    pub port: u16,
    /// Directory for all data. A later start with it continues with the same events and orders. Default: a temporary
    /// directory, removed at the end.
    #[arg(long, value_name = "DIR")]
    pub dir: Option<PathBuf>,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let dir = Arc::new(TrialDir::open(args.dir.as_deref())?);
    announce_debug_build("try");
    let stored = dir.samples()?;
    let clock = Arc::new(match stored {
        Some(_) => TrialClock::behind_by(0),
        None => TrialClock::behind_by(samples::PERIOD_MS),
    });
    if stored.is_none() {
        // Visitors wait for the samples, so an unfinished trial has nothing of theirs.
        dir.clear()?;
    }
    let server = node::start(&dir, args.port, clock.clone()).await?;
    let trial = Arc::new(Trial::new(&server, dir.is_temporary()));
    let router = pages::router(trial.clone(), server.router());
    // The node polls this once it listens, and stops when it resolves.
    let session = {
        let (trial, dir) = (trial.clone(), dir.clone());
        async move {
            let url = format!("http://{}/try", trial.http);
            print_line(&format!("Open {url} to try Usher. Ctrl-C ends the trial."));
            print_line(&format!("Operators' commands take --admin {}", trial.admin));
            let prepared = async {
                report(&trial, prepare(&trial, &dir, &clock, stored).await);
                std::future::pending().await
            };
            tokio::select! {
                biased;
                () = interrupted() => {}
                () = prepared => {}
            }
        }
    };
    server.serve_router(router, session).await?;
    Ok(match trial.progress() {
        Progress::Failed(_) => ExitCode::FAILURE,
        Progress::Selling { .. } | Progress::Ready(_) => ExitCode::SUCCESS,
    })
}

/// Waits for the node, and sells the samples unless an earlier run has done so.
async fn prepare(
    trial: &Trial,
    dir: &TrialDir,
    clock: &TrialClock,
    stored: Option<Samples>,
) -> Result<Samples, CliError> {
    let failed = |error: api::Error| CliError::Failed(error.to_string());
    trial.api.ready().await.map_err(failed)?;
    if let Some(samples) = stored {
        return Ok(samples);
    }
    print_line("The sample tickets are being sold. The page shows the progress.");
    let samples = samples::create(trial, clock).await.map_err(failed)?;
    dir.store(&samples)?;
    Ok(samples)
}

/// After a failure the node keeps running, so that the page can show the reason.
fn report(trial: &Trial, outcome: Result<Samples, CliError>) {
    match outcome {
        Ok(samples) => {
            trial.set_progress(Progress::Ready(Arc::new(samples)));
            print_line("The samples are ready.");
        }
        Err(error) => {
            print_line(&format!("The samples have failed: {error}. Please start again."));
            trial.set_progress(Progress::Failed(error.to_string()));
        }
    }
}
