//! The demo's event: a stadium with a given number of seats in sections with rows, some standing areas, and a
//! few blocked and wheelchair-accessible seats.

use api_types::events::{CreateRequest, SectionRequest};
use cluster::route::SHARDS_MAX;

use super::Options;
use crate::client::open_event::rfc3339;
use crate::client::requests::TicketLimits;
use crate::client::{now_ms, requests};

/// High enough that the cluster, and not the waiting room, limits the rate of the sale.
pub(super) const ADMIT_PER_MINUTE: u32 = 300_000;
const SEATS_PER_ORDER_MAX: u16 = 4;
/// Seats of cancelled orders return within this time. With the default of 20 s, the last seats would take as long as
/// all others, because some of the returned ones are cancelled again.
const RELEASE_WINDOW_S: u16 = 1;
/// Time between the creation of the event and its opening, without the time for the buyers to join.
const LOBBY_MS: i64 = 2_000;
/// Expected rate at which buyers join.
const JOINS_PER_MS: i64 = 2;

const SECTIONS_MAX: u32 = 70;
/// Approximate size of a section if there are fewer than the maximum.
const SECTION_CAPACITY: u32 = 1_000;
const ROW_WIDTH_MAX: u32 = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SectionPlan {
    pub name: String,
    /// Rows and seats per row; `None` for a standing area.
    pub grid: Option<(u32, u32)>,
    pub capacity: u32,
    /// In cents.
    pub price: u64,
    /// A lower tier has better seats.
    pub tier: u16,
    /// Ids of seats that are not for sale.
    pub blocked: Vec<String>,
    /// Ids of seats for wheelchair users.
    pub accessible: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stadium {
    pub sections: Vec<SectionPlan>,
}

/// The demo's event, which has a waiting room.
pub fn demo_event(options: &Options) -> CreateRequest {
    let buyers = i64::try_from(options.buyers).unwrap_or(i64::MAX);
    let opens_at = now_ms() + LOBBY_MS + buyers / JOINS_PER_MS;
    let hold_seconds = u32::try_from(options.hold_seconds).unwrap_or(u32::MAX);
    let limits = TicketLimits {
        per_order: SEATS_PER_ORDER_MAX,
        per_buyer: SEATS_PER_ORDER_MAX,
    };
    let sections = Stadium::with_seats(options.seats_per_night()).section_requests();
    CreateRequest {
        opens_at: rfc3339(opens_at),
        queue: Some(requests::waiting_room(ADMIT_PER_MINUTE)),
        // Sections on all shards, because the demo has to prove that orders across shards are atomic.
        spread: Some(SHARDS_MAX),
        release_window_seconds: Some(RELEASE_WINDOW_S),
        ..requests::event(
            "Usher demo: the big night",
            "Demo Stadium",
            hold_seconds,
            limits,
            sections,
        )
    }
}

impl Stadium {
    /// A stadium with exactly this capacity, including blocked seats.
    pub fn with_seats(capacity: u32) -> Self {
        let count = (capacity / SECTION_CAPACITY).clamp(2, SECTIONS_MAX);
        let standing_count = (count / 16).max(1);
        let seated_count = count - standing_count;
        let section_seats = capacity / 100 * 85 / seated_count;
        let width = (section_seats / 2).isqrt().clamp(1, ROW_WIDTH_MAX);
        let rows = section_seats / width;
        let mut sections = Vec::new();
        if rows > 0 {
            sections.extend((0..seated_count).map(|index| seated(index, rows, width)));
        }
        let mut rest = capacity - rows * width * seated_count;
        for index in 0..standing_count {
            let capacity = rest / (standing_count - index);
            rest -= capacity;
            if capacity > 0 {
                sections.push(standing(index, capacity));
            }
        }
        Self { sections }
    }

    pub fn capacity(&self) -> u32 {
        self.sections.iter().map(|section| section.capacity).sum()
    }

    pub fn section_requests(&self) -> Vec<SectionRequest> {
        let section = |plan: &SectionPlan| {
            let name = plan.name.clone();
            let layout = match plan.grid {
                Some((rows, width)) => requests::seated_section(name, rows, width, plan.price),
                None => requests::standing_section(name, plan.capacity, plan.price),
            };
            SectionRequest {
                tier: plan.tier,
                blocked: plan.blocked.clone(),
                accessible: plan.accessible.clone(),
                ..layout
            }
        };
        self.sections.iter().map(section).collect()
    }
}

fn seated(index: u32, rows: u32, width: u32) -> SectionPlan {
    let name = format!("B{:02}", index + 1);
    let tier = (index % 4) as u16;
    let seat = |row: u32, number: u32| format!("{name}-{row}-{number}");
    // Every fifth section has a camera in its last row, every third has wheelchair spaces.
    let camera = index.is_multiple_of(5) && rows > 1 && width > 2;
    let wheelchairs = index.is_multiple_of(3) && width > 4;
    SectionPlan {
        blocked: if camera {
            vec![seat(rows, 1), seat(rows, 2)]
        } else {
            Vec::new()
        },
        accessible: if wheelchairs {
            vec![seat(1, 1), seat(1, width)]
        } else {
            Vec::new()
        },
        grid: Some((rows, width)),
        capacity: rows * width,
        price: 12_000 - 2_000 * u64::from(tier),
        tier,
        name,
    }
}

fn standing(index: u32, capacity: u32) -> SectionPlan {
    SectionPlan {
        name: format!("Floor{}", index + 1),
        grid: None,
        capacity,
        price: 4_500,
        tier: 4,
        blocked: Vec::new(),
        accessible: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stadium_has_exactly_the_requested_capacity_and_stays_within_the_limits() {
        for capacity in (1..3_000).chain([4_999, 70_000, 70_001, 123_457, 1_000_000]) {
            let stadium = Stadium::with_seats(capacity);
            assert_eq!(stadium.capacity(), capacity);
            for section in &stadium.sections {
                assert!(section.capacity > 0, "{capacity}: {section:?}");
                if let Some((rows, width)) = section.grid {
                    assert_eq!(rows * width, section.capacity);
                    assert!(section.capacity <= 60_000 && section.blocked.len() < rows as usize * 2);
                }
            }
        }
    }

    #[test]
    fn a_large_stadium_has_seventy_sections_of_both_kinds_and_blocked_seats() {
        let stadium = Stadium::with_seats(70_000);
        assert_eq!(stadium.sections.len(), 70);
        let standing = stadium.sections.iter().filter(|section| section.grid.is_none()).count();
        assert_eq!(standing, 4);
        assert!(stadium.sections.iter().any(|section| !section.blocked.is_empty()));
        let sections = stadium.section_requests();
        assert_eq!(sections[0].name, "B01");
        assert!(sections[69].capacity.is_some() && sections[69].rows.is_none());
    }
}
