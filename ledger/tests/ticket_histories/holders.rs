//! Follows the commands about a ticket's holder in the test's records.
//!
//! Property: a ticket goes only to the person to whom its holder or the box office gave it, and admits once.

use ledger::scan::{Scan, ScanResult};
use ledger::*;

use super::records::{Applied, Records, TicketRecord};
use super::tally::{Kind, Tally};

impl Records {
    pub fn follow_holder(&mut self, command: &Command, acceptance: &Acceptance, applied: &Applied, tally: &mut Tally) {
        match (command, acceptance) {
            (Command::OfferTicket { ticket, holder, offer }, _) => {
                let ticket = self.ticket(*ticket).held_by(*holder);
                match (std::mem::replace(&mut ticket.offer, *offer), offer) {
                    (_, Some(_)) => tally.count(Kind::Offered),
                    (Some(_), None) => tally.count(Kind::OfferWithdrawn),
                    (None, None) => {}
                }
            }
            (Command::ResellTicket { ticket, holder, resale }, _) => {
                let ticket = self.ticket(*ticket).held_by(*holder);
                match (ticket.is_on_sale, resale) {
                    (false, Some(_)) => tally.count(Kind::PutOnSale),
                    (true, None) => tally.count(Kind::TakenOffSale),
                    _ => {}
                }
                ticket.is_on_sale = resale.is_some();
            }
            (Command::AcceptTicket { ticket, buyer }, Acceptance::TicketRenewed { revision }) => {
                let ticket = self.ticket(*ticket);
                if ticket.holder != *buyer {
                    let (now, rules) = (applied.ledger.now(), applied.plan.rules.after_sale);
                    let offer = ticket.offer.filter(|offer| now < offer.until);
                    assert_eq!(offer.map(|offer| offer.to), Some(*buyer), "no offer of {ticket:?}");
                    assert!(!rules.is_personal && !rules.has_ended(now));
                    ticket.hand_to(*buyer);
                    tally.count(Kind::Accepted);
                }
                assert_eq!(*revision, ticket.code, "the new holder gets the latest code");
            }
            (Command::GiveTickets { tickets, from, to }, _) => {
                for id in tickets {
                    let ticket = self.ticket(*id);
                    if ticket.holder != *to {
                        ticket.held_by(*from).hand_to(*to);
                        tally.count(Kind::Given);
                    }
                }
            }
            (Command::RecordScans(door), Acceptance::ScansRecorded { results }) => {
                for (scan, result) in door.scans.iter().zip(results) {
                    self.ticket(scan.ticket).scanned(scan, result, tally);
                }
            }
            _ => {}
        }
    }
}

impl TicketRecord {
    fn held_by(&mut self, holder: BuyerId) -> &mut Self {
        assert!(
            self.is_valid && self.holder == holder,
            "{holder:?} has decided about {self:?}"
        );
        self
    }

    fn hand_to(&mut self, holder: BuyerId) {
        assert!(self.is_valid && self.entry.is_none(), "{self:?} was passed on");
        self.holder = holder;
        self.code += 1;
        self.offer = None;
        self.is_on_sale = false;
    }

    fn scanned(&mut self, scan: &Scan, result: &ScanResult, tally: &mut Tally) {
        if self.entry == Some(scan.id) {
            return assert_eq!(*result, ScanResult::Admitted, "a repeated scan");
        }
        let is_latest = scan.revision == self.code;
        tally.count(match (result, self.is_valid, is_latest, self.entry) {
            (ScanResult::Void, false, _, _) => Kind::VoidTicketRefused,
            (ScanResult::Renewed, true, false, _) => Kind::EarlierCodeRefused,
            (ScanResult::AlreadyIn(_), true, true, Some(_)) => Kind::SecondEntryRefused,
            (ScanResult::Admitted, true, true, None) => {
                self.entry = Some(scan.id);
                Kind::Admitted
            }
            _ => panic!("{scan:?} is {result:?} for {self:?}"),
        });
    }
}
