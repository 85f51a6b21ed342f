//! Commands of the scripts that set the scene: shards, the event and its rules, time and messages.

use super::*;
use ledger::Money;

impl Story {
    /// The event, its shards and rules, time, deadlines and messages. With a shard number, only that shard's.
    pub(super) fn setting(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "shards" => {
                let version = self.world.shards[0].version();
                self.world = World::at_version(rest[0].parse().unwrap(), version);
                String::new()
            }
            "version" => {
                self.world = World::at_version(1, rest[0].parse().unwrap());
                String::new()
            }
            "upgrade" => {
                let version = rest[0].parse().unwrap();
                self.world.apply_everywhere(&Command::SetVersion { version });
                String::new()
            }
            "section" => {
                let number = |at: usize| rest[at].parse::<u32>().unwrap();
                let mut section = match rest[1] {
                    "seated" => test_ledger::plan::seated(
                        number(0) as u16,
                        number(2) as u16,
                        number(3) as u16,
                        number(4).into(),
                    ),
                    _ => test_ledger::plan::standing(number(0) as u16, number(2), number(3).into()),
                };
                // `absent 0,7`: cells without a seat. `types 60,0`: prices of further ticket types.
                for option in rest.windows(2) {
                    let numbers = || option[1].split(',').map(|number| number.parse().unwrap());
                    match (option[0], &mut section.layout) {
                        ("absent", Layout::Seated(grid)) => {
                            grid.absent = numbers().map(|cell: u64| SeatNo(cell as u16)).collect();
                        }
                        ("types", _) => section.type_prices = numbers().map(Money).collect(),
                        _ => {}
                    }
                }
                self.plan.sections.push(section);
                String::new()
            }
            "event" => {
                self.set_rules(rest);
                let install = Command::InstallEvent(Box::new(self.plan.clone()));
                all_the_same(self.world.apply_everywhere(&install))
            }
            "rules" => {
                self.set_rules(rest);
                self.plan.version += 1;
                let rules = Box::new(self.plan.rules.clone());
                all_the_same(self.world.apply_everywhere(&Command::SetRules {
                    event: self.plan.event,
                    version: self.plan.version,
                    rules,
                }))
            }
            // `correct s0 price 50 types 25 blocked 0,3`, `correct s1 capacity 5`: the organizer corrects the published
            // event.
            "correct" => {
                let number: usize = rest[0].trim_start_matches('s').parse().unwrap();
                let section = &mut self.plan.sections[number];
                for option in rest[1..].chunks(2) {
                    let numbers = option[1].split(',').filter(|number| *number != "none");
                    let numbers: Vec<u64> = numbers.map(|number| number.parse().unwrap()).collect();
                    match (option[0], &mut section.layout) {
                        ("price", _) => section.price = Money(numbers[0]),
                        ("types", _) => section.type_prices = numbers.into_iter().map(Money).collect(),
                        ("blocked", Layout::Seated(grid)) => {
                            grid.blocked = numbers.iter().map(|seat| SeatNo(*seat as u16)).collect();
                        }
                        ("imported", Layout::Seated(grid)) => {
                            grid.imported = numbers.iter().map(|seat| SeatNo(*seat as u16)).collect();
                        }
                        ("capacity", Layout::Standing { capacity }) => *capacity = numbers[0] as u32,
                        (other, _) => panic!("nothing to correct: {other}"),
                    }
                }
                self.plan.version += 1;
                let install = Command::InstallEvent(Box::new(self.plan.clone()));
                all_the_same(self.world.apply_everywhere(&install))
            }
            // `offer 1 10% all 100 each 2`, `offer 2 5 singles 1000 sections 0 seats s0:3,4 from 5s until 60s`: a
            // voucher of the event.
            "offer" => {
                let voucher = offered(rest);
                self.plan.rules.vouchers.push(voucher);
                self.plan.version += 1;
                all_the_same(self.world.apply_everywhere(&Command::SetRules {
                    event: self.plan.event,
                    version: self.plan.version,
                    rules: Box::new(self.plan.rules.clone()),
                }))
            }
            "remove-event" => all_the_same(
                self.world
                    .apply_everywhere(&Command::RemoveEvent { event: self.plan.event }),
            ),
            "at" => {
                self.world.now = Timestamp(ms(rest[0]));
                String::new()
            }
            // Deadlines and messages. With a shard number, only that shard's.
            "tick" => {
                let outcomes = match rest.first() {
                    Some(shard) => {
                        let shard = ShardId(shard.parse().unwrap());
                        vec![self.world.apply(shard, &Command::Tick)]
                    }
                    None => self.world.apply_everywhere(&Command::Tick),
                };
                let swept = |outcome: &Outcome| match outcome {
                    Ok(Acceptance::Ticked { swept }) => *swept,
                    other => panic!("{other:?}"),
                };
                format!("{} due", outcomes.iter().map(swept).sum::<u32>())
            }
            "deliver" => format!("{} messages", self.world.deliver_all()),
            "deliver-once" => format!("{} messages", self.world.deliver_once()),
            "deliver-some" => {
                let (from, to) = rest[0].split_once('>').unwrap();
                let shard = |text: &str| ShardId(text.parse().unwrap());
                let limit = rest.get(1).map_or(usize::MAX, |limit| limit.parse().unwrap());
                format!("{} messages", self.world.deliver_some(shard(from), shard(to), limit))
            }
            "new-leader" => {
                let shard = ShardId(rest[0].parse().unwrap());
                self.apply(shard, Command::ExtendHolds)
            }
            // After `at` with an earlier time.
            "reset-clock" => all_the_same(self.world.apply_everywhere(&Command::ResetClock)),
            _ => return None,
        })
    }

    fn set_rules(&mut self, words: &[&str]) {
        let rules = &mut self.plan.rules;
        for pair in words.chunks(2) {
            match pair[0] {
                "hold" => rules.hold_ms = ms(pair[1]),
                "opens" => rules.opens_at = Timestamp(ms(pair[1])),
                "order-max" => rules.order_seats_max = pair[1].parse().unwrap(),
                "notice" => rules.notice = pair[1].parse().unwrap(),
                "personal" => rules.after_sale.is_personal = pair[1] == "yes",
                "ends" => rules.after_sale.ends_at = Timestamp(ms(pair[1])),
                "returns" | "returns-for-credit" => {
                    let (kept_share, as_credit) = (pair[1].parse().unwrap(), pair[0] != "returns");
                    rules.after_sale.returns = Some(ReturnTerms { kept_share, as_credit });
                }
                "resale" => {
                    let kept_share = pair[1].parse().unwrap();
                    rules.after_sale.resale = Some(ReturnTerms {
                        kept_share,
                        as_credit: false,
                    });
                }
                "facts" => rules.invoice_facts = pair[1].parse().unwrap(),
                "standby" => {
                    let sections = pair[1].split(',').filter(|section| *section != "none");
                    let sections = sections.map(|section| SectionNo(section.parse().unwrap()));
                    rules.standby_sections = sections.collect();
                }
                "unpaid-max" => {
                    rules.bank_transfer = Some(ledger::events::BankTransferTerms {
                        days_to_pay: 7,
                        ends_days_before: 10,
                        unpaid_seats_max: pair[1].parse().unwrap(),
                    });
                }
                "release" => rules.release_window_ms = ms(pair[1]) as u32,
                "buyer-max" => rules.buyer_seats_max = pair[1].parse().unwrap(),
                "queue" => {
                    let admit_per_minute = pair[1].parse().unwrap();
                    rules.queue = Some(QueueRules {
                        admit_per_minute,
                        verify_at_turn: false,
                        draw: DrawRules::Secret {
                            secret: [3; 32],
                            public_value: Vec::new(),
                        },
                    });
                }
                "draw" => {
                    rules.queue.as_mut().unwrap().draw = DrawRules::Public {
                        beacon: Beacon::Test,
                        pseudonym_key: [3; 32],
                    };
                }
                "sale" => {
                    rules.sale = match pair[1] {
                        "scheduled" => Sale::Scheduled,
                        "open" => Sale::Open,
                        "paused" => Sale::Paused,
                        "cancelled" => Sale::Cancelled,
                        _ => Sale::Closed,
                    }
                }
                other => tours::set_rule(rules.tour.as_mut().expect(other), other, pair[1]),
            }
        }
    }
}

fn offered(words: &[&str]) -> Voucher {
    let discount = match words[1] {
        "nothing" => Discount::Nothing,
        share if share.ends_with('%') => Discount::Share(share.trim_end_matches('%').parse::<u16>().unwrap() * 100),
        price if price.starts_with('=') => Discount::Price(price[1..].parse().map(Money).unwrap()),
        amount => Discount::Amount(amount.parse().map(Money).unwrap()),
    };
    let mut voucher = Voucher {
        number: words[0].parse().unwrap(),
        name: String::new(),
        codes: VoucherCodes::Common("CODE".into()),
        discount,
        sections: Vec::new(),
        seats: Vec::new(),
        tickets_max: 1_000,
        tickets_each_max: 1_000,
        opens_at: None,
        ends_at: None,
    };
    for option in words[2..].chunks(2) {
        let number = || option[1].parse::<u32>().unwrap();
        match option[0] {
            "all" => voucher.tickets_max = number(),
            "each" => voucher.tickets_each_max = number() as u16,
            "singles" => {
                let (key, count) = ([7; 16], number());
                voucher.codes = VoucherCodes::Single { key, count };
            }
            "sections" => {
                let sections = option[1].split(',').map(|section| section.parse().unwrap());
                voucher.sections = sections.map(SectionNo).collect();
            }
            "seats" => {
                let (section, seats) = option[1].split_once(':').unwrap();
                let seats = seats.split(',').map(|seat| seat.parse().unwrap());
                voucher.seats.push(KeptSeats {
                    section: SectionNo(section.trim_start_matches('s').parse().unwrap()),
                    seats: seats.map(SeatNo).collect(),
                });
            }
            "from" => voucher.opens_at = Some(Timestamp(ms(option[1]))),
            "until" => voucher.ends_at = Some(Timestamp(ms(option[1]))),
            other => panic!("no such option: {other}"),
        }
    }
    voucher
}
