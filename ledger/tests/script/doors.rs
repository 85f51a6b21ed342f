//! Commands of scripts for the doors.

use ledger::command::{Command, RecordScans, Scan};
use ledger::outcome::{Acceptance, ScanResult};
use ledger::scan::{FirstEntry, ScanAction, ScanId};
use ledger::*;

use super::{Story, answer, time};
use test_ledger::names::{EVENT, order};

impl Story {
    /// What gates do.
    pub(super) fn door(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "scan" => self.scan(rest),
            "renew" => self.renew(rest),
            "restored" => self.restore(),
            "doors" => self.show_doors(),
            _ => return None,
        })
    }

    /// `scan north entry o1 0 as 7`: the first ticket of the order comes in by the door `north`, as scan 7. Options:
    /// `offline`, `code 1` (the revision of the code), `again` (people who have left may come in again). `undo 7`
    /// instead of `entry`.
    pub(super) fn scan(&mut self, words: &[&str]) -> String {
        let option = |name: &str| {
            let at = words.iter().position(|word| *word == name)?;
            words.get(at + 1)?.parse().ok()
        };
        let order_at = words
            .iter()
            .position(|word| word.starts_with('o') && *word != "offline");
        let order_at = order_at.expect("an order");
        let ticket = self.ticket(words[order_at], words[order_at + 1]);
        let scan = Scan {
            id: ScanId(option("as").unwrap_or(0)),
            ticket,
            revision: option("code").unwrap_or(0) as u16,
            action: match words[1] {
                "entry" => ScanAction::Entry,
                "exit" => ScanAction::Exit,
                _ => ScanAction::Undo(ScanId(option("undo").expect("a scan"))),
            },
            at: self.world.now,
            is_offline: words.contains(&"offline"),
            period: None,
        };
        let command = Command::RecordScans(Box::new(RecordScans {
            event: EVENT,
            door: words[0].into(),
            re_entry: words.contains(&"again"),
            scans: vec![scan],
        }));
        match self.world.apply(ticket.shard(), &command) {
            Ok(Acceptance::ScansRecorded { results }) => result(&results[0]),
            other => answer(other),
        }
    }

    /// `renew o1 0 from 0`: the ticket gets a new code in place of the first one.
    pub(super) fn renew(&mut self, words: &[&str]) -> String {
        let ticket = self.ticket(words[0], words[1]);
        let from = words[3].parse().expect("a revision");
        let command = Command::RenewTicket { ticket, from };
        match self.world.apply(ticket.shard(), &command) {
            Ok(Acceptance::TicketRenewed { revision }) => format!("code {revision}"),
            other => answer(other),
        }
    }

    /// `restored`: the present state is that of a backup, from which a new cluster begins.
    fn restore(&mut self) -> String {
        self.world.shards.iter_mut().for_each(Ledger::begin_code_series);
        format!("series {}", self.world.shards[0].code_series())
    }

    pub(super) fn show_doors(&self) -> String {
        let shards = self.world.shards.iter();
        let doors = shards.filter_map(|shard| shard.doors().of(EVENT));
        let (mut lines, mut people_in) = (Vec::new(), 0);
        for of_event in doors {
            people_in += of_event.people_in();
            for door in &of_event.doors {
                let (name, clashes) = (door.name.as_str(), door.clashes);
                lines.push(format!("{name} {}-{} ({clashes})", door.entered, door.left));
            }
        }
        format!("{people_in} inside; {}", lines.join(", "))
    }

    pub(super) fn ticket(&self, name: &str, at: &str) -> TicketId {
        let home = self.world.shard(order(name).home());
        let known = home.order(order(name));
        let tickets = known
            .into_iter()
            .flat_map(|order| (0..order.legs.len()).flat_map(|leg| order.leg_tickets(leg)));
        let at = at.parse().expect("a number");
        // Orders without tickets are refused ones.
        tickets.into_iter().nth(at).unwrap_or(TicketId(7))
    }
}

fn result(result: &ScanResult) -> String {
    let first = |FirstEntry { door, at }: &FirstEntry| format!("{} {}", door.as_str(), time(*at));
    match result {
        ScanResult::AlreadyIn(entry) => format!("no: used at {}", first(entry)),
        ScanResult::Clash(entry) => format!("clash with {}", first(entry)),
        other => format!("{other:?}"),
    }
}
