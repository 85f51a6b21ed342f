//! `/organizer/drafts/{id}/picture` and `/organizer/events/{id}/picture`: the picture that buyers see beside the event.
//! And `/organizer/house/logo`, beside the name of the house.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::problem::Code;
use askama::Template;
use axum::extract::Request;
use web::shop::{Failure, Frame, PageResult, Visitor, invalid_form, private_html};

use super::all_dates::DateChoice;
use super::draft::text_in;
use super::file::FileForm;
use super::logo_preview::LogoPreview;
use super::owner::{Detail, Owner};
use crate::texts::{HouseTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/picture.html")]
struct PicturePage {
    frame: Frame,
    dates: DateChoice,
    o: &'static OrganizerTexts,
    title: &'static str,
    /// Requirements for the picture.
    lead: &'static str,
    name: String,
    /// Id of the present picture; empty without one.
    picture: String,
    /// Shown in its place if it is a logo.
    logo: Option<LogoPreview>,
    /// The draft or the event.
    back: String,
    /// Label of the link back.
    done: &'static str,
    /// Why the file was not accepted.
    error: &'static str,
}

impl PicturePage {
    async fn new(visitor: &Visitor, owner: &Owner) -> Result<Self, Failure> {
        let o = OrganizerTexts::of(visitor.language);
        let picture = match owner {
            Owner::Draft(draft) => draft.about().map(|about| text_in(about, "picture")),
            Owner::Event(event) => event.about.picture.as_deref(),
            Owner::House(house) => house.face.logo.as_deref(),
        };
        let (title, lead, done) = match owner {
            Owner::House(_) => {
                let h = HouseTexts::of(visitor.language);
                (h.logo, h.logo_more, o.logo_done)
            }
            Owner::Draft(_) | Owner::Event(_) => (o.picture, o.picture_more, o.picture_done),
        };
        Ok(Self {
            dates: owner.date_choice(visitor).await?,
            frame: visitor.frame(title),
            o,
            title,
            lead,
            name: owner.heading(visitor.language),
            picture: picture.unwrap_or_default().to_owned(),
            logo: match owner {
                Owner::House(house) => LogoPreview::of(house, visitor.language),
                Owner::Draft(_) | Owner::Event(_) => None,
            },
            back: owner.path(),
            done,
            error: "",
        })
    }
}

pub async fn show(visitor: &Visitor, owner: Owner) -> PageResult {
    Ok(private_html(&PicturePage::new(visitor, &owner).await?))
}

/// Stores the file of the form, or removes the picture.
pub async fn change(visitor: &Visitor, owner: Owner, request: Request) -> PageResult {
    let caller = visitor.person()?;
    let page = PicturePage::new(visitor, &owner).await?;
    let o = page.o;
    let refused = |error| Ok(invalid_form(&PicturePage { error, ..page }));
    let Some(form) = FileForm::receive(visitor, request, BodyRule::PICTURE, "").await? else {
        return refused(o.too_large);
    };
    let dates = form.get("dates").to_owned();
    let picture = if form.get("action") == "remove" {
        String::new()
    } else {
        let Some((_, file)) = form.file else {
            return refused(o.no_file);
        };
        match caller.send(calls::picture_create(file)).await {
            Ok(stored) => stored.picture_id,
            Err(refusal) if refusal.is(Code::PICTURE_INVALID) => return refused(o.no_picture),
            Err(refusal) if refusal.status == 413 => return refused(o.too_large),
            Err(refusal) => return Err(refusal.into()),
        }
    };

    // Shows the picture as it is stored.
    let back = visitor.path.split('?').next().unwrap_or("/");
    Ok(owner
        .save(visitor, Detail::Picture(picture), None, &dates, back)
        .await?)
}
