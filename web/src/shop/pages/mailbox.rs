//! `/dev/mail`: the mails that a development node would have sent. Other nodes do not have the page.

use api_types::accounts::MailView;
use api_types::client::calls;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;

use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::render::private_html;
use crate::shop::visitor::{Failure, Visitor};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/mailbox.html")]
struct MailboxPage {
    frame: Frame,
    mails: Vec<MailView>,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
) -> Result<Response, Failure> {
    if !shop.config.dev_mailbox {
        return Err(Failure::NotFound);
    }
    let list = shop.api.send(visitor.caller(), calls::dev_mails()).await?;
    Ok(private_html(&MailboxPage {
        frame: visitor.frame(&shop, PageTexts::of(visitor.language).development_mailbox),
        mails: list.mails,
    }))
}
