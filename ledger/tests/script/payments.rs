//! Commands of the scripts for payments and refunds.

use super::*;

impl Story {
    /// What buyers, organizers and the payment provider do.
    pub(super) fn payment(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "pay" => {
                // `pay o1 ann with 7`: with card number 7, which the provider tells apart from others.
                // `pay o1 ann for 160`: the buyer expects this price.
                let option = |name: &str| {
                    let value = rest.get(3).filter(|_| rest[2] == name);
                    value.map(|number| number.parse().unwrap())
                };
                let (card, price) = (option("with").map(Instrument), option("for").map(Money));
                let method = match rest.get(3) {
                    None => rest.get(2).copied().unwrap_or("card").to_owned(),
                    Some(_) => "card".to_owned(),
                };
                self.apply_at_home(
                    rest[0],
                    Command::StartPayment {
                        order: order(rest[0]),
                        buyer: buyer(rest[1]),
                        method,
                        instrument: card,
                        price,
                    },
                )
            }
            "answer" => {
                let result = payment_result(rest[3]);
                let attempt = rest[2].parse().unwrap();
                // `at 12s`: the answer states that the order was opened then. `at ?`: it does not state it.
                let opened_s = match rest.get(5) {
                    Some(&"?") => None,
                    Some(at) => Some((ms(at) / 1_000) as u32),
                    None => self.world.opened_s(order(rest[0]), attempt),
                };
                self.apply_at_home(
                    rest[0],
                    Command::RecordPayment {
                        order: order(rest[0]),
                        step: step(rest[1]),
                        attempt,
                        opened_s,
                        result,
                    },
                )
            }
            "back" => self.apply_at_home(
                rest[0],
                Command::ResumePayment {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                    proof: String::new(),
                },
            ),
            "abandon" => self.apply_at_home(
                rest[0],
                Command::AbandonPayment {
                    order: order(rest[0]),
                    buyer: buyer(rest[1]),
                },
            ),
            "reference" => {
                let (id, number) = (order(rest[0]), rest[1].parse().unwrap());
                let attempt = self.world.shard(id.home()).attempt(id, number).unwrap();
                format!("{} at {}", attempt.reference, attempt.provider_account())
            }
            "returned" | "returned-once" if self.world.has_version(version::REFUND_FACTS) => {
                let id = rest.get(2).copied().filter(|_| word == "returned-once");
                self.record_as_rows(rest[0], rest[1].parse().map(Money).unwrap(), id)
            }
            // `returned-once o1 30 7`: people have made one refund of 30, whose report has the number 7.
            // `returned o1 150`: the provider has returned this much of the payment so far. `returned o1 150 2`: it was
            // asked after two refunds had failed.
            "returned" | "returned-once" => {
                let third: u32 = rest.get(2).map_or(0, |number| number.parse().unwrap());
                let (attempt, failures, report) = match word {
                    "returned" => (1, third, 0),
                    _ => (1, 0, third.into()),
                };
                let command = Command::RecordReturned {
                    order: order(rest[0]),
                    attempt,
                    opened_s: self.world.opened_s(order(rest[0]), attempt),
                    total: rest[1].parse().map(Money).unwrap(),
                    failures,
                    carried: Vec::new(),
                    report,
                };
                self.apply_at_home(rest[0], command)
            }
            "refund" => self.apply_at_home(rest[0], Command::StartRefund { order: order(rest[0]) }),
            // `refunded o1 64 refused`: the refund has failed. `refunded o1 64 done 2`: it had failed twice before.
            "refunded" => {
                let attempt = rest[1].parse().unwrap();
                let known = self.world.shard(order(rest[0]).home());
                let known = known.attempt(order(rest[0]), attempt);
                let before = known.and_then(|known| known.rare.refund());
                let before = before.map_or(0, |refund| refund.failures);
                let command = Command::RecordRefund {
                    order: order(rest[0]),
                    attempt,
                    opened_s: self.world.opened_s(order(rest[0]), attempt).unwrap_or(0),
                    failures: rest.get(3).map_or(before, |count| count.parse().unwrap()),
                    result: payment_result(rest[2]),
                };
                self.apply_at_home(rest[0], command)
            }
            // `1,3`: the second and the fourth ticket.
            "refund-tickets" => {
                let home = self.world.shard(order(rest[0]).home());
                let all: Vec<TicketId> = home.order(order(rest[0])).map_or(Vec::new(), |order| {
                    (0..order.legs.len()).flat_map(|leg| order.leg_tickets(leg)).collect()
                });
                let chosen = rest[1].split(',').map(|at| {
                    let at: usize = at.parse().unwrap();
                    all.get(at).copied().unwrap_or(TicketId(7))
                });
                let command = Command::RefundTickets {
                    order: order(rest[0]),
                    tickets: chosen.collect(),
                };
                self.apply_at_home(rest[0], command)
            }
            "settle" => self.apply_at_home(rest[0], Command::SettleRefunds { order: order(rest[0]) }),
            _ => return None,
        })
    }
}

/// `done=pay-2`: the answer states another reference than `pay-1`.
fn payment_result(text: &str) -> PaymentResult {
    let (name, reference) = text.split_once('=').unwrap_or((text, "pay-1"));
    let reference = reference.into();
    match name {
        "done" => PaymentResult::Done { reference },
        "refused" => PaymentResult::Refused { reason: "no".into() },
        "must-act" => PaymentResult::BuyerMustAct {
            reference,
            action: ActionUrl("https://bank.example/".into()),
        },
        "accepted" => PaymentResult::Accepted { reference },
        _ => PaymentResult::Unknown,
    }
}

fn step(name: &str) -> PaymentStep {
    match name {
        "authorize" => PaymentStep::Authorize,
        "capture" => PaymentStep::Capture,
        "cancel" => PaymentStep::Cancel,
        "refund" => PaymentStep::Refund,
        other => panic!("no such step: {other}"),
    }
}
