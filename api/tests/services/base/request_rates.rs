//! Rate limits per sender.

use base::address_block::AddressBlock;
use base::clients::{RequestRates, Sender};
use base::config::ClientLimits;
use base::load_class::LoadClass;

const SECOND: u64 = 1_000_000;

fn rates() -> RequestRates {
    RequestRates::new(&ClientLimits {
        person_per_s: 20,
        network_per_s: 100,
        ..ClientLimits::default()
    })
}

/// How many of 1,000 requests are allowed at this time.
fn allowed(rates: &RequestRates, sender: Sender, class: LoadClass, now_us: u64) -> usize {
    let take = |_: &usize| rates.take(sender, class, now_us).is_ok();
    (0..1_000).filter(take).count()
}

fn network(text: &str) -> Sender {
    Sender::Network(AddressBlock::of_network(text.parse().expect("an address")))
}

#[test]
fn a_budget_allows_a_burst_and_then_a_constant_rate() {
    let rates = rates();
    let ann = Sender::Person(1);
    assert_eq!(allowed(&rates, ann, LoadClass::Poll, 0), 200);
    assert_eq!(allowed(&rates, ann, LoadClass::Browse, 0), 0, "one budget");
    assert_eq!(allowed(&rates, ann, LoadClass::Reserve, 0), 10);
    assert_eq!(allowed(&rates, ann, LoadClass::Mail, 0), 20);
    assert_eq!(allowed(&rates, ann, LoadClass::NeverShed, 0), 100);
    assert_eq!(allowed(&rates, ann, LoadClass::Pay, 0), 1_000);
    assert_eq!(allowed(&rates, ann, LoadClass::Poll, SECOND), 20);
    assert_eq!(allowed(&rates, ann, LoadClass::Poll, 100 * SECOND), 200);

    let refused = rates.take(ann, LoadClass::Reserve, SECOND / 10);
    let problem = refused.expect_err("its budget is used up");
    assert_eq!(problem.code().error, "RATE_LIMITED");
}

/// A box office that books for one account met the limit of a person at its 11th hold.
#[test]
fn a_program_of_the_operator_can_reserve_as_fast_as_it_works() {
    let rates = rates();
    let program = Sender::Program(1);
    assert_eq!(allowed(&rates, program, LoadClass::Reserve, 0), 1_000);
    assert_eq!(allowed(&rates, program, LoadClass::Browse, 0), 1_000);
    let person = Sender::Person(1);
    assert_eq!(allowed(&rates, person, LoadClass::Reserve, 0), 10);
}

/// Changing the address within a network does not help, and people who have signed in have their own budgets there.
#[test]
fn a_shared_network_does_not_lock_out_those_who_have_signed_in() {
    let rates = rates();
    let bot = network("192.0.2.7");
    assert_eq!(allowed(&rates, bot, LoadClass::Browse, 0), 1_000);
    assert_eq!(allowed(&rates, network("192.0.2.99"), LoadClass::Browse, 0), 0);
    assert_eq!(allowed(&rates, network("192.0.3.1"), LoadClass::Browse, 0), 1_000);
    for person in 0..100 {
        let person = Sender::Person(person);
        assert_eq!(allowed(&rates, person, LoadClass::Browse, 0), 200);
    }
}

#[test]
fn answers_state_the_budget_as_standard_headers() {
    let rates = rates();
    let budget = rates.take(Sender::Person(1), LoadClass::Reserve, 0);
    let budget = budget.expect("allowed").expect("limited");
    let [(_, policy), (_, limit)] = budget.headers();
    assert_eq!(policy, "\"person\";q=10;w=10");
    assert_eq!(limit, "\"person\";r=9;t=1");
}

#[test]
fn full_buckets_take_no_memory_for_long() {
    let rates = rates();
    for id in 0..1_000_000u128 {
        let allowed = rates.take(Sender::Person(id), LoadClass::Poll, id as u64);
        assert!(allowed.is_ok());
    }
    let kept = rates.bucket_count();
    assert!(kept < 300_000, "{kept}");
}
