//! `usher demo --tour`: three nights that are sold in a ballot, a presale with single codes, and a general sale.
//!
//! The phases are planned for the coming hours. The organizer brings each one forward as soon as the one before has
//! nothing left to do, so the demo works at any size and speed.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use api_types::client::calls;
use api_types::events::CreateRequest;
use api_types::phases::{PhaseChange, PhaseRequest};
use api_types::problem::FieldCause;
use api_types::tours::{Access, BallotTerms};

use super::Options;
use super::buyer::WRITE_TIMEOUTS;
use super::sale::{Pages, Sale};
use super::stadium::{ADMIT_PER_MINUTE, demo_event};
use crate::client::open_event::{self, Error, OpenedEvent, rfc3339, send};
use crate::client::{ClusterClient, api_adapter, now_ms};
use crate::progress::Progress;

pub const NIGHTS: u32 = 3;
/// Over all nights. Two orders can exceed it.
pub const SEATS_PER_BUYER_MAX: u16 = 6;
/// The name, the access and the share of each phase.
pub const PHASES: [(&str, Access, Option<u8>); 3] = [
    ("ballot", Access::Everybody, Some(20)),
    ("presale", Access::GeneratedCodes, Some(30)),
    ("general sale", Access::Everybody, None),
];
pub const BALLOT: usize = 0;
const PRESALE: usize = 1;

const HOUR_MS: i64 = 3_600_000;
/// Time in which buyers join a phase before it opens.
const LOBBY_MS: i64 = 2_000;
const RETRY_PAUSE: Duration = Duration::from_millis(250);

pub struct Tour {
    pub nights: Vec<String>,
    /// Their ids, in the order of [`PHASES`].
    pub phases: Vec<String>,
    /// The organizer's `Authorization` header line.
    pub organizer: String,
    codes: Vec<String>,
    next_code: AtomicUsize,
    buyers: usize,
    /// For each phase, the number of buyers who have nothing more to do in it.
    finished: [AtomicUsize; PHASES.len()],
}

impl Tour {
    /// Creates the nights and the phases. Also returns the first night.
    pub async fn create(addresses: &[SocketAddr], options: &Options) -> Result<(Self, OpenedEvent), Error> {
        let in_hours = |hours: usize| rfc3339(now_ms() + hours as i64 * HOUR_MS);
        let night = |number: u32, night_of| CreateRequest {
            name: format!("Usher demo: night {number}"),
            opens_at: in_hours(24),
            queue: None,
            max_per_buyer: SEATS_PER_BUYER_MAX,
            night_of,
            ..demo_event(options)
        };
        let first = open_event::submit(addresses, &night(1, None)).await?;
        let mut nights = vec![first.id.clone()];
        for number in 2..=NIGHTS {
            let request = night(number, Some(first.id.clone()));
            nights.push(open_event::submit(addresses, &request).await?.id);
        }
        let (client, organizer) = (ClusterClient::new(addresses, 1), &first.organizer_header);
        let (buyers, mut phases) = (options.buyers as u32, Vec::new());
        for (index, (name, access, share_percent)) in PHASES.into_iter().enumerate() {
            let request = PhaseRequest {
                name: name.to_owned(),
                opens_at: in_hours(index + 2),
                share_percent,
                admit_per_minute: ADMIT_PER_MINUTE,
                access,
                // More than the share can serve.
                codes: (index == PRESALE).then_some(buyers + options.seats / 4),
                ballot: (index == BALLOT).then(|| BallotTerms {
                    closes_at: in_hours(1),
                    winners: buyers.div_ceil(2),
                }),
                ..PhaseRequest::default()
            };
            let call = calls::phase_create(&first.id, &request);
            let headers = format!("{organizer}Idempotency-Key: phase-{index}\r\n");
            phases.push(send(&client, &call, &headers, 201, "a phase").await?.phase_id);
        }
        let call = calls::phase_codes(&first.id, &number_of(PRESALE));
        let file = send(&client, &call, organizer, 200, "the presale's codes").await?;
        let file = String::from_utf8_lossy(&file);
        let tour = Self {
            nights,
            phases,
            organizer: organizer.clone(),
            codes: file.lines().skip(1).map(str::to_owned).collect(),
            next_code: AtomicUsize::new(0),
            buyers: options.buyers,
            finished: Default::default(),
        };
        Ok((tour, first))
    }

    /// The code for a buyer's visit of a phase, if it needs one. `None` if the buyer cannot come again. A reseller's
    /// code has been given to another buyer too.
    pub fn code_for(&self, phase: usize, visit: u64, is_resold: bool) -> Option<Option<String>> {
        match phase {
            BALLOT => (visit == 0).then_some(None),
            PRESALE => {
                let next = self.next_code.fetch_add(1, Ordering::Relaxed);
                let code = self.codes.get(next.saturating_sub(is_resold.into()))?;
                Some(Some(code.clone()))
            }
            _ => Some(None),
        }
    }

    pub fn count_finished(&self, phase: usize) {
        self.finished[phase].fetch_add(1, Ordering::Relaxed);
    }

    /// Opens and closes the phases, until the last one is open.
    pub async fn run_phases(&self, sale: &Sale, progress: &Progress) {
        let finished = |phase: usize| self.finished[phase].load(Ordering::Relaxed);
        let have_registered = |pages: &Pages| {
            let joined = pages.waiting_room.as_ref().map_or(0, |room| room.joined);
            joined as usize + finished(BALLOT) >= self.buyers
        };
        sale.wait_until(have_registered).await;
        for (phase, (name, ..)) in PHASES.into_iter().enumerate() {
            let open = || PhaseChange {
                closes_at: (phase == BALLOT).then(|| rfc3339(now_ms() + LOBBY_MS / 2)),
                opens_at: Some(rfc3339(now_ms() + LOBBY_MS)),
                ..PhaseChange::default()
            };
            if !self.change(sale, phase, open).await {
                return;
            }
            progress.print(&format!("the {name} opens"));
            if phase + 1 == PHASES.len() {
                return;
            }
            let is_done = |pages: &Pages| {
                let mut room = pages.waiting_room.iter();
                let is_sold = room.any(|it| it.admitted > 0 && it.available == 0 || it.state == "sold_out");
                is_sold || finished(phase) == self.buyers
            };
            sale.wait_until(is_done).await;
            let close = || PhaseChange {
                action: Some("close".to_owned()),
                ..PhaseChange::default()
            };
            self.change(sale, phase, close).await;
            sale.enter_next_room();
        }
    }

    /// Repeats a change until it is made. Returns `false` if the sale has ended before.
    async fn change(&self, sale: &Sale, phase: usize, change: impl Fn() -> PhaseChange) -> bool {
        while !sale.is_over() {
            let call = calls::phase_change(&self.nights[0], &number_of(phase), &change());
            let request = api_adapter::request(&call, &self.organizer);
            match sale.client.call(0, &request, WRITE_TIMEOUTS).await {
                Ok(answered) => {
                    let (status, body) = (answered.answer.status, &answered.answer.body);
                    match api_adapter::answer(&call, status, body) {
                        Ok(_) => return true,
                        // An earlier attempt has set the time, and its answer was lost.
                        Err(it) if it.cause() == Some(FieldCause::TimeHasPassed) => return true,
                        Err(it) => sale.record().add_refusal("phase", status, &it.error),
                    }
                }
                Err(_) => sale.record().add_refusal("phase", 0, "unanswered"),
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        false
    }
}

/// Phases are numbered in the order of their creation.
fn number_of(phase: usize) -> String {
    (phase + 1).to_string()
}
