//! Parses the samples in the text of `/metrics` (OpenMetrics).

use std::collections::BTreeMap;

/// One node's metrics at one moment: samples by name.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scrape(BTreeMap<String, Vec<Sample>>);

#[derive(Clone, Debug, PartialEq)]
struct Sample {
    labels: BTreeMap<String, String>,
    value: f64,
}

impl Scrape {
    /// Ignores lines that it cannot parse: they may come from another release.
    pub fn parse(text: &str) -> Self {
        let mut all: BTreeMap<String, Vec<Sample>> = BTreeMap::new();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            if let Some((name, sample)) = parse_sample(line) {
                all.entry(name).or_default().push(sample);
            }
        }
        Self(all)
    }

    /// Sum of the samples with this name and these labels.
    pub fn sum(&self, name: &str, labels: &[(&str, &str)]) -> f64 {
        self.with(name, labels).map(|sample| sample.value).sum()
    }

    /// Samples with this name and these labels, by the numeric value of `label`.
    pub fn by_number(&self, name: &str, label: &str, labels: &[(&str, &str)]) -> BTreeMap<u32, f64> {
        let samples = self.with(name, labels);
        let numbered = samples.filter_map(|sample| {
            let number = sample.labels.get(label)?.parse().ok()?;
            Some((number, sample.value))
        });
        numbered.collect()
    }

    /// Buckets of a histogram in ascending order: upper bound and cumulative count.
    pub fn buckets(&self, name: &str, labels: &[(&str, &str)]) -> Vec<(f64, f64)> {
        let name = format!("{name}_bucket");
        let buckets = self.with(&name, labels).filter_map(|sample| {
            // "+Inf" parses as infinity.
            let bound = sample.labels.get("le")?.parse().ok()?;
            Some((bound, sample.value))
        });
        let mut buckets: Vec<(f64, f64)> = buckets.collect();
        buckets.sort_by(|one, other| one.0.total_cmp(&other.0));
        buckets
    }

    fn with<'a>(&'a self, name: &str, labels: &'a [(&'a str, &'a str)]) -> impl Iterator<Item = &'a Sample> {
        let samples = self.0.get(name).into_iter().flatten();
        samples.filter(|sample| {
            let has = |(name, value): &(&str, &str)| sample.labels.get(*name).is_some_and(|found| found == value);
            labels.iter().all(has)
        })
    }
}

/// `name{label="value",...} number`, or without labels.
fn parse_sample(line: &str) -> Option<(String, Sample)> {
    let (series, value) = line.rsplit_once(' ')?;
    let (name, labels) = match series.split_once('{') {
        None => (series, ""),
        Some((name, labels)) => (name, labels.strip_suffix('}')?),
    };
    // Usher's label values contain neither commas nor quotes.
    let labels = labels.split(',').filter(|label| !label.is_empty());
    let labels = labels.map(|label| {
        let (name, value) = label.split_once('=')?;
        Some((name.to_owned(), value.trim_matches('"').to_owned()))
    });
    let sample = Sample {
        labels: labels.collect::<Option<_>>()?,
        value: value.parse().ok()?,
    };
    Some((name.to_owned(), sample))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn samples_are_parsed_with_their_labels_and_other_lines_are_ignored() {
        let text = "# HELP a b\na_total{route=\"x\",status=\"201\"} 3\na_total{route=\"y\",status=\"201\"} 4\n\
                    b 1.5\nnonsense\nc{open 1\nlag{shard=\"2\"} 7\nlag{shard=\"10\"} 8\n\
                    t_bucket{le=\"+Inf\",kind=\"x\"} 9\nt_bucket{le=\"0.5\",kind=\"x\"} 6\n";
        let scrape = Scrape::parse(text);
        assert_eq!(scrape.sum("a_total", &[("status", "201")]), 7.0);
        assert_eq!(scrape.sum("a_total", &[("route", "x"), ("status", "201")]), 3.0);
        assert_eq!(scrape.sum("b", &[]), 1.5);
        assert_eq!(scrape.sum("c", &[]), 0.0);
        let lag = scrape.by_number("lag", "shard", &[]);
        assert_eq!(lag, BTreeMap::from([(2, 7.0), (10, 8.0)]));
        let buckets = scrape.buckets("t", &[("kind", "x")]);
        assert_eq!(buckets, [(0.5, 6.0), (f64::INFINITY, 9.0)]);
    }
}
