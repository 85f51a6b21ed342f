//! The stored form of a pro forma invoice: encrypted JSON in the order's file, with every text of the document.

use api_types::problem::{Code, Problem};
use api_types::reservations::ProFormaView;
use base::Context;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::text;
use ledger::orders::Order;
use people::Note;
use people::secrets::Purpose;
use sale::receipts::unpaid::Document;
use serde::{Deserialize, Serialize};

/// Its fields keep their names. Without `Debug`, so that it does not get into logs.
#[derive(Serialize, Deserialize)]
pub struct ProForma {
    /// `current` is set when it is read.
    pub view: ProFormaView,
    pub event_id: String,
    pub tickets: u16,
    pub document: Document,
}

impl ProForma {
    pub fn seal(&self, context: &Context) -> Bytes {
        let plain = serde_json::to_vec(self).expect("texts can be written as JSON");
        context
            .config
            .people
            .seal(Purpose::ProForma, context.random_bytes(), &plain)
    }

    /// The invoices of an order in the local replica, oldest first.
    pub fn all(context: &Context, order: &Order) -> Result<Vec<Self>, Problem> {
        let stored = read_people(&*context.backend, |people, _| {
            let file = people.order_file(order.buyer, order.id);
            file.map_or(Vec::new(), |file| file.pro_formas.clone())
        });
        let open = |stored: &Note| {
            let plain = context
                .config
                .people
                .open(Purpose::ProForma, &stored.content)?;
            serde_json::from_slice::<Self>(&plain).ok()
        };
        let all: Option<Vec<Self>> = stored.iter().map(open).collect();
        let mut all =
            all.ok_or_else(|| Problem::new(Code::INTERNAL, "an invoice cannot be decrypted"))?;
        if let Some(latest) = all.last_mut() {
            latest.view.current = latest.event_id == text::id(order.event.0)
                && latest.tickets == order.seat_count()
                && latest.view.price.amount == order.amount()
                && (order.was_paid() || text::parse_time(&latest.view.due_at) <= Some(order.until));
        }
        Ok(all)
    }
}
