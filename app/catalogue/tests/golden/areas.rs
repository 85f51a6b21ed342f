//! Examples of events with each field that came with areas.

use catalogue::{
    AreaDetails, CatalogueCommand, Day, EventDetails, InvoiceFacts, InvoicedArea, Question, QuestionKind, TaxRate,
    TicketType, Tier,
};
use ledger::events::{AreaKind, Audience, Sale};
use ledger::{EventId, SectionNo, Timestamp};

#[test]
fn areas_wait_for_nodes_that_store_them() {
    for command in commands() {
        assert_eq!(command.min_version(), catalogue::version::AREAS);
    }
}

#[rustfmt::skip] // one value a line
pub fn commands() -> impl Iterator<Item = CatalogueCommand> {
    let (days, tax_rate) = (vec!["Friday".to_owned()], Some(TaxRate { basis_points: 1, exemption: "Charity".to_owned() }));
    let tier = |section| Tier { section: SectionNo(section), name: "Early".to_owned(), quantity: Some(2), until: Some(Timestamp(3)) };
    let area = AreaDetails {
        name: "Camping".to_owned(), description: "By the lake".to_owned(), kind: AreaKind::Extra, audience: Audience::Code,
        opens_at: Some(Timestamp(4)), ends_at: Some(Timestamp(5)), capacity: Some(6), days: days.clone(), tiers: vec![tier(7)],
        retired_tiers: vec![tier(8)], needs_ticket: true, order_max: Some(9), tax_rate: tax_rate.clone(),
    };
    let invoiced = InvoiceFacts { areas: vec![InvoicedArea { days, starts_at: Some(Timestamp(16)), tax_rate }], ..Default::default() };
    let day = Day { name: "Friday".to_owned(), starts_at: Timestamp(10), ends_at: Timestamp(11), capacity: Some(12) };
    let child = TicketType { excluded: vec![SectionNo(13)], needs_adult: true, ..Default::default() };
    let question = Question {
        id: 14, kind: QuestionKind::Date, text: "Arrival".to_owned(), options: Vec::new(), is_optional: false, is_per_order: false,
        areas: vec!["Camping".to_owned()], ticket_types: Vec::new(),
    };
    let all = [
        EventDetails { areas: vec![area], invoiced_before: vec![invoiced], ..Default::default() },
        EventDetails { days: vec![day], ..Default::default() },
        EventDetails { ticket_types: vec![child], ..Default::default() },
        EventDetails { questions: vec![question], ..Default::default() },
    ];
    all.into_iter().map(|details| {
        let mut record = super::catalogue::record(EventId(15), Sale::Scheduled);
        record.details = details;
        CatalogueCommand::CreateEvent(Box::new(record))
    })
}
