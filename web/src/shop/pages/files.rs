//! `/o/{order}/tickets.pdf`, `event.ics`, `receipt.pdf` and `receipt.xml`: the files of an order, for browsers, which have a cookie
//! instead of a token. Organizers have the last two at `/organizer/orders/{order}`.

use api_types::client::{Call, calls};
use api_types::receipts::FileQuery;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::{HeaderValue, header};
use serde::Deserialize;

use super::{Id, Params};
use crate::shop::Shop;
use crate::shop::visitor::{Failure, Visitor};

pub async fn tickets(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let kind = ("application/pdf", "inline; filename=\"tickets.pdf\"");
    file(&shop, &visitor, calls::order_tickets_pdf(&id), kind).await
}

pub async fn calendar(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let kind = (
        "text/calendar; charset=utf-8",
        "attachment; filename=\"event.ics\"",
    );
    file(&shop, &visitor, calls::order_calendar(&id), kind).await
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

pub async fn receipt(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(chosen): Params<Chosen>,
) -> Result<Response, Failure> {
    let kind = ("application/pdf", "inline; filename=\"receipt.pdf\"");
    let call = calls::order_receipt_pdf(&id).query(&chosen.query());
    file(&shop, &visitor, call, kind).await
}

pub async fn structured(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(chosen): Params<Chosen>,
) -> Result<Response, Failure> {
    let kind = ("application/xml", "attachment; filename=\"invoice.xml\"");
    let call = calls::order_receipt_xml(&id).query(&chosen.query());
    file(&shop, &visitor, call, kind).await
}

async fn file(
    shop: &Shop,
    visitor: &Visitor,
    call: Call<Bytes>,
    (content_type, disposition): (&'static str, &'static str),
) -> Result<Response, Failure> {
    let content = shop.api.send(visitor.person()?, call).await?;
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CONTENT_DISPOSITION, disposition),
        (header::CACHE_CONTROL, "no-store"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    Ok((headers, content).into_response())
}
