//! The timeline of an order, grouped by day, the latest first.

use api_types::office::{HistoryEntry, OrderHistory};
use catalogue::text;
use locale::Message;
use locale::format::{LocalTime, fill, price};
use web::shop::Language;

use crate::texts::{HistoryTexts, OfficeTexts};

pub struct Day {
    pub name: String,
    pub lines: Vec<HistoryLine>,
}

pub struct HistoryLine {
    pub clock: String,
    pub words: String,
    /// The person of the house who did it; empty for others.
    pub by: String,
    /// Text of a clerk's note.
    pub note: String,
    pub note_id: String,
    /// Id of the other order of an exchange; otherwise empty.
    pub order_id: String,
}

/// The current holder of a transferred ticket, as a sentence. `None` if the buyer still has it.
pub fn transferred_to(f: &OfficeTexts, history: &OrderHistory, ticket: &str) -> Option<String> {
    let mut transfers = history.passed_on.iter();
    let transfer = transfers.find(|transfer| transfer.ticket_id == ticket)?;
    Some(match &transfer.holder {
        Some(holder) => fill(f.belongs_to, &[holder]),
        None => f.belongs_to_other.to_owned(),
    })
}

/// The kind and the state of an email, as a sentence. `None` if the entry is about something else.
pub fn mail_state(entry: &HistoryEntry, t: &HistoryTexts) -> Option<String> {
    let state = match &*entry.kind {
        "mail_due" => t.mail_due,
        "mail_sent" => t.mail_sent,
        "mail_refused" => t.mail_refused,
        _ => return None,
    };
    let email = match entry.email.as_deref() {
        Some("tickets") => t.email_tickets,
        Some("confirmation") => t.email_confirmation,
        Some("bank_transfer") => t.email_bank_transfer,
        Some("change") => t.email_change,
        Some("refund") => t.email_refund,
        _ => t.email_other,
    };
    Some(fill(state, &[email]))
}

fn method(entry: &HistoryEntry) -> &str {
    entry.method.as_deref().unwrap_or_default()
}

/// Groups entries by the day in the venue's time zone.
pub fn days(entries: Vec<HistoryEntry>, language: Language, zone: &str) -> Vec<Day> {
    let t = HistoryTexts::of(language);
    let mut days: Vec<Day> = Vec::new();
    for entry in entries.into_iter().rev() {
        let Some(at) = text::parse_time(&entry.at) else {
            continue;
        };
        let Some(mut words) = describe(&entry, t, language) else {
            continue;
        };
        if let Some(account) = &entry.payment_account {
            words = format!("{words} {}", fill(t.payment_account, &[account]));
        }
        let at = LocalTime::new(at, zone);
        let line = HistoryLine {
            clock: at.clock(language),
            words,
            by: entry.by.unwrap_or_default(),
            note_id: entry.note_id.unwrap_or_default(),
            order_id: entry.order_id.unwrap_or_default(),
            note: match &*entry.kind {
                "note" => entry.text.unwrap_or_default(),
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

/// `None` for a kind of entry that this release does not have.
fn describe(entry: &HistoryEntry, t: &HistoryTexts, language: Language) -> Option<String> {
    let amount = entry.price.as_ref();
    let amount = amount.map_or(String::new(), |sum| price(language, sum.amount, &sum.currency));
    let with_amount = |text: Message<1>| fill(text, &[&amount]);
    let [number, place, door] =
        [&entry.number, &entry.place, &entry.door].map(|text| text.as_deref().unwrap_or_default());
    let scan = |text: Message<2>| fill(text, &[place, door]);
    Some(match &*entry.kind {
        "reserved" if method(entry) == "office" => t.reserved.to_owned(),
        "reserved" => t.chosen.to_owned(),
        "paid" => match method(entry) {
            "cash" => with_amount(t.cash),
            "card" => with_amount(t.card),
            "transfer" => with_amount(t.transfer),
            "credit" => with_amount(t.credit),
            "exchange" => with_amount(t.exchange),
            "free" => t.free.to_owned(),
            _ => with_amount(t.online),
        },
        "payment_declined" => with_amount(t.declined),
        "payment_cancelled" => with_amount(t.cancelled),
        "receipt" => fill(t.receipt, &[number]),
        "correction" => fill(t.correction, &[number]),
        "refund_asked" => t.refund_asked.to_owned(),
        "refund_pending" => with_amount(t.refund_pending),
        "refund_failed" => with_amount(t.refund_failed),
        "refunded" => with_amount(match method(entry) {
            "cash" => t.refunded_cash,
            "card" => t.refunded_card,
            "transfer" => t.refunded_transfer,
            _ => t.refunded,
        }),
        "refund_owed" => with_amount(t.refund_owed),
        "refund_reversed" => with_amount(t.refund_reversed),
        "fee_kept" => with_amount(t.fee_kept),
        "credited" => with_amount(t.credited),
        "credit_withdrawn" => with_amount(t.credit_withdrawn),
        "charged_back" => with_amount(t.charged_back),
        "dispute_won" => with_amount(t.dispute_won),
        "payment_failed" => with_amount(t.payment_failed),
        "mail_due" | "mail_sent" | "mail_refused" => mail_state(entry, t)?,
        "mail_asked" => t.mail_asked.to_owned(),
        "mail_address" => t.mail_address.to_owned(),
        "event_changed" => t.event_changed.to_owned(),
        "ticket_renewed" => t.renewed.to_owned(),
        "ticket_passed_on" => t.passed_on.to_owned(),
        "printed" => t.printed.to_owned(),
        "exchanged_to" => with_amount(t.exchanged_to),
        "exchanged_from" => t.exchanged_from.to_owned(),
        "type_changed" => t.type_changed.to_owned(),
        "moved" => t.moved.to_owned(),
        "names" => t.names.to_owned(),
        "first_answers" => t.first_answers.to_owned(),
        "answers" => t.answers.to_owned(),
        "split" => t.split.to_owned(),
        "reservation_changed" => t.reservation_changed.to_owned(),
        "extended" => t.extended.to_owned(),
        "confirmation" => t.confirmation.to_owned(),
        "pro_forma" => t.pro_forma.to_owned(),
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
