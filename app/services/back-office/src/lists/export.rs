//! Output of a list: its first lines as JSON, or a file that is streamed while it is written.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::lists::{ListQuery, ListView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::rejections::unknown_event;
use bytes::Bytes;
use catalogue::EventRecord;
use futures::stream::{BoxStream, unfold};
use locale::format::LocalTime;
use spreadsheets::Writer;

use super::access::{events_with_right, record_access};
use super::columns::{json, spreadsheet_column};
use super::query::ListOptions;
use super::reader::{Kind, Reader};

/// Longer views are recorded in the audit log.
const UNAUDITED_LINES_MAX: usize = 100;

/// Lines of a workbook, without that of the columns' names and some sums.
pub(super) const WORKBOOK_LINES_MAX: u64 = 1_048_000;

/// While too many calculations wait, a list waits as well, so long at most.
const TRIES_MAX: u32 = 100;

const PAUSE: Duration = Duration::from_millis(200);

/// A list in the format that its query names.
pub enum List {
    /// The first lines, with the sums of all lines.
    View(ListView),
    /// A spreadsheet that is written while it is read.
    File {
        /// Name of the file without its extension.
        stem: String,
        format: spreadsheets::Kind,
        /// Ends after the first error; the file is then incomplete.
        chunks: BoxStream<'static, Result<Bytes, Problem>>,
    },
}

/// Reads the list `name`. Files and long views are recorded in the audit log.
pub async fn read(
    context: &Context,
    caller: &Caller,
    audit: &AuditContext,
    name: &str,
    query: ListQuery,
) -> Result<List, Problem> {
    let unknown = || {
        Problem::new(
            Code::NOT_FOUND,
            "attendees, orders, sales, journal, answers, sources or promo_codes",
        )
    };
    let kind = Kind::parse(name).ok_or_else(unknown)?;
    let mut options = ListOptions::parse(query)?;
    let is_of_whole_orders = matches!(kind, Kind::Journal | Kind::Sources | Kind::PromoCodes);
    if is_of_whole_orders && options.filter.chosen.day.is_some() {
        return Err(Problem::field("day", "this list counts whole orders"));
    }
    let task = match (kind, options.kind) {
        (Kind::Sources | Kind::PromoCodes, None) => Task::Revenue,
        (Kind::Sources | Kind::PromoCodes, Some(_)) => Task::Orders,
        _ => Task::People,
    };
    let records = events_with_right(context, caller, task, &options.events).await?;
    options.filter.chosen.check_day(&records)?;
    let names = names(kind, &records, options.filter.chosen.day.as_deref());
    let rights = context.rights(caller);
    options.filter.has_codes = records.iter().all(|it| rights.may(Task::Orders, it));
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
    }
    if options.kind == Some(spreadsheets::Kind::Xlsx) {
        check_length(context, &records)?;
    }
    let reader = Reader::new(context, kind, options.filter, records.clone());
    let export = Arc::new(Mutex::new(Export { reader, writer: None }));
    if options.is_by_name && kind == Kind::Attendees {
        while !step(context, &export, |it| it.reader.sort_by_name()).await? {}
    }
    if options.kind.is_some() || task == Task::People && options.limit > UNAUDITED_LINES_MAX {
        let form = options.kind.map_or("json", spreadsheets::Kind::extension);
        let what = format!("{} {form}", kind.name());
        record_access(context, audit, "list.export", &what, &records).await?;
    }
    match options.kind {
        None => view(context, export, options.limit).await.map(List::View),
        Some(format) => file(context, export, format, names).await,
    }
}

fn lock(export: &Mutex<Export>) -> MutexGuard<'_, Export> {
    export.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Runs a step of a list [`in_turn`]. Events are opened as they are reached, so only one archived event is held at a
/// time.
async fn step<T: Send + 'static>(
    context: &Context,
    export: &Arc<Mutex<Export>>,
    step: fn(&mut Export) -> Result<T, Problem>,
) -> Result<T, Problem> {
    let next = lock(export).reader.next_event();
    if let Some(event) = next {
        let open = context.open_event(event).await?.ok_or_else(unknown_event)?;
        lock(export).reader.enter(open);
    }
    in_turn(context, export, step).await
}

async fn view(context: &Context, export: Arc<Mutex<Export>>, limit: usize) -> Result<ListView, Problem> {
    let columns = lock(&export).reader.columns();
    let (mut lines, mut count) = (Vec::new(), 0);
    while let Some(next) = step(context, &export, |it| it.reader.next()).await? {
        count += next.len() as u64;
        let left = limit - lines.len();
        lines.extend(next.iter().take(left).map(|line| line.iter().map(json).collect()));
        if lines.len() == limit {
            lock(&export).reader.only_count();
        }
    }
    let sums = lock(&export).reader.sums();
    Ok(ListView {
        columns,
        lines,
        sums: sums.iter().map(|line| line.iter().map(json).collect()).collect(),
        count,
    })
}

async fn file(
    context: &Context,
    export: Arc<Mutex<Export>>,
    format: spreadsheets::Kind,
    (title, stem): (String, String),
) -> Result<List, Problem> {
    let columns: Vec<_> = lock(&export).reader.columns().iter().map(spreadsheet_column).collect();
    let writer = Writer::new(format, &title, &columns);
    let writer = writer.map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))?;
    lock(&export).writer = Some(writer);
    // A list that cannot be read is refused before anything is sent.
    let first = step(context, &export, Export::next).await?;
    let context = context.clone();
    let chunks = unfold(first, move |ready| {
        let (context, export) = (context.clone(), export.clone());
        async move {
            let chunk = Bytes::from(ready?);
            match step(&context, &export, Export::next).await {
                Ok(next) => Some((Ok(chunk), next)),
                Err(problem) => Some((Err(problem), None)),
            }
        }
    });
    Ok(List::File {
        stem,
        format,
        chunks: Box::pin(chunks),
    })
}

/// # Errors
/// A workbook could have too few lines.
fn check_length(context: &Context, records: &[Arc<EventRecord>]) -> Result<(), Problem> {
    // Of an archived event, only the number of orders is known without its file.
    let archived = records
        .iter()
        .filter_map(|it| context.backend.archived_event(it.plan.event));
    let mut lines: u64 = archived.map(|it| it.contents.orders).sum();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            let sold = records
                .iter()
                .map(|record| ledger.seats().counts(record.plan.event).sold);
            lines += sold.map(u64::from).sum::<u64>();
        })?;
    }
    if lines > WORKBOOK_LINES_MAX {
        let detail = format!("{lines} tickets are more than a workbook has lines; choose CSV, or fewer events");
        Err(Problem::field("format", detail))
    } else {
        Ok(())
    }
}

/// Runs `step` when it is its turn among the long calculations of the node, so that a running sale does not wait for
/// it.
pub(crate) async fn in_turn<W: Send + 'static, T: Send + 'static>(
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

/// A list that is being read.
struct Export {
    reader: Reader,
    /// `None` for JSON, and after the end of a file.
    writer: Option<Writer>,
}

impl Export {
    /// The next part of the file; `None` after the last one.
    fn next(&mut self) -> Result<Option<Vec<u8>>, Problem> {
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

/// The title on each page of the list, and the name of its file. Both have the date of the event, or of its chosen
/// `day`.
fn names(kind: Kind, records: &[Arc<EventRecord>], day: Option<&str>) -> (String, String) {
    let (name, details) = (kind.name(), &records[0].details);
    let day = details.days.iter().find(|it| Some(&*it.name) == day);
    let starts_at = day.map(|it| it.starts_at).or(details.starts_at);
    let ([record], Some(starts_at)) = (records, starts_at) else {
        return (records[0].name.clone(), name.to_owned());
    };
    let date = LocalTime::new(starts_at, &record.details.time_zone).civil_date();
    (format!("{}, {date}", record.name), format!("{name}-{date}"))
}
