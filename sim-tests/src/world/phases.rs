//! A tour that goes on sale during the faults: a ballot whose winners grow, a presale with fewer single codes than
//! fans, and a general sale. Meanwhile a night is added, and another one is paused or cancelled. In the end the tour
//! may be archived.
//!
//! The checkers `phases_are_kept`, `allowance_kept`, `cards_are_limited` and `pass_spent_once` judge the log.

use std::sync::Arc;
use std::time::Duration;

use catalogue::text::{self, parse_id, parse_order};
use futures::future::{join, join_all, join4};
use ledger::events::{EventRules, Sale};
use ledger::{BuyerId, Ledger, Timestamp};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::accounts::Person;
use super::{RunningNode, World};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::seed::Stream;
use crate::workload::EventOnSale;
use crate::workload::phases::{Fan, PhasedTour, SalePhase};

const ENTRANTS: u64 = 3;
const PRESALE_FANS: usize = 4;
const PRESALE_CODES: usize = 2;
/// The story lasts as long as the faults, within these bounds.
const STORY_MS: (u64, u64) = (24_000, 50_000);

pub struct TourSale {
    world: Arc<World>,
    history: Arc<History>,
    main: EventOnSale,
    tour: PhasedTour<World>,
    random: Stream,
}

/// Times of the story, in percent of its length.
struct Schedule {
    begun: Duration,
    begun_ms: u64,
    length_ms: u64,
}

impl Schedule {
    fn elapsed(&self, percent: u64) -> Duration {
        self.begun + Duration::from_millis(self.length_ms * percent / 100)
    }

    fn time(&self, percent: u64) -> String {
        text::time(Timestamp(self.begun_ms + self.length_ms * percent / 100))
    }
}

impl TourSale {
    /// `None` if the run has no such tour.
    pub async fn create(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<Self> {
        if !world.scenario.phases {
            return None;
        }
        let (world, history, entropy) = (world.clone(), history.clone(), world.scenario.entropy);
        let tour = PhasedTour::create(world.clone(), history.clone(), main, entropy.rotate_left(29)).await;
        let random = Stream::new(entropy, "phases");
        Some(Self {
            world,
            history,
            main: main.clone(),
            tour,
            random,
        })
    }

    pub async fn play(self) {
        let (world, duration_ms) = (&self.world, self.world.scenario.duration_ms);
        let faults_end_at = world.elapsed() + Duration::from_millis(duration_ms);
        // An order from before the tour counts towards its limit.
        self.fan(0).await.buy("before the tour", None, 1).await;
        let left_ms = faults_end_at.saturating_sub(world.elapsed()).as_millis() as u64;
        let schedule = Schedule {
            begun: world.elapsed(),
            begun_ms: world.now_ms(),
            length_ms: left_ms.clamp(STORY_MS.0, STORY_MS.1),
        };
        world.count("a tour goes on sale");
        let (ballot, ..) = join4(
            self.ballot(&schedule),
            self.presale(&schedule),
            self.general_sale(&schedule),
            self.change_nights(&schedule),
        )
        .await;
        if let Some(ballot) = ballot
            && world.scenario.has_archive()
            && self.random.percent(50)
        {
            self.archive(&ballot).await;
        }
    }

    async fn wait_until(&self, at: Duration) {
        sleep(at.saturating_sub(self.world.elapsed())).await;
    }

    async fn fan(&self, number: usize) -> Fan<'_, World> {
        let (world, history, name) = (self.world.clone(), self.history.clone(), format!("fan-{number}"));
        self.tour
            .fan(Client::sign_in(world, history, self.random.next(), &name, "buyer").await)
    }

    /// Half of the ballots have no end, so that their emails stay due until the faults are over.
    async fn ballot(&self, schedule: &Schedule) -> Option<SalePhase> {
        let request = json!({
            "name": "Ballot", "opens_at": schedule.time(35), "ends_at": self.random.percent(50).then(|| schedule.time(65)),
            "share_percent": 25, "ballot": {"closes_at": schedule.time(25), "winners": 1},
        });
        let phase = self.tour.add_phase(request, schedule.elapsed(65)).await?;
        let enter = async |number| {
            let client = self.sign_in(number).await?;
            self.tour.fan(client).take_part(&phase, None).await
        };
        let admit_more = async {
            self.wait_until(schedule.elapsed(self.random.between(25, 50))).await;
            self.tour.ask_phase("PATCH", &phase, "", &json!({"winners": 2})).await
        };
        let exempt = async {
            let path = format!("/{}/queue/groups", phase.id);
            for is_exempt in [true, self.random.percent(50)] {
                let change = json!({"domain": "school.example", "is_exempt": is_exempt});
                self.tour.ask("PATCH", &path, None, &change).await;
            }
            self.tour.ask("GET", &path, None, &Value::Null).await
        };
        join(join_all((0..ENTRANTS).map(enter)), join(admit_more, exempt)).await;
        Some(phase)
    }

    /// Only people with an account get emails.
    async fn sign_in(&self, number: u64) -> Option<Client<World>> {
        let (world, name) = (&self.world, format!("account-in-ballot{number}"));
        let person = Person::new(world, &self.history, &self.main, &name);
        let client = person.with_token(&person.session().await?);
        let Reply::Answered(200, me) = client
            .call_until_final(5, "GET", "/api/v1/me", None, &Value::Null)
            .await
        else {
            return None;
        };
        let id = BuyerId(parse_id(me["person_id"].as_str()?)?);
        world
            .lock(&world.ballot_entrants)
            .insert(id, me["email"].as_str()?.to_owned());
        Some(client)
    }

    /// It may overlap the ballot. The fans try the same codes at the same time.
    async fn presale(&self, schedule: &Schedule) -> Option<()> {
        let is_listed = self.random.percent(50);
        let request = json!({
            "name": "Presale", "opens_at": schedule.time(self.random.between(30, 55)), "ends_at": schedule.time(75),
            "share_percent": 25, "access": if is_listed { "listed_codes" } else { "generated_codes" },
            "codes": (!is_listed).then_some(PRESALE_CODES),
        });
        let phase = self.tour.add_phase(request, schedule.elapsed(75)).await?;
        let (codes, file) = if is_listed {
            let codes = Vec::from_iter((0..PRESALE_CODES).map(|it| format!("FANCLUB-CODE-{it}")));
            let file = self.tour.upload_codes(&phase, &codes).await?;
            (codes, Some(file))
        } else {
            (self.tour.generated_codes(&phase).await?, None)
        };
        self.wait_until(schedule.elapsed(self.random.between(20, 45))).await;
        self.fan(PRESALE_FANS).await.join_without_code(&phase).await;
        let take_part = async |number| {
            let code = codes.get(number % PRESALE_CODES)?;
            self.fan(number).await.take_part(&phase, Some(code)).await
        };
        join_all((0..PRESALE_FANS).map(take_part)).await;
        let list = format!("/lists/{}", file?);
        self.tour
            .ask_phase("DELETE", &phase, &list, &Value::Null)
            .await
            .map(drop)
    }

    /// Some fans of the presale come again, with the allowance that they have left.
    async fn general_sale(&self, schedule: &Schedule) -> Option<()> {
        self.wait_until(schedule.elapsed(self.random.between(10, 50))).await;
        let request = json!({"name": "General sale", "opens_at": schedule.time(75), "ends_at": schedule.time(100)});
        let phase = self.tour.add_phase(request, schedule.elapsed(100)).await?;
        self.wait_until(schedule.elapsed(65)).await;
        let take_part = async |number| self.fan(number).await.take_part(&phase, None).await;
        let pause = async {
            self.wait_until(schedule.elapsed(self.random.between(70, 90))).await;
            let path = if self.random.percent(50) {
                format!("/{}/phases/{}", self.tour.id, phase.number)
            } else {
                format!("/{}/tour/sale", self.tour.id)
            };
            let message = format!("/{}/queue/message", phase.id);
            for (action, text) in [("pause", "We continue soon."), ("resume", "")] {
                let change = json!({"action": action});
                self.tour.ask("PATCH", &path, None, &change).await;
                let post = json!({"text": text, "whole_tour": self.random.percent(50)});
                self.tour.ask("PATCH", &message, None, &post).await;
                sleep(Duration::from_millis(self.random.below(1_000))).await;
            }
        };
        join(join_all([0, 1, PRESALE_FANS].map(take_part)), pause).await;
        let phases = format!("/{}/phases", self.tour.id);
        self.tour.ask("GET", &phases, None, &Value::Null).await.map(drop)
    }

    async fn change_nights(&self, schedule: &Schedule) -> Option<()> {
        let tour = &self.tour;
        tour.add_night(2).await;
        let request =
            json!({"name": "Mistake", "opens_at": schedule.time(100), "access": "shared_code", "code": "MISTAKE"});
        if self.random.percent(30)
            && let Some(phase) = tour.add_phase(request, Duration::ZERO).await
        {
            tour.ask_phase("DELETE", &phase, "", &Value::Null).await;
        }
        self.wait_until(schedule.elapsed(self.random.between(20, 50))).await;
        if self.random.percent(60) {
            tour.add_night(3).await;
        }
        self.wait_until(schedule.elapsed(self.random.between(40, 90))).await;
        let nights = tour.nights();
        let night = &nights[self.random.below(nights.len() as u64) as usize];
        if self.random.percent(30) {
            return tour.change_sale(night, "cancel").await;
        }
        tour.change_sale(night, "pause").await;
        sleep(Duration::from_millis(self.random.below(3_000))).await;
        tour.change_sale(night, "resume").await
    }

    /// The phases follow the last night. `archivist::restore_all` brings all back before the final checks.
    async fn archive(&self, ballot: &SalePhase) -> Option<()> {
        let (tour, nights) = (&self.tour, self.tour.nights());
        self.world
            .archivable_orders()
            .extend(tour.orders().iter().filter_map(|it| parse_order(it)));
        // Without a night, the ballot's emails cannot be written.
        tour.ask_phase("PATCH", ballot, "", &json!({"action": "close"})).await?;
        for night in &nights {
            tour.change_sale(night, "close").await?;
        }
        for night in &nights {
            tour.ask("POST", &format!("/{night}/archive"), None, &Value::Null)
                .await?;
        }
        self.world.count("a tour is archived");
        Some(())
    }
}

/// Whether a ballot has yet to be drawn, or to send emails.
pub fn has_unfinished_ballot(ledger: &Ledger) -> bool {
    ledger.all_phases().any(|phase| {
        let (rules, now) = (&phase.rules, ledger.now());
        let runs = rules.ballot().is_some() && !rules.has_phase_ended(now);
        ledger.waiting_room(phase.event).filter(|_| runs).is_some_and(|room| {
            let is_due = |has_won| room.ballot_mails_due(rules, has_won, now).next().is_some();
            room.draw().is_none() || is_due(true) || is_due(false)
        })
    })
}

/// Every entrant of a ballot has the email with their result. After the ballot's end, only those whose email counts as
/// sent.
pub fn check_ballot_mails(world: &World, running: &RunningNode) {
    let entrants = world.lock(&world.ballot_entrants).clone();
    let check = |ledger: &Ledger| {
        for phase in ledger.all_phases() {
            let room = ledger.waiting_room(phase.event);
            let (Some(ballot), Some(room)) = (phase.rules.ballot(), room) else {
                continue;
            };
            let running = EventRules {
                sale: Sale::Scheduled,
                ..phase.rules.clone()
            };
            for (index, person) in (0..).map_while(|index| Some((index, room.account(index)?))) {
                let position = room.draw().and_then(|draw| draw.position(index));
                let Some((position, email)) = position.zip(entrants.get(&person)) else {
                    continue;
                };
                let has_won = position < ballot.winners.into();
                let mut unsent = room.ballot_mails_due(&running, has_won, Timestamp(0));
                let is_excused =
                    phase.rules.has_phase_ended(ledger.now()) && unsent.any(|it| it.contains(&(position as u32)));
                let result = if has_won { "won" } else { "lost" };
                let name = format!("ballot.{}.{result}.{position}", text::id(phase.event.0));
                if world.mailbox.has_mail(email, &name) {
                    world.count("the result of a ballot is mailed");
                } else if !is_excused {
                    world.report_violation("mails_are_sent", format!("{email} lacks the email {name}"));
                }
            }
        }
    };
    for replica in running.replicas.ledgers.values() {
        replica.read(|ledger, _, _| check(ledger));
    }
}
