//! The settlements of the nights and of the tour, compared with the test's record and with the running totals of the
//! journal.

use api_types::client::calls;
use api_types::event_settlement::{EventSettlement, EventSettlementQuery};
use catalogue::text;
use ledger::{Ledger, ShardId};
use test_server::server::SHARDS;

use super::sale::{CAPACITY, NIGHTS, Sale};

impl Sale {
    pub async fn check_settlements(&self) {
        for night in 0..NIGHTS {
            let view = self.settlement(night, false).await;
            self.compare(&view, &[night]);
            let days = view.days.iter().map(|it| &it.places);
            let sections = view.groups.iter().filter(|it| ["Stand", "Lawn"].contains(&&*it.name));
            let limited = Vec::from_iter(sections.map(|it| &it.places).chain(days));
            let counts = limited
                .iter()
                .map(|it| [it.capacity, it.complimentary + it.sold + it.unsold]);
            assert_eq!(Vec::from_iter(counts), [[CAPACITY as u32; 2]; 4], "{view:?}");
        }
        self.compare(&self.settlement(0, true).await, &Vec::from_iter(0..NIGHTS));
    }

    async fn settlement(&self, night: usize, is_tour: bool) -> EventSettlement {
        let query = EventSettlementQuery {
            tour: Some(is_tour),
            ..EventSettlementQuery::default()
        };
        let call = calls::event_settlement(&self.tour.nights[night]).query(&query);
        self.tour.server.call(call.token(&self.tour.olga), 200).await
    }

    /// Returns cost nothing here, so the valid lines have all the money.
    fn compare(&self, view: &EventSettlement, nights: &[usize]) {
        let places = self.record.places();
        let valid = places.filter(|it| it.ticket.is_some() && nights.contains(&it.order.content.night));
        let lines = Vec::from_iter(valid.map(|it| it.line));
        let tickets = lines.iter().filter(|it| !it.is_extra());
        let given = tickets.clone().filter(|it| it.is_complimentary).count();
        let counts = [view.admissions.complimentary, view.admissions.sold].map(|it| it as usize);
        assert_eq!(counts, [given, tickets.count() - given], "{view:?}");
        let mut posted = 0;
        for night in nights {
            let event = text::parse_event(&self.tour.nights[*night]).expect("an id");
            let income = |ledger: &Ledger| ledger.totals(event).map_or(0, |it| it.income());
            let backend = &self.tour.server.backend;
            posted += (1..=SHARDS)
                .map(|it| backend.read_ledger(ShardId(it), income))
                .sum::<i128>();
        }
        let priced = lines.iter().map(|it| i128::from(it.price)).sum();
        assert_eq!([i128::from(view.total.gross); 2], [posted, priced], "{view:?}");
    }
}
