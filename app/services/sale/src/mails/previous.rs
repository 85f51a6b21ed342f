//! Changes of an event and of seats since a purchase, with the old values, which buyers compare with their calendars
//! and printed tickets.

use api_types::problem::Problem;
use base::Context;
use catalogue::EarlierFacts;
use ledger::after_sale::Move;
use ledger::outcome::LegSeats;
use locale::format::{LocalTime, fill, list};

use super::holders::holder_at;
use crate::orders::type_name;
use crate::tickets::days::Schedule;
use crate::tickets::words::Words;

impl Words<'_> {
    /// The event before each change since the order was placed, the oldest first.
    fn earlier_facts(&self) -> Vec<EarlierFacts> {
        let details = &self.places.record().details;
        let since = details.facts_since(self.order.ordered_at());
        match (since, details.earlier_facts.last()) {
            ([_, ..], _) => since.to_vec(),
            // The order was placed while the change that the email announces was on its way to the shard.
            ([], Some(latest)) => vec![latest.clone()],
            // Below cluster version 8, only the value before the latest change of each field is kept.
            ([], None) => vec![EarlierFacts {
                name: details.previous_name.clone(),
                place: details.previous_place.clone(),
                starts_at: details.previous_starts_at,
                doors_at: details.previous_doors_at,
                time_zone: details.time_zone.clone(),
                ..EarlierFacts::default()
            }],
        }
    }

    /// Adds the value at the purchase to the value `now`, if they differ. After a change that was undone, it adds the
    /// undone value, of which the holder was told.
    fn instead_of(&self, now: String, value: impl Fn(&EarlierFacts) -> Option<String>) -> String {
        let earlier = self.earlier_facts();
        let candidates = earlier.first().into_iter().chain(earlier.iter().rev());
        let mut values = candidates.filter_map(value);
        match values.find(|before| !before.is_empty() && *before != now) {
            Some(before) => fill(self.texts().instead_of, &[&now, &before]),
            None => now,
        }
    }

    /// Describes an order's latest change of seats, as in `Stalls F 12 → Stalls H 15`. Returns two texts: the first
    /// lists the moved tickets of the email's recipient, and the second lists the moved tickets of other holders. A
    /// text is empty if it has no tickets to list.
    pub fn changed_seats(&self, context: &Context) -> Result<[String; 2], Problem> {
        let (mut own, mut others) = (Vec::new(), Vec::new());
        let latest = self.order.moves().last();
        for (from, to) in latest.into_iter().flat_map(Move::pairs) {
            // A ticket that was returned since has no holder.
            let Some(holder) = holder_at(context, self.order, to)? else {
                continue;
            };
            let is_retyped = self.type_of(from) != self.type_of(to);
            let [from, to] = [from, to].map(|place| {
                let seat = self.name_of(place).unwrap_or_default();
                match self.type_of(place).filter(|_| is_retyped) {
                    Some(kind) => format!("{seat} ({kind})"),
                    None => seat,
                }
            });
            let names = if holder == self.holder { &mut own } else { &mut others };
            names.push(format!("{from} → {to}"));
        }
        Ok([own, others].map(|names| list(&names)))
    }

    /// The display names of all seats of the order that were not returned, as a list.
    pub fn seats(&self) -> String {
        let legs = self.order.held_legs().into_iter();
        let places = legs.flat_map(|leg| {
            let number = usize::from(leg.leg);
            let returned = self.order.returned_seats(number);
            let seats = (0..leg.seats.count() as u8).filter(move |at| !returned.contains(*at));
            seats.map(move |at| self.order.place(number, at))
        });
        self.names_of(&places.collect::<Vec<_>>())
    }

    /// The display names of the seats or standing areas at these positions of the order, as a list. A donation is named
    /// once, although each step of its amount has a position.
    pub fn names_of(&self, places: &[u8]) -> String {
        let donation = |place: u8| {
            let (leg, _) = self.order.seat_at(place)?;
            let held = self.order.legs.get(leg)?.held(leg as u8)?;
            self.is_donation_leg(&held).then_some(leg)
        };
        let mut places = places.to_vec();
        places.dedup_by(|a, b| donation(*a).is_some() && donation(*a) == donation(*b));
        let names = places.iter().filter_map(|place| self.name_of(*place));
        list(&names.collect::<Vec<_>>())
    }

    fn type_of(&self, place: u8) -> Option<String> {
        let number = self.order.price_at(place)?.ticket_type;
        Some(self.translated(&type_name(self.places.record(), number)?))
    }

    /// The display name of the seat or standing area at one position of the order.
    fn name_of(&self, place: u8) -> Option<String> {
        let (leg, ordinal) = self.order.seat_at(place)?;
        let held = self.order.legs.get(leg)?.held(leg as u8)?;
        let LegSeats::Numbered(seats) = held.seats else {
            let record = self.places.record();
            let area = record.product_name(held.section);
            // The section of a later price tier is named after its area, plus a suffix.
            let tier = record.section_name(held.section).strip_prefix(area);
            return Some(self.translated(area) + tier.unwrap_or_default());
        };
        let seat = seats.as_slice().get(usize::from(ordinal))?;
        let t = self.texts();
        Some(self.places.seat(held.section, *seat).name([t.row, t.seat]))
    }

    /// Puts the organizer's reason for changing the event, if there is one, in front of `sentence`.
    pub fn with_reason(&self, sentence: &str) -> String {
        after_reason(&self.places.record().details.change_reason, sentence)
    }

    /// As [`Self::with_reason`], for the event's cancellation.
    pub fn with_cancel_reason(&self, sentence: &str) -> String {
        after_reason(&self.places.record().details.cancel_reason, sentence)
    }

    pub fn changed_name(&self) -> String {
        self.instead_of(self.name(), |it| Some(self.translated(&it.name)))
    }

    /// The event's date and time or the holder's `days`, with the earlier ones.
    pub fn changed_when(&self, days: &Schedule<'_>) -> String {
        let (present, language) = (&self.places.record().details.days, self.profile.language);
        self.instead_of(self.when_of(days), |earlier| {
            let time = |at| LocalTime::new(at, &earlier.time_zone).date_and_clock(language);
            let start = earlier.starts_at.filter(|_| present.is_empty());
            let own_days = days.before(present, earlier).text(language);
            own_days.or(start.map(time))
        })
    }

    pub fn changed_place(&self) -> String {
        let details = &self.places.record().details;
        let place = self.instead_of(self.address(), |it| Some(it.place.clone()));
        let clock = |at, zone: &str| LocalTime::new(at, zone).clock(self.profile.language);
        let Some(doors) = details.doors_at.filter(|_| details.days.is_empty()) else {
            return place;
        };
        let doors = self.instead_of(clock(doors, &details.time_zone), |it| {
            Some(clock(it.doors_at?, &it.time_zone))
        });
        format!("{place}. {} {doors}.", self.texts().doors)
    }
}

fn after_reason(reason: &str, sentence: &str) -> String {
    match reason {
        "" => sentence.to_owned(),
        _ if reason.ends_with(char::is_alphanumeric) => format!("{reason}. {sentence}"),
        _ => format!("{reason} {sentence}"),
    }
}
