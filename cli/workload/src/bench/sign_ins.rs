//! `usher bench sign-ins`: log, memory and pauses of the system group while many people sign in.
//!
//! The node runs in this process, and people call its services without HTTP: each requests a code, gets it from the
//! node's mail worker, and starts a session. Another client proposes empty commands meanwhile, and its longest wait
//! bounds every pause.
//!
//! 256 people sign in at a time. Memory includes up to 64 MiB of log, so it is meaningful only for large numbers. On a
//! disk, commands also wait for the log's syncs. A disk that is mounted with `discard` can delay a sync by tenths of a
//! second when a large snapshot is deleted.

use std::collections::BTreeMap;
use std::fmt;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use api_types::accounts::{CodeRequest, SignInRequest};
use api_types::problem::Problem;
use base::Context;
use base::address_block::AddressBlock;
use base::config::ChallengeMode;
use catalogue::backend::read_people;
use cluster::SYSTEM_GROUP;
use futures::future::{BoxFuture, try_join_all};
use http_client::Connection;
use mail::{MailAnswer, MailTransport, Message};
use people::PeopleCommand;
use raft_node::Node;
use raft_node::platform::Platform;
use sale::accounts::codes::{self, Requester};
use sale::accounts::sessions;
use sale::queue::{ChallengeResponse, Challenges};
use serde::Serialize;
use server::config::Config;
use server::metric_rates::Scrape;
use server::providers::Providers;
use tokio::net::TcpStream;
use tokio::sync::oneshot;

use super::harness::process::Process;
use super::harness::{Error, Setup, Wait, get, print, process};
use crate::local_cluster::Cluster;
use crate::one_thread::on_one_thread;
use crate::statistics::millis;

const PROBE_INTERVAL: Duration = Duration::from_millis(5);
const MAIL_TIMEOUT: Duration = Duration::from_secs(60);
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// As long as the path of a waiting room.
const RETURN_TO: &str = "/e/0190b1a0-7c3e-7001-8000-0000000000aa/queue";

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of people.
    #[arg(long, default_value_t = 2_000_000, value_parser = clap::value_parser!(u32).range(1..=5_000_000))]
    people: u32,
    /// Number of people who sign in at once.
    #[arg(long, default_value_t = 256, value_parser = clap::value_parser!(u32).range(1..=4_096))]
    clients: u32,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Serialize)]
struct Measured {
    people: u32,
    per_second: f64,
    log_bytes_each: f64,
    /// Growth of resident memory, which includes the log's last 64 MiB.
    memory_bytes_each: f64,
    memory_peak_mib: u64,
    longest_pause_ms: u64,
}

impl fmt::Display for Measured {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} sign-ins, {:.0} a second", self.people, self.per_second)?;
        writeln!(f, "log: {:.0} B each", self.log_bytes_each)?;
        let (each, peak) = (self.memory_bytes_each, self.memory_peak_mib);
        writeln!(f, "memory: {each:.0} B each, at most {peak} MiB in total")?;
        write!(
            f,
            "longest wait of a command, also during snapshots: {} ms",
            self.longest_pause_ms
        )
    }
}

/// A mail server that gives each code at once to the person who waits for it.
#[derive(Default)]
struct Mailbox(Mutex<BTreeMap<String, oneshot::Sender<String>>>);

impl Mailbox {
    fn waiting(&self) -> MutexGuard<'_, BTreeMap<String, oneshot::Sender<String>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl MailTransport for Mailbox {
    fn send<'a>(&'a self, _: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        let code = message.subject.split(' ').next().unwrap_or_default();
        if let Some(person) = self.waiting().remove(&message.to) {
            // This fails only after an error has ended the benchmark.
            let _ = person.send(code.to_owned());
        }
        Box::pin(std::future::ready(MailAnswer::Sent))
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(std::future::ready(Ok(())))
    }
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let measured = Setup::new(dir, 1, 1).run(async |cluster| take_over(cluster, &options).await);
    print(options.json, &measured.await?);
    Ok(())
}

/// Moves the only node into this process, and measures it.
async fn take_over(cluster: &mut Cluster, options: &Options) -> Result<Measured, Error> {
    cluster.kill_node(0);
    let config = Config::load(&cluster.nodes[0].dir.with_extension("toml"))?;
    let (mailbox, mut providers) = (Arc::new(Mailbox::default()), Providers::new(&config)?);
    providers.mail = Some(mailbox.clone());
    let platform = Platform::os(&config.data_dir)?;
    let server = server::run(config, platform, providers).await?;
    let (node, context) = (server.node().clone(), server.context().clone());
    let (stop, stopped) = oneshot::channel::<()>();
    let serving = tokio::spawn(server.serve(async {
        // It ends when the sender is dropped.
        let _ = stopped.await;
    }));
    let measured = measure(&node, cluster.nodes[0].admin, &context, mailbox, options).await;
    drop(stop);
    serving.await.map_err(std::io::Error::other)??;
    measured
}

async fn measure(
    node: &Node,
    admin: SocketAddr,
    context: &Context,
    mailbox: Arc<Mailbox>,
    &Options { people, clients, .. }: &Options,
) -> Result<Measured, Error> {
    let wait = Wait::new(START_TIMEOUT, PROBE_INTERVAL);
    // A single node can be ready before it listens.
    while context.backend.ready().is_err() || TcpStream::connect(admin).await.is_err() {
        wait.pause("the node").await?;
    }
    let usage = async || {
        let mut admin = Connection::new(admin);
        let metrics = get(&mut admin, "/metrics").await?.body;
        let scrape = Scrape::parse(&String::from_utf8_lossy(metrics));
        let memory = Process::of(std::process::id())?.rss_bytes as f64;
        Ok::<_, Error>((scrape.sum("usher_wal_written_bytes_total", &[]), memory))
    };
    let (before, began, own) = (usage().await?, Instant::now(), context.clone());
    let crowd = on_one_thread(move || async move {
        let numbers = |client| (client..people).step_by(clients as usize);
        try_join_all((0..clients).map(|client| sign_in(&own, &mailbox, numbers(client)))).await
    });
    let work = async {
        crowd.await?;
        let (seconds, after) = (began.elapsed().as_secs_f64(), usage().await?);
        let written = node.rewrite_snapshot(SYSTEM_GROUP).await;
        written.map_err(|error| Error::Failed(format!("no snapshot was written: {error}")))?;
        Ok::<_, Error>((seconds, after))
    };
    let mut longest = Duration::ZERO;
    let (seconds, after) = tokio::select! {
        biased;
        error = probe(context, &mut longest) => return Err(error),
        measured = work => measured?,
    };
    let known = read_people(&*context.backend, |store, _| store.persons().count());
    if known != people as usize {
        return Err(Error::Failed(format!("{known} people have an account")));
    }
    let count = f64::from(people);
    Ok(Measured {
        people,
        per_second: count / seconds,
        log_bytes_each: (after.0 - before.0) / count,
        memory_bytes_each: (after.1 - before.1) / count,
        memory_peak_mib: process::memory_peak_mib(std::process::id()),
        longest_pause_ms: millis(longest),
    })
}

/// Proposes empty commands until one fails.
async fn probe(context: &Context, longest: &mut Duration) -> Error {
    loop {
        let (began, numbers) = (Instant::now(), Vec::new());
        if let Err(problem) = context.propose_people(PeopleCommand::FinishMails { numbers }).await {
            return refused(problem);
        }
        *longest = began.elapsed().max(*longest);
        tokio::time::sleep(PROBE_INTERVAL).await;
    }
}

/// Each person enters the code when the next has got theirs, so that its email is recorded first, as with real people.
async fn sign_in(context: &Context, mailbox: &Mailbox, numbers: impl Iterator<Item = u32>) -> Result<(), Error> {
    let challenges = Challenges::new(ChallengeMode::Off, true, &context.config.challenge_key);
    let mut previous = None;
    for number in numbers.map(Some).chain([None]) {
        let next = match number {
            Some(number) => Some(get_code(context, &challenges, mailbox, number).await?),
            None => None,
        };
        if let Some(request) = std::mem::replace(&mut previous, next) {
            sessions::start(context, None, None, request).await.map_err(refused)?;
        }
    }
    Ok(())
}

async fn get_code(
    context: &Context,
    challenges: &Challenges,
    mailbox: &Mailbox,
    number: u32,
) -> Result<SignInRequest, Error> {
    let (email, (tx, rx)) = (format!("visitor{number}@example.org"), oneshot::channel());
    mailbox.waiting().insert(email.clone(), tx);
    let requester = Requester {
        client: Some(AddressBlock::of_client(Ipv4Addr::from(number).into())),
        domain: None,
        response: ChallengeResponse {
            solution: None,
            captcha: None,
        },
    };
    let request = CodeRequest {
        early: false,
        email,
        language: Default::default(),
        return_to: Some(RETURN_TO.to_owned()),
    };
    let sent = codes::send(context, challenges, requester, |_| Ok(1), None, request);
    let sign_in_id = sent.await.map_err(refused)?.sign_in_id;
    let Ok(Ok(code)) = tokio::time::timeout(MAIL_TIMEOUT, rx).await else {
        return Err(Error::missing("a sign-in code"));
    };
    Ok(SignInRequest {
        sign_in_id,
        code,
        role: None,
    })
}

fn refused(problem: Problem) -> Error {
    Error::Failed(format!("{}: {}", problem.code().error, problem.detail()))
}
