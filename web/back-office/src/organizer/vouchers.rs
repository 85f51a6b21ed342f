//! `/organizer/events/{id}/vouchers`: the vouchers of an event, and a form for new ones.

use api_types::client::calls;
use api_types::events::{AreaKind, Audience, EventView, SaleState, SeatMap};
use api_types::problem::Code;
use api_types::vouchers::{SingleCode, VoucherChange, VoucherView};
use askama::Template;
use axum::extract::Path;
use axum::response::IntoResponse;
use catalogue::text;
use http::{HeaderValue, header};
use locale::format::{fill, number, price};
use spreadsheets::{Cell, Column, Kind, WorkbookError, Writer};
use web::shop::format::{discount_words, event_time};
use web::shop::own_path::encode;
use web::shop::{
    Done, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Shop, Visitor, invalid_form, private_html,
    redirect,
};

use super::all_dates::{Change, DateChoice, is_all};
use super::event::require_own;
use super::form_key;
use super::form_state::FormState;
use super::voucher_form::{self, KeptRow};
use crate::texts::{OrganizerTexts, VoucherTexts};

#[derive(Template)]
#[template(path = "organizer/vouchers.html")]
struct VouchersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    v: &'static VoucherTexts,
    id: String,
    message: &'static str,
    vouchers: Vec<Line>,
    input: FormState,
    /// Names and values of the boxes that were ticked.
    ticked: Vec<(String, String)>,
    /// Names of the categories or sections, and of the areas.
    categories: Vec<String>,
    has_areas: bool,
    /// Whether an area needs a code that names it.
    has_hidden_areas: bool,
    rows: Vec<KeptRow>,
    dates: DateChoice,
    /// Whether holders can buy before the sale opens.
    can_be_early: bool,
    /// Until when a voucher counts that is resumed; empty if it is too late for that.
    goes_on_until: String,
    key: String,
}

struct Line {
    number: u16,
    /// The common code, or what the organizer calls the single ones.
    title: String,
    gives: String,
    costs: String,
    used: String,
    left: String,
    /// In thousandths of what is possible.
    share: u64,
    link: String,
    has_list: bool,
    is_over: bool,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<Done>) -> PageResult {
    let mut page = VouchersPage::read(visitor, &id).await?;
    page.key = form_key::of_url(visitor)?;
    page.message = match query.done.as_str() {
        "created" => page.v.created,
        "ended" if !page.goes_on_until.is_empty() => page.v.ended_more,
        _ => "",
    };
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let own = format!("/organizer/events/{id}/vouchers");
    let mut page = VouchersPage::read(visitor, &id).await?;
    let all_dates = is_all(form.get("dates"));
    for button in ["end", "resume", "share"] {
        let Ok(number) = form.get(button).parse() else {
            continue;
        };
        let (ends_at, back) = match button {
            "end" => (Some(text::time(visitor.shop.now())), format!("{own}?done=ended")),
            "resume" if page.goes_on_until.is_empty() => return Ok(redirect(&own)),
            "resume" => (Some(page.goes_on_until), own),
            _ => (None, own),
        };
        let request = VoucherChange {
            ends_at,
            all_dates: all_dates || button == "share",
            ..VoucherChange::default()
        };
        let change = Change::Voucher { number, request };
        return Ok(change.apply(visitor, &id, &back).await?);
    }
    page.input = FormState::of(&form);
    page.ticked.clone_from(&form.0);
    form.get("key").clone_into(&mut page.key);
    let event = caller.send(calls::event_show(&id)).await?;

    let mut request = voucher_form::read(page.o, page.v, &mut page.input, &event);
    request.categories = form.list("category");
    request.seats = voucher_form::seats(&page.rows, &form.list("row"));
    request.all_dates = all_dates;
    // A second click finds what the first one has made.
    let change = Change::NewVoucher {
        key: page.key.clone(),
        request: Box::new(request),
    };
    let back = format!("{own}?done=created");
    let change = change.apply(visitor, &id, &back);
    let saved = page.input.submit(change, |refusal| {
        form_key::explain(visitor, refusal).or_else(|| explain(page.o, page.v, refusal))
    });
    let saved = saved.await?;
    page.key = form_key::of_input(visitor, &page.input);
    Ok(saved.unwrap_or_else(|| invalid_form(&page)))
}

/// The field that a refusal is about, and the reason.
fn explain(o: &OrganizerTexts, v: &VoucherTexts, refusal: &Refusal) -> Option<(&'static str, &'static str)> {
    Some(match (refusal.code(), refusal.text("field")) {
        (Some(Code::VOUCHERS_MAX), _) => ("code", v.too_many),
        (_, Some("code")) => ("code", v.code_taken),
        (_, Some("discount")) => ("value", v.no_use),
        (_, Some("opens_at")) => ("from", v.too_late),
        (_, Some("ends_at")) => ("until", o.in_past),
        _ => return None,
    })
}

/// The single codes of a voucher, for a letter or a spreadsheet.
pub async fn codes(visitor: &Visitor, Path((id, number)): Path<(String, u16)>) -> PageResult {
    let v = VoucherTexts::of(visitor.language);
    let call = calls::voucher_codes(&id, &number.to_string());
    let list = visitor.person()?.send(call).await?;
    let used = fill(v.used, &[""]);
    let columns = [v.code, used.trim()].map(|name| Column {
        name: name.to_owned(),
        letters: 0,
    });
    let csv = write_codes(&columns, list.codes).map_err(|error| {
        tracing::error!(%error, "promo codes could not be written");
        Failure::Internal
    })?;
    let mut response = csv.into_response();
    let headers = response.headers_mut();
    let kind = HeaderValue::from_static("text/csv; charset=utf-8");
    headers.insert(header::CONTENT_TYPE, kind);
    let name = format!("attachment; filename=\"codes-{number}.csv\"");
    if let Ok(name) = HeaderValue::try_from(name) {
        headers.insert(header::CONTENT_DISPOSITION, name);
    }
    let private = HeaderValue::from_static("private, no-store");
    headers.insert(header::CACHE_CONTROL, private);
    Ok(response)
}

/// CSV with semicolons, in every language.
fn write_codes(columns: &[Column], codes: Vec<SingleCode>) -> Result<Vec<u8>, WorkbookError> {
    let mut writer = Writer::new(Kind::De, "", columns)?;
    for SingleCode { code, used } in codes {
        writer.line(&[code.into(), Cell::Whole(used.into())])?;
    }
    writer.finish()
}

impl VouchersPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let caller = visitor.person()?;
        require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let list = caller.send(calls::vouchers_list(id)).await?;
        let seats: SeatMap = caller.send(calls::seats(id).answered_with()).await?;
        let v = VoucherTexts::of(visitor.language);
        let line = |voucher: VoucherView| Line::new(shop, visitor.language, &event, voucher);
        let mut input = FormState::default();
        input.set("gives", "share");
        input.set("each", "");
        Ok(Self {
            frame: visitor.frame(v.title),
            o: OrganizerTexts::of(visitor.language),
            v,
            id: id.to_owned(),
            message: "",
            vouchers: list.vouchers.into_iter().rev().map(line).collect(),
            input,
            ticked: Vec::new(),
            goes_on_until: sale_end(shop, &event),
            categories: categories(&event),
            has_areas: !event.areas.is_empty(),
            has_hidden_areas: event.areas.iter().any(|it| it.audience == Audience::Code),
            rows: KeptRow::all(shop, &event, &seats, v),
            dates: DateChoice::of(visitor, &event).await?,
            can_be_early: event.sale() == SaleState::Scheduled,
            key: shop.new_key(),
        })
    }

    fn is_ticked(&self, field: &str, value: &str) -> bool {
        let mut ticked = self.ticked.iter();
        ticked.any(|(name, ticked)| name == field && ticked == value)
    }
}

/// When the sale ends; empty if it has ended, or if the event has no date.
fn sale_end(shop: &Shop, event: &EventView) -> String {
    let about = &event.about;
    let last_day = event.days.last().map(|day| &day.ends_at);
    let end = about.sale_ends_at.as_ref().or(last_day).or(about.starts_at.as_ref());
    let is_ahead = |at: &&String| text::parse_time(at).is_some_and(|at| at > shop.now());
    end.filter(is_ahead).cloned().unwrap_or_default()
}

fn categories(event: &EventView) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for section in event.sections.iter().filter(|it| it.area.is_none()) {
        let name = section.category_name.as_ref().unwrap_or(&section.name);
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    let areas = event
        .areas
        .iter()
        .filter(|it| it.kind != AreaKind::Donation || it.audience == Audience::Code);
    names.extend(areas.map(|it| it.name.clone()));
    names
}

impl Line {
    fn new(shop: &Shop, language: Language, event: &EventView, voucher: VoucherView) -> Self {
        let v = VoucherTexts::of(language);
        let time = |at: &String| event_time(language, Some(at), event.about.time_zone.as_deref());
        let count = |count: u64| number(language, count);
        let end = voucher.ends_at.as_deref().and_then(text::parse_time);
        let is_over = end.is_some_and(|end| end <= shop.now());
        let discount = discount_words(language, voucher.discount, &event.currency);
        let mut gives = vec![discount.unwrap_or_else(|| v.full_price.to_owned())];
        if !voucher.categories.is_empty() {
            gives.push(fill(v.only, &[&voucher.categories.join(", ")]));
        }
        if !voucher.seats.is_empty() {
            gives.push(fill(v.opens, &[&count(voucher.seats.len() as u64)]));
        }
        gives.extend(voucher.opens_at.iter().map(|at| fill(v.early, &[&time(at)])));
        match &voucher.ends_at {
            Some(_) if is_over => gives.push(v.ended.to_owned()),
            Some(at) => gives.push(fill(v.ends, &[&time(at)])),
            None => {}
        }
        let is_limited = voucher.tickets < u32::MAX;
        let [tickets, used] = [voucher.tickets, voucher.used].map(u64::from);
        let left = tickets.saturating_sub(used);
        let costs = voucher.discount.amount.filter(|_| is_limited);
        let costs = costs.map(|amount| amount.saturating_mul(tickets));
        let link = voucher.code.as_ref().map(|code| {
            format!(
                "{}/e/{}/code?code={}",
                shop.address_of(&event.event_id),
                event.event_id,
                encode(code)
            )
        });
        Self {
            number: voucher.number,
            gives: gives.join(", "),
            costs: costs.map_or(String::new(), |amount| {
                fill(v.costs, &[&price(language, amount, &event.currency)])
            }),
            used: fill(v.used, &[&count(used)]),
            left: if is_limited {
                fill(v.left, &[&count(left)])
            } else {
                String::new()
            },
            share: if is_limited { used * 1_000 / tickets.max(1) } else { 0 },
            has_list: voucher.code.is_none(),
            link: link.unwrap_or_default(),
            title: voucher.code.unwrap_or(voucher.name),
            is_over,
        }
    }

    fn end_question(&self, v: &VoucherTexts) -> String {
        fill(v.end_sure, &[&self.title])
    }

    fn resume_label(&self, v: &VoucherTexts) -> String {
        fill(v.resume_label, &[&self.title])
    }
}
