//! Broadcasts of seat map changes.

use std::pin::pin;

use api::parts::{ChangeBroadcasts, GROUP_STREAMS_MAX, Update};
use futures::FutureExt;
use ledger::EventId;

/// Ten thousand streams that got an update at once delayed a purchase from 10 to 45 ms.
#[tokio::test]
async fn streams_get_an_update_in_groups_one_after_the_other() {
    let (broadcasts, event) = (ChangeBroadcasts::default(), EventId(1));
    let streams: Vec<_> = (0..200)
        .map(|_| broadcasts.subscribe(event, |_| Ok(())).expect("a stream").0)
        .collect();
    let waiting = || streams.iter().filter(|stream| stream.is_empty()).count();
    let mut sending = pin!(broadcasts.send(event, Update::KeepAlive));
    assert!(sending.as_mut().now_or_never().is_none());
    assert_eq!(waiting(), 200 - GROUP_STREAMS_MAX);
    sending.await;
    assert_eq!(waiting(), 0);
}

#[test]
fn a_broadcast_ends_with_its_last_stream() {
    let (broadcasts, event) = (ChangeBroadcasts::default(), EventId(1));
    let mut started = 0;
    let mut open = || {
        let start = |_| {
            started += 1;
            Ok(())
        };
        broadcasts.subscribe(event, start).expect("a stream")
    };
    let streams = [open(), open()];
    assert!(!broadcasts.remove_if_unused(event));
    drop(streams);
    assert!(broadcasts.remove_if_unused(event));
    drop(open());
    assert_eq!(started, 2, "the next stream starts another task");
}
