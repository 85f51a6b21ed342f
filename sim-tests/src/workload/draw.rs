//! Draws the people of a run from its seed. Each person has a random number stream, so a change to one does not
//! affect the others.

use super::event::SEATS_PER_ROW;
use super::person::{NextAction, OtherAction, Person, Role, SeatRequest, Task};
use super::standby::WithTicket;
use crate::scenario::Scenario;
use crate::seed::Stream;

impl Person {
    pub fn all(scenario: &Scenario) -> Vec<Self> {
        // In a rush all buyers arrive at once and want the same section.
        let rush = Stream::new(scenario.seed, "rush").percent(20);
        let person = |number| {
            let name = format!("buyer-{number}");
            let random = Stream::new(scenario.seed, &format!("plan of {name}"));
            let mut person = Self {
                name,
                role: Role::Buyer,
                arrives_ms: random.below(4_000),
                tasks: (0..random.between(1, 3))
                    .map(|_| Task::draw(scenario, &random))
                    .collect(),
            };
            if rush {
                person.arrives_ms = random.below(200);
                for task in &mut person.tasks {
                    task.pause_ms = random.between(10, 200);
                    task.seats = if random.percent(70) {
                        SeatRequest::BestIn("A".to_owned(), random.between(1, 4))
                    } else {
                        SeatRequest::Seats(vec![seat(scenario, &random, 0)])
                    };
                }
            }
            person.change_choices(scenario);
            person.add_voucher(scenario);
            person.add_standby(scenario);
            person.add_office_refunds(scenario);
            if scenario.scarce {
                person.add_repeated_requests(scenario);
            }
            person
        };
        let mut all: Vec<_> = (0..scenario.buyers).map(person).collect();
        all.push(organizer(scenario));
        all.extend(Self::concurrent_buyers(scenario));
        all.extend((scenario.office_refund_percent > 0).then(|| cashier(scenario)));
        all
    }
}

impl Person {
    /// Some people choose other seats before they pay, and often keep one.
    fn change_choices(&mut self, scenario: &Scenario) {
        let random = Stream::new(scenario.seed, &format!("doubts of {}", self.name));
        for task in &mut self.tasks {
            let section = random.below(scenario.sections);
            let other = seat(scenario, &random, section);
            if task.seats == SeatRequest::Nothing || !random.percent(8) {
                continue;
            }
            let seats = match &task.seats {
                SeatRequest::Seats(seats) if seats[0] != other => SeatRequest::Seats(vec![seats[0].clone(), other]),
                SeatRequest::Standing(count) => SeatRequest::Standing(3 - count),
                _ => SeatRequest::Best(random.between(1, 3)),
            };
            task.then = NextAction::ChangeChoice { seats };
        }
    }

    /// Some people have a code for another event.
    fn add_voucher(&mut self, scenario: &Scenario) {
        let random = Stream::new(scenario.seed, &format!("code of {}", self.name));
        if random.percent(12) {
            self.tasks.push(Task {
                pause_ms: random.between(100, 6_000),
                other_actions: vec![OtherAction::BuyWithVoucher],
                seats: SeatRequest::Nothing,
                then: NextAction::Leave,
            });
        }
    }

    /// Some people want the only place of a small event.
    fn add_standby(&mut self, scenario: &Scenario) {
        let random = Stream::new(scenario.seed, &format!("patience of {}", self.name));
        if random.percent(25) {
            self.tasks.push(Task {
                pause_ms: random.between(100, 4_000),
                other_actions: vec![OtherAction::BuyOrWait {
                    then: match random.below(10) {
                        0..3 => WithTicket::Keep,
                        3..6 => WithTicket::Return,
                        _ => WithTicket::Resell {
                            wait_ms: random.between(500, 8_000),
                        },
                    },
                }],
                seats: SeatRequest::Nothing,
                then: NextAction::Leave,
            });
        }
    }

    /// Some people get their money back in steps.
    fn add_office_refunds(&mut self, scenario: &Scenario) {
        let random = Stream::new(scenario.seed, &format!("complaints of {}", self.name));
        if random.percent(scenario.office_refund_percent) {
            self.tasks.push(Task {
                pause_ms: random.between(100, 2_000),
                other_actions: Vec::new(),
                seats: SeatRequest::Best(random.between(1, 2)),
                then: NextAction::PayAndRefundInSteps,
            });
        }
    }

    /// Arrives at any time and repeatedly requests seats that others release.
    fn add_repeated_requests(&mut self, scenario: &Scenario) {
        let random = Stream::new(scenario.seed, &format!("insistence of {}", self.name));
        if random.percent(40) {
            self.arrives_ms = random.below(scenario.duration_ms);
        }
        for _ in 0..random.between(1, 3) {
            let section = random.below(scenario.sections);
            self.tasks.push(Task {
                pause_ms: random.between(500, scenario.duration_ms / 6),
                other_actions: Vec::new(),
                seats: match random.below(4) {
                    0 => SeatRequest::Best(random.between(1, 2)),
                    1 => SeatRequest::Standing(1),
                    _ => SeatRequest::Seats(vec![seat(scenario, &random, section)]),
                },
                then: match random.below(5) {
                    0 => NextAction::Leave,
                    // Refused at first, and possible later: the answer must stay the same.
                    4 => NextAction::RepeatLater {
                        after_ms: random.between(1_000, scenario.hold_seconds * 1_500),
                    },
                    1 => NextAction::PayAndRefund {
                        after_ms: random.below(4_000),
                    },
                    _ => NextAction::Pay {
                        after_ms: random.below(2_000),
                    },
                },
            });
        }
    }
}

/// A cashier works during the faults, which can be over before the organizer's last tasks.
fn cashier(scenario: &Scenario) -> Person {
    let random = Stream::new(scenario.seed, "plan of cashier");
    let task = |_| Task {
        pause_ms: random.between(100, 5_000),
        other_actions: vec![
            OtherAction::RefundAtCounter {
                way: ["cash", "card", "transfer"][random.below(3) as usize].to_owned(),
            },
            OtherAction::ExchangeAtCounter,
        ],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    };
    Person {
        name: "cashier".to_owned(),
        role: Role::Organizer,
        arrives_ms: random.below(scenario.duration_ms / 2),
        tasks: (0..random.between(1, 2)).map(task).collect(),
    }
}

/// The organizer changes the sale from time to time.
fn organizer(scenario: &Scenario) -> Person {
    let random = Stream::new(scenario.seed, "plan of organizer");
    let task = |_| Task {
        pause_ms: random.between(500, 6_000),
        other_actions: vec![match random.below(7) {
            0 => OtherAction::PauseFor {
                ms: random.between(200, 4_000),
            },
            1 | 2 => OtherAction::Rate {
                per_minute: [60, 300, 1_200, 6_000][random.below(4) as usize],
            },
            3 => OtherAction::CreateAgain,
            4 => OtherAction::CreateOther,
            5 => OtherAction::Feed,
            _ => OtherAction::LookAtSeats {
                section: None,
                fresh: true,
            },
        }],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    };
    let arrives_ms = random.below(5_000);
    let mut tasks: Vec<_> = (0..random.between(0, 5)).map(task).collect();
    // Rules are changed while shards have no leader; every shard has to receive them nevertheless.
    let random = Stream::new(scenario.seed, "rules of organizer");
    tasks.extend((0..random.between(2, 8)).map(|_| Task {
        pause_ms: random.between(500, 9_000),
        other_actions: vec![if scenario.queue {
            OtherAction::Rate {
                per_minute: [60, 120, 300, 1_200][random.below(4) as usize],
            }
        } else {
            OtherAction::PauseFor {
                ms: random.between(10, 200),
            }
        }],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "cancelled event");
    if random.below(10) == 0 {
        tasks.push(Task {
            pause_ms: random.between(500, 9_000),
            other_actions: vec![OtherAction::CancelEvent],
            seats: SeatRequest::Nothing,
            then: NextAction::Leave,
        });
    }
    let random = Stream::new(scenario.seed, "deleted events");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 9_000),
        other_actions: vec![OtherAction::CreateAndDelete],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "changed event");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 9_000),
        other_actions: vec![if random.percent(60) {
            OtherAction::ChangeEvent {
                number: random.between(1, 9),
            }
        } else {
            OtherAction::UseHall
        }],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "corrections");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 6_000),
        other_actions: vec![OtherAction::CorrectEvent {
            number: random.between(1, 9),
        }],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "vouchers");
    if random.percent(60) {
        let make = Task {
            pause_ms: random.between(100, 2_000),
            other_actions: vec![OtherAction::MakeVouchers],
            seats: SeatRequest::Nothing,
            then: NextAction::Leave,
        };
        tasks.insert(0, make);
    }
    let random = Stream::new(scenario.seed, "box office");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 5_000),
        other_actions: vec![OtherAction::SellAtCounter {
            way: ["cash", "card", "transfer", "free"][random.below(4) as usize].to_owned(),
        }],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "standby lists");
    tasks.extend((0..random.below(2)).map(|_| Task {
        pause_ms: random.between(100, 5_000),
        other_actions: vec![OtherAction::SetStandbyRules],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "drafts");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 9_000),
        other_actions: vec![OtherAction::WriteDraft],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "houses");
    tasks.extend((0..random.below(3)).map(|_| Task {
        pause_ms: random.between(100, 9_000),
        other_actions: vec![OtherAction::RunHouse],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    let random = Stream::new(scenario.seed, "batches");
    tasks.extend((0..random.below(2)).map(|_| Task {
        pause_ms: random.between(100, 2_000),
        other_actions: vec![OtherAction::RunBatches],
        seats: SeatRequest::Nothing,
        then: NextAction::Leave,
    }));
    Person {
        name: "organizer".to_owned(),
        role: Role::Organizer,
        arrives_ms,
        tasks,
    }
}

/// A seat of a section.
pub(super) fn seat(scenario: &Scenario, random: &Stream, section: u64) -> String {
    let row = random.between(1, scenario.rows);
    let number = random.between(1, SEATS_PER_ROW);
    format!("{}-{row}-{number}", char::from(b'A' + section as u8))
}

impl Task {
    fn draw(scenario: &Scenario, random: &Stream) -> Self {
        let pause_ms = random.between(10, 2_000);
        let other_actions = (0..random.below(3)).map(|_| action(scenario, random));
        Self {
            pause_ms,
            other_actions: other_actions.collect(),
            seats: seats(scenario, random),
            then: then(scenario, random),
        }
    }
}

fn seats(scenario: &Scenario, random: &Stream) -> SeatRequest {
    let seat = |section| seat(scenario, random, section);
    match random.below(7) {
        0 => SeatRequest::Best(random.between(1, 4)),
        1 => SeatRequest::Standing(random.between(1, 2)),
        2 => SeatRequest::Seats(vec![seat(0), seat(1)]),
        3 => SeatRequest::Mixed(vec![seat(random.below(scenario.sections))], random.between(1, 2)),
        _ => {
            let mut seats = vec![seat(random.below(scenario.sections))];
            if random.percent(50) {
                let other = seat(random.below(scenario.sections));
                if other != seats[0] {
                    seats.push(other);
                }
            }
            SeatRequest::Seats(seats)
        }
    }
}

fn then(scenario: &Scenario, random: &Stream) -> NextAction {
    let hold_ms = scenario.hold_seconds * 1_000;
    match random.below(25) {
        0 | 1 => NextAction::Leave,
        2 => NextAction::Cancel,
        3 => NextAction::CancelOnIsolatedNode,
        4 => NextAction::Pay {
            after_ms: random.between(hold_ms.saturating_sub(1_500), hold_ms + 500),
        },
        5 => NextAction::PayAtDeadline {
            early_ms: random.below(25),
        },
        6 => NextAction::PayWith {
            method: "pm_declined".to_owned(),
            then_valid_card: random.percent(60),
        },
        7 => NextAction::PayWith {
            method: "pm_silent".to_owned(),
            then_valid_card: false,
        },
        8 => NextAction::PayTwice,
        9 => NextAction::PayAndCancel,
        10 => NextAction::CancelPaid,
        11 => NextAction::PayWithoutWaiting,
        12 => NextAction::RepeatLater {
            after_ms: random.between(100, hold_ms + 3_000),
        },
        13 => NextAction::PayAndRefund {
            after_ms: random.below(4_000),
        },
        14 | 15 => NextAction::ChooseTypesAndPay {
            at_once: random.percent(50),
        },
        16 => NextAction::PayAndFetchFiles,
        18 => NextAction::GetFreeTickets,
        // Several people share a card.
        17 => NextAction::PayWith {
            method: "pm_card_1".to_owned(),
            then_valid_card: false,
        },
        19 => NextAction::PayAndMove {
            to: seat(scenario, random, random.below(scenario.sections)),
        },
        20 => NextAction::PayAndReturn,
        _ => NextAction::Pay {
            after_ms: random.below(3_000),
        },
    }
}

fn action(scenario: &Scenario, random: &Stream) -> OtherAction {
    let section = char::from(b'A' + random.below(scenario.sections) as u8).to_string();
    match random.below(39) {
        0..=5 => OtherAction::LookAtSeats {
            section: random.percent(80).then_some(section),
            fresh: random.percent(60),
        },
        6 => OtherAction::LookAtEvent,
        7 => OtherAction::ListEvents,
        8 | 9 => OtherAction::LookAtQueue,
        10 => OtherAction::Proof,
        11 => OtherAction::JoinAgain,
        12 => OtherAction::MyOrders,
        13 => OtherAction::MyTickets,
        14 => OtherAction::TicketKeys,
        15 => OtherAction::Probes,
        16 => OtherAction::ReserveWithoutWaiting,
        17 | 18 => OtherAction::ReserveBeforeAdmission,
        19 => OtherAction::NoPass,
        20 | 21 => OtherAction::ForeignPass,
        22 => OtherAction::ForgedPass,
        23 => OtherAction::PassOfOtherEvent,
        24 => OtherAction::ForgedToken,
        25 => OtherAction::TruncatedToken,
        26 => OtherAction::ForeignOrder,
        27 => OtherAction::KeyReused,
        28 | 29 => OtherAction::Repeat,
        30 => OtherAction::ExceedOrderLimit,
        31 | 32 => OtherAction::ExceedBuyerLimit,
        33 => OtherAction::OrganizersOnly,
        34 => OtherAction::ForgedWebhook,
        35 => OtherAction::SubmitBeaconValue,
        36 => OtherAction::DownloadDraw,
        37 => OtherAction::HoldAgainAndAgain,
        _ => OtherAction::UnknownIds,
    }
}
