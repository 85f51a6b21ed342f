//! The cache of rendered seat maps.

use std::cell::Cell;

use api::parts::{Rendered, Slot};
use bytes::Bytes;
use futures::FutureExt;

#[tokio::test]
async fn requests_that_arrive_while_a_map_is_rendered_share_the_next_rendering() {
    let (slot, renderings) = (Slot::default(), Cell::new(0));
    let render = || {
        renderings.set(renderings.get() + 1);
        let tag = renderings.get().to_string();
        let plain = Bytes::new();
        Ok::<_, ()>(Rendered {
            tag,
            age_ms: 0,
            plain,
            gzipped: None,
        })
    };
    let mut requests: Vec<_> = (0..50).map(|_| Box::pin(slot.render(|_| render()))).collect();
    let first = slot.render(|_| {
        for request in &mut requests {
            assert!(request.as_mut().now_or_never().is_none());
        }
        render()
    });
    assert_eq!(first.await.map(|map| map.tag), Ok("1".to_owned()));
    let maps = futures::future::join_all(requests).await;
    assert!(maps.iter().all(|map| map.as_ref().is_ok_and(|map| map.tag == "2")));
    assert_eq!(slot.render(|_| render()).await.map(|map| map.tag), Ok("3".to_owned()));
}
