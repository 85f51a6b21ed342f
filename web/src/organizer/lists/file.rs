//! `/organizer/events/{id}/lists/file`: a list for spreadsheets, for browsers, which have a cookie instead of a token.

use axum::Extension;
use axum::extract::State;
use axum::response::Response;

use super::{failure, filter};
use crate::organizer::typed::Typed;
use crate::shop::Shop;
use crate::shop::own_path::encode;
use crate::shop::pages::Id;
use crate::shop::render::{private_file, redirect};
use crate::shop::visitor::{Failure, Visitor};

pub async fn send(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let fields = filter::asked(&visitor.path);
    let (typed, list) = (Typed::of(&fields), fields.get("list"));
    let dates: Vec<String> = fields.all("event").map(str::to_owned).collect();
    let more = format!(
        "&format={}&language={}",
        encode(fields.get("format")),
        visitor.language.code()
    );
    let path = filter::api_path(list, &id, &dates, &typed, &more);
    match shop.api.open(caller, &path).await {
        Ok(file) => Ok(private_file(file)),
        Err(refusal) if refusal.text("field") == Some("format") => {
            let query = filter::page_query(list, &dates, &typed);
            let page = format!("/organizer/events/{id}/lists?{query}&too_long=1");
            Ok(redirect(&page))
        }
        Err(refusal) => Err(failure(refusal)),
    }
}
