//! The habits of a rehearsal's crowd, which are those that the Ready page assumes, and the tally of its turns and
//! errors.

use std::cell::{Cell, RefCell};
use std::time::{Duration, Instant};

use api_types::crowd::{BUYING_PERCENT, CHOOSING_S, PAYING_S, TICKETS_PER_BUYER};

use super::{Plan, Trouble};
use crate::bench::harness::Error;
use crate::bench::on_sale::room::{Habits, Intent};
use crate::random::Rng;

/// The copy lists it as an email provider, so its addresses are no group.
pub const DOMAIN: &str = "crowd.example.org";
/// With [`Trouble::Reseller`], one account in this number is the reseller's.
const RESELLER_ONE_IN: u32 = 4;
const EXAMPLES_MAX: usize = 3;
const EXAMPLE_WORDS: usize = 12;

pub struct Fans {
    has_reseller: bool,
    is_hurried: bool,
    /// The lowest limit of the nights.
    tickets_max: u32,
    pub trouble_since: Cell<Option<Instant>>,
    /// Of the present sale: when each turn began, and how many further people had been admitted by then.
    pub turns: RefCell<Vec<(Instant, u64)>>,
    /// Visitors who gave up, and the first reasons.
    pub errors: Cell<u32>,
    pub examples: RefCell<Vec<String>>,
}

impl Fans {
    pub fn new(plan: &Plan) -> Self {
        let nights = plan.original.nights.iter();
        let limits = nights.map(|it| it.max_per_order.min(it.max_per_buyer));
        Self {
            has_reseller: plan.trouble == Some(Trouble::Reseller),
            is_hurried: plan.is_hurried,
            tickets_max: limits.min().map_or(1, u32::from),
            trouble_since: Cell::new(None),
            turns: RefCell::default(),
            errors: Cell::new(0),
            examples: RefCell::default(),
        }
    }

    pub fn note_error(&self, error: &Error) {
        self.errors.update(|count| count + 1);
        let text = match error {
            Error::Unexpected { what, status, body } => {
                format!("{what} was answered {status}: {}", beginning(body))
            }
            other => other.to_string(),
        };
        let mut examples = self.examples.borrow_mut();
        if examples.len() < EXAMPLES_MAX && !examples.contains(&text) {
            examples.push(text);
        }
    }

    fn is_reseller(&self, number: u32) -> bool {
        self.has_reseller && number.is_multiple_of(RESELLER_ONE_IN)
    }
}

impl Habits for Fans {
    fn email(&self, number: u32) -> String {
        if self.is_reseller(number) {
            return format!("tickets.desk{number}@{DOMAIN}");
        }
        format!("{}@{DOMAIN}", name(number).replace(' ', ".").to_lowercase())
    }

    fn begin_turn(&self, number: u32, behind: u64) -> Intent {
        self.turns.borrow_mut().push((Instant::now(), behind));
        let intent = Intent {
            name: name(number),
            card: number,
            ..Intent::default()
        };
        if self.is_reseller(number) && self.trouble_since.get().is_some() {
            return Intent {
                tickets: self.tickets_max.min(2 * TICKETS_PER_BUYER),
                ..intent
            };
        }
        let buys = Rng::from_seed(number.into()).below(100) < BUYING_PERCENT.into();
        let time = |seconds: u32| Duration::from_secs(if self.is_hurried { 0 } else { seconds.into() });
        Intent {
            tickets: if buys {
                TICKETS_PER_BUYER.min(self.tickets_max)
            } else {
                0
            },
            choosing: time(CHOOSING_S),
            paying: time(PAYING_S),
            ..intent
        }
    }

    fn handle(&self, error: Error) -> Result<(), Error> {
        self.note_error(&error);
        Ok(())
    }
}

/// The first words of a page or of another answer, without markup.
fn beginning(body: &str) -> String {
    let texts = body.split('<').filter_map(|it| Some(it.split_once('>')?.1));
    let words = Vec::from_iter(texts.flat_map(str::split_whitespace).take(EXAMPLE_WORDS));
    if words.is_empty() {
        body.to_owned()
    } else {
        words.join(" ")
    }
}

/// Names with numbers would be a series for the fraud review, and equal names one person.
fn name(number: u32) -> String {
    let mut rng = Rng::from_seed(!u64::from(number));
    let mut word = || {
        let letters = [&b"BDFGHKLMNPRSTVWZ"[..], b"aeiou"].into_iter();
        let rest = [&b"bdfghklmnprstvwz"[..], b"aeiou"].into_iter().cycle();
        let letters = letters.chain(rest.take(6));
        String::from_iter(letters.map(|it| char::from(it[rng.index(it.len())])))
    };
    format!("{} {}", word(), word())
}
