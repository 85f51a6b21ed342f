//! Chooses the seats that a simulated buyer requests, from the seat map and a random number generator. Does
//! no I/O.

use api_types::events::{SeatMap, SectionSeats};
use api_types::reserve::{ReserveRequest, StandingWant};

use crate::client::requests;
use crate::random::Rng;

/// Number of random sections that are searched for adjacent free seats.
const SECTIONS_SEARCHED: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SeatRequest {
    Seats {
        /// Seat ids.
        seats: Vec<String>,
        /// A standing section and the number of tickets for it.
        standing: Option<(String, u64)>,
    },
    BestAvailable {
        count: u64,
    },
    /// The sections of tiers, each with its number of places.
    Areas(Vec<(String, u64)>),
}

impl SeatRequest {
    pub fn areas(&self) -> Option<&[(String, u64)]> {
        match self {
            Self::Areas(wanted) => Some(wanted),
            Self::Seats { .. } | Self::BestAvailable { .. } => None,
        }
    }

    pub fn body(&self, event_id: &str, queue_token: &str) -> ReserveRequest {
        let narrow = |count: &u64| u8::try_from(*count).unwrap_or(u8::MAX);
        let want = |(section, count): &(String, u64)| StandingWant {
            section: section.clone(),
            count: narrow(count),
        };
        let mut body = requests::seats(event_id, Vec::new());
        body.queue_token = Some(queue_token.to_owned());
        match self {
            Self::BestAvailable { count } => body.best_available = Some(requests::best_available(narrow(count))),
            Self::Seats { seats, standing } => {
                body.seat_ids.clone_from(seats);
                body.general_admission = standing.iter().map(want).collect();
            }
            Self::Areas(wanted) => body.general_admission = wanted.iter().map(want).collect(),
        }
        body
    }
}

/// Chooses one to four seats. `None` if the map shows no free ones.
pub fn choose_seats(map: &SeatMap, rng: &mut Rng) -> Option<SeatRequest> {
    let count = 1 + rng.below(4);
    let request = match rng.below(100) {
        0..30 => Some(SeatRequest::BestAvailable { count }),
        30..45 => two_sections(map, count.max(2), rng),
        45..60 => standing(map, count, rng).map(only_standing),
        60..65 => seat_and_standing(map, rng),
        _ => adjacent(map, count, rng).map(only_seats),
    };
    request.or_else(|| any_free_seats(map, count, rng))
}

fn only_seats(seats: Vec<String>) -> SeatRequest {
    SeatRequest::Seats { seats, standing: None }
}

fn only_standing(standing: (String, u64)) -> SeatRequest {
    SeatRequest::Seats {
        seats: Vec::new(),
        standing: Some(standing),
    }
}

/// Free seats next to each other in a row of a random section.
fn adjacent(map: &SeatMap, count: u64, rng: &mut Rng) -> Option<Vec<String>> {
    let count = count as usize;
    (0..SECTIONS_SEARCHED).find_map(|_| {
        let section = random(&map.sections, rng)?;
        let (states, width) = (section.states.as_bytes(), section.seats_per_row);
        // A standing section has no rows.
        let row = rng.index(states.len().checked_div(width)?);
        let row_states = states.get(row * width..(row + 1) * width)?;
        let starts = row_states.windows(count).enumerate();
        let free: Vec<usize> = starts
            .filter(|(_, seats)| seats.iter().all(|&state| state == b'A'))
            .map(|(start, _)| start)
            .collect();
        let start = row * width + *random(&free, rng)?;
        Some((start..start + count).map(|seat| seat_id(section, seat)).collect())
    })
}

fn two_sections(map: &SeatMap, count: u64, rng: &mut Rng) -> Option<SeatRequest> {
    let mut seats = adjacent(map, count.div_ceil(2), rng)?;
    let prefix = |seat: &str| seat.split('-').next().unwrap_or_default().to_owned();
    let first = prefix(&seats[0]);
    let second = (0..SECTIONS_SEARCHED)
        .find_map(|_| adjacent(map, count / 2, rng).filter(|seats| prefix(&seats[0]) != first))?;
    seats.extend(second);
    Some(only_seats(seats))
}

fn standing(map: &SeatMap, count: u64, rng: &mut Rng) -> Option<(String, u64)> {
    let open = |section: &&SectionSeats| section.states.is_empty() && section.available > 0;
    let sections: Vec<_> = map.sections.iter().filter(open).collect();
    let section = random(&sections, rng)?;
    Some((section.name.clone(), count.min(section.available)))
}

fn seat_and_standing(map: &SeatMap, rng: &mut Rng) -> Option<SeatRequest> {
    let seats = adjacent(map, 1, rng)?;
    Some(SeatRequest::Seats {
        seats,
        standing: Some(standing(map, 1, rng)?),
    })
}

/// Any free seats of one section, or standing tickets if there are none.
fn any_free_seats(map: &SeatMap, count: u64, rng: &mut Rng) -> Option<SeatRequest> {
    let start = rng.index(map.sections.len().max(1));
    let around = map.sections.iter().cycle().skip(start).take(map.sections.len());
    for section in around {
        let free = section.states.bytes().enumerate().filter(|(_, state)| *state == b'A');
        let free: Vec<usize> = free.map(|(index, _)| index).collect();
        if free.is_empty() {
            continue;
        }
        let take = (count as usize).min(free.len());
        let start = rng.index(free.len() - take + 1);
        let seats = free[start..start + take]
            .iter()
            .map(|&seat| seat_id(section, seat))
            .collect();
        return Some(only_seats(seats));
    }
    standing(map, count, rng).map(only_standing)
}

/// The id of the seat at this index of a section's states.
fn seat_id(section: &SectionSeats, index: usize) -> String {
    let width = section.seats_per_row.max(1);
    format!("{}-{}-{}", section.name, index / width + 1, index % width + 1)
}

fn random<'a, T>(items: &'a [T], rng: &mut Rng) -> Option<&'a T> {
    items.get(rng.index(items.len()))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::json;

    use super::*;

    fn section(name: &str, rows: usize, states: &str) -> SectionSeats {
        SectionSeats {
            name: name.to_owned(),
            seats_per_row: states.len() / rows,
            states: states.to_owned(),
            ..SectionSeats::default()
        }
    }

    fn floor(available: u64) -> SectionSeats {
        SectionSeats {
            name: "Floor".to_owned(),
            available,
            ..SectionSeats::default()
        }
    }

    fn seat_count(request: &SeatRequest) -> u64 {
        match request {
            SeatRequest::BestAvailable { count } => *count,
            SeatRequest::Areas(_) => panic!("a stadium has no areas"),
            SeatRequest::Seats { seats, standing } => {
                seats.len() as u64 + standing.as_ref().map_or(0, |(_, count)| *count)
            }
        }
    }

    fn is_free(map: &SeatMap, seat: &str) -> bool {
        map.sections.iter().any(|section| {
            section
                .states
                .bytes()
                .enumerate()
                .any(|(i, s)| s == b'A' && seat_id(section, i) == seat)
        })
    }

    #[test]
    fn requests_are_of_every_kind_and_contain_only_distinct_free_seats() {
        let map = SeatMap {
            sections: vec![
                section("A", 3, "AAAAAAAAAAAAAASHBAAAA"),
                section("B", 2, "AAAAAAAAAAAAAAAA"),
                floor(50),
            ],
        };
        let mut rng = Rng::from_seed(3);
        let (mut best, mut floor_only, mut two) = (0, 0, 0);
        for _ in 0..2_000 {
            match choose_seats(&map, &mut rng).unwrap() {
                SeatRequest::Areas(_) => panic!("a stadium has no areas"),
                SeatRequest::BestAvailable { count } => best += u64::from((1..=4).contains(&count)),
                SeatRequest::Seats { seats, standing } => {
                    let request = SeatRequest::Seats {
                        seats: seats.clone(),
                        standing,
                    };
                    assert!((1..=4).contains(&seat_count(&request)), "{request:?}");
                    assert!(seats.iter().all(|seat| is_free(&map, seat)), "{seats:?}");
                    assert_eq!(seats.iter().collect::<BTreeSet<_>>().len(), seats.len());
                    let prefixes: BTreeSet<_> = seats.iter().map(|seat| &seat[..1]).collect();
                    two += u64::from(prefixes.len() == 2);
                    floor_only += u64::from(seats.is_empty());
                }
            }
        }
        assert!(best > 400 && floor_only > 100 && two > 100, "{best} {floor_only} {two}");
    }

    #[test]
    fn the_last_seat_and_the_last_standing_ticket_are_found_and_no_seats_are_requested_after_them() {
        let mut rng = Rng::from_seed(4);
        let last = SeatMap {
            sections: vec![section("A", 1, "SSSA"), floor(0)],
        };
        let found = (0..200)
            .filter_map(|_| choose_seats(&last, &mut rng))
            .any(|request| request == only_seats(vec!["A-1-4".to_owned()]));
        assert!(found);
        let standing = SeatMap {
            sections: vec![section("A", 1, "SSSS"), floor(1)],
        };
        let found = (0..200).filter_map(|_| choose_seats(&standing, &mut rng));
        assert!(found.filter(|request| seat_count(request) == 1).count() > 20);
        let none = SeatMap {
            sections: vec![section("A", 1, "SHBS"), floor(0)],
        };
        let best_only = (0..200).filter_map(|_| choose_seats(&none, &mut rng));
        assert!(
            best_only
                .into_iter()
                .all(|request| matches!(request, SeatRequest::BestAvailable { .. }))
        );
    }

    #[test]
    fn bodies_contain_exactly_one_kind_of_request() {
        let body = json!(SeatRequest::BestAvailable { count: 3 }.body("e", "q"));
        assert_eq!(
            body,
            json!({"event_id": "e", "queue_token": "q", "best_available": {"count": 3}})
        );
        let request = SeatRequest::Seats {
            seats: vec![],
            standing: Some(("Floor".to_owned(), 2)),
        };
        let body = json!(request.body("e", "q"));
        assert_eq!(body["general_admission"], json!([{"section": "Floor", "count": 2}]));
        assert!(body.get("seat_ids").is_none());
    }
}
