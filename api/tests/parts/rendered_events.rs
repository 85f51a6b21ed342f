//! The cache of rendered events.

use api::parts::RenderedEvents;
use api_types::events::CountsView;
use bytes::Bytes;
use ledger::EventId;
use sale::events::browse::EventRevision;

#[test]
fn a_document_is_used_again_until_the_event_changes() {
    let rendered = RenderedEvents::default();
    let revision = |version, held| EventRevision {
        sells_in_phases: false,
        next_area_change: None,
        version,
        sale: "open",
        has_hall: false,
        house: 0,
        by_section: vec![CountsView {
            held,
            ..CountsView::default()
        }],
    };
    let get = |event, revision, text: &'static str| {
        rendered.get(EventId(event), &revision, || Ok::<_, ()>(Bytes::from(text)))
    };
    assert_eq!(get(1, revision(1, 0), "new"), Ok("new".into()));
    assert_eq!(get(1, revision(1, 0), "again"), Ok("new".into()));
    assert_eq!(get(2, revision(1, 0), "other"), Ok("other".into()));
    assert_eq!(get(1, revision(1, 4), "held"), Ok("held".into()));
    assert_eq!(get(1, revision(2, 4), "renamed"), Ok("renamed".into()));
}
