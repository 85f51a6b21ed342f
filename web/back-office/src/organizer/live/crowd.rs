//! The time that the expected crowd needs for its sign-in codes, and the recommended moment to verify addresses.

use api_types::live::LiveQueueView;
use locale::format::fill;
use web::shop::Language;
use web::shop::format::number;

use crate::texts::LiveTexts;

/// With a longer time, people would miss the draw while they wait for their code.
const MINUTES_MAX: u64 = 10;

/// Some codes go to false addresses, or are requested again.
const CODES_PER_ADMISSION: u64 = 2;

pub struct Crowd {
    pub verifies_at_turn: bool,
    pub estimate: String,
    pub advice: &'static str,
    /// The codes of the people who are called would fall behind.
    pub is_rate_high: bool,
}

impl Crowd {
    /// The crowd that is assumed until the organizer enters one.
    pub fn assumed(queue: &LiveQueueView, capacity: u64) -> u64 {
        capacity.max(queue.waiting + queue.admitted)
    }

    pub fn of(language: Language, queue: &LiveQueueView, people: u64) -> Self {
        let l = LiveTexts::of(language);
        let minutes = people.div_ceil(queue.codes_per_minute.max(1)).max(1);
        let figures = [minutes, people, queue.codes_per_minute].map(|it| number(language, it));
        Self {
            verifies_at_turn: queue.verify_at_turn,
            is_rate_high: queue.verify_at_turn
                && u64::from(queue.admit_per_minute) * CODES_PER_ADMISSION > queue.codes_per_minute,
            estimate: fill(l.codes_take, &[&figures[0], &figures[1], &figures[2]]),
            advice: match minutes > MINUTES_MAX {
                true => l.recommend_at_turn,
                false => l.recommend_on_joining,
            },
        }
    }
}
