//! Counts what a node sends to its peers.

use std::sync::atomic::{AtomicU64, Ordering};

use super::peer::Frame;

/// Totals since the node started, over the requests and answers of all links.
#[derive(Debug, Default)]
pub struct Traffic {
    messages: AtomicU64,
    frames: AtomicU64,
    payload_bytes: AtomicU64,
}

impl Traffic {
    /// gRPC messages; each carries one or more frames.
    pub fn messages(&self) -> u64 {
        self.messages.load(Ordering::Relaxed)
    }

    /// Requests and answers.
    pub fn frames(&self) -> u64 {
        self.frames.load(Ordering::Relaxed)
    }

    /// Payload bytes of all frames, without the headers of frames, gRPC, TLS and TCP, and without snapshots,
    /// which have streams of their own.
    pub fn payload_bytes(&self) -> u64 {
        self.payload_bytes.load(Ordering::Relaxed)
    }

    pub(crate) fn count(&self, message: &[Frame]) {
        let bytes: usize = message.iter().map(|frame| frame.payload.len()).sum();
        self.messages.fetch_add(1, Ordering::Relaxed);
        self.frames.fetch_add(message.len() as u64, Ordering::Relaxed);
        self.payload_bytes.fetch_add(bytes as u64, Ordering::Relaxed);
    }
}
