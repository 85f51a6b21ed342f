//! `/organizer/closings`: cash count and closing of a till, and the earlier closings of the house.

use api_types::client::calls;
use api_types::office::{ClosingRequest, ClosingView, ClosingsQuery, OpenSum};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill, number, price};
use serde::{Deserialize, Serialize};
use web::shop::render::private_file;
use web::shop::{
    Failure, Form, Frame, Language, PageResult, Params, Refusal, Visitor, form_status, private_html, private_html_with,
    redirect,
};

use super::closing_page::{closing_verdict, method_name, summary, title, verdict};
use super::form_state::FormState;
use super::pieces::{self, Piece};
use super::takings::zone;
use super::{amounts, confirmation, form_key};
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
    /// The takings in minor units.
    open: Vec<OpenSum>,
    /// The result of a comparison that has closed nothing.
    compared: String,
    /// The sum of notes and coins as a sentence, if the counted cash is another amount.
    other_sum: String,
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

/// The amounts of the form, in minor units.
#[derive(Serialize)]
struct Count {
    opening: u64,
    counted: u64,
    terminal: Option<u64>,
    /// The sum of notes and coins, if the clerk has entered another amount as counted.
    other_sum: Option<u64>,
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
    fn compare(&mut self, language: Language, count: &Count) {
        let expected = |method: &str| -> i128 {
            let sums = self.open.iter().filter(|sum| sum.method == method);
            sums.map(|sum| i128::from(sum.taken) - i128::from(sum.returned)).sum()
        };
        let cash = i128::from(count.counted) - i128::from(count.opening);
        let counted = [("cash", Some(cash)), ("card", count.terminal.map(i128::from))];
        let differences = counted
            .into_iter()
            .filter_map(|(method, it)| Some((method, it? - expected(method))));
        self.compared = verdict(language, &self.currency, differences);
        if let Some(sum) = count.other_sum {
            self.other_sum = fill(self.c.other_sum, &[&price(language, sum, &self.currency)]);
        }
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
            pieces: pieces::pieces(language, &till.currency),
            currency: till.currency,
            others: list.open.into_iter().map(|till| till.currency).collect(),
            input,
            open: till.sums,
            compared: String::new(),
            other_sum: String::new(),
            seen: till.seen,
            key: String::new(),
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
            difference: closing_verdict(language, closing),
            about: summary(language, closing, zone),
        }
    }
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = ClosingsPage::read(visitor, &query).await?;
    page.key = form_key::of_url(visitor)?;
    Ok(private_html(&page))
}

/// A till can be closed without a check. After one, or if notes and coins say something else, it closes only with the
/// amounts shown.
pub async fn close(visitor: &Visitor, form: Form) -> PageResult {
    let (currency, action) = (form.get("currency").to_owned(), form.get("action"));
    let (mut input, c) = (FormState::of(&form), ClosingTexts::of(visitor.language));
    let before = input.text("counted").to_owned();
    let sum = pieces::take_sum(&mut input, &currency, action == "count", c.no_count);
    let is_recounted = input.text("counted") != before;
    // Enter compares, but only adds up notes and coins if their sum was missing.
    let only_adds = action == "count" || (is_recounted && before.is_empty());
    let (mut message, mut compared) = ("", None);
    if !only_adds && let Some(count) = Count::read(c, &mut input, &currency, sum) {
        let was_shown = confirmation::was_shown(&input);
        let needs_review = was_shown || is_recounted || count.other_sum.is_some();
        let is_unseen = confirmation::has_changed(&mut input, &count) && needs_review;
        if action == "compare" || is_unseen {
            if action != "compare" && was_shown {
                message = OrganizerTexts::of(visitor.language).review_changed;
            }
            compared = Some(count);
        } else {
            let request = ClosingRequest {
                till: input.text("till").to_owned(),
                currency: currency.clone(),
                opening: count.opening,
                counted: count.counted,
                terminal: count.terminal,
                remark: Some(input.text("remark").to_owned()),
                seen: Some(form.get("seen").to_owned()),
            };
            let call = calls::till_close(&request).key(form.get("key"));
            match visitor.person()?.send(call).await {
                Ok(closing) => {
                    let page = format!("/organizer/closings/{}", closing.number);
                    return Ok(redirect(&page));
                }
                Err(refusal) => message = explain(visitor, &mut input, refusal)?,
            }
        }
    }
    let query = PageQuery {
        currency,
        before: String::new(),
    };
    let mut page = ClosingsPage::read(visitor, &query).await?;
    let is_refused = input.faults() > 0 || (compared.is_none() && !message.is_empty());
    page.key = form_key::of_input(visitor, &input);
    (page.input, page.message) = (input, message);
    if let Some(count) = compared {
        page.compare(visitor.language, &count);
    }
    Ok(private_html_with(form_status(is_refused), &page))
}

impl Count {
    /// `sum` is that of notes and coins. `None` if the form has errors.
    fn read(c: &ClosingTexts, input: &mut FormState, currency: &str, sum: Option<u64>) -> Option<Self> {
        let mut amount = |field: &str, is_needed: bool| {
            let value = input.text(field);
            let read = amounts::read(value, currency);
            if read.is_none() && (is_needed || !value.is_empty()) {
                input.refuse(field, c.no_amount);
            }
            read
        };
        let [opening, counted, terminal] = [("opening", true), ("counted", true), ("terminal", false)]
            .map(|(field, is_needed)| amount(field, is_needed));
        let (opening, counted) = opening.zip(counted).filter(|_| input.faults() == 0)?;
        Some(Self {
            opening,
            counted,
            terminal,
            other_sum: sum.filter(|sum| *sum != counted),
        })
    }
}

/// The message for a refusal that is not about a field.
fn explain(visitor: &Visitor, input: &mut FormState, refusal: Refusal) -> Result<&'static str, Failure> {
    let c = ClosingTexts::of(visitor.language);
    let (field, why) = match (refusal.code(), refusal.text("field")) {
        (Some(Code::TAKINGS_CHANGED), _) => return Ok(c.changed),
        (_, Some("till")) => ("till", c.no_till),
        (_, Some("remark")) => ("remark", c.long_remark),
        (_, Some(field @ ("opening" | "counted" | "terminal"))) => {
            input.refuse(field, c.no_amount);
            return Ok("");
        }
        _ => match form_key::explain(visitor, &refusal) {
            Some(explained) => explained,
            None => return Err(refusal.into()),
        },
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
