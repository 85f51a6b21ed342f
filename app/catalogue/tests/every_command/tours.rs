//! Generator of commands about tours, and the checks of the rules that their members derive from each other.

use std::collections::BTreeSet;

use catalogue::archive::ArchiveStatus;
use catalogue::{Catalogue, CatalogueCommand, EventRecord, PhaseAccess, version};
use ledger::events::{DrawRules, EventPlan, NEVER, Phase, QueueRules, Sale, Tour};
use ledger::queue::beacon::Beacon;
use ledger::{EventId, ShardId, Timestamp};

use super::generator::Generator;

/// Begins a tour, changes one of its members, or adds one. `None` without events.
pub fn command(generator: &mut Generator, catalogue: &Catalogue) -> Option<CatalogueCommand> {
    let events: Vec<_> = catalogue.events().collect();
    let members = events.iter().copied().filter(|it| it.plan.rules.tour.is_some());
    let mut known: Vec<_> = members.collect();
    known.push(*events.first()?);
    let mut record = (**generator.pick(&known)).clone();
    let is_new = record.plan.rules.tour.is_some() && generator.below(2) == 0;
    if is_new && !record.plan.is_phase() && generator.below(3) > 0 {
        make_phase(generator, &mut record);
    }
    let first = Tour::beginning_with(&record.plan);
    let rules = &mut record.plan.rules;
    rules.buyer_seats_max = generator.pick(&[rules.buyer_seats_max, 4, 6]);
    rules.sale = generator.pick(&[Sale::Scheduled, Sale::Scheduled, Sale::Closed]);
    rules.opens_at = Timestamp(generator.below(3));
    rules.currency = generator.mostly(rules.currency, &[rules.currency, *b"CHF"]);
    let tour = rules.tour.get_or_insert(first);
    tour.registrars.extend(generator.mostly(None, &[Some(ShardId(2))]));
    if let Some(phase) = &mut tour.phase {
        phase.ends_at = generator.pick(&[Timestamp(5), Timestamp(9), NEVER]);
        phase.share_percent = generator.pick(&[None, Some(0), Some(30), Some(60), Some(u8::MAX)]);
        if is_new {
            phase.number = generator.pick(&[0, 1, 1, 2, 2, 3, 8, 9]);
        }
    }
    if !is_new {
        return Some(CatalogueCommand::ChangeRules {
            event: record.plan.event,
            expected: generator.near(record.plan.version),
            rules: Box::new(record.plan.rules),
        });
    }
    (record.plan.event, record.plan.version) = (EventId(generator.below(16).into()), 1);
    record.organizer = generator.mostly(record.organizer, &[1, 2]);
    record.details.starts_at = None;
    Some(CatalogueCommand::CreateEvent(Box::new(record)))
}

fn make_phase(generator: &mut Generator, record: &mut EventRecord) {
    record.plan.rules.waiting_room_shard = record.plan.first_shard();
    (record.plan.sections, record.section_names) = (Vec::new(), Vec::new());
    record.details.access = generator.pick(&[None, Some(PhaseAccess::SharedCode("A".to_owned()))]);
    record.details.delays_general_sale = generator.below(4) == 0;
    let rules = &mut record.plan.rules;
    rules.queue = Some(QueueRules {
        admit_per_minute: 60,
        verify_at_turn: false,
        draw: DrawRules::Public {
            beacon: Beacon::Test,
            pseudonym_key: [1; 32],
        },
    });
    let tour = rules.tour.as_mut().expect("a night");
    tour.phases_until = Timestamp(0);
    tour.phase = Some(Phase {
        number: 1,
        ends_at: NEVER,
        share_percent: None,
        ceiling_percent: 7,
        ballot: None,
    });
}

/// Checks the tour of the event that an accepted command was about.
pub fn check(before: &Catalogue, after: &Catalogue, event: EventId) {
    let record = after.event(event).or(before.event(event));
    let Some(record) = record.filter(|it| it.plan.rules.tour.is_some()) else {
        return;
    };
    assert!(after.version() >= version::TOURS);
    // Members on their way to the archive or back keep their rules, and so do those without a further version.
    let is_settled = |it: &EventPlan| after.archive().status(it.event) == ArchiveStatus::Live && it.version < u64::MAX;
    let members: Vec<_> = after.tour(record.plan.tour_id()).collect();
    let plans = || members.iter().map(|it| &it.plan);
    let phases = || plans().filter_map(|it| Some((&it.rules, it.rules.phase()?)));
    for EventPlan { rules, .. } in plans().filter(|it| is_settled(it)) {
        let Some(own) = rules.phase() else {
            let awaited = members
                .iter()
                .filter(|it| !it.plan.rules.sale.is_over() || it.details.delays_general_sale);
            let last = awaited.filter_map(|it| Some(it.plan.rules.phase()?.ends_at)).max();
            assert_eq!(rules.phases_until(), last.unwrap_or_default());
            continue;
        };
        let earlier = phases().filter(|(other, _)| other.opens_at <= rules.opens_at);
        let shares = earlier.map(|(_, it)| it.share_percent.map_or(0, u32::from));
        let ceiling = own.share_percent.map_or(100, |_| shares.sum::<u32>().min(100));
        assert_eq!(u32::from(own.ceiling_percent), ceiling);
    }
    if after.archive().generation() == 0 && after.archive().last_seal() == 0 && plans().all(is_settled) {
        let shared = members.iter().map(|it| {
            let rules = &it.plan.rules;
            let registrars = rules.tour.as_ref().map(|tour| &tour.registrars);
            (it.organizer, rules.buyer_seats_max, registrars)
        });
        assert!(shared.collect::<BTreeSet<_>>().len() <= 1, "{members:?}");
        let numbers: BTreeSet<_> = phases().map(|(_, it)| it.number).collect();
        assert_eq!(numbers.len(), phases().count());
    }
}
