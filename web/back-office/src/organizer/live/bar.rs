//! A bar whose parts show counts.

use askama::Template;

/// Parts of a whole side by side. The numbers beside it are its text alternative.
#[derive(Template)]
#[template(path = "organizer/live/bar.html")]
pub struct Bar {
    /// The class, the beginning and the width of each part, in percent.
    parts: Vec<(&'static str, String, String)>,
    /// The position of a mark, in percent.
    limit: Option<u8>,
}

impl Bar {
    pub fn new(whole: u64, parts: impl IntoIterator<Item = (&'static str, u64)>, limit: Option<u8>) -> Self {
        let percent = |count: u64| format!("{:.1}", 100.0 * count as f64 / whole.max(1) as f64);
        let (mut shown, mut before) = (Vec::new(), 0);
        for (class, count) in parts {
            let count = count.min(whole - before);
            if count > 0 {
                shown.push((class, percent(before), percent(count)));
                before += count;
            }
        }
        Self { parts: shown, limit }
    }
}
