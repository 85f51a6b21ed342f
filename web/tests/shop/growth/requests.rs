//! The benchmark's requests, from the tables of routes and pages.
//!
//! A request has the name of its route, or the path of its page. A word after the name makes a variant. Words in
//! capitals are placeholders, which [`House`](super::house::House) fills. A read without a query needs no entry in
//! `requests.json`.

use std::collections::BTreeMap;

use api::auth::access::Access;
use http::Method;
use serde::Deserialize;
use serde_json::Value;
use test_server::TestServer;

use crate::header_sizes::paths;
use crate::shop;

const OWN: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tests/shop/growth/requests.json"
);
/// The queries and bodies of the API's access tests, which serve as defaults.
const SHARED: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../api/tests/limited_members/requests.json"
);

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Entry {
    /// Replaces the default of the path's parameter.
    pub id: Option<String>,
    pub query: Option<String>,
    pub body: Option<Value>,
    /// A table as the body: its header, a line, and the usual number of lines.
    pub file: Option<(String, String, usize)>,
    /// Requests that are sent before it, and are not timed. Their answers fill its placeholders.
    pub after: Vec<String>,
    /// Whether it is sent by a buyer who has done nothing yet.
    pub new_buyer: bool,
}

#[derive(Deserialize)]
struct File {
    /// The requests that fill a house, each with its usual number.
    fill: Vec<(String, usize)>,
    /// Beginnings of names, by the reason for which they are not timed.
    untimed: BTreeMap<String, Vec<String>>,
    requests: BTreeMap<String, Entry>,
}

pub struct Target {
    pub method: Method,
    path: String,
    /// `None` for a page.
    pub access: Option<Access>,
}

impl Target {
    /// The path with placeholders; `None` if a parameter has no default.
    pub fn path(&self, id: Option<&str>) -> Option<String> {
        let mut segments: Vec<&str> = Vec::new();
        for segment in self.path.split('/') {
            let value = match (id, segments.last().copied()) {
                _ if !segment.starts_with('{') => segment,
                (Some(id), _) => id,
                (_, Some("events" | "e")) => "EVENT",
                (_, Some("orders" | "o")) => "ORDER",
                (_, Some("tickets" | "t")) => "TICKET",
                (_, Some("drafts")) => "DRAFT",
                (_, Some("charts")) => "CHART",
                (_, Some("members" | "people")) => "MEMBER",
                (_, Some("webhooks")) => "HOOK",
                (_, Some("vouchers" | "closings")) => "1",
                _ => return None,
            };
            segments.push(value);
        }
        Some(segments.join("/"))
    }
}

pub struct Requests {
    file: File,
    shared: BTreeMap<String, Entry>,
    targets: BTreeMap<String, Target>,
}

impl Requests {
    pub fn read(server: &TestServer) -> Self {
        let (routes, mut targets) = (api::routes(), BTreeMap::new());
        let mut add = |name: &str, method, path: &str, access| {
            let path = path.to_owned();
            targets.insert(
                name.to_owned(),
                Target {
                    method,
                    path,
                    access,
                },
            );
        };
        for route in &routes {
            add(
                route.name,
                route.method.clone(),
                route.path,
                Some(route.access),
            );
        }
        for path in paths(&shop(server, None)) {
            if routes.iter().all(|route| route.path != path) {
                add(&path, Method::GET, &path, None);
            }
        }
        let read = |path| std::fs::read_to_string(path).expect("the project can be read");
        Self {
            file: serde_json::from_str(&read(OWN)).expect("valid requests"),
            shared: serde_json::from_str(&read(SHARED)).expect("valid requests"),
            targets,
        }
    }

    pub fn fill(&self) -> Vec<(String, usize)> {
        self.file.fill.clone()
    }

    pub fn target(&self, name: &str) -> &Target {
        let route = name.split(' ').next().unwrap_or(name);
        let target = self.targets.get(route);
        target.unwrap_or_else(|| panic!("{name} is no route or page"))
    }

    pub fn entry(&self, name: &str) -> Entry {
        let [own, shared] =
            [&self.file.requests, &self.shared].map(|it| it.get(name).cloned().unwrap_or_default());
        Entry {
            query: own.query.or(shared.query),
            body: own.body.or(shared.body),
            ..own
        }
    }

    /// The names of all timed requests. Reads come first, so that they find the house as it was filled.
    pub fn timed(&self) -> Vec<String> {
        let untimed = self.file.untimed.values().flatten();
        let variants = self
            .file
            .requests
            .keys()
            .filter(|name| !self.targets.contains_key(*name));
        let mut names: Vec<String> = self.targets.keys().chain(variants).cloned().collect();
        names.retain(|name| !untimed.clone().any(|start| name.starts_with(start)));
        names.sort_by_key(|name| self.target(name).method != Method::GET);
        names
    }

    /// The routes and pages that the file has forgotten, and what it lists in vain.
    pub fn faults(&self) -> Vec<String> {
        let mut faults = Vec::new();
        for name in self.timed() {
            let (target, entry) = (self.target(&name), self.entry(&name));
            if target.path(entry.id.as_deref()).is_none() {
                faults.push(format!("{name} needs an id"));
            }
            let is_listed =
                self.file.requests.contains_key(&name) || self.shared.contains_key(&name);
            if target.method != Method::GET && !is_listed {
                faults.push(format!("{name} needs an entry"));
            }
        }
        for start in self.file.untimed.values().flatten() {
            if !self.targets.keys().any(|name| name.starts_with(start)) {
                faults.push(format!("no name begins with {start}"));
            }
        }
        faults
    }
}
