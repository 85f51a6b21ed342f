//! Counts of the answers that each route of the public API has given in a run.

use std::collections::BTreeMap;
use std::sync::Mutex;

use api::Route;
use http::Method;

/// Number of answers by route and status.
type Counts = BTreeMap<(&'static str, u16), u64>;

pub struct RouteCalls {
    routes: Vec<Route>,
    counts: Mutex<Counts>,
}

impl Default for RouteCalls {
    fn default() -> Self {
        Self {
            routes: api::routes(),
            counts: Mutex::default(),
        }
    }
}

impl RouteCalls {
    /// Counts an answer. Requests to paths that are no route are not counted.
    pub fn count(&self, method: &Method, path: &str, status: u16) {
        let mut routes = self.routes.iter();
        let called = routes.find(|route| route.method == method && is_at(route.path, path));
        if let Some(route) = called {
            *self.lock().entry((route.name, status)).or_default() += 1;
        }
    }

    /// Answers with a status 2xx, for all routes.
    pub fn successes(&self) -> BTreeMap<&'static str, u64> {
        let counts = self.lock();
        let sum = |name: &'static str| {
            counts
                .range((name, 200)..(name, 300))
                .map(|(_, count)| count)
                .sum::<u64>()
        };
        self.routes.iter().map(|route| (route.name, sum(route.name))).collect()
    }

    /// Answers with any other status.
    pub fn others(&self) -> Counts {
        let mut counts = self.lock().clone();
        counts.retain(|(_, status), _| !(200..300).contains(status));
        counts
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Counts> {
        self.counts.lock().expect("no panic while it is locked")
    }
}

/// Whether a path belongs to a route such as `/api/v1/events/{id}`.
fn is_at(route: &str, path: &str) -> bool {
    let (mut route, mut path) = (route.split('/'), path.split('/'));
    loop {
        match (route.next(), path.next()) {
            (None, None) => return true,
            (Some(name), Some(word)) if name == word || name.starts_with('{') => {}
            _ => return false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_successful_answer_counts_for_the_route_that_gave_it() {
        let calls = RouteCalls::default();
        for (method, path) in [
            (Method::GET, "/api/v1/events"),
            (Method::GET, "/api/v1/events/7/seats"),
            (Method::PATCH, "/api/v1/events/7"),
            (Method::GET, "/api/v1/events/7/unknown"),
            (Method::PUT, "/api/v1/events/7"),
        ] {
            calls.count(&method, path, 200);
        }
        calls.count(&Method::DELETE, "/api/v1/events/7", 409);
        assert_eq!(calls.others(), BTreeMap::from([(("event_delete", 409), 1)]));
        let mut called = calls.successes();
        called.retain(|_, count| *count > 0);
        let expected = [("event_change", 1), ("events_list", 1), ("seats", 1)];
        assert_eq!(called, BTreeMap::from(expected));
    }
}
