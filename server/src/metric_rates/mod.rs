//! Request rates and latencies, computed from two scrapes of nodes' counters. `usher top` uses them for all
//! nodes, the operators' page for its own node.

mod scrape;

pub use self::scrape::Scrape;

/// Two scrapes of one node.
#[derive(Clone, Copy, Debug)]
pub struct ScrapePair<'a> {
    pub before: &'a Scrape,
    pub now: &'a Scrape,
}

/// Rates and latencies of the HTTP API over some nodes.
///
/// A latency is the upper bound of a histogram's bucket, which is infinite for the last one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ApiRates {
    /// Answered reservations, granted or not.
    pub reserves_per_s: f64,
    pub granted_per_s: f64,
    pub pays_per_s: f64,
    /// Median latency of reservations; `None` if there were none.
    pub reserve_p50_s: Option<f64>,
    /// 99th percentile.
    pub reserve_p99_s: Option<f64>,
    pub provider: ProviderRates,
}

/// What the payment provider does with the calls of the leaders on some nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ProviderRates {
    /// Calls of all kinds.
    pub calls_per_s: f64,
    /// Declined and otherwise refused authorizations.
    pub refused_per_s: f64,
    /// Calls without a usable answer, which are repeated.
    pub unanswered_per_s: f64,
    /// Latencies of authorizations, for which buyers wait.
    pub p50_s: Option<f64>,
    pub p99_s: Option<f64>,
}

const REQUESTS: &str = "usher_api_request_duration_seconds";
const PROVIDER_CALLS: &str = "usher_api_payment_call_duration_seconds";

impl ApiRates {
    /// From scrapes that were taken `seconds` apart.
    pub fn between(pairs: &[ScrapePair<'_>], seconds: f64) -> Self {
        let rate_of = |name: &str, labels: &[(&str, &str)]| {
            let count = |scrape: &Scrape| scrape.sum(name, labels);
            increase(pairs, count) / seconds.max(1e-3)
        };
        let rate = |labels: &[(&str, &str)]| rate_of("usher_api_requests_total", labels);
        let calls = |labels: &[(&str, &str)]| rate_of("usher_api_payment_calls_total", labels);
        let reserve = [("kind", "reserve")];
        let authorize = [("step", "authorize")];
        Self {
            reserves_per_s: rate(&[("route", "reserve")]),
            granted_per_s: rate(&[("route", "reserve"), ("status", "201")]),
            pays_per_s: rate(&[("route", "order_pay")]),
            reserve_p50_s: percentile(pairs, REQUESTS, &reserve, 50.0),
            reserve_p99_s: percentile(pairs, REQUESTS, &reserve, 99.0),
            provider: ProviderRates {
                calls_per_s: calls(&[]),
                refused_per_s: calls(&[("step", "authorize"), ("outcome", "refused")]),
                unanswered_per_s: calls(&[("outcome", "unknown")]),
                p50_s: percentile(pairs, PROVIDER_CALLS, &authorize, 50.0),
                p99_s: percentile(pairs, PROVIDER_CALLS, &authorize, 99.0),
            },
        }
    }
}

/// Sum of a counter's increases over all nodes. A counter that restarted at 0 counts as not increased.
fn increase(pairs: &[ScrapePair<'_>], count: impl Fn(&Scrape) -> f64) -> f64 {
    let each = pairs.iter();
    each.map(|pair| (count(pair.now) - count(pair.before)).max(0.0)).sum()
}

/// A percentile of a latency in seconds, from the increase of its histogram `name`; `None` without calls.
fn percentile(pairs: &[ScrapePair<'_>], name: &str, labels: &[(&str, &str)], percent: f64) -> Option<f64> {
    let mut bounds: Vec<f64> = pairs
        .iter()
        .flat_map(|pair| pair.now.buckets(name, labels))
        .map(|(bound, _)| bound)
        .collect();
    bounds.sort_by(f64::total_cmp);
    bounds.dedup();
    let counts = bounds.iter().map(|bound| {
        let within = |scrape: &Scrape| {
            let buckets = scrape.buckets(name, labels);
            let found = buckets.iter().find(|(other, _)| other == bound);
            found.map_or(0.0, |(_, count)| *count)
        };
        (*bound, increase(pairs, within))
    });
    let counts: Vec<(f64, f64)> = counts.collect();
    let total = counts.last().map(|(_, count)| *count)?;
    let rank = total * percent / 100.0;
    let bucket = counts.iter().find(|(_, count)| *count >= rank);
    bucket.filter(|_| total > 0.0).map(|(bound, _)| *bound)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs<'a>(before: &'a [Scrape], now: &'a [Scrape]) -> Vec<ScrapePair<'a>> {
        let pairs = before.iter().zip(now);
        pairs.map(|(before, now)| ScrapePair { before, now }).collect()
    }

    #[test]
    fn increases_are_summed_over_nodes_and_a_restart_does_not_count_negatively() {
        let before = ["a 10\n", "a 5\n", "a 100\n"].map(Scrape::parse);
        let now = ["a 12\n", "a 5\n", "a 3\n"].map(Scrape::parse);
        let count = |scrape: &Scrape| scrape.sum("a", &[]);
        assert_eq!(increase(&pairs(&before, &now), count), 2.0);
    }

    #[test]
    fn a_percentile_covers_the_requests_between_both_scrapes_on_all_nodes() {
        let histogram = |fast: u32, all: u32| {
            Scrape::parse(&format!(
                "usher_api_request_duration_seconds_bucket{{le=\"0.01\",kind=\"reserve\"}} {fast}\n\
                 usher_api_request_duration_seconds_bucket{{le=\"0.5\",kind=\"reserve\"}} {all}\n\
                 usher_api_request_duration_seconds_bucket{{le=\"+Inf\",kind=\"reserve\"}} {all}\n"
            ))
        };
        let before = [histogram(100, 200), histogram(0, 0)];
        let now = [histogram(149, 250), histogram(48, 50)];
        // Between the scrapes, 97 of 100 requests were fast.
        let both = pairs(&before, &now);
        let reserve = |pairs: &[ScrapePair<'_>], percent| percentile(pairs, REQUESTS, &[("kind", "reserve")], percent);
        assert_eq!(reserve(&both, 50.0), Some(0.01));
        assert_eq!(reserve(&both, 99.0), Some(0.5));
        assert_eq!(reserve(&pairs(&now, &now), 50.0), None);
        assert_eq!(percentile(&both, REQUESTS, &[("kind", "pay")], 50.0), None);
    }

    #[test]
    fn rates_are_read_from_the_labels_of_the_api_metrics() {
        let line = |route: &str, status: u16, count: u32| {
            format!("usher_api_requests_total{{route=\"{route}\",status=\"{status}\"}} {count}\n")
        };
        let before = [Scrape::default()];
        let lines = [
            line("reserve", 201, 6),
            line("reserve", 409, 2),
            line("order_pay", 200, 4),
        ];
        let now = [Scrape::parse(&lines.concat())];
        let rates = ApiRates::between(&pairs(&before, &now), 2.0);
        assert_eq!((rates.reserves_per_s, rates.granted_per_s), (4.0, 3.0));
        assert_eq!((rates.pays_per_s, rates.reserve_p50_s), (2.0, None));
        let metrics = base::metrics::Metrics::new();
        metrics.payments.count_call("authorize", "refused");
        metrics.payments.count_call("look_up", "unknown");
        let duration = std::time::Duration::from_millis(150);
        metrics.payments.observe_duration("authorize", duration);
        let now = [Scrape::parse(&metrics.render())];
        let provider = ApiRates::between(&pairs(&before, &now), 1.0).provider;
        let expected = ProviderRates {
            calls_per_s: 2.0,
            refused_per_s: 1.0,
            unanswered_per_s: 1.0,
            p50_s: Some(0.2),
            p99_s: Some(0.2),
        };
        assert_eq!(provider, expected);
        // These labels are names of routes.
        for route in ["reserve", "order_pay"] {
            assert!(api::routes().iter().any(|known| known.name == route), "{route}");
        }
    }
}
