//! `/organizer/closings/{number}`: one closing, also on paper.

use api_types::client::calls;
use api_types::office::{ClosingSum, ClosingView, ClosingsQuery};
use askama::Template;
use axum::extract::Path;
use catalogue::text;
use locale::format::{LocalTime, fill, number, price};
use serde::Deserialize;
use web::shop::{Failure, Frame, Language, PageResult, Params, Visitor, private_html};

use super::takings::zone;
use crate::texts::{ClosingTexts, OrganizerTexts};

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

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    print: String,
}

/// The translated name of a payment method.
pub fn method_name(c: &'static ClosingTexts, method: &str) -> &'static str {
    match method {
        "cash" => c.cash,
        "card" => c.card,
        _ => c.transfer,
    }
}

/// An amount that can be below zero.
pub fn signed(language: Language, amount: i64, currency: &str) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}{}", price(language, amount.unsigned_abs(), currency))
}

/// The heading of a closing, with its series and number as in `9F3K-12`.
pub fn title(language: Language, closing: &ClosingView) -> String {
    let number = match &closing.series {
        Some(series) => format!("{series}-{}", closing.number),
        None => closing.number.to_string(),
    };
    fill(ClosingTexts::of(language).number, &[&number])
}

/// Time, clerk and till of a closing. `zone` is for one that has no time zone of its own.
pub fn summary(language: Language, closing: &ClosingView, zone: &str) -> String {
    let zone = closing.time_zone.as_deref().unwrap_or(zone);
    let at = text::parse_time(&closing.at).map(|at| LocalTime::new(at, zone));
    let at = at.map_or(String::new(), |at| at.date_and_clock(language));
    let clerk = closing.clerk.as_deref().unwrap_or(ClosingTexts::of(language).program);
    format!("{at}, {clerk}, {}", closing.till)
}

/// The verdict of a closing: see [`verdict`].
pub fn closing_verdict(language: Language, closing: &ClosingView) -> String {
    let sums = closing.sums.iter();
    let differences = sums.filter_map(|sum| Some((&*sum.method, i128::from(sum.difference?))));
    verdict(language, &closing.currency, differences)
}

/// The shortage or surplus of each counted payment method. Differences of two methods do not offset each other.
pub fn verdict<'a>(language: Language, currency: &str, differences: impl Iterator<Item = (&'a str, i128)>) -> String {
    let c = ClosingTexts::of(language);
    let differences: Vec<_> = differences.filter(|(_, it)| *it != 0).collect();
    let words = |difference: i128| {
        let amount = u64::try_from(difference.unsigned_abs()).unwrap_or(u64::MAX);
        let words = if difference < 0 { c.missing } else { c.surplus };
        fill(words, &[&price(language, amount, currency)])
    };
    match differences[..] {
        [] => c.right.to_owned(),
        [("cash", difference)] => words(difference),
        _ => {
            let named = differences.iter();
            let named = named.map(|(method, it)| format!("{}: {}", method_name(c, method), words(*it)));
            named.collect::<Vec<_>>().join(". ")
        }
    }
}

impl Line {
    fn new(language: Language, sum: &ClosingSum, currency: &str) -> Self {
        let amount = |amount: u64| price(language, amount, currency);
        let signed = |amount: i64| signed(language, amount, currency);
        Self {
            way: method_name(ClosingTexts::of(language), &sum.method),
            sales: number(language, sum.payments.into()),
            taken: amount(sum.taken),
            returned: amount(sum.returned),
            expected: signed(sum.expected),
            counted: sum.counted.map_or(String::new(), amount),
            difference: sum.difference.map_or(String::new(), signed),
        }
    }
}

pub async fn show(visitor: &Visitor, Path(number): Path<u32>, Params(query): Params<PageQuery>) -> PageResult {
    let (caller, language) = (visitor.person()?, visitor.language);
    let call = calls::closings_list().query(&ClosingsQuery {
        before: Some(number.saturating_add(1)),
        limit: Some(1),
        format: None,
    });
    let mut closings = caller.send(call).await?.closings.into_iter();
    let closing = closings.next().filter(|closing| closing.number == number);
    let closing = closing.ok_or(Failure::NotFound)?;
    let zone = zone(caller).await?;
    let c = ClosingTexts::of(language);
    let title = title(language, &closing);
    let (frame, is_printed) = (visitor.frame(&title), !query.print.is_empty());
    Ok(private_html(&ClosingPage {
        frame: if is_printed {
            frame.with_script("print.js")
        } else {
            frame
        },
        o: OrganizerTexts::of(language),
        c,
        title,
        about: summary(language, &closing, &zone),
        difference: closing_verdict(language, &closing),
        opening: price(language, closing.opening, &closing.currency),
        lines: closing
            .sums
            .iter()
            .map(|sum| Line::new(language, sum, &closing.currency))
            .collect(),
        remark: closing.remark.clone(),
        path: format!("/organizer/closings/{number}"),
        is_printed,
    }))
}
