//! Goal (P1, P7): whatever buyers and clerks do, every admission, share, tier and day stays within its limit, and a
//! change of an order leaves its other lines alone.
//!
//! Method: one seed is the sale of a small tour of festivals in three phases, with random requests to the API. After
//! each step, the test compares all orders with its own record, and counts their lines. It reads no counter of the
//! ledger. `LEDGER_SALES` sets the number of seeds.

mod buyers;
mod clerks;
mod limits;
mod lines;
mod record;
mod sale;
mod settlement;

use std::collections::BTreeMap;

use test_ledger::seeds;

use self::sale::{PHASES, Sale};

const SEEDS: u64 = 4;
const STEPS_PER_PHASE: usize = 70;
/// How often each kind of step has to succeed, and each kind of limit has to be reached, in all seeds together.
const OCCURRENCES_MIN: u32 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Reserve,
    ChangeType,
    ChangeExtras,
    ChangeBuyer,
    ChooseBankTransfer,
    Cancel,
    Pay,
    List,
    Withdraw,
    Transfer,
    Return,
    ReserveAtOffice,
    AddTicket,
    RemoveTicket,
    MoveToSection,
    MoveToNight,
    Renew,
    PayAtOffice,
    RaisePrices,
    Wait,
}

/// The weight of each step. A step that has no suitable order is drawn again.
const STEPS: [(usize, Step); 20] = [
    (22, Step::Reserve),
    (6, Step::ChangeType),
    (5, Step::ChangeExtras),
    (9, Step::ChangeBuyer),
    (5, Step::ChooseBankTransfer),
    (3, Step::Cancel),
    (14, Step::Pay),
    (6, Step::List),
    (2, Step::Withdraw),
    (3, Step::Transfer),
    (4, Step::Return),
    (3, Step::ReserveAtOffice),
    (4, Step::AddTicket),
    (4, Step::RemoveTicket),
    (3, Step::MoveToSection),
    (3, Step::MoveToNight),
    (3, Step::Renew),
    (2, Step::PayAtOffice),
    (2, Step::RaisePrices),
    (4, Step::Wait),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Property {
    Admission,
    Person,
    Share,
    Section,
    Day,
    Tier,
    Extra,
    Lines,
}

#[derive(Debug)]
struct Violation {
    property: Property,
    detail: String,
}

/// Events whose absence would make the test meaningless.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Occurrence {
    Succeeded(Step),
    LimitReached(Property),
    TicketResold,
}

type Tally = BTreeMap<Occurrence, u32>;

/// Plays one seed. The detail of a violation begins with the requests that led to it.
async fn run(seed: u64, tally: &mut Tally) -> Result<(), Violation> {
    let mut sale = Sale::new(seed).await;
    let played = play(&mut sale, tally).await;
    played.map_err(|Violation { property, detail }| Violation {
        property,
        detail: format!("{}\nSeed {seed}: {detail}", sale.log.join("\n")),
    })
}

async fn play(sale: &mut Sale, tally: &mut Tally) -> Result<(), Violation> {
    for phase in 0..PHASES {
        let opened = sale.open_phase(phase).await;
        sale.check(opened, tally).await?;
        let mut taken = 0;
        while taken < STEPS_PER_PHASE {
            let step = sale.rng.weighted(&STEPS);
            let Some(effect) = sale.take(step).await else {
                continue;
            };
            taken += 1;
            if !matches!(effect, record::Effect::Refused) {
                *tally.entry(Occurrence::Succeeded(step)).or_default() += 1;
            }
            sale.check(effect, tally).await?;
        }
        sale.check_settlements().await;
    }
    Ok(())
}

#[tokio::test]
async fn limits_and_order_lines_hold_after_every_step() {
    let mut tally = Tally::new();
    for seed in 0..seeds::variable("LEDGER_SALES").unwrap_or(SEEDS) {
        if let Err(Violation { property, detail }) = run(seed, &mut tally).await {
            panic!("{detail}\nViolated: {property:?}");
        }
    }
    eprintln!("{tally:?}");
    let limits = [
        Property::Admission,
        Property::Person,
        Property::Share,
        Property::Day,
        Property::Tier,
        Property::Extra,
    ];
    let steps = STEPS.iter().map(|(_, step)| Occurrence::Succeeded(*step));
    let expected = steps.chain(limits.map(Occurrence::LimitReached));
    let rare: Vec<_> = expected
        .chain([Occurrence::TicketResold])
        .filter(|it| tally.get(it).is_none_or(|count| *count < OCCURRENCES_MIN))
        .collect();
    assert!(rare.is_empty(), "too rare: {rare:?}");
}

#[tokio::test]
#[cfg(debug_assertions)]
async fn planted_bugs_violate_their_properties() {
    use probes::Bug;
    const SEEDS_MAX: u64 = 30;
    let mut missed = Vec::new();
    for (bug, property) in [
        (Bug::BuyerChangeFreesAdmission, Property::Admission),
        (Bug::ListingFreesShare, Property::Share),
        (Bug::ChangeLosesTicketType, Property::Lines),
        (Bug::ChangeLosesPrice, Property::Lines),
        (Bug::ChangeLosesExtras, Property::Lines),
    ] {
        probes::plant(bug);
        let (mut seed, mut found) = (0, None);
        while found.is_none() && seed < SEEDS_MAX {
            found = run(seed, &mut Tally::new()).await.err();
            seed += 1;
        }
        let last_line = found.as_ref().and_then(|it| it.detail.lines().last());
        eprintln!("{bug:?} after {seed} seeds: {last_line:?}");
        if found.is_none_or(|it| it.property != property) {
            missed.push(bug);
        }
    }
    assert!(missed.is_empty(), "not detected: {missed:?}");
}
