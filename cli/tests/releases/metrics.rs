//! Name, type and labels of every metric.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Metric {
    name: String,
    r#type: String,
    /// Empty for a metric without samples.
    labels: BTreeSet<String>,
}

/// Reads the text that Prometheus scrapes.
pub fn parse(text: &str) -> Vec<Metric> {
    let mut all: Vec<Metric> = Vec::new();
    for line in text.lines() {
        if let Some(described) = line.strip_prefix("# TYPE ") {
            let (name, kind) = described.split_once(' ').expect("a type");
            all.push(Metric {
                name: name.to_owned(),
                r#type: kind.to_owned(),
                labels: BTreeSet::new(),
            });
        } else if let Some((_, labels)) = line.split_once('{').filter(|_| !line.starts_with('#')) {
            let metric = all.last_mut().expect("a type stands before its samples");
            metric.labels.extend(label_names(labels));
        }
    }
    all.sort_by(|one, other| one.name.cmp(&other.name));
    all
}

/// The names in `method="GET",route="seats"} 7`. The buckets of a histogram belong to its type.
fn label_names(labels: &str) -> Vec<String> {
    let mut names = Vec::new();
    let mut rest = labels;
    while let Some((name, value)) = rest.split_once("=\"") {
        names.push(name.trim_start_matches(',').to_owned());
        let Some((_, after)) = value.split_once('"') else {
            break;
        };
        rest = after;
    }
    names.retain(|name| name != "le");
    names
}

/// What dashboards and alerts that were written for `old` do not find.
pub fn compare(old: &[Metric], new: &[Metric]) -> Vec<String> {
    let new: BTreeMap<&str, &Metric> = new.iter().map(|one| (&*one.name, one)).collect();
    let mut changes = Vec::new();
    for Metric { name, r#type, labels } in old {
        match new.get(&**name) {
            None => changes.push(format!("{name} is gone")),
            Some(new) if new.r#type != *r#type => {
                changes.push(format!("{name}: type {} -> {}", r#type, new.r#type));
            }
            Some(new) if !labels.is_empty() && new.labels != *labels => {
                changes.push(format!("{name}: labels {labels:?} -> {:?}", new.labels));
            }
            Some(_) => {}
        }
    }
    changes
}

#[test]
fn names_types_and_labels_of_metrics_are_compared() {
    let old = parse(
        "# HELP a Text {b}.\n# TYPE a counter\na_total{route=\"x,y\",status=\"200\"} 7\n# TYPE b histogram\nb_bucket{le=\"1\"} 0\n",
    );
    assert_eq!(old[0].labels.iter().collect::<Vec<_>>(), ["route", "status"]);
    assert!(old[1].labels.is_empty());
    assert_eq!(compare(&old, &old), [""; 0]);
    let new = parse("# TYPE a gauge\na 7\n");
    assert_eq!(compare(&old, &new), ["a: type counter -> gauge", "b is gone"]);
}
