//! Commands of the scripts for the provider's reports about refunds, and for exchanges, which share their money.

use ledger::journal::{Account, Totals};
use ledger::payments::{Claim, ClaimTry, Purpose};
use ledger::payments::{RefundError, RefundStatus, ReportedRefund};

use super::*;

impl Story {
    pub(super) fn refunds(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            // `reported o1 r1 50 done for 64`: one refund. `read o1 r1 50 failed and r2 50 done`: all refunds of the
            // payment. Only that proves what is left, so only `read` can void tickets.
            "reported" | "read" => {
                let rows = rest[1..].split(|word| *word == "and");
                let rows = rows.filter(|words| !words.is_empty());
                let rows = rows.map(|words| self.row(rest[0], words)).collect();
                let report = RecordRefunds {
                    is_complete: word == "read",
                    may_void: word == "read",
                    ..self.refund_report(rest[0], rows)
                };
                self.apply_at_home(rest[0], Command::RecordRefunds(Box::new(report)))
            }
            "refunds" => {
                let home = self.world.shard(order(rest[0]).home());
                let rows = home.refunds_of(order(rest[0]));
                let shown = rows.iter().map(|it| {
                    let claim = it.claim.map(|claim| format!(" for {}", claim.attempt));
                    let (id, claim) = (it.id.as_str(), claim.unwrap_or_default());
                    let shown = format!("{id} {} {:?}{claim}", it.amount, it.status);
                    shown.trim_start().to_owned()
                });
                list(shown.collect())
            }
            "books" => self.show_books(rest[0]),
            // `exchange o1 0 as o2 s0:5 for 50`: for a seat at a second event with the same plan.
            "exchange" => {
                let mut other = self.plan.clone();
                other.event.0 += 1;
                let event = other.event;
                self.world.apply_everywhere(&Command::InstallEvent(Box::new(other)));
                let (from, tickets) = (order(rest[0]), vec![self.ticket(rest[0], rest[1])]);
                let value = self.world.shard(from.home()).ticket_value(from, &tickets);
                let exchange = ExchangeTickets {
                    from,
                    value: value.expect("a ticket that can be exchanged"),
                    tickets,
                    order: order(rest[3]),
                    event,
                    legs: vec![self.leg(rest[4])],
                    types: vec![0],
                    prices: vec![Money(rest[6].parse().expect("a price"))],
                    clerk: BuyerId(2),
                    way: None,
                    pay_out: false,
                    complimentary: None,
                };
                self.apply_at_home(rest[3], Command::ExchangeTickets(Box::new(exchange)))
            }
            // `carry o1 to o2`: the new order of an exchange records its share of the old order's losses.
            "carry" => {
                let (old, new) = (order(rest[0]), order(rest[2]));
                let known = |id: OrderId| self.world.shard(id.home()).order(id);
                let link = known(old)?.later_exchanges().find(|it| it.order == new)?;
                let report = CarryLoss {
                    order: new,
                    earlier: known(new)?.exchanged_from()?.loss,
                    loss: link.loss,
                    reason: String::new(),
                    carried: Vec::new(),
                };
                self.apply_at_home(rest[2], Command::CarryLoss(Box::new(report)))
            }
            // `changes`: what differs in the books of all orders since `remember`.
            "remember" => {
                self.remembered = self.all_books();
                String::new()
            }
            "changes" => {
                let (before, after) = (&self.remembered, self.all_books());
                let gone = before.iter().filter(|it| !after.contains(it));
                let new = after.iter().filter(|it| !before.contains(it));
                list(gone.chain(new).cloned().collect())
            }
            _ => return None,
        })
    }

    pub fn refund_report(&self, name: &str, refunds: Vec<ReportedRefund>) -> RecordRefunds {
        let home = self.world.shard(order(name).home());
        let links = home.order(order(name)).map(|it| it.later_exchanges());
        let carried = links.into_iter().flatten().filter_map(|link| {
            let home = self.world.shard(link.order.home());
            Some(home.carried_money(home.order(link.order)?, &[]))
        });
        RecordRefunds {
            order: order(name),
            payment: "pay-1".into(),
            refunds,
            is_complete: false,
            may_void: false,
            carried: carried.collect(),
        }
    }

    /// The refunds that the words `returned` and `returned-once` describe, as they are reported from cluster version 8
    /// on.
    ///
    /// What a sum has beyond the known refunds consists of the pending calls that fit, and one refund in the dashboard
    /// with the id `sum-50`. A single refund of 0 is one whose failure was reported first.
    pub(super) fn record_as_rows(&mut self, name: &str, amount: Money, id: Option<&str>) -> String {
        let home = self.world.shard(order(name).home());
        let done = |id: String, amount| ReportedRefund::new(id, amount, RefundStatus::Succeeded);
        let mut rows = Vec::new();
        match id {
            Some(id) if amount.is_zero() => {
                rows.push(ReportedRefund::new(id, amount, RefundStatus::Failed));
            }
            Some(id) => rows.push(done(id.into(), amount)),
            None => {
                let mut left = amount.saturating_sub(home.reported_refunds(order(name)));
                let is_own = |of, step, _| (of, step) == (order(name), PaymentStep::Refund);
                for due in home.payments_due_of(100, is_own) {
                    if due.amount <= left {
                        left -= due.amount;
                        let id = format!("call-{}", due.attempt);
                        let status = RefundStatus::Succeeded;
                        rows.push(test_ledger::commands::own_refund(&due, &id, status));
                    }
                }
                rows.extend(left.is_positive().then(|| done(format!("sum-{amount}"), left)));
            }
        }
        let report = RecordRefunds {
            may_void: true,
            ..self.refund_report(name, rows)
        };
        self.apply_at_home(name, Command::RecordRefunds(Box::new(report)))
    }

    /// `r1 50 done`, with `-` for no id. The states are `unknown`, `expired` (no answer is expected any more),
    /// `pending`, `done`, `failed` and `refused` (Usher tries again). Options:
    ///
    /// - `for 64`: it answers the first try of this claim. `try 1`: the second one.
    /// - `again 1`: the provider has repeated it once. `counted yes`: an earlier release has counted it.
    /// - `lost tickets 3`, `lost goodwill 0`, `lost credit 0`: its claim, with a mask of places, is not in the ledger.
    ///   `fee 5`.
    fn row(&self, name: &str, words: &[&str]) -> ReportedRefund {
        let option = |name: &str, offset: usize| {
            let at = words.iter().position(|word| *word == name)?;
            Some(words[at + offset])
        };
        let number = |name, offset| option(name, offset).map(|it| it.parse::<u8>().unwrap());
        let (status, is_final) = match words[2] {
            "unknown" => (RefundStatus::Unknown, None),
            "expired" => (RefundStatus::Unknown, Some(true)),
            "pending" => (RefundStatus::Pending, None),
            "done" => (RefundStatus::Succeeded, None),
            "failed" => (RefundStatus::Failed, Some(true)),
            "refused" => (RefundStatus::Failed, Some(false)),
            other => panic!("no such state: {other}"),
        };
        let call = number("for", 1).map(|attempt| ClaimTry {
            attempt,
            failures: number("try", 1).unwrap_or(0),
        });
        let claim = option("lost", 1).map(|purpose| Claim {
            purpose: match purpose {
                "tickets" => Purpose::Tickets,
                "goodwill" => Purpose::Goodwill,
                _ => Purpose::Credit,
            },
            places: PlaceMask(number("lost", 2).unwrap().into()),
            fee: Money(number("fee", 1).unwrap_or(0).into()),
        });
        let home = self.world.shard(order(name).home());
        let known = call.and_then(|it| home.attempt(order(name), it.attempt));
        let request = known.map(|it| it.rare.refund().map_or(0, |it| it.request));
        let amount = Money(words[1].parse().unwrap());
        ReportedRefund {
            repetitions: number("again", 1).unwrap_or(0),
            call,
            request: claim.map(|_| journal::request(&words[..1])).or(request),
            claim,
            failure: is_final.map(|is_final| RefundError {
                reason: "no".into(),
                is_final,
            }),
            is_counted: option("counted", 1).is_some(),
            ..ReportedRefund::new(words[0].trim_matches('-'), amount, status)
        }
    }

    /// What the provider has of the order, and those of the other amounts that are not 0.
    fn show_books(&self, name: &str) -> String {
        let home = self.world.shard(order(name).home());
        let known = home.order(order(name)).expect("a paid order");
        let totals = Totals::of(&*home.postings(known));
        let amounts = [
            ("pending", -totals.balance(Account::PendingRefunds)),
            ("owed", -totals.balance(Account::Owed)),
            ("credit", -totals.balance(Account::Credit)),
            ("fees", -totals.balance(Account::Fees)),
            ("advance", home.refunded_in_advance(known).signed()),
            ("excess", home.excess_refunds(known.id).signed()),
        ];
        let mut shown = format!("provider {}", totals.balance(Account::Provider));
        for (name, amount) in amounts.into_iter().filter(|(_, amount)| *amount != 0) {
            write!(shown, ", {name} {amount}").unwrap();
        }
        if home.has_unknown_refund(known.id) {
            shown.push_str(", held");
        }
        shown
    }

    /// Postings, debts, tickets, and the calls with all parts of their idempotency keys.
    fn all_books(&self) -> Vec<String> {
        let mut all = Vec::new();
        for ledger in &self.world.shards {
            for known in ledger.orders() {
                let (id, phase, debts) = (known.id, known.phase(), ledger.debts_of(known));
                let postings = ledger.postings(known);
                all.extend(postings.iter().map(|it| format!("{id:?} {it:?}")));
                all.push(format!("{id:?} {phase:?} {:?} {debts:?}", known.credit()));
            }
            let paused = ledger.all_paused_refunds();
            all.extend(paused.map(|it| format!("{it:?}")));
            all.extend(ledger.payments_due(100).iter().map(|it| format!("{it:?}")));
            all.extend(ledger.tickets().sorted().into_iter().map(|it| format!("{it:?}")));
            let mails = ledger.mails_due();
            all.extend(mails.map(|(of, why)| format!("{:?} {why:?} {:?}", of.id, of.mail_number)));
        }
        all
    }
}

fn list(entries: Vec<String>) -> String {
    if entries.is_empty() {
        "nothing".into()
    } else {
        entries.join("; ")
    }
}
