//! Steps of buyers and holders. Each returns `None` if no order or ticket suits it.

use serde_json::{Value, json};

use super::lines::{EXTRAS, Edit, Line};
use super::record::{Content, Effect, Order, Place, State};
use super::sale::{CAPACITY, Sale, email};
use crate::tours::id;

const OFFERS: &str = "/api/v1/ticket-offers";
const RESERVE: &str = "/api/v1/seats/reserve";
const SECTIONS: [(usize, &str); 7] = [
    (4, "Lawn"),
    (2, "Stand"),
    (2, "Friday"),
    (1, "Saturday"),
    (2, "Weekend"),
    (2, "Weekend – Regular"),
    (1, "Weekend – Late"),
];

/// A ticket that its buyer still holds.
struct Ticket {
    id: String,
    /// Index of its order in the record.
    at: usize,
    section: String,
    holder: usize,
}

fn path(order: &Order, route: &str) -> String {
    format!("/api/v1/orders/{}/{route}", order.id)
}

fn places(section: &str, count: usize) -> Value {
    json!({"section": section, "count": count})
}

impl Sale {
    fn current_admissions(&self) -> impl Iterator<Item = usize> {
        (0..self.admissions.len()).filter(|it| self.admissions[*it].phase == self.phase)
    }

    fn other_account(&self, own: usize) -> Option<usize> {
        self.rng.pick((0..self.accounts.len()).filter(|it| *it != own))
    }

    fn any_ticket(&self, suits: impl Fn(&Place<'_>) -> bool) -> Option<Ticket> {
        let own = |it: &Place<'_>| it.ticket.is_some() && self.record.recipient(it).is_none();
        let place = self.rng.pick(self.record.places().filter(|it| own(it) && suits(it)))?;
        Some(Ticket {
            id: place.ticket?.clone(),
            at: place.at,
            section: place.line.section.clone(),
            holder: place.order.buyer?,
        })
    }

    /// The admission of the running phase that has bought the fewest places.
    fn least_used_admission(&self) -> Option<usize> {
        self.current_admissions().min_by_key(|admission| {
            let places = self.record.places();
            places.filter(|it| it.order.admission == Some(*admission)).count()
        })
    }

    /// An admitted fan reserves tickets, often with extras. Often a fan who can still buy wants two places where a
    /// ticket is listed.
    pub async fn reserve(&mut self) -> Option<Effect> {
        let listed = self
            .rng
            .pick(self.record.places().filter(|it| self.record.is_listed(it)));
        let (admission, night, section, count) = match listed.filter(|_| self.rng.one_in(2)) {
            Some(it) => (
                self.least_used_admission()?,
                it.order.content.night,
                it.line.section.as_str(),
                2_usize,
            ),
            None => (
                self.rng.pick(self.current_admissions())?,
                self.any_night(),
                self.rng.weighted(&SECTIONS),
                self.rng.one_of(&[1, 2, 2, 3]),
            ),
        };
        let extras = EXTRAS.iter().filter(|_| self.rng.one_in(3));
        let mut standing = Vec::from_iter(extras.map(|it| places(it, 1)));
        let lines = count + standing.len();
        let (buyer, token) = (
            self.admissions[admission].account,
            &self.admissions[admission].queue_token,
        );
        let mut request = json!({"event_id": self.tour.nights[night], "queue_token": token});
        match section {
            "Stand" => {
                let first = 1 + self.rng.below(CAPACITY + 1 - count);
                request["seat_ids"] = (first..first + count).map(|it| format!("Stand-1-{it}")).collect();
            }
            _ => standing.insert(0, places(section, count)),
        }
        request["general_admission"] = json!(standing);
        let Some(answer) = self.post(Some(buyer), RESERVE, request).await else {
            return Some(Effect::Refused);
        };
        let order = Order {
            id: id(&answer, "order_id"),
            state: State::Held,
            buyer: Some(buyer),
            admission: Some(admission),
            content: Content::default(),
        };
        Some(Effect::Opened(order, lines))
    }

    /// The last ticket of a party becomes a child's, or an adult's again.
    pub async fn change_type(&mut self) -> Option<Effect> {
        let (at, order) = self.any_order(State::Held)?;
        let lines = &order.content.lines;
        let last = (0..lines.len()).filter(|it| !lines[*it].is_extra()).skip(1).max()?;
        let mut types = Vec::from_iter(lines.iter().map(|it| it.ticket_type.as_deref().unwrap_or("Adult")));
        let new = if types[last] == "Adult" { "Child" } else { "Adult" };
        types[last] = new;
        let request = json!({"types": types});
        let answer = self.post(order.buyer, &path(&order, "ticket-types"), request).await;
        Some(answer.map_or(Effect::Refused, |_| Effect::Changed(at, order, Edit::SetType(new))))
    }

    /// The buyer replaces the order by one with another number of an extra. A new buyer uses their own admission, if
    /// they have one.
    pub async fn change_extras(&mut self) -> Option<Effect> {
        let (at, mut order) = self.any_order(State::Held)?;
        let (buyer, extra) = (order.buyer?, self.rng.one_of(&EXTRAS));
        let lines = &order.content.lines;
        let present = lines.iter().filter(|it| it.section == extra).count();
        let count = (present + 1 + self.rng.below(2)) % 3;
        let others = Vec::from_iter(lines.iter().filter(|it| it.section != extra && it.section != "Stand"));
        let sections = others.chunk_by(|one: &&Line, next| one.section == next.section);
        let mut standing = Vec::from_iter(sections.map(|it| places(&it[0].section, it.len())));
        standing.extend((count > 0).then(|| places(extra, count)));
        let shown = format!("/api/v1/orders/{}", order.id);
        let shown = self
            .tour
            .server
            .get(&shown, &self.accounts[buyer].token)
            .await
            .expect(200);
        let seats = shown["seats"].as_array()?.iter().filter_map(|it| it.get("seat_id"));
        let own = self
            .current_admissions()
            .find(|it| self.admissions[*it].account == buyer);
        let request = json!({
            "event_id": shown["event_id"], "replaces": order.id, "queue_token": own.map(|it| &self.admissions[it].queue_token),
            "seat_ids": Vec::from_iter(seats), "general_admission": standing,
        });
        let Some(answer) = self.post(Some(buyer), RESERVE, request).await else {
            return Some(Effect::Refused);
        };
        (order.id, order.admission) = (id(&answer, "order_id"), own.or(order.admission));
        Some(Effect::Changed(at, order, Edit::SetExtra(extra, count)))
    }

    /// The order keeps its admission.
    pub async fn change_buyer(&mut self) -> Option<Effect> {
        let (at, mut order) = self.any_order(State::Held)?;
        let other = self.other_account(order.buyer?)?;
        let request = json!({"token": self.accounts[other].token});
        let Some(answer) = self.post(order.buyer, &path(&order, "buyer"), request).await else {
            return Some(Effect::Refused);
        };
        self.log.push(format!("Its buyer is now {other}."));
        (order.id, order.buyer) = (id(&answer, "order_id"), Some(other));
        Some(Effect::Changed(at, order, Edit::Nothing))
    }

    pub async fn choose_bank_transfer(&mut self) -> Option<Effect> {
        let (at, mut order) = self.any_order(State::Held)?;
        let answer = self.post(order.buyer, &path(&order, "bank-transfer"), json!({})).await;
        order.state = State::Reserved;
        Some(answer.map_or(Effect::Refused, |_| Effect::Changed(at, order, Edit::Nothing)))
    }

    pub async fn cancel(&mut self) -> Option<Effect> {
        let (at, order) = self.any_order(State::Held)?;
        let hold = path(&order, "hold");
        let answer = self.tour.server.delete(&hold, &self.accounts[order.buyer?].token).await;
        let answer = self.accepted(&format!("DELETE {hold}"), &answer);
        Some(answer.map_or(Effect::Refused, |_| Effect::Changed(at, order, Edit::RemoveAll)))
    }

    pub async fn pay(&mut self) -> Option<Effect> {
        let (at, order) = self.any_order(State::Held)?;
        let request = json!({"payment_method": "pm_ok"});
        let answer = self.post(order.buyer, &path(&order, "pay"), request).await;
        Some(answer.map_or(Effect::Refused, |_| Effect::Paid(at)))
    }

    /// The request with which a holder accepts the amount in this field of the ticket.
    async fn for_refund(&self, ticket: &Ticket, field: &str) -> Value {
        let path = format!("/api/v1/tickets/{}", ticket.id);
        let shown = self.tour.server.get(&path, &self.accounts[ticket.holder].token).await;
        let amount = shown.expect(200)[field]["amount"].as_u64().unwrap_or(0);
        json!({"ticket_ids": [ticket.id], "refund": {"amount": amount}})
    }

    /// Tickets of the box office are not listed: their buyers would have places beyond a share, which is allowed.
    pub async fn list(&mut self) -> Option<Effect> {
        let ticket = self.any_ticket(|it| {
            ["Stand", "Lawn"].contains(&it.line.section.as_str())
                && it.order.admission.is_some()
                && !self.record.is_listed(it)
        })?;
        let request = self.for_refund(&ticket, "resale_refund").await;
        if self
            .post(Some(ticket.holder), "/api/v1/resales", request)
            .await
            .is_none()
        {
            return Some(Effect::Refused);
        }
        self.record.listed.insert(ticket.id);
        Some(Effect::Accepted)
    }

    pub async fn withdraw(&mut self) -> Option<Effect> {
        let ticket = self.any_ticket(|it| self.record.is_listed(it))?;
        let (path, request) = ("/api/v1/resales/withdraw", json!({"ticket_ids": [ticket.id]}));
        if self.post(Some(ticket.holder), path, request).await.is_none() {
            return Some(Effect::Refused);
        }
        self.record.listed.remove(&ticket.id);
        Some(Effect::Accepted)
    }

    /// The ticket keeps its admission, and counts for the recipient.
    pub async fn transfer(&mut self) -> Option<Effect> {
        let ticket = self.any_ticket(|it| it.line.section != "Donation")?;
        let recipient = self.other_account(ticket.holder)?;
        let offer = json!({"ticket_ids": [ticket.id], "email": email(recipient)});
        let accept = json!({"tickets": [{"ticket_id": ticket.id}]});
        self.post(Some(ticket.holder), OFFERS, offer).await;
        let accepting = format!("{OFFERS}/accept");
        if self.post(Some(recipient), &accepting, accept).await.is_none() {
            let (path, own) = (format!("{OFFERS}/withdraw"), json!({"ticket_ids": [ticket.id]}));
            self.post(Some(ticket.holder), &path, own).await;
            return Some(Effect::Refused);
        }
        self.record.recipients.insert(ticket.id, recipient);
        Some(Effect::Accepted)
    }

    pub async fn return_ticket(&mut self) -> Option<Effect> {
        let ticket = self.any_ticket(|_| true)?;
        let request = self.for_refund(&ticket, "refund").await;
        let answer = self.post(Some(ticket.holder), "/api/v1/returns", request).await;
        let (order, edit) = (self.record.orders[ticket.at].clone(), Edit::Return(ticket.section));
        Some(answer.map_or(Effect::Refused, |_| Effect::Changed(ticket.at, order, edit)))
    }
}
