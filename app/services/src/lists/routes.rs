//! Answers with a list: the first lines to look at, or a file that is sent while it is made.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use locale::format::LocalTime;
use spreadsheets::Writer;

use super::reader::{Kind, Reader};
use crate::Context;

/// Longer answers in JSON stand in the audit log.
pub const UNNOTED_MAX: usize = 100;

/// Lines of a workbook, without that of the columns' names and some sums.
const WORKBOOK_LINES_MAX: u64 = 1_048_000;

/// While too many calculations wait, a list waits as well, so long at most.
const TRIES_MAX: u32 = 100;

const PAUSE: Duration = Duration::from_millis(200);

/// # Errors
/// A workbook could have too few lines.
pub fn check_length(context: &Context, records: &[Arc<EventRecord>]) -> Result<(), Problem> {
    let mut lines = 0;
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            let sold = records
                .iter()
                .map(|record| ledger.seats().counts(record.plan.event).sold);
            lines += sold.map(u64::from).sum::<u64>();
        })?;
    }
    match lines > WORKBOOK_LINES_MAX {
        false => Ok(()),
        true => {
            let detail = format!(
                "{lines} tickets are more than a workbook has lines; choose CSV, or fewer events"
            );
            Err(Problem::field("format", detail))
        }
    }
}

/// Runs `step` when it is its turn among the long calculations of the node, so that a running sale does not wait for it.
pub async fn in_turn<W: Send + 'static, T: Send + 'static>(
    context: &Context,
    work: &Arc<Mutex<W>>,
    step: fn(&mut W) -> Result<T, Problem>,
) -> Result<T, Problem> {
    let mut tries = 0;
    loop {
        let shared = work.clone();
        let run = move || step(&mut shared.lock().unwrap_or_else(PoisonError::into_inner));
        match context.calculations.run(None, run).await.flatten() {
            Err(problem) if problem.code() == Code::OVERLOADED && tries < TRIES_MAX => {
                tries += 1;
                tokio::time::sleep(PAUSE).await;
            }
            done => return done,
        }
    }
}

/// A file that is being written.
pub struct Export {
    pub reader: Reader,
    /// `None` after the end.
    pub writer: Option<Writer>,
}

impl Export {
    /// The next part of the file; `None` after the last one.
    pub fn next(&mut self) -> Result<Option<Vec<u8>>, Problem> {
        let unwritten = |error: spreadsheets::WorkbookError| {
            tracing::error!(%error, "a list cannot be written");
            Problem::new(Code::INTERNAL, error.to_string())
        };
        let Some(mut writer) = self.writer.take() else {
            return Ok(None);
        };
        let Some(lines) = self.reader.next()? else {
            for sum in self.reader.sums() {
                writer.sum(&sum).map_err(unwritten)?;
            }
            return writer.finish().map(Some).map_err(unwritten);
        };
        for line in lines {
            writer.line(&line).map_err(unwritten)?;
        }
        let part = writer.take();
        self.writer = Some(writer);
        Ok(Some(part))
    }
}

/// What stands on each page of the list, and the name of its file.
pub fn names(kind: Kind, records: &[Arc<EventRecord>]) -> (String, String) {
    let name = kind.name();
    let ([record], Some(starts_at)) = (records, records[0].details.starts_at) else {
        return (records[0].name.clone(), name.to_owned());
    };
    let date = LocalTime::new(starts_at, &record.details.time_zone).civil_date();
    (format!("{}, {date}", record.name), format!("{name}-{date}"))
}
