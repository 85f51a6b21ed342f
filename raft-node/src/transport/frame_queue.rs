//! One direction of a link: a bounded queue of frames, and the stream of messages that drains it.
//!
//! Frames that were queued while the previous message was being sent go into the next one together. So a busy
//! link sends few large messages, and an idle one sends at once.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures::Stream;
use tokio::sync::mpsc;

use super::peer::{Frame, Frames};
use super::traffic::Traffic;
use crate::link_faults::{FrameInfo, LinkFaults, Verdict};

const FRAMES_PER_MESSAGE_MAX: usize = 512;
/// A message is closed once it holds this many bytes; its last frame may exceed it.
const BYTES_SOFT_MAX: usize = 1 << 20;

/// The sending end. Clones share one queue.
#[derive(Clone)]
pub(crate) struct FrameQueue {
    from: u64,
    queue: mpsc::Sender<Frame>,
    faults: Option<Arc<dyn LinkFaults>>,
}

/// Why a frame was not queued.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum NotSent {
    Full,
    /// The stream was dropped, because the connection ended.
    Closed,
}

impl FrameQueue {
    pub(crate) fn new(
        from: u64,
        frames_max: usize,
        faults: Option<Arc<dyn LinkFaults>>,
        traffic: &Arc<Traffic>,
    ) -> (Self, FrameStream) {
        let (sender, receiver) = mpsc::channel(frames_max);
        let queue = Self {
            from,
            queue: sender,
            faults,
        };
        let stream = FrameStream {
            queue: receiver,
            traffic: traffic.clone(),
        };
        (queue, stream)
    }

    /// Queues a frame for a peer. Never waits.
    pub(crate) fn send(&self, to: u64, frame: Frame) -> Result<(), NotSent> {
        let Some(faults) = &self.faults else {
            return self.push(frame);
        };
        let verdict = faults.judge(FrameInfo {
            from: self.from,
            to,
            group: frame.group,
            kind: frame.kind,
            bytes: frame.payload.len(),
        });
        match verdict {
            Verdict::Deliver => self.push(frame),
            Verdict::Drop => Ok(()),
            Verdict::Duplicate => {
                self.push(frame.clone())?;
                self.push(frame)
            }
            Verdict::Delay(delay) => {
                self.push_later(frame, delay);
                Ok(())
            }
            Verdict::Repeat(delay) => {
                self.push_later(frame.clone(), delay);
                self.push(frame)
            }
        }
    }

    // Detached: the task ends with the delay, and exists only in tests.
    fn push_later(&self, frame: Frame, delay: Duration) {
        let queue = self.queue.downgrade();
        tokio::spawn(async move {
            tokio::time::sleep(delay).await;
            if let Some(queue) = queue.upgrade() {
                // A full queue loses the frame, as a network might.
                let _ = queue.try_send(frame);
            }
        });
    }

    fn push(&self, frame: Frame) -> Result<(), NotSent> {
        self.queue.try_send(frame).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => NotSent::Full,
            mpsc::error::TrySendError::Closed(_) => NotSent::Closed,
        })
    }
}

/// The receiving end, as a stream of messages. Ends when all clones of the [`FrameQueue`] are dropped.
pub(crate) struct FrameStream {
    queue: mpsc::Receiver<Frame>,
    traffic: Arc<Traffic>,
}

impl FrameStream {
    fn poll_message(&mut self, cx: &mut Context<'_>) -> Poll<Option<Frames>> {
        let Some(first) = std::task::ready!(self.queue.poll_recv(cx)) else {
            return Poll::Ready(None);
        };
        let mut bytes = first.payload.len();
        let mut frames = Vec::with_capacity(FRAMES_PER_MESSAGE_MAX.min(1 + self.queue.len()));
        frames.push(first);
        while frames.len() < FRAMES_PER_MESSAGE_MAX && bytes < BYTES_SOFT_MAX {
            let Ok(frame) = self.queue.try_recv() else {
                break;
            };
            bytes += frame.payload.len();
            frames.push(frame);
        }
        self.traffic.count(&frames);
        Poll::Ready(Some(Frames { frames }))
    }
}

impl Stream for FrameStream {
    type Item = Frames;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Frames>> {
        self.poll_message(cx)
    }
}

/// A [`FrameStream`] in the type that a gRPC service returns.
pub(crate) struct AnswerStream(pub(crate) FrameStream);

impl Stream for AnswerStream {
    type Item = Result<Frames, tonic::Status>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0.poll_message(cx).map(|message| message.map(Ok))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::task::Waker;

    fn frame(request: u64, bytes: usize) -> Frame {
        Frame {
            request,
            payload: vec![0; bytes].into(),
            ..Frame::default()
        }
    }

    fn numbers(stream: &mut FrameStream) -> Vec<u64> {
        match stream.poll_message(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(Some(message)) => message.frames.iter().map(|f| f.request).collect(),
            _ => Vec::new(),
        }
    }

    #[test]
    fn queued_frames_are_sent_in_one_message_in_order_and_a_full_queue_refuses_more() {
        let traffic = Arc::default();
        let (queue, mut stream) = FrameQueue::new(1, 4, None, &traffic);
        for request in 1..=4 {
            queue.send(2, frame(request, 10)).unwrap();
        }
        assert_eq!(queue.send(2, frame(5, 10)), Err(NotSent::Full));
        assert_eq!(numbers(&mut stream), [1, 2, 3, 4]);
        queue.send(2, frame(6, BYTES_SOFT_MAX)).unwrap();
        queue.send(2, frame(7, 1)).unwrap();
        assert_eq!(numbers(&mut stream), [6]);
        assert_eq!(numbers(&mut stream), [7]);
        let sent = (traffic.messages(), traffic.frames(), traffic.payload_bytes());
        assert_eq!(sent, (3, 6, 40 + BYTES_SOFT_MAX as u64 + 1));
        drop(stream);
        assert_eq!(queue.send(2, frame(8, 1)), Err(NotSent::Closed));
    }

    struct ScriptedFaults(std::sync::Mutex<Vec<Verdict>>);

    impl LinkFaults for ScriptedFaults {
        fn judge(&self, _: FrameInfo) -> Verdict {
            self.0.lock().unwrap().remove(0)
        }
    }

    #[test]
    fn link_faults_are_applied_to_each_frame() {
        let script = vec![Verdict::Drop, Verdict::Duplicate, Verdict::Deliver];
        let faults = Arc::new(ScriptedFaults(std::sync::Mutex::new(script)));
        let (queue, mut stream) = FrameQueue::new(1, 10, Some(faults), &Arc::default());
        for request in 1..=3 {
            queue.send(2, frame(request, 1)).unwrap();
        }
        assert_eq!(numbers(&mut stream), [2, 2, 3]);
    }
}
