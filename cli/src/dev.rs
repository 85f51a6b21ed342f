//! `usher dev`: one node, with a shop that sells tickets for two events.

pub(crate) mod events;

use std::fs::{File, TryLockError};
use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use back_office::events::create::event_of_key;
use base::config::OWN_ISSUER;
use base::identity::person_id;
use charts::halls::Example;
use ops::entropy::random_hex;
use workload::client::open_event;
use workload::demo::Error;
use workload::local_cluster::{self, Cluster, Node, Plan, RequestLimits};

use super::demo::{announce_debug_build, directory, keep_running};
use super::{print_line, trial_marker};

/// How long the concert's waiting room collects people before the draw.
const OPENS_IN_MS: i64 = 120_000;

/// Starts one node with two events, one on sale and one whose waiting room opens in two minutes, and prints the shop's
/// address and commands to try. It is for programs and tests; `usher try` has sample sales to look at.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Port of the HTTP API. If it is in use, another free port is taken.
    #[arg(long, default_value_t = 8080)]
    pub port: u16,
    /// Directory for all data. A later start with it continues with the same events and orders. Default: a temporary
    /// directory, removed at the end.
    #[arg(long, value_name = "DIR")]
    pub dir: Option<PathBuf>,
}

/// An `Idempotency-Key` that leads to an event in the lower or in the upper half of all ids.
#[doc(hidden)]
pub fn key_in_half(is_upper: bool) -> String {
    let organizer = person_id(OWN_ISSUER, open_event::ORGANIZER);
    let is_wanted = |key: &String| event_of_key(organizer.0, key).0 >> 127 == is_upper.into();
    let mut keys = std::iter::repeat_with(|| random_hex(8));
    keys.find(is_wanted).expect("every other key will do")
}

/// Keeps a second `usher {command}` out of the directory, until the result is dropped.
pub(crate) fn lock(dir: &Path, command: &str) -> Result<File, Error> {
    let failed = |source| Error::File {
        path: dir.to_owned(),
        source,
    };
    std::fs::create_dir_all(dir).map_err(failed)?;
    let file = File::open(dir).map_err(failed)?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(failed(io::Error::other(format!(
            "another `usher {command}` is running in this directory"
        )))),
        Err(TryLockError::Error(source)) => Err(failed(source)),
    }
}

/// The example event that is on sale.
struct Play {
    id: String,
    /// The address that turns a phone into a scanner.
    door: String,
}

async fn create_examples(addresses: &[SocketAddr]) -> Result<Play, Error> {
    let [theatre, stadium] = [Example::Theatre, Example::Stadium]
        .map(|hall| serde_json::to_string(&hall.chart()).expect("texts and numbers are JSON"));
    let theatre = open_event::store_chart(addresses, &theatre).await?;
    let stadium = open_event::store_chart(addresses, &stadium).await?;
    let play = events::play(&theatre, 70);
    // Programs that try the shop take the first event of the list, which is in the order of ids.
    let (first, second) = (key_in_half(false), key_in_half(true));
    let opened = open_event::create_with_key(addresses, &play, &first).await?;
    let concert = events::concert(&stadium, OPENS_IN_MS);
    open_event::create_with_key(addresses, &concert, &second).await?;
    let door = open_event::setup_door(addresses, &opened, events::DOOR).await?;
    Ok(Play { id: opened.id, door })
}

/// Prints the node's addresses and commands to try. `play` is `None` after a restart.
fn print_instructions(node: &Node, play: Option<&Play>) {
    let (url, admin) = (format!("http://{}", node.http), node.admin);
    let mut lines = vec![format!("shop     {url}/")];
    lines.extend(play.map(|play| format!("door     {}", play.door)));
    lines.extend([
        format!("API      {url}/docs"),
        format!("console  http://{admin}/"),
        String::new(),
        format!("Sell events of your own at {url}/organizer, after"),
        format!("  usher staff add you@example.org --role organizer --admin {admin}"),
        format!("All mails of this node are at {url}/dev/mail."),
        "For a shop with sample sales and a guided first page, run `usher try`.".to_owned(),
        String::new(),
    ]);
    match play {
        Some(Play { id: event, .. }) => lines.extend([
            "Reserve two seats with the API:".to_owned(),
            format!(
                "  TOKEN=$(curl -s {url}/dev/token -H 'Content-Type: application/json' \\\n    \
                 -d '{{\"subject\":\"me\",\"role\":\"buyer\"}}' | sed 's/.*\"token\":\"\\([^\"]*\\)\".*/\\1/')"
            ),
            format!(
                "  curl -s {url}/api/v1/seats/reserve -H \"Authorization: Bearer $TOKEN\" \\\n    \
                 -H 'Content-Type: application/json' \\\n    \
                 -d '{{\"event_id\":\"{event}\",\"best_available\":{{\"count\":2}}}}'"
            ),
        ]),
        None => lines.push("The shop has the events and orders of its last run.".to_owned()),
    }
    lines.push(String::new());
    for line in lines {
        print_line(&line);
    }
}

pub async fn run(args: Args) -> Result<ExitCode, Error> {
    let (dir, temporary) = directory(args.dir.as_deref(), "usher-dev-")?;
    trial_marker::refuse_directory(&dir).map_err(|error| Error::Invalid(error.to_string()))?;
    let _lock = lock(&dir, "dev")?;
    announce_debug_build("dev");
    let plan = Plan {
        nodes: 1,
        shards: 2,
        dir,
        first_port: Some(args.port),
        limits: RequestLimits::LOAD,
        sends_webhooks: true,
        has_second_provider: false,
    };
    let (cluster, play) = if local_cluster::exists_in(&plan.dir) {
        (Cluster::resume(&plan).await?, None)
    } else {
        let cluster = Cluster::start(&plan).await?;
        let play = create_examples(&cluster.http_addresses()).await?;
        (cluster, Some(play))
    };
    print_instructions(&cluster.nodes[0], play.as_ref());
    keep_running(&cluster).await;
    cluster.stop().await;
    drop(temporary);
    Ok(ExitCode::SUCCESS)
}
