//! Goal: the verdict names each trouble within four minutes, and raises no alert about a sale that works.
//!
//! Method: a model crowd is admitted, reserves and pays second by second, and the verdict is asked every five seconds.

use std::ops::Range;

use api_types::sale_health::TroubleCause::{self, *};
use back_office::parts::ObservedSale;
use ledger::Timestamp;
use ledger::checkouts::Checkouts;

const NEVER: Range<u64> = 0..0;
const END_S: u64 = 1_200;

/// Times are seconds after the opening.
#[derive(Clone)]
struct Sale {
    per_minute: u64,
    people: u64,
    /// Of ten admitted people.
    buyers: u64,
    /// From admission to payment. Buyers reserve after a third of it.
    takes_s: Range<u64>,
    declined: Range<u64>,
    cannot_reserve: Range<u64>,
    cannot_pay: Range<u64>,
    paused: Range<u64>,
    change: fn(&mut ObservedSale),
}

const HEALTHY: Sale = Sale {
    per_minute: 120,
    people: u64::MAX,
    buyers: 8,
    takes_s: 20..80,
    declined: NEVER,
    cannot_reserve: NEVER,
    cannot_pay: NEVER,
    paused: NEVER,
    change: |_| (),
};

fn at(second: u64) -> Timestamp {
    Timestamp(1_800_000_000_000 + second * 1_000)
}

impl Sale {
    fn history(&self) -> Vec<Checkouts> {
        let mut history = vec![Checkouts::default(); 2 * END_S as usize];
        let running = (0..END_S).filter(|it| !self.paused.contains(it));
        let running: Vec<u64> = running.collect();
        for person in 0..self.people {
            let Some(admitted) = running.get((person * 60 / self.per_minute) as usize) else {
                break;
            };
            history[*admitted as usize].admitted += 1;
            let takes = self.takes_s.start + person * 37 % (self.takes_s.end - self.takes_s.start);
            let mut reserves = admitted + takes / 3;
            if self.paused.contains(&reserves) {
                reserves = self.paused.end;
            }
            if person % 10 >= self.buyers || self.cannot_reserve.contains(&reserves) {
                continue;
            }
            history[reserves as usize].reserved += 1;
            let pays = reserves + takes * 2 / 3;
            let step = &mut history[pays as usize];
            if self.declined.contains(&pays) || person % 40 == 0 {
                step.declined += 1;
            } else if !self.cannot_pay.contains(&pays) {
                step.paid += 1;
                step.authorized += 1;
            }
        }
        history
    }

    /// The causes with the second from which each is named.
    fn verdicts(&self) -> Vec<(u64, Option<TroubleCause>)> {
        let (history, mut verdicts) = (self.history(), Vec::new());
        for second in (0..END_S).step_by(5) {
            let mut observed = ObservedSale {
                now: at(second),
                history: (0..=second).map(at).zip(history.iter().copied()).collect(),
                is_paused: self.paused.contains(&second),
                paused_at: self.paused.clone().next().filter(|it| *it <= second).map(at),
                expects_purchases: true,
                code_wait_s: 4,
                refused: 0,
                has_node_failed: false,
            };
            (self.change)(&mut observed);
            let cause = observed.verdict().map(|it| it.cause);
            if cause != verdicts.last().and_then(|(_, last)| *last) {
                verdicts.push((second, cause));
            }
        }
        verdicts
    }
}

#[test]
fn a_sale_that_works_raises_no_alert() {
    let bots: fn(&mut ObservedSale) = |it| it.refused = 1_000_000;
    #[rustfmt::skip]
    let cases = [
        ("quick buyers", HEALTHY),
        ("slow buyers among bots", Sale { takes_s: 100..260, change: bots, ..HEALTHY }),
        ("four in ten buy", Sale { buyers: 4, ..HEALTHY }),
        ("a queue that is empty after a moment", Sale { per_minute: 6_000, people: 200, ..HEALTHY }),
        ("few people, who do not buy", Sale { people: 19, buyers: 0, ..HEALTHY }),
        ("few people, who are declined", Sale { people: 19, declined: 0..END_S, ..HEALTHY }),
        ("the last seats", Sale { buyers: 0, change: |it| it.expects_purchases = false, ..HEALTHY }),
        ("a short pause", Sale { paused: 300..420, ..HEALTHY }),
        ("a long pause", Sale { paused: 100..800, ..HEALTHY }),
        ("a pause at the opening", Sale { paused: 15..700, ..HEALTHY }),
        ("a short pause at the opening", Sale { paused: 15..175, ..HEALTHY }),
        ("codes that take a minute", Sale { change: |it| it.code_wait_s = 60, ..HEALTHY }),
    ];
    for (name, sale) in cases {
        assert_eq!(sale.verdicts(), [], "{name}");
    }
}

#[test]
fn each_trouble_is_named_within_four_minutes_and_clears_after_its_end() {
    for began in [0, 400] {
        let lasts = || began..began + 400;
        #[rustfmt::skip]
        let cases = [
            (DeclinedPayments, Sale { declined: lasts(), ..HEALTHY }),
            (DeclinedPayments, Sale { declined: lasts(), change: |it| it.expects_purchases = false, ..HEALTHY }),
            (BotLimits, Sale { cannot_reserve: lasts(), takes_s: 6..18, change: |it| it.refused = 5_000, ..HEALTHY }),
            (Unknown, Sale { cannot_pay: lasts(), ..HEALTHY }),
            (NoReservations, Sale { cannot_reserve: lasts(), takes_s: 6..18, ..HEALTHY }),
        ];
        for (cause, sale) in cases {
            let verdicts = sale.verdicts();
            let [(raised, Some(named)), (cleared, None)] = verdicts[..] else {
                panic!("{cause:?} from {began}: {verdicts:?}");
            };
            assert_eq!(named, cause);
            assert!((began..=began + 240).contains(&raised), "{verdicts:?}");
            assert!((began + 400..began + 580).contains(&cleared), "{verdicts:?}");
        }
    }
}

#[test]
fn the_first_cause_that_fits_is_named() {
    let all: fn(&mut ObservedSale) = |it| (it.has_node_failed, it.code_wait_s, it.refused) = (true, 61, 5_000);
    let codes: fn(&mut ObservedSale) = |it| (it.code_wait_s, it.refused) = (61, 5_000);
    #[rustfmt::skip]
    let cases = [
        (FailedNode, Sale { declined: 0..END_S, change: all, ..HEALTHY }),
        (FailedNode, Sale { change: all, ..HEALTHY }),
        (DeclinedPayments, Sale { declined: 0..END_S, change: codes, ..HEALTHY }),
        (SlowCodes, Sale { cannot_reserve: 0..END_S, change: codes, ..HEALTHY }),
        (SlowCodes, Sale { change: codes, ..HEALTHY }),
    ];
    for (cause, sale) in cases {
        assert_eq!(sale.verdicts().last().and_then(|it| it.1), Some(cause));
    }
}

#[test]
fn an_alert_stays_during_a_pause_until_people_have_paid() {
    #[rustfmt::skip]
    let cases = [
        (DeclinedPayments, Sale { declined: 100..450, paused: 350..900, ..HEALTHY }),
        (Unknown, Sale { cannot_pay: 0..450, paused: 350..900, ..HEALTHY }),
    ];
    for (cause, sale) in cases {
        let verdicts = sale.verdicts();
        assert!(
            matches!(verdicts[..], [(..350, Some(named)), (900, None)] if named == cause),
            "{verdicts:?}"
        );
    }
    // The account works again while most buyers are still in the checkout.
    let repaired = Sale {
        declined: 0..100,
        paused: 120..900,
        ..HEALTHY
    };
    let verdicts = repaired.verdicts();
    assert!(matches!(verdicts[..], [_, (..250, None)]), "{verdicts:?}");
}
