//! Pro forma invoices in an order's file, and copies of the file for the order that replaces a reservation (ADR 0113).

use ledger::{BuyerId, OrderId, Timestamp};

use crate::limits::{PRO_FORMA_BYTES_MAX, PRO_FORMAS_PER_ORDER_MAX};
use crate::{Note, People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

impl People {
    pub(crate) fn pro_formas_max(&self) -> usize {
        PRO_FORMAS_PER_ORDER_MAX.min(self.limits.notes_per_order)
    }

    pub(crate) fn add_pro_forma(&mut self, key: (BuyerId, OrderId), invoice: &Note, until: Timestamp) -> PeopleOutcome {
        if invoice.content.len() > PRO_FORMA_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let file = self.order_files.get(&key);
        let known = file.map_or(&[][..], |file| &file.pro_formas);
        if known.iter().any(|known| known.id == invoice.id) {
            return Ok(PeopleAcceptance::OrderFileSaved);
        }
        if known.len() >= self.pro_formas_max() {
            return Err(PeopleRejection::NotesMax);
        }
        self.change_order_file(key, until, |file| file.pro_formas.push(invoice.clone()))
    }

    pub(crate) fn copy_order_file(
        &mut self,
        person: BuyerId,
        [from, to]: [OrderId; 2],
        until: Timestamp,
        removes_source: bool,
    ) -> PeopleOutcome {
        let Some(source) = self.order_file(person, from).filter(|_| from != to).cloned() else {
            return Ok(PeopleAcceptance::OrderFileSaved);
        };
        let (notes_max, pro_formas_max) = (self.limits.notes_per_order, self.pro_formas_max());
        let saved = self.change_order_file((person, to), until.max(source.until), |file| {
            add_missing(&mut file.notes, source.notes, notes_max);
            add_missing(&mut file.pro_formas, source.pro_formas, pro_formas_max);
            if file.mail_to.is_empty() {
                file.mail_to = source.mail_to;
            }
        })?;
        if removes_source {
            self.remove_order_file((person, from));
        }
        Ok(saved)
    }
}

fn add_missing(known: &mut Vec<Note>, mut added: Vec<Note>, max: usize) {
    added.retain(|note| known.iter().all(|known| known.id != note.id));
    added.truncate(max.saturating_sub(known.len()));
    known.extend(added);
}
