//! The evening: who comes when and where, and what the doors do.

use std::time::Instant;

use api_types::client::calls;
use api_types::gate::{self, DeviceRequest, ScanKind, ScansAnswer, ScansRequest, SetupRequest};
use futures::future::try_join_all;
use http_client::bearer;
use ops::gate_relay::{Book, ScanRequest};
use serde_json::Value;

use super::sale::{Sold, send};
use super::{Error, Link, Measured, Outcome, Plan, is_admitted};
use crate::client::open_event::rfc3339;
use crate::client::{ClusterClient, now_ms};
use crate::random::{Rng, random_hex, random_uuid};
use crate::statistics::nearest_rank;

/// The evening in seconds, and when some doors have no connection.
const EVENING_S: u64 = 7_200;
const OFFLINE_S: std::ops::Range<u64> = 2_400..4_200;
/// People of one minute meet the doors at the same time.
const STEP_S: u64 = 60;
const BATCH: usize = 200;

/// Somebody comes to a door.
#[derive(Clone, Debug)]
pub struct Visit {
    pub at_s: u64,
    pub door: usize,
    pub ticket: usize,
    /// Whether somebody else comes with the same ticket.
    pub is_copied: bool,
    id: String,
}

pub fn door_name(door: usize) -> String {
    format!("Door {}", door + 1)
}

/// Everybody comes once, and the first tickets were copied. The same plan gives the same evening.
pub fn visits(plan: &Plan) -> Vec<Visit> {
    let mut random = Rng::from_seed(7);
    let tickets = (0..plan.people).chain(0..plan.copies);
    let mut visits: Vec<Visit> = tickets
        .enumerate()
        .map(|(number, ticket)| Visit {
            at_s: random.below(EVENING_S),
            door: random.index(plan.doors),
            ticket,
            is_copied: ticket < plan.copies,
            id: catalogue::text::id(u128::from(number as u64) | 5 << 100),
        })
        .collect();
    visits.sort_by_key(|visit| visit.at_s);
    visits
}

pub struct Evening<'a> {
    client: &'a ClusterClient,
    plan: Plan,
    sold: &'a Sold,
    /// When the evening begins, so that it ends now.
    begins_ms: i64,
    /// The doors' `Authorization` header lines.
    phones: Vec<String>,
    pub event: Value,
    pub list: Value,
    list_bytes: usize,
    list_ms: u64,
}

impl<'a> Evening<'a> {
    /// Sets up a phone at each door.
    pub async fn open(
        client: &'a ClusterClient,
        plan: &Plan,
        sold: &'a Sold,
    ) -> Result<Self, Error> {
        let mut phones = Vec::new();
        for door in 0..plan.doors {
            let setup = SetupRequest {
                door: door_name(door),
            };
            let setup = calls::gate_setup_create(&sold.event, &setup);
            let setup = send(client, door, &setup, &sold.organizer).await?;
            let pair = calls::gate_device_create(&DeviceRequest {
                setup_code: setup.setup_code,
                device: random_hex(32),
            });
            phones.push(bearer(&send(client, door, &pair, "").await?.token));
        }
        // A `Book` takes the event and the list as JSON documents.
        let event = calls::gate_event().answered_with::<Value>();
        let event = send(client, 0, &event, &phones[0]).await?;
        let started = Instant::now();
        let list = load_list(client, &phones[0]).await?;
        Ok(Self {
            client,
            plan: *plan,
            sold,
            begins_ms: now_ms() - EVENING_S as i64 * 1_000,
            list_ms: started.elapsed().as_millis() as u64,
            list_bytes: list.to_string().len(),
            event,
            list,
            phones,
        })
    }

    pub fn request(&self, visit: &Visit, offline: bool) -> ScanRequest {
        ScanRequest {
            scan_id: visit.id.clone(),
            kind: "entry".to_owned(),
            code: self.sold.codes[visit.ticket].clone(),
            at: rfc3339(self.begins_ms + visit.at_s as i64 * 1_000),
            offline,
            undoes: None,
        }
    }

    /// Whether a door has no connection at this time.
    fn is_offline(&self, door: usize, at_s: u64) -> bool {
        door >= self.plan.doors - self.plan.offline && OFFLINE_S.contains(&at_s)
    }

    pub async fn run(&self, visits: &[Visit], with_relay: Outcome) -> Result<Measured, Error> {
        let mut inside = vec![None; self.plan.people];
        let (mut online, mut offline) = (Outcome::default(), Outcome::default());
        let mut latencies = Vec::new();
        let mut books: Vec<Option<Book>> = (0..self.plan.doors).map(|_| None).collect();
        let mut unsent: Vec<Vec<&Visit>> = vec![Vec::new(); self.plan.doors];
        let (mut reported, mut reported_after_ms) = (0, 0);
        let started = Instant::now();
        for step in (0..EVENING_S).step_by(STEP_S as usize) {
            if step == OFFLINE_S.start {
                let list = load_list(self.client, &self.phones[0]).await?;
                for door in (0..self.plan.doors).filter(|door| self.is_offline(*door, step)) {
                    books[door] = Some(self.book(&list)?);
                }
            }
            if step == OFFLINE_S.end {
                let returned = Instant::now();
                try_join_all((0..self.plan.doors).map(|door| self.deliver(door, &unsent[door])))
                    .await?;
                reported = self.reported().await?;
                reported_after_ms = returned.elapsed().as_millis() as u64;
            }
            let now = visits
                .iter()
                .filter(|visit| (step..step + STEP_S).contains(&visit.at_s));
            let mut asked: Vec<Vec<&Visit>> = vec![Vec::new(); self.plan.doors];
            for visit in now {
                if !self.is_offline(visit.door, step) {
                    asked[visit.door].push(visit);
                } else if let Some(book) = &mut books[visit.door] {
                    let request = self.request(visit, false);
                    let answer = book.scan(&door_name(visit.door), &request, None);
                    let before = &mut inside[visit.ticket];
                    let double = offline.count(visit, is_admitted(&answer), before, Link::Offline);
                    offline.doubles += usize::from(double.is_some());
                    if is_admitted(&answer) {
                        unsent[visit.door].push(visit);
                    }
                }
            }
            let doors = asked.iter().enumerate();
            let answers = try_join_all(doors.map(|(door, visits)| self.ask(door, visits))).await?;
            for (visits, answers) in asked.iter().zip(answers) {
                for (visit, (is_admitted, ms)) in visits.iter().zip(answers) {
                    let before = &mut inside[visit.ticket];
                    match online.count(visit, is_admitted, before, Link::Online) {
                        Some(Link::Online) => online.doubles += 1,
                        Some(Link::Offline) => offline.doubles += 1,
                        None => {}
                    }
                    latencies.push(ms);
                }
            }
        }
        latencies.sort_by(f64::total_cmp);
        let at = |percent| nearest_rank(&latencies, percent).unwrap_or_default();
        Ok(Measured {
            online,
            offline,
            with_relay,
            reported,
            reported_after_ms,
            scans_per_s: latencies.len() as f64 / started.elapsed().as_secs_f64(),
            scan_median_ms: at(50),
            scan_p99_ms: at(99),
            list_bytes: self.list_bytes,
            list_ms: self.list_ms,
            beside_sale: None,
        })
    }

    /// One after the other, as at a real door. Returns whether each visitor was admitted, and the duration in ms.
    async fn ask(&self, door: usize, visits: &[&Visit]) -> Result<Vec<(bool, f64)>, Error> {
        let mut answers = Vec::with_capacity(visits.len());
        for visit in visits {
            let scans = vec![entry(self.request(visit, false))];
            let started = Instant::now();
            let answer = self.send_scans(door, scans).await?;
            let ms = started.elapsed().as_secs_f64() * 1_000.0;
            let result = answer.results.first();
            answers.push((result.is_some_and(|scan| scan.result == "admitted"), ms));
        }
        Ok(answers)
    }

    pub fn doors(&self) -> usize {
        self.phones.len()
    }

    /// A door scans some ticket, whether it was used before or not.
    pub async fn scan_again(&self, door: usize, number: usize) -> Result<(), Error> {
        let ticket = (number * self.phones.len() + door) % self.sold.codes.len();
        let scan = gate::ScanRequest {
            scan_id: random_uuid().to_string(),
            kind: ScanKind::Entry,
            code: self.sold.codes[ticket].clone(),
            at: rfc3339(now_ms()),
            offline: false,
            undoes: None,
        };
        self.send_scans(door, vec![scan]).await.map(drop)
    }

    async fn deliver(&self, door: usize, visits: &[&Visit]) -> Result<(), Error> {
        for batch in visits.chunks(BATCH) {
            let scans = batch
                .iter()
                .map(|visit| entry(self.request(visit, true)))
                .collect();
            self.send_scans(door, scans).await?;
        }
        Ok(())
    }

    async fn send_scans(
        &self,
        door: usize,
        scans: Vec<gate::ScanRequest>,
    ) -> Result<ScansAnswer, Error> {
        let call = calls::gate_scans(&ScansRequest {
            event_id: None,
            door: None,
            scans,
        });
        send(self.client, door, &call, &self.phones[door]).await
    }

    /// Number of people who came in with a ticket that was used, as the organizer sees it.
    async fn reported(&self) -> Result<usize, Error> {
        let call = calls::attendance(&self.sold.event);
        let attendance = send(self.client, 0, &call, &self.sold.organizer).await?;
        Ok(attendance
            .doors
            .iter()
            .map(|door| door.clashes as usize)
            .sum())
    }
}

async fn load_list(client: &ClusterClient, phone: &str) -> Result<Value, Error> {
    send(client, 0, &calls::gate_tickets().answered_with(), phone).await
}

/// An entry that a [`Book`] would decide, for the cluster.
fn entry(scan: ScanRequest) -> gate::ScanRequest {
    gate::ScanRequest {
        scan_id: scan.scan_id,
        kind: ScanKind::Entry,
        code: scan.code,
        at: scan.at,
        offline: scan.offline,
        undoes: None,
    }
}
