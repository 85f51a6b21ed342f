//! Read access to the archive of finished events, and requests to archive or restore one (ADR 0094). The job is in
//! `back_office::archive`.

mod any_event;
mod load;
mod locate;
mod moves;
pub mod policy;
mod request;
mod view;

use api_types::problem::{Code, Problem};
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::FileError;
use catalogue::text;

pub use any_event::AnyEvent;
pub use moves::{MoveWatch, OpenEvent};
pub use request::{request_archive, request_restore};

pub fn unreadable(error: FileError) -> Problem {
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
pub async fn calculate<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let failed = || Err(Problem::new(Code::INTERNAL, "the calculation failed"));
    crate::blocking::run(work).await.unwrap_or_else(failed)
}
