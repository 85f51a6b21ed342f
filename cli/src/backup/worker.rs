//! The child process that takes one scheduled backup, and its supervision by the node.
//!
//! A backup replays the whole state. In a process of its own, a panic, a hanging mount or a lack of memory ends only
//! the backup. The job and a token for the node's private listener arrive on standard input, and the report leaves on
//! standard output.

use std::io;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use ops::admin_client::Identity;
use ops::backup::scheduled::{self, Job, Report};
use ops::backup::space::Disks;
use ops::exit_with_parent::parent_exited;
use server::admin::{Admin, backup_source};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;
use tokio::process::Command;

use super::history::Record;
use super::resources;
use crate::{CliError, failed, print_line};

/// A step in the node before each worker. If it fails, the backup fails too, and is not taken.
pub(crate) type Preparation = Box<dyn Fn() -> BoxFuture<'static, io::Result<()>> + Send + Sync>;

/// What `usher serve` adds to the backups of its node.
pub(crate) struct ShopBackups {
    pub(crate) prepare: Preparation,
    /// Where its backups are until they get a second place.
    pub(crate) own_dir: PathBuf,
}

/// `usher backup worker`.
pub(super) async fn run() -> Result<(), CliError> {
    if let Err(error) = resources::lower_priority() {
        tracing::warn!(%error, "cannot lower the priority of the backup");
    }
    let mut line = String::new();
    io::stdin().read_line(&mut line).map_err(failed)?;
    let (job, token): (Job, String) = serde_json::from_str(&line).map_err(failed)?;
    Identity {
        tls: None,
        api_key: Some(token),
    }
    .set();
    tokio::spawn(async {
        parent_exited().await;
        std::process::exit(1);
    });
    // Pruning is not watched, because it is what ends a shortage.
    let watch = |disks: Disks, so_far: &Report| {
        let mut report = so_far.clone();
        tokio::spawn(async move {
            report.warning = Report::failed(resources::disk_shortage(disks).await).warning;
            exit_with(&report);
        });
    };
    exit_with(&scheduled::run_watched(&job, watch).await)
}

/// Standard output stays locked, so that it gets only one report.
fn exit_with(report: &Report) -> ! {
    let _only = io::stdout().lock();
    print_line(&serde_json::to_string(report).expect("a report is plain data"));
    std::process::exit(0)
}

/// When a worker takes a backup.
#[derive(Clone, Copy)]
pub(super) enum Due {
    /// If the newest one is so many seconds old.
    After(i64),
    /// In any case, because the node is stopping.
    Last,
}

/// Runs a worker, and stops it if it takes too long or endangers the node.
pub(super) async fn supervise(
    admin: &Arc<Admin>,
    shop: Option<&ShopBackups>,
    record: &Record,
    due: Due,
) -> io::Result<Report> {
    let (config, settings) = (&admin.config, &admin.backups.settings(&admin.config));
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let mut token = [0; 16];
    getrandom::fill(&mut token).map_err(|error| io::Error::other(error.to_string()))?;
    let token = format!("{:032x}", u128::from_be_bytes(token));
    let founding = admin.replicas.catalogue.read(|catalogue, _, _| {
        let oldest = catalogue.audit_log().records().next()?;
        (oldest.number == 1).then(|| uuid::Uuid::from_u128(oldest.entry.id))
    });
    let work_dir = match &settings.work_dir {
        Some(dir) => dir.join(format!("backup-work-{}-{}", config.cluster_id, config.node_id)),
        None => config.data_dir.join("backup-work"),
    };
    let job = Job {
        kept_dir: Some(work_dir.with_added_extension("kept")),
        settings: settings.clone(),
        cluster: config.cluster_id,
        lineage: config.origin_cluster_id(),
        founding,
        node: config.node_id,
        source: listener.local_addr()?.to_string(),
        now_s: jiff::Timestamp::now().as_second(),
        due_after_s: match due {
            Due::After(seconds) => seconds,
            Due::Last => 0,
        },
        is_last: matches!(due, Due::Last),
        is_clock_doubtful: admin.context.backend.is_clock_doubtful(),
        keep_free_bytes: config.health.keep_free_mib << 20,
        data_dir: Some(config.data_dir.clone()),
        known_s: record.known_s,
        used_since_s: record.used_since_s,
        former_dir: shop.map(|shop| shop.own_dir.clone()),
    };
    clear(&work_dir).await?;
    let timeout_s = settings.timeout_s;
    let work = async {
        if let Some(shop) = shop {
            (shop.prepare)().await?;
        }
        run_child(&job, &token, &work_dir).await
    };
    let report = tokio::select! {
        biased;
        report = work => report,
        Err(error) = backup_source::serve(admin.clone(), listener, &token) => Err(error),
        error = resources::memory_shortage() => Err(error),
        () = tokio::time::sleep(Duration::from_secs(timeout_s.into())) => {
            Err(io::Error::other(format!("it took more than {timeout_s} s (backup.timeout_s)")))
        }
    };
    let cleared = clear(&work_dir).await;
    report.and_then(|report| cleared.map(|()| report))
}

/// Leaves an empty directory, without the files of a worker that was killed.
async fn clear(dir: &Path) -> io::Result<()> {
    let cleared = match tokio::fs::remove_dir_all(dir).await {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => tokio::fs::create_dir_all(dir).await,
    };
    cleared.map_err(|error| io::Error::other(format!("{}: {error}", dir.display())))
}

/// The running program, even if an upgrade has replaced its file.
fn this_program() -> io::Result<PathBuf> {
    if cfg!(target_os = "linux") {
        Ok("/proc/self/exe".into())
    } else {
        std::env::current_exe()
    }
}

/// Dropping the future kills the process.
async fn run_child(job: &Job, token: &str, work_dir: &Path) -> io::Result<Report> {
    let mut child = Command::new(this_program()?)
        .arg0("usher")
        .args(["backup", "worker"])
        .env("TMPDIR", work_dir)
        .env("TOKIO_WORKER_THREADS", "1")
        .env("RUST_LOG", "warn")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()?;
    // Stays open: the worker exits when it is closed.
    let mut input = child.stdin.take().expect("standard input is a pipe");
    let line = serde_json::to_string(&(job, token))? + "\n";
    input.write_all(line.as_bytes()).await?;
    let Output { status, stdout, .. } = child.wait_with_output().await?;
    if status.success() {
        Ok(serde_json::from_slice(&stdout)?)
    } else {
        Err(io::Error::other(format!("its process ended with {status}")))
    }
}
