//! The opening of a sale in the copy. It waits for the crowd, so the pages state an estimate until the crowd has
//! arrived.

use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::{ChangeRequest, SaleRequest};
use api_types::phases::PhaseChange;
use tokio::time::{sleep, timeout};

use super::Rehearsal;
use crate::bench::harness::Error;
use crate::bench::on_sale::room::{Kind, Room};
use crate::client::now_ms;
use crate::client::open_event::rfc3339;

/// While people arrive, the opening is moved before it is nearer than this.
const MARGIN: Duration = Duration::from_secs(60);
/// It keeps an opening before the planned end of its phase.
const ESTIMATE_MAX: Duration = Duration::from_secs(3_600);
/// The shop accepts only times that have not passed.
const NOTICE_MIN: Duration = Duration::from_secs(4);
/// This long before the opening, a ballot closes and admission is stopped.
const LEAD: Duration = Duration::from_secs(1);

pub(super) struct Opening<'a> {
    pub rehearsal: &'a Rehearsal<'a>,
    pub rooms: &'a [Room<'a>],
    /// The index of the phase. `None` for the nights' own sales.
    pub phase: Option<usize>,
    /// The end of the time that the team has asked for.
    pub earliest: Instant,
}

impl Opening<'_> {
    /// Keeps the sale closed until the `arrivals` are done. `part` is the part of the crowd that has arrived.
    pub async fn after<T>(&self, part: impl Fn() -> f64, arrivals: impl Future<Output = T>) -> T {
        let (start, mut arrivals) = (Instant::now(), Box::pin(arrivals));
        let mut rest = MARGIN;
        loop {
            let wait = self.wait().max(rest + MARGIN);
            self.announce(wait).await;
            if let Ok(result) = timeout(wait.saturating_sub(MARGIN), &mut arrivals).await {
                return result;
            }
            rest = remaining(start.elapsed(), part());
        }
    }

    /// The time until the opening, if the crowd is there.
    pub fn wait(&self) -> Duration {
        let rest = self.earliest.saturating_duration_since(Instant::now());
        rest.max(NOTICE_MIN)
    }

    /// Opens the sale at its time, without admission. Returns the rates that its waiting rooms had.
    pub async fn open(&self) -> Result<Vec<(&Room<'_>, u32)>, Error> {
        let (start, wait) = (Instant::now(), self.wait());
        self.announce(wait).await;
        sleep(wait.saturating_sub(start.elapsed() + LEAD)).await;
        let mut rates = Vec::new();
        for room in self.rooms.iter().filter(|it| it.kind != Kind::WithoutQueue) {
            rates.push((room, room.document(0).await?.admit_per_minute));
            self.set_rate(room, 0).await?;
        }
        sleep(wait.saturating_sub(start.elapsed())).await;
        // A night that the team has paused during a phase does not open by itself.
        let request = SaleRequest {
            action: Some("open".to_owned()),
            ..SaleRequest::default()
        };
        for room in self.rooms.iter().filter(|it| it.kind != Kind::Phase) {
            let call = calls::sale_change(&room.id, &request);
            self.rehearsal.copy.send(call).await?;
        }
        Ok(rates)
    }

    pub async fn set_rate(&self, room: &Room<'_>, rate: u32) -> Result<(), Error> {
        let admit_per_minute = Some(rate);
        if let Some(index) = self.phase {
            let change = PhaseChange {
                admit_per_minute,
                ..PhaseChange::default()
            };
            return self.rehearsal.copy.change_phase(index, &change).await;
        }
        let request = SaleRequest {
            admit_per_minute,
            ..SaleRequest::default()
        };
        let call = calls::sale_change(&room.id, &request);
        self.rehearsal.copy.send(call).await.map(drop)
    }

    /// A refusal does not end the rehearsal, because the team can have opened or paused the sale.
    async fn announce(&self, wait: Duration) {
        if let Err(error) = self.set_time(wait).await {
            let line = format!("The time of the opening was not changed: {error}");
            self.rehearsal.progress.print(&line);
        }
    }

    async fn set_time(&self, wait: Duration) -> Result<(), Error> {
        let (copy, now) = (&self.rehearsal.copy, now_ms());
        let time = |wait: Duration| rfc3339(now + wait.as_millis() as i64);
        if let Some(index) = self.phase {
            let is_ballot = copy.phases[index].ballot.is_some();
            let change = PhaseChange {
                closes_at: is_ballot.then(|| time(wait.saturating_sub(LEAD))),
                opens_at: Some(time(wait)),
                ..PhaseChange::default()
            };
            return copy.change_phase(index, &change).await;
        }
        let change = ChangeRequest {
            opens_at: Some(time(wait)),
            ..ChangeRequest::default()
        };
        for room in self.rooms {
            copy.send(calls::event_change(&room.id, &change)).await?;
        }
        Ok(())
    }
}

/// The time that the rest of a crowd needs, if this `part` of it has arrived in the `elapsed` time.
fn remaining(elapsed: Duration, part: f64) -> Duration {
    let rest = Duration::try_from_secs_f64(elapsed.as_secs_f64() * (1.0 - part) / part);
    rest.unwrap_or(MARGIN).clamp(MARGIN, ESTIMATE_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_estimate_follows_the_speed_of_the_arrivals() {
        let parts = [0.25, 0.0, 0.001, 0.99, 1.0];
        let rests = parts.map(|part| remaining(Duration::from_secs(100), part).as_secs());
        assert_eq!(rests, [300, 60, 3_600, 60, 60]);
    }
}
