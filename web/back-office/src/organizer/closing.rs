//! `/organizer/closings`: cash count and closing of a till, and the earlier closings of the house.

use api_types::client::calls;
use api_types::office::{ClosingRequest, ClosingView, ClosingsQuery, OpenSum};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use http::StatusCode;
use locale::format::{LocalTime, fill, number, price};
use serde::Deserialize;
use web::shop::render::private_file;
use web::shop::{
    Failure, Form, Frame, Language, PageResult, Params, Refusal, Visitor, invalid_form,
    private_html, private_html_with, redirect,
};

use super::amounts;
use super::closing_page::{cash_difference, method_name, summary, title};
use super::form_state::FormState;
use super::pieces::{Piece, add_up, pieces};
use super::takings::zone;
use crate::texts::{ClosingTexts, OrganizerTexts};

const LINES: usize = 50;

#[derive(Template)]
#[template(path = "organizer/closings.html")]
struct ClosingsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    c: &'static ClosingTexts,
    /// Takings since the last closing.
    sums: Vec<SumLine>,
    /// When that was; empty if there was none.
    since: String,
    currency: String,
    /// Other currencies in which the person has taken money.
    others: Vec<String>,
    input: FormState,
    pieces: Vec<Piece>,
    seen: String,
    /// Cash that was taken since the last closing, without what was returned.
    cash: i128,
    /// The result of a comparison that has closed nothing.
    compared: String,
    key: String,
    message: &'static str,
    closings: Vec<Line>,
    /// Number before which older closings go on; 0 for the last page.
    older: u32,
}

struct SumLine {
    way: &'static str,
    sales: String,
    taken: String,
    returned: String,
}

/// A closing in the list.
struct Line {
    number: u32,
    title: String,
    difference: String,
    about: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    currency: String,
    before: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FileQuery {
    format: String,
}

impl ClosingsPage {
    /// `more`: the cash that is in the till now and was not before.
    fn compare(&mut self, language: Language, more: i128) {
        let difference = more - self.cash;
        let amount = u64::try_from(difference.unsigned_abs()).unwrap_or(u64::MAX);
        let amount = price(language, amount, &self.currency);
        self.compared = match difference {
            ..0 => fill(self.c.missing, &[&amount]),
            0 => self.c.right.to_owned(),
            1.. => fill(self.c.surplus, &[&amount]),
        };
    }

    fn has_pieces(&self) -> bool {
        let mut pieces = self.pieces.iter();
        pieces.any(|piece| self.input.has_any(&[&piece.field]))
    }

    async fn read(visitor: &Visitor, query: &PageQuery) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let c = ClosingTexts::of(language);
        let page = ClosingsQuery {
            before: query.before.parse().ok().filter(|before| *before > 0),
            limit: Some(LINES),
            format: None,
        };
        let mut list = caller.send(calls::closings_list().query(&page)).await?;
        let zone = zone(caller).await?;
        let mut wanted = list.open.iter();
        let wanted = wanted.position(|till| till.currency == query.currency);
        if list.open.is_empty() {
            return Err(Failure::NotFound);
        }
        let till = list.open.swap_remove(wanted.unwrap_or(0));
        let mut input = FormState::default();
        input.set("till", till.till.as_deref().unwrap_or(c.first_till));
        let left = till.left.map(|left| amounts::write(left, &till.currency));
        input.set("opening", left.unwrap_or_default());
        let cash = till.sums.iter().filter(|sum| sum.method == "cash");
        let cash = cash
            .map(|sum| i128::from(sum.taken) - i128::from(sum.returned))
            .sum();
        let last = list.closings.last().map_or(1, |closing| closing.number);
        let is_full = list.closings.len() == LINES;
        let since = till.since.as_deref().and_then(text::parse_time);
        Ok(Self {
            frame: visitor.frame(c.title),
            o: OrganizerTexts::of(language),
            c,
            sums: till
                .sums
                .iter()
                .map(|sum| SumLine::new(language, sum, &till.currency))
                .collect(),
            since: since.map_or(String::new(), |since| {
                let since = LocalTime::new(since, &zone).date_and_clock(language);
                fill(c.since, &[&since])
            }),
            pieces: pieces(language, &till.currency),
            currency: till.currency,
            others: list.open.into_iter().map(|till| till.currency).collect(),
            input,
            cash,
            compared: String::new(),
            seen: till.seen,
            key: visitor.shop.new_key(),
            message: "",
            older: if is_full && last > 1 { last } else { 0 },
            closings: list
                .closings
                .iter()
                .map(|closing| Line::new(language, closing, &zone))
                .collect(),
        })
    }
}

impl SumLine {
    fn new(language: Language, sum: &OpenSum, currency: &str) -> Self {
        Self {
            way: method_name(ClosingTexts::of(language), &sum.method),
            sales: number(language, sum.payments.into()),
            taken: price(language, sum.taken, currency),
            returned: match sum.returned {
                0 => String::new(),
                returned => price(language, returned, currency),
            },
        }
    }
}

impl Line {
    fn new(language: Language, closing: &ClosingView, zone: &str) -> Self {
        Self {
            number: closing.number,
            title: title(language, closing),
            difference: cash_difference(language, closing),
            about: summary(language, closing, zone),
        }
    }
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let page = ClosingsPage::read(visitor, &query).await?;
    Ok(private_html(&page))
}

pub async fn close(visitor: &Visitor, form: Form) -> PageResult {
    let currency = form.get("currency").to_owned();
    let (mut input, c) = (FormState::of(&form), ClosingTexts::of(visitor.language));
    // Enter compares, and adds up notes and coins first if their sum is missing.
    let is_piece = |field: &str| field.starts_with("piece-") && !input.text(field).is_empty();
    let lacks_sum = input.text("counted").is_empty() && input.fields().any(is_piece);
    if form.get("action") == "count" || (form.get("action") == "compare" && lacks_sum) {
        return count(visitor, input, currency).await;
    }
    let mut amount = |field: &str, is_needed: bool| {
        let value = input.text(field);
        let read = amounts::read(value, &currency);
        if read.is_none() && (is_needed || !value.is_empty()) {
            input.refuse(field, c.no_amount);
        }
        read
    };
    let [opening, counted, terminal] = [("opening", true), ("counted", true), ("terminal", false)]
        .map(|(field, is_needed)| amount(field, is_needed));
    let mut message = "";
    let is_compared = input.faults() == 0 && form.get("action") == "compare";
    if input.faults() == 0
        && !is_compared
        && let (Some(opening), Some(counted)) = (opening, counted)
    {
        let request = ClosingRequest {
            till: input.text("till").to_owned(),
            currency: currency.clone(),
            opening,
            counted,
            terminal,
            remark: Some(input.text("remark").to_owned()),
            seen: Some(form.get("seen").to_owned()),
        };
        let call = calls::till_close(&request).key(form.get("key"));
        match visitor.person()?.send(call).await {
            Ok(closing) => {
                let page = format!("/organizer/closings/{}", closing.number);
                return Ok(redirect(&page));
            }
            Err(refusal) => message = explain(&mut input, c, refusal)?,
        }
    }
    let query = PageQuery {
        currency,
        before: String::new(),
    };
    let mut page = ClosingsPage::read(visitor, &query).await?;
    page.input = input;
    page.message = message;
    if let (true, Some(opening), Some(counted)) = (is_compared, opening, counted) {
        page.compare(visitor.language, i128::from(counted) - i128::from(opening));
        return Ok(private_html(&page));
    }
    Ok(invalid_form(&page))
}

/// Fills in the sum of notes and coins, and closes nothing.
async fn count(visitor: &Visitor, mut input: FormState, currency: String) -> PageResult {
    let sum = add_up(&mut input, ClosingTexts::of(visitor.language).no_count);
    let status = match input.faults() {
        0 => {
            input.set("counted", amounts::write(sum, &currency));
            StatusCode::OK
        }
        _ => StatusCode::UNPROCESSABLE_ENTITY,
    };
    let query = PageQuery {
        currency,
        before: String::new(),
    };
    let mut page = ClosingsPage::read(visitor, &query).await?;
    page.input = input;
    Ok(private_html_with(status, &page))
}

/// The message for a refusal that is not about a field.
fn explain(
    input: &mut FormState,
    c: &'static ClosingTexts,
    refusal: Refusal,
) -> Result<&'static str, Failure> {
    let (field, why) = match (refusal.code(), refusal.text("field")) {
        (Some(Code::TAKINGS_CHANGED), _) => return Ok(c.changed),
        (_, Some("till")) => ("till", c.no_till),
        (_, Some("remark")) => ("remark", c.long_remark),
        (_, Some(field @ ("opening" | "counted" | "terminal"))) => {
            input.refuse(field, c.no_amount);
            return Ok("");
        }
        _ => return Err(refusal.into()),
    };
    input.refuse(field, why);
    Ok("")
}

/// All closings for spreadsheets.
pub async fn file(visitor: &Visitor, Params(query): Params<FileQuery>) -> PageResult {
    let call = calls::closings_list().query(&ClosingsQuery {
        format: Some(query.format),
        ..ClosingsQuery::default()
    });
    let file = visitor.person()?.open(call.request()).await?;
    Ok(private_file(file))
}
