//! The buyer's name at checkout. It is saved in the profile, which the box office searches, so later checkouts do not
//! ask again.

use api_types::accounts::ProfileChange;
use api_types::client::calls;

use crate::shop::{Caller, Form, Refusal};

/// Saves the name in the form. A form without one leaves the profile unchanged.
pub async fn save(caller: &Caller, form: &Form) -> Result<(), Refusal> {
    let name = form.get("buyer_name").trim();
    if name.is_empty() {
        return Ok(());
    }
    let change = ProfileChange {
        name: Some(name.to_owned()),
        language: None,
        news_consent: None,
    };
    caller.send(calls::me_change(&change)).await?;
    Ok(())
}
