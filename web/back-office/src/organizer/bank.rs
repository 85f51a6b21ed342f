//! `/organizer/bank`: the import of bank statements, the entries that need a clerk, and payout files.

use api::bodies::BodyRule;
use api_types::bank::{
    BankAction, BankEntryView, BankImport, BankImportQuery, BankNoticeKind, BankNoticeView, BankOverview, BankReason,
    BankResolution, HeldReason, PayoutTransferView,
};
use api_types::client::calls;
use api_types::orders::{OrderState, Price};
use api_types::problem::Code;
use askama::Template;
use axum::extract::{Path, Request};
use bytes::Bytes;
use catalogue::text;
use locale::format::{fill, number, numeric_date, price};
use sale::tickets::words::order_name;
use serde::Deserialize;
use web::shop::render::private_file;
use web::shop::texts::problem_text;
use web::shop::{
    Caller, Form, Frame, Language, PageResult, Params, Refusal, Visitor, form_status, private_html_with, redirect,
};

use super::bank_columns::{self, Side};
use super::form_state::FormState;
use super::imports::upload::Upload;
use super::orders;
use crate::texts::{BankColumnsTexts, BankStatementTexts, ImportTexts, OrganizerTexts};

pub(super) const PATH: &str = "/organizer/bank";

#[derive(Template)]
#[template(path = "organizer/bank.html")]
struct BankPage {
    frame: Frame,
    language: Language,
    o: &'static OrganizerTexts,
    i: &'static ImportTexts,
    b: &'static BankStatementTexts,
    c: &'static BankColumnsTexts,
    input: FormState,
    bank: BankOverview,
    outcome: Outcome,
}

/// The result of a form.
#[derive(Default)]
struct Outcome {
    message: &'static str,
    error: &'static str,
    import: Option<BankImport>,
    /// Whether the page offers to import the file that it carries.
    has_file: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    done: String,
}

impl BankPage {
    fn price(&self, amount: &Price) -> String {
        price(self.language, amount.amount, &amount.currency)
    }

    /// The day of a date or a time.
    fn date(&self, date: &str) -> String {
        numeric_date(self.language, date.get(..10).unwrap_or(date))
    }

    fn order_name(&self, id: &str) -> String {
        text::parse_order(id).map(order_name).unwrap_or_default()
    }

    fn counts(&self, import: &BankImport) -> Vec<String> {
        let b = self.b;
        let counts = [
            (b.count_booked, import.booked),
            (b.count_listed, import.listed),
            (b.count_known, import.known),
            (b.count_ignored, import.ignored),
            (b.count_pending, import.pending),
            (b.count_too_old, import.too_old),
            (b.count_unfinished, import.unfinished),
        ];
        let counts = counts.into_iter().enumerate();
        let shown = counts.filter(|(at, (_, count))| *at < 2 || *count > 0);
        shown
            .map(|(_, (text, count))| fill(text, &[&number(self.language, count as u64)]))
            .collect()
    }

    /// Title and advice.
    fn reason(&self, entry: &BankEntryView) -> (&'static str, &'static str) {
        let b = self.b;
        match entry.reason {
            _ if entry.posted => (b.posted, b.posted_more),
            Some(BankReason::Reversal) if self.offers(entry, "reverse") || self.offers(entry, "refund") => {
                (b.reversal, b.debit_more)
            }
            reason => reason_texts(b, reason),
        }
    }

    /// Title and advice.
    fn notice_texts(&self, notice: &BankNoticeView) -> (&'static str, String) {
        let b = self.b;
        let (title, advice) = match notice.kind {
            BankNoticeKind::Restored => {
                return (b.restored, fill(b.restored_more, &[&self.date(&notice.at)]));
            }
            BankNoticeKind::RefundLost => (b.refund_lost, b.refund_lost_more),
            BankNoticeKind::ReservationLost => (b.reservation_lost, b.reservation_lost_more),
            BankNoticeKind::PaymentReturned => (b.payment_returned, b.payment_returned_more),
        };
        (title, advice.to_owned())
    }

    /// Whether the notice keeps payout files from being created.
    fn is_restore(&self, notice: &BankNoticeView) -> bool {
        notice.kind == BankNoticeKind::Restored
    }

    fn has_restore(&self) -> bool {
        self.bank.notices.iter().any(|it| self.is_restore(it))
    }

    fn sides(&self, import: &BankImport) -> Vec<Side> {
        bank_columns::sides(self.language, import)
    }

    fn has_debit(&self) -> bool {
        let mut transfers = self.bank.transfers.iter();
        transfers.any(|it| it.held_reason == Some(HeldReason::Reversal))
    }

    fn held(&self, transfer: &PayoutTransferView) -> Option<&'static str> {
        let b = self.b;
        Some(match transfer.held_reason? {
            HeldReason::Reversal => b.held,
            HeldReason::OutsideSepa => b.held_outside_sepa,
            HeldReason::AddressMissing => b.held_address,
            HeldReason::Name => b.held_name,
            HeldReason::Amount => b.held_amount,
            HeldReason::Iban => b.held_iban,
            HeldReason::Restore => b.held_restore,
            HeldReason::Removed => b.held_removed,
        })
    }

    fn is_removed(&self, transfer: &PayoutTransferView) -> bool {
        transfer.held_reason == Some(HeldReason::Removed)
    }

    fn offers(&self, entry: &BankEntryView, action: &str) -> bool {
        action_named(action).is_some_and(|action| entry.actions.contains(&action))
    }
}

/// Title and advice.
pub(super) fn reason_texts(b: &BankStatementTexts, reason: Option<BankReason>) -> (&'static str, &'static str) {
    match reason {
        None => (b.exact, ""),
        Some(BankReason::Short) => (b.short, b.short_more),
        Some(BankReason::Excess) => (b.excess, b.excess_more),
        Some(BankReason::Currency) => (b.currency, b.currency_more),
        Some(BankReason::Late) => (b.late, b.late_more),
        Some(BankReason::Repeated) => (b.repeated, b.repeated_more),
        Some(BankReason::Recorded) => (b.recorded, b.recorded_more),
        Some(BankReason::Unknown) => (b.unknown, b.unknown_more),
        Some(BankReason::Several) => (b.several, b.several_more),
        Some(BankReason::Reversal) => (b.reversal, b.reversal_more),
        Some(BankReason::Reversed) => (b.reversed, b.reversed_more),
        Some(BankReason::Returned) => (b.returned, b.returned_more),
        Some(BankReason::Unfinished) => (b.unfinished, b.unfinished_more),
    }
}

fn action_named(name: &str) -> Option<BankAction> {
    match name {
        "book" => Some(BankAction::Book),
        "return" => Some(BankAction::Return),
        "dismiss" => Some(BankAction::Dismiss),
        "reverse" => Some(BankAction::Reverse),
        "refund" => Some(BankAction::Refund),
        _ => None,
    }
}

async fn page(visitor: &Visitor, input: FormState, outcome: Outcome) -> PageResult {
    let (language, b) = (visitor.language, BankStatementTexts::of(visitor.language));
    let status = form_status(input.faults() > 0 || !outcome.error.is_empty());
    let page = BankPage {
        bank: visitor.person()?.send(calls::bank_show()).await?,
        frame: visitor.frame(b.title),
        language,
        o: OrganizerTexts::of(language),
        i: ImportTexts::of(language),
        b,
        c: BankColumnsTexts::of(language),
        input,
        outcome,
    };
    Ok(private_html_with(status, &page))
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let b = BankStatementTexts::of(visitor.language);
    let message = match query.done.as_str() {
        "book" => b.done_book,
        "return" => b.done_return,
        "dismiss" => b.done_dismiss,
        "reverse" => b.done_reverse,
        "refund" => b.done_refund,
        "create" => b.done_create,
        "sent" => b.done_sent,
        _ => "",
    };
    let outcome = Outcome {
        message,
        ..Outcome::default()
    };
    page(visitor, FormState::default(), outcome).await
}

/// A payout file, for browsers, which have a cookie instead of a token.
pub async fn file(visitor: &Visitor, Path(id): Path<String>) -> PageResult {
    let file = visitor.person()?.open(calls::bank_file(&id).request()).await;
    match file {
        Err(refusal) if refusal.is(Code::PAYMENT_SUSPENDED) => {
            let outcome = Outcome {
                error: BankStatementTexts::of(visitor.language).file_held,
                ..Outcome::default()
            };
            page(visitor, FormState::default(), outcome).await
        }
        file => Ok(private_file(file?)),
    }
}

pub async fn act(visitor: &Visitor, form: Form, request: Request) -> PageResult {
    let (caller, b) = (visitor.person()?, BankStatementTexts::of(visitor.language));
    let upload = Upload::read(visitor, &form, request, BodyRule::STATEMENT, "").await?;
    let (mut input, mut outcome) = (upload.input, Outcome::default());
    let done = match (input.get("action"), action_named(input.get("action"))) {
        (_, Some(action)) => resolve(caller, &input, action).await,
        ("create", _) => caller.send(calls::bank_file_create()).await.map(drop),
        ("sent", _) => caller.send(calls::bank_file_close(input.get("id"))).await,
        _ => {
            if let Some(file) = upload.file {
                return Box::pin(import(visitor, input, file)).await;
            }
            input.refuse("file", ImportTexts::of(visitor.language).no_file);
            return page(visitor, input, outcome).await;
        }
    };
    let Err(refusal) = done else {
        return Ok(redirect(&format!("{PATH}?done={}", input.get("action"))));
    };
    match refusal.code() {
        Some(Code::FIELD_INVALID) if input.is("action", "reverse") || input.is("action", "refund") => {
            input.refuse("order", b.order_unclear)
        }
        Some(Code::PRICE_CHANGED) if input.is("action", "refund") => outcome.error = b.refund_refused,
        Some(Code::ORDER_UNKNOWN | Code::FIELD_INVALID) => input.refuse("order", b.order_unknown),
        Some(Code::ORDER_OVER) => input.refuse("order", b.order_over),
        Some(Code::ORDER_IN_PAYMENT) => input.refuse("order", b.order_paid),
        Some(Code::PAYMENT_SHORT | Code::PRICE_CHANGED) => input.refuse("order", b.order_price),
        Some(Code::BANK_ENTRY_UNKNOWN | Code::BANK_ENTRY_CHANGED) => outcome.error = b.changed,
        Some(Code::PAYMENT_DISPUTED) => input.refuse("order", b.order_unclear),
        Some(Code::BANK_CHECK_NEEDED) => outcome.error = b.restored_blocks,
        Some(Code::NOTHING_OWED) => outcome.error = b.no_transfers,
        _ => return Err(refusal.into()),
    }
    page(visitor, input, outcome).await
}

async fn resolve(caller: &Caller, input: &FormState, action: BankAction) -> Result<(), Refusal> {
    let typed = input.text("order").trim_start_matches('#').to_uppercase();
    let has_order = matches!(action, BankAction::Book | BankAction::Reverse | BankAction::Refund);
    let mut order = (has_order && !typed.is_empty()).then(|| typed.clone());
    // Order numbers are not unique, so the API does not take them.
    if order.is_some() && typed.len() == 6 {
        let mut found = orders::find(caller, &typed).await?.orders;
        found.retain(|it| it.number == typed);
        if found.len() > 1 {
            let is_booking = action == BankAction::Book;
            found.retain(|it| (OrderState::of(&it.status) == OrderState::Pending) == is_booking);
        }
        if let [only] = &found[..] {
            order = Some(only.order_id.clone());
        }
    }
    let request = BankResolution {
        action,
        order,
        accept_shortfall: input.is("accept_shortfall", "1"),
        unrelated: input.is("unrelated", "1"),
    };
    caller.send(calls::bank_entry_resolve(input.get("id"), &request)).await
}

/// Shows the columns or the preview of a file, or imports it.
async fn import(visitor: &Visitor, mut input: FormState, file: Bytes) -> PageResult {
    let (caller, b) = (visitor.person()?, BankStatementTexts::of(visitor.language));
    let (is_preview, stated) = (!input.is("action", "import"), bank_columns::stated(&input)?);
    let send = |mapping: &BankImportQuery, is_preview| {
        let query = BankImportQuery {
            dry_run: Some(is_preview),
            ..mapping.clone()
        };
        caller.send(calls::bank_import(file.clone()).query(&query))
    };
    let (mut answer, mut shows_columns) = (send(&stated, is_preview).await, input.is("action", "columns"));
    let refused = answer.as_ref().err().and_then(Refusal::bank_table);
    if let Some(table) = refused.filter(|_| stated.columns.is_none()) {
        (answer, shows_columns) = (send(&table.query, true).await, true);
    }
    let is_all_in = answer.as_ref().is_ok_and(|it| it.money_out.count == 0);
    if input.is("action", "confirm") && is_all_in && !input.is("only_money_in", "1") {
        input.refuse(
            "only_money_in",
            BankColumnsTexts::of(visitor.language).only_money_in_missing,
        );
        shows_columns = true;
    }
    if stated.columns.is_some() {
        input.set("mapping", serde_json::to_string(&stated).expect("queries are JSON"));
    }
    let mut outcome = Outcome::default();
    match answer {
        Ok(mut import) => {
            if let Some(table) = import.table.take_if(|_| shows_columns) {
                return bank_columns::show(visitor, input, table, Some(&import));
            }
            outcome.has_file = is_preview || import.unfinished > 0;
            outcome.message = match (is_preview, outcome.has_file) {
                (true, _) => b.preview,
                (false, true) => b.interrupted,
                (false, false) => b.imported,
            };
            outcome.import = Some(import);
        }
        Err(refusal) if refusal.is(Code::STATEMENT_INVALID) => {
            input.refuse("file", cause(b, &refusal));
            if let Some(table) = refusal.bank_table() {
                return bank_columns::show(visitor, input, table, None);
            }
        }
        Err(refusal) if is_preview => return Err(refusal.into()),
        Err(refusal) => {
            outcome.error = problem_text(visitor.language, refusal.code()).title;
            (outcome.message, outcome.has_file) = (b.interrupted, true);
        }
    }
    page(visitor, input, outcome).await
}

fn cause(b: &BankStatementTexts, refusal: &Refusal) -> String {
    let text = |member| refusal.text(member).unwrap_or_default();
    let position = refusal.count("position").unwrap_or_default().to_string();
    match text("reason") {
        "other_account" => fill(b.other_account, &[text("value")]),
        "value" => fill(b.wrong_value, &[&position, text("value")]),
        "not_camt" => b.not_camt.to_owned(),
        "no_header" => b.no_header.to_owned(),
        "mapping" => b.mapping.to_owned(),
        "no_currency" => b.no_currency.to_owned(),
        "too_large" => b.too_large.to_owned(),
        _ => fill(b.damaged, &[text("detail")]),
    }
}
