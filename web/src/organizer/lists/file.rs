//! `/organizer/events/{id}/lists/file`: a list for spreadsheets, for browsers, which have a cookie instead of a token.

use api_types::client::calls;
use api_types::lists::ListQuery;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;

use super::{failure, filter};
use crate::organizer::form_state::FormState;
use crate::shop::Shop;
use crate::shop::pages::Id;
use crate::shop::render::{private_file, redirect};
use crate::shop::visitor::{Failure, Visitor};

pub async fn send(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let fields = filter::query_fields(&visitor.path);
    let (typed, list) = (FormState::of(&fields), fields.get("list"));
    let dates: Vec<String> = fields.all("event").map(str::to_owned).collect();
    let query = ListQuery {
        format: Some(fields.get("format").to_owned()),
        language: Some(visitor.language.code().to_owned()),
        ..filter::api_query(&id, &dates, &typed)?
    };
    let request = calls::lists(list).query(&query).request();
    match shop.api.open(caller, request).await {
        Ok(file) => Ok(private_file(file)),
        Err(refusal) if refusal.text("field") == Some("format") => {
            let query = filter::page_query(list, &dates, &typed);
            let page = format!("/organizer/events/{id}/lists?{query}&too_long=1");
            Ok(redirect(&page))
        }
        Err(refusal) => Err(failure(refusal)),
    }
}
