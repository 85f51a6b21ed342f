//! Comparison of this machine's clock with the header `Date` of a server that the settings name.

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use axum::http::Uri;
use base::alarms::{AlarmKind, Alarms};
use jiff::fmt::rfc2822::DateTimeParser;
use raft_node::platform::Platform;
use service_client::{Client, Limits, Request, system_trust};
use tokio::time::sleep;

use super::UNANSWERED_MAX;
use crate::config::Config;

/// A header has whole seconds, and a server's own clock can be slightly off.
const OFFSET_S_MAX: u64 = 5;
const LIMITS: Limits = Limits::with_deadline(Duration::from_secs(10));
/// After a boot, the system's time service needs a moment.
const FIRST_PAUSE: Duration = Duration::from_mins(1);
const INTERVAL: Duration = Duration::from_hours(1);
/// Time between comparisons while the clock is wrong, or the server does not answer.
const DOUBT_INTERVAL: Duration = Duration::from_mins(5);

/// The server with which the clock is compared.
pub struct Reference {
    url: String,
    ca: Option<PathBuf>,
}

pub struct Offset {
    pub host: String,
    /// By how many seconds this machine's clock is ahead at least; negative if it is behind.
    pub ahead_s: i64,
}

impl Offset {
    pub fn is_wrong(&self) -> bool {
        self.ahead_s.unsigned_abs() > OFFSET_S_MAX
    }
}

impl fmt::Display for Offset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let direction = if self.ahead_s > 0 { "ahead of" } else { "behind" };
        let span = span(self.ahead_s.unsigned_abs());
        write!(f, "is {span} {direction} {}", self.host)
    }
}

/// A duration in its largest sensible unit, rounded down.
pub fn span(seconds: u64) -> String {
    match seconds {
        0..120 => format!("{seconds} s"),
        120..7_200 => format!("{} minutes", seconds / 60),
        7_200..172_800 => format!("{} hours", seconds / 3_600),
        _ => format!("{} days", seconds / 86_400),
    }
}

impl Reference {
    /// The ACME directory, or else the first beacon. A development node never calls its beacons.
    pub fn of(config: &Config) -> Option<Self> {
        let (url, ca) = match &config.acme {
            Some(acme) => (&acme.directory, acme.ca.clone()),
            None => (config.beacon_urls.first().filter(|_| !config.dev)?, None),
        };
        let url = url.clone();
        Some(Self { url, ca })
    }

    /// # Errors
    /// Why the server's time is unknown.
    pub async fn compare(&self) -> Result<Offset, String> {
        let read = |file: &PathBuf| std::fs::read(file).map_err(|error| format!("{}: {error}", file.display()));
        let ca = self.ca.as_ref().map(read).transpose()?;
        let uri = self.url.parse::<Uri>().map_err(|error| error.to_string())?;
        let host = uri.host().unwrap_or_default().to_owned();
        let client = Client::new(&uri, &system_trust(ca.as_deref())?, LIMITS)?;
        let now_s = || (Platform::os_clock().now_ms() / 1_000).cast_signed();
        let sent_s = now_s();
        let answer = client.call(&Request::get(uri.path())).await;
        let answer = answer.map_err(|error| format!("{host}: {error}"))?;
        let received_s = now_s();
        let header = |name: &str| answer.headers.get(name)?.to_str().ok();
        let date = header("date").and_then(|text| DateTimeParser::new().parse_timestamp(text).ok());
        let date = date.ok_or_else(|| format!("{host} does not tell its time"))?;
        // A cache may keep the date of the original answer, and then adds its age.
        let age_s = header("age").and_then(|text| text.parse::<u32>().ok());
        let earliest_s = date.as_second();
        let latest_s = earliest_s + i64::from(age_s.unwrap_or(0));
        let ahead_s = (sent_s - latest_s).max(0) + (received_s - earliest_s).min(0);
        Ok(Offset { host, ahead_s })
    }

    /// Runs until it is dropped.
    pub(super) async fn watch(self, alarms: Alarms) {
        let (mut pause, mut unanswered) = (FIRST_PAUSE, 0);
        loop {
            sleep(pause).await;
            pause = self.check(&alarms, &mut unanswered).await;
        }
    }

    /// Returns the time until the next check.
    async fn check(&self, alarms: &Alarms, unanswered: &mut u32) -> Duration {
        match self.compare().await {
            Ok(offset) => {
                *unanswered = 0;
                let cause = offset.is_wrong().then(|| format!("this machine's clock {offset}"));
                alarms.report(AlarmKind::Clock, "", cause);
                if !offset.is_wrong() {
                    return INTERVAL;
                }
            }
            Err(why) => {
                *unanswered = unanswered.saturating_add(1);
                if *unanswered >= UNANSWERED_MAX {
                    alarms.report_unchecked(AlarmKind::Clock, "", &why);
                }
            }
        }
        DOUBT_INTERVAL
    }
}

#[cfg(test)]
mod tests {
    use axum::Router;
    use axum::http::header::DATE;
    use axum::routing::get;
    use tokio::net::TcpListener;

    use super::*;

    #[tokio::test]
    async fn a_wrong_clock_is_a_problem_until_it_agrees_and_an_unknown_one_is_unchecked() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("its address");
        let router = Router::new()
            .route("/past", get(async || [(DATE, "Wed, 01 Jan 2020 00:00:00 GMT")]))
            .route("/invalid", get(async || [(DATE, "soon")]))
            .route("/now", get(async || ""));
        tokio::spawn(axum::serve(listener, router).into_future());
        let (alarms, mut unanswered) = (Alarms::default(), 0);
        for (path, expected) in [
            ("past", Some(AlarmKind::Clock)),
            ("now", None),
            ("invalid", None),
            ("invalid", None),
            ("invalid", Some(AlarmKind::Unchecked)),
            ("now", None),
        ] {
            let url = format!("http://{address}/{path}");
            Reference { url, ca: None }.check(&alarms, &mut unanswered).await;
            assert_eq!(alarms.found().first().map(|it| it.kind), expected, "{path}");
        }
    }
}
