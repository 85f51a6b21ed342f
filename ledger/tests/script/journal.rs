//! Commands of the scripts for refunds by clerks, payouts, disputes and the journal. Clerks are numbers.

use ledger::Money;
use ledger::journal::{Account, Posting};
use ledger::payments::{DisputeStatus, SuspensionCause, TRANSFER_REVERSED};

use super::*;

impl Story {
    pub(super) fn journal(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        let number = |at: usize| rest[at].parse::<u64>().expect("a number");
        let command = match word {
            // `clerk o1 2 tickets 0,1 fee 5`, `clerk o1 2 amount 20 later`, `clerk o1 2 credit 50`,
            // `clerk o1 2 withdraw 50`, `clerk o1 2 credit 50 frozen 20`
            "clerk" => Command::OfficeRefund(Box::new(OfficeRefund {
                order: order(rest[0]),
                clerk: BuyerId(number(1).into()),
                request: request(rest),
                pay_out: rest.last() != Some(&"later"),
                frozen: match rest.get(4) {
                    Some(&"frozen") => Money(number(5)),
                    _ => Money::ZERO,
                },
                scope: match rest[2] {
                    "amount" => RefundScope::Amount {
                        amount: Money(number(3)),
                    },
                    "credit" => RefundScope::Credit {
                        amount: Money(number(3)),
                    },
                    "withdraw" => RefundScope::WithdrawCredit {
                        amount: Money(number(3)),
                    },
                    _ => RefundScope::Tickets {
                        tickets: rest[3].split(',').map(|at| self.ticket(rest[0], at)).collect(),
                        fee: Money(number(5)),
                    },
                },
            })),
            // `pay-out o1 2 100`, `pay-out o1 2 100 transfer`
            "pay-out" => Command::PayOut(Box::new(PayOut {
                order: order(rest[0]),
                clerk: BuyerId(number(1).into()),
                request: request(rest),
                amount: Money(number(2)),
                way: rest.get(3).copied().and_then(ledger::office::OfficeWay::parse),
            })),
            // `cancel-payout o1 2 100`, with the words of its `pay-out`.
            "cancel-payout" => Command::CancelPayout {
                order: order(rest[0]),
                request: request(rest),
            },
            // `dispute o1 lost 200`, `dispute o1 won 200`, `dispute o1 bounced 0`, `dispute o1 won 200 after 1`
            "dispute" => Command::RecordDispute(Box::new(RecordDispute {
                order: order(rest[0]),
                attempt: 1,
                opened_s: None,
                id: dispute_id(rest[1]).into(),
                status: match rest[1] {
                    "won" => DisputeStatus::Won,
                    "bounced" => DisputeStatus::Bounced,
                    _ => DisputeStatus::ChargedBack,
                },
                amount: Money(number(2)),
                reason: match rest[1] {
                    "reversed" => TRANSFER_REVERSED.into(),
                    _ => "fraudulent".into(),
                },
                earlier_reports: match rest.get(3) {
                    Some(_) => number(4) as u32,
                    None => {
                        let home = self.world.shard(order(rest[0]).home());
                        home.dispute(order(rest[0]), dispute_id(rest[1]))
                            .map_or(0, |it| it.reports)
                    }
                },
                carried: Vec::new(),
                transfer_clerk: (rest[1] == "reversed").then_some(BuyerId(7)),
            })),
            // `suspend o1 capture at 5`, `unsuspend o1 capture at 6`: the id of the movement, and the time of its
            // report.
            "suspend" | "unsuspend" => Command::RecordSuspension(Box::new(RecordSuspension {
                order: order(rest[0]),
                id: rest[1].into(),
                cause: SuspensionCause::CaptureFailed,
                is_open: word == "suspend",
                amount: Money(100),
                reason: "Acquirer Error".into(),
                reported_at: Timestamp(number(3)),
            })),
            // `refund-call o1 64 PSP1`, and `refund-call o1 64 PSP1 30` if the provider has paid only 30.
            "refund-call" => Command::RecordRefundCall {
                order: order(rest[0]),
                call: RefundCall {
                    id: rest[2].into(),
                    attempt: number(1) as u8,
                    failures: 0,
                    paid: rest.get(3).map(|_| Money(number(3))),
                },
            },
            // `abandon-refund o1 64`
            "abandon-refund" => Command::AbandonRefund {
                order: order(rest[0]),
                attempt: number(1) as u8,
                opened_s: self.world.opened_s(order(rest[0]), 1).unwrap_or(0),
                failures: {
                    let home = self.world.shard(order(rest[0]).home());
                    let attempt = home.attempt(order(rest[0]), number(1) as u8)?;
                    attempt.rare.refund().map_or(0, |refund| refund.failures)
                },
                reason: "too old".into(),
            },
            // `postings o1 from 2`: without the first two.
            "postings" => {
                let home = self.world.shard(order(rest[0]).home());
                let all = home.postings(home.order(order(rest[0]))?);
                let shown = all.iter().skip(number(2) as usize).map(show);
                return Some(shown.collect::<Vec<_>>().join("; "));
            }
            // What each correction takes back.
            "corrections" => {
                let known = self.world.shard(order(rest[0]).home()).order(order(rest[0]))?;
                let invoice = known.invoice()?;
                let amounts = invoice.corrections.iter();
                let amounts = amounts.map(|it| invoice.corrected(known, it));
                let amounts = amounts.map(|it| it.amount.signed() * if it.is_reversal { -1 } else { 1 });
                return Some(format!("{:?}", amounts.collect::<Vec<_>>()));
            }
            _ => return None,
        };
        Some(self.apply_at_home(rest[0], command))
    }
}

/// The same line is the same request.
pub(super) fn request(words: &[&str]) -> u64 {
    let bytes = words.concat().into_bytes().into_iter();
    bytes.fold(1, |id: u64, byte| id.wrapping_mul(31).wrapping_add(byte.into()))
}

/// `payout 50 owed/cash2`: kind, amount, debit and credit.
fn show(posting: &Posting) -> String {
    let name = |account: Account| match account.till() {
        Some(till) => format!("{}{}", account.name(), till.clerk.0),
        None => account.name().to_owned(),
    };
    let (debit, credit) = (name(posting.debit), name(posting.credit));
    format!("{} {} {debit}/{credit}", posting.kind.name(), posting.signed())
}

/// A bounce without an amount is named after its payment, and a debit at the bank after its entry.
fn dispute_id(status: &str) -> &'static str {
    match status {
        "reversed" => "entry-1",
        _ => "pay-1",
    }
}
