//! Headline, figures and forecasts of a running sale, as texts.

use api_types::events::SaleState;
use api_types::live::{LiveQueueView, LiveSale, SpanView};
use catalogue::text;
use ledger::Timestamp;
use locale::Message;
use locale::format::{LocalTime, fill};
use web::shop::Language;
use web::shop::format::number;

use crate::texts::{LiveTexts, OrganizerTexts};

/// The clock at the venue.
pub struct Clock<'a> {
    pub language: Language,
    pub zone: &'a str,
}

impl Clock<'_> {
    pub fn show(&self, at: Timestamp) -> String {
        LocalTime::new(at, self.zone).clock(self.language)
    }

    /// Fills both ends of a span into a text.
    pub fn span(&self, words: Message<2>, span: &SpanView) -> String {
        let ends = [&span.from, &span.to];
        let [from, to] = ends.map(|at| self.show(text::parse_time(at).unwrap_or_default()));
        fill(words, &[&from, &to])
    }
}

/// The headline: the most important fact about the sale.
pub fn headline(clock: &Clock<'_>, live: &LiveSale) -> String {
    let o = OrganizerTexts::of(clock.language);
    match (live.sale(), &live.sold_out) {
        (SaleState::Open, Some(span)) => {
            clock.span(LiveTexts::of(clock.language).sold_out_between, span)
        }
        (SaleState::SoldOut, _) => o.sold_out.to_owned(),
        _ => fill(o.sold, &[&number(clock.language, live.counts.sold)]),
    }
}

/// Numbers with what they count: places by their state, and people.
pub fn numbers(language: Language, live: &LiveSale) -> Vec<(String, String)> {
    let (l, counts) = (LiveTexts::of(language), live.counts);
    let places = [
        (counts.sold, l.sold),
        (live.paying, l.paying),
        (counts.held.saturating_sub(live.paying), l.held),
        (counts.available, l.free),
    ];
    // Until the last phase has ended, the event's own waiting room admits no buyer.
    let own = live.queue.iter().filter(|_| live.phase_queues.is_empty());
    let queues = live.phase_queues.iter().map(|it| &it.queue).chain(own);
    let people = queues.map(|queue| (queue.waiting, queue.admitted));
    let people = people.reduce(|sum, more| (sum.0 + more.0, sum.1 + more.1));
    let people = people
        .into_iter()
        .flat_map(|(waiting, admitted)| [(waiting, l.waiting), (admitted, l.admitted)]);
    let people = people.map(|(count, words)| (count, fill(words, &[&count.to_string()])));
    let places = places.map(|(count, words)| (count, words.to_owned()));
    let all = places.into_iter().chain(people);
    all.map(|(count, words)| (number(language, count), words))
        .collect()
}

/// When the waiting room will be empty.
pub fn waiting_room(
    clock: &Clock<'_>,
    queue: &LiveQueueView,
    sold_out: Option<&SpanView>,
) -> String {
    let l = LiveTexts::of(clock.language);
    match (&queue.empty, sold_out) {
        _ if queue.waiting == 0 => l.nobody_waits.to_owned(),
        // Times of the API can be compared as texts.
        (Some(empty), Some(sold_out)) if sold_out.to < empty.from => l.sold_out_first.to_owned(),
        (Some(empty), _) => clock.span(l.empty_between, empty),
        (None, _) => l.empty_unknown.to_owned(),
    }
}
