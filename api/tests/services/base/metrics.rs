//! Request metrics by route and status.

use std::time::Duration;

use base::metrics::{Answer, Metrics, RouteSeries};

#[test]
fn every_status_of_a_route_is_counted_also_beyond_those_that_it_remembers() {
    let (metrics, series) = (Metrics::new(), RouteSeries::default());
    for status in (400..410).chain(400..410) {
        let answer = Answer {
            route: "reserve",
            status,
        };
        metrics.record_answer(&series, answer, Duration::ZERO);
    }
    let text = metrics.render();
    for status in 400..410 {
        let line = format!("usher_api_requests_total{{route=\"reserve\",status=\"{status}\"}} 2\n");
        assert!(text.contains(&line), "{text}");
    }
    assert!(text.contains("duration_seconds_count{kind=\"reserve\"} 20\n"), "{text}");
}
