//! `/organizer/closings/{number}`: one closing, also on paper.

use askama::Template;
use axum::Extension;
use axum::extract::{Path, State};
use axum::response::Response;
use catalogue::text;
use locale::format::{LocalTime, fill, number, price};
use serde::Deserialize;

use super::closing_texts::ClosingTexts;
use super::takings::zone;
use super::texts::OrganizerTexts;
use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::pages::Params;
use crate::shop::render::private_html;
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Visitor};

#[derive(Template)]
#[template(path = "organizer/closing.html")]
struct ClosingPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    c: &'static ClosingTexts,
    title: String,
    /// When, who and which till.
    about: String,
    difference: String,
    opening: String,
    lines: Vec<Line>,
    remark: String,
    path: String,
    /// Whether the browser's print dialogue opens.
    is_printed: bool,
}

struct Line {
    way: &'static str,
    sales: String,
    taken: String,
    returned: String,
    expected: String,
    counted: String,
    difference: String,
}

#[derive(Deserialize)]
pub struct Closing {
    pub number: u32,
    at: String,
    clerk: Option<String>,
    pub till: String,
    currency: String,
    opening: u64,
    sums: Vec<Sum>,
    remark: String,
}

#[derive(Deserialize)]
struct Sum {
    method: String,
    taken: u64,
    returned: u64,
    payments: u64,
    expected: i64,
    counted: Option<u64>,
    difference: Option<i64>,
}

#[derive(Deserialize)]
struct Closings {
    closings: Vec<Closing>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Asked {
    print: String,
}

/// A way of payment in words.
pub fn way(c: &'static ClosingTexts, method: &str) -> &'static str {
    match method {
        "cash" => c.cash,
        "card" => c.card,
        _ => c.transfer,
    }
}

/// An amount that can be below zero.
fn signed(language: Language, amount: i64, currency: &str) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}{}", price(language, amount.unsigned_abs(), currency))
}

impl Closing {
    pub fn when(&self, language: Language, zone: &str) -> String {
        let at = text::parse_time(&self.at);
        at.map_or(String::new(), |at| {
            LocalTime::new(at, zone).date_and_clock(language)
        })
    }

    pub fn clerk(&self, c: &ClosingTexts) -> String {
        self.clerk.clone().unwrap_or_else(|| c.program.to_owned())
    }

    /// Whether the cash is right.
    pub fn difference(&self, language: Language) -> String {
        let c = ClosingTexts::of(language);
        let mut sums = self.sums.iter();
        let cash = sums.find(|sum| sum.method == "cash");
        let difference = cash.and_then(|cash| cash.difference).unwrap_or(0);
        let amount = price(language, difference.unsigned_abs(), &self.currency);
        match difference {
            0 => c.right.to_owned(),
            ..0 => fill(c.missing, &[&amount]),
            1.. => fill(c.surplus, &[&amount]),
        }
    }

    fn line(&self, language: Language, sum: &Sum) -> Line {
        let amount = |amount: u64| price(language, amount, &self.currency);
        let signed = |amount: i64| signed(language, amount, &self.currency);
        Line {
            way: way(ClosingTexts::of(language), &sum.method),
            sales: number(language, sum.payments),
            taken: amount(sum.taken),
            returned: amount(sum.returned),
            expected: signed(sum.expected),
            counted: sum.counted.map_or(String::new(), amount),
            difference: sum.difference.map_or(String::new(), signed),
        }
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Path(number): Path<u32>,
    Params(asked): Params<Asked>,
) -> Result<Response, Failure> {
    let (caller, language) = (visitor.person()?, visitor.language);
    let before = number.saturating_add(1);
    let path = format!("/api/v1/organizer/closings?limit=1&before={before}");
    let found: Closings = shop.api.get(caller, &path).await?;
    let mut found = found.closings.into_iter();
    let closing = found.next().filter(|closing| closing.number == number);
    let closing = closing.ok_or(Failure::NotFound)?;
    let zone = zone(&shop, caller).await?;
    let c = ClosingTexts::of(language);
    let title = fill(c.number, &[&number.to_string()]);
    let (frame, is_printed) = (visitor.frame(&shop, &title), !asked.print.is_empty());
    Ok(private_html(&ClosingPage {
        frame: match is_printed {
            true => frame.with_script("print.js"),
            false => frame,
        },
        o: OrganizerTexts::of(language),
        c,
        title,
        about: [
            closing.when(language, &zone),
            closing.clerk(c),
            closing.till.clone(),
        ]
        .join(", "),
        difference: closing.difference(language),
        opening: price(language, closing.opening, &closing.currency),
        lines: closing
            .sums
            .iter()
            .map(|sum| closing.line(language, sum))
            .collect(),
        remark: closing.remark.clone(),
        path: format!("/organizer/closings/{number}"),
        is_printed,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_closing_says_what_is_missing() {
        let closing = |difference: i64| {
            let closing = serde_json::json!({
                "number": 1, "at": "2027-03-05T20:10:00Z", "clerk": null, "till": "1", "currency": "EUR",
                "opening": 20000, "remark": "", "sums": [{
                    "method": "cash", "taken": 0, "returned": 0, "payments": 0, "expected": 20000,
                    "counted": 20000 + difference, "difference": difference,
                }],
            });
            let closing: Closing = serde_json::from_value(closing).expect("a closing");
            closing.difference(Language::En)
        };
        assert_eq!(closing(0), "The till is right");
        assert_eq!(closing(-500), "€5 is missing");
        assert_eq!(closing(250), "€2.50 too much");
        assert_eq!(signed(Language::En, -500, "EUR"), "−€5");
    }
}
