//! `usher audit-log`: what operators and organizers changed.

use std::process::ExitCode;
use std::time::Duration;

use super::{CliError, interrupted, print_line};
use ops::admin_client::AdminClient;
use server::admin::{AuditLogView, AuditRecordView};

const FOLLOW_INTERVAL: Duration = Duration::from_secs(1);

/// Shows who changed what, and when.
///
/// Every successful change by an operator or organizer is recorded, together with the change itself. Refunds
/// and leader transfers are recorded when they are requested. Records are numbered without gaps.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Only records since this time: 2026-11-22T18:00:00Z, or how long ago: 15m, 12h, 30d.
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
    /// Continue with new records until Ctrl-C.
    #[arg(long)]
    pub follow: bool,
    /// Print one JSON object per line instead of a table.
    #[arg(long)]
    pub json: bool,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let since_ms = args.since.as_deref().map(since_ms).transpose()?;
    let client = AdminClient::new(&args.admin)?;
    tokio::select! {
        biased;
        () = interrupted() => Ok(ExitCode::SUCCESS),
        result = print_records(&args, &client, since_ms.unwrap_or(0)) => result,
    }
}

async fn print_records(args: &Args, client: &AdminClient, since_ms: u64) -> Result<ExitCode, CliError> {
    let (mut from, mut expected) = (0, 1);
    loop {
        let path = format!("/admin/trail?from={from}&since_ms={since_ms}");
        let view: AuditLogView = client.get_json(&path).await?;
        for record in &view.records {
            if since_ms == 0 && record.number > expected && !args.json {
                let last = record.number - 1;
                print_line(&format!("(no node has records {expected} to {last})"));
            }
            expected = record.number + 1;
            print_line(&if args.json {
                serde_json::to_string(record).expect("records are plain data")
            } else {
                line(record)
            });
        }
        from = view.next;
        if view.more {
            continue;
        }
        if !args.follow {
            return Ok(ExitCode::SUCCESS);
        }
        tokio::time::sleep(FOLLOW_INTERVAL).await;
    }
}

fn line(record: &AuditRecordView) -> String {
    let actor = match (record.name.as_str(), record.role.as_str()) {
        ("", "") => record.by.clone(),
        (name, role) => format!("{} {name} ({role})", record.by),
    };
    format!(
        "{:>6}  {}  {:<16}  {}  by {actor}, request {}",
        record.number, record.at, record.action, record.about, record.request
    )
}

/// The time in ms since the epoch. 0 means all records.
pub(crate) fn since_ms(text: &str) -> Result<u64, CliError> {
    if let Some(time) = catalogue::text::parse_time(text) {
        return Ok(time.0);
    }
    let ago_s = super::key::parse_duration_s(text);
    let ago_s = ago_s.map_err(|why| CliError::Invalid(format!("--since {text}: {why}")))?;
    Ok(now_ms().saturating_sub(ago_s.saturating_mul(1_000)))
}

/// This machine's time, in milliseconds since the Unix epoch.
pub(crate) fn now_ms() -> u64 {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    now.map_or(0, |since| u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}
