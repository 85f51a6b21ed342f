//! The evening: times and doors of all visits, and the decisions of the doors.

use std::time::Instant;

use api_types::client::calls;
use api_types::gate::{self, DeviceRequest, ScanKind, ScansAnswer, ScansRequest, SetupRequest};
use futures::future::try_join_all;
use http_client::bearer;
use ops::entropy::{random_hex, random_uuid};
use ops::gate_relay::{Book, ScanRequest};
use serde_json::Value;

use super::sale::{Sold, send};
use super::{Link, Measured, Options, Outcome, is_admitted};
use crate::bench::harness::Error;
use crate::client::open_event::rfc3339;
use crate::client::{ClusterClient, now_ms};
use crate::random::Rng;
use crate::statistics::{fractional_millis, millis, percentiles};

/// The evening in seconds, and when some doors have no connection.
const EVENING_S: u64 = 7_200;
const OFFLINE_S: std::ops::Range<u64> = 2_400..4_200;
/// People of one minute meet the doors at the same time.
const STEP_S: u64 = 60;
const BATCH: usize = 200;

/// The arrival of a person at a door.
#[derive(Clone, Debug)]
pub struct Visit {
    pub at_s: u64,
    pub door: usize,
    pub ticket: usize,
    /// Whether another person comes with the same ticket.
    pub is_copied: bool,
    id: String,
}

pub fn door_name(door: usize) -> String {
    format!("Door {}", door + 1)
}

/// Each person comes once, and the first tickets were copied. The same options give the same evening.
pub fn visits(options: &Options) -> Vec<Visit> {
    let mut random = Rng::from_seed(7);
    let tickets = (0..options.people as usize).chain(0..options.copies as usize);
    let mut visits: Vec<Visit> = tickets
        .enumerate()
        .map(|(number, ticket)| Visit {
            at_s: random.below(EVENING_S),
            door: random.index(options.doors.into()),
            ticket,
            is_copied: ticket < options.copies as usize,
            id: catalogue::text::id(u128::from(number as u64) | 5 << 100),
        })
        .collect();
    visits.sort_by_key(|visit| visit.at_s);
    visits
}

pub struct Evening<'a> {
    client: &'a ClusterClient,
    options: Options,
    sold: &'a Sold,
    /// When the evening begins, so that it ends now.
    begins_ms: i64,
    /// The doors' `Authorization` header lines.
    phones: Vec<String>,
    event: Value,
    pub list: Value,
    list_bytes: usize,
    list_ms: u64,
}

impl<'a> Evening<'a> {
    /// Sets up a phone at each door.
    pub async fn open(client: &'a ClusterClient, options: &Options, sold: &'a Sold) -> Result<Self, Error> {
        let mut phones = Vec::new();
        for door in 0..usize::from(options.doors) {
            let setup = SetupRequest { door: door_name(door) };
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
            options: *options,
            sold,
            begins_ms: now_ms() - EVENING_S as i64 * 1_000,
            list_ms: millis(started.elapsed()),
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

    /// The state of a phone that has loaded this list.
    pub fn book(&self, list: &Value) -> Result<Book, Error> {
        let invalid = |_| Error::Failed("the list of tickets for a door is not valid".to_owned());
        let mut book = Book::new(self.event.clone()).map_err(invalid)?;
        book.load(list).map_err(invalid)?;
        Ok(book)
    }

    /// Whether a door has no connection at this time.
    fn is_offline(&self, door: usize, at_s: u64) -> bool {
        door >= usize::from(self.options.doors - self.options.offline) && OFFLINE_S.contains(&at_s)
    }

    pub async fn run(&self, visits: &[Visit], with_relay: Outcome) -> Result<Measured, Error> {
        let mut inside = vec![None; self.options.people as usize];
        let (mut online, mut offline) = (Outcome::default(), Outcome::default());
        let mut latencies = Vec::new();
        let mut books: Vec<Option<Book>> = (0..self.doors()).map(|_| None).collect();
        let mut unsent: Vec<Vec<&Visit>> = vec![Vec::new(); self.doors()];
        let (mut reported, mut reported_after_ms) = (0, 0);
        let started = Instant::now();
        for step in (0..EVENING_S).step_by(STEP_S as usize) {
            if step == OFFLINE_S.start {
                let list = load_list(self.client, &self.phones[0]).await?;
                for door in (0..self.doors()).filter(|door| self.is_offline(*door, step)) {
                    books[door] = Some(self.book(&list)?);
                }
            }
            if step == OFFLINE_S.end {
                let returned = Instant::now();
                try_join_all((0..self.doors()).map(|door| self.deliver(door, &unsent[door]))).await?;
                reported = self.reported().await?;
                reported_after_ms = millis(returned.elapsed());
            }
            let now = visits
                .iter()
                .filter(|visit| (step..step + STEP_S).contains(&visit.at_s));
            let mut asked: Vec<Vec<&Visit>> = vec![Vec::new(); self.doors()];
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
        let scans_per_s = latencies.len() as f64 / started.elapsed().as_secs_f64();
        let [scan_median_ms, scan_p99_ms] = percentiles(latencies, [50, 99]);
        Ok(Measured {
            online,
            offline,
            with_relay,
            reported,
            reported_after_ms,
            scans_per_s,
            scan_median_ms,
            scan_p99_ms,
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
            let ms = fractional_millis(started.elapsed());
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
            let scans = batch.iter().map(|visit| entry(self.request(visit, true))).collect();
            self.send_scans(door, scans).await?;
        }
        Ok(())
    }

    async fn send_scans(&self, door: usize, scans: Vec<gate::ScanRequest>) -> Result<ScansAnswer, Error> {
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
        Ok(attendance.doors.iter().map(|door| door.clashes as usize).sum())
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
