//! Organizers who watch the sale during a load run, as the page in their browsers does (`web/assets/shop/live.js`).

use std::net::SocketAddr;
use std::time::Duration;

use http_client::{Connection, Request};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::task::JoinSet;

use crate::bench::harness::Error;
use crate::client::now_ms;

const PAUSE: Duration = Duration::from_millis(500);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// How old figures were at the moment when the next ones replaced them, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ages {
    pub(crate) median: u64,
    pub(crate) most: u64,
}

/// Watches until it is dropped.
pub(crate) struct Watchers {
    tasks: JoinSet<Error>,
    ages: UnboundedReceiver<u64>,
}

impl Watchers {
    /// `organizer` is the `Authorization` header line of the event's organizer.
    pub(crate) fn start(targets: &[SocketAddr], count: usize, event: &str, organizer: &str) -> Self {
        let cookie = organizer_cookie(organizer);
        let path = format!("/organizer/events/{event}/live");
        let (report, ages) = unbounded_channel();
        let mut tasks = JoinSet::new();
        for number in 0..count {
            let target = targets[number % targets.len()];
            let (path, cookie, report) = (path.clone(), cookie.clone(), report.clone());
            tasks.spawn(async move { watch(target, &path, &cookie, &report).await });
        }
        Self { tasks, ages }
    }

    /// Discards earlier samples, such as those of the warm-up.
    pub(crate) fn begin(&mut self) {
        while self.ages.try_recv().is_ok() {}
    }

    /// `None` without any sample.
    ///
    /// # Errors
    /// One of them got no figures.
    pub(crate) fn finish(&mut self) -> Result<Option<Ages>, Error> {
        if let Some(ended) = self.tasks.try_join_next() {
            return Err(ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic.into_panic())));
        }
        let mut ages: Vec<u64> = std::iter::from_fn(|| self.ages.try_recv().ok()).collect();
        ages.sort_unstable();
        let most = ages.last().copied();
        Ok(most.map(|most| Ages {
            median: ages[ages.len() / 2],
            most,
        }))
    }
}

/// The header line with which pages identify the organizer of this `Authorization` line.
pub(crate) fn organizer_cookie(organizer: &str) -> String {
    let token = organizer.trim().rsplit(' ').next().unwrap_or_default();
    format!("Cookie: usher_organizer={token}\r\n")
}

async fn watch(target: SocketAddr, path: &str, cookie: &str, report: &UnboundedSender<u64>) -> Error {
    let mut connection = Connection::new(target);
    let mut shown = None;
    loop {
        let request = Request::get(path).with_headers(cookie);
        let reply = match connection.call(&request, REQUEST_TIMEOUT).await {
            Ok(reply) => reply,
            Err(source) => return Error::call("the live figures", source),
        };
        let Some(read_at) = read_at(reply.body).filter(|_| reply.status == 200) else {
            return Error::unexpected("the live figures", reply.status, reply.body);
        };
        if let Some(before) = shown.replace(read_at) {
            let age = now_ms().saturating_sub(before).unsigned_abs();
            // The receiver is dropped when the run is over.
            let _ = report.send(age);
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// When the figures of a page were read, in milliseconds since the Unix epoch.
fn read_at(page: &[u8]) -> Option<i64> {
    let page = std::str::from_utf8(page).ok()?;
    let (_, rest) = page.split_once("<time datetime=\"")?;
    let (time, _) = rest.split_once('"')?;
    let time: jiff::Timestamp = time.parse().ok()?;
    Some(time.as_millisecond())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_says_when_its_figures_were_read() {
        let page = b"As of <time datetime=\"2027-01-01T00:00:01.500Z\">";
        assert_eq!(read_at(page), Some(1_798_761_601_500));
        assert_eq!(read_at(b"<h1>Sign in</h1>"), None);
    }
}
