//! `/dev/mail`: the mails that a development node would have sent. Other nodes do not have the page.

use api_types::accounts::MailView;
use api_types::client::calls;
use askama::Template;

use crate::shop::{Failure, Frame, PageResult, Visitor, private_html};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/mailbox.html")]
struct MailboxPage {
    frame: Frame,
    mails: Vec<MailView>,
}

pub async fn show(visitor: &Visitor) -> PageResult {
    if !visitor.shop.config.dev_mailbox {
        return Err(Failure::NotFound);
    }
    let list = visitor.caller().send(calls::dev_mails()).await?;
    Ok(private_html(&MailboxPage {
        frame: visitor.frame(PageTexts::of(visitor.language).development_mailbox),
        mails: list.mails,
    }))
}
