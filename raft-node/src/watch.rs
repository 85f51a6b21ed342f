//! A watch channel that wakes its receivers in the order in which they began to wait.
//!
//! tokio's watch channel wakes them in a random order, whose generator is seeded from a process-wide counter.
//! The second simulation in a process would then differ from the first, so that a run could not be reproduced
//! from its seed (P10).

use std::collections::BTreeMap;
use std::future::Future;
use std::ops::Deref;
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, RwLock, RwLockReadGuard};
use std::task::{Context, Poll, Waker};

use openraft::async_runtime::watch::{self, RecvError, SendError};
use openraft::{OptionalSend, OptionalSync};

const POISONED: &str = "no holder of a watch's lock panics";

/// Opens a channel that starts with `value`.
pub fn channel<T>(value: T) -> (Sender<T>, Receiver<T>) {
    let shared = Arc::new(Shared {
        value: RwLock::new(value),
        wake_ups: AtomicU64::new(0),
        waiting: Mutex::new(Waiting {
            version: 0,
            senders: 1,
            receivers: 1,
            next_ticket: 0,
            wakers: BTreeMap::new(),
        }),
    });
    let receiver = Receiver {
        shared: shared.clone(),
        seen: 0,
    };
    (Sender { shared }, receiver)
}

struct Shared<T> {
    value: RwLock<T>,
    /// How often the waiting receivers were woken. Raised under the lock of `waiting`, and read without it.
    wake_ups: AtomicU64,
    waiting: Mutex<Waiting>,
}

struct Waiting {
    /// Raised after the value was written, so that a receiver that reads first the version and then the value
    /// never misses a change.
    version: u64,
    senders: usize,
    receivers: usize,
    next_ticket: u64,
    /// By ticket, which grows, so in order of arrival. A map, because thousands of connections may wait for
    /// one value.
    wakers: BTreeMap<u64, Waker>,
}

impl<T> Shared<T> {
    fn waiting(&self) -> MutexGuard<'_, Waiting> {
        self.waiting.lock().expect(POISONED)
    }

    fn announce(&self) {
        let mut waiting = self.waiting();
        waiting.version += 1;
        self.wake_all(waiting);
    }

    fn wake_all(&self, mut waiting: MutexGuard<'_, Waiting>) {
        self.wake_ups.fetch_add(1, Ordering::Release);
        let wakers = std::mem::take(&mut waiting.wakers);
        drop(waiting);
        wakers.into_values().for_each(Waker::wake);
    }
}

/// The sending half. The channel is closed when the last sender is dropped.
pub struct Sender<T> {
    shared: Arc<Shared<T>>,
}

impl<T> Sender<T> {
    /// Replaces the value and wakes all receivers.
    pub fn publish(&self, value: T) {
        *self.shared.value.write().expect(POISONED) = value;
        self.shared.announce();
    }

    /// Publishes a value if it differs from the current one.
    pub fn publish_if_new(&self, value: T)
    where
        T: PartialEq,
    {
        self.publish_if(|newest| {
            let new = *newest != value;
            *newest = value;
            new
        });
    }

    /// Lets `modify` change the value. Wakes the receivers if it returns true.
    pub fn publish_if(&self, modify: impl FnOnce(&mut T) -> bool) -> bool {
        let modified = modify(&mut self.shared.value.write().expect(POISONED));
        if modified {
            self.shared.announce();
        }
        modified
    }

    /// Reads the value; blocks writers while held.
    pub fn borrow(&self) -> Ref<'_, T> {
        Ref(self.shared.value.read().expect(POISONED))
    }

    /// A new receiver, for which the current value counts as seen.
    pub fn receiver(&self) -> Receiver<T> {
        let mut waiting = self.shared.waiting();
        waiting.receivers += 1;
        Receiver {
            seen: waiting.version,
            shared: self.shared.clone(),
        }
    }
}

impl<T> Clone for Sender<T> {
    fn clone(&self) -> Self {
        self.shared.waiting().senders += 1;
        Self {
            shared: self.shared.clone(),
        }
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let mut waiting = self.shared.waiting();
        waiting.senders -= 1;
        if waiting.senders == 0 {
            self.shared.wake_all(waiting);
        }
    }
}

/// The receiving half.
pub struct Receiver<T> {
    shared: Arc<Shared<T>>,
    seen: u64,
}

impl<T> Receiver<T> {
    /// Reads the value without counting it as seen; blocks writers while held.
    pub fn borrow(&self) -> Ref<'_, T> {
        Ref(self.shared.value.read().expect(POISONED))
    }

    /// Waits for a value that this receiver has not seen. Fails when the channel is closed.
    pub fn next_change(&mut self) -> Changed<'_, T> {
        Changed {
            receiver: self,
            queued: None,
        }
    }

    /// Waits until the value satisfies `wanted`, and returns it. `None` when the channel is closed.
    pub async fn until(&mut self, wanted: impl Fn(&T) -> bool) -> Option<T>
    where
        T: Clone,
    {
        loop {
            self.seen = self.shared.waiting().version;
            {
                let value = self.borrow();
                if wanted(&value) {
                    return Some(value.clone());
                }
            }
            if self.next_change().await.is_err() {
                return None;
            }
        }
    }

    /// Waits until the value satisfies `wanted`, and returns it. Never returns when the channel is closed
    /// before that: a task that waits in a loop would otherwise spin until it is aborted.
    pub async fn eventually(&mut self, wanted: impl Fn(&T) -> bool) -> T
    where
        T: Clone,
    {
        match self.until(wanted).await {
            Some(value) => value,
            None => std::future::pending().await,
        }
    }
}

impl<T> Clone for Receiver<T> {
    fn clone(&self) -> Self {
        self.shared.waiting().receivers += 1;
        Self {
            shared: self.shared.clone(),
            seen: self.seen,
        }
    }
}

impl<T> Drop for Receiver<T> {
    fn drop(&mut self) {
        self.shared.waiting().receivers -= 1;
    }
}

/// The value, locked for reading.
pub struct Ref<'a, T>(RwLockReadGuard<'a, T>);

impl<T> Deref for Ref<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// The future of [`Receiver::next_change`].
pub struct Changed<'a, T> {
    receiver: &'a mut Receiver<T>,
    queued: Option<Queued>,
}

/// A receiver's entry in [`Waiting::wakers`].
#[derive(Clone, Copy)]
struct Queued {
    ticket: u64,
    /// The entry exists as long as [`Shared::wake_ups`] has this value.
    wake_ups: u64,
    /// See [`waker_id`].
    waker: (usize, usize),
}

/// What [`Waker::will_wake`] compares. No other waker has this id while the channel holds a clone.
fn waker_id(waker: &Waker) -> (usize, usize) {
    let vtable = std::ptr::from_ref(waker.vtable());
    (waker.data().addr(), vtable.addr())
}

impl<T> Changed<'_, T> {
    /// The receiver's entry, unless it was woken.
    fn still_queued(&self) -> Option<Queued> {
        let wake_ups = self.receiver.shared.wake_ups.load(Ordering::Acquire);
        self.queued.filter(|queued| queued.wake_ups == wake_ups)
    }
}

impl<T> Future for Changed<'_, T> {
    type Output = Result<(), RecvError>;

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        let (this, waker) = (self.get_mut(), waker_id(cx.waker()));
        // Without the lock, because every request of every connection polls the node's stop signal.
        if this.still_queued().is_some_and(|it| it.waker == waker) {
            return Poll::Pending;
        }
        let shared = &*this.receiver.shared;
        let mut waiting = shared.waiting();
        if waiting.version != this.receiver.seen {
            this.receiver.seen = waiting.version;
            return Poll::Ready(Ok(()));
        }
        if waiting.senders == 0 {
            return Poll::Ready(Err(RecvError(())));
        }
        let ticket = this.still_queued().map_or(waiting.next_ticket, |it| it.ticket);
        waiting.next_ticket += 1;
        waiting.wakers.insert(ticket, cx.waker().clone());
        this.queued = Some(Queued {
            ticket,
            wake_ups: shared.wake_ups.load(Ordering::Relaxed),
            waker,
        });
        Poll::Pending
    }
}

impl<T> Drop for Changed<'_, T> {
    fn drop(&mut self) {
        if let Some(queued) = self.still_queued() {
            self.receiver.shared.waiting().wakers.remove(&queued.ticket);
        }
    }
}

/// The channel as part of openraft's runtime.
pub struct FifoWatch;

impl watch::Watch for FifoWatch {
    type Sender<T: OptionalSend + OptionalSync> = Sender<T>;
    type Receiver<T: OptionalSend + OptionalSync> = Receiver<T>;
    type Ref<'a, T: OptionalSend + 'a> = Ref<'a, T>;

    fn channel<T: OptionalSend + OptionalSync>(init: T) -> (Sender<T>, Receiver<T>) {
        channel(init)
    }
}

impl<T: OptionalSend + OptionalSync> watch::WatchSender<FifoWatch, T> for Sender<T> {
    fn send(&self, value: T) -> Result<(), SendError<T>> {
        if self.shared.waiting().receivers == 0 {
            return Err(SendError(value));
        }
        self.publish(value);
        Ok(())
    }

    fn send_if_modified<F>(&self, modify: F) -> bool
    where
        F: FnOnce(&mut T) -> bool,
    {
        self.publish_if(modify)
    }

    fn borrow_watched(&self) -> Ref<'_, T> {
        self.borrow()
    }

    fn subscribe(&self) -> Receiver<T> {
        self.receiver()
    }
}

impl<T: OptionalSend + OptionalSync> watch::WatchReceiver<FifoWatch, T> for Receiver<T> {
    async fn changed(&mut self) -> Result<(), RecvError> {
        self.next_change().await
    }

    fn borrow_watched(&self) -> Ref<'_, T> {
        self.borrow()
    }

    fn borrow_and_update(&mut self) -> Ref<'_, T> {
        self.seen = self.shared.waiting().version;
        Ref(self.shared.value.read().expect(POISONED))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::task::Wake;

    /// Appends its number to a log when it is woken.
    struct LoggingWaker {
        log: Arc<Mutex<Vec<usize>>>,
        number: usize,
    }

    impl Wake for LoggingWaker {
        fn wake(self: Arc<Self>) {
            self.log.lock().unwrap().push(self.number);
        }
    }

    #[test]
    fn receivers_are_woken_in_the_order_in_which_they_began_to_wait() {
        let (sender, receiver) = channel(0);
        let log = Arc::new(Mutex::new(Vec::new()));
        let mut receivers: Vec<_> = (0..20).map(|_| receiver.clone()).collect();
        let mut waits: Vec<_> = receivers.iter_mut().map(|r| r.next_change()).collect();
        for (number, wait) in waits.iter_mut().enumerate() {
            let waker = Waker::from(Arc::new(LoggingWaker {
                log: log.clone(),
                number,
            }));
            assert!(Pin::new(wait).poll(&mut Context::from_waker(&waker)).is_pending());
        }
        drop(waits.remove(7));
        sender.publish(1);
        let expected: Vec<usize> = (0..20).filter(|number| *number != 7).collect();
        assert_eq!(*log.lock().unwrap(), expected);
    }

    #[test]
    fn a_wait_that_is_polled_again_wakes_only_its_newest_waker_and_ends_with_the_channel() {
        let (sender, mut receiver) = channel(0);
        let log = Arc::new(Mutex::new(Vec::new()));
        let wakers = [0, 1].map(|number| {
            let log = log.clone();
            Waker::from(Arc::new(LoggingWaker { log, number }))
        });
        let poll =
            |wait: &mut Changed<'_, i32>, number: usize| Pin::new(wait).poll(&mut Context::from_waker(&wakers[number]));
        let mut wait = receiver.next_change();
        assert!([0, 0, 1, 1].iter().all(|it| poll(&mut wait, *it).is_pending()));
        sender.publish(1);
        assert_eq!(*log.lock().unwrap(), [1]);
        assert!(matches!(poll(&mut wait, 1), Poll::Ready(Ok(()))));
        assert!(poll(&mut wait, 1).is_pending());
        drop(sender);
        assert_eq!(*log.lock().unwrap(), [1, 1]);
        assert!(matches!(poll(&mut wait, 1), Poll::Ready(Err(_))));
    }

    #[test]
    fn a_value_published_before_the_wait_is_not_missed_and_a_closed_channel_is_reported() {
        let (sender, mut receiver) = channel(0);
        sender.publish(5);
        let mut cx = Context::from_waker(Waker::noop());
        assert!(Pin::new(&mut receiver.next_change()).poll(&mut cx).is_ready());
        assert!(Pin::new(&mut receiver.next_change()).poll(&mut cx).is_pending());
        drop(sender);
        assert!(matches!(
            Pin::new(&mut receiver.next_change()).poll(&mut cx),
            Poll::Ready(Err(_))
        ));
        assert_eq!(*receiver.borrow(), 5);
    }

    #[test]
    fn eventually_never_returns_when_the_channel_is_closed() {
        let (sender, mut receiver) = channel(0);
        sender.publish(5);
        let mut cx = Context::from_waker(Waker::noop());
        let mut wait = |wanted: i32| {
            let mut wait = std::pin::pin!(receiver.eventually(|value| *value == wanted));
            wait.as_mut().poll(&mut cx)
        };
        assert_eq!(wait(5), Poll::Ready(5));
        assert_eq!(wait(6), Poll::Pending);
        drop(sender);
        assert_eq!(wait(6), Poll::Pending);
        assert_eq!(wait(5), Poll::Ready(5));
    }
}
