//! `/organizer/events/{id}/end`: closing the sale, cancelling the event, and archiving it.

use api_types::client::calls;
use api_types::events::{ArchiveObstacle, ArchiveState, SaleState};
use askama::Template;
use catalogue::text;
use web::shop::{Failure, Frame, Id, PageResult, Visitor, private_html};

use super::event::require_own;
use super::form_state::FormState;
use super::{events, sale};
use crate::texts::{ArchiveTexts, NavigationTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/ending.html")]
pub struct EndingPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static ArchiveTexts,
    title: &'static str,
    /// Markup.
    state: String,
    can_close: bool,
    can_archive: bool,
    can_cancel: bool,
    /// Why archiving was just refused.
    pub obstacle: Option<ArchiveObstacle>,
    pub input: FormState,
    /// People and money that a cancellation concerns.
    concerned: Vec<String>,
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    Ok(private_html(&EndingPage::read(visitor, &id).await?))
}

impl EndingPage {
    pub async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let orders = require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let archive = caller.send(calls::event_archive_show(id)).await?;
        let starts_at = event.about.starts_at.as_deref().and_then(text::parse_time);
        let is_finished = match event.sale() {
            SaleState::Cancelled => true,
            SaleState::Closed => starts_at.is_none_or(|at| at <= visitor.shop.now()),
            _ => false,
        };
        let is_live = archive.status == ArchiveState::Live;
        let title = NavigationTexts::of(language).end;
        let frame = visitor.frame(title);
        let may_sell = frame.may("sale");
        Ok(Self {
            frame,
            o: OrganizerTexts::of(language),
            a: ArchiveTexts::of(language),
            title,
            state: events::state(language, event.sale(), &event.opens_at, event.sells_in_phases()),
            can_close: may_sell && !matches!(event.sale(), SaleState::Closed | SaleState::Cancelled),
            can_archive: may_sell && is_finished && is_live,
            can_cancel: may_sell && event.sale() != SaleState::Cancelled,
            obstacle: None,
            input: FormState::default(),
            concerned: sale::concerned(language, &orders, &event),
        })
    }
}
