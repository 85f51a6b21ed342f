//! `/o/{order}/tickets.pdf`, `event.ics`, and `receipt` and `pro-forma` as `.pdf` and `.xml`: the files of an order,
//! for browsers, which have a cookie instead of a token. Organizers have the invoices at `/organizer/orders/{order}`.

use api_types::client::{Call, calls};
use api_types::receipts::FileQuery;
use api_types::tickets::TicketsFileQuery;
use bytes::Bytes;
use serde::Deserialize;

use crate::shop::{Id, PageResult, Params, Visitor, download};

pub async fn tickets(visitor: &Visitor, Id(id): Id) -> PageResult {
    let disposition = "inline; filename=\"tickets.pdf\"";
    let call = calls::order_tickets_pdf(&id).query(&TicketsFileQuery::default());
    file(visitor, call, "application/pdf", disposition).await
}

pub async fn calendar(visitor: &Visitor, Id(id): Id) -> PageResult {
    let disposition = "attachment; filename=\"event.ics\"";
    file(
        visitor,
        calls::order_calendar(&id),
        "text/calendar; charset=utf-8",
        disposition,
    )
    .await
}

#[derive(Default, Deserialize)]
pub struct Chosen {
    /// Number of a correction, from 1.
    correction: Option<u8>,
    /// Position in the list of documents, from 0.
    document: Option<u16>,
}

impl Chosen {
    fn query(&self) -> FileQuery {
        FileQuery {
            correction: self.correction,
            document: self.document,
        }
    }
}

pub async fn receipt(visitor: &Visitor, Id(id): Id, Params(chosen): Params<Chosen>) -> PageResult {
    let disposition = "inline; filename=\"receipt.pdf\"";
    let call = calls::order_receipt_pdf(&id).query(&chosen.query());
    file(visitor, call, "application/pdf", disposition).await
}

pub async fn structured(visitor: &Visitor, Id(id): Id, Params(chosen): Params<Chosen>) -> PageResult {
    let disposition = "attachment; filename=\"invoice.xml\"";
    let call = calls::order_receipt_xml(&id).query(&chosen.query());
    file(visitor, call, "application/xml", disposition).await
}

pub async fn pro_forma(visitor: &Visitor, Id(id): Id) -> PageResult {
    let disposition = "inline; filename=\"pro-forma-invoice.pdf\"";
    file(visitor, calls::order_pro_forma_pdf(&id), "application/pdf", disposition).await
}

pub async fn structured_pro_forma(visitor: &Visitor, Id(id): Id) -> PageResult {
    let disposition = "attachment; filename=\"pro-forma-invoice.xml\"";
    file(visitor, calls::order_pro_forma_xml(&id), "application/xml", disposition).await
}

async fn file(
    visitor: &Visitor,
    call: Call<Bytes>,
    content_type: &'static str,
    disposition: &'static str,
) -> PageResult {
    let content = visitor.person()?.send(call).await?;
    Ok(download(content_type, disposition, content))
}
