//! Commands of scripts for tickets that get other seats or another holder, or are returned, and for credit.

use ledger::command::{MoveTickets, MovedPrice, SplitOrder};
use ledger::credit::{Account, Credit};
use ledger::outcome::Acceptance;
use ledger::seats::{Resale, TicketOffer};
use ledger::*;

use super::{Story, answer, ms};
use test_ledger::names::{buyer, order};

const ISSUER: IssuerId = IssuerId(1);

impl Story {
    pub(super) fn after_sale(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "move" => self.move_tickets(rest),
            "hand" => self.offer(rest),
            // `accept o1 0 bob`
            "accept" => {
                let (ticket, buyer) = (self.ticket(rest[0], rest[1]), buyer(rest[2]));
                self.apply_to_ticket(&Command::AcceptTicket { ticket, buyer }, ticket)
            }
            "resell" => self.resell(rest),
            "holder" => self.show_holder(rest),
            // `return o1 0,1 for 180`, `return o1 0 for 0 credit 90`, or `return o1 0 for 90 by ann`
            "return" => {
                let tickets = rest[1].split(',');
                let tickets = tickets.map(|at| self.ticket(rest[0], at)).collect();
                let after = |word| rest.get(5).filter(|_| rest[4] == word);
                let command = Command::ReturnTickets {
                    order: order(rest[0]),
                    tickets,
                    refund: rest[3].parse().map(Money).expect("an amount"),
                    holder: after("by").map(|name| buyer(name)),
                    credit: after("credit").map(|amount| Credit {
                        issuer: ISSUER,
                        amount: amount.parse().map(Money).expect("an amount"),
                    }),
                };
                self.apply_at_home(rest[0], command)
            }
            // `spend o2 ann`, and `spend o2 ann none`
            "spend" => {
                let command = Command::UseCredit {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                    issuer: rest.get(2).is_none().then_some(ISSUER),
                    frozen: ledger::Money::ZERO,
                };
                self.apply_at_home(rest[0], command)
            }
            // `send-credit ann from 1 to 2`
            "send-credit" => {
                let (account, to) = (self.account(rest[0]), shard(rest[4]));
                self.apply(shard(rest[2]), Command::SendCredit { account, to })
            }
            // `credit ann in 1`
            "credit" => {
                let balances = self.world.shard(shard(rest[2])).balances();
                balances.of(self.account(rest[0])).to_string()
            }
            // `keep o1 until 5000s`
            "keep" => {
                let (order, until) = (order(rest[0]), Timestamp(ms(rest[2])));
                self.apply_at_home(rest[0], Command::ExtendOrder { order, until })
            }
            // `shorten o1 until 5000s`
            "shorten" => {
                let (order, until) = (order(rest[0]), Timestamp(ms(rest[2])));
                self.apply_at_home(rest[0], Command::ShortenOrder { order, until })
            }
            // `bank-transfer o1 ann 2000 until 5000s`
            "bank-transfer" => {
                let command = Command::ChooseBankTransfer {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                    price: rest[2].parse().map(Money).expect("a price"),
                    until: Timestamp(ms(rest[4])),
                };
                self.apply_at_home(rest[0], command)
            }
            // `hand-over o1 to o2`
            "hand-over" => {
                let (order, successor) = (order(rest[0]), order(rest[2]));
                self.apply_at_home(rest[0], Command::HandOverOrder { order, successor })
            }
            // `split o1 1,2 of 4 as o2 bob`
            "split" => {
                let places = rest[1].split(',');
                let places = places.map(|place| 1 << place.parse::<u8>().expect("a place"));
                let split = SplitOrder {
                    order: order(rest[0]),
                    seats: rest[3].parse().expect("a number"),
                    places: PlaceMask(places.sum()),
                    part: order(rest[5]),
                    buyer: buyer(rest[6]),
                };
                self.apply_at_home(rest[0], Command::SplitOrder(split))
            }
            // `give o1 0,1 from ann to bob`
            "give" => {
                let tickets = rest[1].split(',');
                let command = Command::GiveTickets {
                    tickets: tickets.map(|at| self.ticket(rest[0], at)).collect(),
                    from: buyer(rest[3]),
                    to: buyer(rest[5]),
                };
                self.apply_at_home(rest[0], command)
            }
            _ => return None,
        })
    }

    /// `move o1 0,2 to s0:5,6`: for what the tickets have cost. `for 240`: at the new price, after which the order
    /// costs 240. `cash` takes what is missing.
    fn move_tickets(&mut self, words: &[&str]) -> String {
        let (mut legs, mut price) = (Vec::new(), MovedPrice::Kept);
        let mut rest = words[3..].iter();
        while let Some(word) = rest.next() {
            match (*word, &mut price) {
                ("for", price) => {
                    let expected = rest.next().and_then(|amount| amount.parse().map(Money).ok());
                    *price = MovedPrice::New {
                        expected: expected.expect("an amount"),
                        method: String::new(),
                    };
                }
                ("cash", MovedPrice::New { method, .. }) => *method = "office:cash:1".into(),
                (leg, _) => legs.push(self.leg(leg)),
            }
        }
        let tickets = words[1].split(',');
        let command = Command::MoveTickets(Box::new(MoveTickets {
            order: order(words[0]),
            types: Vec::new(),
            tickets: tickets.map(|at| self.ticket(words[0], at)).collect(),
            legs,
            price,
        }));
        self.apply_at_home(words[0], command)
    }

    /// `hand o1 0 from ann to bob until 50s`, and `hand o1 0 from ann` to withdraw it.
    fn offer(&mut self, words: &[&str]) -> String {
        let ticket = self.ticket(words[0], words[1]);
        let offer = words.get(5).map(|name| TicketOffer {
            to: buyer(name),
            until: Timestamp(ms(words[7])),
        });
        let command = Command::OfferTicket {
            ticket,
            holder: buyer(words[3]),
            offer,
        };
        self.apply_to_ticket(&command, ticket)
    }

    /// `resell o1 0 from ann until 50s keep 1000`, and `resell o1 0 from ann` to end it.
    fn resell(&mut self, words: &[&str]) -> String {
        let ticket = self.ticket(words[0], words[1]);
        let resale = words.get(5).map(|until| Resale {
            until: Timestamp(ms(until)),
            kept_share: words[7].parse().expect("a share"),
        });
        let command = Command::ResellTicket {
            ticket,
            holder: buyer(words[3]),
            resale,
        };
        self.apply_to_ticket(&command, ticket)
    }

    fn account(&self, name: &str) -> Account {
        Account {
            buyer: buyer(name),
            issuer: ISSUER,
            currency: self.plan.rules.currency,
        }
    }

    fn apply_to_ticket(&mut self, command: &Command, ticket: TicketId) -> String {
        match self.world.apply(ticket.shard(), command) {
            Ok(Acceptance::TicketRenewed { revision }) => format!("code {revision}"),
            other => answer(other),
        }
    }

    /// `holder o1 0 bob ann`: which of these people has the ticket.
    fn show_holder(&self, words: &[&str]) -> String {
        let ticket = self.ticket(words[0], words[1]);
        let tickets = self.world.shard(ticket.shard()).tickets();
        let known = tickets.get(ticket).expect("the ticket exists");
        let holder = known.buyer;
        let mut names = words[2..].iter();
        let name = names.find(|name| buyer(name) == holder);
        (*name.unwrap_or(&"somebody else")).to_owned()
    }
}

fn shard(number: &str) -> ShardId {
    ShardId(number.parse().expect("a shard"))
}
