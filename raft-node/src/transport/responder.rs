//! Sends the answer to one request back over the link on which the request came.

use bytes::Bytes;

use super::frame_queue::FrameQueue;
use super::peer::{Frame, Origin};
use super::wire::{ANSWER, REFUSED, Refused};

pub(crate) struct Responder {
    queue: FrameQueue,
    node: u64,
    /// The request's header, from which the answer's is made.
    request: Frame,
}

impl Responder {
    /// For a request that this `node` received; its payload is not kept.
    pub(crate) fn new(queue: FrameQueue, node: u64, request: &Frame) -> Self {
        let request = Frame {
            payload: Bytes::new(),
            trace: Bytes::new(),
            origin: None,
            ..*request
        };
        Self { queue, node, request }
    }

    /// Lets the answer carry this node's origin.
    pub(crate) fn with_origin(mut self, origin: Option<Origin>) -> Self {
        self.request.origin = origin;
        self
    }

    pub(crate) fn accept(self, payload: Bytes) {
        self.send(ANSWER, payload);
    }

    pub(crate) fn refuse(self, refused: &Refused) {
        self.send(ANSWER | REFUSED, refused.encode());
    }

    fn send(self, flags: u32, payload: Bytes) {
        let peer = self.request.from;
        let answer = Frame {
            kind: self.request.kind | flags,
            deadline_ms: 0,
            payload,
            from: self.node,
            to: peer,
            ..self.request
        };
        // The requester treats a lost answer as a timeout, so a full queue needs no other handling.
        let _ = self.queue.send(peer, answer);
    }
}
