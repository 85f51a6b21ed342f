//! Commands of the scripts that look at the state.

use super::*;
use ledger::Money;

impl Story {
    /// What a shard answers about its state.
    pub(super) fn state(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "order" => self.show_order(rest[0]),
            "seats" => self.show_seats(rest[0]),
            "tickets" => self.show_tickets(rest[0]),
            "buyer" => {
                let seats = self
                    .world
                    .shards
                    .iter()
                    .map(|shard| shard.buyer(self.plan.event, buyer(rest[0])).seats);
                format!("{} seats", seats.sum::<u16>())
            }
            "price" => {
                let home = self.world.shard(order(rest[0]).home());
                let amount = home.order(order(rest[0])).map(|order| order.amount());
                format!("{}", amount.unwrap_or(Money::ZERO))
            }
            "ordered" => {
                let home = self.world.shard(order(rest[0]).home());
                time(home.order(order(rest[0])).unwrap().ordered_at())
            }
            "invoice" => self.show_invoice(rest[0]),
            "waiting-room" => self.show_waiting_room(),
            "pending" => self.show_pending(rest[0]),
            "paused" => self.show_paused(rest[0]),
            "takings" => self.show_takings(),
            "mails-refused" => {
                let shards = self.world.shards.iter();
                let refused = shards.map(|shard| shard.mails_refused(self.plan.event).count());
                refused.sum::<usize>().to_string()
            }
            "stuck-payments" => {
                let shards = self.world.shards.iter();
                let stuck = shards.map(|shard| shard.orders_stuck_in_payment(self.plan.event, shard.now()).count());
                stuck.sum::<usize>().to_string()
            }
            "next-tick" => match self.world.shard(ShardId(rest[0].parse().unwrap())).next_due() {
                Some(at) => time(at),
                None => "never".into(),
            },
            _ => return None,
        })
    }

    fn show_order(&self, name: &str) -> String {
        let home = self.world.shard(order(name).home());
        match (home.order(order(name)), home.closed_order(order(name))) {
            (Some(order), _) => match order.phase() {
                OrderPhase::Opening | OrderPhase::Held => {
                    format!("{:?} until {}", order.phase(), time(order.until))
                }
                phase => format!("{phase:?}"),
            },
            (None, Some(closed)) => format!("{:?}", OrderPhase::Closed(closed.why)),
            (None, None) => "unknown".into(),
        }
    }

    /// `2 at 10s with facts 1; 1 takes back 0,2 at 12s`: number 2, and a correction for the first and the third seat.
    fn show_invoice(&self, name: &str) -> String {
        let home = self.world.shard(order(name).home());
        let invoice = home.order(order(name)).and_then(|order| order.invoice());
        let Some(invoice) = invoice else {
            return "none".into();
        };
        let corrections = invoice.corrections.iter().map(|correction| {
            let seats = correction.seats.places();
            let seats: Vec<String> = seats.map(|seat| seat.to_string()).collect();
            let issued = correction.issued;
            let seats = seats.join(",");
            format!("; {} takes back {seats} at {}s", issued.number, issued.at_s)
        });
        let corrections: String = corrections.collect();
        let further = invoice.further.iter().map(|further| {
            let seats = further.seats.places();
            let seats: Vec<String> = seats.map(|seat| seat.to_string()).collect();
            format!("; {} for {}", further.issued.number, seats.join(","))
        });
        let further: String = further.collect();
        let (issued, facts) = (invoice.issued, invoice.facts);
        format!(
            "{} at {}s with facts {facts}{further}{corrections}",
            issued.number, issued.at_s
        )
    }

    fn show_seats(&self, name: &str) -> String {
        let section = SectionNo(name.trim_start_matches('s').parse().unwrap());
        let shard = self.plan.section(section).unwrap().shard;
        let seats = self.world.shard(shard).seats();
        let counts = seats
            .section(SectionKey {
                event: self.plan.event,
                section,
            })
            .unwrap()
            .counts();
        format!(
            "{} available, {} held, {} pinned, {} sold",
            counts.available, counts.held, counts.pinned, counts.sold
        )
    }

    fn show_tickets(&self, name: &str) -> String {
        let tickets = self.world.shards.iter().flat_map(|shard| shard.tickets().sorted());
        let mine: Vec<_> = tickets.filter(|ticket| ticket.order == order(name)).collect();
        let valid = mine.iter().filter(|ticket| ticket.state == TicketState::Valid).count();
        format!("{valid} valid, {} void", mine.len() - valid)
    }

    fn show_waiting_room(&self) -> String {
        let rules = &self.plan.rules;
        let room = self
            .world
            .shard(rules.waiting_room_shard)
            .waiting_room(self.plan.event)
            .expect("the event has a waiting room");
        let status = room.status(rules);
        let left = format!("{} available, {} held", status.available, status.held);
        format!(
            "{:?}: {} joined, {} admitted; {left}",
            status.state, status.joined, status.cursor
        )
    }

    fn show_pending(&self, name: &str) -> String {
        let due = self.world.shard(order(name).home()).payments_due(100);
        let mut calls = Vec::new();
        for due in due.iter().filter(|due| due.order == order(name)) {
            let unknown = if due.unknown { " (repeat)" } else { "" };
            calls.push(format!("{:?} {} of {}{unknown}", due.step, due.attempt, due.amount));
        }
        if calls.is_empty() {
            "nothing".into()
        } else {
            calls.join("; ")
        }
    }

    /// Money of each home shard, and tickets by minute and section.
    fn show_takings(&self) -> String {
        let shards = self.world.shards.iter();
        let shown = shards.filter_map(|shard| {
            let income = shard.totals(self.plan.event).map_or(0, |it| it.money().income().0);
            let takings = shard.takings(self.plan.event).into_iter();
            let sold = takings.flat_map(|takings| takings.sold_from(Timestamp(0)));
            let sold = sold.map(|(at, section, sold)| {
                let (tickets, price) = (sold.tickets, sold.price);
                format!("{} s{}: {tickets} for {price}", time(at), section.0)
            });
            let sold: Vec<String> = sold.collect();
            let shown = format!("{income} taken; {}", sold.join("; "));
            (income > 0 || !sold.is_empty()).then(|| shown.trim_end().to_owned())
        });
        let shown: Vec<String> = shown.collect();
        if shown.is_empty() {
            "nothing".into()
        } else {
            shown.join(" | ")
        }
    }

    /// Refunds that the provider has accepted or that have failed.
    fn show_paused(&self, name: &str) -> String {
        let paused = self.world.shard(order(name).home()).paused_refunds(self.plan.event);
        let paused = paused.filter(|(key, _)| key.order == order(name));
        let paused: Vec<String> = paused
            .map(|(key, attempt)| {
                let next = attempt.rare.refund().expect("it pauses").next;
                let state = attempt.state;
                format!("{state:?} {} until {}", key.attempt, time(next))
            })
            .collect();
        if paused.is_empty() {
            "nothing".into()
        } else {
            paused.join("; ")
        }
    }
}
