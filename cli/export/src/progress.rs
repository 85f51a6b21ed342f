//! Progress of a copy: a bar in a terminal, and lines in the log elsewhere.

use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};

const LOG_INTERVAL: Duration = Duration::from_secs(5);
const TEMPLATE: &str = "copying {wide_bar} {human_pos} of about {human_len} orders and seats, {eta} left";

/// The bar disappears when this is dropped.
pub struct Progress {
    bar: ProgressBar,
    size: u64,
    logged_at: Instant,
}

impl Progress {
    pub fn new(size: u64) -> Self {
        tracing::info!("copying about {size} orders and seats");
        let style = ProgressStyle::with_template(TEMPLATE).expect("the template is well-formed");
        let bar = ProgressBar::new(size).with_style(style);
        Self {
            bar: bar.with_finish(ProgressFinish::AndClear),
            size,
            logged_at: Instant::now(),
        }
    }

    pub fn add(&mut self, count: usize) {
        self.bar.inc(count as u64);
        if self.bar.is_hidden() && self.logged_at.elapsed() > LOG_INTERVAL {
            let (done, size) = (self.bar.position(), self.size);
            tracing::info!("copied {done} of about {size} orders and seats");
            self.logged_at = Instant::now();
        }
    }
}
