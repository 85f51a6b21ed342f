//! Requests to the writer, and how queued ones form a batch.

use std::io;

use futures::channel::{mpsc, oneshot};

use super::closed;
use super::record::{EntryId, Record};

/// Record bytes after which a batch is written although more requests are queued.
const BATCH_BYTES: usize = 4 << 20;

/// Called once, when the request is durable or has failed.
pub(crate) type Completion = Box<dyn FnOnce(io::Result<()>) + Send>;

pub(super) enum Request {
    Write(Write),
    /// Write and sync all earlier requests, stop, and report it.
    Stop(oneshot::Sender<()>),
    Inspect(Inspection),
}

/// A request for the extent of the log, after all earlier requests are written.
pub(super) struct Inspection {
    /// A segment to replace. The writer does one step towards that before it answers.
    pub(super) damaged: Option<u64>,
    pub(super) answer: oneshot::Sender<io::Result<Extent>>,
}

/// Sequence numbers of the first and the last segment.
#[derive(Clone, Copy)]
pub(super) struct Extent {
    pub(super) oldest: u64,
    pub(super) open: u64,
    /// Offset up to which the open segment is durable.
    pub(super) synced: u32,
}

/// Records of one group, to be written in this order.
pub(super) struct Write {
    pub(super) group: u32,
    pub(super) records: Vec<Record>,
    /// How far the group was known to have committed; `None` when the sender did not look it up. Part of the
    /// request, so that the writer need not lock the group's log.
    pub(super) committed: Option<EntryId>,
    /// Whether `done` requires a sync. Without it, the records become durable with the next sync.
    pub(super) durable: bool,
    pub(super) done: Option<Completion>,
}

impl Request {
    /// Completes the request with the error of a closed log.
    pub(super) fn fail_closed(self) {
        if let Self::Write(Write { done: Some(done), .. }) = self {
            done(Err(closed()));
        }
    }
}

/// Requests that are written and synced together.
pub(super) struct Batch {
    pub(super) writes: Vec<Write>,
    /// Present when the writer has to stop after this batch.
    pub(super) stop: Option<oneshot::Sender<()>>,
    /// To be answered after this batch.
    pub(super) inspection: Option<Inspection>,
}

impl Batch {
    /// `first` and what is queued now, up to [`BATCH_BYTES`].
    pub(super) fn collect(first: Request, queue: &mut mpsc::UnboundedReceiver<Request>) -> Self {
        let mut writes = Vec::new();
        let (mut bytes, mut stop, mut inspection) = (0, None, None);
        let mut next = Some(first);
        while let Some(request) = next {
            match request {
                Request::Stop(sender) => {
                    stop = Some(sender);
                    break;
                }
                Request::Inspect(request) => {
                    inspection = Some(request);
                    break;
                }
                Request::Write(write) => {
                    bytes += write.records.iter().map(Record::size).sum::<usize>();
                    writes.push(write);
                }
            }
            next = if bytes < BATCH_BYTES {
                queue.try_recv().ok()
            } else {
                None
            };
        }
        Self {
            writes,
            stop,
            inspection,
        }
    }
}
