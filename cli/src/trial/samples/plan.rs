//! Decides who buys what, and when. The numbers here and the capacities of the events make each sample about half sold.

use std::collections::BTreeMap;

use workload::random::Rng;

use super::house::SOURCES;
use super::names::{Customer, customer, visitor};
use super::seats::FreeSeats;
use crate::trial::shared::{ORDERS, Samples};

pub const DAY_MS: u64 = 86_400_000;
/// The time from the first sample to the present.
pub const PERIOD_MS: u64 = 30 * DAY_MS;
const MINUTE_MS: u64 = 60_000;
/// The times of day at which orders arrive, in minutes and UTC.
const WAVES_OF_DAY: [u64; 4] = [8 * 60, 11 * 60, 16 * 60, 19 * 60];

pub const PROMO_CODE: &str = "FERRY20";
pub const STANDING: &str = "Standing";
pub const PASS: &str = "Weekend pass";
pub const DAYS: [&str; 3] = ["Friday", "Saturday", "Sunday"];

const GROUP_ORDERS: u32 = 60;
const TOUR_ORDERS: u32 = 100;
const FESTIVAL_ORDERS: u32 = 95;
/// All others, except the visitor's.
const PARTY_ORDERS: u32 = ORDERS - 1 - GROUP_ORDERS - TOUR_ORDERS - FESTIVAL_ORDERS;
/// The dates and the nights that orders are for, in turn.
const DATES: [usize; 11] = [0, 1, 2, 0, 1, 2, 0, 1, 2, 0, 1];
const NIGHTS: [usize; 11] = [0, 1, 2, 3, 0, 1, 2, 3, 0, 2, 0];

/// The moments of the sales, in milliseconds since the Unix epoch.
pub struct Calendar {
    pub start_ms: u64,
    pub early_bird_end_ms: u64,
    pub presale_ms: u64,
    pub general_sale_ms: u64,
}

impl Calendar {
    pub fn beginning_at(start_ms: u64) -> Self {
        let morning = |day: u64| (start_ms / DAY_MS + day) * DAY_MS + WAVES_OF_DAY[0] * MINUTE_MS;
        Self {
            start_ms,
            early_bird_end_ms: morning(11),
            presale_ms: morning(19),
            general_sale_ms: morning(22),
        }
    }

    /// The times at which orders arrive. The last one is just before the present, so that today has sales at any hour.
    fn waves(&self, rng: &mut Rng) -> Vec<u64> {
        let (first_day, last_ms) = (self.start_ms / DAY_MS + 1, self.start_ms + PERIOD_MS);
        let days = first_day..=last_ms / DAY_MS;
        let times = days.flat_map(|day| WAVES_OF_DAY.map(|minute| day * DAY_MS + minute * MINUTE_MS));
        let times = times.map(|at_ms| at_ms + (1 + rng.below(50)) * MINUTE_MS);
        times.filter(|at_ms| *at_ms < last_ms).chain([last_ms]).collect()
    }
}

pub struct Sale {
    pub customer: Customer,
    pub event: String,
    pub places: Places,
    pub channel: Channel,
    /// The organizer refunds it with the next wave.
    pub is_refunded: bool,
}

pub enum Places {
    Seats(Vec<String>),
    Standing(u8),
    /// Counts by the name of an area.
    Areas(Vec<(&'static str, u8)>),
}

pub enum Channel {
    Shop {
        source: Option<&'static str>,
        promo_code: Option<&'static str>,
        /// The id of the sale phase whose waiting room the buyer goes through.
        phase: Option<String>,
    },
    /// With this method of payment.
    BoxOffice(&'static str),
}

pub struct Plan {
    /// The sales by their time.
    pub waves: BTreeMap<u64, Vec<Sale>>,
    /// The last sale, which gives the visitor tickets and an email to look at.
    pub of_visitor: Sale,
}

struct Planner {
    rng: Rng,
    times: Vec<u64>,
    waves: BTreeMap<u64, Vec<Sale>>,
    customers: usize,
}

impl Plan {
    /// `halls` has the seats of each date of the season.
    pub fn new(calendar: &Calendar, samples: &Samples, presale: &str, mut halls: Vec<FreeSeats>) -> Self {
        let mut rng = Rng::from_seed(1);
        let mut planner = Planner {
            times: calendar.waves(&mut rng),
            rng,
            waves: BTreeMap::new(),
            customers: 0,
        };
        let of_visitor = Sale {
            customer: visitor(),
            event: samples.season.events[0].clone(),
            places: Places::Seats(halls[0].take(2, &mut planner.rng)),
            channel: planner.shop(None),
            is_refunded: false,
        };
        planner.season(calendar, &samples.season.events, &mut halls);
        planner.tour(calendar, &samples.tour.events, presale);
        planner.festival(calendar, &samples.festival.events[0]);
        Self {
            waves: planner.waves,
            of_visitor,
        }
    }
}

impl Planner {
    fn season(&mut self, calendar: &Calendar, dates: &[String], halls: &mut [FreeSeats]) {
        // A rush at the opening, and more demand again as the dates approach.
        let demand =
            |at_ms: u64| 10 + rush(at_ms, calendar.start_ms + DAY_MS, 40) + (at_ms - calendar.start_ms) / DAY_MS / 2;
        // Groups choose first, because they need many adjacent seats.
        for number in 0..GROUP_ORDERS + PARTY_ORDERS {
            let date = DATES[number as usize % DATES.len()];
            let (count, channel) = match number {
                ..GROUP_ORDERS => (12 + self.rng.index(5), Channel::BoxOffice("card")),
                _ => (self.pick(&[2, 2, 3, 4, 4, 5, 6, 6, 6]), self.party_channel(number)),
            };
            let seats = Places::Seats(halls[date].take(count, &mut self.rng));
            let at_ms = self.time(demand);
            self.add(at_ms, &dates[date], seats, channel);
        }
    }

    fn party_channel(&mut self, number: u32) -> Channel {
        match number % 16 {
            0 => Channel::BoxOffice("cash"),
            1 | 2 => Channel::Shop {
                source: Some(SOURCES[0]),
                promo_code: Some(PROMO_CODE),
                phase: None,
            },
            _ => self.shop(None),
        }
    }

    fn tour(&mut self, calendar: &Calendar, nights: &[String], presale: &str) {
        let demand = |at_ms: u64| {
            if at_ms >= calendar.general_sale_ms {
                10 + rush(at_ms, calendar.general_sale_ms, 50)
            } else {
                rush(at_ms, calendar.presale_ms, 110)
            }
        };
        for number in 0..TOUR_ORDERS as usize {
            let at_ms = self.time(demand);
            let phase = (at_ms < calendar.general_sale_ms).then(|| presale.to_owned());
            let (places, channel) = (Places::Standing(self.pick(&[2, 2, 3, 4, 4])), self.shop(phase));
            self.add(at_ms, &nights[NIGHTS[number % NIGHTS.len()]], places, channel);
        }
    }

    fn festival(&mut self, calendar: &Calendar, event: &str) {
        // The last day of the early bird price is the best one.
        let demand = |at_ms: u64| match calendar.early_bird_end_ms.checked_sub(at_ms) {
            Some(..DAY_MS) => 60,
            Some(_) => 14,
            None => 10,
        };
        for _ in 0..FESTIVAL_ORDERS {
            let area = self.pick(&[PASS, PASS, PASS, PASS, PASS, PASS, DAYS[0], DAYS[1], DAYS[1], DAYS[2]]);
            let count = self.pick(&[2, 2, 3, 4, 4]);
            let mut areas = vec![(area, count)];
            areas.extend((area == PASS && self.rng.percent(60)).then_some(("Camping", count)));
            areas.extend(self.rng.percent(40).then_some(("Parking", 1)));
            let (at_ms, channel) = (self.time(demand), self.shop(None));
            self.add(at_ms, event, Places::Areas(areas), channel);
        }
    }

    fn shop(&mut self, phase: Option<String>) -> Channel {
        let source = self.pick(&[0, 1, 1, 1, 2, 3, 3, 3, 3, 3]);
        Channel::Shop {
            source: SOURCES.get(source).copied(),
            promo_code: None,
            phase,
        }
    }

    fn add(&mut self, at_ms: u64, event: &str, places: Places, channel: Channel) {
        self.customers += 1;
        let sale = Sale {
            customer: customer(self.customers),
            event: event.to_owned(),
            places,
            is_refunded: self.customers.is_multiple_of(61) && matches!(channel, Channel::Shop { .. }),
            channel,
        };
        self.waves.entry(at_ms).or_default().push(sale);
    }

    /// Draws the time of a wave, each with a chance in proportion to its `demand`.
    fn time(&mut self, demand: impl Fn(u64) -> u64) -> u64 {
        let total = self.times.iter().map(|at_ms| demand(*at_ms)).sum();
        let (drawn, mut sum) = (self.rng.below(total), 0);
        let found = self.times.iter().find(|at_ms| {
            sum += demand(**at_ms);
            sum > drawn
        });
        *found.expect("the sum reaches the total")
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.rng.index(choices.len())]
    }
}

/// Demand that begins with `peak` at `opens_ms`, and halves every twelve hours.
fn rush(at_ms: u64, opens_ms: u64, peak: u64) -> u64 {
    let since_ms = at_ms.checked_sub(opens_ms);
    since_ms.map_or(0, |since_ms| peak >> (since_ms / (DAY_MS / 2)).min(63))
}
