//! The progress of a rehearsal, and the alerts that the copy's live page shows.

use std::time::Duration;

use api_types::client::calls;
use api_types::live::AttentionKind;
use api_types::sale_health::TroubleCause;
use tokio::time::sleep;

use super::{Rehearsal, Trouble};
use crate::bench::harness::Error;

const INTERVAL: Duration = Duration::from_secs(2);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub struct Alert {
    pub name: String,
    /// When it first appeared, in words.
    pub when: String,
}

/// Ends only if the copy does not answer.
pub(super) async fn run(rehearsal: &Rehearsal<'_>) -> Error {
    loop {
        rehearsal.meter.sample();
        match shown_alerts(rehearsal).await {
            Ok(names) => names.into_iter().for_each(|it| note(rehearsal, it)),
            Err(error) => return error,
        }
        sleep(INTERVAL).await;
    }
}

async fn shown_alerts(rehearsal: &Rehearsal<'_>) -> Result<Vec<String>, Error> {
    let copy = &rehearsal.copy;
    let (health, attention) = if copy.is_tour() {
        let live = copy.send(calls::tour_live(&copy.nights[0])).await?;
        (live.health, live.attention)
    } else {
        let live = copy.send(calls::event_live(&copy.nights[0])).await?;
        (live.health, live.attention)
    };
    let trouble = health.and_then(|it| it.trouble).map(|it| match it.cause {
        TroubleCause::SlowCodes => Trouble::SlowEmails.name().to_owned(),
        TroubleCause::Unknown => "trouble with an unknown cause".to_owned(),
        cause => words(cause),
    });
    let others = attention.iter().map(|it| match it.kind {
        AttentionKind::SuspiciousOrders => Trouble::Reseller.name().to_owned(),
        kind => words(kind),
    });
    Ok(trouble.into_iter().chain(others).collect())
}

/// The API's name of a value, with spaces.
fn words(value: impl serde::Serialize) -> String {
    let name = serde_json::json!(value);
    name.as_str().unwrap_or_default().replace('_', " ")
}

fn note(rehearsal: &Rehearsal<'_>, name: String) {
    let mut alerts = rehearsal.alerts.borrow_mut();
    if alerts.iter().any(|it| it.name == name) {
        return;
    }
    let when = match (rehearsal.fans.trouble_since.get(), rehearsal.opened_at.get()) {
        (Some(start), _) => format!("{} s after the trouble began", start.elapsed().as_secs()),
        (None, Some(start)) => format!("{} s after the opening", start.elapsed().as_secs()),
        (None, None) => "before the opening".to_owned(),
    };
    let line = format!("The live page shows an alert: {name}, {when}");
    rehearsal.progress.print(&line);
    alerts.push(Alert { name, when });
}

impl Rehearsal<'_> {
    /// Prints the `status` at intervals until `work` is done.
    pub(super) async fn showing<T>(&self, status: impl Fn() -> String, work: impl Future<Output = T>) -> T {
        let mut work = Box::pin(work);
        loop {
            match tokio::time::timeout(PROGRESS_INTERVAL, &mut work).await {
                Ok(result) => return result,
                Err(_) => self.progress.print(&status()),
            }
        }
    }
}
