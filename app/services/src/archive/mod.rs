//! The archive of finished events (ADR 0094).
//!
//! | module | contents |
//! |---|---|
//! | `policy` | which events are finished, and when they are archived |
//! | `request` | archiving and restoring on request |
//! | `worker`, `seal`, `restore` | the job of the system group's leader, and its two directions |
//! | `open`, `load`, `view` | archived events in memory, and the [`Context`](crate::Context) that shows one of them to other services |
//! | `locate` | the context for an event, an order or a ticket |
//! | `any_event`, `moves` | reads across live and archived events |

mod any_event;
mod load;
mod locate;
mod moves;
mod open;
mod policy;
mod request;
mod restore;
mod seal;
mod view;
mod worker;

pub(crate) use any_event::{AnyEvent, unknown_event};
use api_types::problem::{Code, Problem};
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::FileError;
use catalogue::text;
pub(crate) use moves::{MoveWatch, OpenEvent};
pub use open::OpenArchives;
pub use request::{request_archive, request_restore};
pub use worker::run_archive;

fn unreadable(error: FileError) -> Problem {
    match error {
        FileError::Blob(error) => error.into(),
        FileError::Format(_) => {
            tracing::error!(%error, "cannot read the archive");
            Problem::new(Code::INTERNAL, error.to_string())
        }
    }
}

/// Adds the event and the path of its file to a problem of reading that file.
fn in_file(archived: &ArchivedEvent, problem: &Problem) -> Problem {
    let path = format!("archives/{:032x}", archived.contents.file.0);
    in_path(archived, &path, problem)
}

fn in_path(archived: &ArchivedEvent, path: &str, problem: &Problem) -> Problem {
    let (event, reason) = (text::id(archived.event.0), problem.detail());
    let detail = format!("archived event {event}: {path}: {reason}");
    Problem::new(problem.code(), detail)
}

/// Runs `work` beside the runtime's threads.
async fn calculate<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let failed = || Err(Problem::new(Code::INTERNAL, "the calculation failed"));
    crate::blocking::run(work).await.unwrap_or_else(failed)
}
