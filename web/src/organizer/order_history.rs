//! Everything that has happened to an order, by day, the latest first.

use std::collections::BTreeSet;

use catalogue::text;
use locale::format::{LocalTime, fill, price};
use serde::Deserialize;

use super::history_texts::HistoryTexts;
use super::office_texts::OfficeTexts;
use crate::shop::Shop;
use crate::shop::answers::Price;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::texts::Language;

#[derive(Deserialize)]
pub struct History {
    history: Vec<Entry>,
    pub mail_to: MailTo,
    pub by_office: bool,
    #[serde(default)]
    passed_on: Vec<PassedOn>,
}

/// A valid ticket that belongs to somebody else than the buyer now.
#[derive(Deserialize)]
struct PassedOn {
    ticket_id: String,
    /// Name or address.
    holder: Option<String>,
}

#[derive(Deserialize)]
pub struct MailTo {
    pub email: Option<String>,
    pub instead_of: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Entry {
    at: String,
    #[serde(rename = "type")]
    kind: String,
    by: Option<String>,
    method: String,
    price: Option<Price>,
    number: String,
    place: String,
    door: String,
    note_id: String,
    text: String,
}

pub struct Day {
    pub name: String,
    pub lines: Vec<HistoryLine>,
}

pub struct HistoryLine {
    pub clock: String,
    pub words: String,
    /// The person of the house who did it; empty for others.
    pub by: String,
    /// What a clerk has written.
    pub note: String,
    pub note_id: String,
}

impl History {
    pub async fn read(shop: &Shop, caller: &Caller, id: &str) -> Result<Self, Refusal> {
        let path = format!("/api/v1/organizer/orders/{id}/history");
        shop.api.get(caller, &path).await
    }

    /// What the people of the house have to know about a ticket that was passed on.
    pub fn passed_on(&self, f: &OfficeTexts, ticket: &str) -> Option<String> {
        let mut passed_on = self.passed_on.iter();
        let known = passed_on.find(|known| known.ticket_id == ticket)?;
        Some(match &known.holder {
            Some(holder) => fill(f.belongs_to, &[holder]),
            None => f.belongs_to_other.to_owned(),
        })
    }

    /// How the order and better seats for it were paid, as the API calls it, each way once.
    pub fn ways_of_payment(&self) -> Vec<&str> {
        let paid = self.history.iter().filter(|entry| entry.kind == "paid");
        let ways: BTreeSet<&str> = paid.map(|entry| &*entry.method).collect();
        ways.into_iter().collect()
    }

    /// Times are those of the clock at the place of the event.
    pub fn days(self, language: Language, zone: &str) -> Vec<Day> {
        let t = HistoryTexts::of(language);
        let mut days: Vec<Day> = Vec::new();
        for entry in self.history.into_iter().rev() {
            let Some(at) = text::parse_time(&entry.at) else {
                continue;
            };
            let Some(words) = entry.words(t, language) else {
                continue;
            };
            let at = LocalTime::new(at, zone);
            let line = HistoryLine {
                clock: at.clock(language),
                words,
                by: entry.by.unwrap_or_default(),
                note_id: entry.note_id,
                note: match entry.kind.as_str() {
                    "note" => entry.text,
                    _ => String::new(),
                },
            };
            let name = at.date(language);
            match days.last_mut().filter(|day| day.name == name) {
                Some(day) => day.lines.push(line),
                None => days.push(Day {
                    name,
                    lines: vec![line],
                }),
            }
        }
        days
    }
}

impl Entry {
    /// `None` for what this release does not know.
    fn words(&self, t: &HistoryTexts, language: Language) -> Option<String> {
        let amount = self.price.as_ref();
        let amount = amount.map_or(String::new(), |sum| {
            price(language, sum.amount, &sum.currency)
        });
        let with_amount = |text: &str| fill(text, &[&amount]);
        let scan = |text: &str| fill(text, &[&self.place, &self.door]);
        Some(match self.kind.as_str() {
            "reserved" if self.method == "office" => t.reserved.to_owned(),
            "reserved" => t.chosen.to_owned(),
            "paid" => match self.method.as_str() {
                "cash" => with_amount(t.cash),
                "card" => with_amount(t.card),
                "transfer" => with_amount(t.transfer),
                "free" => t.free.to_owned(),
                _ => with_amount(t.online),
            },
            "payment_declined" => with_amount(t.declined),
            "payment_cancelled" => with_amount(t.cancelled),
            "receipt" => fill(t.receipt, &[&self.number]),
            "correction" => fill(t.correction, &[&self.number]),
            "refund_asked" => t.refund_asked.to_owned(),
            "refund_pending" => with_amount(t.refund_pending),
            "refund_failed" => with_amount(t.refund_failed),
            "refunded" => with_amount(t.refunded),
            "mail_due" => t.mail_due.to_owned(),
            "mail_sent" => t.mail_sent.to_owned(),
            "mail_refused" => t.mail_refused.to_owned(),
            "mail_asked" => t.mail_asked.to_owned(),
            "mail_address" => t.mail_address.to_owned(),
            "event_changed" => t.event_changed.to_owned(),
            "ticket_renewed" => t.renewed.to_owned(),
            "ticket_passed_on" => t.passed_on.to_owned(),
            "printed" => t.printed.to_owned(),
            "moved" => t.moved.to_owned(),
            "names" => t.names.to_owned(),
            "split" => t.split.to_owned(),
            "delivered_later" => t.delivered_later.to_owned(),
            "released" => t.released.to_owned(),
            "entered" => scan(t.entered),
            "left" => scan(t.left),
            "used_again" => scan(t.used_again),
            "note" => t.note.to_owned(),
            "ended" => t.ended.to_owned(),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_day_comes_first_by_the_clock_at_the_place() {
        let history = serde_json::json!({
            "by_office": true,
            "mail_to": {"email": null, "instead_of": null},
            "history": [
                {"at": "2027-03-04T22:30:00.000Z", "type": "reserved", "method": "office", "by": "Olga"},
                {"at": "2027-03-04T23:10:00.000Z", "type": "paid", "method": "cash",
                    "price": {"amount": 5000, "currency": "EUR"}},
                {"at": "2027-03-04T23:20:00.000Z", "type": "of_a_later_release"},
                {"at": "2027-03-04T23:30:00.000Z", "type": "note", "text": "wheelchair"},
            ],
        });
        let history: History = serde_json::from_value(history).expect("a history");
        let days = history.days(Language::En, "Europe/Berlin");
        let lines = days.iter().flat_map(|day| {
            let lines = day.lines.iter();
            lines.map(|line| (day.name.as_str(), line.clock.as_str(), line.words.as_str()))
        });
        let expected = [
            ("Friday 5 March 2027", "00:30", "Note"),
            ("Friday 5 March 2027", "00:10", "€50 paid in cash."),
            (
                "Thursday 4 March 2027",
                "23:30",
                "Reserved at the box office.",
            ),
        ];
        assert_eq!(lines.collect::<Vec<_>>(), expected);
        assert_eq!(days[0].lines[0].note, "wheelchair");
        assert_eq!(days[1].lines[0].by, "Olga");
    }
}
