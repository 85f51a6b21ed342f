//! The two drawings with their labels.

use api_types::live::LiveSale;
use catalogue::text;
use ledger::Timestamp;
use locale::format::fill;
use web::shop::format::number;

use super::shapes::{Bars, Curve};
use super::words::Clock;
use crate::texts::LiveTexts;

const MINUTE_MS: u64 = 60_000;

pub struct Charts {
    pub places: String,
    /// The span in which the last ticket will be sold; empty if that cannot be said.
    pub sold_out: String,
    pub curve: Curve,
    /// The times at the beginning of the curve, now, and at its end if it shows the future.
    pub times: Vec<String>,
    pub bars: Bars,
    pub bars_more: String,
}

impl Charts {
    pub fn new(clock: &Clock<'_>, live: &LiveSale, now: Timestamp) -> Self {
        let (language, l) = (clock.language, LiveTexts::of(clock.language));
        let places = live.counts.capacity.saturating_sub(live.counts.blocked);
        let ahead = |at: &str| {
            let at = text::parse_time(at).unwrap_or_default();
            at.since_ms(now).div_ceil(MINUTE_MS)
        };
        let span = live.sold_out.as_ref();
        let minutes = span.map(|span| (ahead(&span.from), ahead(&span.to)));
        let curve = Curve::new(places, live.counts.sold, &live.by_minute, minutes);
        let bars = Bars::new(&live.by_minute);
        let [last, most] = [bars.last, bars.most].map(|sold| number(language, sold.into()));
        let begin = Timestamp(now.0.saturating_sub(curve.past * MINUTE_MS));
        let end = (curve.future > 0).then(|| now.plus_ms(curve.future * MINUTE_MS));
        let times = [begin, now].into_iter().chain(end);
        Self {
            places: fill(l.places, &[&number(language, places)]),
            sold_out: span.map_or(String::new(), |span| clock.span(l.span, span)),
            times: times.map(|at| clock.show(at)).collect(),
            curve,
            bars_more: fill(l.by_minute_more, &[&last, &most]),
            bars,
        }
    }
}
