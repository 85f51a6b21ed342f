//! Commands of the scripts for tours. All other commands are about the night or phase that was created or named last.

use ledger::archive::RestoreEvent;
use ledger::quotas::Claimant;

use super::*;

impl Story {
    pub(super) fn tour(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        let (event, room) = (self.plan.event, self.plan.rules.waiting_room_shard);
        Some(match word {
            // `night 2`: a copy of the present night. The first one has the number 1.
            "night" => {
                self.add_member(member(word, rest[0]));
                self.setting("event", &rest[1..])?
            }
            // `phase 1 ceiling 50`, after a night.
            "phase" => {
                self.add_member(member(word, rest[0]));
                self.plan.sections.clear();
                let tour = self.plan.rules.tour.as_mut()?;
                tour.phases_until = Timestamp(0);
                tour.phase = Some(Phase {
                    number: rest[0].parse().unwrap(),
                    ends_at: NEVER,
                    share_percent: None,
                    ceiling_percent: ALL_PERCENT,
                    ballot: None,
                });
                let usual = ["queue", "60", "draw", "beacon", "sale", "scheduled", "opens", "0s"];
                self.setting("event", &[&usual, &rest[1..]].concat())?
            }
            // `on night 1`, `on phase 2`
            "on" => {
                self.members.insert(event, self.plan.clone());
                self.plan = self.members[&member(rest[0], rest[1])].clone();
                String::new()
            }
            // `join-with ann=7 bob=8`
            "join-with" => {
                let joins = rest.iter().map(|join| join.split_once('=').unwrap());
                let joins = joins.map(|(name, code)| (buyer(name), code.parse().unwrap()));
                let joins = joins.collect();
                self.apply(
                    room,
                    Command::JoinWithCodes {
                        event,
                        joins,
                        mailboxes: Vec::new(),
                    },
                )
            }
            // `results-sent won 0,1 lost none`
            "results-sent" => {
                let positions = |text: &str| {
                    let numbers = text.split(',').filter(|it| *it != "none");
                    numbers.map(|it| it.parse().unwrap()).collect()
                };
                let (won, lost) = (positions(rest[1]), positions(rest[3]));
                self.apply(room, Command::RecordBallotMails { event, won, lost })
            }
            // `rollback 1`: shard 1 begins a new cluster.
            "rollback" => {
                let shard = ShardId(rest[0].parse().unwrap());
                self.apply(shard, Command::RecordRollback { mark: 1 })
            }
            "redraw" => {
                let published = None;
                self.apply(room, Command::DecideLostDraw { event, published })
            }
            "results-due" => {
                let room = self.world.shard(room).waiting_room(event)?;
                let due = |has_won| room.ballot_mails_due(&self.plan.rules, has_won, self.world.now);
                let [won, lost] = [true, false].map(|it| Vec::from_iter(due(it)));
                format!("won {won:?}, lost {lost:?}")
            }
            // `claim ann 2`: asks shard 1 for shard 2 as her home.
            "claim" => {
                let wanted = ShardId(rest[1].parse().unwrap());
                let claims = vec![(Claimant::Person(buyer(rest[0])), wanted)];
                self.apply(ShardId(1), Command::ClaimHomes { event, claims })
            }
            // `change-buyer o1 ann o2 bob`
            "change-buyer" => {
                let change = ChangeBuyer {
                    order: order(rest[0]),
                    from: buyer(rest[1]),
                    new_order: order(rest[2]),
                    to: buyer(rest[3]),
                };
                self.apply_at_home(rest[0], Command::ChangeBuyer(change))
            }
            // `accept-all bob o1 0 o2 1`: tickets of shard 1, in one command.
            "accept-all" => {
                let tickets = rest[1..].chunks(2).map(|it| self.ticket(it[0], it[1]));
                let (tickets, buyer) = (tickets.collect(), buyer(rest[0]));
                self.apply(ShardId(1), Command::AcceptTickets { tickets, buyer })
            }
            "archive" => self.archive(),
            "restore" => {
                let restore = self.restores.remove(&event)?;
                self.apply(ShardId(1), restore)
            }
            _ => return None,
        })
    }

    /// Continues with a copy of the present night, which becomes the first night of a tour unless it is in one.
    fn add_member(&mut self, event: EventId) {
        if self.plan.rules.tour.is_none() {
            self.plan.rules.tour = Some(Tour::beginning_with(&self.plan));
            self.setting("rules", &[]);
        }
        self.members.insert(self.plan.event, self.plan.clone());
        self.plan.event = event;
    }

    /// Seals and drops the event in shard 1.
    fn archive(&mut self) -> String {
        let (event, shard, seal) = (self.plan.event, ShardId(1), 1);
        let sealing = Command::SealEvent {
            event,
            seal,
            ignores_mail: true,
        };
        assert_eq!(self.apply(shard, sealing), "EventSealed");
        let restore = RestoreEvent {
            event,
            seal,
            number: 0,
            count: 1,
            parts: self.world.shard(shard).event_parts(event).unwrap(),
        };
        let restore = Command::RestoreEvent(Box::new(restore));
        self.restores.insert(event, restore);
        self.apply(shard, Command::DropEvent { event, seal })
    }
}

fn member(kind: &str, number: &str) -> EventId {
    let first = if kind == "night" { 0 } else { 100 };
    EventId(EVENT.0 + first + number.parse::<u128>().unwrap() - 1)
}

/// A rule that only nights and phases have.
pub(super) fn set_rule(tour: &mut Tour, name: &str, value: &str) {
    match (name, &mut tour.phase) {
        ("phases-until", None) => tour.phases_until = Timestamp(ms(value)),
        ("sale-ends", None) => tour.sale_ends_at = Timestamp(ms(value)),
        ("until", Some(phase)) => phase.ends_at = Timestamp(ms(value)),
        ("ceiling", Some(phase)) => phase.ceiling_percent = value.parse().unwrap(),
        ("ballot", Some(phase)) => {
            let (closes_at, winners) = (Timestamp(ms(value)), 0);
            phase.ballot = Some(Ballot { closes_at, winners });
        }
        ("winners", Some(phase)) => phase.ballot.as_mut().unwrap().winners = value.parse().unwrap(),
        _ => panic!("no such rule: {name}"),
    }
}
