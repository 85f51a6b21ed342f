//! Commands of the scripts for waiting rooms and orders.

use super::*;

impl Story {
    /// What buyers and API servers do until an order is held.
    pub(super) fn purchase(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "open" => self.open(rest),
            // `buy o1 ann s0:0,1`: a purchase by card within one shard.
            "buy" => {
                let (name, buyer) = (rest[0], rest[1]);
                self.open(rest);
                self.run(&format!("pay {name} {buyer}"));
                self.run(&format!("answer {name} authorize 1 done"));
                self.run(&format!("answer {name} capture 1 done"))
            }
            "hold" => {
                let (leg, name) = (rest[1].parse().unwrap(), rest[0]);
                let leg_want = self.leg(rest[3]);
                let hold = HoldLeg {
                    leg: LegKey {
                        order: order(name),
                        leg,
                    },
                    event: self.plan.event,
                    buyer: buyer(rest[2]),
                    want: leg_want.want,
                    until: Timestamp(ms(rest[5])),
                    phase: 0,
                };
                self.apply(leg_want.shard, Command::HoldLeg(Box::new(hold)))
            }
            "report" => self.report(rest[0]),
            // `voucher o1 ann 2`: with the common code of voucher 2. `2.7`: with its single code 7. `none`: without.
            "voucher" => {
                let code = Some(rest[2]).filter(|code| *code != "none");
                let command = Command::UseVoucher {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                    code: code.map(voucher_code),
                };
                self.apply_at_home(rest[0], command)
            }
            "close" => {
                let close = Command::CloseOrder {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                    why: CloseReason::Cancelled,
                };
                self.apply_at_home(rest[0], close)
            }
            // `0,1,0`: the ticket type of each seat.
            "types" => {
                let types = rest[2].split(',').map(|number| number.parse().unwrap());
                self.apply_at_home(
                    rest[0],
                    Command::SetTicketTypes {
                        order: order(rest[0]),
                        buyer: buyer(rest[1]),
                        types: types.collect(),
                    },
                )
            }
            // `draw 102`: the beacon's value of this round. `draw 102 as 103`: that of another one.
            "draw" => {
                let round = rest[0].parse().unwrap();
                let value_of = rest.get(2).map_or(round, |other| other.parse().unwrap());
                let draw = Command::DrawQueue {
                    event: self.plan.event,
                    round,
                    signature: test_value(value_of).to_vec(),
                };
                self.apply(self.plan.rules.waiting_room_shard, draw)
            }
            "join" => {
                let buyers = rest.iter().map(|name| buyer(name)).collect();
                let shard = self.plan.rules.waiting_room_shard;
                self.apply(
                    shard,
                    Command::JoinQueue {
                        event: self.plan.event,
                        buyers,
                        mailboxes: Vec::new(),
                    },
                )
            }
            _ => return None,
        })
    }

    fn open(&mut self, words: &[&str]) -> String {
        let mut legs = Vec::new();
        let (mut pass, mut instead_of) = (None, None);
        let (mut voucher, mut office) = (None, None);
        let mut words_left = words[2..].iter();
        while let Some(word) = words_left.next() {
            if *word == "pass" {
                let index = words_left.next().unwrap().parse().unwrap();
                words_left.next();
                pass = Some(QueuePass {
                    index,
                    until: Timestamp(ms(words_left.next().unwrap())),
                    nobody_waits: false,
                });
            } else if *word == "phase" {
                let pass: &mut QueuePass = pass.as_mut().expect("after `pass`");
                pass.index = QueuePass::index_in(words_left.next().unwrap().parse().unwrap(), pass.index);
            } else if *word == "instead" {
                instead_of = words_left.next().map(|name| order(name));
            } else if *word == "office" {
                let until = words_left.next().map(|until| Timestamp(ms(until)));
                office = until.map(OfficeOrder::until);
            } else if *word == "tickets" {
                // `tickets 1,1,0!`: the type of each place; `!` makes it complimentary.
                let office = office.as_mut().expect("after `office`");
                let tickets = words_left.next().expect("types").split(',');
                for (place, ticket) in tickets.enumerate() {
                    office.types.push(ticket.trim_end_matches('!').parse().expect("a type"));
                    office.complimentary.0 |= u64::from(ticket.ends_with('!')) << place;
                }
            } else if *word == "voucher" {
                voucher = words_left.next().map(|code| voucher_code(code));
            } else if *word == "nobody-waits" {
                pass = pass.map(|pass| QueuePass {
                    nobody_waits: true,
                    ..pass
                });
            } else {
                legs.push(self.leg(word));
            }
        }
        let open = OpenOrder {
            order: order(words[0]),
            event: self.plan.event,
            buyer: buyer(words[1]),
            pass,
            legs,
            instead_of,
            voucher,
            office,
            source: ledger::SourceId::NONE,
        };
        self.apply_at_home(words[0], Command::OpenOrder(Box::new(open)))
    }

    /// `s0:1,2` numbered seats, `s1*3` standing places, `best:s0,s2*3` the best seats, `access:s0*2` with an
    /// accessible one.
    pub(super) fn leg(&self, text: &str) -> LegWant {
        let section = |text: &str| SectionNo(text.trim_start_matches('s').parse().unwrap());
        let (want, any) = if let Some((kind @ ("best" | "access"), rest)) = text.split_once(':') {
            let (sections, count) = rest.split_once('*').unwrap();
            let sections: Vec<SectionNo> = sections.split(',').map(section).collect();
            let any = sections[0];
            (
                Want::Best {
                    sections,
                    count: count.parse().unwrap(),
                    accessible: kind == "access",
                },
                any,
            )
        } else if let Some((name, count)) = text.split_once('*') {
            let section = section(name);
            (
                Want::Standing {
                    section,
                    count: count.parse().unwrap(),
                },
                section,
            )
        } else {
            let (name, seats) = text.split_once(':').unwrap();
            let seats: Vec<SeatNo> = seats.split(',').map(|seat| SeatNo(seat.parse().unwrap())).collect();
            let section = section(name);
            (
                Want::Seats {
                    section,
                    seats: SeatList::new(&seats).unwrap(),
                },
                section,
            )
        };
        let shard = self.plan.section(any).map_or(ShardId(1), |section| section.shard);
        LegWant { shard, want }
    }

    /// What the API server does after `open`: it requests each leg and reports the result to the home shard.
    fn report(&mut self, name: &str) -> String {
        let home = order(name).home();
        let Some(found) = self.world.shard(home).order(order(name)).cloned() else {
            return "nothing to report".into();
        };
        let mut legs = Vec::new();
        for (number, leg) in found.legs.iter().enumerate() {
            let key = LegKey {
                order: found.id,
                leg: number as u8,
            };
            let (event, buyer, until) = (found.event, found.buyer, found.until);
            let hold = HoldLeg {
                leg: key,
                event,
                buyer,
                want: leg.want().expect("a leg requested by numbers keeps its request"),
                until,
                phase: found.phase_number(),
            };
            match self.world.apply(leg.shard, &Command::HoldLeg(Box::new(hold))) {
                Ok(Acceptance::LegHeld(held)) => legs.push(held),
                other => return answer(other),
            }
        }
        self.apply(home, Command::RecordHeld { order: found.id, legs })
    }
}

fn voucher_code(text: &str) -> VoucherCode {
    let (voucher, single) = text.split_once('.').unwrap_or((text, "0"));
    VoucherCode {
        voucher: voucher.parse().unwrap(),
        single: single.parse().unwrap(),
    }
}
