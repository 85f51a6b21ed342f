//! `/organizer/preview`: a field of any form as rendered Markdown. The form's button opens it in another tab, so that
//! nothing is saved or lost.

use askama::Template;
use web::shop::{Failure, Form, Frame, PageResult, Visitor, private_html, redirect};

use super::houses;
use crate::texts::OrganizerTexts;

/// That of a legal text, which is the longest.
const CHARS_MAX: usize = 200_000;

#[derive(Template)]
#[template(path = "organizer/text_preview.html")]
struct TextPreviewPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    html: String,
}

/// The page has no content without a form.
pub async fn show(_: &Visitor) -> PageResult {
    Ok(redirect("/organizer"))
}

/// The field `preview` names the field with the text.
pub async fn render(visitor: &Visitor, form: Form) -> PageResult {
    houses::own(visitor.person()?).await?;
    let source = form.get(form.get("preview")).replace("\r\n", "\n");
    if source.chars().count() > CHARS_MAX {
        return Err(Failure::BadForm);
    }
    let o = OrganizerTexts::of(visitor.language);
    Ok(private_html(&TextPreviewPage {
        frame: visitor.frame(o.preview),
        o,
        html: base::markdown::render(source.trim(), 2).html,
    }))
}
