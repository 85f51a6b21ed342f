//! Steps of the box office, which changes its own reservations and orders that wait for a bank transfer. Each returns
//! `None` if no order suits it.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};

use super::lines::{Edit, Line};
use super::record::{Content, Effect, Order, State};
use super::sale::{HOLD_S, NIGHTS, Sale};
use crate::box_office::ORDERS;
use crate::tours::id;

const PRODUCTS: [&str; 6] = ["Stand", "Lawn", "Friday", "Saturday", "Weekend", "Weekend"];

/// The tickets of an order, without its extras.
fn tickets(order: &Order) -> Vec<&Line> {
    let lines = order.content.lines.iter();
    lines.filter(|it| !it.is_extra()).collect()
}

fn requested(line: &Line) -> Value {
    json!({"ticket_type": line.ticket_type, "count": 1, "complimentary": line.is_complimentary})
}

impl Sale {
    fn deadline(&self) -> String {
        text::time(Timestamp((self.tour.server.now_s() + HOLD_S) * 1_000))
    }

    /// An adult, often with a child or a complimentary ticket.
    pub async fn reserve_at_office(&mut self) -> Effect {
        let further = [
            json!({"ticket_type": "Child", "count": 1}),
            json!({"ticket_type": "Adult", "count": 1, "complimentary": true}),
        ];
        let mut tickets = vec![json!({"ticket_type": "Adult", "count": 1})];
        tickets.extend(further.into_iter().filter(|_| self.rng.one_in(2)));
        let request = json!({
            "name": "School", "email": format!("school{}@example.org", self.record.orders.len()), "until": self.deadline(),
            "tickets": tickets, "sections": [self.rng.one_of(&PRODUCTS)],
        });
        let path = format!("/api/v1/events/{}/reservations", self.tour.nights[self.any_night()]);
        let Some(answer) = self.post(None, &path, request).await else {
            return Effect::Refused;
        };
        let order = Order {
            id: id(&answer, "order_id"),
            state: State::Reserved,
            buyer: None,
            admission: None,
            content: Content::default(),
        };
        Effect::Opened(order, tickets.len())
    }

    async fn change(&mut self, (at, mut order): (usize, Order), request: Value, edit: Edit) -> Effect {
        let path = format!("{ORDERS}/{}/reservation", order.id);
        let Some(answer) = self.post(None, &path, request).await else {
            return Effect::Refused;
        };
        (order.id, order.state, order.admission) = (id(&answer, "order_id"), State::Reserved, None);
        Effect::Changed(at, order, edit)
    }

    pub async fn add_ticket(&mut self) -> Option<Effect> {
        let found = self.any_order(State::Reserved)?;
        let mut wanted = Vec::from_iter(tickets(&found.1).into_iter().map(requested));
        wanted.push(json!({"ticket_type": "Adult", "count": 1}));
        Some(self.change(found, json!({"tickets": wanted}), Edit::AddTicket).await)
    }

    pub async fn remove_ticket(&mut self) -> Option<Effect> {
        let found = self.any_order(State::Reserved)?;
        let mut kept = tickets(&found.1);
        if kept.len() < 2 {
            return None;
        }
        let edit = Edit::RemoveTicket(kept.remove(self.rng.below(kept.len())).clone());
        let request = json!({"tickets": Vec::from_iter(kept.into_iter().map(requested))});
        Some(self.change(found, request, edit).await)
    }

    pub async fn move_to_section(&mut self) -> Option<Effect> {
        let (found, product) = (self.any_order(State::Reserved)?, self.rng.one_of(&PRODUCTS));
        let request = json!({"sections": [product]});
        Some(self.change(found, request, Edit::MoveTickets(product)).await)
    }

    pub async fn move_to_night(&mut self) -> Option<Effect> {
        let found = self.any_order(State::Reserved)?;
        let request = json!({"event_id": self.tour.nights[(found.1.content.night + 1) % NIGHTS]});
        Some(self.change(found, request, Edit::MoveToNight).await)
    }

    /// The lines stay as they were agreed, also after a tier has ended or prices have risen.
    pub async fn renew(&mut self) -> Option<Effect> {
        let (found, request) = (self.any_order(State::Expired)?, json!({"until": self.deadline()}));
        Some(self.change(found, request, Edit::Nothing).await)
    }

    pub async fn pay_at_office(&mut self) -> Option<Effect> {
        let (at, order) = self.any_order(State::Reserved)?;
        let path = format!("{ORDERS}/{}/pay", order.id);
        let answer = self.post(None, &path, json!({"method": "transfer"})).await;
        Some(answer.map_or(Effect::Refused, |_| Effect::Paid(at)))
    }
}
